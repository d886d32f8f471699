import { t } from '../../../../i18n/index.ts'
import { isObject, type JsonObject } from '../../../text/json.ts'
import { read, unsetAtPath } from '../../../text/values/tree.ts'
import { editList, fix } from '../../engine/fixes.ts'
import type { RawFinding, RuleContext, RuleExample } from '../../engine/rule.ts'
import { hasVirtualScheduler } from '../workloads/host-sync.ts'
import {
  type SpreadConstraint,
  listSpreadConstraints,
} from '../../../cluster/topology/scheduling/scheduling.ts'
import { parseFlagList } from '../../../cluster/topology/api-flags.ts'
import { resolveDistro } from '../../../cluster/topology/distro.ts'
import { resolveTenantKubernetesVersion } from '../../../cluster/topology/kubernetes-version.ts'
import { ruleExample } from '../../engine/example.ts'
import { skipWithPrivateNodes } from '../workloads/skip-with-private-nodes.ts'
import { usesDefaultDeployment } from '../dns/coredns.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'

// Only the version of the virtual cluster matters. A host cluster before 1.34 rejects a key that is in both
// places, and a later one adds it a second time and then rejects it. Pod affinity is not affected, because
// the syncer leaves out its matchLabelKeys.

const firstMergingMinor = 34
const disabledGatePattern = /MatchLabelKeysInPodTopologySpread(?:SelectorMerge)?=false/

export const spreadLabelKeysRule = skipWithPrivateNodes({
  id: 'spread-label-keys-synced',
  severity: 'warning',
  stops: 'its-pod',
  // Chart 0.20 renames every key of a selector.
  versions: { from: '0.21' },
  title: 'The host cluster rejects the CoreDNS pods',
  why: 'From Kubernetes 1.34, the virtual cluster adds each key of matchLabelKeys to the selector of a pod. vCluster syncs both, and the host cluster rejects the duplicate.',
  docs: ['loft-sh/vcluster issue 3668', 'loft-sh/vcluster issue 3684'],
  check: (context) =>
    listSpreadConstraints(context)
      .filter(({ workload }) => workload.name === 'CoreDNS')
      .flatMap((constraint) => checkLabelKeys(context, constraint)),
  examples: {
    bad: [labelKeyExample('pod-template-hash')],
    good: [
      {},
      labelKeyExample('no-such-label'),
      labelKeyExample('pod-template-hash', { version: 'v1.33.4' }),
      labelKeyExample('pod-template-hash', { scheduler: { enabled: true } }),
      labelKeyExample('pod-template-hash', {
        apiServer: { extraArgs: ['--feature-gates=MatchLabelKeysInPodTopologySpreadSelectorMerge=false'] },
      }),
    ],
  },
})

function checkLabelKeys(
  context: RuleContext,
  { path, rawConstraint, workload }: SpreadConstraint,
): readonly RawFinding[] {
  if (!isObject(rawConstraint) || !isObject(rawConstraint['labelSelector'])) return []
  const labels = {
    ...workload.chartPodLabels,
    ...read.object(context.values, [...workload.schedulingPath, 'pods', 'labels']),
  }
  // Kubernetes ignores a key that the pod does not have.
  const key = ['pod-template-hash', ...Object.keys(labels)].find((label) =>
    read.list(rawConstraint, ['matchLabelKeys']).includes(label),
  )
  if (key === undefined || !syncsMergedSelector(context)) return []
  const field = 'matchLabelKeys'
  return [
    {
      paths: [[...path, field]],
      message: t`With ${key} in matchLabelKeys, the CoreDNS pods cannot be synced, so workloads have no DNS.`,
      fix: fix.toConfirm(
        t`Remove ${field}`,
        editList.replace(context, path, unsetAtPath(rawConstraint, [field])),
      ),
    },
  ]
}

function syncsMergedSelector(context: RuleContext): boolean {
  const { values, chartMinor } = context
  // With a virtual scheduler, the syncer leaves out all constraints.
  if (hasVirtualScheduler(values) || !usesDefaultDeployment(values)) return false
  if (resolveDistro(values, chartMinor) !== 'k8s') return false
  const flags = parseFlagList(read.list(values, [...valuePaths.k8sDistro, 'apiServer', 'extraArgs']))
  if (flags.some(({ value }) => disabledGatePattern.test(value))) return false
  return (resolveTenantKubernetesVersion(context).kubeMinor ?? 0) >= firstMergingMinor
}

function labelKeyExample(key: string, k8s?: JsonObject): RuleExample {
  const constraint = {
    maxSkew: 1,
    topologyKey: 'kubernetes.io/hostname',
    whenUnsatisfiable: 'ScheduleAnyway',
    labelSelector: { matchLabels: { 'k8s-app': 'vcluster-kube-dns' } },
    matchLabelKeys: [key],
  }
  const coredns = { deployment: { topologySpreadConstraints: [constraint] } }
  return { chart: '0.36', ...ruleExample.controlPlane({ coredns, ...(k8s && { distro: { k8s } }) }) }
}
