import { isInVersionRange } from './defects.ts'

// How long Kubernetes and vCluster take to notice a failure and recover from it. The estimates of downtime
// are built from these times.

/** The shortest and the longest time that something takes, in seconds. */
export type SecondsRange = readonly [shortest: number, longest: number]

/**
 * How long each kind of pod takes to start, and a volume to attach to another node. With its images already
 * on the node, the control plane responded after 7 to 63 seconds; its upper bound also allows for pulling the
 * images. The other times are estimates. Source: our measurements with vCluster 0.36.1.
 * @checked 2026-12-17
 */
export const recoverySecondsRanges = {
  start: { controlPlane: [7, 120], etcd: [10, 30], coredns: [5, 30] },
  attach: [10, 60],
} as const satisfies { start: Readonly<Record<string, SecondsRange>>; attach: SecondsRange }

/**
 * Returns how long after a node fails Kubernetes notices it, with the default settings.
 * Source: kubernetes pkg/controller/nodelifecycle.
 * @checked 2026-12-17
 */
export function getNodeDetectionSecondsRange(kubeMinor: number): SecondsRange {
  // The grace period starts at the kubelet's last report, and the node controller checks it periodically.
  const gracePeriodSeconds = kubeMinor >= 32 ? 50 : 40
  const reportIntervalSeconds = 10
  const checkIntervalSeconds = 5
  return [gracePeriodSeconds - reportIntervalSeconds, gracePeriodSeconds + checkIntervalSeconds]
}

/**
 * Seconds that a pod stays on an unreachable node if it has no toleration of its own (admission plugin
 * DefaultTolerationSeconds).
 */
export const defaultTolerationSeconds = 300

/** Seconds until the pods of a deleted Node are removed (kubernetes pkg/controller/podgc). */
export const podCleanupSecondsRange: SecondsRange = [40, 85]

/**
 * Seconds until a volume is detached from a failed node by force (kubernetes
 * pkg/controller/volume/attachdetach).
 */
export const forcedDetachSecondsRange: SecondsRange = [360, 370]

/** Seconds between evictions from failed nodes on the host cluster. */
export const evictionIntervalSeconds = 10

/** Seconds between evictions if most nodes of a zone with more than 50 nodes are unreachable. */
export const slowEvictionIntervalSeconds = 100

/**
 * Additional seconds that a client of the etcd Service waits for a failed member after the host cluster has
 * noticed the failure.
 */
export const hangingEtcdClientSeconds = 20

/** The timing of the leader election between the replicas of the control plane. */
export interface LeaseTiming {
  /** The seconds for which the lease stays valid after a renewal. */
  readonly duration: number
  /** The seconds between two attempts to renew or take the lease. */
  readonly retry: number
}

/** A standby replica checks the lease every 1 to 2.2 retry periods (client-go tools/leaderelection). */
const maxRetryJitterFactor = 2.2

/** Estimates how long there is no leader after the leader fails. */
export function estimateFailoverSecondsRange({
  duration: durationSeconds,
  retry: retryPeriodSeconds,
}: LeaseTiming): SecondsRange {
  // At best, the leader last renewed the lease a whole retry period before it failed.
  const shortestSeconds = Math.max(0, durationSeconds - retryPeriodSeconds)
  // At worst, a standby replica is late twice: in seeing the last renewal, from which it counts the duration,
  // and in seeing that the lease has expired.
  const longestSeconds = durationSeconds + 2 * maxRetryJitterFactor * retryPeriodSeconds
  // Floating-point errors could make `Math.ceil` add a whole second, so round to tenths first.
  const roundedToTenths = Math.round(10 * longestSeconds) / 10
  return [shortestSeconds, Math.ceil(roundedToTenths)]
}

/** Estimates the longest time without a leader. A leader that crashes never releases its lease. */
export function estimateMaxHandoverSeconds(timing: LeaseTiming, isLeaseReleased: boolean): number {
  if (!isLeaseReleased) return estimateFailoverSecondsRange(timing)[1]
  // A standby replica takes a free lease at its next check.
  return Math.ceil(Math.round(10 * maxRetryJitterFactor * timing.retry) / 10)
}

/**
 * The releases in which one replica elects no leader, and a stopping leader keeps its lease.
 * Source: loft-sh/vcluster cmd/vcluster/cmd/start.go and pkg/leaderelection, at each tag up to v0.38.1.
 * @checked 2027-01-10
 */
const releasesWithOldElection = { fixedIn: ['0.37.7'] }

/** `chartVersion` is a release, or a minor version for its newest release. */
export const electsLeader = (replicas: number, chartVersion: string): boolean =>
  replicas > 1 || (replicas === 1 && !isInVersionRange(releasesWithOldElection, chartVersion))

export const releasesLeaseOnStop = (chartVersion: string): boolean =>
  !isInVersionRange(releasesWithOldElection, chartVersion)
