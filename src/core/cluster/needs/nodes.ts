import { t } from '../../../i18n/index.ts'
import { affinityListKeys } from '../topology/scheduling/anti-affinity.ts'
import { countNeededNodesAndZones, listSpreadNeeds } from '../footprint/needed-nodes.ts'
import type { Workload } from '../topology/workloads.ts'
import { spotLabels } from '../../chart/facts/node-labels.ts'
import { type Platform, getPlatformFacts } from '../../chart/facts/platform.ts'
import type { JsonObject } from '../../text/json.ts'
import { formatCommandText, type ShellOption } from '../../text/shell/command.ts'
import { read } from '../../text/values/tree.ts'
import { labelsByColumnTitle } from '../host/columns.ts'
import type { HostCheck, LabelRequirement } from './check.ts'
import {
  formatLabelSelector,
  isNodeAffinityTooLarge,
  type LabelAlternative,
  listNodeLabelAlternatives,
} from './label-requirements.ts'

// Builds the checks that the host cluster has the nodes that the pods ask for with node selectors, affinity
// and spread constraints.
//
// A pod can accept several kinds of node. Each kind is an "alternative": a list of label requirements that a
// node must all meet.

const zoneLabel = 'topology.kubernetes.io/zone'

/** Labels that a cloud sets on every node. */
const cloudLabels = [zoneLabel, 'topology.kubernetes.io/region']

/** Labels that the kubelet sets on every node. */
const kubeletLabels = ['kubernetes.io/hostname', 'kubernetes.io/os', 'kubernetes.io/arch']

const operatingSystemLabels = ['kubernetes.io/os', 'beta.kubernetes.io/os']
const controlPlaneLabels = ['node-role.kubernetes.io/control-plane', 'node-role.kubernetes.io/master']

/** The object that these checks require. The empty name means that the node may have any name. */
const nodeOfAnyName = { kind: 'Node', namespace: null, name: '' }

/**
 * Lists the checks that enough nodes match the pods, and that the nodes have the topology labels which the
 * pods require.
 */
export function listNodeLabelChecks(
  workloads: readonly Workload[],
  platform: Platform | null,
): readonly HostCheck[] {
  // Workloads can share nodes. If one workload needs 3 nodes with a label and another needs 1 node with the
  // same label, only the check for 3 nodes is kept.
  const checksByLabels = new Map<string, HostCheck>()
  for (const check of workloads.flatMap((workload) => listWorkloadNodeChecks(workload, platform))) {
    const labelsJson = JSON.stringify(check.requiredObject.labels)
    const keptCheck = checksByLabels.get(labelsJson)
    const isKeptCheckStricter = keptCheck && getRequiredCount(keptCheck) > getRequiredCount(check)
    if (!isKeptCheckStricter) checksByLabels.set(labelsJson, check)
  }
  return [...checksByLabels.values()]
}

function getRequiredCount({ requiredObject }: HostCheck): number {
  return requiredObject.count ?? 1
}

/** Builds the check that at least one node matches one of the alternatives. */
export function buildMatchingNodeCheck(alternatives: readonly LabelAlternative[]): HostCheck {
  const selectors = alternatives.map(formatLabelSelector)
  const id = `node/${selectors.join('|')}`
  const requiredObject = { ...nodeOfAnyName, labels: alternatives }
  const command = formatCommandText('kubectl get', 'nodes', ...buildLabelOptions(alternatives.flat()))
  const [selector = ''] = selectors
  const title =
    selectors.length === 1
      ? t`A node has the labels ${selector}`
      : t`A node matches one of these: ${selectors.join('; ')}`
  return {
    id,
    requiredObject,
    title: excludesOnlySpotNodes(alternatives) ? t`A node is not a spot node` : title,
    command,
  }
}

function excludesOnlySpotNodes(alternatives: readonly LabelAlternative[]): boolean {
  const requirements = alternatives.flat()
  return (
    requirements.length > 0 &&
    requirements.every(
      ({ key, operator, values }) => operator === 'NotIn' && values.join() === spotLabels.get(key),
    )
  )
}

/** kubectl titles a column with the end of the label's key. The host facts give these titles a meaning. */
const reservedTitlePattern = new RegExp(
  `(?:^|/)(?:kind|namespace|name|status|roles|version|os-image|zone|arch|labels|${[...labelsByColumnTitle.keys()].join('|')})$`,
  'i',
)
const labelsOfReservedTitles = new Set([zoneLabel, 'kubernetes.io/arch', ...labelsByColumnTitle.values()])

/**
 * Builds the options of `kubectl get nodes` that show some labels. `--selector` would not do, because a
 * pasted list says which nodes exist. A label without `values` is only to be shown.
 */
export function buildLabelOptions(
  labels: readonly { readonly key: string; readonly values?: readonly string[] }[],
): readonly ShellOption[] {
  const columnLabels = labels.filter(({ key, values }) => {
    // In a column, a label with an empty value looks like a missing one.
    const mayBeEmpty = values?.every((value) => value === '')
    return labelsOfReservedTitles.has(key) || (!mayBeEmpty && !reservedTitlePattern.test(key))
  })
  const keys = [...new Set(columnLabels.map(({ key }) => key))]
  const options: ShellOption[] = keys.length > 0 ? [['--label-columns', keys.join(',')]] : []
  return columnLabels.length < labels.length ? [...options, ['--show-labels']] : options
}

function listWorkloadNodeChecks(workload: Workload, platform: Platform | null): readonly HostCheck[] {
  const alternatives = listNodeLabelAlternatives(workload.podSpec).map((requirements) =>
    requirements.filter((requirement) => !isAlwaysMet(requirement, platform)),
  )
  const checks: HostCheck[] = []
  // An alternative without requirements accepts any node, which makes a check of the labels needless.
  const acceptsAnyNode = alternatives.some((requirements) => requirements.length === 0)
  if (alternatives.length > 0 && !acceptsAnyNode) {
    const nodeCount = needsOneNodePerReplica(workload) ? workload.replicas : 1
    checks.push(buildNodeCountCheck(alternatives, nodeCount))
  }
  if (isNodeAffinityTooLarge(workload.podSpec)) checks.push(buildLargeAffinityCheck())
  return [...checks, ...listTopologyChecks(workload, alternatives, platform)]
}

/** Lists the checks that the nodes have the required topology labels, and are in enough zones. */
function listTopologyChecks(
  workload: Workload,
  alternatives: readonly LabelAlternative[],
  platform: Platform | null,
): readonly HostCheck[] {
  const zoneCount = countNeededNodesAndZones(listSpreadNeeds(workload), { hasPods: true }).requiredZoneCount
  const checks: HostCheck[] = []
  for (const key of listRequiredTopologyKeys(workload.podSpec)) {
    if (isAlwaysMet({ key, operator: 'Exists', values: [] }, platform)) continue
    // The check for several zones includes the check for the zone label.
    const isCoveredByZoneCountCheck = key === zoneLabel && zoneCount > 1
    if (!isCoveredByZoneCountCheck) checks.push(buildTopologyLabelCheck(key))
  }
  if (zoneCount > 1) {
    // One selector cannot express several alternatives, so the zones of all nodes are counted in that case.
    const requirements = alternatives.length === 1 ? alternatives.flat() : []
    checks.push(buildZoneCountCheck(requirements, zoneCount))
  }
  return checks
}

/**
 * Whether every cluster of the platform has a node that meets the requirement, so that no check is needed.
 */
function isAlwaysMet({ key, operator, values }: LabelRequirement, platform: Platform | null): boolean {
  const { isCloud = false } = getPlatformFacts(platform)
  if (operator === 'Exists') return kubeletLabels.includes(key) || (isCloud && cloudLabels.includes(key))
  if (operator === 'DoesNotExist') return isCloud && controlPlaneLabels.includes(key)
  // vCluster runs on Linux only, so there must be Linux nodes anyway.
  return operator === 'In' && operatingSystemLabels.includes(key) && values.includes('linux')
}

/** Whether a required anti-affinity keeps the replicas on different nodes. */
function needsOneNodePerReplica(workload: Workload): boolean {
  return listSpreadNeeds(workload).some(
    ({ domain, ruleKind, isRequired }) => isRequired && domain === 'node' && ruleKind === 'anti-affinity',
  )
}

/**
 * Lists the node labels that the required spread constraints, pod affinities and anti-affinities use as their
 * topology key. The nodes need these labels: a spread constraint or affinity places no pod on a node without
 * the label, and an anti-affinity does not keep pods apart on such a node.
 * Source: kubernetes pkg/scheduler/framework/plugins, podtopologyspread and interpodaffinity.
 */
function listRequiredTopologyKeys(podSpec: JsonObject): readonly string[] {
  const requiredRules = [
    ...read
      .objectList(podSpec, ['topologySpreadConstraints'])
      // A constraint is required unless it says `ScheduleAnyway`.
      .filter((constraint) => constraint['whenUnsatisfiable'] !== 'ScheduleAnyway'),
    ...read.objectList(podSpec, ['affinity', 'podAffinity', affinityListKeys.required]),
    ...read.objectList(podSpec, ['affinity', 'podAntiAffinity', affinityListKeys.required]),
  ]
  const topologyKeys = new Set(requiredRules.map((rule) => read.string(rule, ['topologyKey'])))
  return [...topologyKeys].filter((key) => key !== '')
}

/** Builds the check that at least `nodeCount` nodes match one of the alternatives. */
function buildNodeCountCheck(alternatives: readonly LabelAlternative[], nodeCount: number): HostCheck {
  const singleNodeCheck = buildMatchingNodeCheck(alternatives)
  if (nodeCount <= 1) return singleNodeCheck
  const selectors = alternatives.map(formatLabelSelector).join('; ')
  const title =
    alternatives.length === 1
      ? t`At least ${nodeCount} nodes have the labels ${selectors}`
      : t`At least ${nodeCount} nodes match one of these: ${selectors}`
  return {
    ...singleNodeCheck,
    // The count is part of the ID, so that a user who confirms 1 node does not confirm 3.
    id: `${singleNodeCheck.id}/${nodeCount}`,
    requiredObject: { ...singleNodeCheck.requiredObject, count: nodeCount },
    title: excludesOnlySpotNodes(alternatives) ? t`At least ${nodeCount} nodes are not spot nodes` : title,
  }
}

/**
 * Builds the check for a node affinity that is too large for us to evaluate. Only the user can confirm it, so
 * it requires the made-up kind `NodeAffinity`, which the host facts never contain.
 */
function buildLargeAffinityCheck(): HostCheck {
  return {
    id: 'node-affinity',
    requiredObject: { kind: 'NodeAffinity', namespace: null, name: '' },
    title: t`A node matches the node affinity (too large, so not checked)`,
    command: formatCommandText('kubectl get', 'nodes', ['--show-labels']),
  }
}

function buildTopologyLabelCheck(key: string): HostCheck {
  return {
    id: `node/${key}`,
    requiredObject: {
      ...nodeOfAnyName,
      labels: [[{ key, operator: 'Exists', values: [] }]],
      // Every node must have the label, and not just one node.
      isForAll: true,
    },
    title: t`The nodes have the label ${key}`,
    command: formatCommandText('kubectl get', 'nodes', ...buildLabelOptions([{ key }])),
  }
}

function buildZoneCountCheck(requirements: readonly LabelRequirement[], zoneCount: number): HostCheck {
  const selector = formatLabelSelector(requirements)
  const hasSelector = selector !== ''
  const options = buildLabelOptions([{ key: zoneLabel }, ...requirements])
  return {
    id: `zones/${selector}/${zoneCount}`,
    requiredObject: {
      ...nodeOfAnyName,
      labels: [[...requirements, { key: zoneLabel, operator: 'Exists', values: [] }]],
      // With `isByZone`, `count` is a number of zones: matching nodes in the same zone count once.
      count: zoneCount,
      isByZone: true,
    },
    title: hasSelector
      ? t`The nodes with ${selector} are in ${zoneCount} zones`
      : t`The nodes are in ${zoneCount} zones`,
    command: formatCommandText('kubectl get', 'nodes', ...options),
    expectedOutput: hasSelector
      ? t`The nodes with these labels should have ${zoneCount} different names under ZONE.`
      : t`You should see ${zoneCount} different names under ZONE.`,
  }
}
