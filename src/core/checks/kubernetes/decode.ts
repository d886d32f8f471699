import type { LimitRangeItem } from 'kubernetes-types/core/v1'
import { t } from '../../../i18n/index.ts'
import { type KubernetesType, kubernetesType } from '../../chart/facts/kubernetes-types.ts'
import { isObject, type Json, type JsonArray, type JsonObject, type Path } from '../../text/json.ts'
import { onceFor } from '../../text/once-for.ts'
import { isBase64 } from '../../text/go/encodings.ts'
import { notAnAmount, parseAmount, type ExactAmounts } from './amounts.ts'
import { duplicate, needed, wrongType } from './reasons.ts'

/** `decode`: wrong type. `invalid`: rejected. `pod`: accepted, but no pod is created. `apply`: only server-side apply rejects it. */
export type Stage = 'decode' | 'invalid' | 'pod' | 'apply'
export type Report = (stage: Stage, path: Path, reason: string) => void

type AmountsField = 'limits' | 'requests' | 'overhead' | 'hard' | Exclude<keyof LimitRangeItem, 'type'>

/** A Kubernetes type after `decode`: any field may be missing, and maps of quantities are parsed. */
export type Decoded<Type> = Type extends readonly (infer Item)[]
  ? readonly Decoded<Item>[]
  : string extends keyof Type
    ? Readonly<Type>
    : { readonly [Key in keyof Type]?: DecodedField<Key, NonNullable<Type[Key]>> }
type DecodedField<Key, Value> = [Key, Value] extends [AmountsField, Record<string, string>]
  ? ExactAmounts
  : Decoded<Value>

const zero: Readonly<Record<string, unknown>> = {
  string: '',
  quantity: 0n,
  bool: false,
  int32: 0,
  int64: 0,
  float: 0,
  intOrString: 0,
  bytes: '',
}

/** Values that server-side apply assumes for keys of lists. */
const defaults: Readonly<Record<string, Json>> = { protocol: 'TCP', containerPort: 0, port: 0 }

/** Reads a value like the API server: nulls are dropped and quantities parsed. Reports wrong types, unknown fields and duplicates. */
export function decode(text: string, value: Json, path: Path, report: Report): unknown {
  const type = kubernetesType(text)
  const { name, fields, item } = type
  const isList = name === '[]'
  const isMap = name === '{}'
  if (value === null) return isList || isMap ? undefined : fields ? {} : zero[name]
  if (isList) {
    if (!Array.isArray(value)) return report('decode', path, wrongType(t`a list`))
    const items = value as JsonArray
    if (type.keys) findDuplicates(type, items, path, report)
    return items.map((one, index) => decode(item, one, [...path, String(index)], report))
  }
  if (!isMap && !fields) return decodeScalar(name, value, path, report)
  if (!isObject(value)) return report('decode', path, wrongType(t`a map`))
  if (fields) return decodeFields(fields, value, path, report)
  const entries = Object.entries(value).map(([key, one]) => [key, decode(item, one, [...path, key], report)])
  return Object.fromEntries(entries)
}

function decodeFields(
  fields: Readonly<Record<string, string>>,
  value: JsonObject,
  path: Path,
  report: Report,
): Record<string, unknown> {
  const result: Record<string, unknown> = {}
  for (const [key, item] of Object.entries(value)) {
    const type = Object.hasOwn(fields, key) ? fields[key] : undefined
    if (type === undefined) report('apply', [...path, key], t`Kubernetes has no such field`)
    else if (item !== null) result[key] = decode(type, item, [...path, key], report)
  }
  for (const [key, empty] of emptyObjectsOf(fields)) result[key] ??= empty
  return result
}

type EmptyObjects = readonly (readonly [key: string, empty: unknown])[]

/** A missing object is an empty one, unless its field is a pointer. */
const emptyObjectsOf = onceFor((fields: Readonly<Record<string, string>>): EmptyObjects =>
  Object.entries(fields).flatMap(([key, type]) => {
    const { isPointer, fields: inner } = kubernetesType(type)
    return !isPointer && inner ? [[key, Object.fromEntries(emptyObjectsOf(inner))] as const] : []
  }),
)

function findDuplicates({ item, keys }: KubernetesType, items: JsonArray, path: Path, report: Report): void {
  const seen = new Set<string>()
  for (const [index, entry] of items.entries()) {
    const at = [...path, String(index)]
    if (entry === null) {
      report('apply', at, needed())
      continue
    }
    const fields = isObject(entry) ? entry : {}
    if (item === 'ObjectReference' && fields['name'] === undefined) report('apply', at, needed())
    const key =
      keys === 'set' || keys === null ? entry : keys.map((name) => fields[name] ?? defaults[name] ?? '')
    const id = JSON.stringify(key)
    if (seen.has(id)) report('apply', at, duplicate())
    seen.add(id)
  }
}

const isWhole = (value: Json, bits: number): boolean =>
  Number.isInteger(value) && Math.abs(value as number) < 2 ** (bits - 1)

const scalars: Readonly<Record<string, readonly [(value: Json) => boolean, () => string]>> = {
  string: [(value) => typeof value === 'string', () => t`a string`],
  bool: [(value) => typeof value === 'boolean', () => t`true or false, without quotes`],
  float: [(value) => typeof value === 'number', () => t`a number`],
  int32: [(value) => isWhole(value, 32), () => t`a whole number, without quotes`],
  int64: [(value) => isWhole(value, 64), () => t`a whole number, without quotes`],
  intOrString: [
    (value) => typeof value === 'string' || isWhole(value, 32),
    () => t`a whole number or a string`,
  ],
  time: [
    (value) =>
      typeof value === 'string' && /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$/.test(value),
    () => t`a time such as 2026-01-31T12:00:00Z`,
  ],
  bytes: [(value) => typeof value === 'string' && isBase64(value), () => t`base64`],
}

function decodeScalar(name: string, value: Json, path: Path, report: Report): unknown {
  if (name === 'quantity') {
    const amount = typeof value === 'string' || typeof value === 'number' ? parseAmount(value) : null
    return amount ?? report('decode', path, notAnAmount())
  }
  const [isRight, expected] = scalars[name] ?? []
  if (!isRight || !expected || isRight(value)) return value
  return report('decode', path, wrongType(expected()))
}
