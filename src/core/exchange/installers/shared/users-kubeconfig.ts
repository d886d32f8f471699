import { t } from '../../../../i18n/index.ts'
import type { ListFromValues, PostInstallStep } from '../../../cluster/needs/prerequisites.ts'
import { apiServerMountedFiles, readApiServerFlag } from '../../../cluster/topology/api-flags.ts'
import { findApiDnsName } from '../../../cluster/topology/network/api-name.ts'
import type { JsonObject } from '../../../text/json.ts'
import {
  buildShellCommand,
  redirectToFile,
  type PrintedCommand,
  type ShellOption,
} from '../../../text/shell/command.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import type { Release } from '../../../config.ts'
import { chainCommands } from '../../../text/shell/compose.ts'

// The install step for a virtual cluster with OIDC: it writes the kubeconfig that the administrator hands to
// users.

const kubeconfigFile = 'oidc.kubeconfig'
const clusterCaFile = 'cluster-ca.crt'

/** Stands in for an unknown server URL. The note of the step asks the administrator to replace it. */
const placeholderServerUrl = 'https://ADDRESS'

/** The scopes that put a claim into the token. Source: OpenID Connect Core 1.0, section 5.4. */
const scopesByClaim: ReadonlyMap<string, string> = new Map([
  ['email', 'email'],
  ['name', 'profile'],
  ['preferred_username', 'profile'],
])

/**
 * Lists one step, which writes a kubeconfig without credentials: users sign in with OIDC. The list is empty
 * if OIDC is not set up.
 */
export const buildOidcKubeconfigSteps: ListFromValues<PostInstallStep> = (values, { release }) => {
  const loginArguments = buildLoginArguments(values)
  if (!loginArguments) return []
  const serverUrl = findServerUrl(values)
  return [
    {
      id: 'users',
      runsInVirtualCluster: false,
      title: t`Create the kubeconfig for users`,
      note: formatNote(values, serverUrl),
      commands: [
        chainCommands(
          buildSaveCaCommand(values, release),
          ...listKubeconfigCommands(release.name, serverUrl ?? placeholderServerUrl, loginArguments),
        ).text,
      ],
    },
  ]
}

/**
 * Returns the kubectl arguments that call the plugin kubelogin; null without an issuer or a client. Source:
 * int128/kubelogin docs/usage.md.
 */
function buildLoginArguments(values: JsonObject): readonly string[] | null {
  const issuerUrl = readApiServerFlag(values, '--oidc-issuer-url')
  const clientId = readApiServerFlag(values, '--oidc-client-id')
  if (issuerUrl === '' || clientId === '') return null
  const loginArguments = [
    'oidc-login',
    'get-token',
    `--oidc-issuer-url=${issuerUrl}`,
    `--oidc-client-id=${clientId}`,
  ]
  const scope = scopesByClaim.get(readApiServerFlag(values, '--oidc-username-claim'))
  if (scope) loginArguments.push(`--oidc-extra-scope=${scope}`)
  return loginArguments
}

/** Returns the URL at which users reach the API; null if the values do not tell. */
function findServerUrl(values: JsonObject): string | null {
  const exportedUrl = read.string(values, splitDottedPath('exportKubeConfig.server'))
  if (exportedUrl !== '') return exportedUrl
  const dnsName = findApiDnsName(values)
  return dnsName ? `https://${dnsName.name}` : null
}

function formatNote(values: JsonObject, serverUrl: string | null): string {
  const hasCustomIssuerCa = readApiServerFlag(values, apiServerMountedFiles.issuerCa.flagName) !== ''
  const hasGroupsClaim = readApiServerFlag(values, '--oidc-groups-claim') !== ''
  const sentences = [
    t`Run this on the host cluster. Users need the file and the kubectl plugin oidc-login (kubelogin), and your provider must allow the redirect to http://localhost:8000.`,
  ]
  if (serverUrl === null) sentences.push(t`Replace ADDRESS with the address at which users reach the API.`)
  if (hasCustomIssuerCa) sentences.push(t`Their computers must trust the CA of the issuer.`)
  if (hasGroupsClaim)
    sentences.push(t`Dex and Okta send groups only with --exec-arg=--oidc-extra-scope=groups.`)
  return sentences.join(' ')
}

/** Only the host cluster has these Secrets, so the wrong context gives an error instead of another CA. */
function buildSaveCaCommand(values: JsonObject, { name, namespace }: Release): PrintedCommand {
  // vCluster leaves the CA out of an insecure kubeconfig. After a migration from k3s, `ca.crt` signs only
  // clients.
  const [secret, lookup] = read.isTrue(values, splitDottedPath('exportKubeConfig.insecure'))
    ? [`${name}-certs`, 'or (index .data "server-ca.crt") (index .data "ca.crt")']
    : [`vc-${name}`, 'index .data "certificate-authority"']
  return buildShellCommand(
    'kubectl get',
    `secret/${secret}`,
    ['--namespace', namespace],
    ['--output', `go-template={{${lookup} | base64decode}}`],
    redirectToFile(clusterCaFile),
  )
}

function listKubeconfigCommands(
  clusterName: string,
  serverUrl: string,
  loginArguments: readonly string[],
): PrintedCommand[] {
  return [
    buildConfigCommand(
      'set-cluster',
      clusterName,
      ['--server', serverUrl],
      ['--certificate-authority', clusterCaFile],
      ['--embed-certs'],
    ),
    buildConfigCommand(
      'set-credentials',
      'oidc',
      ['--exec-api-version', 'client.authentication.k8s.io/v1beta1'],
      ['--exec-command', 'kubectl'],
      ...loginArguments.map((argument): ShellOption => ['--exec-arg', argument]),
    ),
    buildConfigCommand('set-context', clusterName, ['--cluster', clusterName], ['--user', 'oidc']),
    buildConfigCommand('use-context', clusterName),
  ]
}

function buildConfigCommand(
  verb: string,
  entryName: string,
  ...options: readonly ShellOption[]
): PrintedCommand {
  return buildShellCommand(`kubectl config ${verb}`, entryName, ['--kubeconfig', kubeconfigFile], ...options)
}
