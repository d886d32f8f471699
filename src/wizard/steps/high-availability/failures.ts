import {
  buildInstallationModel,
  type InstallationModel,
  countPodsNeededToServe,
  listApiAndDnsWorkloads,
  judgeWorstCaseSurvival,
} from '../../../core/cluster/failures/index.ts'
import { t } from '../../../i18n/index.ts'
import type { ConfigWithView } from '../../form/step.ts'

// The "tolerance" of a config is the number of failed nodes that it survives. The intended tolerance follows
// from the replica counts, and the actual tolerance from the worst placement of the pods. The two differ if,
// for example, 3 replicas may share a node.

/** Models the pods on a host cluster that has enough nodes. Returns null if the chart is not rendered. */
function buildModelWithEnoughNodes({ config, view }: ConfigWithView): InstallationModel | null {
  // With unknown counts, the model assumes as many nodes as the pods need.
  const cluster = { ...config.cluster, nodes: null, zones: null }
  return buildInstallationModel({ chart: config.chart, cluster }, view)
}

/**
 * Returns how many failed nodes the API and DNS survive if there are enough nodes; null if the chart is not
 * rendered.
 */
export function computeActualTolerance(state: ConfigWithView): number | null {
  const installation = buildModelWithEnoughNodes(state)
  return installation ? judgeWorstCaseSurvival(installation).toleratedNodeFailures : null
}

/** The answers to "How many nodes may fail?". The index is the number of nodes. */
export const toleratedFailuresAnswers = ['none', 'one', 'two'] as const

/**
 * Returns the tolerance that the replica counts aim at, wherever the pods run. Returns null if the control
 * plane has no replicas.
 */
function computeIntendedTolerance(installation: InstallationModel): number | null {
  const workloads = listApiAndDnsWorkloads(installation)
  const controlPlaneReplicas =
    workloads.find(({ component }) => component === 'controlPlane')?.replicaCount ?? 0
  if (controlPlaneReplicas === 0) return null
  if (controlPlaneReplicas === 1) return 0
  const sparePodCounts = workloads.map((workload) => workload.replicaCount - countPodsNeededToServe(workload))
  // Several replicas of the control plane show that the user wants to survive a failed node, even if etcd or
  // CoreDNS has no spare pod.
  return Math.max(1, Math.min(...sparePodCounts))
}

/**
 * Returns the answer that matches the replica counts. Returns null if they are higher than for any answer, or
 * if the control plane cannot run, because it has no replicas or several with SQLite.
 */
export function readCurrentFailuresAnswer(state: ConfigWithView): string | null {
  const installation = buildModelWithEnoughNodes(state)
  if (!installation) return null
  const intendedTolerance = computeIntendedTolerance(installation)
  if (intendedTolerance === null) return null
  // SQLite allows only one replica, so it cannot tolerate any failure.
  if (installation.store === 'sqlite' && intendedTolerance > 0) return null
  return toleratedFailuresAnswers[intendedTolerance] ?? null
}

/** Returns the intended tolerance if the actual tolerance is lower. Otherwise, returns null. */
export function findMissedFailureTolerance(installation: InstallationModel): number | null {
  const intendedTolerance = computeIntendedTolerance(installation)
  if (intendedTolerance === null) return null
  const actualTolerance = judgeWorstCaseSurvival(installation).toleratedNodeFailures
  return actualTolerance < intendedTolerance ? intendedTolerance : null
}

/** Checks whether the config survives fewer failures than intended, even if there are enough nodes. */
export function isFailureToleranceMissed(state: ConfigWithView): boolean {
  const installation = buildModelWithEnoughNodes(state)
  return installation !== null && findMissedFailureTolerance(installation) !== null
}

/**
 * Returns a text such as "May stop if a node fails". The list of steps, the summary and the diagram all use
 * it.
 */
export function describeMissedFailureTolerance(intendedTolerance: number): string {
  if (intendedTolerance === 1) return t`May stop if a node fails`
  return t`May stop if ${intendedTolerance} nodes fail`
}
