import { t } from '../../../../i18n/index.ts'
import type { Platform } from '../../../chart/facts/platform.ts'
import { enforcementCheckId } from '../../../cluster/needs/enforcement.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule } from '../../engine/rule.ts'
import { hasPrivateNodes } from '../../../cluster/topology/paths.ts'

// Network policies only work if the network plugin (CNI) of the host cluster enforces them. This rule reminds
// the user of that, and warns on platforms that ignore them by default.

const networkPolicyEnabledPath = splitDottedPath('policies.networkPolicy.enabled')

/**
 * New clusters of these platforms accept network policies, but ignore them. Sources: those in
 * `cluster/needs/enforcement.ts`, and docs.siderolabs.com/kubernetes-guides/cni/flannel.
 * @checked 2026-12-27
 */
const warningsByPlatform: Readonly<Partial<Record<Platform, () => string>>> = {
  eks: () =>
    t`EKS ignores network policies until you enable them in the VPC CNI add-on or, with Auto Mode, in a ConfigMap.`,
  gke: () => t`Without Autopilot or Dataplane V2, GKE ignores network policies until you enable them.`,
  aks: () => t`AKS ignores network policies unless the cluster has a policy engine, such as Cilium.`,
  talos: () =>
    t`Flannel, the default of Talos, ignores network policies unless kubeNetworkPoliciesEnabled is set (Talos 1.13 or later).`,
}

export const networkEnforcementRule: Rule = {
  id: 'netpol-cni',
  severity: 'info',
  title: 'Network policies may not be enforced',
  why: 'Not every network plugin enforces them.',
  docs: [
    'loft-sh/vcluster-docs configure/vcluster-yaml/policies/network-policy.mdx',
    'https://docs.aws.amazon.com/eks/latest/userguide/cni-network-policy-configure.html',
  ],
  check({ values, cluster }) {
    if (!read.isTrue(values, networkPolicyEnabledPath)) return []
    const finding = { paths: [networkPolicyEnabledPath], clearedByCheckId: enforcementCheckId }

    // With private nodes, the policies do not isolate tenants anyway. So the finding stays an `info` on every
    // platform.
    const formatPlatformWarning = warningsByPlatform[cluster.platform ?? 'other']
    if (formatPlatformWarning && !hasPrivateNodes(values)) {
      return [{ ...finding, message: formatPlatformWarning(), severity: 'warning' }]
    }
    const message = t`The network plugin of the host cluster must support network policies.`
    return [{ ...finding, message }]
  },
  examples: {
    bad: [
      platformExample(null),
      platformExample('eks'),
      platformExample('gke'),
      platformExample('aks'),
      platformExample('talos'),
      platformExample('kind'),
    ],
    good: [{}],
  },
}

function platformExample(platform: Platform | null): RuleExample {
  return { ...ruleExample.networkPolicy({}), cluster: { platform } }
}
