import * as z from 'zod/mini'
import { type ChartSetting, dumpYamlFragment, isObject, type Json, parseYaml } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { createParserSchema } from '../base/form/field.ts'
import type { ControlCodec } from './codecs.ts'

// Converts between the value of a setting and the YAML text in its text area, and checks that the value has
// the expected type.

const typeSchemas: Readonly<Partial<Record<ChartSetting['type'], z.ZodMiniType<Json, Json>>>> = {
  array: z.array(z.any(), { error: () => t`Line 1: this must be a list. Start each entry with "- ".` }),
  object: z.custom<Json>(isObject, {
    error: () => t`Line 1: this must be a map of settings: "key: value".`,
  }),
  string: z.string({ error: () => t`Line 1: this must be a string. Put it in quotes.` }),
  integer: z.int({ error: () => t`Line 1: this must be a whole number.` }),
  boolean: z.boolean({ error: () => t`Line 1: this must be true or false.` }),
}

/** Matches a text that is just YAML's null: `null` or `~`. Empty text parses as null too. */
const explicitNullPattern = /^\s*(null|~)\s*$/

const yamlSchema = createParserSchema<Json | undefined>((text) => {
  const parsed = parseYaml(text)
  if (!parsed.ok) return { ...parsed, reason: parsed.message }
  return { ok: true, value: parsed.value ?? (explicitNullPattern.test(text) ? null : undefined) }
})

/** Empty text, or only comments, unsets the value; `null` deletes a default, as in Helm. */
export const createYamlCodec = ({ type }: Pick<ChartSetting, 'type'>): ControlCodec<string> => ({
  write: (value) => (value === undefined ? '' : dumpYamlFragment(value)),
  schema: typeSchemas[type] ? z.pipe(yamlSchema, z.nullish(typeSchemas[type])) : yamlSchema,
})
