import lifetimesBySettingPath from '../../chart/catalog/lifetimes.json'
import { parseKubernetesType, type KubernetesType } from '../../chart/facts/kubernetes-types.ts'
import { type PathTreeNode, buildPathTree } from '../../text/values/pattern-tree.ts'
import { safeValuePatterns, splitOnWhitespace } from './safe-value-patterns.ts'
import { harmlessAnnotations } from './harmless-keys.ts'
import { doesNameSuggestSecret } from './names.ts'

// Helps to tell which Helm values are safe, which means that they cannot be secrets. A caller starts at
// `getRootPlace` and descends key by key. Each step gives a "place": what we know about that path.
//
// For example, `controlPlane.statefulSet.resources.limits.cpu` gives a place that expects a quantity such as
// `500m`. In contrast, `controlPlane.statefulSet.env` gives null, because the user could have put any text
// there.

/**
 * What we know about a path whose keys we all recognise: keys from a chart's schema or from Kubernetes, or
 * names of labels and objects.
 */
export interface KnownPlace {
  /** The last key of the path, not counting list indexes. It is empty at the root. */
  readonly key: string
  /**
   * The node of the path in the "schema tree", which has the settings of all chart versions. It is unset if
   * the tree does not reach this deep.
   */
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

/** In the schema tree, this child stands for any key that the user chooses. */
const anyKey = '*'
/** In the schema tree, this child stands for the items of a list. */
const listItemKey = '[]'

let rootPlaceCache: KnownPlace | undefined

export function getRootPlace(): KnownPlace {
  rootPlaceCache ??= { key: '', schemaNode: buildSchemaTree() }
  return rootPlaceCache
}

function buildSchemaTree(): PathTreeNode<unknown> {
  // This table says which chart versions have each setting. Only its keys are needed here: the dotted paths
  // of all settings.
  const settingPaths = Object.keys(lifetimesBySettingPath)
  // The tree stores a value with each path, which we never read.
  const unusedValue = true
  return buildPathTree(settingPaths.map((path) => [path, unusedValue]))
}

/** These settings count as free text as a whole, although the schema has keys below them. */
const freeTextKeys = toWordSet('env extraEnv helm patches')
/** These are the fields of a reference to a Gateway, which has no type in Kubernetes itself. */
const gatewayReferenceKeys = toWordSet('name namespace port sectionName')

/** Descends from a map to one of its keys. Returns null if the key or its value could be any text. */
export function getKeyPlace(parent: KnownPlace, key: string): KnownPlace | null {
  // A key that is literally `*` or `[]` must not be mistaken for the wildcard of the schemas.
  const looksLikeWildcard = key === anyKey || key === listItemKey
  if (freeTextKeys.has(key) || looksLikeWildcard) return null
  const schemaNode = parent.schemaNode?.children.get(key)
  const kubernetesType = findKubernetesType(parent, key)
  if (schemaNode || kubernetesType) {
    return {
      key,
      schemaNode,
      kubernetesType,
      safeValuePattern: findLabelFieldPattern(parent.key, key),
    }
  }
  const isGatewayReferenceField = parent.key === 'parentRefs' && gatewayReferenceKeys.has(key)
  if (isGatewayReferenceField) return { key }
  return findPlaceOutsideSchema(parent, key)
}

/** Descends from a list to its items. */
export function getItemPlace(list: KnownPlace): KnownPlace {
  return {
    key: list.key,
    safeValuePattern: list.safeValuePattern,
    schemaNode: list.schemaNode?.children.get(listItemKey),
    kubernetesType: findItemType(list),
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

// A "type text" is the name of a Kubernetes type in Go's notation, in which `[]Volume` is a list of volumes.
// Parsing a type text gives a `KubernetesType`, which has the type texts of its own fields or items.

/** The type texts of the settings that the chart passes to Kubernetes, by `key` or by `parent.key`. */
const typeTextsBySettingKey = new Map(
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

function findKubernetesType(parent: KnownPlace, key: string): KubernetesType | undefined {
  const typeText = findTypeText(parent, key)
  return typeText ? parseKubernetesType(typeText) : undefined
}

/**
 * Returns the type text of a field within a Kubernetes type, or of a setting that the chart passes to
 * Kubernetes.
 */
function findTypeText(parent: KnownPlace, key: string): string | undefined {
  const typeTextsByField = parent.kubernetesType?.fieldTypeTexts ?? {}
  if (Object.hasOwn(typeTextsByField, key)) return typeTextsByField[key]
  const isChartSetting = parent.schemaNode?.children.has(key)
  if (!isChartSetting) return undefined
  return typeTextsBySettingKey.get(`${parent.key}.${key}`) ?? typeTextsBySettingKey.get(key)
}

function findItemType({ kubernetesType }: KnownPlace): KubernetesType | undefined {
  // Every list type has the name `[]`.
  const isListType = kubernetesType?.name === '[]'
  return isListType ? parseKubernetesType(kubernetesType.itemTypeText) : undefined
}

/** Lists whose items refer to a label or taint, as in `tolerations: [{ key: gpu, value: a100 }]`. */
const labelListKeys = toWordSet(
  'matchExpressions matchFields nodeTypeSelector requirements taints tolerations',
)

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

/** Maps from resources to quantities, as in `limits: { cpu: 500m }`. */
const resourceMapKeys = toWordSet('default defaultRequest limits max min quota requests')

/** Matches the keys of quotas and resources, such as `requests.cpu`, `pods` and `count/secrets`. */
const resourceNamePattern =
  /^(?:(?:requests\.|limits\.)?(?:cpu|memory|storage|ephemeral-storage|hugepages-\d+[MG]i|(?:nvidia|amd)\.com\/gpu)|services(?:\.nodeports|\.loadbalancers)?|pods|secrets|configmaps|endpoints|persistentvolumeclaims|count\/[a-z0-9.-]{1,253})$/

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

const labelMapKeys = toWordSet(
  'extraLabels labels matchLabels namespaceLabels nodeLabels nodeSelector selector',
)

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
