// The syntax within one word of a shell command: its quotes, and the variables and commands that a shell
// expands. This file only recognises these parts. The caller decides what replaces them.
//
// The syntax of Makefiles, PowerShell, batch files and CI workflows is accepted too. The limits on length in
// the patterns keep an unclosed part from swallowing the rest of the text.

/** Matches a tag that a tool such as GitHub Actions fills in: `{{ name }}` or `${{ env.NAME }}`. */
const templateTagSource = String.raw`\$?\{\{[^\r\n]{0,500}?\}\}`
/** Matches `$(command)`, with one level of nesting. */
const substitutionSource = String.raw`\$\((?:[^()\n]|\([^()\n]*\))*\)`
/** Matches `${NAME}`, with one level of nesting. */
const bracedVariableSource = String.raw`\$\{(?:[^{}\n]|\{[^{}\n]*\})*\}`

/** Matches text in double quotes. A command in it can have quotes of its own: `"$(cat "$FILE")"`. */
const doubleQuotedContentSource = String.raw`(?:\\.|${substitutionSource}|(?!${substitutionSource})[^"\\])*`

/** Matches one part of a word. The alternatives are tried in this order. */
export const wordPartSource = [
  templateTagSource,
  `"${doubleQuotedContentSource}"`, // `"text"`
  /'[^']*'/.source, // `'text'`
  /\\[^\r\n]/.source, // an escaped character
  substitutionSource,
  bracedVariableSource,
  /<[A-Za-z][\w .-]{0,60}(?<! )>/.source, // `<name>`, which guides use for something that the reader fills in
  /`[^`\s][^`\n]{0,200}`/.source, // a command in backticks
  /[^\s"'\\;&|<>()`]/.source, // a character without a special meaning
].join('|')

type NamedGroups = Readonly<Record<string, string | undefined>>

/** Like `replaceAll`, but passes the named groups of each match as one object. */
function replaceByGroups(
  text: string,
  pattern: RegExp,
  replace: (groups: NamedGroups, match: string) => string,
): string {
  // `replaceAll` passes the named groups as the last argument of its callback.
  return text.replaceAll(pattern, (match, ...details: unknown[]) =>
    replace(details.at(-1) as NamedGroups, match),
  )
}

/** A stretch of a word with one kind of quoting. For example, the word `"a"-'b'` has three segments. */
interface QuotingSegment {
  readonly quoting: 'double-quotes' | 'single-quotes' | 'backslash' | 'none'
  /** The text without its quotes or its backslash. */
  readonly content: string
}

/**
 * Matches one segment. A part such as `${NAME:-"a"}` is matched as a whole, so that the quotes inside the
 * part do not end the segment.
 */
const quotingSegmentPattern = new RegExp(
  [
    String.raw`"(?<doubleQuoted>(?:\\.|${bracedVariableSource}|${substitutionSource}|(?!${substitutionSource})[^"\\])*)"`,
    "'(?<singleQuoted>[^']*)'",
    String.raw`\\(?<escapedCharacter>.)`,
    String.raw`(?<unquoted>(?:${templateTagSource}|${bracedVariableSource}|${substitutionSource}|[^"'\\])+)`,
  ].join('|'),
  'gs',
)

function toQuotingSegment(groups: NamedGroups): QuotingSegment {
  const { doubleQuoted, singleQuoted, escapedCharacter, unquoted = '' } = groups
  if (doubleQuoted !== undefined) return { quoting: 'double-quotes', content: doubleQuoted }
  if (singleQuoted !== undefined) return { quoting: 'single-quotes', content: singleQuoted }
  if (escapedCharacter !== undefined) return { quoting: 'backslash', content: escapedCharacter }
  return { quoting: 'none', content: unquoted }
}

/** Replaces each segment of a word by the text that `replace` returns for it. */
export function replaceQuotingSegments(word: string, replace: (segment: QuotingSegment) => string): string {
  return replaceByGroups(word, quotingSegmentPattern, (groups) => replace(toQuotingSegment(groups)))
}

/** A part of a text that a shell replaces. */
interface Expansion {
  readonly kind: 'escaped-character' | 'plain-variable' | 'braced-variable' | 'substitution' | 'backticks'
  /** The text without the syntax around it: `whoami` for `$(whoami)`, and `NAME` for `$NAME`. */
  readonly content: string
}

/** Matches the additional dollar sign that a Makefile needs, as in `$$(whoami)` or `$${NAME}`. */
const optionalMakefileDollar = String.raw`\$?`
/** Matches what precedes the name in `$NAME`, in a Makefile's `$$NAME` and in PowerShell's `$env:NAME`. */
const variablePrefix = String.raw`\$(?:\$(?=[A-Za-z]))?(?:env:)?`

const expansionPattern = new RegExp(
  [
    /\\(?<escapedCharacter>["\\`$])/.source, // `\$`
    /\$\{\{.{0,500}?\}\}/.source, // `${{ tag }}`, which must not be taken for `${NAME}`
    `${optionalMakefileDollar}(?<substitution>${substitutionSource})`, // `$(whoami)`
    `${optionalMakefileDollar}(?<bracedVariable>${bracedVariableSource})`, // `${NAME}`
    String.raw`${variablePrefix}(?<variableName>[A-Za-z_]\w*|[\d@*])`, // `$NAME` or `$1`
    /%(?<batchName>[A-Z_][A-Z\d_]{2,})%/.source, // `%NAME%` in a batch file
    /`(?<backtickText>[^`]{1,200})`/.source, // a command in backticks
  ].join('|'),
  'g',
)

/** Returns the content of `$(…)` or `${…}`. */
const removeBrackets = (text: string): string => text.slice(2, -1)

/** Returns null for `${{ tag }}`, which is the only alternative of the pattern without a group. */
function toExpansion(groups: NamedGroups): Expansion | null {
  const { escapedCharacter, substitution, bracedVariable, variableName, batchName, backtickText } = groups
  if (escapedCharacter !== undefined) return { kind: 'escaped-character', content: escapedCharacter }
  if (substitution !== undefined) return { kind: 'substitution', content: removeBrackets(substitution) }
  if (bracedVariable !== undefined)
    return { kind: 'braced-variable', content: removeBrackets(bracedVariable) }
  if (variableName !== undefined) return { kind: 'plain-variable', content: variableName }
  if (batchName !== undefined) return { kind: 'plain-variable', content: batchName }
  if (backtickText !== undefined) return { kind: 'backticks', content: backtickText }
  return null
}

/**
 * Replaces each expansion in a text by the text that `replace` returns for it. A `${{ tag }}` stays as it is.
 */
export function replaceExpansions(text: string, replace: (expansion: Expansion) => string): string {
  return replaceByGroups(text, expansionPattern, (groups, match) => {
    const expansion = toExpansion(groups)
    return expansion ? replace(expansion) : match
  })
}
