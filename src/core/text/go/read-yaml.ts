import {
  CHOMPING_MODE,
  constructFromEvents,
  type Event,
  EVENT_ID,
  SCALAR_STYLE,
  type ScalarEvent,
  YAMLException,
} from 'js-yaml'
import type { Json } from '../json.ts'
import { HelmError } from './helm-error.ts'
import { hasUnicodeBreaks, restoreUnicodeBreaks, replaceUnicodeBreaks } from './line-breaks.ts'
import { reorderMergeKeys } from './merge-order.ts'
import { readYamlEvents } from './yaml-events.ts'
import { explainNonJsonValue, helmYamlOptions } from './yaml-schema.ts'

// Reads YAML exactly as Helm does (go-yaml v2, then JSON). js-yaml parses the text into events, which are
// corrected wherever Go differs, and then builds the value from them.

interface ParsedYaml {
  readonly events: readonly Event[]
  /** The text that the offsets in the events refer to. */
  readonly source: string
}

/**
 * Reads the first document of a YAML text like Helm's manifest parser. An empty text is null.
 * @throws HelmError if the text is not valid YAML or cannot be converted to JSON
 */
export function fromYaml(text: string): Json {
  const value = loadFirstDocument(text)
  const errorMessage = explainNonJsonValue(value)
  if (errorMessage) throw new HelmError('manifest', errorMessage)
  return value
}

function loadFirstDocument(text: string): Json {
  try {
    const { events, source } = parseWithGoLineBreaks(text)
    const orderedEvents = reorderMergeKeys(source, events)
    const [firstDocument = null] = constructFromEvents(orderedEvents, { ...helmYamlOptions, source })
    return firstDocument as Json
  } catch (error) {
    // The line and column are omitted. The text is usually the output of a template, which the user does not
    // see.
    if (error instanceof YAMLException) throw new HelmError('manifest', error.reason)
    throw error
  }
}

/** Parses a text in which U+0085, U+2028 and U+2029 end a line, as they do for Go but not for js-yaml. */
function parseWithGoLineBreaks(text: string): ParsedYaml {
  if (!hasUnicodeBreaks(text)) return { events: parseToEvents(text), source: text }
  const eventsWithNewlines = parseToEvents(replaceUnicodeBreaks(text))
  return restoreUnicodeBreaks(eventsWithNewlines, text)
}

function parseToEvents(text: string): readonly Event[] {
  // js-yaml adds a final newline to a block that lacks one, but Go does not. The mode `STRIP` prevents that.
  return readYamlEvents(text, helmYamlOptions).map((event) =>
    isBlockWithoutFinalNewline(event, text) ? { ...event, chomping: CHOMPING_MODE.STRIP } : event,
  )
}

/** Checks for a `|` or `>` block that runs to the end of a text which does not end with a newline. */
function isBlockWithoutFinalNewline(event: Event, text: string): event is ScalarEvent {
  if (event.type !== EVENT_ID.SCALAR) return false
  const isBlock = event.style === SCALAR_STYLE.LITERAL_BLOCK || event.style === SCALAR_STYLE.FOLDED_BLOCK
  return isBlock && event.valueEnd >= text.length && !text.endsWith('\n')
}
