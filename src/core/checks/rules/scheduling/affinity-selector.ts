import { t } from '../../../../i18n/index.ts'
import {
  type AffinityTerm,
  listAffinityTerms,
  listWorkloadsWithPaths,
} from '../../../cluster/topology/scheduling/scheduling.ts'
import { matchesLabelSelector } from '../../../cluster/topology/scheduling/selector.ts'
import { isObject, type Path } from '../../../text/json.ts'
import { getAtPath, read, setAtPath } from '../../../text/values/tree.ts'
import type { Rule, RuleContext, Fix, RawFinding } from '../../engine/rule.ts'
import { editList, fix } from '../../engine/fixes.ts'
import { buildOwnPodsSelector } from './keep-apart.ts'
import { formatSelectorForMessage } from '../../engine/wording.ts'
import { survivesNodeFailure } from './worst-placement.ts'
import {
  buildPreferredAntiAffinity,
  buildRequiredAntiAffinity,
  controlPlaneAffinityExample,
  controlPlaneExampleLabels,
  etcdAntiAffinityExample,
} from './affinity-examples.ts'

// A pod anti-affinity term keeps the pods of a workload (the control plane, etcd or CoreDNS) apart only if
// its label selector matches those pods. This rule reports terms that select other pods.

export const affinitySelectorRule: Rule = {
  id: 'affinity-selector-mismatch',
  severity: 'warning',
  title: 'Anti-affinity rule does not match its own pods',
  why: 'The selector must match the labels of the pods. Labels under "labels" go on the workload object; only "pods.labels" reach the pods.',
  docs: [
    'loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1',
    'loft-sh/vcluster chart/templates/etcd-statefulset.yaml@v0.36.1',
  ],
  check: checkSelectors,
  examples: {
    bad: [
      controlPlaneAffinityExample(buildRequiredAntiAffinity({ app: 'vcluster', release: 'other' })),
      controlPlaneAffinityExample(buildPreferredAntiAffinity({ 'app.kubernetes.io/name': 'vcluster' })),
      etcdAntiAffinityExample(buildRequiredAntiAffinity({ app: 'vcluster' })),
      controlPlaneAffinityExample(buildRequiredAntiAffinity({ app: 'other' }), { replicas: 1 }),
      ...[1, 2].map((nodes) => ({
        ...controlPlaneAffinityExample(buildRequiredAntiAffinity({ app: 'other' }), { replicas: 2 }),
        cluster: { nodes },
      })),
    ],
    good: [
      controlPlaneAffinityExample(buildRequiredAntiAffinity(controlPlaneExampleLabels)),
      controlPlaneAffinityExample(buildPreferredAntiAffinity({ app: 'vcluster' })),
      etcdAntiAffinityExample(buildRequiredAntiAffinity({ app: 'vcluster-etcd', release: 'my-vcluster' })),
    ],
  },
}

/** Checks whether the label selector of a term matches the pods of the workload that has the term. */
export function isSelectingOwnPods(term: AffinityTerm): boolean {
  const labelSelector = getAtPath(term.podAffinityTerm, ['labelSelector'])
  return matchesLabelSelector(labelSelector, term.workload.podLabels)
}

function checkSelectors(context: RuleContext): readonly RawFinding[] {
  const safelySpreadWorkloads = listWorkloadsWithPaths(context).filter((workload) =>
    survivesNodeFailure(context, workload),
  )
  return listAffinityTerms(context)
    .filter(isAntiAffinityToOtherPods)
    .map((term) => {
      let finding: RawFinding = {
        paths: [[...term.path, ...getSelectorPathInEntry(term)]],
        message: describeMismatch(term),
      }
      // If the workload survives a failed node anyway, the user may have selected the other pods on purpose.
      if (safelySpreadWorkloads.includes(term.workload)) finding = { ...finding, severity: 'info' }
      if (wouldLeavePodsPending(context, term)) return finding
      return { ...finding, fix: buildSelectOwnPodsFix(context, term) }
    })
}

function isAntiAffinityToOtherPods(term: AffinityTerm): boolean {
  return term.kind === 'podAntiAffinity' && isObject(term.podAffinityTerm) && !isSelectingOwnPods(term)
}

/**
 * Returns where the label selector is within a list entry. A preferred term has it one level deeper than a
 * required term.
 */
function getSelectorPathInEntry({ isRequired }: AffinityTerm): Path {
  return isRequired ? ['labelSelector'] : ['podAffinityTerm', 'labelSelector']
}

function describeMismatch({ podAffinityTerm, workload }: AffinityTerm): string {
  const matchLabels = read.object(podAffinityTerm, ['labelSelector', 'matchLabels'])
  const hasMatchLabels = Object.keys(matchLabels).length > 0
  const selectorText = hasMatchLabels ? formatSelectorForMessage(matchLabels) : t`other labels`
  const podLabelsText = formatSelectorForMessage(workload.chartPodLabels)
  return t`The rule selects ${selectorText}, but the ${workload.podsDisplayName} have ${podLabelsText}, so it has no effect.`
}

/**
 * Checks whether the fix would leave pods pending: the corrected term would require one node for each pod,
 * and the host cluster is known to have fewer nodes.
 */
function wouldLeavePodsPending({ cluster }: RuleContext, term: AffinityTerm): boolean {
  const nodeCount = cluster.nodes
  const needsNodePerPod = term.isRequired && term.topologyKey === 'kubernetes.io/hostname'
  return needsNodePerPod && nodeCount !== null && term.workload.replicas > nodeCount
}

function buildSelectOwnPodsFix(context: RuleContext, term: AffinityTerm): Fix {
  const { path, listEntry } = term
  const changedEntry = isObject(listEntry)
    ? setAtPath(listEntry, getSelectorPathInEntry(term), buildOwnPodsSelector(term.workload))
    : listEntry
  return fix.safe(t`Select its own pods`, editList.replace(context, path, changedEntry))
}
