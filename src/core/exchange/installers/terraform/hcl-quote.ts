import { escapeAsUnicode } from '../../../text/basics.ts'
import { isInSecretsFolder } from '../shared/private-files.ts'

// Writes strings and file references in HCL, the language of Terraform.

const namedEscapes: Readonly<Record<string, string>> = {
  '"': '\\"',
  '\\': '\\\\',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
}

/** Matches a quote, a backslash or a control character. */
const specialCharacterPattern = /["\\]|\p{Cc}/gu

/** Matches the start of an expression, `${` or `%{`, with any repetitions of its sign, as in `$$${`. */
const expressionStartPattern = /(\$+|%+)\{/g

/**
 * Quotes any string for HCL, so that Terraform evaluates nothing in it (HCL native syntax specification,
 * "Template Expressions").
 */
export function quoteHcl(text: string): string {
  const escapedText = text
    .replaceAll(specialCharacterPattern, (character) => namedEscapes[character] ?? escapeAsUnicode(character))
    .replaceAll(expressionStartPattern, (_, signs: string) => escapeExpressionStart(signs))
  return `"${escapedText}"`
}

/**
 * Returns the escaped form of a brace and the signs before it. HCL escapes an expression by doubling the last
 * sign. Earlier signs become code points, so that parsers cannot pair the signs differently.
 *
 * - One sign: `${` becomes `$${`.
 * - Two signs: `%%{` becomes `\u0025%%{`.
 */
function escapeExpressionStart(signs: string): string {
  const sign = signs.charAt(0)
  const earlierSigns = escapeAsUnicode(sign).repeat(signs.length - 1)
  return `${earlierSigns}${sign}${sign}{`
}

/**
 * Returns a line of the `values` list, with its indentation and comma, that reads a file relative to
 * `main.tf`. A file with secrets is marked `sensitive`, so plans do not print it under `values`.
 */
export function formatTerraformValuesLine(fileName: string): string {
  const fileCall = `file("\${path.module}/${fileName}")`
  const expression = isInSecretsFolder(fileName) ? `sensitive(${fileCall})` : fileCall
  return `    ${expression},`
}
