import { t } from '../../../i18n/index.ts'
import { affinityListKeys } from '../topology/anti-affinity.ts'
import { type PlacementRule, readPlacementRules } from '../topology/placement.ts'
import { matchesLabelSelector } from '../topology/selector.ts'
import type { Workload } from '../topology/workloads.ts'
import { type Platform, getPlatformFacts } from '../../chart/facts/platform.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { formatCommandText } from '../../text/shell/command.ts'
import { read } from '../../text/values/tree.ts'
import type { HostCheck, LabelRequirement } from './check.ts'

// Builds the checks that the host cluster has the nodes that the pods ask for with node selectors, affinity
// and spread constraints. A `LabelRequirement` is one requirement, such as `pool in (a,b)`.

/** Labels that a cloud sets on every node. */
const cloudLabels = ['topology.kubernetes.io/zone', 'topology.kubernetes.io/region']

/** Labels that the kubelet sets on every node. */
const kubeletLabels = ['kubernetes.io/hostname', 'kubernetes.io/os', 'kubernetes.io/arch']

const controlPlaneLabels = ['node-role.kubernetes.io/control-plane', 'node-role.kubernetes.io/master']

/** What a check needs if any node with the right labels will do. */
const anyNode = { kind: 'Node', namespace: null, name: '' }

/**
 * Whether every cluster of the platform has a node that meets the requirement, so no check is needed.
 * vCluster runs on Linux only.
 */
function isAlwaysMet({ key, operator, values }: LabelRequirement, platform: Platform | null): boolean {
  const { isCloud = false } = getPlatformFacts(platform)
  if (operator === 'Exists') return kubeletLabels.includes(key) || (isCloud && cloudLabels.includes(key))
  if (operator === 'DoesNotExist') return isCloud && controlPlaneLabels.includes(key)
  return operator === 'In' && /^(?:beta\.)?kubernetes\.io\/os$/.test(key) && values.includes('linux')
}

/**
 * The node labels that pods require: enough matching nodes, and the topology of strict spread and affinity
 * rules.
 */
export function listNodeLabelChecks(
  workloads: readonly Workload[],
  platform: Platform | null,
): readonly HostCheck[] {
  // Workloads can share nodes, so the largest demand for the same labels covers the others.
  const largestChecks = new Map<string, HostCheck>()
  for (const check of workloads.flatMap((workload) => listWorkloadNodeChecks(workload, platform))) {
    const key = JSON.stringify(check.requiredObject.labels)
    if (
      (check.requiredObject.minNodeCount ?? 1) >= (largestChecks.get(key)?.requiredObject.minNodeCount ?? 1)
    )
      largestChecks.set(key, check)
  }
  return [...largestChecks.values()]
}

function listWorkloadNodeChecks(workload: Workload, platform: Platform | null): readonly HostCheck[] {
  const { podSpec, replicas } = workload
  const count = needsOwnNode(workload) ? replicas : 1
  const alternatives = listNodeRequirements(podSpec).map((requirements) =>
    requirements.filter((need) => !isAlwaysMet(need, platform)),
  )
  // An alternative without requirements is met by every node, so no check is needed then.
  const needsLabelCheck =
    alternatives.length > 0 && alternatives.every((requirements) => requirements.length > 0)
  const requiredTopologyKeys = listStrictTopologyKeys(podSpec).filter(
    (key) => !isAlwaysMet({ key, operator: 'Exists', values: [] }, platform),
  )
  const zoneCount = Math.max(
    ...readPlacementRules(workload).map((rule) =>
      rule.isRequired && rule.domainKind === 'zone' ? countNeededZones(rule, replicas) : 1,
    ),
  )
  return [
    ...(needsLabelCheck ? [buildMatchingNodesCheck(alternatives, count)] : []),
    ...(isNodeAffinityTooLarge(podSpec) ? [buildLargeAffinityCheck()] : []),
    // The check of the zone count includes that of the zone label.
    ...requiredTopologyKeys.filter((key) => key !== zoneLabel || zoneCount <= 1).map(buildTopologyLabelCheck),
    ...(zoneCount > 1
      ? [buildZoneCountCheck(alternatives.length === 1 ? alternatives.flat() : [], zoneCount)]
      : []),
  ]
}

const zoneLabel = 'topology.kubernetes.io/zone'

/**
 * How many zones a strict zone rule needs. Anti-affinity (`apart`) needs one per replica. With fewer zones
 * than minDomains, a spread constraint allows maxSkew pods per zone.
 */
const countNeededZones = ({ kind, minDomains, skew }: PlacementRule, replicas: number): number =>
  kind === 'apart' ? replicas : Math.min(minDomains, Math.ceil(replicas / skew))

function buildZoneCountCheck(labels: readonly LabelRequirement[], count: number): HostCheck {
  const selector = formatLabelSelector(labels)
  return {
    id: `zones/${selector}/${count}`,
    requiredObject: {
      ...anyNode,
      labels: [[...labels, { key: zoneLabel, operator: 'Exists', values: [] }]],
      minNodeCount: count,
      countsEachZoneOnce: true,
    },
    title:
      selector === ''
        ? t`The nodes are in ${count} zones`
        : t`The nodes with ${selector} are in ${count} zones`,
    command: formatCommandText(
      'kubectl get',
      'nodes',
      ['--label-columns', zoneLabel],
      ...(selector === '' ? [] : [['--selector', selector] as const]),
    ),
    expectedOutput: t`You should see ${count} different names under ZONE.`,
  }
}

/** Whether a required anti-affinity keeps the replicas on different nodes. */
const needsOwnNode = ({ podSpec, podLabels }: Workload): boolean =>
  read
    .objectList(podSpec, ['affinity', 'podAntiAffinity', affinityListKeys.required])
    .some(
      (term) =>
        term['topologyKey'] === 'kubernetes.io/hostname' &&
        matchesLabelSelector(term['labelSelector'], podLabels),
    )

/**
 * Each term repeats the node selector. Beyond this many labels times terms, only the selector is checked, so
 * that the work stays linear.
 */
const maxCombinations = 1000

/** The requirements of each required term of a pod's node affinity. Kubernetes ignores empty terms. */
const listAffinityRequirements = (pod: JsonObject): readonly (readonly LabelRequirement[])[] =>
  read
    .objectList(pod, ['affinity', 'nodeAffinity', affinityListKeys.required, 'nodeSelectorTerms'])
    .map(termToRequirements)
    .filter((requirements) => requirements.length > 0)

/** Whether `listNodeRequirements` leaves out the affinity. Results must then say that it was not checked. */
export const isNodeAffinityTooLarge = (pod: JsonObject): boolean =>
  Object.keys(read.object(pod, ['nodeSelector'])).length * listAffinityRequirements(pod).length >
  maxCombinations

/** Creates the check for an affinity that is too large. No facts answer its kind, so it stays open. */
const buildLargeAffinityCheck = (): HostCheck => ({
  id: 'node-affinity',
  requiredObject: { kind: 'NodeAffinity', namespace: null, name: '' },
  title: t`A node matches the node affinity (too large, so not checked)`,
  command: formatCommandText('kubectl get', 'nodes', ['--show-labels']),
})

/**
 * A pod's node requirements as alternatives: each has the node selector and one required affinity term. A
 * node must meet one of them.
 */
export function listNodeRequirements(pod: JsonObject): readonly (readonly LabelRequirement[])[] {
  const selectorRequirements = labelsToRequirements(read.object(pod, ['nodeSelector']))
  const needs = listAffinityRequirements(pod)
  return needs.length === 0 || isNodeAffinityTooLarge(pod)
    ? [selectorRequirements]
    : needs.map((requirements) => [...selectorRequirements, ...requirements])
}

/** Converts a map of labels, as in `nodeSelector`, to requirements. */
export const labelsToRequirements = (labels: JsonObject): readonly LabelRequirement[] =>
  Object.keys(labels).map((key) => ({ key, operator: 'In', values: [read.scalarAsString(labels, [key])] }))

/** The requirements of a selector with `matchLabels` and `matchExpressions`. */
export const selectorToRequirements = (selector: JsonObject): readonly LabelRequirement[] => [
  ...labelsToRequirements(read.object(selector, ['matchLabels'])),
  ...termToRequirements(selector),
]

/** Formats requirements for the option `--selector` of kubectl. */
export const formatLabelSelector = (needs: readonly LabelRequirement[]): string =>
  needs.map(formatRequirement).join(',')

const operators: readonly string[] = ['In', 'NotIn', 'Exists', 'DoesNotExist', 'Gt', 'Lt']

const isOperator = (text: string): text is LabelRequirement['operator'] => operators.includes(text)

/**
 * The requirements of one selector term. `matchFields` can only select a node's name, which usually equals
 * its hostname label.
 */
const termToRequirements = (term: JsonObject): readonly LabelRequirement[] => [
  ...read
    .objectList(term, ['matchExpressions'])
    .flatMap((expression) => expressionToRequirements(expression, read.string(expression, ['key']))),
  ...read
    .objectList(term, ['matchFields'])
    .flatMap((expression) => expressionToRequirements(expression, 'kubernetes.io/hostname')),
]

function expressionToRequirements(expression: Json, key: string): readonly LabelRequirement[] {
  const operator = read.string(expression, ['operator'])
  const values = read.list(expression, ['values']).map(String)
  return key === '' || !isOperator(operator) ? [] : [{ key, operator, values }]
}

/** A requirement as kubectl writes it: `pool in (a,b)`. */
function formatRequirement({ key, operator, values }: LabelRequirement): string {
  const [first = ''] = values
  if (operator === 'Exists') return key
  if (operator === 'DoesNotExist') return `!${key}`
  if (operator === 'Gt' || operator === 'Lt') return `${key}${operator === 'Gt' ? '>' : '<'}${first}`
  if (values.length === 1) return `${key}${operator === 'In' ? '=' : '!='}${first}`
  return `${key} ${operator === 'In' ? 'in' : 'notin'} (${values.join(',')})`
}

/**
 * Creates a check that a node has these labels. `--selector` has no "or", so for alternatives the command
 * shows the labels of all nodes.
 */
export function buildMatchingNodeCheck(labels: readonly (readonly LabelRequirement[])[]): HostCheck {
  const selectors = labels.map(formatLabelSelector)
  const [selector = ''] = selectors
  const keys = new Set(labels.flat().map(({ key }) => key))
  const commonFields = { id: `node/${selectors.join('|')}`, requiredObject: { ...anyNode, labels } }
  return selectors.length === 1
    ? {
        ...commonFields,
        title: t`A node has the labels ${selector}`,
        command: formatCommandText('kubectl get', 'nodes', ['--selector', selector]),
      }
    : {
        ...commonFields,
        title: t`A node matches one of these: ${selectors.join('; ')}`,
        command: formatCommandText('kubectl get', 'nodes', ['--label-columns', [...keys].join(',')]),
      }
}

/**
 * Like `buildMatchingNodeCheck`, for `count` nodes. The count is part of the ID, so that ticking the check
 * for 1 node does not confirm 3.
 */
function buildMatchingNodesCheck(labels: readonly (readonly LabelRequirement[])[], count: number): HostCheck {
  const check = buildMatchingNodeCheck(labels)
  if (count <= 1) return check
  const selectors = labels.map(formatLabelSelector).join('; ')
  const title =
    labels.length === 1
      ? t`At least ${count} nodes have the labels ${selectors}`
      : t`At least ${count} nodes match one of these: ${selectors}`
  return {
    ...check,
    id: `${check.id}/${count}`,
    requiredObject: { ...check.requiredObject, minNodeCount: count },
    title,
  }
}

/**
 * The topology keys that strict rules need. Without the label, a node gets no pods with a spread constraint
 * or affinity, and anti-affinity has no effect there. Source: kubernetes pkg/scheduler/framework/plugins,
 * podtopologyspread and interpodaffinity.
 */
function listStrictTopologyKeys(pod: JsonObject): readonly string[] {
  const rules = [
    ...read
      .objectList(pod, ['topologySpreadConstraints'])
      // Kubernetes requires this field. A missing one counts as DoNotSchedule, the original behaviour.
      .filter((constraint) => constraint['whenUnsatisfiable'] !== 'ScheduleAnyway'),
    ...read.objectList(pod, ['affinity', 'podAffinity', affinityListKeys.required]),
    ...read.objectList(pod, ['affinity', 'podAntiAffinity', affinityListKeys.required]),
  ]
  return [...new Set(rules.map((rule) => read.string(rule, ['topologyKey'])))].filter((key) => key !== '')
}

const buildTopologyLabelCheck = (key: string): HostCheck => ({
  id: `node/${key}`,
  requiredObject: {
    ...anyNode,
    labels: [[{ key, operator: 'Exists', values: [] }]],
    appliesToEveryNode: true,
  },
  title: t`The nodes have the label ${key}`,
  command: formatCommandText('kubectl get', 'nodes', ['--label-columns', key]),
})
