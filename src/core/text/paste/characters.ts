import { t } from '../../../i18n/index.ts'
import { isBlankLine, type PasteRepairResult, repairMatchingLines } from './paste-repair.ts'

// Repair steps for pasted text that replace the special characters of web pages and word processors. Each
// step returns the repaired lines with a message, or null if there is nothing to repair.

/**
 * Characters without a width. Those that join letters are part of some languages, so they are only removed
 * where no letter is.
 */
const invisibleCharacters =
  /[\u200b\u2060\ufeff\u00ad\u200e\u200f\u202a-\u202e\u2066-\u2069]|(?<![^\s\u200c\u200d])[\u200c\u200d]/g

/**
 * Spaces of web pages and word processors where YAML needs regular ones: in the indentation, after a colon or
 * dash, and at the end.
 */
const structuralSpaces =
  /^[ \u00a0\u2000-\u200a\u202f\u205f\u3000]+|(?<=[:-])[ \u00a0\u2000-\u200a\u202f\u205f\u3000]+|(?<![ \u00a0\u2000-\u200a\u202f\u205f\u3000])[ \u00a0\u2000-\u200a\u202f\u205f\u3000]+$/g

const specialSpace = /[\u00a0\u2000-\u200a\u202f\u205f\u3000]/

/** Matches quoted texts, which are skipped, and special spaces outside of them. */
const outsideQuotes = /"(?:\\.|[^"\\])*"|'[^']*'|[\u00a0\u2000-\u200a\u202f\u205f\u3000]+/g

/**
 * Checks whether a line is Terraform or a command, in which a special space between two words is an error as
 * well.
 */
const isCode = (line: string, previousLine = ''): boolean =>
  // Matches `name =`, `block "label" {`, a closing bracket, or `helm …`; or a line that a backslash
  // continues.
  /^\s*(?:["\w.-]+(?:\s+"[^"]*")*\s*(?:=|\{)|[}\])]|(?:[$>#]\s+)?(?:sudo\s+)?(?:\S*[/\\])?(?:helm|vcluster)\s)/.test(
    line,
  ) || /[^\\]\\$/.test(previousLine)

export function removeInvisibleCharacters(lines: readonly string[]): PasteRepairResult | null {
  return repairMatchingLines(
    lines,
    () => t`Invisible characters (zero-width) were copied with the text. They are not part of the file.`,
    (line) => (isComment(line) ? null : line.replaceAll(invisibleCharacters, '')),
  )
}

export function replaceSpecialSpaces(lines: readonly string[]): PasteRepairResult | null {
  return repairMatchingLines(
    lines,
    () => t`The text has no-break spaces, as in web pages. YAML, Terraform and shells need regular spaces.`,
    (line, index) =>
      specialSpace.test(line)
        ? line.replaceAll(isCode(line, lines[index - 1]) ? outsideQuotes : structuralSpaces, (match) =>
            /^["']/.test(match) ? match : match.replaceAll(new RegExp(specialSpace, 'g'), ' '),
          )
        : null,
  )
}

const isComment = (line: string): boolean => /^\s*#/.test(line)

/** Captures the indentation with list dashes, the key, its colon, and the rest of a line. */
const linePartsPattern = /^([ \t]*(?:- +)*)(?:([^\s:#'"][^:#'"]*|"[^"]*"|'[^']*')(:[ \t]+|:$))?(.*)$/
/**
 * A whole value, and an item in brackets, in quotes of any style. The groups are the text in double and in
 * single quotes.
 */
const quotedValue = /^[“”„‟″"]([^“”„‟″"]*)[“”‟″"]$|^[‘’‚‛′']([^‘’‚‛′']*)[‘’‛′']$/
const quotedListItem = /[“„‟″]([^“”„‟″"]*)[”“‟″]|[‘‚‛′]([^‘’‚‛′']*)[’‘‛′]/g
/** Matches a line that ends with `|` or `>-`, and so starts a text of several lines. */
const blockScalarHeader = /(?:^|[ \t:-])[|>][-+\d]*[ \t]*(?:#.*)?$/

/**
 * Replaces the curly quotes and long dashes of word processors where YAML needs straight quotes and `-`. Text
 * within strings is kept.
 */
export function replaceCurlyQuotes(lines: readonly string[]): PasteRepairResult | null {
  if (!lines.some((line) => /[‘’‚‛′“”„‟″]|^\s*[–—•]\s/.test(line))) return null
  // The indentation of the line that started the current block text, whose lines stay unchanged; -1 outside
  // of one.
  let blockScalarIndent = -1
  return repairMatchingLines(
    lines,
    () =>
      t`The text has curly quotes or long dashes, as word processors write them. YAML needs straight quotes and "-".`,
    (line) => {
      const indent = line.search(/\S/)
      if (blockScalarIndent >= 0 && (isBlankLine(line) || indent > blockScalarIndent)) return null
      blockScalarIndent = blockScalarHeader.test(line) ? indent : -1
      return isComment(line) ? null : straightenQuotes(line.replace(/^(\s*)[–—•](?=\s)/, '$1-'))
    },
  )
}

function straightenQuotes(line: string): string {
  const [, start = '', key, colon = '', rest = ''] = linePartsPattern.exec(line) ?? []
  const [, value = '', comment = ''] = /^(.*?)([ \t]+#.*)?$/.exec(rest) ?? []
  const isFlow = /^[[{]/.test(value) && !/["']/.test(value)
  const repairedValue = isFlow
    ? value.replaceAll(quotedListItem, (_, double?: string, single?: string) =>
        wrapInStraightQuotes(double, single),
      )
    : value.replace(quotedValue, (match, double?: string, single?: string) =>
        /[‘’‚‛′“”„‟″]/.test(match) ? wrapInStraightQuotes(double, single) : match,
      )
  const name =
    key?.replace(quotedValue, (_, double?: string, single?: string) =>
      wrapInStraightQuotes(double, single),
    ) ?? ''
  return start + name + colon + repairedValue + comment
}

const wrapInStraightQuotes = (double: string | undefined, single: string | undefined): string =>
  double === undefined ? `'${single ?? ''}'` : `"${double}"`
