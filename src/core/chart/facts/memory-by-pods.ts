/**
 * Resident memory in MiB, as a line through 0, 250 and 1,000 ordinary pods, which 2,500 and 5,000 copied pods
 * did not exceed. Minimal pods needed a fifth as much.
 *
 * Source: one run of ours with vCluster 0.36.1 and deployed etcd; see docs/accuracy.md.
 * @checked 2027-01-02
 */
export const measuredMemory = {
  controlPlane: { idle: 505, perPod: 0.9, per100Crds: '0.6Gi' },
  etcd: { idle: 56, perPod: 0.14, per100Crds: '64Mi' },
  /** The peak during a rolling restart of a fifth of the Deployments. */
  rolloutFactor: 1.15,
  maxPods: 5000,
} as const
