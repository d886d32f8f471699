import { t } from '../../../i18n/index.ts'
import { isBlankLine, type PasteRepairResult, repairEachLine } from './paste-repair.ts'
import { straightenQuotesInLine } from './straighten-quotes.ts'

// Repair steps for pasted text that replace the special characters of web pages and word processors. Each
// step returns the repaired lines with a message, or null if there is nothing to repair.

function isComment(line: string): boolean {
  return /^\s*#/.test(line)
}

/** Zero-width spaces, the byte order mark, the soft hyphen, and the marks for the direction of text. */
const invisibleCharacterSource = String.raw`[\u200b\u2060\ufeff\u00ad\u200e\u200f\u202a-\u202e\u2066-\u2069]`
/**
 * A zero-width joiner or non-joiner at the start of a word, or directly after another joiner or non-joiner.
 * Within a word, some languages need these characters.
 */
const strayJoinerSource = String.raw`(?<=^|[\s\u200c\u200d])[\u200c\u200d]`
const invisibleCharacterPattern = new RegExp(`${invisibleCharacterSource}|${strayJoinerSource}`, 'g')

export function removeInvisibleCharacters(lines: readonly string[]): PasteRepairResult | null {
  return repairEachLine(
    lines,
    () => t`Invisible characters (zero-width) were copied with the text. They are not part of the file.`,
    (line) => (isComment(line) ? line : line.replaceAll(invisibleCharacterPattern, '')),
  )
}

export function replaceSpecialSpaces(lines: readonly string[]): PasteRepairResult | null {
  return repairEachLine(
    lines,
    () => t`The text has no-break spaces, as in web pages. YAML, Terraform and shells need regular spaces.`,
    (line, index) => repairSpacesInLine(line, lines[index - 1] ?? ''),
  )
}

/** The no-break space and the typographic spaces, for use in a character class. */
const specialSpacesSource = String.raw`\u00a0\u2000-\u200a\u202f\u205f\u3000`
const specialSpacePattern = new RegExp(`[${specialSpacesSource}]`)
const allSpecialSpacesPattern = new RegExp(`[${specialSpacesSource}]`, 'g')

const anySpaceSource = `[ ${specialSpacesSource}]`
const indentationSource = `^${anySpaceSource}+`
const spacesAfterColonOrDashSource = `(?<=[:-])${anySpaceSource}+`
/** The lookbehind lets a match start only at the first of several spaces, which keeps the search fast. */
const trailingSpacesSource = `(?<!${anySpaceSource})${anySpaceSource}+$`
/** Matches the spaces that are part of YAML's syntax, and so must be regular ones. */
const yamlSyntaxSpacesPattern = new RegExp(
  `${indentationSource}|${spacesAfterColonOrDashSource}|${trailingSpacesSource}`,
  'g',
)

const quotedStringSource = String.raw`"(?:\\.|[^"\\])*"|'[^']*'`
const stringOrSpecialSpacesPattern = new RegExp(`${quotedStringSource}|[${specialSpacesSource}]+`, 'g')

/**
 * In Terraform and commands, any special space outside of a string is an error. In YAML, it can be part of an
 * unquoted text.
 */
function repairSpacesInLine(line: string, previousLine: string): string {
  if (!specialSpacePattern.test(line)) return line
  if (!isTerraformOrCommand(line, previousLine))
    return line.replaceAll(yamlSyntaxSpacesPattern, toRegularSpaces)
  return line.replaceAll(stringOrSpecialSpacesPattern, (match) => {
    const isString = match.startsWith('"') || match.startsWith("'")
    return isString ? match : toRegularSpaces(match)
  })
}

function toRegularSpaces(spaces: string): string {
  return spaces.replaceAll(allSpecialSpacesPattern, ' ')
}

/** Matches `name =` and `block "label" {`. */
const terraformStatementPattern = /^\s*["\w.-]+(?:\s+"[^"]*")*\s*[={]/
const closingBracketPattern = /^\s*[}\])]/
/** Matches `helm …` and `$ sudo ./vcluster …`. */
const commandPattern = /^\s*(?:[$>#]\s+)?(?:sudo\s+)?(?:\S*[/\\])?(?:helm|vcluster)\s/
/** Matches the single backslash that continues a command on the next line. */
const lineContinuationPattern = /[^\\]\\$/

function isTerraformOrCommand(line: string, previousLine: string): boolean {
  const isTerraform = terraformStatementPattern.test(line) || closingBracketPattern.test(line)
  return isTerraform || commandPattern.test(line) || lineContinuationPattern.test(previousLine)
}

/** Matches any line that may need straight quotes or `-`. It is only a quick test before the repair. */
const curlyQuoteOrDashPattern = /[‘’‚‛′“”„‟″]|^\s*[–—•]\s/
/** Matches a long dash or a bullet that starts a list item. */
const listBulletPattern = /^(?<indentation>\s*)[–—•](?=\s)/

/**
 * Replaces the curly quotes, long dashes and bullets of word processors where YAML needs straight quotes and
 * `-`. Text within strings is kept.
 */
export function replaceCurlyQuotesAndDashes(lines: readonly string[]): PasteRepairResult | null {
  if (!lines.some((line) => curlyQuoteOrDashPattern.test(line))) return null
  const blockScalarLineIndices = findBlockScalarLines(lines)
  return repairEachLine(
    lines,
    () =>
      t`The text has curly quotes or long dashes, as word processors write them. YAML needs straight quotes and "-".`,
    (line, index) => {
      if (blockScalarLineIndices.has(index) || isComment(line)) return line
      return straightenQuotesInLine(line.replace(listBulletPattern, '$<indentation>-'))
    },
  )
}

/** Matches a line that ends with `|` or `>-`, and so starts a text of several lines. */
const blockScalarHeaderPattern = /(?:^|[ \t:-])[|>][-+\d]*[ \t]*(?:#.*)?$/

/** Returns the indices of the lines that are the content of a `|` or `>` block. */
function findBlockScalarLines(lines: readonly string[]): ReadonlySet<number> {
  const indices = new Set<number>()
  // This is the indentation of the line that starts the current block, or null outside of a block.
  let headerIndent: number | null = null
  for (const [index, line] of lines.entries()) {
    const indent = line.search(/\S/)
    const isInBlock: boolean = headerIndent !== null && (isBlankLine(line) || indent > headerIndent)
    if (isInBlock) {
      indices.add(index)
    } else {
      headerIndent = blockScalarHeaderPattern.test(line) ? indent : null
    }
  }
  return indices
}
