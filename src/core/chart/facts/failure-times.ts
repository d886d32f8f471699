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

/**
 * Estimates how long there is no leader after the leader fails. The same applies to an orderly shutdown,
 * because vCluster does not release the lease then.
 */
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

/**
 * Checks whether the control plane elects a leader. `chartMinor` is 37 for 0.37. One replica does so in
 * 0.37.7 and 0.38.0, but not in 0.37.0-rc.1. The first such release is unknown, so all of 0.37 counts.
 * Source: loft-sh/vcluster cmd/vcluster/cmd/start.go.
 * @checked 2026-12-29
 */
export const electsLeader = (replicas: number, chartMinor: number | null): boolean =>
  replicas > 1 || (replicas === 1 && (chartMinor ?? 0) >= 37)
