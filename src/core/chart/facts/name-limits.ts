/**
 * The maximum lengths, in characters, of the names of a release, its ClusterRole and its namespace. Source:
 * the validation of Helm and Kubernetes, and the templates of the chart.
 * @checked 2026-11-21
 */
export const maxNameLengths = {
  /** Helm itself rejects a longer release name. */
  helmRelease: 53,
  /**
   * Pods of a StatefulSet have a label with its name, a hyphen and a 10-character hash, and label values have
   * at most 63 characters.
   */
  releaseWithStatefulSet: 52,
  /** The StatefulSet of etcd has the same limit, but adds `-etcd` to the release name. */
  releaseWithEtcdStatefulSet: 47,
  /** The chart truncates the names of cluster-scoped objects to this length. */
  clusterRole: 63,
  namespace: 63,
} as const
