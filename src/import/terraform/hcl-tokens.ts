// Splits an expression of Terraform's language (HCL) into tokens, and lets a parser read them one by one.

/** Matches a string, a name, a number, an operator of two characters, or any other character. */
const tokenPattern = /"(?:\$\{[^{}]*\}|\$(?!\{)|[^"\\$])*"|[A-Za-z_][\w-]*|\d+|[=!<>]=|=>|&&|\|\||\S/g
const maxTokenCount = 1000
/** Each of these tokens makes the parser call itself, so limiting their number limits its depth. */
const nestingTokens = new Set(['(', '[', '{', '!'])
const maxNestingTokenCount = 100

/**
 * The tokens of one expression, with a reading position. A syntax error does not throw: it moves the position
 * past the end, so that the parser finds no more tokens.
 */
export class HclTokenStream {
  /** The text of the whole expression. */
  readonly source: string
  readonly #tokens: readonly string[]
  #position = 0

  constructor(source: string) {
    this.source = source
    this.#tokens = source.match(tokenPattern) ?? []
  }

  isTooComplex(): boolean {
    if (this.#tokens.length > maxTokenCount) return true
    return this.#tokens.filter((token) => nestingTokens.has(token)).length > maxNestingTokenCount
  }

  /** Checks whether all tokens were read, without a syntax error. */
  isFullyRead(): boolean {
    return this.#position === this.#tokens.length
  }

  hasSyntaxError(): boolean {
    return this.#position > this.#tokens.length
  }

  markSyntaxError(): void {
    this.#position = Infinity
  }

  /** Returns the next token without moving on, or an empty string at the end. */
  peek(): string {
    return this.#tokens[this.#position] ?? ''
  }

  /**
   * Returns the next token and moves on. If no token is left, this moves past the end, which marks a syntax
   * error.
   */
  take(): string {
    const token = this.peek()
    this.#position++
    return token
  }

  /** Moves past the next token if it is the given one, and returns whether it was. */
  skipOptional(token: string): boolean {
    if (this.peek() !== token) return false
    this.#position++
    return true
  }

  skipRequired(token: string): void {
    if (!this.skipOptional(token)) this.markSyntaxError()
  }
}
