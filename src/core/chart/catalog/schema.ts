import { type Json, type Path, isObject, type JsonObject } from '../../text/json.ts'
import type { Catalog } from './catalog.ts'

export type FieldType =
  | 'boolean'
  | 'string'
  | 'integer'
  | 'number'
  | 'object'
  | 'array'
  | 'any'
  | 'string|boolean'

/** What a chart version defines for one path of the values. */
export interface Field {
  /** As requested; in lists of fields, items are `[]` and free keys `*`. */
  readonly path: Path
  readonly type: FieldType
  /** Type of a list's items, or of the values of a map with free keys. */
  readonly of?: FieldType
  /** A map that allows only its defined keys. */
  readonly closed: boolean
  readonly default: Json | undefined
  /** Needs a licence. Applies to everything below as well, as do the next two. */
  readonly pro: boolean
  readonly deprecated: boolean
  /** The schema accepts it, but the chart fails to render. */
  readonly rejected: boolean
  /** The parent map must contain it. */
  readonly required: boolean
  readonly pattern?: string
  readonly minLength?: number
  /** The description in a packaged chart; the stored facts have none. */
  readonly description?: string
}

/** The subschema itself, or the target of its `$ref` (`#/$defs/Name`); null if the reference is broken. */
export function resolveSchema(root: JsonObject, schema: Json | undefined): JsonObject | null {
  if (!isObject(schema)) return null
  const reference = schema['$ref']
  if (typeof reference !== 'string') return schema
  let target: Json | undefined = root
  for (const part of reference.split('/').slice(1)) {
    const key = part.replaceAll('~1', '/').replaceAll('~0', '~')
    target = isObject(target) && Object.hasOwn(target, key) ? target[key] : undefined
  }
  return isObject(target) ? target : null
}

const simpleTypes: readonly string[] = ['boolean', 'string', 'integer', 'number', 'object', 'array']

const isSimpleType = (type: Json | undefined): type is Exclude<FieldType, 'any' | 'string|boolean'> =>
  typeof type === 'string' && simpleTypes.includes(type)

/** The type of a resolved subschema. In the charts, `oneOf` is always string or boolean, and `anyOf` always maps. */
export function schemaTypeOf(schema: JsonObject): FieldType {
  if (isSimpleType(schema['type'])) return schema['type']
  if (Array.isArray(schema['oneOf'])) return 'string|boolean'
  return Array.isArray(schema['anyOf']) ? 'object' : 'any'
}

/** The type of a list's items or of a map's free values; undefined if the schema does not define it. */
export function innerType(root: JsonObject, schema: JsonObject): FieldType | undefined {
  if (schemaTypeOf(schema) === 'array') return schemaTypeOf(resolveSchema(root, schema['items']) ?? {})
  const free = schema['additionalProperties']
  return isObject(free) ? schemaTypeOf(resolveSchema(root, free) ?? {}) : undefined
}

/** A place in a chart's schema. */
export interface SchemaPlace extends Pick<Field, 'default' | 'pro' | 'deprecated' | 'rejected' | 'required'> {
  /** The subschema with its reference resolved. */
  readonly schema: JsonObject
  /** With items as `[]` and free keys as `*`. */
  readonly generic: readonly string[]
}

export function rootPlace(catalog: Catalog): SchemaPlace {
  const flags = { pro: false, deprecated: false, rejected: false, required: false }
  return { schema: catalog.schema, generic: [], default: catalog.defaults, ...flags }
}

/** A path as catalogs write it: `plugins.*.rbac`, `taints[].key`. */
export function genericText(generic: readonly string[]): string {
  return generic.join('.').replaceAll('.[]', '[]')
}

/** The place one level down: a key, or for lists an index or `[]`. Null if the schema has none. */
export function placeBelow(catalog: Catalog, above: SchemaPlace, segment: string): SchemaPlace | null {
  const { schema } = above
  const isList = schemaTypeOf(schema) === 'array'
  const properties = schema['properties']
  const isOwn = isObject(properties) && Object.hasOwn(properties, segment)
  const below = isList ? itemSchema(schema, segment) : isOwn ? properties[segment] : freeSchema(schema)
  const resolved = below === null ? null : resolveSchema(catalog.schema, below)
  if (!resolved) return null
  const generic = [...above.generic, isList ? '[]' : isOwn ? segment : '*']
  const text = genericText(generic)
  const defaultValue = isObject(above.default) && isOwn && Object.hasOwn(above.default, segment)
  return {
    schema: resolved,
    generic,
    default: defaultValue && isObject(above.default) ? above.default[segment] : undefined,
    pro: above.pro || catalog.pro.includes(text),
    deprecated: above.deprecated || catalog.deprecated.includes(text),
    rejected: above.rejected || catalog.rejected.includes(text),
    required: Array.isArray(schema['required']) && schema['required'].includes(segment),
  }
}

function itemSchema(schema: JsonObject, segment: string): Json | null {
  if (segment !== '[]' && !/^\d+$/.test(segment)) return null
  const items = schema['items'] ?? true
  return items === true ? {} : items
}

/** The schema of undefined keys: null for closed maps and scalars, `{}` if the schema does not restrict them. */
function freeSchema(schema: JsonObject): Json | null {
  const type = schemaTypeOf(schema)
  if (type !== 'object' && type !== 'any') return null
  const free = schema['additionalProperties'] ?? true
  return free === true ? {} : free === false ? null : free
}
