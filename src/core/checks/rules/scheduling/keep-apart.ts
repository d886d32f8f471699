import { t } from '../../../../i18n/index.ts'
import { buildDisruptionBudgetManifest } from '../../../chart/generators/disruption-budget.ts'
import { hasAutomaticNodeProvisioning } from '../../../cluster/host/host-cluster.ts'
import {
  affinityListKeys,
  buildAppSelector,
  buildOnePodPerNodeTerm,
} from '../../../cluster/topology/scheduling/anti-affinity.ts'
import {
  hasDisruptionBudgetForApp,
  listHostDisruptionBudgetNames,
} from '../../../cluster/topology/host-manifests.ts'
import { type PlacementRule, readPlacementRules } from '../../../cluster/topology/scheduling/placement.ts'
import {
  listAffinityTerms,
  listSpreadConstraints,
  type SpreadConstraint,
  type WorkloadWithPaths,
} from '../../../cluster/topology/scheduling/scheduling.ts'
import { matchesLabelSelector } from '../../../cluster/topology/scheduling/selector.ts'
import type { Edit } from '../../../config.ts'
import type { Json, JsonObject } from '../../../text/json.ts'
import { getAtPath, read } from '../../../text/values/tree.ts'
import { buildAddHostManifestEdit, editValue, fix } from '../../engine/fixes.ts'
import type { Fix, RuleContext } from '../../engine/rule.ts'
import { cachePerWorkload, survivesNodeFailure, findWorstPlacement } from './worst-placement.ts'

// This file builds the fixes that keep the pods of a workload (the control plane, etcd or CoreDNS) on
// different nodes, so that it survives the failure of one node.

const hostnameKey = 'kubernetes.io/hostname'
/** The value of the label `app` on the pods of deployed etcd. */
const etcdAppLabel = 'vcluster-etcd'

/**
 * Builds the fix that keeps a workload's pods on different nodes. The result is cached, because a rule can
 * report every affinity term of a workload, and offers this same fix each time.
 */
export const buildKeepApartFix = cachePerWorkload((context, workload): Fix => {
  const edits = buildKeepApartEdits(context, workload)
  if (hasNodeForEachReplica(context, workload)) return fix.safe(t`Require different nodes`, ...edits)
  const isNodeCountUnknown = context.cluster.nodes === null
  if (isNodeCountUnknown) return fix.toConfirm(t`Require different nodes`, ...edits)

  // There are fewer nodes than replicas. Either some pods share a node, or the user has to add nodes.
  if (isEvenSpreadEnough(context, workload))
    return fix.toConfirm(t`Require an even spread`, buildEvenSpreadEdit(context, workload))
  return buildMoreNodesFix(workload, edits)
})

/** Builds a fix that applies the edits, and also changes the user's answer to how many nodes there are. */
function buildMoreNodesFix({ replicas }: WorkloadWithPaths, edits: readonly Edit[]): Fix {
  return {
    kind: 'confirm',
    title: t`Plan for ${replicas} nodes`,
    patch: { edits, cluster: { nodes: replicas } },
  }
}

/**
 * Returns the edits that give a workload more replicas, keep them apart, and add a disruption budget for
 * etcd. Returns null if some replicas would find no node of their own.
 */
export function tryBuildScaleUpEdits(
  context: RuleContext,
  workload: WorkloadWithPaths,
  replicas: number,
): readonly Edit[] | null {
  const scaledWorkload = { ...workload, replicas }
  const statedNodeCount = context.cluster.nodes
  const isNodeCountLimited = statedNodeCount !== null && !hasAutomaticNodeProvisioning(context.host)
  if (isNodeCountLimited && statedNodeCount < replicas) return null
  const { runningPodCount } = findWorstPlacement(context, scaledWorkload)
  if (runningPodCount < replicas) return null

  const edits: Edit[] = [editValue.set(workload.replicasPath, replicas)]
  if (!survivesNodeFailure(context, scaledWorkload)) edits.push(...buildKeepApartEdits(context, workload))
  if (workload.name === 'etcd') edits.push(...buildEtcdDisruptionBudgetEdits(context))
  return edits
}

/**
 * Returns the edit that adds a PodDisruptionBudget for etcd. Returns no edit if the values already create a
 * budget for etcd, or another budget with the same name.
 */
export function buildEtcdDisruptionBudgetEdits({ values, release }: RuleContext): readonly Edit[] {
  if (hasDisruptionBudgetForApp(values, etcdAppLabel)) return []
  const isNameTaken = listHostDisruptionBudgetNames(values, release.name).includes(`${release.name}-etcd`)
  if (isNameTaken) return []
  return [buildAddHostManifestEdit(values, buildDisruptionBudgetManifest(etcdAppLabel))]
}

/** Builds the selector with which a fix selects a workload's pods. CoreDNS has no label `app`. */
export function buildOwnPodsSelector({ chartPodLabels }: WorkloadWithPaths): JsonObject {
  const { app } = chartPodLabels
  return app === undefined ? { matchLabels: chartPodLabels } : buildAppSelector(app)
}

function hasNodeForEachReplica(context: RuleContext, { replicas }: WorkloadWithPaths): boolean {
  if (hasAutomaticNodeProvisioning(context.host)) return true
  const statedNodeCount = context.cluster.nodes
  if (statedNodeCount !== null) return statedNodeCount >= replicas
  // The number is unknown. But if the values already need that many nodes, the fix adds no new requirement.
  return countNodesAlreadyRequired(context) >= replicas
}

/** Counts the nodes that the existing required anti-affinity terms of all workloads need anyway. */
function countNodesAlreadyRequired(context: RuleContext): number {
  const replicaCounts = listAffinityTerms(context)
    .filter((term) => term.kind === 'podAntiAffinity' && term.isRequired && term.topologyKey === hostnameKey)
    .map((term) => term.workload.replicas)
  return Math.max(0, ...replicaCounts)
}

/**
 * Checks whether the workload would survive a failed node if one strict spread constraint (maxSkew 1)
 * replaced its per-node rules.
 */
function isEvenSpreadEnough(context: RuleContext, workload: WorkloadWithPaths): boolean {
  const evenSpread: PlacementRule = {
    kind: 'spread',
    domainKind: 'node',
    isRequired: true,
    skew: 1,
    minDomains: 1,
    weight: 1,
  }
  const zoneRules = readPlacementRules(workload).filter(({ domainKind }) => domainKind === 'zone')
  const { crowdedPodOrdinals } = findWorstPlacement(context, workload, [...zoneRules, evenSpread])
  // Pods are "crowded" if they share a node, and too few pods would be left if that node failed.
  return crowdedPodOrdinals.length === 0
}

/**
 * Returns the edits that put each pod on its own node. CoreDNS gets a spread constraint, as in the chart and
 * the form. The other workloads get required anti-affinity.
 */
function buildKeepApartEdits(context: RuleContext, workload: WorkloadWithPaths): readonly Edit[] {
  if (workload.name === 'CoreDNS') return [buildEvenSpreadEdit(context, workload)]
  return buildAntiAffinityEdits(context, workload)
}

/**
 * Adds a required anti-affinity term for nodes, and removes the preferred term that it supersedes. All other
 * terms stay.
 */
function buildAntiAffinityEdits(context: RuleContext, workload: WorkloadWithPaths): readonly Edit[] {
  const antiAffinityPath = [...workload.schedulingPath, 'affinity', 'podAntiAffinity']
  const requiredPath = [...antiAffinityPath, affinityListKeys.required]
  const newTerm = buildOnePodPerNodeTerm(buildOwnPodsSelector(workload))
  const addEdit = editValue.set(requiredPath, [...read.list(context.values, requiredPath), newTerm])

  const preferredPath = [...antiAffinityPath, affinityListKeys.preferred]
  const preferredEntries = read.list(context.values, preferredPath)
  const keptEntries = preferredEntries.filter((entry) => !prefersPodPerNode(entry, workload))
  if (keptEntries.length === preferredEntries.length) return [addEdit]
  if (keptEntries.length === 0) return [addEdit, editValue.unset(preferredPath)]
  return [addEdit, editValue.set(preferredPath, keptEntries)]
}

function prefersPodPerNode(preferredEntry: Json, workload: WorkloadWithPaths): boolean {
  const term = getAtPath(preferredEntry, ['podAffinityTerm'])
  if (read.string(term, ['topologyKey']) !== hostnameKey) return false
  return matchesLabelSelector(getAtPath(term, ['labelSelector']), workload.podLabels)
}

/**
 * Replaces the workload's per-node spread constraints with a strict one. Unlike anti-affinity, it allows more
 * pods than nodes.
 */
function buildEvenSpreadEdit(context: RuleContext, workload: WorkloadWithPaths): Edit {
  const keptConstraints = listSpreadConstraints(context)
    .filter((constraint) => constraint.workload === workload && !isReplacedByEvenSpread(constraint))
    .map(({ rawConstraint }) => rawConstraint)
  const evenSpread = {
    maxSkew: 1,
    topologyKey: hostnameKey,
    whenUnsatisfiable: 'DoNotSchedule',
    labelSelector: buildOwnPodsSelector(workload),
  }
  const constraintsPath = [...workload.schedulingPath, 'topologySpreadConstraints']
  return editValue.set(constraintsPath, [...keptConstraints, evenSpread])
}

function isReplacedByEvenSpread(constraint: SpreadConstraint): boolean {
  if (constraint.topologyKey !== hostnameKey) return false
  // Kubernetes accepts only one strict constraint for a key, whatever it selects.
  if (constraint.whenUnsatisfiable === 'DoNotSchedule') return true
  const labelSelector = getAtPath(constraint.rawConstraint, ['labelSelector'])
  return matchesLabelSelector(labelSelector, constraint.workload.podLabels)
}
