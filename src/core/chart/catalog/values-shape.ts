import { asMap, isObject, type JsonObject } from '../../text/json.ts'
import { anyShape, type Shape } from '../../text/paste/shape.ts'
import type { PathTreeNode } from '../../text/values/pattern-tree.ts'
import {
  getKubernetesValueKind,
  kubernetesTypesBySettingTree,
  resolveReferenceToTypeText,
} from '../facts/kubernetes-type-lookup.ts'
import { parseKubernetesType } from '../facts/kubernetes-types.ts'
import type { KnownSettingsTree } from './lifetimes.ts'
import { readSchemaType, resolveSchema } from './schema.ts'

// Combines three descriptions of the values into one: the chart's schema, the settings of all chart versions,
// and the Kubernetes types of the settings that the chart passes on.

interface Sources {
  readonly rootSchema: JsonObject | undefined
  readonly schema: JsonObject | undefined
  readonly known: KnownSettingsTree | undefined
  readonly types: PathTreeNode<string> | undefined
}

const kindsByType: Readonly<Record<string, Shape['kind']>> = {
  object: 'map',
  array: 'list',
  string: 'string',
  quantity: 'quantity',
  any: 'any',
}

/** @param schema the schema of the selected chart; a file that is being opened has none yet */
export function buildValuesShape(knownSettings: KnownSettingsTree, schema?: JsonObject): Shape {
  return buildShape({ rootSchema: schema, schema, known: knownSettings, types: kubernetesTypesBySettingTree })
}

function buildShape(sources: Sources): Shape {
  const { rootSchema, schema, known, types } = sources
  const isOnlyInOtherVersions = rootSchema !== undefined && schema === undefined
  const knownKeys = [...(known?.children.keys() ?? [])]
  const typeText = types?.data && knownKeys.length === 0 && resolveReferenceToTypeText(types.data)
  if (typeText) return buildKubernetesShape(typeText, isOnlyInOtherVersions)

  const kind = schema ? (kindsByType[readSchemaType(schema)] ?? 'scalar') : inferKind(knownKeys)
  const keys = new Set([...Object.keys(asMap(schema?.['properties'])), ...knownKeys])
  const fieldKeys = [...keys].filter((key) => key !== '*' && key !== '[]')
  const allowsAnyKey = schema ? schema['additionalProperties'] !== false : fieldKeys.length === 0
  const buildEntry = (): Shape | undefined => {
    if (kind === 'list' || (!schema && keys.has('[]'))) return buildChild(sources, '[]')
    return allowsAnyKey && (kind === 'map' || kind === 'any') ? buildChild(sources, '*') : undefined
  }
  // The children are built on demand, because the schema of a user's chart can refer to itself.
  let fields: Shape['fields'] | undefined
  let entry: Shape | undefined
  return {
    kind,
    isOnlyInOtherVersions,
    get fields() {
      return (fields ??= new Map(fieldKeys.map((key) => [key, buildChild(sources, key)])))
    },
    get entry() {
      return (entry ??= buildEntry())
    },
    get isOpen() {
      if (kind !== 'list') return fieldKeys.length === 0 && this.entry !== undefined
      return this.entry?.kind !== 'list' && this.entry?.isOpen === true
    },
  }
}

/** The settings of all versions have no types, and a few were a map before they became a list. */
function inferKind(keys: readonly string[]): Shape['kind'] {
  if (keys.includes('[]')) return keys.length === 1 ? 'list' : 'any'
  return keys.length > 0 ? 'map' : 'any'
}

function buildChild({ rootSchema, schema, known, types }: Sources, key: string): Shape {
  const entrySchema = schema?.[key === '[]' ? 'items' : 'additionalProperties']
  const childSchema = key === '[]' || key === '*' ? entrySchema : asMap(schema?.['properties'])[key]
  const knownChild = known?.children.get(key)
  if (!isObject(childSchema) && !knownChild) return anyShape
  return buildShape({
    rootSchema,
    schema: childSchema === true ? {} : (resolveSchema(rootSchema ?? {}, childSchema) ?? undefined),
    known: knownChild,
    types: types?.children.get(key),
  })
}

function buildKubernetesShape(typeText: string, isOnlyInOtherVersions = false): Shape {
  const type = parseKubernetesType(typeText)
  const kind = kindsByType[getKubernetesValueKind(type)] ?? 'scalar'
  if (kind === 'any') return anyShape
  const entry = type.itemTypeText ? buildKubernetesShape(type.itemTypeText) : undefined
  let fields: Shape['fields'] | undefined
  return {
    kind,
    entry,
    isOpen: kind === 'map' || entry?.isOpen === true,
    isOnlyInOtherVersions,
    get fields() {
      return (fields ??= new Map(
        Object.entries(type.structFields ?? {}).map(([key, text]) => [key, buildKubernetesShape(text)]),
      ))
    },
  }
}
