/** Matches whitespace, control characters, and marks that change the text direction. */
const invisibleCharactersPattern = /[\s\p{Cc}\u200e\u200f\u202a-\u202e\u2066-\u2069]+/gu

/**
 * Matches a "link trigger", the character that makes a link: the `@` of `@name`, the `#` of `#1`, the colon
 * of `://`, and the dot of `www.`. A backslash does not stop such a link, so these characters are escaped
 * differently.
 */
const linkTriggerPattern = /[@#](?=\w)|:(?=\/\/)|(?<=\bwww)\./
const markdownSyntaxPattern = /[\\`*_{}<>[\]#|!~&]/
/**
 * Matches a link trigger, which it captures, or Markdown syntax. Both are replaced in one pass, so that
 * neither replacement is escaped again.
 */
const specialCharacterPattern = new RegExp(
  `(${linkTriggerPattern.source})|${markdownSyntaxPattern.source}`,
  'gi',
)

/** Matches a leading `-`, `+` or `=`, which would begin a list or underline a heading. */
const leadingMarkerPattern = /^[-+=]/
/** Matches the number in a leading `1. ` or `1) `, which would begin a numbered list. */
const listNumberPattern = /^(?<number>\d+)(?=[.)](?: |$))/

const backtickRunPattern = /`+/g
const minFenceLength = 3

/**
 * Puts text on one line, and escapes everything that Markdown would interpret: `- a*b` becomes `\- a\*b`, and
 * `1. a` becomes `1\. a`.
 */
export function escapeMarkdownText(text: string): string {
  return text
    .replaceAll(invisibleCharactersPattern, ' ')
    .replaceAll(specialCharacterPattern, escapeCharacter)
    .replace(leadingMarkerPattern, '\\$&')
    .replace(listNumberPattern, '$<number>\\')
}

/**
 * GitHub and GitLab turn `@name`, `#1` and addresses into links and notifications even after a backslash, but
 * not if a part of them is code.
 */
function escapeCharacter(character: string, linkTrigger: string | undefined): string {
  return linkTrigger === undefined ? `\\${character}` : `<code>${character}</code>`
}

/** Returns a fenced code block. The fence is longer than any run of backticks in the text. */
export function formatCodeBlock(text: string, language: string): string {
  const backtickRuns = text.match(backtickRunPattern) ?? []
  const longestRunLength = Math.max(0, ...backtickRuns.map((run) => run.length))
  const fence = '`'.repeat(Math.max(minFenceLength, longestRunLength + 1))
  return `${fence}${language}\n${text}\n${fence}`
}

/** Returns a row of a table, with the text of each cell escaped. */
export const formatMarkdownTableRow = (cells: readonly string[]): string =>
  `| ${cells.map(escapeMarkdownText).join(' | ')} |`
