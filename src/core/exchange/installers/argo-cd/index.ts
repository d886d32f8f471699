import { t } from '../../../../i18n/index.ts'
import type { InstallerDetails } from '../../../config.ts'
import { fleetFolder, type FleetMember } from '../fleet/writer.ts'
import { type ClusterAccess, kubeconfigTemplates } from '../shared/deploy-into.ts'
import { createKubectlApplyInstallCommands, type InstallContext } from '../shared/install-files.ts'
import { secretsFolder } from '../shared/private-files.ts'
import type { InstallerSupport } from '../tool.ts'
import { toFleetApplicationName } from './application-set.ts'
import { getArgoApplication, buildArgoCommand } from './application.ts'
import { buildArgoFiles } from './files.ts'
import { argoOperations } from './operate.ts'
import { buildArgoPullRequestFleet } from './pull-requests.ts'
import { buildArgoNamedFleet } from './named-fleet.ts'

// Describes Argo CD as an installer: the files that we write for it, and how it installs one virtual cluster
// or a fleet of several.

/** Lists the commands that follow `kubectl apply` of the Application: only the one that syncs it. */
const listCommandsAfterApply = ({ config }: InstallContext): readonly string[] => [
  buildArgoCommand(getArgoApplication(config), 'sync').text,
]

export const argoCdInstaller: InstallerSupport = {
  traits: {
    title: 'Argo CD',
    objectNamespace: 'argocd',
    // `NAME` stands for the name of the Application.
    mainFile: 'NAME.yaml',
    // Argo CD runs `helm template`, so Helm has no record of the release.
    onlyRenders: true,
    isGitOps: true,
    // Browser storage and the names of downloads spell the ID of this installer without a hyphen.
    storedId: 'argocd',
  },
  description: () => t`An Application that installs the chart with inline values.`,
  buildFiles: buildArgoFiles,
  folderInZip: 'argocd/',
  // Argo CD cannot read values from a Secret, so passwords stay in the file of the Application.
  keepsSecretsInMainFile: true,
  installProgram: 'argocd',
  install: {
    ...createKubectlApplyInstallCommands(listCommandsAfterApply),
    // This text is the note that accompanies the commands.
    describeExpectedResult: () =>
      t`If another Application creates this one, sync that one instead of applying the file.`,
  },
  // Committing the file to Git installs the release only if another Application syncs that file.
  commitEffect: 'may-install',
  // If the values contain a password, the user is told to keep the file out of Git. With Argo CD, that has
  // two drawbacks, which this note adds:
  // - The user must apply the file by hand.
  // - The Application shows the password.
  // An environment variable can avoid both drawbacks with “From a Secret”, an option in the form.
  adaptSecretsInstruction: (defaultInstruction) => {
    const argoNote = t`Argo CD cannot read Helm values from a Secret, so you apply this file yourself, and anyone who can view the Application sees them. For a variable, “From a Secret” avoids both.`
    return { ...defaultInstruction, note: `${argoNote} ${defaultInstruction.note}` }
  },
  // Some features of vCluster need a licence. To get it, the user creates a Secret with an access key of
  // vCluster Platform.
  licenceDelivery: 'secret',
  writeClusterRegistration: (access) => ({
    title: t`Let Argo CD deploy into the virtual cluster`,
    note: t`In an Application, set spec.destination.name to ${access.registeredName}.`,
    secret: formatClusterSecret(access),
  }),
  fleetSupport: {
    writeNamedFleet: buildArgoNamedFleet,
    writePullRequestFleet: buildArgoPullRequestFleet,
    needsRepositoryUrl: true,
    getMemberDetails: getFleetMemberDetails,
  },
  operations: argoOperations,
}

/** Returns the name, the owner and the file of the Application of one virtual cluster in a fleet. */
function getFleetMemberDetails({ name, kind, secrets }: FleetMember): Partial<InstallerDetails> {
  // The kind `several` is a fleet with a list of names. Otherwise, the fleet has a member for each pull
  // request.
  const isNamedFleet = kind === 'several'
  const applicationSetName = isNamedFleet ? 'vclusters' : 'vcluster-pull-requests'
  const hasSecrets = secrets !== null
  return {
    name: toFleetApplicationName(name),
    owners: [{ kind: 'ApplicationSet', name: applicationSetName, namespace: 'argocd' }],
    fileName: `${hasSecrets ? secretsFolder : fleetFolder}/applicationset.yaml`,
  }
}

/**
 * Formats the Secret that registers a virtual cluster as a destination in Argo CD. The result is a Go
 * template: each field of `kubeconfigTemplates` is an expression that reads a credential from the kubeconfig.
 * Source: Argo CD manual, "Declarative Setup", "Clusters".
 */
function formatClusterSecret(access: ClusterAccess): string {
  const tokenField = access.hasToken ? `"bearerToken": "${kubeconfigTemplates.token}", ` : ''
  const tlsFields = listTlsJsonFields(access).join(',\n      ')
  return `
metadata:
  name: ${access.registeredName}
  namespace: argocd
  labels: {argocd.argoproj.io/secret-type: cluster}
stringData:
  name: ${access.registeredName}
  server: ${access.server}
  config: |
    {${tokenField}"tlsClientConfig": {
      ${tlsFields}
    } }`
}

/** Without a token, Argo CD authenticates with a client certificate. */
function listTlsJsonFields({ hasToken, isInsecure }: ClusterAccess): readonly string[] {
  const serverTrustField = isInsecure ? '"insecure": true' : `"caData": "${kubeconfigTemplates.ca}"`
  if (hasToken) return [serverTrustField]
  return [
    `"certData": "${kubeconfigTemplates.certificate}"`,
    `"keyData": "${kubeconfigTemplates.key}"`,
    serverTrustField,
  ]
}
