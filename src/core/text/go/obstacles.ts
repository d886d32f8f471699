import { EVENT_SCALAR, type Event, SCALAR_STYLE } from 'js-yaml'
import { findMisplacedTabs } from './misplaced-tabs.ts'

// Helm reads YAML with Go's parser, which is stricter than ours (js-yaml). This file finds the places where
// the two disagree, called obstacles, and suggests a replacement for each. The rules come from scannerc.go
// and readerc.go of go-yaml v2.

/** A place that Go's YAML parser rejects or reads differently, although ours accepts it. */
export interface Obstacle {
  readonly kind: 'tab' | 'escape' | 'surrogate' | 'anchor' | 'control' | 'directive'
  readonly start: number
  readonly end: number
  /** A replacement that both parsers read in the same way; null if there is none. */
  readonly replacement: string | null
}

const tabOrControlCharacter = /[\t\u007f-\u009f\ufffe\uffff]/
const escapedSlash = /\\\//
const escapedSurrogateStart = /\\u[dD][89a-fA-F]/
const anchorWithInvalidCharacter = /&[\w-]*[^\w\s,\]}-]/
const directiveStart = /^%(?:YAML|TAG)\b/m
/** A text without any of these has no obstacle, so it need not be parsed. */
const possibleObstaclePatterns = [
  tabOrControlCharacter,
  escapedSlash,
  escapedSurrogateStart,
  anchorWithInvalidCharacter,
  directiveStart,
]

/** Matches a control character other than U+0085, which Go accepts, or a line such as `%YAML 1.2`. */
const controlOrDirectivePattern = /[\u007f-\u0084\u0086-\u009f\ufffe\uffff]|^%(?:YAML|TAG)\b.*/gm

/**
 * Matches a pair of surrogates (`\ud83d\ude00`, as JSON writes an emoji), half of a pair, or the first two
 * characters of any other escape.
 */
const escapePattern =
  /\\u(?<high>[dD][89abAB]\w\w)\\u(?<low>[dD][c-fC-F]\w\w)|\\u(?<unpaired>[dD][89a-fA-F]\w\w)|\\./gs

/** Go allows only letters, digits, `-` and `_` in the name of an anchor. */
const invalidAnchorCharacterPattern = /[^\w-]/g

/** Finds the obstacles in a text that js-yaml can read, in the order of the text. */
export function findYamlObstacles(
  text: string,
  parseEvents: (text: string) => readonly Event[],
): readonly Obstacle[] {
  if (!possibleObstaclePatterns.some((pattern) => pattern.test(text))) return []
  const events = parseEvents(text)
  return [
    ...findControlsAndDirectives(text),
    ...findTabObstacles(text, events),
    ...findInvalidEscapes(text, events),
    ...findInvalidAnchors(text, events),
  ].toSorted((a, b) => a.start - b.start)
}

function findControlsAndDirectives(text: string): readonly Obstacle[] {
  return Array.from(text.matchAll(controlOrDirectivePattern), (match): Obstacle => {
    const [matchedText] = match
    const kind = matchedText.startsWith('%') ? 'directive' : 'control'
    return { kind, start: match.index, end: match.index + matchedText.length, replacement: '' }
  })
}

function findTabObstacles(text: string, events: readonly Event[]): readonly Obstacle[] {
  return findMisplacedTabs(text, events).map(({ offset, canBecomeSpace }) => ({
    kind: 'tab',
    start: offset,
    end: offset + 1,
    replacement: canBecomeSpace ? ' ' : null,
  }))
}

/** Finds `\/` and escaped surrogates in double-quoted strings. */
function findInvalidEscapes(text: string, events: readonly Event[]): readonly Obstacle[] {
  const obstacles: Obstacle[] = []
  for (const event of events) {
    if (event.type !== EVENT_SCALAR || event.style !== SCALAR_STYLE.DOUBLE_QUOTED) continue
    const content = text.slice(event.valueStart, event.valueEnd)
    for (const match of content.matchAll(escapePattern)) {
      const obstacle = checkEscape(match, event.valueStart + match.index)
      if (obstacle) obstacles.push(obstacle)
    }
  }
  return obstacles
}

/** Returns the obstacle for a match of `escapePattern`, or null if Go accepts the escape. */
function checkEscape(match: RegExpExecArray, start: number): Obstacle | null {
  const [escape] = match
  const end = start + escape.length
  const { high, low, unpaired } = match.groups ?? {}
  if (high && low) {
    const character = String.fromCharCode(Number.parseInt(high, 16), Number.parseInt(low, 16))
    return { kind: 'surrogate', start, end, replacement: character }
  }
  if (unpaired) return { kind: 'surrogate', start, end, replacement: null }
  return escape === '\\/' ? { kind: 'escape', start, end, replacement: '/' } : null
}

/** Finds anchors and aliases with invalid names, and picks an unused name for each: `&a.b` becomes `&a-b`. */
function findInvalidAnchors(text: string, events: readonly Event[]): readonly Obstacle[] {
  const anchors = listAnchorsAndAliases(text, events)
  const usedNames = new Set(anchors.map(({ name }) => name))
  const newNamesByOldName = new Map<string, string>()
  const obstacles: Obstacle[] = []
  for (const { start, end, name } of anchors) {
    const validName = name.replaceAll(invalidAnchorCharacterPattern, '-')
    if (validName === name) continue
    // The suffix is only used if the valid name is taken: `a.b` then becomes `a-b-0`.
    const suffix = `-${newNamesByOldName.size}`
    const newName = newNamesByOldName.get(name) ?? appendUntilUnused(validName, suffix, usedNames)
    usedNames.add(newName)
    newNamesByOldName.set(name, newName)
    obstacles.push({ kind: 'anchor', start, end, replacement: newName })
  }
  return obstacles
}

interface AnchorName {
  readonly name: string
  readonly start: number
  readonly end: number
}

function listAnchorsAndAliases(text: string, events: readonly Event[]): readonly AnchorName[] {
  const anchors: AnchorName[] = []
  for (const event of events) {
    const hasAnchor = 'anchorStart' in event && event.anchorStart >= 0
    if (!hasAnchor) continue
    const { anchorStart: start, anchorEnd: end } = event
    anchors.push({ name: text.slice(start, end), start, end })
  }
  return anchors
}

function appendUntilUnused(name: string, suffix: string, usedNames: ReadonlySet<string>): string {
  let unusedName = name
  while (usedNames.has(unusedName)) unusedName += suffix
  return unusedName
}
