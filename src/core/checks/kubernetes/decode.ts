import type { LimitRangeItem } from 'kubernetes-types/core/v1'
import { t } from '../../../i18n/index.ts'
import { type KubernetesType, parseKubernetesType } from '../../chart/facts/kubernetes-types.ts'
import { isObject, type Json, type JsonArray, type JsonObject, type Path } from '../../text/json.ts'
import { memoizePerObject } from '../../text/memoize-per-object.ts'
import { isBase64 } from '../../text/go/encodings.ts'
import {
  explainQuantityFormat,
  parseQuantityToBillionths,
  type BillionthsByResource,
} from '../../text/kubernetes/exact-quantities.ts'
import { explainDuplicateValue, explainValueIsRequired, explainExpectedType } from './reasons.ts'

// Decodes a manifest into its Kubernetes type as the API server does before it validates it.

/** Tells when Kubernetes rejects an object. */
export type RejectionStage =
  | 'decode' // A value has the wrong type.
  | 'invalid' // The validation fails.
  | 'pod' // The object is accepted, but its pods are not created.
  | 'apply' // Only server-side apply rejects it.
export type ReportRejection = (stage: RejectionStage, path: Path, reason: string, lacksDefault?: true) => void

/** The fields that map resources to quantities, such as `limits: { memory: '1Gi' }`. */
type QuantityMapKey = 'limits' | 'requests' | 'overhead' | 'hard' | Exclude<keyof LimitRangeItem, 'type'>

/**
 * A Kubernetes type after decoding: any field may be missing, and maps of quantities are parsed into exact
 * numbers.
 */
export type ApiServerDecoded<Type> = Type extends readonly (infer Item)[]
  ? readonly ApiServerDecoded<Item>[]
  : DecodedObject<Type>

/** A map, which allows any string as a key, stays as it is. In a struct, each field is decoded. */
type DecodedObject<Type> = string extends keyof Type
  ? Readonly<Type>
  : { readonly [Key in keyof Type]?: DecodedField<Key, NonNullable<Type[Key]>> }

/** A field holds quantities if its key is a `QuantityMapKey` and its value is a map of strings. */
type DecodedField<Key, Value> = [Key, Value] extends [QuantityMapKey, Record<string, string>]
  ? BillionthsByResource
  : ApiServerDecoded<Value>

/** The fields of a struct, each with the text of its type. */
type FieldTypes = Readonly<Record<string, string>>

const listTypeName = '[]'
const mapTypeName = '{}'

/** What Go decodes a null into, by type. */
const zeroValues: Readonly<Record<string, unknown>> = {
  string: '',
  quantity: 0n,
  bool: false,
  int32: 0,
  int64: 0,
  float: 0,
  intOrString: 0,
  bytes: '',
}

/** Server-side apply assumes these values for missing keys when it compares list items. */
const listKeyDefaults: Readonly<Record<string, Json>> = { protocol: 'TCP', containerPort: 0, port: 0 }

/** Matches a time such as `2026-01-31T12:00:00Z` or `2026-01-31T12:00:00.5+01:00`. */
const timePattern = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$/

interface ScalarType {
  readonly accepts: (value: Json) => boolean
  /** Describes the type for a message. */
  readonly describe: () => string
}

const scalarTypesByName: Readonly<Record<string, ScalarType>> = {
  string: { accepts: (value) => typeof value === 'string', describe: () => t`a string` },
  bool: { accepts: (value) => typeof value === 'boolean', describe: () => t`true or false, without quotes` },
  float: { accepts: (value) => typeof value === 'number', describe: () => t`a number` },
  int32: { accepts: (value) => fitsInteger(value, 32), describe: () => t`a whole number, without quotes` },
  int64: { accepts: (value) => fitsInteger(value, 64), describe: () => t`a whole number, without quotes` },
  intOrString: {
    accepts: (value) => typeof value === 'string' || fitsInteger(value, 32),
    describe: () => t`a whole number or a string`,
  },
  time: {
    accepts: (value) => typeof value === 'string' && timePattern.test(value),
    describe: () => t`a time such as 2026-01-31T12:00:00Z`,
  },
  bytes: { accepts: (value) => typeof value === 'string' && isBase64(value), describe: () => t`base64` },
}

/**
 * Reads a value like the API server: quantities are parsed, fields that are null are dropped, and any other
 * null becomes Go's zero value. Reports wrong types, unknown fields and duplicates. A value of the wrong type
 * gives undefined.
 * @param typeText a type such as `int32`, `[]Container` (a list) or `{}string` (a map)
 */
export function decodeKubernetesValue(
  typeText: string,
  value: Json,
  path: Path,
  report: ReportRejection,
): unknown {
  const type = parseKubernetesType(typeText)
  if (value === null) return getZeroValue(type)
  if (type.name === listTypeName) return decodeList(type, value, path, report)
  const isStruct = type.structFields !== null
  const isScalarType = type.name !== mapTypeName && !isStruct
  if (isScalarType) return decodeScalar(type.name, value, path, report)
  if (!isObject(value)) {
    report('decode', path, explainExpectedType(t`a map`))
    return undefined
  }
  return type.structFields
    ? decodeStruct(type.structFields, value, path, report)
    : decodeMap(type.itemTypeText, value, path, report)
}

function getZeroValue({ name, structFields }: KubernetesType): unknown {
  if (name === listTypeName || name === mapTypeName) return undefined
  const isStruct = Boolean(structFields)
  return isStruct ? {} : zeroValues[name]
}

function decodeScalar(typeName: string, value: Json, path: Path, report: ReportRejection): unknown {
  if (typeName === 'quantity') return decodeQuantity(value, path, report)
  const scalarType = scalarTypesByName[typeName]
  // A type that is not in the table, such as `any`, accepts every value.
  if (!scalarType || scalarType.accepts(value)) return value
  report('decode', path, explainExpectedType(scalarType.describe()))
  return undefined
}

function decodeQuantity(value: Json, path: Path, report: ReportRejection): unknown {
  const quantity =
    typeof value === 'string' || typeof value === 'number' ? parseQuantityToBillionths(value) : null
  if (quantity !== null) return quantity
  report('decode', path, explainQuantityFormat())
  return undefined
}

function fitsInteger(value: Json, bits: number): boolean {
  const limit = 2 ** (bits - 1)
  return typeof value === 'number' && Number.isInteger(value) && -limit <= value && value < limit
}

function decodeMap(valueType: string, map: JsonObject, path: Path, report: ReportRejection): unknown {
  const entries = Object.entries(map).map(([key, value]) => [
    key,
    decodeKubernetesValue(valueType, value, [...path, key], report),
  ])
  return Object.fromEntries(entries)
}

function decodeStruct(
  fieldTypes: FieldTypes,
  struct: JsonObject,
  path: Path,
  report: ReportRejection,
): Record<string, unknown> {
  const result: Record<string, unknown> = {}
  for (const [key, value] of Object.entries(struct)) {
    const fieldType = Object.hasOwn(fieldTypes, key) ? fieldTypes[key] : undefined
    if (fieldType === undefined) report('apply', [...path, key], t`Kubernetes has no such field`)
    else if (value !== null) result[key] = decodeKubernetesValue(fieldType, value, [...path, key], report)
  }
  for (const [key, emptyStruct] of getEmptyStructsByKey(fieldTypes)) result[key] ??= emptyStruct
  return result
}

/** Returns the fields that Go fills with an empty struct if they are missing. Pointer fields stay missing. */
const getEmptyStructsByKey = memoizePerObject((fieldTypes: FieldTypes): ReadonlyMap<string, unknown> => {
  const emptyStructsByKey = new Map<string, unknown>()
  for (const [key, typeText] of Object.entries(fieldTypes)) {
    const { isPointer, structFields } = parseKubernetesType(typeText)
    if (structFields && !isPointer)
      emptyStructsByKey.set(key, Object.fromEntries(getEmptyStructsByKey(structFields)))
  }
  return emptyStructsByKey
})

function decodeList(listType: KubernetesType, value: Json, path: Path, report: ReportRejection): unknown {
  if (!Array.isArray(value)) {
    report('decode', path, explainExpectedType(t`a list`))
    return undefined
  }
  const items = value as JsonArray
  reportUnidentifiableItems(listType, items, path, report)
  return items.map((item, index) =>
    decodeKubernetesValue(listType.itemTypeText, item, [...path, String(index)], report),
  )
}

/**
 * Reports the list items that server-side apply cannot tell apart: null items, object references without a
 * name, and duplicates. Two items are duplicates if their merge keys, such as `name`, are equal. If the list
 * is declared as a `set`, whole items are compared instead.
 */
function reportUnidentifiableItems(
  { itemTypeText, listMergeKeys }: KubernetesType,
  items: JsonArray,
  path: Path,
  report: ReportRejection,
): void {
  if (!listMergeKeys) return
  const seenIds = new Set<string>()
  for (const [index, item] of items.entries()) {
    const itemPath = [...path, String(index)]
    if (item === null) {
      report('apply', itemPath, explainValueIsRequired())
      continue
    }
    const itemFields = isObject(item) ? item : {}
    const isUnnamedReference = itemTypeText === 'ObjectReference' && itemFields['name'] === undefined
    if (isUnnamedReference) report('apply', itemPath, explainValueIsRequired())
    const readMergeKey = (key: string): Json => itemFields[key] ?? listKeyDefaults[key] ?? ''
    const identifyingValue = listMergeKeys === 'set' ? item : listMergeKeys.map(readMergeKey)
    const itemId = JSON.stringify(identifyingValue)
    if (seenIds.has(itemId)) report('apply', itemPath, explainDuplicateValue())
    seenIds.add(itemId)
  }
}
