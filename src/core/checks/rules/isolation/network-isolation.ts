import { t } from '../../../../i18n/index.ts'
import type { JsonObject } from '../../../text/json.ts'
import { formatPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { skipWithPrivateNodes } from '../workloads/skip-with-private-nodes.ts'
import {
  buildNamespacePeer,
  checkEgressToHostServices,
  checkEgressToMetricsServer,
  checkIngressToWorkloads,
} from './blocked-features.ts'
import { checkMetadataServiceBlocked } from './metadata-access.ts'

// These rules report features that the network policies of the chart break, and traffic that those policies
// fail to block.

interface ExampleSettings {
  readonly chart?: string
  /** Settings below `policies.networkPolicy`, which is always enabled in the examples. */
  readonly policy?: JsonObject
  /** Overrides that enable the features which the policies affect. */
  readonly features?: JsonObject
}

const networkPolicyPath = splitDottedPath('policies.networkPolicy')
const networkPolicyEnabledPath = [...networkPolicyPath, 'enabled']
const networkPolicySyncPath = splitDottedPath('sync.toHost.networkPolicies.enabled')
const networkPolicyTemplateSource = 'loft-sh/vcluster chart/templates/networkpolicy.yaml@v0.36.1'

// The examples share these features.
const ingressSync = { sync: { toHost: { ingresses: { enabled: true } } } }
const networkPolicySync = { sync: { toHost: { networkPolicies: { enabled: true } } } }
const replicatedDatabase = {
  networking: { replicateServices: { fromHost: [{ from: 'db/main', to: 'default/db' }] } },
}
const metricsIntegration = { integrations: { metricsServer: { enabled: true } } }

const rules: readonly Rule[] = [
  {
    id: 'isolation-blocks-ingress',
    traits: { causesTimeouts: true },
    severity: 'warning',
    versions: { from: '0.31' },
    title: 'Network policy blocks traffic to workloads',
    why: 'Workloads accept connections only from their own virtual cluster. Ingress controllers, Gateways and other pods of the host cluster need a rule in workload.ingress.',
    docs: [networkPolicyTemplateSource],
    check: checkIngressToWorkloads,
    examples: {
      bad: [
        isolatedExample({ features: ingressSync }),
        isolatedExample({ chart: '0.36', features: { sync: { toHost: { gatewayApi: { enabled: true } } } } }),
        isolatedExample({
          features: { networking: { replicateServices: { toHost: [{ from: 'default/web', to: 'web' }] } } },
        }),
      ],
      good: [
        isolatedExample({
          features: ingressSync,
          policy: { workload: { ingress: [{ from: [buildNamespacePeer('traefik')] }] } },
        }),
        isolatedExample({ features: { ...ingressSync, privateNodes: { enabled: true } } }),
        isolatedExample({}),
      ],
    },
  },
  {
    id: 'isolation-blocks-host-service',
    traits: { causesTimeouts: true },
    severity: 'warning',
    hidesAllFindingsOf: ['netpol-private-egress'],
    title: 'Network policy blocks a replicated Service',
    why: 'Workloads cannot reach private addresses, which the pods of the host cluster usually have. Before 0.25, you can only remove their range from outgoingConnections.ipBlock.except.',
    docs: [
      networkPolicyTemplateSource,
      'loft-sh/vcluster-docs configure/vcluster-yaml/networking/replicate-services.mdx',
    ],
    check: checkEgressToHostServices,
    examples: {
      bad: [
        isolatedExample({ features: replicatedDatabase }),
        isolatedExample({
          chart: '0.36',
          features: replicatedDatabase,
          policy: { workload: { publicEgress: { enabled: false } } },
        }),
        isolatedExample({
          chart: '0.28',
          features: replicatedDatabase,
          policy: { extraWorkloadRules: [{ to: [buildNamespacePeer('other')] }, { ports: [{ port: 53 }] }] },
        }),
        isolatedExample({
          chart: '0.36',
          features: replicatedDatabase,
          policy: { workload: { egress: [{ ports: [{ port: 5353 }] }] } },
        }),
      ],
      good: [
        isolatedExample({
          chart: '0.36',
          features: replicatedDatabase,
          policy: { workload: { egress: [{ to: [buildNamespacePeer('db')] }] } },
        }),
        isolatedExample({
          chart: '0.24',
          features: replicatedDatabase,
          policy: { outgoingConnections: { ipBlock: { except: ['192.168.0.0/16'] } } },
        }),
        { overrides: replicatedDatabase },
      ],
    },
  },
  {
    id: 'isolation-blocks-metrics',
    traits: { causesTimeouts: true },
    severity: 'warning',
    title: 'Network policy blocks the metrics server',
    why: 'The control plane may reach other namespaces only on ports 443, 6443 and 8443, but the pods of the metrics server usually listen on 10250. Before 0.25, you need a NetworkPolicy of your own.',
    docs: [networkPolicyTemplateSource, 'loft-sh/vcluster-docs _fragments/metrics-server.mdx'],
    check: checkEgressToMetricsServer,
    examples: {
      bad: [
        isolatedExample({ features: metricsIntegration }),
        isolatedExample({
          chart: '0.36',
          features: metricsIntegration,
          policy: { controlPlane: { egress: [{ to: [buildNamespacePeer('db')] }] } },
        }),
      ],
      good: [
        isolatedExample({
          chart: '0.36',
          features: metricsIntegration,
          policy: { controlPlane: { egress: [{ to: [buildNamespacePeer('kube-system')] }] } },
        }),
        isolatedExample({
          chart: '0.28',
          features: metricsIntegration,
          policy: { extraControlPlaneRules: [{ ports: [{ port: 10250 }] }] },
        }),
        { overrides: metricsIntegration },
      ],
    },
  },
  {
    id: 'isolation-and-tenant-policies',
    severity: 'warning',
    title: 'Synced policies can undo the isolation',
    why: 'A connection is allowed if any NetworkPolicy allows it. To use both, enforce the isolation with an AdminNetworkPolicy on the host cluster.',
    docs: ['loft-sh/vcluster-docs configure/vcluster-yaml/sync/to-host/networking/network-policies.mdx'],
    check({ values }) {
      const usesBothKindsOfPolicies =
        read.isTrue(values, networkPolicyEnabledPath) && read.isTrue(values, networkPolicySyncPath)
      if (!usesBothKindsOfPolicies) return []
      return [
        {
          paths: [networkPolicySyncPath],
          message: t`With their own NetworkPolicies, tenants can allow what ${formatPath(networkPolicyPath)} blocks, and cannot block what it allows.`,
          fix: fix.toConfirm(t`Stop syncing NetworkPolicies`, editValue.set(networkPolicySyncPath, false)),
          alternatives: [
            fix.toConfirm(t`Disable network isolation`, editValue.set(networkPolicyEnabledPath, false)),
          ],
        },
      ]
    },
    examples: {
      bad: [isolatedExample({ features: networkPolicySync })],
      good: [isolatedExample({}), { overrides: networkPolicySync }],
    },
  },
  {
    id: 'isolation-leaves-metadata',
    severity: 'warning',
    title: 'Workloads can reach the metadata service',
    why: 'The default exceptions omit the link-local range. Before you block it, check whether your pods get their cloud identity there, as with EKS Pod Identity or Workload Identity on GKE.',
    docs: ['loft-sh/vcluster-docs security/shared-nodes-hardening.mdx'],
    check: checkMetadataServiceBlocked,
    examples: {
      bad: [eksExample({}), isolatedExample({})],
      good: [
        { ...isolatedExample({}), cluster: { platform: 'kind' } },
        eksExample({ chart: '0.36', policy: { workload: { publicEgress: { enabled: false } } } }),
        eksExample({
          chart: '0.28',
          policy: { outgoingConnections: { ipBlock: { except: ['169.254.169.0/24'] } } },
        }),
        eksExample({
          chart: '0.28',
          policy: { outgoingConnections: { ipBlock: { cidr: '8.8.8.0/24', except: [] } } },
        }),
      ],
    },
  },
]

/** With private nodes, no workload runs on the host cluster, so these rules report nothing. */
export const networkIsolationRules = rules.map(skipWithPrivateNodes)

/** Builds an example in which the chart's network policies are enabled. */
function isolatedExample({ chart, policy = {}, features = {} }: ExampleSettings): RuleExample {
  const example = ruleExample.networkPolicy(policy, features)
  return chart === undefined ? example : { chart, ...example }
}

function eksExample(settings: ExampleSettings): RuleExample {
  return { ...isolatedExample(settings), cluster: { platform: 'eks' } }
}
