import lifetimesBySettingPath from '../../chart/catalog/lifetimes.json'
import { parseKubernetesType, type KubernetesType } from '../../chart/facts/kubernetes-types.ts'
import { type PathTreeNode, buildPathTree } from '../../text/values/pattern-tree.ts'
import { safeValuePatterns, splitOnWhitespace } from './safe-value-patterns.ts'
import { harmlessAnnotations } from './harmless-keys.ts'
import { doesNameSuggestSecret } from './names.ts'

// Helps to tell which Helm values are safe, which means that they cannot be secrets. A caller starts at
// `getRootPlace` and descends key by key, as in `controlPlane`, `statefulSet`, `resources`. Each step gives a
// "place": what the chart's schemas and the Kubernetes types say about that path, or null if the user could
// have put any text there.

/**
 * A place in the values that only recognised keys lead to: keys from a chart's schema or from Kubernetes, or
 * names of labels and objects.
 */
export interface KnownPlace {
  /** The nearest key that is not a list index. It is empty at the root. */
  readonly key: string
  /** This place in the merged schemas of all chart versions. It is unset if they do not reach this deep. */
  readonly schemaNode?: PathTreeNode<unknown> | undefined
  /**
   * The type of the value, such as `Toleration`. It is set within the settings that the chart passes to
   * Kubernetes.
   */
  readonly kubernetesType?: KubernetesType | undefined
  /**
   * The pattern that a safe value matches, such as a quantity for `limits.cpu`. If it is unset, the caller
   * judges the value by `key` and `kubernetesType`.
   */
  readonly safeValuePattern?: RegExp | undefined
  /**
   * Whether the user chose the key, as with the name of a label. Such a key is safe only together with a safe
   * value. For example, in `hunter2: null`, the key may be a password that was pasted by mistake.
   */
  readonly isUserKey?: boolean
}

/** In the tree of the schemas, this child stands for any key that the user chooses. */
const anyKey = '*'
/** In the tree of the schemas, this child stands for the items of a list. */
const listItemKey = '[]'

/**
 * The Kubernetes types of the settings that the schemas leave open, by `key` or by `parent.key`. Each is a
 * "type text": the name of a type in Go's notation, in which `[]Volume` is a list of volumes. Parsing a type
 * text gives a `KubernetesType`, which has the type texts of its fields or items.
 */
const kubernetesTypesByKey = new Map(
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

/** These settings count as free text as a whole, although the schema has keys below them. */
const freeTextKeys = toWordSet('env extraEnv helm patches')
const resourceMapKeys = toWordSet('default defaultRequest limits max min quota requests')
const labelMapKeys = toWordSet(
  'extraLabels labels matchLabels namespaceLabels nodeLabels nodeSelector selector',
)
/** The items of these lists have the key and the values of a label. */
const labelListKeys = toWordSet(
  'matchExpressions matchFields nodeTypeSelector requirements taints tolerations',
)
/** These are the fields of a reference to a Gateway, which has no type in Kubernetes itself. */
const gatewayReferenceKeys = toWordSet('name namespace port sectionName')

/** Matches the keys of quotas and resources, such as `requests.cpu`, `pods` and `count/secrets`. */
const resourceNamePattern =
  /^(?:(?:requests\.|limits\.)?(?:cpu|memory|storage|ephemeral-storage|hugepages-\d+[MG]i|(?:nvidia|amd)\.com\/gpu)|services(?:\.nodeports|\.loadbalancers)?|pods|secrets|configmaps|endpoints|persistentvolumeclaims|count\/[a-z0-9.-]{1,253})$/

let rootPlaceCache: KnownPlace | undefined

export function getRootPlace(): KnownPlace {
  if (!rootPlaceCache) {
    // The keys of this table are the dotted paths of the settings of all chart versions.
    const settingPaths = Object.keys(lifetimesBySettingPath)
    rootPlaceCache = { key: '', schemaNode: buildPathTree(settingPaths.map((path) => [path, true])) }
  }
  return rootPlaceCache
}

/** Descends from a map to one of its keys. Returns null if the key or its value could be any text. */
export function getKeyPlace(parent: KnownPlace, key: string): KnownPlace | null {
  // A key that is literally `*` or `[]` must not be mistaken for the wildcard of the schemas.
  const looksLikeWildcard = key === anyKey || key === listItemKey
  if (freeTextKeys.has(key) || looksLikeWildcard) return null
  const schemaNode = parent.schemaNode?.children.get(key)
  const typeText = findKubernetesTypeText(parent, key)
  if (schemaNode || typeText) {
    return {
      key,
      schemaNode,
      kubernetesType: typeText ? parseKubernetesType(typeText) : undefined,
      safeValuePattern: findLabelFieldPattern(parent.key, key),
    }
  }
  const isGatewayReferenceField = parent.key === 'parentRefs' && gatewayReferenceKeys.has(key)
  if (isGatewayReferenceField) return { key }
  return findPlaceOutsideSchema(parent, key)
}

/** Descends from a list to its items. */
export function getItemPlace(list: KnownPlace): KnownPlace {
  const listType = list.kubernetesType
  return {
    key: list.key,
    safeValuePattern: list.safeValuePattern,
    schemaNode: list.schemaNode?.children.get(listItemKey),
    kubernetesType: listType?.name === '[]' ? parseKubernetesType(listType.itemTypeText) : undefined,
  }
}

export function areKeysFixedBySchema(place: KnownPlace): boolean {
  const children = place.schemaNode?.children
  if (!children || children.size === 0) return false
  return !children.has(anyKey) && !children.has(listItemKey)
}

/** Checks whether any chart version has a setting with this path. */
export function isKnownSetting(dottedPath: string): boolean {
  return Object.hasOwn(lifetimesBySettingPath, dottedPath)
}

/**
 * Returns the type of a field within a Kubernetes type, or of a setting that the chart passes to Kubernetes.
 */
function findKubernetesTypeText(parent: KnownPlace, key: string): string | undefined {
  const typeTextsByField = parent.kubernetesType?.fieldTypeTexts ?? {}
  if (Object.hasOwn(typeTextsByField, key)) return typeTextsByField[key]
  const isChartSetting = parent.schemaNode?.children.has(key)
  if (!isChartSetting) return undefined
  return kubernetesTypesByKey.get(`${parent.key}.${key}`) ?? kubernetesTypesByKey.get(key)
}

/**
 * Returns the pattern for a safe value of a field such as `key` or `value` in a list such as `tolerations`.
 * In other lists, such fields may hold secrets, so they have no pattern.
 */
function findLabelFieldPattern(parentKey: string, key: string): RegExp | undefined {
  if (!labelListKeys.has(parentKey)) return undefined
  if (key === 'key' || key === 'property') return safeValuePatterns.labelKey
  // The pattern for machine types accepts the usual label values, and also Azure's `Standard_D4s`.
  if (key === 'value' || key === 'values') return safeValuePatterns.machineType
  return undefined
}

/**
 * Returns the place of a key that no schema names, if the key is typical of its parent map, such as `cpu` in
 * `limits`. Otherwise returns null.
 */
function findPlaceOutsideSchema(parent: KnownPlace, key: string): KnownPlace | null {
  if (resourceMapKeys.has(parent.key)) {
    return resourceNamePattern.test(key) ? { key, safeValuePattern: safeValuePatterns.quantity } : null
  }
  if (parent.key === 'annotations') {
    const annotationPattern = harmlessAnnotations.get(key)
    return annotationPattern ? { key, safeValuePattern: annotationPattern } : null
  }
  return doesNameSuggestSecret(key) ? null : findUserKeyPlace(parent, key)
}

function findUserKeyPlace(parent: KnownPlace, key: string): KnownPlace | null {
  if (isLabelMap(parent) && safeValuePatterns.labelKey.test(key)) {
    return { key, safeValuePattern: getLabelValuePattern(key), isUserKey: true }
  }
  const namespacedNamePattern = safeValuePatterns.namespacedName
  // `byName` maps objects to each other, as in `team/config: apps/config`.
  if (parent.key === 'byName' && namespacedNamePattern.test(key)) {
    return { key, safeValuePattern: namespacedNamePattern, isUserKey: true }
  }
  // In `customResources`, the user names a resource such as `certificates.cert-manager.io`. The schemas
  // describe the settings below any such name under the key `*`, so we continue there.
  if (parent.key === 'customResources' && key.includes('.') && namespacedNamePattern.test(key)) {
    return { key: anyKey, schemaNode: parent.schemaNode?.children.get(anyKey), isUserKey: true }
  }
  return null
}

/** A `selector` can also be a structure with fixed keys, instead of a map of labels. */
function isLabelMap(place: KnownPlace): boolean {
  const hasFixedKeys = areKeysFixedBySchema(place) || Boolean(place.kubernetesType?.fieldTypeTexts)
  return labelMapKeys.has(place.key) && !hasFixedKeys
}

function getLabelValuePattern(labelKey: string): RegExp {
  return labelKey.endsWith('/instance-type') ? safeValuePatterns.machineType : safeValuePatterns.labelValue
}

function toWordSet(text: string): ReadonlySet<string> {
  return new Set(splitOnWhitespace(text))
}
