// This import configures zod for the content security policy of the page.
import '../loading/zod-config.ts'
import * as z from 'zod/mini'
import type { Json, Parsed, Path } from '../../../core/index.ts'
import type { Action } from '../../../wizard/actions/action.ts'
import type { WizardState } from '../state/store.ts'

// Defines `FormField`, which links an input to a value in the config, and helpers that validate its text with
// zod.

/** `Content` is what the control holds, usually a text. `Value` is what the config stores for it. */
export interface FormField<Content = string, Value extends Json | undefined = Json | undefined> {
  /** A unique name. It must have no dots, because react-hook-form reads those as a path. */
  readonly name: string
  readonly title: () => string
  /**
   * The ID of the step that has the field. Invalid text in such a field is listed among the page's "values to
   * correct". A field in a dialog has no step, and is not listed.
   */
  readonly step?: string
  /** The setting that the field edits, if it edits one of the values. */
  readonly path?: Path
  /** Whether its step has the field in this configuration. */
  readonly isShown?: (state: WizardState) => boolean
  /** Checks what is typed, and converts it to the value. */
  readonly schema: z.ZodMiniType<Value, Content>
  /** Reads the current value from the config. */
  readonly read: (state: WizardState) => Json | undefined
  /** Returns the action that stores a value in the config; null if there is nothing to do. */
  readonly write: (value: Value) => Action | null
  /** Returns the action that stores a suggested text, such as `50Gi` in place of the invalid `50 GB`. */
  readonly writeSuggestion?: (text: string) => Action
  /**
   * Each valid keystroke is stored, so typing `50 GB` stores `50` on the way. Once the text is invalid, this
   * returns the action that takes such a partial value back.
   */
  readonly undoPartialValue?: () => Action | null
}

/** Wraps one of our parsers, which the rules and the command line share, in a zod schema. */
export const createParserSchema = <Value, Content = string>(
  parse: (content: Content) => Parsed<Value> & { readonly line?: number },
) =>
  z.transform((content: Content, { issues }): Value => {
    const parsed = parse(content)
    if (parsed.ok) return parsed.value
    issues.push({ code: 'custom', message: parsed.reason, input: content, params: { line: parsed.line } })
    // zod ignores the result once there is an issue.
    // oxlint-disable-next-line typescript/no-unsafe-never
    return z.NEVER
  })

export const findFirstIssue = (schema: z.ZodMiniType, content: unknown) =>
  schema.safeParse(content).error?.issues[0]

/** Returns the valid text that an issue proposes in place of the typed one. */
export function readSuggestion(issue: z.core.$ZodIssue | undefined): string | undefined {
  const suggestion: unknown = issue?.code === 'custom' ? issue.params?.['suggestion'] : undefined
  return typeof suggestion === 'string' ? suggestion : undefined
}

/**
 * Returns the react-hook-form rules that validate with a schema. For that library, a string is an error
 * message, and both true and undefined mean valid.
 */
export const buildValidationRules = (schema: z.ZodMiniType) => ({
  validate: (content: unknown): true | string | undefined => {
    // The form holds null for a field until the user types in it.
    const isNothingTyped = content === null
    if (isNothingTyped) return true
    return findFirstIssue(schema, content)?.message
  },
})
