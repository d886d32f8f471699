import { measureIndent } from '../../core/text/basics.ts'
import { findClosingOffset, hasUnclosedInterpolation } from './hcl-templates.ts'

// Reads the smallest parts of Terraform's language (HCL) from a text: comments, punctuation, strings and
// heredocs. The parser in `hcl.ts` builds maps, lists and blocks from them. Source: HCL native syntax
// specification.

/** A multi-line string that starts with a marker such as `<<YAML`. */
export interface Heredoc {
  /** The content without its indentation. Escapes such as `$${` are kept as they are written. */
  readonly text: string
  /** The offset of its first line. */
  readonly start: number
  /** The indentation that was removed from each line. */
  readonly indent: number
}

/** Matches any amount of white space and comments, including none. */
const spaceAndCommentsPattern = /(?:\s|#[^\n]*|\/\/[^\n]*|\/\*[\s\S]*?\*\/)*/y
const restOfLinePattern = /.*/y
const blockCommentPattern = /\/\*[\s\S]*?(?:\*\/|$)/y

/** Matches a Unicode escape with four digits, or a backslash with one character, such as `\n`. */
const backslashEscapePattern = /\\u(?<hexCode>[\da-fA-F]{4})|\\(?<letter>.)/g
const charactersByEscapeLetter: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' }
/** Matches `$${` and `%%{`, which are the escapes for `${` and `%{`. */
const escapedTemplateStartPattern = /(?<sign>[$%])\k<sign>\{/g

/** Matches `<<YAML` or `<<-YAML` with the rest of its line. */
const heredocOpeningPattern = /<<(?<dash>-)?(?<marker>[A-Za-z_][\w-]*)[ \t]*\r?\n/y
/** Keeps the smallest indentation finite if all lines of a heredoc are blank. */
const maxHeredocIndent = 1000

const openingBrackets = '([{'
const closingBrackets = ')]}'
const expressionTerminators = ',\n)]}'

/** A position in a text. The methods that consume or read something move the position past it. */
export class HclScanner {
  readonly text: string
  offset: number
  /** The heredocs that were read so far. */
  readonly heredocs: Heredoc[] = []
  /** Whether a string, heredoc or interpolation was not closed, which makes the whole block invalid. */
  hasUnclosedText = false

  constructor(text: string, offset: number) {
    this.text = text
    this.offset = offset
  }

  startsWith(prefix: string): boolean {
    return this.text.startsWith(prefix, this.offset)
  }

  /** Matches a sticky pattern at the current position. */
  consumeMatch(stickyPattern: RegExp): RegExpExecArray | null {
    stickyPattern.lastIndex = this.offset
    const match = stickyPattern.exec(this.text)
    if (match) this.offset += match[0].length
    return match
  }

  /** Like `consumeMatch`, but returns only the matched text. */
  consumeText(stickyPattern: RegExp): string | undefined {
    return this.consumeMatch(stickyPattern)?.[0]
  }

  skipSpaceAndComments(): void {
    this.consumeMatch(spaceAndCommentsPattern)
  }

  /** Skips spaces and comments, then consumes the next character if it is the given one. */
  consumeCharacter(character: string): boolean {
    this.skipSpaceAndComments()
    if (!this.startsWith(character)) return false
    this.offset++
    return true
  }

  /** Returns the content of a string, or undefined if it is not closed. */
  readQuotedString(): string | undefined {
    const end = findClosingOffset(this.text, this.offset)
    if (end === null) return this.#markUnclosed()
    const escapedContent = this.text.slice(this.offset + 1, end - 1)
    this.offset = end
    return unescapeTemplateStarts(unescapeBackslashes(escapedContent))
  }

  /** Returns the content of a heredoc, or undefined if its opening is invalid or it is not closed. */
  readHeredoc(): string | undefined {
    const heredoc = this.#consumeHeredoc()
    if (!heredoc) return undefined
    this.heredocs.push(heredoc)
    return unescapeTemplateStarts(heredoc.text)
  }

  #markUnclosed(): undefined {
    this.hasUnclosedText = true
  }

  #consumeHeredoc(): Heredoc | undefined {
    const opening = this.consumeMatch(heredocOpeningPattern)?.groups
    if (!opening) return undefined
    const remainingText = this.text.slice(this.offset)
    const closingLinePattern = new RegExp(`^[ \\t]*${opening['marker']}[ \\t]*\\r?$`, 'm')
    const closingLine = closingLinePattern.exec(remainingText)
    if (!closingLine) return this.#markUnclosed()

    const lines = remainingText.slice(0, closingLine.index).split('\n')
    const shouldRemoveIndent = opening['dash'] !== undefined
    const indent = shouldRemoveIndent ? measureCommonIndent(lines) : 0
    const text = lines.map((line) => line.slice(Math.min(indent, measureIndent(line)))).join('\n')
    if (hasUnclosedInterpolation(text)) return this.#markUnclosed()
    const start = this.offset
    this.offset += closingLine.index + closingLine[0].length
    return { text, start, indent }
  }

  /**
   * Reads any expression, and returns its source joined into one line, without line comments. Outside of
   * brackets, the expression ends at a comma, a comment, the end of its line or the end of its parent.
   */
  readExpressionSource(): string {
    let source = ''
    // The text is copied to `source` in pieces, between the comments. The next piece starts here.
    let uncopiedOffset = this.offset
    let bracketDepth = 0
    while (this.offset < this.text.length && !this.hasUnclosedText) {
      const character = this.text.charAt(this.offset)
      const isComment = character === '#' || this.startsWith('//')
      if (bracketDepth === 0 && (isComment || expressionTerminators.includes(character))) break
      if (isComment) {
        source += this.text.slice(uncopiedOffset, this.offset)
        this.consumeMatch(restOfLinePattern)
        uncopiedOffset = this.offset
        continue
      }
      if (openingBrackets.includes(character)) bracketDepth++
      if (closingBrackets.includes(character)) bracketDepth--
      this.#skipStringOrCharacter()
    }
    source += this.text.slice(uncopiedOffset, this.offset)
    return source.trim().replaceAll(/\s+/g, ' ')
  }

  /** Strings, heredocs and comments are skipped whole, because their brackets and quotes do not count. */
  #skipStringOrCharacter(): void {
    const start = this.offset
    if (this.startsWith('"')) this.readQuotedString()
    else if (this.startsWith('<<')) this.#consumeHeredoc()
    else if (this.startsWith('/*')) this.consumeMatch(blockCommentPattern)
    if (this.offset === start) this.offset++
  }
}

function unescapeBackslashes(text: string): string {
  return text.replaceAll(backslashEscapePattern, (_, hexCode: string | undefined, letter: string) => {
    if (hexCode !== undefined) return String.fromCharCode(parseInt(hexCode, 16))
    return charactersByEscapeLetter[letter] ?? letter
  })
}

function unescapeTemplateStarts(text: string): string {
  return text.replaceAll(escapedTemplateStartPattern, '$<sign>{')
}

function measureCommonIndent(lines: readonly string[]): number {
  const indents = lines.filter((line) => line.trim() !== '').map(measureIndent)
  return indents.reduce((smallest, indent) => Math.min(smallest, indent), maxHeredocIndent)
}
