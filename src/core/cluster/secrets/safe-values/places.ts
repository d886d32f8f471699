import lifetimesBySettingPath from '../../../chart/catalog/lifetimes.json'
import type { KubernetesType } from '../../../chart/facts/kubernetes-types.ts'
import { type PathTreeNode, buildPathTree } from '../../../text/values/pattern-tree.ts'
import { safeValuePatterns, splitOnWhitespace } from './safe-value-patterns.ts'
import { harmlessAnnotations } from '../harmless-keys.ts'
import { doesNameSuggestSecret } from '../names.ts'
import { findFieldType, findListItemType, findSettingType } from './setting-types.ts'

// Helps to tell which Helm values are safe, which means that they cannot be secrets. A caller starts at
// `getRootPlace` and descends key by key. Each step gives a "place": what we know about that path.
//
// A place alone does not make a value safe. It tells the caller which values to expect there:
// - `controlPlane.statefulSet.resources.limits.cpu` gives a place that expects a quantity such as `500m`.
// - `controlPlane.statefulSet.env` gives no place but null, because the user could have put any text there.

/**
 * What we know about a path whose keys we all recognise: keys from a chart's schema or from Kubernetes, or
 * names of labels and objects.
 */
export interface KnownPlace {
  /**
   * The last key of the path, not counting list indexes. For `tolerations.0`, it is `tolerations`. It is
   * empty at the root.
   */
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
   * chooses a check by `key` and `kubernetesType`. For example, any number is safe under the key `port`.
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

/** Checks whether any chart version has a setting with this path. */
export function isKnownSetting(dottedPath: string): boolean {
  return Object.hasOwn(lifetimesBySettingPath, dottedPath)
}

export function areKeysFixedBySchema(place: KnownPlace): boolean {
  const children = place.schemaNode?.children
  if (!children || children.size === 0) return false
  return !children.has(anyKey) && !children.has(listItemKey)
}

/** Descends from a list to its items. An item has no key of its own, so it keeps the key of the list. */
export function getItemPlace(list: KnownPlace): KnownPlace {
  return {
    key: list.key,
    safeValuePattern: list.safeValuePattern,
    schemaNode: list.schemaNode?.children.get(listItemKey),
    kubernetesType: findListItemType(list.kubernetesType),
  }
}

const toWordSet = (text: string): ReadonlySet<string> => new Set(splitOnWhitespace(text))

/** These settings count as free text as a whole, although the schema has keys below them. */
const freeTextKeys = toWordSet('env extraEnv helm patches')

/** Descends from a map to one of its keys. Returns null if the key or its value could be any text. */
export function getKeyPlace(parent: KnownPlace, key: string): KnownPlace | null {
  // A key that is literally `*` or `[]` must not be mistaken for the wildcards of the schema tree.
  const looksLikeWildcard = key === anyKey || key === listItemKey
  if (freeTextKeys.has(key) || looksLikeWildcard) return null

  const schemaNode = parent.schemaNode?.children.get(key)
  let kubernetesType = findFieldType(parent.kubernetesType, key)
  if (schemaNode) kubernetesType ??= findSettingType(parent.key, key)
  if (schemaNode || kubernetesType) {
    return { key, schemaNode, kubernetesType, safeValuePattern: findSelectionFieldPattern(parent, key) }
  }
  // Neither the chart nor Kubernetes defines the key, but we may still recognise it.
  return findUndeclaredKeyPlace(parent, key)
}

/** Lists whose items refer to a label or taint, as in `tolerations: [{ key: gpu, value: a100 }]`. */
const selectionListNames = toWordSet(
  'matchExpressions matchFields nodeTypeSelector requirements taints tolerations',
)

/**
 * Returns the pattern for a field such as `key` or `value`, if `parent` is an item of one of those lists. In
 * other lists, such fields may hold secrets, so they have no pattern.
 */
function findSelectionFieldPattern(parent: KnownPlace, field: string): RegExp | undefined {
  if (!selectionListNames.has(parent.key)) return undefined
  if (field === 'key' || field === 'property') return safeValuePatterns.labelKey
  // The pattern for machine types accepts the usual label values, and also Azure's `Standard_D4s`.
  if (field === 'value' || field === 'values') return safeValuePatterns.machineType
  return undefined
}

/** The items of the list `parentRefs` refer to Gateways, and have these fields. */
const gatewayReferenceFields = toWordSet('name namespace port sectionName')

/** Maps from resources to quantities, as in `limits: { cpu: 500m }`. */
const resourceMapNames = toWordSet('default defaultRequest limits max min quota requests')

/** Matches the keys of quotas and resources, such as `requests.cpu`, `pods` and `count/secrets`. */
const resourceNamePattern =
  /^(?:(?:requests\.|limits\.)?(?:cpu|memory|storage|ephemeral-storage|hugepages-\d+[MG]i|(?:nvidia|amd)\.com\/gpu)|services(?:\.nodeports|\.loadbalancers)?|pods|secrets|configmaps|endpoints|persistentvolumeclaims|count\/[a-z0-9.-]{1,253})$/

/**
 * Returns the place of a key that no schema declares, if the key is typical of its parent, such as `cpu` in
 * `limits`. Otherwise returns null.
 */
function findUndeclaredKeyPlace(parent: KnownPlace, key: string): KnownPlace | null {
  // Before chart 0.32, the settings of `snapshots.auto` were here, without a schema.
  if (parent.key === 'platform' && key === 'autoSnapshot')
    return { key, schemaNode: getRootPlace().schemaNode?.children.get('snapshots')?.children.get('auto') }
  const isGatewayReferenceField = parent.key === 'parentRefs' && gatewayReferenceFields.has(key)
  // The caller has its own checks for keys such as `name` and `port`, so the place needs no pattern.
  if (isGatewayReferenceField) return { key }
  if (resourceMapNames.has(parent.key)) {
    return resourceNamePattern.test(key) ? { key, safeValuePattern: safeValuePatterns.quantity } : null
  }
  if (parent.key === 'annotations') {
    const annotationPattern = harmlessAnnotations.get(key)
    return annotationPattern ? { key, safeValuePattern: annotationPattern } : null
  }
  return doesNameSuggestSecret(key) ? null : findUserKeyPlace(parent, key)
}

/** Returns the place of a key that the user chose, if the key has the shape that its parent expects. */
function findUserKeyPlace(parent: KnownPlace, key: string): KnownPlace | null {
  const { labelKey, labelValue, machineType, namespacedName } = safeValuePatterns
  if (isLabelMap(parent) && labelKey.test(key)) {
    const safeValuePattern = key.endsWith('/instance-type') ? machineType : labelValue
    return { key, safeValuePattern, isUserKey: true }
  }
  // `byName` maps objects to each other, as in `team/config: apps/config`.
  if (parent.key === 'byName' && namespacedName.test(key)) {
    return { key, safeValuePattern: namespacedName, isUserKey: true }
  }
  // In `customResources`, the user names a resource such as `certificates.cert-manager.io`. The schema tree
  // has the settings of any such resource under its wildcard.
  if (parent.key === 'customResources' && key.includes('.') && namespacedName.test(key)) {
    return { key, schemaNode: parent.schemaNode?.children.get(anyKey), isUserKey: true }
  }
  return null
}

const labelMapNames = toWordSet(
  'extraLabels labels matchLabels namespaceLabels nodeLabels nodeSelector selector',
)

/** Checks whether a place holds labels, as in `labels: { team: web }`. */
function isLabelMap(place: KnownPlace): boolean {
  // The name is not enough, because a `selector` can also be a structure with fixed keys.
  const isKubernetesStruct = Boolean(place.kubernetesType?.structFields)
  const hasFixedKeys = areKeysFixedBySchema(place) || isKubernetesStruct
  return labelMapNames.has(place.key) && !hasFixedKeys
}
