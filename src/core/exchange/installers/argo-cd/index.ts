import { t } from '../../../../i18n/index.ts'
import { toFleetNamespace } from '../../../cluster/assumptions/fleet.ts'
import { fleetFolder } from '../fleet/writer.ts'
import { type ClusterAccess, kubeconfigTemplates } from '../shared/deploy-into.ts'
import { createKubectlApplyInstallCommands } from '../shared/install-files.ts'
import { privateFolder } from '../shared/private-files.ts'
import type { InstallerSupport } from '../tool.ts'
import { getArgoApplication, buildArgoCommand } from './application.ts'
import { buildArgoFiles } from './files.ts'
import { argoOperations } from './operate.ts'
import { writeArgoPullRequestFleet } from './pull-requests.ts'
import { writeArgoFleet } from './several.ts'

// Describes Argo CD as an installer: the files that we write for it, and how it installs one virtual cluster
// or a fleet of several.

/**
 * Returns a Go template for the Secret that registers a virtual cluster as a destination in Argo CD. It
 * authenticates with a token if there is one, and else with a client certificate. Source: Argo CD manual,
 * "Declarative Setup", "Clusters".
 */
const formatClusterSecret = ({ id, server, isInsecure, hasToken }: ClusterAccess): string => `
metadata:
  name: ${id}
  namespace: argocd
  labels: {argocd.argoproj.io/secret-type: cluster}
stringData:
  name: ${id}
  server: ${server}
  config: |
    {${hasToken ? `"bearerToken": "${kubeconfigTemplates.token}", ` : ''}"tlsClientConfig": {
      ${hasToken ? '' : `"certData": "${kubeconfigTemplates.certificate}",\n      "keyData": "${kubeconfigTemplates.key}",\n      `}${isInsecure ? '"insecure": true' : `"caData": "${kubeconfigTemplates.ca}"`}
    } }`

export const argoTool: InstallerSupport = {
  names: {
    title: 'Argo CD',
    objectNamespace: 'argocd',
    mainFile: 'NAME.yaml',
    onlyRenders: true,
    isGitOps: true,
    storedId: 'argocd',
  },
  description: () => t`An Application that installs the chart with inline values.`,
  buildFiles: buildArgoFiles,
  folderInZip: 'argocd/',
  keepsSecretsInMainFile: true,
  install: {
    ...createKubectlApplyInstallCommands(({ config }) => [
      buildArgoCommand(getArgoApplication(config), 'sync').text,
    ]),
    describeExpectedResult: () =>
      t`If another Application creates this one, sync that one instead of applying the file.`,
  },
  // A commit installs the release only if another Application syncs the file.
  commitEffect: 'may-install',
  adaptSecretsInstruction: (defaultInstruction) => ({
    ...defaultInstruction,
    note: `${t`Argo CD cannot read Helm values from a Secret, so you apply this file yourself, and anyone who can view the Application sees them. For a variable, “From a Secret” avoids both.`} ${defaultInstruction.note}`,
  }),
  // The licence reaches the control plane in a Secret.
  licenceDelivery: 'secret',
  writeWorkloadDeployment: (access) => ({
    title: t`Let Argo CD deploy into the virtual cluster`,
    note: t`In an Application, set spec.destination.name to ${access.id}.`,
    secret: formatClusterSecret(access),
  }),
  fleetSupport: {
    writeNamedFleet: writeArgoFleet,
    writePullRequestFleet: writeArgoPullRequestFleet,
    needsRepositoryUrl: true,
    // Names the Application and the file of one virtual cluster in the fleet.
    getClusterInstallerFields: ({ name, kind, secrets }) => ({
      name: toFleetNamespace(name),
      owners: [
        {
          kind: 'ApplicationSet',
          name: kind === 'several' ? 'vclusters' : 'vcluster-pull-requests',
          namespace: 'argocd',
        },
      ],
      fileName: `${secrets ? privateFolder : fleetFolder}/applicationset.yaml`,
    }),
  },
  operations: argoOperations,
}
