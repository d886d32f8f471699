import { t } from '../../i18n/index.ts'
import type { Platform } from '../../core/chart/facts/platform.ts'
import type { Release } from '../../core/config.ts'
import { parseDnsLabel, parseDnsSubdomain } from '../../core/text/formats/names.ts'
import { sha256 } from '../../core/text/go/encodings.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { formatCommandText, wordWithShellVariables } from '../../core/text/shell/command.ts'
import { splitDottedPath, read } from '../../core/text/values/tree.ts'
import { joinAndShortenName } from './runbook-context.ts'

// Explains how a workload in the virtual cluster gets a cloud identity (EKS, GKE, AKS). The cloud sees only
// the copy of a service account in the host cluster, which usually has another name, so this file also
// computes that name.

export interface ServiceAccount {
  readonly namespace: string
  readonly name: string
}

/** Matches `web/uploader`, or only `uploader`. */
const serviceAccountPattern = /^(?:(?<namespace>[^/]*)\/)?(?<name>[^/]*)$/

/**
 * Returns the name and namespace of a service account's copy in the host cluster. Returns null if its
 * namespace is not synced, or is mapped to an invalid name.
 *
 * Source: loft-sh/vcluster pkg/util/translate at v0.24.1 and v0.36.1, pkg/util/namespaces at v0.36.1, and
 * vcluster-docs sync/to-host/advanced/namespaces.mdx.
 */
export function findHostServiceAccount(
  { namespace, name }: ServiceAccount,
  values: JsonObject,
  release: Pick<Release, 'name' | 'namespace'>,
): ServiceAccount | null {
  if (read.isTrue(values, splitDottedPath('experimental.multiNamespaceMode.enabled'))) {
    const namespaceHash = getShortHash(namespace)
    const releaseHash = getShortHash(`${release.namespace}x${release.name}`)
    return { namespace: `vcluster-${namespaceHash}-${releaseHash}`, name }
  }
  if (read.isTrue(values, splitDottedPath('sync.toHost.namespaces.enabled'))) {
    const mappings = read.object(values, splitDottedPath('sync.toHost.namespaces.mappings.byName'))
    const hostNamespace = findMappedNamespace(mappings, namespace, release.name)
    if (hostNamespace !== undefined) {
      return parseDnsLabel(hostNamespace).ok ? { namespace: hostNamespace, name } : null
    }
    if (read.isTrue(values, splitDottedPath('sync.toHost.namespaces.mappingsOnly'))) return null
  }
  // By default, all copies are in one namespace, and are called NAME-x-NAMESPACE-x-RELEASE.
  const targetNamespace = read.string(values, splitDottedPath('experimental.syncSettings.targetNamespace'))
  return {
    namespace: parseDnsLabel(targetNamespace).ok ? targetNamespace : release.namespace,
    name: joinAndShortenName(name, 'x', namespace, 'x', release.name),
  }
}

function getShortHash(text: string): string {
  return sha256(text).slice(0, 8)
}

/** Returns the host namespace of a synced namespace. Exact mappings win over patterns such as `team-*`. */
function findMappedNamespace(
  mappings: JsonObject,
  namespace: string,
  releaseName: string,
): string | undefined {
  // In a mapping, vCluster replaces the literal text `${name}` with the name of the virtual cluster.
  const insertReleaseName = (text: string): string => text.replaceAll('${name}', releaseName)
  const resolvedMappings: { virtual: string; host: string }[] = []
  for (const [virtual, host] of Object.entries(mappings)) {
    if (typeof host !== 'string') continue
    resolvedMappings.push({ virtual: insertReleaseName(virtual), host: insertReleaseName(host) })
  }

  const exactMapping = resolvedMappings.find(({ virtual }) => virtual === namespace)
  if (exactMapping) return exactMapping.host
  // With the mapping `team-*: host-*`, the namespace `team-a` becomes `host-a`.
  for (const { virtual, host } of resolvedMappings) {
    const wildcardText = matchWildcard(virtual, namespace)
    if (wildcardText !== null) return host.replace('*', wildcardText)
  }
  return undefined
}

/**
 * Returns the text that `*` stands for: `a` for the pattern `team-*` and the name `team-a`. Returns null if
 * the pattern has no `*`, or does not match.
 */
function matchWildcard(pattern: string, name: string): string | null {
  const [prefix = '', suffix] = pattern.split('*')
  if (suffix === undefined || !name.startsWith(prefix)) return null
  const remainder = name.slice(prefix.length)
  if (!remainder.endsWith(suffix)) return null
  return remainder.slice(0, remainder.length - suffix.length)
}

/** Reads `NAMESPACE/NAME`, or a name in the namespace `default`; null if it is not valid. */
export function parseServiceAccount(text: string): ServiceAccount | null {
  const { namespace = 'default', name = '' } = serviceAccountPattern.exec(text.trim())?.groups ?? {}
  return parseDnsLabel(namespace).ok && parseDnsSubdomain(name).ok ? { namespace, name } : null
}

interface IdentityStep {
  readonly instruction: string
  /** A command, a policy or a label. */
  readonly textToCopy: string
  readonly isCommand?: true
}

/** One way in which a cloud trusts a service account. */
export interface IdentityMethod {
  readonly title: string
  readonly platform: Platform
  readonly buildSteps: (
    hostAccount: ServiceAccount,
    virtualAccount: ServiceAccount,
  ) => readonly IdentityStep[]
}

/**
 * Source: vcluster-docs third-party-integrations/pod-identity, and the manual of Amazon EKS for IRSA.
 * @checked 2026-12-26
 */
export const identityMethods: readonly IdentityMethod[] = [
  {
    title: 'EKS Pod Identity',
    platform: 'eks',
    buildSteps: ({ namespace, name }) => [
      {
        instruction: t`Trust policy of the IAM role:`,
        textToCopy: formatTrustPolicy({
          Principal: { Service: 'pods.eks.amazonaws.com' },
          Action: ['sts:AssumeRole', 'sts:TagSession'],
        }),
      },
      buildBindStep(
        formatCommandText(
          'aws eks create-pod-identity-association',
          ['--cluster-name', wordWithShellVariables('$HOST_CLUSTER')],
          ['--role-arn', wordWithShellVariables('$ROLE_ARN')],
          ['--namespace', namespace],
          ['--service-account', name],
        ),
      ),
    ],
  },
  {
    title: 'IRSA',
    platform: 'eks',
    buildSteps: (hostAccount, virtualAccount) => [
      {
        instruction: t`Trust policy of the IAM role. Replace ACCOUNT_ID, and ISSUER with the host cluster’s OIDC issuer without https://.`,
        textToCopy: formatTrustPolicy({
          Principal: { Federated: 'arn:aws:iam::ACCOUNT_ID:oidc-provider/ISSUER' },
          Action: 'sts:AssumeRoleWithWebIdentity',
          Condition: {
            StringEquals: { 'ISSUER:aud': 'sts.amazonaws.com', 'ISSUER:sub': formatSubject(hostAccount) },
          },
        }),
      },
      buildAnnotateStep(virtualAccount, 'eks.amazonaws.com/role-arn=$ROLE_ARN'),
    ],
  },
  {
    title: 'GKE',
    platform: 'gke',
    buildSteps: ({ namespace, name }, virtualAccount) => [
      buildBindStep(
        formatCommandText(
          'gcloud iam service-accounts add-iam-policy-binding',
          wordWithShellVariables('$IAM_ACCOUNT_EMAIL'),
          ['--role', 'roles/iam.workloadIdentityUser'],
          [
            '--member',
            wordWithShellVariables(`serviceAccount:$HOST_PROJECT_ID.svc.id.goog[${namespace}/${name}]`),
          ],
        ),
      ),
      buildAnnotateStep(virtualAccount, 'iam.gke.io/gcp-service-account=$IAM_ACCOUNT_EMAIL'),
    ],
  },
  {
    title: 'AKS',
    platform: 'aks',
    buildSteps: (hostAccount, virtualAccount) => [
      buildBindStep(
        formatCommandText(
          'az identity federated-credential create',
          ['--name', joinAndShortenName(hostAccount.namespace, hostAccount.name).replaceAll('.', '-')],
          ['--identity-name', wordWithShellVariables('$IDENTITY')],
          ['--resource-group', wordWithShellVariables('$RESOURCE_GROUP')],
          ['--issuer', wordWithShellVariables('$HOST_OIDC_ISSUER')],
          ['--subject', formatSubject(hostAccount)],
          ['--audiences', 'api://AzureADTokenExchange'],
        ),
      ),
      buildAnnotateStep(virtualAccount, 'azure.workload.identity/client-id=$CLIENT_ID'),
      { instruction: t`Give its pods this label:`, textToCopy: 'azure.workload.identity/use: "true"' },
    ],
  },
]

function buildBindStep(command: string): IdentityStep {
  return { instruction: t`Set the variables, and bind the identity:`, textToCopy: command, isCommand: true }
}

function buildAnnotateStep({ namespace, name }: ServiceAccount, annotation: string): IdentityStep {
  return {
    instruction: t`Then, in the virtual cluster:`,
    isCommand: true,
    textToCopy: formatCommandText(
      'kubectl annotate',
      'serviceaccount',
      name,
      ['--namespace', namespace],
      wordWithShellVariables(annotation),
    ),
  }
}

function formatSubject({ namespace, name }: ServiceAccount): string {
  return `system:serviceaccount:${namespace}:${name}`
}

function formatTrustPolicy(statement: JsonObject): string {
  return JSON.stringify({ Version: '2012-10-17', Statement: [{ Effect: 'Allow', ...statement }] }, null, 2)
}
