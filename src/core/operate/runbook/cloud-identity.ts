import { t } from '../../../i18n/index.ts'
import type { Platform } from '../../chart/facts/platform.ts'
import type { Release } from '../../config.ts'
import { parseDnsLabel, parseDnsSubdomain } from '../../text/formats/names.ts'
import { sha256 } from '../../text/go/encodings.ts'
import type { JsonObject } from '../../text/json.ts'
import { formatCommandText, wordWithShellVariables } from '../../text/shell/command.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { joinAndShortenName } from './runbook-context.ts'

// Explains how a workload in the virtual cluster gets a cloud identity (EKS, GKE, AKS). The cloud sees only
// the copy of a service account in the host cluster, which usually has another name, so this file also
// computes that name.

export interface ServiceAccount {
  readonly namespace: string
  readonly name: string
}

/** Returns the host namespace of a synced namespace. Exact mappings win over patterns such as `team-*`. */
function findMappedNamespace(
  mappings: JsonObject,
  namespace: string,
  clusterName: string,
): string | undefined {
  const fillInName = (text: string): string => text.replaceAll('${name}', clusterName)
  const pairs = Object.entries(mappings).flatMap(([from, to]) =>
    typeof to === 'string' ? [{ from: fillInName(from), to: fillInName(to) }] : [],
  )
  const exactPair = pairs.find(({ from }) => from === namespace)
  if (exactPair) return exactPair.to
  // With the mapping `team-*: host-*`, the namespace `team-a` becomes `host-a`.
  for (const { from, to } of pairs) {
    const [prefix = '', suffix] = from.split('*')
    const afterPrefix = namespace.slice(prefix.length)
    if (suffix !== undefined && namespace.startsWith(prefix) && afterPrefix.endsWith(suffix))
      return to.replace('*', afterPrefix.slice(0, afterPrefix.length - suffix.length))
  }
  return undefined
}

/**
 * Returns the name and namespace of a service account's copy in the host cluster; null if its namespace is
 * not synced. Source: loft-sh/vcluster pkg/util/translate at v0.24.1 and v0.36.1, pkg/util/namespaces at
 * v0.36.1, and vcluster-docs sync/to-host/advanced/namespaces.mdx.
 */
export function findHostServiceAccount(
  { namespace, name }: ServiceAccount,
  values: JsonObject,
  release: Pick<Release, 'name' | 'namespace'>,
): ServiceAccount | null {
  if (read.isTrue(values, splitDottedPath('experimental.multiNamespaceMode.enabled'))) {
    const hashes = [namespace, `${release.namespace}x${release.name}`].map((text) => sha256(text).slice(0, 8))
    return { namespace: ['vcluster', ...hashes].join('-'), name }
  }
  if (read.isTrue(values, splitDottedPath('sync.toHost.namespaces.enabled'))) {
    const mappings = read.object(values, splitDottedPath('sync.toHost.namespaces.mappings.byName'))
    const hostNamespace = findMappedNamespace(mappings, namespace, release.name)
    if (hostNamespace !== undefined)
      return parseDnsLabel(hostNamespace).ok ? { namespace: hostNamespace, name } : null
    if (read.isTrue(values, splitDottedPath('sync.toHost.namespaces.mappingsOnly'))) return null
  }
  // By default, all copies are in one namespace, and are called NAME-x-NAMESPACE-x-RELEASE.
  const targetNamespace = read.string(values, splitDottedPath('experimental.syncSettings.targetNamespace'))
  return {
    namespace: parseDnsLabel(targetNamespace).ok ? targetNamespace : release.namespace,
    name: joinAndShortenName(name, 'x', namespace, 'x', release.name),
  }
}

/** Reads `NAMESPACE/NAME`, or a name in the namespace `default`; null if it is not valid. */
export function parseServiceAccount(text: string): ServiceAccount | null {
  const [, namespace = 'default', name = ''] = /^(?:([^/]*)\/)?([^/]*)$/.exec(text.trim()) ?? []
  return parseDnsLabel(namespace).ok && parseDnsSubdomain(name).ok ? { namespace, name } : null
}

/** One way in which a cloud trusts a service account. */
export interface IdentityMethod {
  readonly title: string
  readonly platform: Platform
  /** Returns the instructions, each with a text to copy. */
  readonly steps: (
    hostAccount: ServiceAccount,
    virtualAccount: ServiceAccount,
  ) => readonly (readonly [instruction: string, text: string])[]
}

const formatSubject = ({ namespace, name }: ServiceAccount): string =>
  `system:serviceaccount:${namespace}:${name}`

const formatTrustPolicy = (statement: JsonObject): string =>
  JSON.stringify({ Version: '2012-10-17', Statement: [{ Effect: 'Allow', ...statement }] }, null, 2)

const buildAnnotateStep = (
  { namespace, name }: ServiceAccount,
  annotation: string,
): readonly [string, string] => [
  t`Then, in the virtual cluster:`,
  formatCommandText(
    'kubectl annotate',
    'serviceaccount',
    name,
    ['--namespace', namespace],
    wordWithShellVariables(annotation),
  ),
]

const formatBindInstruction = (): string => t`Set the variables, and bind the identity:`

/**
 * Source: vcluster-docs third-party-integrations/pod-identity, and the manual of Amazon EKS for IRSA.
 * @checked 2026-12-26
 */
export const identityMethods: readonly IdentityMethod[] = [
  {
    title: 'EKS Pod Identity',
    platform: 'eks',
    steps: ({ namespace, name }) => [
      [
        t`Trust policy of the IAM role:`,
        formatTrustPolicy({
          Principal: { Service: 'pods.eks.amazonaws.com' },
          Action: ['sts:AssumeRole', 'sts:TagSession'],
        }),
      ],
      [
        formatBindInstruction(),
        formatCommandText(
          'aws eks create-pod-identity-association',
          ['--cluster-name', wordWithShellVariables('$HOST_CLUSTER')],
          ['--role-arn', wordWithShellVariables('$ROLE_ARN')],
          ['--namespace', namespace],
          ['--service-account', name],
        ),
      ],
    ],
  },
  {
    title: 'IRSA',
    platform: 'eks',
    steps: (hostAccount, virtualAccount) => [
      [
        t`Trust policy of the IAM role. Replace ACCOUNT_ID, and ISSUER with the host cluster’s OIDC issuer without https://.`,
        formatTrustPolicy({
          Principal: { Federated: 'arn:aws:iam::ACCOUNT_ID:oidc-provider/ISSUER' },
          Action: 'sts:AssumeRoleWithWebIdentity',
          Condition: {
            StringEquals: { 'ISSUER:aud': 'sts.amazonaws.com', 'ISSUER:sub': formatSubject(hostAccount) },
          },
        }),
      ],
      buildAnnotateStep(virtualAccount, 'eks.amazonaws.com/role-arn=$ROLE_ARN'),
    ],
  },
  {
    title: 'GKE',
    platform: 'gke',
    steps: ({ namespace, name }, virtualAccount) => [
      [
        formatBindInstruction(),
        formatCommandText(
          'gcloud iam service-accounts add-iam-policy-binding',
          wordWithShellVariables('$IAM_ACCOUNT_EMAIL'),
          ['--role', 'roles/iam.workloadIdentityUser'],
          [
            '--member',
            wordWithShellVariables(`serviceAccount:$HOST_PROJECT_ID.svc.id.goog[${namespace}/${name}]`),
          ],
        ),
      ],
      buildAnnotateStep(virtualAccount, 'iam.gke.io/gcp-service-account=$IAM_ACCOUNT_EMAIL'),
    ],
  },
  {
    title: 'AKS',
    platform: 'aks',
    steps: (hostAccount, virtualAccount) => [
      [
        formatBindInstruction(),
        formatCommandText(
          'az identity federated-credential create',
          ['--name', joinAndShortenName(hostAccount.namespace, hostAccount.name).replaceAll('.', '-')],
          ['--identity-name', wordWithShellVariables('$IDENTITY')],
          ['--resource-group', wordWithShellVariables('$RESOURCE_GROUP')],
          ['--issuer', wordWithShellVariables('$HOST_OIDC_ISSUER')],
          ['--subject', formatSubject(hostAccount)],
          ['--audiences', 'api://AzureADTokenExchange'],
        ),
      ],
      buildAnnotateStep(virtualAccount, 'azure.workload.identity/client-id=$CLIENT_ID'),
      [t`Give its pods this label:`, 'azure.workload.identity/use: "true"'],
    ],
  },
]
