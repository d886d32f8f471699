import * as z from 'zod/mini'
import {
  type Json,
  type ChartSetting,
  fitsPattern,
  formatValidators,
  type FormatName,
  getAtPath,
} from '../../core/index.ts'
import { t, translate } from '../../i18n/index.ts'
import type { StepEntry, FieldEntry } from '../../wizard/form/step.ts'
import { describeEntryCount, formatQuantityWithSpace } from '../../wizard/form/words.ts'
import type { WizardState } from '../base/state/store.ts'
import { messages } from './messages.ts'
import { isEntryShown } from './shown.ts'

// A codec converts between the value of a setting and the content of its form control. `write` formats the
// value, and the zod `schema` validates and parses the content.

/**
 * Formats a scalar for an input; empty if unset or null. Lists and maps, which do not fit a text field, are
 * shown as JSON.
 */
export function formatInputText(value: Json | undefined): string {
  if (value === undefined || value === null) return ''
  return typeof value === 'object' ? JSON.stringify(value) : String(value)
}

/** Codec for a choice of values. An unset value shows the default. */
export const createChoiceCodec = ({
  type,
  default: fallback,
}: Pick<ChartSetting, 'type' | 'default'>): ControlCodec<string> => ({
  write: (value) => formatInputText(value === undefined ? fallback : value),
  schema: z.transform((text: string) => parseChoice(text, type)),
})

function parseChoice(text: string, type: ChartSetting['type']): Json {
  const takesBoolean = type === 'boolean' || type === 'string|boolean'
  return takesBoolean && (text === 'true' || text === 'false') ? text === 'true' : text
}

export interface ControlCodec<Content> {
  /** Undefined means that the setting is unset. */
  readonly write: (value: Json | undefined) => Content
  readonly schema: z.ZodMiniType<Json | undefined, Content>
}

/** Codec for a list of options. An unset value shows the default. */
export const createListCodec = (fallback: Json | undefined): ControlCodec<readonly string[]> => ({
  write: (value) => {
    const list = value ?? fallback
    return Array.isArray(list) ? list.map((item) => formatInputText(item)) : []
  },
  schema: z.array(z.string()),
})

/** Codec for a switch. An unset value shows the default. */
export const createSwitchCodec = (fallback: Json | undefined): ControlCodec<boolean> => ({
  write: (value) => (value === undefined ? fallback : value) === true,
  schema: z.boolean(),
})

interface Constraints extends Pick<ChartSetting, 'type' | 'pattern' | 'minLength'> {
  /** The setting, or the name of its part. */
  readonly path?: ChartSetting['path']
  readonly partName?: string
  /**
   * Custom validation for a field that edits a part of a value and has no format. Returns the error message,
   * or null.
   */
  readonly findValidationError?: (text: string) => string | null
}

/** Turns a function that returns an error message, or null, into a zod check. */
const createCheck = (rejection: (text: string) => string | null) =>
  z.refine<string>((text) => rejection(text) === null, { error: ({ input }) => rejection(String(input)) })

/** Yields the checks that our format and the chart's JSON Schema require of a text. */
function* listChecks(constraints: Constraints, format: FormatName | undefined) {
  const { minLength, pattern, findValidationError } = constraints
  if (format === 'quantity') yield checkQuantity(constraints)
  else if (format)
    yield createCheck((text) => {
      const parsed = formatValidators[format](text)
      return parsed.ok ? null : parsed.reason
    })
  if (minLength)
    yield z.minLength(minLength, { error: () => t`This must have at least ${minLength} characters.` })
  if (pattern)
    yield createCheck((text) => (fitsPattern(pattern, text) ? null : t`This must match ${pattern}.`))
  if (findValidationError) yield createCheck(findValidationError)
}

/** Rejects an invalid quantity with an example that fits the field: cores, memory or a disk. */
const checkQuantity = ({ partName, path }: Constraints) =>
  z.check<string>(({ value: input, issues }) => {
    if (formatValidators.quantity(input).ok) return
    const key = String(partName ?? path?.at(-1))
    const isCpu = key.endsWith('cpu')
    const hint = isCpu
      ? t`Enter cores or millicores, such as 2 or 500m.`
      : t`Enter a size, such as ${key.endsWith('memory') ? '512Mi' : '10Gi'}.`
    const suggestion = isCpu ? suggestCores(input) : suggestSize(input)
    const message = suggestion ? `${hint} ${t`Did you mean ${suggestion}?`}` : hint
    issues.push({ code: 'custom', message, input, params: { suggestion } })
  })

/** `50Gi` for `50 GB`. */
function suggestSize(text: string): string | undefined {
  const [, amount, unit] = /^(\d+(?:\.\d+)?) *([KMGT])i?B?$/i.exec(text) ?? []
  return unit && `${amount}${unit.toUpperCase()}i`
}

/** `2` for `2 cores`, and `500m` for `500 m`. */
function suggestCores(text: string): string | undefined {
  const [, amount, milli] = /^(\d+(?:\.\d+)?) *(?:(m|millicores?)|cores?|v?cpus?)$/i.exec(text) ?? []
  return milli ? `${amount}m` : amount
}

/**
 * If the schema allows any type and no format is checked, whole numbers become numbers, as in YAML
 * (`maxUnavailable: 1`).
 */
function createTypeSchema(
  { type }: Constraints,
  format: FormatName | undefined,
): z.ZodMiniType<Json, string> {
  const number = z.transform((text: string) => Number(text))
  if (type === 'integer') return z.pipe(number, z.int({ error: () => t`This must be a whole number.` }))
  if (type === 'number') return z.pipe(number, z.number({ error: () => t`This must be a number.` }))
  return z.transform((text: string) =>
    type === 'any' && !format && /^\d+$/.test(text) ? Number(text) : text,
  )
}

/**
 * Codec for text and numbers. Empty input unsets the value. Surrounding spaces are ignored if the field
 * expects a number or a format.
 */
export function createTextCodec(
  constraints: Constraints,
  format: FormatName | undefined,
): ControlCodec<string> {
  const trims = format !== undefined || constraints.type !== 'string'
  // Empty text becomes undefined, which skips the checks.
  const text = z.transform((content: string) => (trims ? content.trim() : content) || undefined)
  const value = z.pipe(
    z.string().check(...listChecks(constraints, format)),
    createTypeSchema(constraints, format),
  )
  return { write: formatInputText, schema: z.pipe(text, z.optional(value)) }
}

const optionLabels: Readonly<Record<string, () => string>> = {
  auto: messages.auto,
  true: messages.on,
  false: messages.off,
}

export function formatOptionLabel(option: string, { optionLabels: names }: FieldEntry): string {
  const name = names?.[option]
  if (name !== undefined) return translate(name)
  if (optionLabels[option]) return optionLabels[option]()
  return option === '' ? messages.notSet() : option
}

/** The value of an entry in a few words; empty if it is hidden. */
export function summariseEntry(entry: StepEntry, state: WizardState): string {
  if (!isEntryShown(entry, state)) return ''
  if ('questionId' in entry) {
    const answer = entry.read(state)
    return entry.answers(state).find(({ value }) => value === answer)?.title ?? t`custom rules`
  }
  const value = getAtPath(state.view.effective, entry.path.split('.'))
  if (typeof value === 'object' && value !== null) return describeEntryCount(value)
  if (entry.options) return formatOptionLabel(String(value ?? ''), entry)
  if (typeof value === 'boolean') return value ? t`yes` : t`no`
  if (value === undefined || value === null || value === '') return t`none`
  return entry.format === 'quantity' ? formatQuantityWithSpace(value) : String(value)
}
