import * as z from 'zod/mini'
import {
  asMap,
  type ChartSetting,
  getAtPath,
  isObject,
  type Json,
  type JsonObject,
  mergeValuesInOrder,
  minimiseOverrides,
  type Path,
} from '../../../core/index.ts'
import type { ControlCodec } from './codecs.ts'
import { createYamlCodec } from './yaml-codec.ts'

// Helm merges a map with its default. So the YAML box of a free-form map shows both, and stores only what
// differs.

export const plainMapCodec = createYamlCodec({ type: 'object' })

/** Leaves out placeholders such as `tls: []`, which have no effect. */
export function pickShownDefaults(setting: ChartSetting): JsonObject {
  if (setting.hasFixedKeys) return {}
  const entries = Object.entries(asMap(setting.default))
  return Object.fromEntries(
    entries.filter(([, value]) => typeof value !== 'object' || Object.keys(value ?? {}).length > 0),
  )
}

export function createMergedMapCodec(defaults: JsonObject): ControlCodec<string> {
  const removeDefaults = z.transform((value: Json | undefined) => {
    if (!isObject(value)) return value
    const overrides = minimiseOverrides(defaults, value)
    return Object.keys(overrides).length > 0 ? overrides : undefined
  })
  return {
    toContent: (value) =>
      plainMapCodec.toContent(isObject(value) ? mergeValuesInOrder([defaults, value]) : value),
    contentParser: z.pipe(plainMapCodec.contentParser, removeDefaults),
  }
}

/** Lists the outermost keys of the defaults that a map lacks (`undefined`) or removes (`null`). */
export function listDefaultPaths(
  defaults: JsonObject,
  map: Json | undefined,
  state: null | undefined,
): readonly Path[] {
  if (!isObject(map)) return []
  return Object.entries(defaults).flatMap(([key, defaultValue]) => {
    const value = getAtPath(map, [key])
    if (value === state) return [[key]]
    return listDefaultPaths(asMap(defaultValue), value, state).map((path) => [key, ...path])
  })
}

/** Compares the texts and not their values, because half-typed YAML has none. */
export function losesDefaultKey(defaults: JsonObject, oldText: string, newText: string): boolean {
  return Object.entries(defaults).some(
    ([key, value]) =>
      newText.split(key).length < oldText.split(key).length ||
      losesDefaultKey(asMap(value), oldText, newText),
  )
}
