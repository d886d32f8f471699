import { parseKubernetesType, type KubernetesType } from '../../../chart/facts/kubernetes-types.ts'

// Finds the Kubernetes type of a Helm value. The chart passes some settings to Kubernetes as they are. Such a
// setting has a Kubernetes type, and so has everything within it.
//
// Types are stored as texts in Go's notation. For example, `[]Volume` is a list of volumes.

/** The keys are the last part of a setting's path, or the last two parts where one would be ambiguous. */
const typeTextsByPathEnd = new Map(
  Object.entries({
    addVolumes: '[]Volume',
    affinity: 'Affinity',
    binariesVolume: '[]Volume',
    containerSecurityContext: 'SecurityContext',
    dataVolume: '[]Volume',
    extraControlPlaneRules: '[]NetworkPolicyEgressRule',
    extraRules: '[]PolicyRule',
    extraWorkloadRules: '[]NetworkPolicyEgressRule',
    'ingress.spec': 'IngressSpec',
    initContainers: '[]Container',
    matchExpressions: '[]LabelSelectorRequirement',
    overwriteRules: '[]PolicyRule',
    podSecurityContext: 'PodSecurityContext',
    resources: 'ResourceRequirements',
    scopeSelector: 'ScopeSelector',
    securityContext: 'SecurityContext',
    sidecarContainers: '[]Container',
    spec: 'ServiceSpec',
    tolerations: '[]Toleration',
    topologySpreadConstraints: '[]TopologySpreadConstraint',
    volumeClaimTemplates: '[]PersistentVolumeClaim',
  }),
)

/**
 * Returns the type of the chart setting whose path ends in `parentKey.key`. Returns undefined if the chart
 * does not pass that setting to Kubernetes.
 */
export function findSettingType(parentKey: string, key: string): KubernetesType | undefined {
  const typeText = typeTextsByPathEnd.get(`${parentKey}.${key}`) ?? typeTextsByPathEnd.get(key)
  return typeText ? parseKubernetesType(typeText) : undefined
}

/**
 * Returns the type of a field, such as `key` in a `Toleration`. Returns undefined if there is no such field.
 */
export function findFieldType(
  parentType: KubernetesType | undefined,
  fieldName: string,
): KubernetesType | undefined {
  const typeTextsByField = parentType?.structFields ?? {}
  const typeText = Object.hasOwn(typeTextsByField, fieldName) ? typeTextsByField[fieldName] : undefined
  return typeText ? parseKubernetesType(typeText) : undefined
}

/** Returns the type of the items of a list. Returns undefined for a type that is no list. */
export function findListItemType(type: KubernetesType | undefined): KubernetesType | undefined {
  // Lists have no names of their own. Every list type has the name `[]`.
  const isListType = type?.name === '[]'
  return isListType ? parseKubernetesType(type.itemTypeText) : undefined
}
