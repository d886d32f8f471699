import { affinityListKeys, buildAppSelector } from '../topology/scheduling/anti-affinity.ts'
import { valuePaths } from '../topology/paths.ts'
import {
  avoidsHostControlPlaneNodes,
  controlPlaneNodeLabel,
  type FailureDomainKind,
} from '../topology/scheduling/placement.ts'
import { matchesLabelSelector } from '../topology/scheduling/selector.ts'
import type { Config, Edit, ConfigPatch } from '../../config.ts'
import { type Json, type JsonObject, type Path, isObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import type { InstallationModel } from './installation.ts'
import type { SimulatedWorkload } from './placement.ts'
import { areEnoughPodsCertainToSurvive, isZoneSpreadLeftToChance, judgeApiSurvival } from './survival.ts'

// Finds out whether the pods of a virtual cluster may all end up on the same node or in the same zone, and
// builds the patch that adds a topology spread constraint. A "domain" is a node or a zone.

type PodLabels = Readonly<Record<'app' | 'release', string>>

interface ComponentSettings {
  readonly schedulingPath: Path
  /** The value of the label `app`, which only the pods of this component have. */
  readonly appLabel: string
}

/** The spread constraints of one workload, and the labels by which a constraint selects its pods. */
interface WorkloadConstraints {
  readonly constraints: readonly Json[]
  readonly podLabels: PodLabels
}

const topologyKeys = { node: 'kubernetes.io/hostname', zone: 'topology.kubernetes.io/zone' } as const

const settingsByComponent: Partial<Readonly<Record<SimulatedWorkload['component'], ComponentSettings>>> = {
  controlPlane: {
    schedulingPath: [...valuePaths.controlPlaneStatefulSet, 'scheduling'],
    appLabel: 'vcluster',
  },
  etcd: { schedulingPath: [...valuePaths.etcdStatefulSet, 'scheduling'], appLabel: 'vcluster-etcd' },
}

const strictSpreadFields = { maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }
const softSpreadFields = { maxSkew: 1, whenUnsatisfiable: 'ScheduleAnyway' }

/**
 * Returns `node` if only chance decides whether the API survives the failure of a node, and `zone` if the
 * same holds for a zone. A spread constraint would help in these cases.
 *
 * Returns null if survival is already certain, or if the API would not even survive with the pods where the
 * simulation has placed them.
 */
export function findUnspreadDomainKind(installation: InstallationModel): FailureDomainKind | null {
  const { zones, nodes, workloads } = installation
  const nodeSurvival = judgeApiSurvival('node', installation)
  if (nodeSurvival === 'no') return null
  // `as placed` means that the API survives with the simulated placement, but not with every placement.
  const isNodeSpreadLeftToChance = nodeSurvival === 'as placed'
  if (isNodeSpreadLeftToChance) return 'node'

  if (zones.length < 2) return null
  const canPodsCrowdInOneZone = workloads.some(
    (workload) => workload.component !== 'coredns' && isZoneSpreadLeftToChance(workload, nodes),
  )
  if (canPodsCrowdInOneZone) return 'zone'
  const isZoneSurvivalUncertain = judgeApiSurvival('zone', installation) === 'as placed'
  return isZoneSurvivalUncertain ? 'zone' : null
}

/**
 * Adds a strict spread constraint over nodes or zones, so that the API is certain to survive the failure of
 * one. Unlike anti-affinity, a spread constraint allows more pods than nodes or zones. Its drawback is that
 * the pods of a failed node or zone may stay Pending.
 */
export function buildSpreadConstraintPatch(
  domainKind: FailureDomainKind,
  { workloads, nodes, zones }: InstallationModel,
  { release }: Pick<Config, 'release'>,
  effectiveValues: JsonObject,
): ConfigPatch {
  const edits: Edit[] = []
  for (const workload of workloads) {
    const settings = settingsByComponent[workload.component]
    if (!settings || areEnoughPodsCertainToSurvive(workload, domainKind, nodes)) continue
    const path = [...settings.schedulingPath, 'topologySpreadConstraints']
    const podLabels = { app: settings.appLabel, release: release.name }
    const existingSpread = { constraints: read.list(effectiveValues, path), podLabels }
    if (domainKind === 'zone') {
      const requiredZoneCount = Math.min(zones.length, workload.replicaCount)
      edits.push({ op: 'set', path, value: addStrictZoneSpread(existingSpread, requiredZoneCount) })
    } else {
      edits.push({ op: 'set', path, value: addStrictNodeSpread(existingSpread) })
      const hasMorePodsThanNodes = workload.replicaCount > nodes.length
      if (hasMorePodsThanNodes)
        edits.push(...listEditsAvoidingControlPlaneNodes(settings.schedulingPath, effectiveValues))
    }
  }
  return { edits }
}

/**
 * The scheduler only counts zones that have a node. While the last node of a zone is replaced, its pod would
 * move to another zone and never return. `minDomains` makes the pod wait instead.
 */
function addStrictZoneSpread(
  existingSpread: WorkloadConstraints,
  requiredZoneCount: number,
): readonly Json[] {
  return setConstraint(existingSpread, 'zone', { ...strictSpreadFields, minDomains: requiredZoneCount })
}

/**
 * Also adds a soft constraint for zones, because any constraint turns off the default spread of Kubernetes
 * over zones.
 */
function addStrictNodeSpread(existingSpread: WorkloadConstraints): readonly Json[] {
  const { podLabels } = existingSpread
  const constraints = setConstraint(existingSpread, 'node', strictSpreadFields)
  const hasZoneConstraint = constraints.some((constraint) =>
    isMatchingConstraint(constraint, 'zone', podLabels),
  )
  return hasZoneConstraint ? constraints : setConstraint({ constraints, podLabels }, 'zone', softSpreadFields)
}

/**
 * Sets fields in the constraint that spreads these pods over nodes or zones, or adds such a constraint.
 * Returns all constraints.
 */
function setConstraint(
  { constraints, podLabels }: WorkloadConstraints,
  domainKind: FailureDomainKind,
  spreadFields: JsonObject,
): readonly Json[] {
  const newFields = { ...spreadFields, topologyKey: topologyKeys[domainKind] }
  const index = constraints.findIndex((constraint) => isMatchingConstraint(constraint, domainKind, podLabels))
  const oldConstraint = constraints[index]
  if (!isObject(oldConstraint))
    return [...constraints, { ...newFields, labelSelector: buildAppSelector(podLabels.app) }]
  // `nodeTaintsPolicy` is dropped: a constraint that honours taints lets pods crowd together during a drain.
  const { nodeTaintsPolicy: _, ...keptFields } = oldConstraint
  return constraints.with(index, { ...keptFields, ...newFields })
}

function isMatchingConstraint(
  constraint: Json,
  domainKind: FailureDomainKind,
  podLabels: PodLabels,
): boolean {
  return (
    isObject(constraint) &&
    constraint['topologyKey'] === topologyKeys[domainKind] &&
    matchesLabelSelector(constraint['labelSelector'], podLabels)
  )
}

/**
 * Keeps the pods off the control-plane nodes of the host cluster. Those nodes are tainted, so our pods cannot
 * run there, but a spread constraint still counts them as empty nodes. No other node could then take a second
 * pod, so with more pods than nodes, some would stay Pending.
 */
function listEditsAvoidingControlPlaneNodes(
  schedulingPath: Path,
  effectiveValues: JsonObject,
): readonly Edit[] {
  const affinityPath = [...schedulingPath, 'affinity']
  const affinity = read.object(effectiveValues, affinityPath)
  if (avoidsHostControlPlaneNodes({ podSpec: { affinity } })) return []

  const termsPath = [...affinityPath, 'nodeAffinity', affinityListKeys.required, 'nodeSelectorTerms']
  const existingTerms = read.objectList(effectiveValues, termsPath)
  const termsToExtend = existingTerms.length > 0 ? existingTerms : [{}]
  const expression = { key: controlPlaneNodeLabel, operator: 'DoesNotExist' }
  // The terms are alternatives, so each of them needs the expression.
  const extendedTerms = termsToExtend.map((term) => ({
    ...term,
    matchExpressions: [...read.list(term, ['matchExpressions']), expression],
  }))
  return [{ op: 'set', path: termsPath, value: extendedTerms }]
}
