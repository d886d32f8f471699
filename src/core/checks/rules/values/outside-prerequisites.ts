import { t } from '../../../../i18n/index.ts'
import { valuePaths, hasPrivateNodes } from '../../../cluster/topology/paths.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { listPassthroughChecks } from '../../../cluster/needs/tls-passthrough.ts'

// These rules point out what a configuration needs outside the chart: an open port for DNS, a flag of the
// Ingress controller, or a user ID that OpenShift accepts.

/**
 * The ID ranges of OpenShift's namespaces begin here. Source: openshift/cluster-policy-controller, the
 * default of uidAllocatorRange.
 */
const firstOpenshiftId = 1_000_000_000

const policySyncPath = splitDottedPath('sync.toHost.networkPolicies.enabled')
const ingressPath = splitDottedPath('controlPlane.ingress')
const securityPath = [...valuePaths.controlPlaneStatefulSet, 'security']

export const dnsPortRules: readonly Rule[] = [
  {
    id: 'eks-dns-port',
    severity: 'info',
    title: 'EKS security groups may block DNS',
    why: 'CoreDNS of the virtual cluster listens on port 1053. A security group for nodes that allows only port 53 between them blocks queries from other nodes.',
    docs: ['loft-sh/vcluster-docs deploy/control-plane/kubernetes-pod/environment/eks.mdx'],
    check: checkEksDnsPort,
    examples: {
      bad: [{ cluster: { platform: 'eks' } }],
      good: [
        {},
        { cluster: { platform: 'gke' } },
        { cluster: { platform: 'eks' }, overrides: { controlPlane: { coredns: { enabled: false } } } },
      ],
    },
  },
  {
    id: 'tenant-dns-port',
    severity: 'info',
    title: 'Egress policies may block DNS',
    why: 'The DNS pods (k8s-app: vcluster-kube-dns) listen on port 1053, so allowing port 53 alone is not enough.',
    docs: ['loft-sh/vcluster issues 390 and 2452'],
    check: checkTenantDnsPort,
    examples: {
      bad: [ruleExample.syncToHost({ networkPolicies: { enabled: true } })],
      good: [
        {},
        ruleExample.controlPlane(
          { coredns: { service: { spec: { ports: [{ port: 53, targetPort: 53 }] } } } },
          { sync: { toHost: { networkPolicies: { enabled: true } } } },
        ),
      ],
    },
  },
]

export const ingressPassthroughRule: Rule = {
  id: 'ingress-passthrough-flag',
  severity: 'info',
  title: 'The Ingress controller may not pass TLS through',
  why: 'TLS passthrough is disabled by default. Without it, clients see a certificate named "Kubernetes Ingress Controller Fake Certificate" or "ingress.local".',
  docs: ['loft-sh/vcluster-docs manage/accessing-vcluster.mdx'],
  check({ values }) {
    const enabledPath = [...ingressPath, 'enabled']
    const [hostCheck] = listPassthroughChecks(values)
    if (!hostCheck) return []
    return [
      {
        paths: [enabledPath],
        clearedByCheckId: hostCheck.id,
        message: t`The Ingress controller needs the flag --enable-ssl-passthrough.`,
      },
    ]
  },
  examples: {
    bad: [ingressExample({ ingressClassName: 'nginx' })],
    good: [
      ingressExample({ ingressClassName: 'traefik' }),
      ruleExample.controlPlane({
        ingress: { enabled: true, annotations: { 'ingress.cilium.io/tls-passthrough': 'enabled' } },
      }),
      {},
    ],
  },
}

export const openshiftUserIdRule: Rule = {
  id: 'openshift-uid-fixed',
  severity: 'warning',
  title: 'OpenShift rejects this user ID',
  why: 'It accepts only IDs from the range of the namespace, unless the service account may use the SCC nonroot-v2 or anyuid.',
  docs: ['loft-sh/vcluster issue 1030'],
  check: checkOpenshiftIds,
  examples: {
    bad: [
      { cluster: { platform: 'openshift' }, overrides: buildUserOverrides(10001) },
      ...[1, 999_999_999, 1_000_000_000].map((user): RuleExample => ({
        cluster: { platform: 'openshift' },
        overrides: buildUserOverrides(user),
      })),
    ],
    good: [{ overrides: buildUserOverrides(10001) }, { cluster: { platform: 'openshift' } }],
  },
}

function checkEksDnsPort({ values, cluster }: RuleContext): readonly RawFinding[] {
  if (cluster.platform !== 'eks') return []
  const isCorednsDisabled = read.switchAsString(values, [...valuePaths.coredns, 'enabled']) === 'false'
  if (isCorednsDisabled || hasPrivateNodes(values) || hasOtherDnsPort(values)) return []
  const message = t`The security groups of your nodes must allow port 1053 (UDP and TCP) between them.`
  // No setting causes this finding, so it is shown at the form field for the platform.
  return [{ paths: [], configField: 'cluster.platform', message }]
}

function checkTenantDnsPort({ values }: RuleContext): readonly RawFinding[] {
  if (!read.isTrue(values, policySyncPath) || hasOtherDnsPort(values)) return []
  const message = t`Egress policies in the virtual cluster must allow port 1053 (UDP and TCP) as well as port 53.`
  return [{ paths: [policySyncPath], message }]
}

/** Checks whether custom manifests, or else custom ports of the DNS Service, do without port 1053. */
function hasOtherDnsPort(values: JsonObject): boolean {
  const manifests = read.string(values, [...valuePaths.coredns, 'overwriteManifests'])
  if (manifests !== '') return !/\b1053\b/.test(manifests.replaceAll(/#.*/g, ''))
  const targetPorts = read
    .objectList(values, [...valuePaths.coredns, 'service', 'spec', 'ports'])
    .map((port) => port['targetPort'] ?? port['port'])
  return targetPorts.length > 0 && targetPorts.every((port) => typeof port === 'number' && port !== 1053)
}

function checkOpenshiftIds({ values, cluster }: RuleContext): readonly RawFinding[] {
  if (cluster.platform !== 'openshift') return []
  const readId = (path: Path): number => read.number(values, path) ?? 0
  const idPaths = [
    [...securityPath, 'containerSecurityContext', 'runAsUser'],
    [...securityPath, 'podSecurityContext', 'runAsUser'],
    [...securityPath, 'podSecurityContext', 'fsGroup'],
  ]
  // An ID that is not set reads as 0, like root. This rule reports neither.
  const nonRootIdPaths = idPaths.filter((path) => readId(path) > 0)
  const [firstPath] = nonRootIdPaths
  if (!firstPath) return []

  const message = t`${readId(firstPath)} must be in the ID range of the namespace, or the service account needs the SCC nonroot-v2.`
  const mayBeInNamespaceRange = nonRootIdPaths.every((path) => readId(path) >= firstOpenshiftId)
  if (mayBeInNamespaceRange) return [{ paths: nonRootIdPaths, severity: 'info', message }]
  return [{ paths: nonRootIdPaths, message }]
}

// Builders for the examples of the rules.

function ingressExample(spec: JsonObject): RuleExample {
  return ruleExample.controlPlane({ ingress: { enabled: true, host: 'a.example.com', spec } })
}

function buildUserOverrides(runAsUser: number): JsonObject {
  return { controlPlane: { statefulSet: { security: { containerSecurityContext: { runAsUser } } } } }
}
