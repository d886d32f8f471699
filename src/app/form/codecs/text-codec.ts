import * as z from 'zod/mini'
import {
  type Json,
  type ChartSetting,
  isAcceptedBySchemaPattern,
  parsersByFormat,
  type FormatName,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { type ControlCodec, formatInputText } from './codecs.ts'

// Converts between the value of a setting and the text in its input, and validates that text. The rules come
// from the chart's JSON Schema, and from our own formats, such as `quantity` or `port`.

/**
 * Describes what a text field edits: a whole setting, or only a part of its value, such as one flag in a
 * list.
 */
interface TextConstraints extends Pick<ChartSetting, 'type' | 'pattern' | 'minLength'> {
  /** The path, if the field edits a whole setting. */
  readonly path?: ChartSetting['path']
  /** The name of the part, if the field edits only that: `--max-requests-inflight`. */
  readonly partName?: string
  /** Validates a part that has no format. It returns the error message, or null. */
  readonly findValidationError?: (text: string) => string | null
}

type TextCheck = z.core.$ZodCheck<string>

/** Matches a size as people write it: `50 GB`, `1.5g`. */
const informalSizePattern = /^(?<amount>\d+(?:\.\d+)?) *(?<unitPrefix>[KMGT])i?B?$/i

/** Matches an amount of CPU as people write it: `2 cores`, `4 vCPU`, `500 m`. */
const informalCpuPattern = /^(?<amount>\d+(?:\.\d+)?) *(?:(?<milliUnit>m|millicores?)|cores?|v?cpus?)$/i

const wholeNumberPattern = /^\d+$/

/**
 * Creates the codec for a text or number. Empty input unsets the value. Surrounding spaces are ignored,
 * except in a string without a format.
 */
export function createTextCodec(
  constraints: TextConstraints,
  format: FormatName | undefined,
): ControlCodec<string> {
  const shouldTrim = format !== undefined || constraints.type !== 'string'
  const emptyToUndefined = z.transform((content: string) => {
    const text = shouldTrim ? content.trim() : content
    return text === '' ? undefined : text
  })
  const validTextSchema = z.string().check(...listChecks(constraints, format))
  const valueSchema = z.pipe(validTextSchema, createTypeConversion(constraints, format))
  // The value is optional, so empty input skips all checks.
  return { toContent: formatInputText, contentParser: z.pipe(emptyToUndefined, z.optional(valueSchema)) }
}

function listChecks(constraints: TextConstraints, format: FormatName | undefined): readonly TextCheck[] {
  const { minLength, pattern, findValidationError } = constraints
  const checks: TextCheck[] = []
  if (format)
    checks.push(format === 'quantity' ? createQuantityCheck(constraints) : createFormatCheck(format))
  if (minLength) {
    checks.push(z.minLength(minLength, { error: () => t`This must have at least ${minLength} characters.` }))
  }
  if (pattern) {
    checks.push(
      createCheck((text) =>
        isAcceptedBySchemaPattern(pattern, text) ? null : t`This must match ${pattern}.`,
      ),
    )
  }
  if (findValidationError) checks.push(createCheck(findValidationError))
  return checks
}

/** Turns a function that returns an error message, or null, into a zod check. */
function createCheck(findError: (text: string) => string | null): TextCheck {
  return z.refine<string>((text) => findError(text) === null, {
    error: ({ input }) => findError(String(input)),
  })
}

function createFormatCheck(format: FormatName): TextCheck {
  return createCheck((text) => {
    const result = parsersByFormat[format](text)
    return result.ok ? null : result.reason
  })
}

/**
 * Creates a check that rejects an invalid Kubernetes quantity, with an example that fits the field. If it
 * can, it suggests what the user meant. The form reads that suggestion from the `params` of the zod issue,
 * which `createCheck` cannot set.
 */
function createQuantityCheck({ partName, path }: TextConstraints): TextCheck {
  const resourceName = partName ?? path?.at(-1) ?? ''
  const isCpu = resourceName.endsWith('cpu')
  const exampleSize = resourceName.endsWith('memory') ? '512Mi' : '10Gi'
  return z.check<string>(({ value: input, issues }) => {
    if (parsersByFormat.quantity(input).ok) return
    const hint = isCpu
      ? t`Enter cores or millicores, such as 2 or 500m.`
      : t`Enter a size, such as ${exampleSize}.`
    const suggestion = isCpu ? suggestCpuQuantity(input) : suggestSizeQuantity(input)
    const message = suggestion ? `${hint} ${t`Did you mean ${suggestion}?`}` : hint
    issues.push({ code: 'custom', message, input, params: { suggestion } })
  })
}

/** Returns `50Gi` for `50 GB`. */
function suggestSizeQuantity(text: string): string | undefined {
  const { amount, unitPrefix } = informalSizePattern.exec(text)?.groups ?? {}
  if (unitPrefix === undefined) return undefined
  return `${amount}${unitPrefix.toUpperCase()}i`
}

/** Returns `2` for `2 cores`, and `500m` for `500 m`. */
function suggestCpuQuantity(text: string): string | undefined {
  const { amount, milliUnit } = informalCpuPattern.exec(text)?.groups ?? {}
  return milliUnit ? `${amount}m` : amount
}

/**
 * Creates the schema that converts a valid text to the type of the setting: a number, or else the text
 * itself.
 */
function createTypeConversion(
  { type }: TextConstraints,
  format: FormatName | undefined,
): z.ZodMiniType<Json, string> {
  const textToNumber = z.transform((text: string) => Number(text))
  if (type === 'integer') return z.pipe(textToNumber, z.int({ error: () => t`This must be a whole number.` }))
  if (type === 'number') return z.pipe(textToNumber, z.number({ error: () => t`This must be a number.` }))
  // If neither a type nor a format is prescribed, whole numbers become numbers, as in YAML
  // (`maxUnavailable: 1`).
  const isUntyped = type === 'any' && !format
  return z.transform((text: string) => (isUntyped && wholeNumberPattern.test(text) ? Number(text) : text))
}
