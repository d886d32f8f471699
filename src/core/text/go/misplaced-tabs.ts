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

// Finds the tabs that Go's YAML parser rejects as indentation, although js-yaml accepts them. The rules
// follow `yaml_parser_scan_to_next_token` and `yaml_parser_scan_plain_scalar` in go-yaml v2.

interface MisplacedTab {
  readonly offset: number
  /** Whether a space in its place leaves the meaning of the text unchanged. */
  readonly canBecomeSpace: boolean
}

/**
 * A document, map or list that has begun and not yet ended. Only a block, which has no brackets, sets an
 * indentation.
 */
type EnclosingNode =
  | { readonly kind: 'block'; readonly column: number }
  | { readonly kind: 'document-or-brackets' }

/** Matches each line of a text. */
const linePattern = /^(?<leadingSpaces> *).*/gm
/** Matches the spaces and tabs after each line break. */
const indentationPattern = /(?<=[\r\n])[ \t]+/g

/** `events` are the result of parsing the text with js-yaml. */
export function findMisplacedTabs(text: string, events: readonly Event[]): readonly MisplacedTab[] {
  const scanner = new TabScanner(text)
  const enclosingNodes: EnclosingNode[] = []
  for (const event of events) {
    if (event.type === EVENT_SCALAR) scanner.scanThroughScalar(event, getMinChildIndent(enclosingNodes))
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
  if (!isCollection || event.style !== COLLECTION_STYLE.BLOCK) return { kind: 'document-or-brackets' }
  const lineStart = text.lastIndexOf('\n', event.start - 1) + 1
  return { kind: 'block', column: event.start - lineStart }
}

/** A value must be indented further than the innermost block around it. */
function getMinChildIndent(enclosingNodes: readonly EnclosingNode[]): number {
  const parentBlock = enclosingNodes.findLast((node) => node.kind === 'block')
  return parentBlock ? parentBlock.column + 1 : 0
}

/** Moves through a text from one value to the next, and collects the misplaced tabs on the way. */
class TabScanner {
  readonly misplacedTabs: MisplacedTab[] = []
  private readonly text: string
  private offset = 0
  /** Within brackets, tabs are allowed. */
  private bracketDepth = 0
  /** Where a key could begin, a tab counts as indentation. */
  private canKeyBegin = true
  /**
   * The value that was scanned last, if it is an unquoted scalar. Such a scalar may continue on the next
   * line, if that line has the `continuationIndent`.
   */
  private lastUnquotedScalar: { readonly continuationIndent: number } | null = null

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
    const isBlock = style === SCALAR_STYLE.LITERAL_BLOCK || style === SCALAR_STYLE.FOLDED_BLOCK
    const isUnquoted = style === SCALAR_STYLE.PLAIN && valueEnd > valueStart
    if (isBlock) this.scanBlockScalar(valueStart, valueEnd)
    this.offset = valueEnd
    // A `|` or `>` block includes its last line break, so the scanner is now at the start of a line.
    this.canKeyBegin = isBlock
    this.lastUnquotedScalar = isUnquoted ? { continuationIndent: minIndent } : null
  }

  /** Scans the white space, comments and punctuation from the last value up to an offset. */
  scanBetweenValues(end: number): void {
    if (this.lastUnquotedScalar) this.scanAfterUnquotedScalar(this.lastUnquotedScalar.continuationIndent, end)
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

  private checkTab(): void {
    const isIndentation = this.bracketDepth === 0 && this.canKeyBegin
    if (isIndentation) this.misplacedTabs.push({ offset: this.offset, canBecomeSpace: true })
  }

  private trackPunctuation(character: string): void {
    if (character === '[' || character === '{') this.bracketDepth++
    if (character === ']' || character === '}') this.bracketDepth--
    // A colon leaves `canKeyBegin` as it is: false after `key:`, and true after the `:` that starts a line in
    // YAML's explicit form `? key` / `: value`.
    if (character === ':') return
    const isLineBreak = character === '\r' || character === '\n'
    this.canKeyBegin = isLineBreak || character === '?' || character === '-'
  }

  private skipComment(): void {
    const commentLength = this.text.slice(this.offset).search(/[\r\n]/)
    this.offset = commentLength < 0 ? this.text.length : this.offset + commentLength
  }

  /**
   * Scans the white space after an unquoted scalar. There, Go rejects only the tabs before the column at
   * which the scalar could continue.
   */
  private scanAfterUnquotedScalar(continuationIndent: number, end: number): void {
    const [whitespace = ''] = /^\s*/.exec(this.text.slice(this.offset, end)) ?? []
    for (const match of whitespace.matchAll(indentationPattern)) {
      const lineStart = this.offset + match.index
      const requiredIndentation = match[0].slice(0, continuationIndent)
      for (const tab of requiredIndentation.matchAll(/\t/g)) {
        this.misplacedTabs.push({ offset: lineStart + tab.index, canBecomeSpace: true })
      }
    }
    this.offset += whitespace.length
    this.canKeyBegin = /[\r\n]/.test(whitespace)
  }

  /**
   * Scans the indentation of a `|` or `>` block. Its first line with text decides how wide the indentation
   * is.
   */
  private scanBlockScalar(start: number, end: number): void {
    let blockIndent = 0
    for (const match of this.text.slice(start, end).matchAll(linePattern)) {
      const [line] = match
      const spaceCount = match.groups?.['leadingSpaces']?.length ?? 0
      const isBlankLine = line.trim() === ''
      // The block's indentation is known from the first line that has text after at least one space.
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
