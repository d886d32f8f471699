import lifetimes from '../../chart/catalog/lifetimes.json'
import { parseKubernetesType, type KubernetesType } from '../../chart/facts/kubernetes-types.ts'
import { type PathTreeNode, buildPathTree } from '../../text/values/pattern-tree.ts'
import { safeValuePatterns, indexPatternsPerKey, splitOnWhitespace } from './forms.ts'
import { harmlessAnnotations, isHarmlessFlag } from './harmless-keys.ts'
import { doesNameSuggestSecret } from './names.ts'
import { isWizardGeneratedText } from './wizard-texts.ts'

// Decides from its position in the values whether a value cannot be a secret, so that it may appear in the
// browser's address bar. A "place" is such a position, and a "form" is the pattern that a safe value must
// match there: under `storageClassName`, for example, only an object name is safe. In the tree of the
// schemas, `below` has the keys under a node; `*` stands for any key, and `[]` for the items of a list.

/**
 * A place in the values whose keys come from a chart's schema or from Kubernetes, or are names of labels and
 * objects.
 */
export interface KnownPlace {
  /** The nearest key that is not a list index. */
  readonly key: string
  /** The place in the schemas of all chart versions; unset below their end. */
  readonly node?: PathTreeNode<unknown> | undefined
  /** Set within settings that the chart passes to Kubernetes. */
  readonly type?: KubernetesType | undefined
  /** The form of the value, if its map or list decides that and not its key. */
  readonly form?: RegExp | undefined
  /** The user chose the key. Without a value of the form, it could be anything typed on a new line. */
  readonly isUserKey?: boolean
}

const toWordSet = (text: string): ReadonlySet<string> => new Set(splitOnWhitespace(text))

/** Kubernetes types of the settings that the schemas leave open, by key, or by parent and key. */
const kubernetesTypesPerKey = new Map(
  Object.entries({
    addVolumes: '[]Volume',
    affinity: 'Affinity',
    binariesVolume: '[]Volume',
    containerSecurityContext: 'SecurityContext',
    dataVolume: '[]Volume',
    extraRules: '[]PolicyRule',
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

/** Settings that are free text as a whole, although the schema has keys below them. */
const freeTextKeys = toWordSet('env extraEnv helm patches')
const resourceMaps = toWordSet('default defaultRequest limits max min quota requests')
const labelMaps = toWordSet('extraLabels labels matchLabels namespaceLabels nodeLabels nodeSelector selector')
/** Lists whose items have the key and values of a label. */
const labelLists = toWordSet('matchExpressions matchFields nodeTypeSelector requirements taints tolerations')

/** The keys of quotas and resources, such as `requests.cpu`, `pods` and `count/secrets`. */
const resourceNamePattern =
  /^(?:(?:requests\.|limits\.)?(?:cpu|memory|storage|ephemeral-storage|hugepages-\d+[MG]i|(?:nvidia|amd)\.com\/gpu)|services(?:\.nodeports|\.loadbalancers)?|pods|secrets|configmaps|endpoints|persistentvolumeclaims|count\/[a-z0-9.-]{1,253})$/

const getLabelValuePattern = (key: string): RegExp =>
  key.endsWith('/instance-type') ? safeValuePatterns.machineType : safeValuePatterns.labelValue

let rootPlaceCache: KnownPlace | undefined

export function getRootPlace(): KnownPlace {
  rootPlaceCache ??= { key: '', node: buildPathTree(Object.keys(lifetimes).map((path) => [path, true])) }
  return rootPlaceCache
}

/** Whether the schemas name the keys of a place. */
export const hasNamedKeys = ({ node }: KnownPlace): boolean =>
  node !== undefined && node.children.size > 0 && !node.children.has('*') && !node.children.has('[]')

/** Whether any chart version has a setting with this dotted path. */
export const isKnownSetting = (dottedPath: string): boolean => Object.hasOwn(lifetimes, dottedPath)

/** The place of a list's items. */
export const getItemPlace = ({ key, node, type, form }: KnownPlace): KnownPlace => ({
  key,
  form,
  node: node?.children.get('[]'),
  type: type?.name === '[]' ? parseKubernetesType(type.item) : undefined,
})

/** The place of a key that no schema names; null if its map is not meant for such a key. */
function getUserKeyPlace(parent: KnownPlace, key: string): KnownPlace | null {
  if (resourceMaps.has(parent.key))
    return resourceNamePattern.test(key) ? { key, form: safeValuePatterns.quantity } : null
  if (parent.key === 'annotations') {
    const form = harmlessAnnotations.get(key)
    return form ? { key, form } : null
  }
  if (doesNameSuggestSecret(key)) return null
  // A `selector` can also be a structure with fixed keys, instead of a map of labels.
  const isLabelMap = labelMaps.has(parent.key) && !hasNamedKeys(parent) && !parent.type?.fields
  if (isLabelMap && safeValuePatterns.labelKey.test(key))
    return { key, form: getLabelValuePattern(key), isUserKey: true }
  if (parent.key === 'byName' && safeValuePatterns.reference.test(key))
    return { key, form: safeValuePatterns.reference, isUserKey: true }
  if (parent.key === 'customResources' && key.includes('.') && safeValuePatterns.reference.test(key))
    return { key: '*', node: parent.node?.children.get('*'), isUserKey: true }
  return null
}

/** The forms of fields whose names mean something else in other places. */
function findFieldPattern(parentKey: string, key: string): RegExp | undefined {
  if (labelLists.has(parentKey) && (key === 'key' || key === 'property')) return safeValuePatterns.labelKey
  if (labelLists.has(parentKey) && (key === 'value' || key === 'values')) return safeValuePatterns.machineType
  return undefined
}

/** The place of a key in a map; null if it could be any text of the user, or if the setting is free text. */
export function getKeyPlace(parent: KnownPlace, key: string): KnownPlace | null {
  if (freeTextKeys.has(key) || key === '*' || key === '[]') return null
  const node = parent.node?.children.get(key)
  const fields = parent.type?.fields ?? {}
  const passedType =
    node && (kubernetesTypesPerKey.get(`${parent.key}.${key}`) ?? kubernetesTypesPerKey.get(key))
  const type = Object.hasOwn(fields, key) ? fields[key] : passedType
  if (node || type)
    return {
      key,
      node,
      type: type ? parseKubernetesType(type) : undefined,
      form: findFieldPattern(parent.key, key),
    }
  return parent.key === 'parentRefs' && gatewayKeys.has(key) ? { key } : getUserKeyPlace(parent, key)
}

/** The fields of a reference to a Gateway, which has no type in Kubernetes itself. */
const gatewayKeys = toWordSet('name namespace port sectionName')

const numberKeys =
  toWordSet(`concurrency endPort failureThreshold httpsNodePort initialDelaySeconds kubeletNodePort leaseDuration max
  maxSnapshots maxUnavailable min minAvailable period periodSeconds port quantity renewDeadline replicas retryPeriod snapshotCount
  targetPort timeoutSeconds weight`)

const choiceValues =
  toWordSet(`auto true false Always IfNotPresent Never Parallel OrderedReady Retain Delete ReadWriteOnce ReadWriteOncePod
  ReadWriteMany ReadOnlyMany privileged baseline restricted ClusterIP NodePort LoadBalancer ClusterFirst ClusterFirstWithHostNet
  Default None Prefix Exact ImplementationSpecific TCP UDP SCTP In NotIn Exists DoesNotExist Equal NoSchedule PreferNoSchedule
  NoExecute Fail Ignore Cluster Namespaced IfHealthyBudget AlwaysAllow ALL NET_BIND_SERVICE RuntimeDefault DoNotSchedule
  ScheduleAnyway * get list watch create update patch delete deletecollection json console`)
const choiceKeys =
  toWordSet(`accessModes add dnsPolicy drop effect enabled encoding failurePolicy imagePullPolicy operator pathType
  podManagementPolicy podSecurityStandard protocol retentionPolicy scope type unhealthyPodEvictionPolicy verbs whenUnsatisfiable`)

/** The form that text must have, by the keys of its settings. */
const settingForms = indexPatternsPerKey({
  objectName: `name namespace apiGroups claimName clusterRole connector context hostNamespace hostSchedulers hostStorageClassName
    ingressClassName namespaces priorityClassName project resourceNames runtimeClassName secretName secretNamespace sectionName storageClass
    storageClassName targetNamespace`,
  reference: 'from to hostService loadBalancerClass resources service vClusterService',
  quantity: 'size sizeLimit',
  percent: 'maxUnavailable minAvailable',
  duration: 'afterInactivity defragTimeout interval scrapeTimeout timeout',
  tag: 'tag version',
  range: 'cidr except loadBalancerSourceRanges podCIDR serviceCIDR',
  ip: 'advertiseAddress bindAddress clusterIP externalIPs fallbackDns ip loadBalancerIP nameservers',
  pool: 'addresses',
  host: 'allowedHostnames clusterDomain externalName extraSANs host hostname hostnames hosts searches',
  servers: 'endpoint server',
  repository: 'defaultImageRegistry registry repository',
  image: 'controllerImage image initImage pauseImage speakerImage',
  file: 'caFile certFile dataDir keyFile mountPath workingDir',
  labelKey: 'topologyKey matchLabelKeys',
  toleration: 'enforceTolerations',
})

export const isSafeName = (text: string): boolean => safeValuePatterns.objectName.test(text)

/** Whether a place is meant for this number or text, and for nothing that could be a secret. */
export function isValueSafeInPlace({ key, type, form }: KnownPlace, value: string | number): boolean {
  if (form) return form.test(String(value))
  if (typeof value === 'number')
    return (
      numberKeys.has(key) ||
      settingForms.get(key) === safeValuePatterns.quantity ||
      /^int\d/.test(type?.name ?? '')
    )
  if (value === '' || isWizardGeneratedText(value) || type?.enumValues?.includes(value)) return true
  if (key === 'extraArgs') return isHarmlessFlag(value)
  return choiceKeys.has(key) ? choiceValues.has(value) : (settingForms.get(key)?.test(value) ?? false)
}
