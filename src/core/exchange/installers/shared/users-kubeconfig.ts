import { t } from '../../../../i18n/index.ts'
import type { ListFromValues, PostInstallStep } from '../../../cluster/needs/prerequisites.ts'
import { apiFiles, readApiServerFlag } from '../../../cluster/topology/api-flags.ts'
import { findApiDnsName } from '../../../cluster/topology/api-name.ts'
import type { JsonObject } from '../../../text/json.ts'
import { formatCommandText, redirectToFile, type ShellOption } from '../../../text/shell/command.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'

// The install step for a virtual cluster with OIDC: it writes the kubeconfig that the administrator hands to
// users.

const kubeconfigFile = 'oidc.kubeconfig'
const clusterCaFile = 'cluster-ca.crt'

/** The scopes that put a claim into the token. Source: OpenID Connect Core 1.0, section 5.4. */
const scopes: ReadonlyMap<string, string> = new Map([
  ['email', 'email'],
  ['name', 'profile'],
  ['preferred_username', 'profile'],
])

const formatConfigCommand = (verb: string, entry: string, ...options: readonly ShellOption[]): string =>
  formatCommandText(`kubectl config ${verb}`, entry, ['--kubeconfig', kubeconfigFile], ...options)

/**
 * Returns the step that writes a kubeconfig without credentials, with which users sign in with OIDC. It is
 * empty if OIDC is not set up.
 */
export const buildOidcKubeconfigSteps: ListFromValues<PostInstallStep> = (values, { release: { name } }) => {
  const loginArguments = buildLoginArguments(values)
  if (!loginArguments) return []
  const server = findServerUrl(values)
  const notes = [
    t`Run this while connected. Users need the file and the kubectl plugin oidc-login (kubelogin), and your provider must allow the redirect to http://localhost:8000.`,
    ...(server ? [] : [t`Replace ADDRESS with the address at which users reach the API.`]),
    ...(readApiServerFlag(values, apiFiles.issuerCa.flag)
      ? [t`Their computers must trust the CA of the issuer.`]
      : []),
    ...(readApiServerFlag(values, '--oidc-groups-claim')
      ? [t`Dex and Okta send groups only with --exec-arg=--oidc-extra-scope=groups.`]
      : []),
  ]
  return [
    {
      id: 'users',
      runsInVirtualCluster: true,
      title: t`Create the kubeconfig for users`,
      note: notes.join(' '),
      commands: [
        formatCommandText(
          'kubectl get',
          'configmap/kube-root-ca.crt',
          ['--namespace', 'default'],
          ['--output', String.raw`jsonpath={.data.ca\.crt}`],
          redirectToFile(clusterCaFile),
        ),
        formatConfigCommand(
          'set-cluster',
          name,
          ['--server', server || 'https://ADDRESS'],
          ['--certificate-authority', clusterCaFile],
          ['--embed-certs'],
        ),
        formatConfigCommand(
          'set-credentials',
          'oidc',
          ['--exec-api-version', 'client.authentication.k8s.io/v1beta1'],
          ['--exec-command', 'kubectl'],
          ...loginArguments.map((arg): ShellOption => ['--exec-arg', arg]),
        ),
        formatConfigCommand('set-context', name, ['--cluster', name], ['--user', 'oidc']),
        formatConfigCommand('use-context', name),
      ],
    },
  ]
}

/**
 * Returns the kubectl arguments that call the plugin kubelogin; null without an issuer or a client. Source:
 * int128/kubelogin docs/usage.md.
 */
function buildLoginArguments(values: JsonObject): readonly string[] | null {
  const issuer = readApiServerFlag(values, '--oidc-issuer-url')
  const client = readApiServerFlag(values, '--oidc-client-id')
  const scope = scopes.get(readApiServerFlag(values, '--oidc-username-claim'))
  if (issuer === '' || client === '') return null
  return [
    'oidc-login',
    'get-token',
    `--oidc-issuer-url=${issuer}`,
    `--oidc-client-id=${client}`,
    ...(scope ? [`--oidc-extra-scope=${scope}`] : []),
  ]
}

function findServerUrl(values: JsonObject): string {
  const api = findApiDnsName(values)
  return read.string(values, splitDottedPath('exportKubeConfig.server')) || (api ? `https://${api.name}` : '')
}
