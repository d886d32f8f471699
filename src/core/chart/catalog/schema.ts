import { type Json, type Path, isObject, type JsonObject } from '../../text/json.ts'
import type { Catalog } from './catalog.ts'

// Navigates the values.schema.json of a chart. A "free key" is a key that the user chooses, such as the name
// of a label. A "wildcard path" has `*` for such a key and `[]` for a list index.

export type ChartSettingType =
  | 'boolean'
  | 'string'
  | 'integer'
  | 'number'
  | 'object'
  | 'array'
  | 'any'
  | 'string|boolean'

/**
 * Describes one setting of a chart version. The children of a setting that needs a licence, is deprecated or
 * is rejected inherit that flag.
 */
export interface ChartSetting {
  /** The path that was looked up. In lists of all settings, it is a wildcard path. */
  readonly path: Path
  readonly type: ChartSettingType
  /** Type of a list's items, or of the values of a map with free keys. */
  readonly itemType?: ChartSettingType
  /** A map that allows only its defined keys. */
  readonly hasFixedKeys: boolean
  readonly default: Json | undefined
  readonly needsLicence: boolean
  readonly isDeprecated: boolean
  /** The schema accepts it, but the chart fails to render. */
  readonly isRejectedByChart: boolean
  /** The parent map must contain it. */
  readonly isRequired: boolean
  readonly pattern?: string
  readonly minLength?: number
  /** Only a chart that the user supplied has descriptions here; the built-in catalogs have none. */
  readonly description?: string
}

/**
 * Returns the target of a subschema's `$ref` (`#/$defs/Name`), or the subschema itself if it has none.
 * Returns null if the reference is broken.
 */
export function resolveSchema(root: JsonObject, schema: Json | undefined): JsonObject | null {
  if (!isObject(schema)) return null
  const reference = schema['$ref']
  if (typeof reference !== 'string') return schema
  let target: Json | undefined = root
  for (const part of reference.split('/').slice(1)) {
    // A JSON pointer writes `/` as `~1`, and `~` as `~0`.
    const key = part.replaceAll('~1', '/').replaceAll('~0', '~')
    target = isObject(target) && Object.hasOwn(target, key) ? target[key] : undefined
  }
  return isObject(target) ? target : null
}

const simpleTypes: readonly string[] = ['boolean', 'string', 'integer', 'number', 'object', 'array']

const isSimpleType = (type: Json | undefined): type is Exclude<ChartSettingType, 'any' | 'string|boolean'> =>
  typeof type === 'string' && simpleTypes.includes(type)

/**
 * Returns the type of a resolved subschema. The charts use `oneOf` only for "string or boolean", and `anyOf`
 * only for maps.
 */
export function readSchemaType(schema: JsonObject): ChartSettingType {
  if (isSimpleType(schema['type'])) return schema['type']
  if (Array.isArray(schema['oneOf'])) return 'string|boolean'
  return Array.isArray(schema['anyOf']) ? 'object' : 'any'
}

/**
 * Returns the type of a list's items or of a map's free values, or undefined if the schema does not define
 * it.
 */
export function readItemType(root: JsonObject, schema: JsonObject): ChartSettingType | undefined {
  if (readSchemaType(schema) === 'array') return readSchemaType(resolveSchema(root, schema['items']) ?? {})
  const valueSchema = schema['additionalProperties']
  return isObject(valueSchema) ? readSchemaType(resolveSchema(root, valueSchema) ?? {}) : undefined
}

/** A node of a chart's schema, with the default and the flags that apply to it. */
export interface ChartSchemaNode extends Pick<
  ChartSetting,
  'default' | 'needsLicence' | 'isDeprecated' | 'isRejectedByChart' | 'isRequired'
> {
  /** The subschema with its reference resolved. */
  readonly schema: JsonObject
  readonly wildcardPath: readonly string[]
}

export function getRootSchemaNode(catalog: Catalog): ChartSchemaNode {
  return {
    schema: catalog.schema,
    wildcardPath: [],
    default: catalog.defaults,
    needsLicence: false,
    isDeprecated: false,
    isRejectedByChart: false,
    isRequired: false,
  }
}

/** Formats a wildcard path as catalogs write it: `plugins.*.rbac`, `taints[].key`. */
export function formatWildcardPath(wildcardPath: readonly string[]): string {
  return wildcardPath.join('.').replaceAll('.[]', '[]')
}

/**
 * Returns the node one level down, or null if the schema has none. `segment` is a key, or for lists an index
 * or `[]`.
 */
export function getChildSchemaNode(
  catalog: Catalog,
  parent: ChartSchemaNode,
  segment: string,
): ChartSchemaNode | null {
  const { schema } = parent
  const properties = schema['properties']
  const isDefinedKey = isObject(properties) && Object.hasOwn(properties, segment)
  let childSchema: Json | undefined
  let wildcardSegment: string
  if (readSchemaType(schema) === 'array') {
    childSchema = getItemSchema(schema, segment)
    wildcardSegment = '[]'
  } else if (isDefinedKey) {
    childSchema = properties[segment]
    wildcardSegment = segment
  } else {
    childSchema = getFreeKeySchema(schema)
    wildcardSegment = '*'
  }
  const resolvedSchema = resolveSchema(catalog.schema, childSchema)
  if (!resolvedSchema) return null
  const wildcardPath = [...parent.wildcardPath, wildcardSegment]
  const formattedPath = formatWildcardPath(wildcardPath)
  const parentDefault = parent.default
  const hasDefault = isObject(parentDefault) && isDefinedKey && Object.hasOwn(parentDefault, segment)
  const licensedPaths = catalog.pro
  return {
    schema: resolvedSchema,
    wildcardPath,
    default: hasDefault ? parentDefault[segment] : undefined,
    needsLicence: parent.needsLicence || licensedPaths.includes(formattedPath),
    isDeprecated: parent.isDeprecated || catalog.deprecated.includes(formattedPath),
    isRejectedByChart: parent.isRejectedByChart || catalog.rejected.includes(formattedPath),
    isRequired: Array.isArray(schema['required']) && schema['required'].includes(segment),
  }
}

/** Returns the schema of a list's items, or null if the segment is neither an index nor `[]`. */
function getItemSchema(schema: JsonObject, segment: string): Json | null {
  const isItemSegment = segment === '[]' || /^\d+$/.test(segment)
  if (!isItemSegment) return null
  // In JSON Schema, both `true` and `{}` allow any value.
  const items = schema['items'] ?? true
  return items === true ? {} : items
}

/**
 * Returns the schema for the values of free keys. It is `{}` if any value is allowed, and null for a scalar
 * or a map that allows only its defined keys.
 */
function getFreeKeySchema(schema: JsonObject): Json | null {
  const type = readSchemaType(schema)
  if (type !== 'object' && type !== 'any') return null
  const valueSchema = schema['additionalProperties'] ?? true
  if (valueSchema === true) return {}
  return valueSchema === false ? null : valueSchema
}
