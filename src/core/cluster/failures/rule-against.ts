import { affinityListKeys } from '../topology/anti-affinity.ts'
import { paths } from '../topology/paths.ts'
import {
  avoidsHostControlPlaneNodes,
  controlPlaneNodeLabel,
  type FailureDomainKind,
} from '../topology/placement.ts'
import { matchesLabelSelector } from '../topology/selector.ts'
import type { Config, Edit, ConfigPatch } from '../../config.ts'
import { type Json, type JsonObject, type Path, isObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import type { PlannedInstallation } from './installation.ts'
import type { SimulatedWorkload } from './placement.ts'
import { isKeptApart, isZoneSpreadLeftToChance, judgeApiSurvival } from './survival.ts'

// Finds out whether the pods of a virtual cluster lack a rule that spreads them over nodes or zones, and
// builds the patch that adds a topology spread constraint.

/**
 * Returns `node` or `zone` if there are enough of them, but no rule spreads the pods over them. Otherwise,
 * returns null.
 */
export function findDomainWithoutSpreadRule(installation: PlannedInstallation): FailureDomainKind | null {
  const { zones, nodes, workloads } = installation
  // Survival is `always` if rules ensure it, `as placed` if it depends on where the pods happen to run, or
  // `no`.
  const nodeSurvival = judgeApiSurvival('node', installation)
  if (nodeSurvival !== 'always') return nodeSurvival === 'no' ? null : 'node'
  if (zones.length < 2) return null
  const isZoneLeftToChance = workloads.some(
    (workload) => workload.component !== 'coredns' && isZoneSpreadLeftToChance(workload, nodes),
  )
  return isZoneLeftToChance || judgeApiSurvival('zone', installation) === 'as placed' ? 'zone' : null
}

const topologyKeys = { node: 'kubernetes.io/hostname', zone: 'topology.kubernetes.io/zone' } as const

/** The scheduling settings of each workload, and the label that only its pods have. */
const schedulingPerComponent: Partial<
  Readonly<Record<SimulatedWorkload['component'], { readonly path: Path; readonly app: string }>>
> = {
  controlPlane: { path: [...paths.controlPlaneStatefulSet, 'scheduling'], app: 'vcluster' },
  etcd: { path: [...paths.etcdStatefulSet, 'scheduling'], app: 'vcluster-etcd' },
}

/**
 * Adds a rule that spreads the pods over nodes or zones, so that the API is certain to survive the failure of
 * one. A strict spread constraint allows more pods than domains. The price: pods of a failed domain may stay
 * Pending.
 */
export function buildSpreadRulePatch(
  domainKind: FailureDomainKind,
  { workloads, nodes, zones }: PlannedInstallation,
  { release }: Pick<Config, 'release'>,
  effective: JsonObject,
): ConfigPatch {
  const edits = workloads.flatMap((workload): readonly Edit[] => {
    const component = schedulingPerComponent[workload.component]
    if (!component || isKeptApart(workload, domainKind, nodes)) return []
    const path = [...component.path, 'topologySpreadConstraints']
    const labels = { app: component.app, release: release.name }
    const strictRule = { maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }
    const constraints = read.list(effective, path)
    // Without minDomains, a zone whose last node is replaced does not count, and its pod moves to another
    // zone for good.
    const minDomains = Math.min(zones.length, workload.replicaCount)
    const value =
      domainKind === 'zone'
        ? setConstraint(constraints, 'zone', labels, { ...strictRule, minDomains })
        : addSoftZoneSpread(setConstraint(constraints, 'node', labels, strictRule), labels)
    return [
      { op: 'set', path, value },
      ...(domainKind === 'node' && workload.replicaCount > nodes.length
        ? avoidControlPlaneNodes(component.path, effective)
        : []),
    ]
  })
  return { edits }
}

/** Changes the constraint for this domain, or adds one. */
function setConstraint(
  constraints: readonly Json[],
  domainKind: FailureDomainKind,
  labels: Readonly<Record<string, string>>,
  rule: JsonObject,
): readonly Json[] {
  const ruleWithKey = { ...rule, topologyKey: topologyKeys[domainKind] }
  const index = constraints.findIndex((constraint) => matchesConstraint(constraint, domainKind, labels))
  if (index < 0) return [...constraints, { ...ruleWithKey, labelSelector: { matchLabels: labels } }]
  // `nodeTaintsPolicy` is dropped: a constraint that honours taints lets pods crowd together during a drain.
  const { nodeTaintsPolicy: _, ...existingConstraint } = read.object(constraints[index], [])
  return constraints.with(index, { ...existingConstraint, ...ruleWithKey })
}

const matchesConstraint = (
  constraint: Json,
  domainKind: FailureDomainKind,
  labels: Readonly<Record<string, string>>,
): boolean =>
  isObject(constraint) &&
  constraint['topologyKey'] === topologyKeys[domainKind] &&
  matchesLabelSelector(constraint['labelSelector'], labels)

/**
 * Adds a soft constraint for zones, because any constraint turns off the default spread of Kubernetes over
 * zones.
 */
const addSoftZoneSpread = (
  constraints: readonly Json[],
  labels: Readonly<Record<string, string>>,
): readonly Json[] =>
  constraints.some((constraint) => matchesConstraint(constraint, 'zone', labels))
    ? constraints
    : setConstraint(constraints, 'zone', labels, { maxSkew: 1, whenUnsatisfiable: 'ScheduleAnyway' })

/**
 * Keeps the pods off the host's control-plane nodes. With more pods than nodes, such a tainted node would
 * count as an empty one, and some pods would stay Pending.
 */
function avoidControlPlaneNodes(scheduling: Path, effective: JsonObject): readonly Edit[] {
  const affinity = read.object(effective, [...scheduling, 'affinity'])
  if (avoidsHostControlPlaneNodes({ podSpec: { affinity } })) return []
  const path = ['affinity', 'nodeAffinity', affinityListKeys.required, 'nodeSelectorTerms']
  const terms = read.objectList(effective, [...scheduling, ...path])
  const expression = { key: controlPlaneNodeLabel, operator: 'DoesNotExist' }
  // The terms are alternatives, so each of them needs the expression.
  const value = (terms.length > 0 ? terms : [{}]).map((term) => ({
    ...term,
    matchExpressions: [...read.list(term, ['matchExpressions']), expression],
  }))
  return [{ op: 'set', path: [...scheduling, ...path], value }]
}
