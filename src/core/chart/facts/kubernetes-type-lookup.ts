import { type KubernetesType, parseKubernetesType } from './kubernetes-types.ts'
import { type PathTreeNode, buildPathTree } from '../../text/values/pattern-tree.ts'
import { kubernetesTypesBySetting } from './kubernetes-fields.ts'

// Looks up the Kubernetes types of settings and of the values inside them.
// - A "type text" is an unparsed type, such as `Toleration`, `[]Toleration` (a list) or `{}string` (a map).
// - A "type reference" is either a type text, or a field whose type is meant, such as `PodSpec.dnsPolicy`.

/** The kind of JSON value that a Kubernetes type takes. */
export type KubernetesValueKind =
  | 'string'
  | 'integer'
  | 'number'
  | 'boolean'
  | 'array'
  | 'object'
  | 'quantity'
  | 'int-or-string'
  | 'any'

const valueKindsByTypeName: Readonly<Record<string, KubernetesValueKind>> = {
  '[]': 'array',
  '{}': 'object',
  bool: 'boolean',
  bytes: 'string',
  float: 'number',
  int32: 'integer',
  int64: 'integer',
  intOrString: 'int-or-string',
  quantity: 'quantity',
  string: 'string',
  time: 'string',
}

/** Matches the `[]` or `{}` at the start of a list or map type. */
const collectionMarkPattern = /^\[\]|^\{\}/

/** Matches the path segment of a list item: an index, or `[]` for any item. */
const itemSegmentPattern = /^\d+$|^\[\]$/

/** The type references of the settings that the chart passes on to Kubernetes, as a tree of path segments. */
export const kubernetesTypesBySettingTree: PathTreeNode<string> = buildPathTree(
  Object.entries(kubernetesTypesBySetting),
)

export function getKubernetesValueKind(type: KubernetesType): KubernetesValueKind {
  const isStruct = type.structFields !== null
  return valueKindsByTypeName[type.name] ?? (isStruct ? 'object' : 'any')
}

/**
 * Turns a type reference into a type text. For a field such as `PodSpec.dnsPolicy`, it returns the type of
 * that field, or undefined if there is no such field. A type text such as `[]Toleration` stays as it is.
 */
export function resolveReferenceToTypeText(typeReference: string): string | undefined {
  const [structName = '', fieldName] = typeReference.split('.')
  if (fieldName === undefined) return typeReference
  return getFieldTypeText(parseKubernetesType(structName), fieldName)
}

/** `[]Toleration` gives `Toleration`, and `{}string` gives `string`. */
export function removeListOrMapMark(typeReference: string): string {
  return typeReference.replace(collectionMarkPattern, '')
}

/**
 * Returns the type text of a list item, a field or a map entry, or undefined if the type has no such child.
 */
export function getChildTypeText(type: KubernetesType, segment: string): string | undefined {
  const isList = type.name === '[]'
  if (isList) return itemSegmentPattern.test(segment) ? type.itemTypeText : undefined
  if (type.structFields) return getFieldTypeText(type, segment)
  const isMap = type.name === '{}'
  if (isMap) return type.itemTypeText
  return type.name === 'any' ? 'any' : undefined
}

export function getFieldTypeText(structType: KubernetesType, fieldName: string): string | undefined {
  if (!structType.structFields || !Object.hasOwn(structType.structFields, fieldName)) return undefined
  return structType.structFields[fieldName]
}
