// Infers the common template of texts that differ only in a few known values, such as the same commands for
// several virtual clusters. Filling in the template gives each text again, so it never guesses.

/**
 * A text, with the value that each variable has in it. In `helm status red`, the variable `name` is `red`.
 */
export interface TextVariant {
  readonly text: string
  readonly values: Readonly<Record<string, string>>
}

type TemplatePiece = string | { readonly variable: string }

/** Literal pieces of text, and the variables between them. */
export type TextTemplate = readonly TemplatePiece[]

/** A variant, and how far its text has been read. */
interface Cursor extends TextVariant {
  offset: number
}

/** Matches a here-document or a comment, which have their own rules for quotation marks. */
const unsupportedSyntaxPattern = /<<|(?:^|\s)#/
const openingMarks = new Set(["'", '"', '('])

/**
 * Returns the template of all variants, or null if they differ in anything but their values. It reads all
 * texts side by side: at each step, they must all continue with their value of one variable, or with the same
 * character.
 *
 * For `helm status red` and `helm status blue`, the result is `['helm status ', { variable: 'name' }, '']`.
 */
export function findTemplate(variants: readonly TextVariant[]): TextTemplate | null {
  const cursors = variants.map((variant): Cursor => ({ ...variant, offset: 0 }))
  const [firstCursor] = cursors
  if (!firstCursor) return null
  const variables = listDifferingVariables(firstCursor, variants)
  const pieces: TemplatePiece[] = []
  let literal = ''
  while (firstCursor.offset < firstCursor.text.length) {
    const variable = variables.find((candidate) => cursors.every((cursor) => isAtValue(cursor, candidate)))
    if (variable !== undefined) {
      pieces.push(literal, { variable })
      literal = ''
      for (const cursor of cursors) cursor.offset += cursor.values[variable]?.length ?? 0
      continue
    }
    const character = firstCursor.text.charAt(firstCursor.offset)
    if (cursors.some(({ text, offset }) => text[offset] !== character)) return null
    // A line continuation may follow a space in only some of the texts, so each cursor moves by its own
    // length.
    literal += peekCharacterWithContinuation(firstCursor)
    for (const cursor of cursors) cursor.offset += peekCharacterWithContinuation(cursor).length
  }
  const areAllTextsRead = cursors.every(({ text, offset }) => offset === text.length)
  return areAllTextsRead ? [...pieces, literal] : null
}

/**
 * Lists the variables whose value is not the same in all variants. The longest value comes first, because the
 * namespace `red-team` begins with the name `red`.
 */
function listDifferingVariables(
  firstVariant: TextVariant,
  variants: readonly TextVariant[],
): readonly string[] {
  return Object.entries(firstVariant.values)
    .filter(([variable, value]) => variants.some(({ values }) => values[variable] !== value))
    .toSorted(([, leftValue], [, rightValue]) => rightValue.length - leftValue.length)
    .map(([variable]) => variable)
}

/** Checks whether the text continues with the value of a variable. An empty value never counts. */
function isAtValue({ text, offset, values }: Cursor, variable: string): boolean {
  const value = values[variable] ?? ''
  return value !== '' && text.startsWith(value, offset)
}

/**
 * Matches a space, with the line continuation that may follow it. Commands are wrapped by length, so a
 * variant with a longer value breaks its lines at other spaces.
 */
const spaceOrContinuationPattern = / (?:\\\n +)?/y

/** Returns the next character of a text. A space includes its line continuation. */
function peekCharacterWithContinuation({ text, offset }: Cursor): string {
  spaceOrContinuationPattern.lastIndex = offset
  return spaceOrContinuationPattern.exec(text)?.[0] ?? text.charAt(offset)
}

/** Formats a template for use within a sentence, with its variables in capitals: `NAME-certs`. */
export function formatTemplateAsProse(template: TextTemplate): string {
  return template.map((piece) => (typeof piece === 'string' ? piece : piece.variable.toUpperCase())).join('')
}

/**
 * Formats a template as shell code that reads its variables: `${name}-certs`. Their values must be plain
 * words, because they are not always quoted. Returns null if the code is not understood.
 */
export function formatTemplateAsShellCode(template: TextTemplate): string | null {
  // This stack has the quotation marks and parentheses that are open, the innermost last.
  const openMarks: string[] = []
  let code = ''
  for (const piece of template) {
    if (typeof piece === 'string') {
      if (unsupportedSyntaxPattern.test(trackOpenMarks(piece, openMarks))) return null
      code += piece
    } else {
      const reference = `\${${piece.variable}}`
      // The shell expands nothing in single quotes, so they are closed before the reference and reopened
      // after it.
      const isInSingleQuotes = openMarks.at(-1) === "'"
      code += isInSingleQuotes ? `'"${reference}"'` : reference
    }
  }
  return openMarks.length === 0 ? code : null
}

/**
 * Updates `openMarks` with the quotation marks and parentheses that a piece of shell code opens and closes.
 * Returns the code without its text in single quotes.
 */
function trackOpenMarks(code: string, openMarks: string[]): string {
  let unquotedCode = ''
  for (let index = 0; index < code.length; index += 1) {
    const character = code.charAt(index)
    const innermostMark = openMarks.at(-1)
    if (innermostMark !== "'") unquotedCode += character
    if (innermostMark === "'") {
      if (character === "'") openMarks.pop()
    } else if (character === '\\') {
      // Skip the escaped character.
      index += 1
    } else if (innermostMark === '"') {
      const opensSubstitution = character === '(' && code[index - 1] === '$'
      if (character === '"') openMarks.pop()
      else if (opensSubstitution) openMarks.push('(')
    } else if (openingMarks.has(character)) {
      openMarks.push(character)
    } else if (character === ')') {
      openMarks.pop()
    }
  }
  return unquotedCode
}
