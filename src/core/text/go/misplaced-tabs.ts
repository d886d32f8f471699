import {
  COLLECTION_STYLE,
  EVENT_ALIAS,
  EVENT_MAPPING,
  EVENT_POP,
  EVENT_SCALAR,
  EVENT_SEQUENCE,
  type Event,
  SCALAR_STYLE,
  type ScalarEvent,
} from 'js-yaml'

// Finds the tabs that Go's YAML parser rejects as indentation, although js-yaml accepts them. Go rejects a
// tab in three places:
// 1. Where a key could begin: at the start of a line, or after `-` or `?`. Within brackets, tabs are allowed.
// 2. After an unquoted scalar, in the indentation of the following lines. Go looks there for more text of
//    that scalar, so this rule replaces rule 1.
// 3. In the indentation of a block scalar, which is a text that starts with `|` or `>`.
//
// The rules follow `yaml_parser_scan_to_next_token` and `yaml_parser_scan_plain_scalar` in go-yaml v2.

interface MisplacedTab {
  readonly offset: number
  /** Whether a space in its place leaves the meaning of the text unchanged. */
  readonly canBecomeSpace: boolean
}

/** A document, map or list that has begun and not yet ended. */
interface EnclosingNode {
  /**
   * The column at which a map or list starts. It is null for a document, and for a map or list in brackets.
   */
  readonly column: number | null
}

/** Matches each line of a text. */
const linePattern = /^(?<leadingSpaces> *).*/gm
/** Matches the spaces and tabs after each line break. */
const indentationPattern = /(?<=[\r\n])[ \t]+/g

/** Finds the misplaced tabs in a text. `events` are the result of parsing the text with js-yaml. */
export function findMisplacedTabs(text: string, events: readonly Event[]): readonly MisplacedTab[] {
  const scanner = new TabScanner(text)
  const enclosingNodes: EnclosingNode[] = []
  for (const event of events) {
    if (event.type === EVENT_SCALAR) scanner.scanThroughScalar(event, getMinIndent(enclosingNodes))
    else if (event.type === EVENT_ALIAS) scanner.scanThroughAlias(event.anchorStart, event.anchorEnd)
    else if (event.type === EVENT_POP) enclosingNodes.pop()
    else enclosingNodes.push(toEnclosingNode(text, event))
  }
  scanner.scanBetweenValues(text.length)
  return scanner.misplacedTabs
}

/** Converts the event with which a document, map or list begins. */
function toEnclosingNode(text: string, event: Event): EnclosingNode {
  const isCollection = event.type === EVENT_MAPPING || event.type === EVENT_SEQUENCE
  const isIndentedCollection = isCollection && event.style === COLLECTION_STYLE.BLOCK
  if (!isIndentedCollection) return { column: null }
  const lineStart = text.lastIndexOf('\n', event.start - 1) + 1
  return { column: event.start - lineStart }
}

/**
 * Returns the indentation that the lines of a value need: one more than the innermost map or list without
 * brackets.
 */
function getMinIndent(enclosingNodes: readonly EnclosingNode[]): number {
  const parentColumn = enclosingNodes.findLast(({ column }) => column !== null)?.column ?? null
  return parentColumn === null ? 0 : parentColumn + 1
}

/** Moves through a text from one value to the next, and collects the misplaced tabs on the way. */
class TabScanner {
  readonly misplacedTabs: MisplacedTab[] = []
  private readonly text: string
  private offset = 0
  /** The number of `[` and `{` that are open at `offset`. */
  private bracketDepth = 0
  /** Whether a key could begin at `offset`. */
  private canKeyBegin = true
  /** The value that was scanned last, if it is an unquoted scalar. */
  private lastUnquotedScalar: { readonly minIndent: number } | null = null

  constructor(text: string) {
    this.text = text
  }

  scanThroughAlias(start: number, end: number): void {
    this.scanBetweenValues(start)
    this.offset = end
    this.canKeyBegin = false
    this.lastUnquotedScalar = null
  }

  scanThroughScalar({ style, valueStart, valueEnd }: ScalarEvent, minIndent: number): void {
    // An empty value has no place in the text.
    if (valueStart < 0) return
    this.scanBetweenValues(valueStart)
    const isBlockScalar = style === SCALAR_STYLE.LITERAL_BLOCK || style === SCALAR_STYLE.FOLDED_BLOCK
    const isUnquoted = style === SCALAR_STYLE.PLAIN && valueEnd > valueStart
    if (isBlockScalar) this.scanBlockScalar(valueStart, valueEnd)
    this.offset = valueEnd
    // A block scalar includes its last line break, so the scanner is now at the start of a line.
    this.canKeyBegin = isBlockScalar
    this.lastUnquotedScalar = isUnquoted ? { minIndent } : null
  }

  /** Scans the white space, comments and punctuation from the last value up to an offset. */
  scanBetweenValues(end: number): void {
    if (this.lastUnquotedScalar) this.scanAfterUnquotedScalar(this.lastUnquotedScalar.minIndent, end)
    while (this.offset < end) {
      const character = this.text.charAt(this.offset)
      if (character === '#') {
        this.skipComment()
        continue
      }
      if (character === '\t') this.checkTab()
      else if (character !== ' ') this.trackPunctuation(character)
      this.offset++
    }
  }

  /** Applies rule 1 to the tab at `offset`. */
  private checkTab(): void {
    const isIndentation = this.bracketDepth === 0 && this.canKeyBegin
    if (isIndentation) this.misplacedTabs.push({ offset: this.offset, canBecomeSpace: true })
  }

  private trackPunctuation(character: string): void {
    if (character === '[' || character === '{') this.bracketDepth++
    if (character === ']' || character === '}') this.bracketDepth--
    // A colon keeps `canKeyBegin` as it is: false after `key:`, and true after a colon that starts a line.
    if (character === ':') return
    const isLineBreak = character === '\r' || character === '\n'
    this.canKeyBegin = isLineBreak || character === '?' || character === '-'
  }

  private skipComment(): void {
    const commentLength = this.text.slice(this.offset).search(/[\r\n]/)
    this.offset = commentLength < 0 ? this.text.length : this.offset + commentLength
  }

  /**
   * Applies rule 2 to the white space after an unquoted scalar. Only the first `minIndent` columns of each
   * line must be free of tabs.
   */
  private scanAfterUnquotedScalar(minIndent: number, end: number): void {
    const [whitespace = ''] = /^\s*/.exec(this.text.slice(this.offset, end)) ?? []
    for (const match of whitespace.matchAll(indentationPattern)) {
      const lineStart = this.offset + match.index
      const requiredIndentation = match[0].slice(0, minIndent)
      for (const tab of requiredIndentation.matchAll(/\t/g)) {
        this.misplacedTabs.push({ offset: lineStart + tab.index, canBecomeSpace: true })
      }
    }
    this.offset += whitespace.length
    this.canKeyBegin = /[\r\n]/.test(whitespace)
  }

  /**
   * Applies rule 3 to a block scalar. The first line that has text after at least one space sets
   * `blockIndent`. Until then, a tab after any number of leading spaces is misplaced.
   */
  private scanBlockScalar(start: number, end: number): void {
    let blockIndent = 0
    for (const match of this.text.slice(start, end).matchAll(linePattern)) {
      const [line] = match
      const spaceCount = match.groups?.['leadingSpaces']?.length ?? 0
      const isBlankLine = line.trim() === ''
      const isIndentKnown = blockIndent > 0
      const isWithinIndentation = !isIndentKnown || spaceCount < blockIndent
      if (isWithinIndentation && line.charAt(spaceCount) === '\t') {
        // In a line with text, a space could change the content of the block.
        this.misplacedTabs.push({ offset: start + match.index + spaceCount, canBecomeSpace: isBlankLine })
      }
      if (!isIndentKnown && !isBlankLine) blockIndent = spaceCount
    }
  }
}
