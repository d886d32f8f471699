import { t } from '../../../../i18n/index.ts'
import { capSimulatedReplicas } from '../../../cluster/failures/planned-host.ts'
import { readPlacementRules } from '../../../cluster/topology/placement.ts'
import { type SpreadConstraint, listSpreadConstraints } from '../../../cluster/topology/scheduling.ts'
import { matchesLabelSelector } from '../../../cluster/topology/selector.ts'
import { isObject, type Json, type JsonObject } from '../../../text/json.ts'
import { read, setAtPath, unsetAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { matchHostNodes, buildZonalExampleNodes, listFittingZones } from '../host-cluster/host-nodes.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editList, fix } from '../../engine/fixes.ts'
import { chooseFixSelector } from './keep-apart.ts'
import { formatSelectorForMessage } from '../../engine/wording.ts'
import {
  countFittingNodes,
  ratePendingPods,
  cachePerWorkload,
  findWorstPlacement,
  countFittingZones,
} from './worst-placement.ts'

// These rules report topology spread constraints that have no effect, or that keep pods Pending. A constraint
// is "strict" if it uses DoNotSchedule, and its `item` is the constraint as written. A "workload" is the
// control plane, etcd or CoreDNS here.

const docs = ['https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/']
const zoneKey = 'topology.kubernetes.io/zone'

const isStrict = ({ whenUnsatisfiable }: SpreadConstraint): boolean => whenUnsatisfiable === 'DoNotSchedule'

function buildSetFieldEdit(
  context: RuleContext,
  { path, rawConstraint }: SpreadConstraint,
  key: string,
  value: Json,
) {
  return editList.replace(
    context,
    path,
    isObject(rawConstraint) ? setAtPath(rawConstraint, [key], value) : rawConstraint,
  )
}

/** The fix also removes minDomains, which Kubernetes accepts only with DoNotSchedule. */
function buildScheduleAnywayFix(context: RuleContext, constraint: SpreadConstraint) {
  const item = isObject(constraint.rawConstraint)
    ? unsetAtPath(constraint.rawConstraint, ['minDomains'])
    : constraint.rawConstraint
  return fix.toConfirm(
    t`Use ScheduleAnyway`,
    buildSetFieldEdit(context, { ...constraint, rawConstraint: item }, 'whenUnsatisfiable', 'ScheduleAnyway'),
  )
}

function buildSelectOwnPodsFix(context: RuleContext, constraint: SpreadConstraint) {
  const matchLabels = chooseFixSelector(context, constraint.workload)
  return fix.safe(
    t`Select ${formatSelectorForMessage(matchLabels)}`,
    buildSetFieldEdit(context, constraint, 'labelSelector', { matchLabels }),
  )
}

const readMaxSkew = (item: Json): number => Math.max(1, read.number(item, ['maxSkew']) ?? 1)
const readMinDomains = (item: Json): number => read.number(item, ['minDomains']) ?? 1

/**
 * Reports strict per-node spread constraints that leave pods Pending, because there are fewer nodes than
 * `minDomains`.
 */
const checkNodeCount = (context: RuleContext) =>
  listSpreadConstraints(context).flatMap((constraint) => {
    const { workload, rawConstraint, topologyKey, path } = constraint
    if (!isStrict(constraint) || topologyKey !== 'kubernetes.io/hostname') return []
    const nodes = countFittingNodes(context, workload) ?? 0
    if (nodes === 0 || nodes >= readMinDomains(rawConstraint)) return []
    // With fewer nodes than minDomains, each takes at most maxSkew pods.
    if (workload.replicas <= nodes * readMaxSkew(rawConstraint)) return []
    const message = t`The ${workload.podsDisplayName} need ${readMinDomains(rawConstraint)} nodes, but only ${nodes} can run them.`
    return [{ paths: [path], message, fix: buildScheduleAnywayFix(context, constraint) }]
  })

const controlPlaneSelector = { matchLabels: { app: 'vcluster', release: 'my-vcluster' } }
/** Builds a rule example with one constraint, by default a strict one for zones. */
export function spreadConstraintExample(constraint: JsonObject, replicas = 3, etcd = 'deploy'): RuleExample {
  const completeConstraint = {
    maxSkew: 1,
    topologyKey: zoneKey,
    whenUnsatisfiable: 'DoNotSchedule',
    labelSelector: controlPlaneSelector,
    ...constraint,
  }
  return ruleExample.storeAndStatefulSet(
    { etcd: { [etcd]: { enabled: true } } },
    { highAvailability: { replicas }, scheduling: { topologySpreadConstraints: [completeConstraint] } },
  )
}

/** Checks whether the pods can meet each of their placement rules alone, but not all of them together. */
const failsOnlyTogether = cachePerWorkload((context, workload): boolean => {
  const rules = readPlacementRules(workload)
  const fits = (selectedRules: typeof rules): boolean =>
    findWorstPlacement(context, workload, selectedRules).runningPodCount >=
    capSimulatedReplicas(workload.replicas)
  return !fits(rules) && rules.every((rule) => fits([rule]))
})

/**
 * Reports a zone constraint that can be met alone, but not together with the workload's other placement
 * rules. For example, 5 pods that need a node each cannot spread evenly over zones of 1, 1 and 3 nodes.
 */
const checkUnevenZones = (context: RuleContext) =>
  listSpreadConstraints(context)
    .filter((constraint) => isStrict(constraint) && constraint.topologyKey === zoneKey)
    .filter(({ workload }) => failsOnlyTogether(context, workload))
    .map((constraint) => ({
      paths: [constraint.path],
      message: t`A zone has too few nodes for its share of the ${constraint.workload.podsDisplayName}, so some stay Pending.`,
      fix: buildScheduleAnywayFix(context, constraint),
    }))

export const spreadConstraintRules: readonly Rule[] = [
  {
    id: 'spread-few-zones',
    severity: 'info',
    title: 'Pods of a failed zone cannot move',
    why: 'The failed zone counts as empty, so that the others would exceed maxSkew.',
    docs,
    check(context) {
      const zones = context.cluster.zones ?? 0
      return listSpreadConstraints(context)
        .filter((constraint) => isStrict(constraint) && constraint.topologyKey === zoneKey)
        .filter(({ workload, rawConstraint }) => {
          // A failed zone still counts as empty, which limits the others to maxSkew pods each (kubernetes
          // plugins/podtopologyspread). With minDomains, this is what the user asked for.
          return (
            zones > 1 &&
            readMinDomains(rawConstraint) === 1 &&
            // With `Honor`, the scheduler does not count the tainted nodes of a failed zone.
            read.string(rawConstraint, ['nodeTaintsPolicy']) !== 'Honor' &&
            workload.replicas > (zones - 1) * readMaxSkew(rawConstraint)
          )
        })
        .map((constraint) => ({
          paths: [constraint.path],
          message:
            readMaxSkew(constraint.rawConstraint) === 1
              ? t`${constraint.workload.replicas} ${constraint.workload.podsDisplayName} use ${zones} zones: if one fails, its pods stay Pending.`
              : t`${constraint.workload.replicas} ${constraint.workload.podsDisplayName} use ${zones} zones: if one fails, some of its pods can stay Pending.`,
          fix: buildScheduleAnywayFix(context, constraint),
        }))
    },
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
    severity: ratePendingPods,
    title: 'Too few zones or nodes for a required spread',
    why: 'With fewer zones than minDomains, each zone takes at most maxSkew pods. The other pods stay Pending.',
    docs,
    check(context) {
      const zoneProblems = listSpreadConstraints(context).flatMap((constraint) => {
        if (!isStrict(constraint) || constraint.topologyKey !== zoneKey) return []
        const { workload, rawConstraint, path } = constraint
        const zoneCount = countFittingZones(context, workload)
        const hasTooFewZones =
          zoneCount > 0 &&
          zoneCount < readMinDomains(rawConstraint) &&
          workload.replicas > zoneCount * readMaxSkew(rawConstraint)
        if (!hasTooFewZones) return []
        const zoneNames = listFittingZones(context, workload)
        const zonesText = zoneNames ? `${zoneCount} (${zoneNames.join(', ')})` : zoneCount
        const message = t`The ${workload.podsDisplayName} need ${readMinDomains(rawConstraint)} zones, but the host cluster has ${zonesText}.`
        return [{ paths: [path], message, fix: buildScheduleAnywayFix(context, constraint) }]
      })
      return [...zoneProblems, ...checkNodeCount(context), ...checkUnevenZones(context)]
    },
    examples: {
      bad: [
        { ...spreadConstraintExample({ minDomains: 3 }), cluster: { zones: 2 } },
        { ...spreadConstraintExample({ minDomains: 3 }), cluster: { zones: 1 } },
        {
          ...spreadConstraintExample({ topologyKey: 'kubernetes.io/hostname', minDomains: 3 }),
          host: { nodes: buildZonalExampleNodes('a', 'b') },
        },
        { ...spreadConstraintExample({ minDomains: 3 }, 3, 'embedded'), cluster: { zones: 1 } },
      ],
      good: [
        { ...spreadConstraintExample({ minDomains: 3 }), cluster: { zones: 3 } },
        { ...spreadConstraintExample({ minDomains: 3 }, 2), cluster: { zones: 2 } },
        spreadConstraintExample({ minDomains: 3 }),
        { ...spreadConstraintExample({ minDomains: 2 }), cluster: { zones: 2 } },
        {
          ...spreadConstraintExample({ topologyKey: 'kubernetes.io/hostname', minDomains: 2 }),
          host: { nodes: buildZonalExampleNodes('a', 'b') },
        },
        {
          ...spreadConstraintExample({ topologyKey: 'kubernetes.io/hostname', minDomains: 3 }, 2),
          host: { nodes: buildZonalExampleNodes('a', 'b') },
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
      listSpreadConstraints(context)
        .filter(
          ({ rawConstraint, workload }) =>
            !matchesLabelSelector(
              isObject(rawConstraint) ? rawConstraint['labelSelector'] : undefined,
              workload.podLabels,
            ),
        )
        .map((constraint) => ({
          paths: [[...constraint.path, 'labelSelector']],
          message: t`The constraint for ${constraint.topologyKey || t`no key`} does not match the ${constraint.workload.podsDisplayName} (${formatSelectorForMessage(constraint.workload.chartPodLabels)}).`,
          ...(constraint.workload.replicas <= 1 && { severity: 'info' }),
          fix: buildSelectOwnPodsFix(context, constraint),
        })),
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
        spreadConstraintExample({ labelSelector: null }, 2),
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
    severity: 'warning',
    title: 'Without zone labels the pods stay Pending',
    why: 'DoNotSchedule excludes nodes without the label. kind, k3s and many self-managed clusters have no zone labels.',
    docs,
    check(context) {
      return listSpreadConstraints(context)
        .filter((constraint) => isStrict(constraint) && constraint.topologyKey === zoneKey)
        .flatMap((constraint): readonly RawFinding[] => {
          const { workload, path } = constraint
          // If no node fits at all, another rule reports that.
          if (matchHostNodes(context, workload)?.fitting.length === 0) return []
          const zones = listFittingZones(context, workload)?.length ?? context.cluster.zones
          if (zones === null)
            return [
              {
                paths: [path],
                message: t`Without the label topology.kubernetes.io/zone on the nodes, the scheduler cannot place the ${workload.podsDisplayName}.`,
                missingFact: 'zones',
              },
            ]
          const message = t`No node has the label topology.kubernetes.io/zone, so the scheduler cannot place the ${workload.podsDisplayName}.`
          return zones > 0
            ? []
            : [
                {
                  paths: [path],
                  message,
                  severity: ratePendingPods(context),
                  fix: buildScheduleAnywayFix(context, constraint),
                },
              ]
        })
    },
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
