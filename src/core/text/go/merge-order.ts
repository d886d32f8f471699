import { EVENT_ALIAS, EVENT_MAPPING, EVENT_POP, EVENT_SCALAR, type Event } from 'js-yaml'

// If a YAML map has several merge keys (`<<`) that set the same key, Go takes the value from the last one,
// but js-yaml from the first. This file reorders the parser's events so that js-yaml gets Go's result.

const twoMergeKeysPattern = /<<.*<</s

/** A position in the events of a text. Each `take…` function moves it past the events that it returns. */
interface EventCursor {
  readonly text: string
  readonly events: readonly Event[]
  index: number
}

/**
 * Reverses neighbouring merge entries: `{ <<: *a, <<: *b, c: 1 }` is read as `{ <<: *b, <<: *a, c: 1 }`. The
 * events must be complete: each list, map and document is followed by its children and a closing `EVENT_POP`.
 */
export function reorderMergeKeys(text: string, events: readonly Event[]): Event[] {
  if (!twoMergeKeysPattern.test(text)) return [...events]
  const cursor: EventCursor = { text, events, index: 0 }
  const orderedEvents: Event[] = []
  while (cursor.index < events.length) orderedEvents.push(...takeNode(cursor))
  return orderedEvents
}

/** Returns the events of the next scalar, alias, list, map or document, including those of its children. */
function takeNode(cursor: EventCursor): readonly Event[] {
  const firstEvent = takeEvent(cursor)
  if (!firstEvent) return []
  if (firstEvent.type === EVENT_SCALAR || firstEvent.type === EVENT_ALIAS) return [firstEvent]
  const childEvents = firstEvent.type === EVENT_MAPPING ? takeMapEntries(cursor) : takeItems(cursor)
  const closingEvent = takeEvent(cursor)
  return closingEvent ? [firstEvent, ...childEvents, closingEvent] : [firstEvent, ...childEvents]
}

function takeItems(cursor: EventCursor): readonly Event[] {
  const itemEvents: Event[] = []
  while (hasNextChild(cursor)) itemEvents.push(...takeNode(cursor))
  return itemEvents
}

function takeMapEntries(cursor: EventCursor): readonly Event[] {
  const entryEvents: Event[] = []
  // These are the merge entries since the last ordinary key, in their new order.
  let pendingMerges: (readonly Event[])[] = []
  while (hasNextChild(cursor)) {
    const key = takeNode(cursor)
    const entry = [...key, ...takeNode(cursor)]
    if (!isMergeKey(cursor.text, key)) {
      entryEvents.push(...pendingMerges.flat(), ...entry)
      pendingMerges = []
    } else if (entry.some(definesAnchor)) {
      // An entry with an anchor is not moved to the front, because an alias in another merge may refer to it.
      pendingMerges.push(entry)
    } else {
      // Putting each entry at the front reverses their order.
      pendingMerges.unshift(entry)
    }
  }
  return [...entryEvents, ...pendingMerges.flat()]
}

function takeEvent(cursor: EventCursor): Event | undefined {
  return cursor.events[cursor.index++]
}

function hasNextChild({ events, index }: EventCursor): boolean {
  return index < events.length && events[index]?.type !== EVENT_POP
}

function isMergeKey(text: string, [keyEvent]: readonly Event[]): boolean {
  return keyEvent?.type === EVENT_SCALAR && text.slice(keyEvent.valueStart, keyEvent.valueEnd) === '<<'
}

function definesAnchor(event: Event): boolean {
  // An alias has the offsets of an anchor name as well, but only refers to it.
  if (event.type === EVENT_ALIAS) return false
  return 'anchorStart' in event && event.anchorStart >= 0
}
