import { t } from '../../../../i18n/index.ts'
import { addVclusterPrefix } from '../../../cluster/assumptions/fleet.ts'
import type { Config } from '../../../config.ts'
import type { JsonObject } from '../../../text/json.ts'
import { buildShellCommand, formatCommandText } from '../../../text/shell/command.ts'
import { pipeCommands } from '../../../text/shell/compose.ts'
import type { Shell } from '../../../text/shell/script.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { type InstallStep, createInstallStep } from './install-step.ts'

// The last install step for Argo CD and Flux: it registers the new virtual cluster with the tool, so that the
// tool can deploy workloads into it.

/** How a tool reaches a virtual cluster. */
export interface ClusterAccess {
  /** The name of the virtual cluster in Argo CD or Flux. */
  readonly registeredName: string
  readonly server: string
  readonly isInsecure: boolean
  readonly hasToken: boolean
}

/** Returns the installer's own part of the step that registers a virtual cluster. */
export type ClusterRegistrationWriter = (access: ClusterAccess) => {
  readonly title: string
  readonly note: string
  /**
   * A Go template for the Secret from which the installer reads the server and credentials. It has the YAML
   * fields after `kind`, and starts with a line break.
   */
  readonly secret: string
}

/**
 * Go templates that read the kubeconfig Secret `vc-NAME`. Certificates stay in base64, which both Argo CD and
 * Flux expect.
 */
export const kubeconfigTemplates = {
  ca: '{{index .data "certificate-authority"}}',
  certificate: '{{index .data "client-certificate"}}',
  key: '{{index .data "client-key"}}',
  token: '{{base64decode .data.token}}',
}

/**
 * Returns the step that lets Argo CD or Flux deploy into a new virtual cluster, or nothing for an upgrade or
 * an installer without such a step. The credentials are piped, and never written to a file.
 */
export function buildGitOpsRegistrationSteps(
  writeRegistration: ClusterRegistrationWriter | undefined,
  {
    config,
    effectiveValues,
  }: { readonly config: Pick<Config, 'release'>; readonly effectiveValues: JsonObject },
  shell: Shell,
): readonly InstallStep[] {
  const { name, namespace, isUpgrade } = config.release
  if (isUpgrade || !writeRegistration) return []
  const clusterAccess = buildClusterAccess(name, namespace, effectiveValues)
  const { title, note, secret: secretFields } = writeRegistration(clusterAccess)
  const secretTemplate = `\napiVersion: v1\nkind: Secret${secretFields}`
  // The indentation sets the template off from the lines of the printed command.
  const indentedTemplate = secretTemplate.replaceAll('\n', '\n    ')
  const copyCredentials = pipeCommands(
    buildShellCommand(
      'kubectl get',
      `secret/vc-${name}`,
      ['--namespace', namespace],
      ['--output', `go-template=${indentedTemplate}`],
    ),
    // A client-side apply would copy the key into an annotation.
    buildShellCommand('kubectl apply', ['--server-side'], ['--filename', '-']),
  )
  const notes = [
    note,
    t`These commands copy the credentials, so run them again after certificates are renewed.`,
  ]
  // An earlier step has pointed kubectl to the virtual cluster. Disconnect first, because the kubeconfig
  // Secret and the installer's new Secret are both in the host cluster.
  const commands = [formatCommandText('vcluster disconnect'), copyCredentials.text]
  return [createInstallStep({ id: 'deploy', title, note: notes.join(' ') }, commands, shell)]
}

function buildClusterAccess(name: string, namespace: string, values: JsonObject): ClusterAccess {
  // The usual namespace, `vcluster-NAME`, already identifies the virtual cluster.
  const hasUsualNamespace = namespace === addVclusterPrefix(name)
  return {
    registeredName: hasUsualNamespace ? namespace : `vcluster-${namespace}-${name}`,
    // The exported kubeconfig points to localhost, so the address of the Service is used instead. It must be
    // the short name, because the serving certificate lacks the longer DNS names (loft-sh/vcluster
    // pkg/server/cert@v0.20.6,v0.36.1).
    server: `https://${name}.${namespace}`,
    isInsecure: read.isTrue(values, splitDottedPath('exportKubeConfig.insecure')),
    hasToken: read.string(values, splitDottedPath('exportKubeConfig.serviceAccount.name')) !== '',
  }
}
