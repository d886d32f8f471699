import * as z from 'zod/mini'
import type { Json, ChartSetting } from '../../../core/index.ts'

// A codec converts between the value of a setting and the content of its form control, such as a text or the
// state of a switch. This file has the codecs for controls that cannot hold invalid content.

/** In both directions, the value `undefined` means that the setting is unset. */
export interface ControlCodec<Content> {
  readonly toContent: (value: Json | undefined) => Content
  /** Validates the content of the control, and converts it back to a value. */
  readonly contentParser: z.ZodMiniType<Json | undefined, Content>
}

/** Creates the codec for a switch. While the setting is unset, the switch shows the default. */
export function createSwitchCodec(defaultValue: Json | undefined): ControlCodec<boolean> {
  return {
    toContent: (value = defaultValue) => value === true,
    contentParser: z.boolean(),
  }
}

/**
 * Creates the codec for a control that selects one option. While the setting is unset, it shows the default.
 */
export function createOptionCodec({
  type,
  default: defaultValue,
}: Pick<ChartSetting, 'type' | 'default'>): ControlCodec<string> {
  return {
    toContent: (value = defaultValue) => formatInputText(value),
    contentParser: z.transform((option: string) => parseOption(option, type)),
  }
}

/** Turns the options `true` and `false` into booleans, if the setting accepts those. */
function parseOption(option: string, type: ChartSetting['type']): Json {
  const acceptsBoolean = type === 'boolean' || type === 'string|boolean'
  if (acceptsBoolean && option === 'true') return true
  if (acceptsBoolean && option === 'false') return false
  return option
}

/**
 * Creates the codec for a list of checkboxes, whose content is the checked options. While the setting is
 * unset or null, it shows the default.
 */
export function createCheckboxListCodec(defaultValue: Json | undefined): ControlCodec<readonly string[]> {
  return {
    toContent: (value) => {
      const list = value ?? defaultValue
      return Array.isArray(list) ? list.map((item) => formatInputText(item)) : []
    },
    contentParser: z.array(z.string()),
  }
}

/**
 * Formats a scalar for an input; empty if unset or null. Lists and maps, which do not fit a text field, are
 * shown as JSON.
 */
export function formatInputText(value: Json | undefined): string {
  if (value === undefined || value === null) return ''
  return typeof value === 'object' ? JSON.stringify(value) : String(value)
}
