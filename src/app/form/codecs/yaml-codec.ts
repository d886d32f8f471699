import * as z from 'zod/mini'
import { type ChartSetting, dumpYamlFragment, isObject, type Json, parseYaml } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { createParserSchema } from '../../base/form/field.ts'
import type { ControlCodec } from './codecs.ts'

// Converts between the value of a setting and the YAML text in its text area, and checks that the value has
// the expected type.

/** A wrong type concerns the whole text, so each message points to line 1. */
const schemasByType: Readonly<Partial<Record<ChartSetting['type'], z.ZodMiniType<Json, Json>>>> = {
  array: z.array(z.any(), { error: () => t`Line 1: this must be a list. Start each entry with "- ".` }),
  object: z.custom<Json>(isObject, {
    error: () => t`Line 1: this must be a map of settings: "key: value".`,
  }),
  string: z.string({ error: () => t`Line 1: this must be a string. Put it in quotes.` }),
  integer: z.int({ error: () => t`Line 1: this must be a whole number.` }),
  boolean: z.boolean({ error: () => t`Line 1: this must be true or false.` }),
}

/** Matches a text that is just YAML's null: `null` or `~`. */
const explicitNullPattern = /^\s*(null|~)\s*$/

const yamlParser = createParserSchema<Json | undefined>((text) => {
  const parseResult = parseYaml(text)
  if (!parseResult.ok) return { ...parseResult, reason: parseResult.message }
  // An explicit null deletes the chart default, as in Helm.
  if (explicitNullPattern.test(text)) return { ok: true, value: parseResult.value ?? null }
  // Empty text, or only comments, parses as null too, but unsets the value.
  return { ok: true, value: parseResult.value ?? undefined }
})

export function createYamlCodec({ type }: Pick<ChartSetting, 'type'>): ControlCodec<string> {
  const typeSchema = schemasByType[type]
  return {
    toContent: (value) => (value === undefined ? '' : dumpYamlFragment(value)),
    contentParser: typeSchema ? z.pipe(yamlParser, z.nullish(typeSchema)) : yamlParser,
  }
}
