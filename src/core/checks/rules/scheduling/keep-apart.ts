import { t } from '../../../../i18n/index.ts'
import { buildDisruptionBudgetManifest } from '../../../chart/generators/disruption-budget.ts'
import { hasNodesOnDemand } from '../../../cluster/host/host-cluster.ts'
import { affinityListKeys, buildOnePodPerNodeTerm } from '../../../cluster/topology/anti-affinity.ts'
import { hasHostBudget, listHostBudgetNames } from '../../../cluster/topology/host-manifests.ts'
import { type PlacementRule, readPlacementRules } from '../../../cluster/topology/placement.ts'
import {
  listAffinityTerms,
  listSpreadConstraints,
  type WorkloadWithPaths,
} from '../../../cluster/topology/scheduling.ts'
import { matchesLabelSelector } from '../../../cluster/topology/selector.ts'
import type { Labels } from '../../../cluster/topology/workloads.ts'
import type { Edit } from '../../../config.ts'
import { getAtPath, read } from '../../../text/values/tree.ts'
import { buildAddHostManifestEdit, editValue, fix } from '../../engine/fixes.ts'
import type { Fix, RuleContext } from '../../engine/rule.ts'
import { survivesNodeFailure, findWorstPlacement } from './worst-placement.ts'
import { memoizePerObject } from '../../../text/once-for.ts'
import { isNameUnknown } from '../../engine/fix-safety.ts'

// This file builds the fixes that keep the pods of a workload (the control plane, etcd or CoreDNS) on
// different nodes, so that it survives the failure of one node. `findWorstPlacement` tells how many pods are
// `running` in the worst case, and lists the `crowded` pods, which share a node whose failure would leave too
// few. `workload.scheduling` is the path of its scheduling settings.

const hostnameKey = 'kubernetes.io/hostname'

/**
 * Returns the labels with which a fix selects a workload's pods. If the release name is unknown, `release` is
 * left out from 0.25 on: a namespace can then hold only one virtual cluster, so the other labels are enough.
 */
export function chooseFixSelector(context: RuleContext, { chartPodLabels }: WorkloadWithPaths): Labels {
  const { release: _, ...withoutRelease } = chartPodLabels
  return context.chartMinor >= 25 && isNameUnknown(context) ? withoutRelease : chartPodLabels
}

/** Returns the number of host nodes, or null if it is unknown or nodes are created on demand. */
const readFixedNodeCount = ({ cluster, host }: RuleContext): number | null =>
  hasNodesOnDemand(host) ? null : cluster.nodes

/**
 * Returns the edits that put each pod on its own node. They use required anti-affinity, or for CoreDNS a
 * spread constraint, as the chart and the form do.
 */
const buildKeepApartEdits = (context: RuleContext, workload: WorkloadWithPaths): readonly Edit[] =>
  workload.name === 'CoreDNS'
    ? [buildEvenSpreadEdit(context, workload)]
    : buildAntiAffinityEdits(context, workload)

/**
 * Checks whether the workload would survive a failed node if one strict spread constraint (maxSkew 1)
 * replaced its per-node rules.
 */
function isSpreadEnough(context: RuleContext, workload: WorkloadWithPaths): boolean {
  const evenSpread: PlacementRule = {
    kind: 'spread',
    domainKind: 'node',
    isRequired: true,
    skew: 1,
    minDomains: 1,
    weight: 1,
  }
  const zoneRules = readPlacementRules(workload).filter(({ domainKind }) => domainKind === 'zone')
  return findWorstPlacement(context, workload, [...zoneRules, evenSpread]).crowdedPodOrdinals.length === 0
}

/**
 * Returns the edits that give a workload more replicas, keep them apart, and add a disruption budget for
 * etcd. Returns null if some replicas would find no node of their own.
 */
export function buildScaleUpEdits(
  context: RuleContext,
  workload: WorkloadWithPaths,
  replicas: number,
): readonly Edit[] | null {
  const scaledWorkload = { ...workload, replicas }
  const hasTooFewNodes = (readFixedNodeCount(context) ?? replicas) < replicas
  if (hasTooFewNodes || findWorstPlacement(context, scaledWorkload).runningPodCount < replicas) return null
  return [
    editValue.set(workload.replicasPath, replicas),
    ...(survivesNodeFailure(context, scaledWorkload) ? [] : buildKeepApartEdits(context, workload)),
    ...(workload.name === 'etcd' ? buildEtcdBudgetEdits(context) : []),
  ]
}

/**
 * Returns the edit that adds a disruption budget for etcd, unless the values already create one, or another
 * budget with the same name.
 */
export const buildEtcdBudgetEdits = ({ values, release }: RuleContext): readonly Edit[] =>
  hasHostBudget(values, 'vcluster-etcd') ||
  listHostBudgetNames(values, release.name).includes(`${release.name}-etcd`)
    ? []
    : [buildAddHostManifestEdit(values, buildDisruptionBudgetManifest('vcluster-etcd'))]

/**
 * Each affinity term may ask for this fix, and computing it reads all terms, so it is cached. The key is the
 * workload, which belongs to exactly one context.
 */
const computeFixCached = memoizePerObject(computeFix)

/**
 * Builds the fix that keeps a workload's pods on different nodes. It is `safe` only if there is a node for
 * each replica.
 */
export const buildKeepApartFix = (context: RuleContext, workload: WorkloadWithPaths): Fix =>
  computeFixCached(workload, context)

function computeFix(workload: WorkloadWithPaths, context: RuleContext): Fix {
  const { replicas } = workload
  const nodes = readFixedNodeCount(context)
  const edits = buildKeepApartEdits(context, workload)
  const hasRoom = hasNodesOnDemand(context.host) || (nodes ?? countNodesAlreadyRequired(context)) >= replicas
  if (hasRoom) return fix.safe(t`Require different nodes`, ...edits)
  if (nodes === null) return fix.toConfirm(t`Require different nodes`, ...edits)
  if (isSpreadEnough(context, workload))
    return fix.toConfirm(t`Require an even spread`, buildEvenSpreadEdit(context, workload))
  return {
    kind: 'confirm',
    title: t`Plan for ${replicas} nodes`,
    patch: { edits, cluster: { nodes: replicas } },
  }
}

/**
 * Adds required node anti-affinity, and removes the preferred term that it supersedes. All other terms stay.
 */
function buildAntiAffinityEdits(context: RuleContext, workload: WorkloadWithPaths): readonly Edit[] {
  const antiAffinityPath = [...workload.schedulingPath, 'affinity', 'podAntiAffinity']
  const requiredPath = [...antiAffinityPath, affinityListKeys.required]
  const preferredPath = [...antiAffinityPath, affinityListKeys.preferred]
  const preferences = read.list(context.values, preferredPath)
  const remainingPreferences = preferences.filter(
    (item) =>
      read.string(item, ['podAffinityTerm', 'topologyKey']) !== hostnameKey ||
      !matchesLabelSelector(getAtPath(item, ['podAffinityTerm', 'labelSelector']), workload.podLabels),
  )
  const addEdit = editValue.set(requiredPath, [
    ...read.list(context.values, requiredPath),
    buildOnePodPerNodeTerm(chooseFixSelector(context, workload)),
  ])
  if (remainingPreferences.length === preferences.length) return [addEdit]
  return [
    addEdit,
    remainingPreferences.length > 0
      ? editValue.set(preferredPath, remainingPreferences)
      : editValue.unset(preferredPath),
  ]
}

/**
 * Replaces the workload's per-node spread constraints with a strict one. Unlike anti-affinity, it allows more
 * pods than nodes.
 */
function buildEvenSpreadEdit(context: RuleContext, workload: WorkloadWithPaths): Edit {
  const remainingConstraints = listSpreadConstraints(context)
    .filter((constraint) => constraint.workload === workload)
    .filter(
      ({ topologyKey, whenUnsatisfiable, rawConstraint }) =>
        topologyKey !== hostnameKey ||
        // Kubernetes accepts only one strict constraint for a key, whatever it selects.
        (whenUnsatisfiable !== 'DoNotSchedule' &&
          !matchesLabelSelector(getAtPath(rawConstraint, ['labelSelector']), workload.podLabels)),
    )
  return editValue.set(
    [...workload.schedulingPath, 'topologySpreadConstraints'],
    [
      ...remainingConstraints.map(({ rawConstraint }) => rawConstraint),
      {
        maxSkew: 1,
        topologyKey: hostnameKey,
        whenUnsatisfiable: 'DoNotSchedule',
        labelSelector: { matchLabels: chooseFixSelector(context, workload) },
      },
    ],
  )
}

/** Counts the nodes that the existing required anti-affinity terms of all workloads need anyway. */
const countNodesAlreadyRequired = (context: RuleContext): number =>
  Math.max(
    0,
    ...listAffinityTerms(context)
      .filter(
        ({ kind, isRequired, topologyKey }) =>
          kind === 'podAntiAffinity' && isRequired && topologyKey === hostnameKey,
      )
      .map(({ workload }) => workload.replicas),
  )
