// Tells whether a kind of object exists in an API version, so that a mistake such as a Deployment in `v1` is
// found.

/**
 * The kinds that the API server of Kubernetes 1.26 and later serves in its most common groups, separated by
 * spaces.
 */
const kindsByApiVersion: Readonly<Record<string, string>> = {
  v1: 'Binding ConfigMap Endpoints Event LimitRange List Namespace Node PersistentVolume PersistentVolumeClaim Pod PodTemplate ReplicationController ResourceQuota Secret Service ServiceAccount',
  'apps/v1': 'ControllerRevision DaemonSet Deployment ReplicaSet StatefulSet',
  'autoscaling/v1': 'HorizontalPodAutoscaler Scale',
  'autoscaling/v2': 'HorizontalPodAutoscaler',
  'batch/v1': 'CronJob Job',
  'networking.k8s.io/v1': 'IPAddress Ingress IngressClass NetworkPolicy ServiceCIDR',
  'networking.k8s.io/v1beta1': 'IPAddress ServiceCIDR',
  'policy/v1': 'Eviction PodDisruptionBudget',
  'rbac.authorization.k8s.io/v1': 'ClusterRole ClusterRoleBinding Role RoleBinding',
}

const oldestListedKubeMinor = 26

/** The group `extensions` is built in too, but has no kinds any more. */
const listedGroups = new Set([...Object.keys(kindsByApiVersion).map(parseApiGroup), 'extensions'])

/**
 * Returns false only if the API server certainly does not know a kind. For a group that the table does not
 * list, such as `storage.k8s.io` or that of a CustomResourceDefinition, we assume that the kind exists.
 */
export function isKindPossiblyServed(apiVersion: string, kind: string, kubeMinor: number): boolean {
  const isCoveredByTable = kubeMinor >= oldestListedKubeMinor && listedGroups.has(parseApiGroup(apiVersion))
  if (!isCoveredByTable) return true
  if (!Object.hasOwn(kindsByApiVersion, apiVersion)) return false
  return (kindsByApiVersion[apiVersion] ?? '').split(' ').includes(kind)
}

/** `apps/v1` gives `apps`, and `v1` gives '', the core group. */
function parseApiGroup(apiVersion: string): string {
  return apiVersion.split('/').slice(0, -1).join('/')
}
