import { t } from '../../../../i18n/index.ts'
import { capSimulatedReplicas } from '../../../cluster/failures/planned-host.ts'
import { type PlacementRule, readPlacementRules } from '../../../cluster/topology/scheduling/placement.ts'
import {
  type SpreadConstraint,
  listSpreadConstraints,
} from '../../../cluster/topology/scheduling/scheduling.ts'
import { matchesLabelSelector } from '../../../cluster/topology/scheduling/selector.ts'
import { isObject, type JsonObject } from '../../../text/json.ts'
import { getAtPath, read, setAtPath, unsetAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import {
  computeHostNodeFit,
  buildExampleNodePerZone,
  describeZoneShortage,
  listFittingZones,
} from '../host-cluster/host-nodes.ts'
import type { Fix, RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editList, fix } from '../../engine/fixes.ts'
import { nameAffectedPods, type PodsFinding } from '../../engine/same-cause.ts'
import { buildOwnPodsSelector } from './keep-apart.ts'
import { formatSelectorForMessage } from '../../engine/wording.ts'
import {
  countFittingNodes,
  getPendingPodsSeverity,
  cachePerWorkload,
  findWorstPlacement,
  countFittingZones,
} from './worst-placement.ts'

// These rules report topology spread constraints of the control plane, etcd and CoreDNS that have no effect,
// or that keep pods Pending. A constraint is called strict if it uses DoNotSchedule. A node is "fitting" if
// it can run the pods of a workload, and a zone is fitting if it has such a node.

const docs = ['https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/']
const zoneKey = 'topology.kubernetes.io/zone'

/** The examples of the rules use this selector. */
const controlPlaneSelector = { matchLabels: { app: 'vcluster', release: 'my-vcluster' } }

export const spreadConstraintRules: readonly Rule[] = [
  {
    id: 'spread-few-zones',
    severity: 'info',
    title: 'Pods of a failed zone cannot move',
    why: 'The failed zone counts as empty, so that the others would exceed maxSkew.',
    docs,
    check: (context) =>
      listStrictZoneConstraints(context).flatMap((constraint) => checkZoneFailure(context, constraint)),
    examples: {
      bad: [
        { ...spreadConstraintExample({}), cluster: { zones: 2 } },
        { ...spreadConstraintExample({}), cluster: { zones: 3 } },
      ],
      good: [
        { ...spreadConstraintExample({}), cluster: { zones: 4 } },
        { ...spreadConstraintExample({ maxSkew: 2 }), cluster: { zones: 3 } },
        { ...spreadConstraintExample({ minDomains: 3 }), cluster: { zones: 3 } },
        { ...spreadConstraintExample({ nodeTaintsPolicy: 'Honor' }), cluster: { zones: 3 } },
        spreadConstraintExample({}),
        { ...spreadConstraintExample({}), cluster: { zones: 1 } },
      ],
    },
  },
  {
    id: 'spread-needs-zones',
    hidesAllFindingsOf: ['coredns-pending'],
    severity: getPendingPodsSeverity,
    stops: 'api',
    title: 'Too few zones or nodes for a required spread',
    why: 'With fewer zones than minDomains, each zone takes at most maxSkew pods. The other pods stay Pending.',
    docs,
    check(context) {
      const zoneConstraints = listStrictZoneConstraints(context)
      const nodeConstraints = listStrictConstraints(context, 'kubernetes.io/hostname')
      return nameAffectedPods([
        ...zoneConstraints.flatMap((constraint) => checkZoneCount(context, constraint)),
        ...nodeConstraints.flatMap((constraint) => checkNodeCount(context, constraint)),
        ...zoneConstraints
          .filter(({ workload }) => hasConflictingPlacementRules(context, workload))
          .map((constraint) => reportUnevenZones(context, constraint)),
      ])
    },
    examples: {
      bad: [
        { ...spreadConstraintExample({ minDomains: 3 }), cluster: { zones: 2 } },
        { ...spreadConstraintExample({ minDomains: 3 }), cluster: { zones: 1 } },
        {
          ...spreadConstraintExample({ topologyKey: 'kubernetes.io/hostname', minDomains: 3 }),
          host: { nodes: buildExampleNodePerZone('a', 'b') },
        },
        { ...spreadConstraintExample({ minDomains: 3 }, { etcdKey: 'embedded' }), cluster: { zones: 1 } },
      ],
      good: [
        { ...spreadConstraintExample({ minDomains: 3 }), cluster: { zones: 3 } },
        { ...spreadConstraintExample({ minDomains: 3 }, { replicas: 2 }), cluster: { zones: 2 } },
        spreadConstraintExample({ minDomains: 3 }),
        { ...spreadConstraintExample({ minDomains: 2 }), cluster: { zones: 2 } },
        {
          ...spreadConstraintExample({ topologyKey: 'kubernetes.io/hostname', minDomains: 2 }),
          host: { nodes: buildExampleNodePerZone('a', 'b') },
        },
        {
          ...spreadConstraintExample(
            { topologyKey: 'kubernetes.io/hostname', minDomains: 3 },
            { replicas: 2 },
          ),
          host: { nodes: buildExampleNodePerZone('a', 'b') },
        },
      ],
    },
  },
  {
    id: 'spread-selector-mismatch',
    severity: 'warning',
    title: 'Spread constraint does not match its own pods',
    why: 'The selector must match the labels of the pods. Otherwise every node counts as empty, and the constraint has no effect.',
    docs,
    check: (context) =>
      listSpreadConstraints(context).flatMap((constraint) => checkSelector(context, constraint)),
    examples: {
      bad: [
        spreadConstraintExample({ labelSelector: null }),
        spreadConstraintExample({ labelSelector: { matchLabels: { app: 'vcluster-etcd' } } }),
        ruleExample.controlPlane({
          coredns: {
            deployment: {
              topologySpreadConstraints: [
                {
                  maxSkew: 1,
                  topologyKey: zoneKey,
                  whenUnsatisfiable: 'ScheduleAnyway',
                  labelSelector: controlPlaneSelector,
                },
              ],
            },
          },
        }),
        spreadConstraintExample({ labelSelector: null }, { replicas: 2 }),
      ],
      good: [
        {},
        spreadConstraintExample({}),
        spreadConstraintExample({ labelSelector: { matchLabels: { app: 'vcluster' } } }),
      ],
    },
  },
  {
    id: 'spread-zone-label-missing',
    hidesAllFindingsOf: ['coredns-pending'],
    severity: 'warning',
    title: 'Without zone labels the pods stay Pending',
    why: 'DoNotSchedule excludes nodes without the label. kind, k3s and many self-managed clusters have no zone labels.',
    docs,
    check: (context) =>
      listStrictZoneConstraints(context).flatMap((constraint) => checkZoneLabels(context, constraint)),
    examples: {
      bad: [spreadConstraintExample({}), { ...spreadConstraintExample({}), cluster: { zones: 0 } }],
      good: [
        { ...spreadConstraintExample({}), cluster: { zones: 3 } },
        spreadConstraintExample({ whenUnsatisfiable: 'ScheduleAnyway' }),
        { ...spreadConstraintExample({}), cluster: { zones: 1 } },
      ],
    },
  },
]

function listStrictZoneConstraints(context: RuleContext): readonly SpreadConstraint[] {
  return listStrictConstraints(context, zoneKey)
}

function listStrictConstraints(context: RuleContext, topologyKey: string): readonly SpreadConstraint[] {
  return listSpreadConstraints(context).filter(
    (constraint) =>
      constraint.whenUnsatisfiable === 'DoNotSchedule' && constraint.topologyKey === topologyKey,
  )
}

/**
 * Reports a constraint that keeps the pods of a failed zone from moving. The failed zone counts as empty,
 * which limits the others to maxSkew pods each (source: kubernetes plugins/podtopologyspread).
 */
function checkZoneFailure(context: RuleContext, constraint: SpreadConstraint): readonly RawFinding[] {
  const zoneCount = context.cluster.zones
  if (zoneCount === null || zoneCount <= 1) return []
  // A user who sets minDomains wants pods to stay Pending while a zone is missing.
  if (readMinDomains(constraint) !== 1) return []
  // With `Honor`, the scheduler does not count the tainted nodes of a failed zone.
  if (read.string(constraint.rawConstraint, ['nodeTaintsPolicy']) === 'Honor') return []

  const { replicas, podsDisplayName } = constraint.workload
  const maxSkew = readMaxSkew(constraint)
  const survivingZoneCount = zoneCount - 1
  if (replicas <= survivingZoneCount * maxSkew) return []
  const message =
    maxSkew === 1
      ? t`${replicas} ${podsDisplayName} use ${zoneCount} zones: if one fails, its pods stay Pending.`
      : t`${replicas} ${podsDisplayName} use ${zoneCount} zones: if one fails, some of its pods can stay Pending.`
  return [{ paths: [constraint.path], message, fix: buildScheduleAnywayFix(context, constraint) }]
}

function checkZoneCount(context: RuleContext, constraint: SpreadConstraint): readonly PodsFinding[] {
  const { workload, path } = constraint
  const zoneCount = countFittingZones(context, workload)
  // The count is 0 if there are no zones, or their number is unknown. `spread-zone-label-missing` covers
  // both.
  if (zoneCount === 0) return []
  if (!hasTooFewDomains(constraint, zoneCount)) return []
  const neededCount = readMinDomains(constraint)
  const describe = describeZoneShortage(context, workload, { neededCount, zoneCount })
  return [{ workload, paths: [path], describe, fix: buildScheduleAnywayFix(context, constraint) }]
}

function checkNodeCount(context: RuleContext, constraint: SpreadConstraint): readonly PodsFinding[] {
  const { workload, path } = constraint
  const nodeCount = countFittingNodes(context, workload)
  const isNodeCountUnknown = nodeCount === null
  // If no node fits at all, another rule reports that.
  if (isNodeCountUnknown || nodeCount === 0) return []
  if (!hasTooFewDomains(constraint, nodeCount)) return []
  const describe = (pods: string): string =>
    t`The ${pods} need ${readMinDomains(constraint)} nodes, but only ${nodeCount} can run them.`
  return [{ workload, paths: [path], describe, fix: buildScheduleAnywayFix(context, constraint) }]
}

/**
 * Checks whether pods stay Pending with this many zones or nodes. If there are fewer than minDomains, each
 * takes at most maxSkew pods.
 */
function hasTooFewDomains(constraint: SpreadConstraint, domainCount: number): boolean {
  if (domainCount >= readMinDomains(constraint)) return false
  return constraint.workload.replicas > domainCount * readMaxSkew(constraint)
}

/**
 * Checks whether the pods can meet each of their spread constraints and anti-affinity terms alone, but not
 * all of them together.
 */
const hasConflictingPlacementRules = cachePerWorkload((context, workload): boolean => {
  // We simulate the scheduler, which puts the pods on as few nodes as the rules allow. To save time, the
  // simulation places at most 100 pods.
  const simulatedPodCount = capSimulatedReplicas(workload.replicas)
  const canRunAllPods = (placementRules: readonly PlacementRule[]): boolean =>
    findWorstPlacement(context, workload, placementRules).runningPodCount >= simulatedPodCount

  const allPlacementRules = readPlacementRules(workload)
  if (canRunAllPods(allPlacementRules)) return false
  return allPlacementRules.every((placementRule) => canRunAllPods([placementRule]))
})

/**
 * Builds the finding for a zone constraint of a workload whose placement rules conflict. We blame the
 * conflict on uneven zones. For example, 5 pods that need a node each cannot spread evenly over zones of 1, 1
 * and 3 nodes.
 */
function reportUnevenZones(context: RuleContext, constraint: SpreadConstraint): PodsFinding {
  const { workload, path } = constraint
  return {
    workload,
    paths: [path],
    describe: (pods) => t`A zone has too few nodes for its share of the ${pods}, so some stay Pending.`,
    fix: buildScheduleAnywayFix(context, constraint),
  }
}

function checkSelector(context: RuleContext, constraint: SpreadConstraint): readonly RawFinding[] {
  const { workload, rawConstraint } = constraint
  if (matchesLabelSelector(getAtPath(rawConstraint, ['labelSelector']), workload.podLabels)) return []
  const keyText = constraint.topologyKey || t`no key`
  const podLabelsText = formatSelectorForMessage(workload.chartPodLabels)
  let finding: RawFinding = {
    paths: [[...constraint.path, 'labelSelector']],
    message: t`The constraint for ${keyText} does not match the ${workload.podsDisplayName} (${podLabelsText}).`,
  }
  const hasNothingToSpread = workload.replicas <= 1
  if (hasNothingToSpread) finding = { ...finding, severity: 'info' }
  return [{ ...finding, fix: buildSelectOwnPodsFix(context, constraint) }]
}

/** Reports a zone constraint unless the nodes are known to have zone labels. */
function checkZoneLabels(context: RuleContext, constraint: SpreadConstraint): readonly RawFinding[] {
  const { workload, path } = constraint
  // If no node fits at all, another rule reports that.
  if (computeHostNodeFit(context, workload)?.fitting.length === 0) return []
  // The number of zones comes from the host facts, or else from the user's statement.
  const zoneCount = listFittingZones(context, workload)?.length ?? context.cluster.zones
  const areZonesUnknown = zoneCount === null
  if (areZonesUnknown) {
    const message = t`Without the label topology.kubernetes.io/zone on the nodes, the scheduler cannot place the ${workload.podsDisplayName}.`
    return [{ paths: [path], message, missingFact: 'zones' }]
  }
  const haveNodesZoneLabels = zoneCount > 0
  if (haveNodesZoneLabels) return []
  const message = t`No node has the label topology.kubernetes.io/zone, so the scheduler cannot place the ${workload.podsDisplayName}.`
  const severity = getPendingPodsSeverity(context)
  return [
    {
      paths: [path],
      message,
      severity,
      stops: workload.replicas > 0 ? 'its-pod' : 'nothing',
      fix: buildScheduleAnywayFix(context, constraint),
    },
  ]
}

function readMaxSkew({ rawConstraint }: SpreadConstraint): number {
  return Math.max(1, read.number(rawConstraint, ['maxSkew']) ?? 1)
}

function readMinDomains({ rawConstraint }: SpreadConstraint): number {
  return read.number(rawConstraint, ['minDomains']) ?? 1
}

function buildScheduleAnywayFix(context: RuleContext, { path, rawConstraint }: SpreadConstraint): Fix {
  let changedConstraint = rawConstraint
  if (isObject(rawConstraint)) {
    // Kubernetes accepts minDomains only with DoNotSchedule.
    const keptFields = unsetAtPath(rawConstraint, ['minDomains'])
    changedConstraint = setAtPath(keptFields, ['whenUnsatisfiable'], 'ScheduleAnyway')
  }
  return fix.toConfirm(t`Make the spread Preferred`, editList.replace(context, path, changedConstraint))
}

function buildSelectOwnPodsFix(context: RuleContext, constraint: SpreadConstraint): Fix {
  const { path, rawConstraint, workload } = constraint
  const changedConstraint = isObject(rawConstraint)
    ? setAtPath(rawConstraint, ['labelSelector'], buildOwnPodsSelector(workload))
    : rawConstraint
  return fix.safe(t`Select its own pods`, editList.replace(context, path, changedConstraint))
}

/**
 * Builds a rule example in which the control plane has one constraint, by default a strict one for zones.
 * `etcdKey` is the section of `backingStore.etcd` that it enables.
 */
export function spreadConstraintExample(
  constraintFields: JsonObject,
  { replicas = 3, etcdKey = 'deploy' } = {},
): RuleExample {
  const constraint = {
    maxSkew: 1,
    topologyKey: zoneKey,
    whenUnsatisfiable: 'DoNotSchedule',
    labelSelector: controlPlaneSelector,
    ...constraintFields,
  }
  return ruleExample.controlPlane({
    backingStore: { etcd: { [etcdKey]: { enabled: true } } },
    statefulSet: { highAvailability: { replicas }, scheduling: { topologySpreadConstraints: [constraint] } },
  })
}
