import { t } from '../../../../i18n/index.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import { type ClusterAccess, kubeconfigTemplates } from '../shared/deploy-into.ts'
import { createKubectlApplyInstallCommands } from '../shared/install-files.ts'
import { secretObjectsFile } from '../shared/private-files.ts'
import type { InstallerSupport } from '../tool.ts'
import { buildFluxFiles } from './files.ts'
import { fluxOperations } from './operate.ts'
import { writeFluxFleet } from './fleet.ts'

// Describes Flux as an installer: the files that we write for it, and how it installs one virtual cluster or
// a fleet of several.

export const fluxInstaller: InstallerSupport = {
  traits: {
    title: 'Flux',
    // Without a target namespace, Flux installs into the namespace of the HelmRelease.
    defaultsToObjectNamespace: true,
    // `NAME` stands for the name of the HelmRelease.
    mainFile: 'NAME.yaml',
    isGitOps: true,
    substitutesVariables: true,
  },
  description: () => t`A chart source and a HelmRelease with inline values.`,
  buildFiles: buildFluxFiles,
  folderInZip: 'flux/',
  hasOciOption: true,
  install: {
    ...createKubectlApplyInstallCommands(),
    describeExpectedResult: () => t`Flux installs it within minutes.`,
    createsObjectsLater: true,
  },
  // Committing the file is enough to install the release.
  commitEffect: 'installs',
  adaptSecretsInstruction: () => ({
    title: t`Create the Secrets`,
    note: t`Flux reads the secret values from a Secret in the namespace of each virtual cluster. To keep that file in Git, encrypt it with SOPS.`,
    commands: formatCommandText('kubectl apply', ['--filename', secretObjectsFile]),
  }),
  licenceDelivery: 'secret', // The user creates a Secret with the access key of vCluster Platform.
  writeClusterRegistration: (access) => ({
    title: t`Let Flux deploy into the virtual cluster`,
    note: describeKubeconfigUse(access),
    secret: formatKubeconfigSecret(access),
  }),
  fleetSupport: {
    writeNamedFleet: writeFluxFleet,
    // For Flux, we write no files that create a virtual cluster for each pull request.
    writePullRequestFleet: null,
    // In a fleet, each HelmRelease is called `vcluster`.
    getMemberDetails: () => ({ name: 'vcluster' }),
  },
  operations: fluxOperations,
}

/**
 * Returns the `metadata` and `stringData` of the Secret through which Flux reaches a virtual cluster. The
 * result is a Go template: `kubeconfigTemplates` holds expressions such as `{{index .data "client-key"}}`,
 * which kubectl fills in. Flux reads the key `value` if `secretRef` names no other. Source: Flux manual,
 * "Kustomization", "KubeConfig".
 */
function formatKubeconfigSecret({
  registeredName: secretName,
  server,
  isInsecure,
  hasToken,
}: ClusterAccess): string {
  const { ca, token, certificate, key } = kubeconfigTemplates
  const tlsField = isInsecure ? 'insecure-skip-tls-verify: true' : `certificate-authority-data: ${ca}`
  const credentialFields = hasToken
    ? [`token: ${token}`]
    : [`client-certificate-data: ${certificate}`, `client-key-data: ${key}`]
  const indentedLineBreak = '\n        '
  return `
metadata: {name: ${secretName}, namespace: flux-system}
stringData:
  value: |
    apiVersion: v1
    kind: Config
    current-context: vcluster
    contexts:
    - {name: vcluster, context: {cluster: vcluster, user: vcluster}}
    clusters:
    - name: vcluster
      cluster:
        server: ${server}
        ${tlsField}
    users:
    - name: vcluster
      user:
        ${credentialFields.join(indentedLineBreak)}`
}

/** Tells the user how to refer to the kubeconfig Secret, and warns if Flux cannot connect with it. */
function describeKubeconfigUse({ registeredName: secretName, isInsecure }: ClusterAccess): string {
  const usage = t`In a Kustomization or HelmRelease in flux-system, set spec.kubeConfig.secretRef.name to ${secretName}.`
  if (!isInsecure) return usage
  // With `exportKubeConfig.insecure`, vCluster exports no CA, and Flux still verifies the certificate.
  // Sources: loft-sh/vcluster pkg/setup/controllers.go@v0.36.1, fluxcd/pkg runtime/client/kubeconfig.go.
  const warning = t`Flux cannot connect yet: exportKubeConfig.insecure removes the CA, and Flux ignores insecure-skip-tls-verify. Turn that setting off, or start the controllers of Flux with --insecure-kubeconfig-tls.`
  return `${warning} ${usage}`
}
