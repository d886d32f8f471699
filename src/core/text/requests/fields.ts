import * as z from 'zod/mini'
import { isObject, type JsonObject, type Path } from '../json.ts'
import { formatPath } from '../values/tree.ts'
import { readValues } from '../values/yaml.ts'

// Building blocks for the zod schemas of JSON requests, such as the lines of a batch. Each schema has an
// expectation such as "a string", which completes the error message "release.name must be ...".

/** The schema of a request or of one of its fields. */
export type RequestSchema<Value = unknown> = z.ZodMiniType<Value>

/** The type of a parsed value, after defaults are added. */
export type SchemaOutput<Type extends RequestSchema> = z.output<Type>

export type ParsedRequest<Request> =
  | { readonly ok: true; readonly request: Request }
  | { readonly ok: false; readonly message: string; readonly path: Path }

/** Checks a request and adds defaults. Unknown fields are ignored. */
export function parseWithSchema<Request>(
  schema: RequestSchema<Request>,
  input: JsonObject,
): ParsedRequest<Request> {
  const result = schema.safeParse(input)
  if (result.success) return { ok: true, request: result.data }
  const [issue] = result.error.issues
  const path = issue?.path.map(String) ?? []
  return { ok: false, message: `${formatPath(path)} must be ${issue?.message}.`, path }
}

/** Accepts any request. Use it if the handler checks the request itself. */
export const uncheckedObjectSchema = z.custom<JsonObject>()

export const stringSchema = z.string('a string')
export const chartVersionSchema = z.string('a chart version such as 0.36')
export const booleanSchema = z.boolean('true or false')

/** Accepts the strings that pass `isValid`. `format` describes them in the error message. */
export const createStringFormatSchema = (format: string, isValid: (input: string) => boolean) =>
  z.custom<string>((input) => typeof input === 'string' && isValid(input), format)

export function createCountSchema(max: number) {
  const expectation = `a whole number from 0 to ${max}`
  return z.int(expectation).check(z.minimum(0, expectation), z.maximum(max, expectation))
}

export const createEnumSchema = <const Words extends readonly string[]>(words: Words) =>
  z.enum(words, `one of ${words.join(', ')}`)

/** By default, the message names the first field, which should be the most important one. */
export const createObjectSchema = <Fields extends z.core.$ZodLooseShape>(
  fields: Fields,
  expectation = `an object with fields such as ${Object.keys(fields)[0]}`,
) => z.object(fields, expectation)

/** Makes a field optional: it gets `defaultValue` if it is missing or null. */
export function withDefaultValue<Type extends z.ZodMiniType>(schema: Type, defaultValue: z.input<Type>) {
  // The default is parsed once, when the first request needs it.
  let parsedDefault: z.output<Type> | undefined
  return z.pipe(
    z.nullish(schema),
    z.transform((input) => {
      if (input !== null && input !== undefined) return input
      parsedDefault ??= z.parse(schema, defaultValue)
      return parsedDefault
    }),
  )
}

/** Makes a field optional: it is null if it is missing. */
export const withDefaultNull = <Type extends z.ZodMiniType>(schema: Type) =>
  z.pipe(
    z.nullish(schema),
    z.transform((input) => input ?? null),
  )

/** Accepts Helm values as an object, or as the text of a values file. */
export const valuesInputSchema = z.custom<string | JsonObject>(
  (input) => typeof input === 'string' || isObject(input),
  'a string or an object',
)

export const parseValuesInput = (
  input: SchemaOutput<typeof valuesInputSchema>,
): ReturnType<typeof readValues> =>
  typeof input === 'string' ? readValues(input) : { ok: true, values: input }
