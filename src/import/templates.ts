import { readValues } from '../core/text/values/yaml.ts'
import { measureIndent } from '../core/text/basics.ts'

// Makes the templates of other tools readable as YAML, without evaluating them. A tag is a placeholder such
// as `{{ .name }}` or `${NAME}`, or a control tag such as `{% if x %}`, which has no value of its own.

type TemplatedValues = ReturnType<typeof readValues> & { readonly text: string }

/**
 * Matches any tag. A tag may have at most 500 characters, so that unclosed tags cannot make the search
 * quadratic.
 */
const tagPattern = new RegExp(
  [
    /\{\{.{0,500}?\}\}/.source, // Go templates and Jinja: `{{ .name }}`.
    /\{[%#].{0,500}?[%#]\}/.source, // Jinja: `{% if x %}` or `{# comment #}`.
    /%\{[^}]{0,500}\}/.source, // Terraform: `%{ if x }`.
    /<%.{0,500}?%>/.source, // ERB: `<%= name %>`.
    /\$\{[^}]{0,500}\}/.source, // Terraform and the shell: `${NAME}`.
  ].join('|'),
  'g',
)

const controlTagPattern = new RegExp(
  [
    /^\{\{-?\s*(?:if|else|end|range|with|define|block|template|break|continue)\b/.source, // A keyword of Go templates.
    /^\{\{-?\s*(?:\/\*|\$\w+\s*:?=)/.source, // A comment or an assignment of Go templates.
    /^(?:\{[%#]|%\{|<%(?!=))/.source, // Any statement of Jinja, Terraform or ERB.
  ].join('|'),
)

/** Matches a control tag that starts a condition, loop or other block. */
const openingTagPattern = new RegExp(
  [
    /^\{\{-?\s*(?:if|range|with|define|block)\b/.source, // Go templates.
    /^\{%-?\s*(?!end|el)/.source, // Jinja.
    /^%\{~?\s*(?:if|for)\b/.source, // Terraform.
    /^<%-?\s*(?:if|unless|for)\b/.source, // ERB.
  ].join('|'),
)

/** Matches `{{ end }}`, `{% endif %}`, `%{ endfor }` and `<% end %>`. */
const closingTagPattern = /^(?:\{\{-?\s*end\b|\{%-?\s*end|%\{~?\s*end|<%-?\s*end\b)/

/** Splits a line of YAML, such as `  - name: a # comment`, into its parts. */
const linePartsPattern = new RegExp(
  [
    /^(?<indentAndDashes>\s*(?:- +)*)/.source,
    // The key is optional. It is plain, in double quotes or in single quotes.
    /(?:(?<key>[^\s#'"[{-][^:#]*|"[^"]*"|'[^']*')(?<colon>\s*:(?:\s+|$)))?/.source,
    /(?<value>.*?)(?<comment>\s+#.*)?$/.source,
  ].join(''),
)

/** Matches a line that ends with `|` or `>-`, and so starts a block scalar: a text of several lines. */
const blockScalarHeaderPattern = /(?:^|[\s:-])[|>][-+\d]*\s*(?:#.*)?$/

/** Matches a scalar within `[a, b]` or `{a: b}`. */
const flowScalarPattern = new RegExp(
  [
    /"(?:\\.|[^"\\])*"/.source,
    /'[^']*'/.source,
    /(?:[^\s[\]{},'":]|:(?!\s)| +(?![\s[\]{},#]))+/.source, // Without quotes. It can have inner colons and spaces.
  ].join('|'),
  'g',
)

/** Matches the start of a quoted text, block scalar, anchor, alias, explicit type (`!!str`) or comment. */
const yamlIndicatorPattern = /^["'|>&*!#]/
const flowCollectionStartPattern = /^[[{]/
const openingQuotePattern = /^["']/
const textAfterSpacesPattern = /\S.*/

/**
 * Reads values like Helm does. If that fails, it converts the template to YAML and tries again. The result
 * includes the text that was read.
 */
export function readTemplatedValues(text: string): TemplatedValues {
  const result = readValues(text)
  if (result.ok) return { ...result, text }
  const yamlText = convertTemplateToYaml(text)
  if (yamlText === text) return { ...result, text }
  return { ...readValues(yamlText), text: yamlText }
}

/**
 * Puts placeholders in quotes, and comments out the lines that only have tags. For example,
 * `name: {{ .name }}` becomes `name: '{{ .name }}'`, and `{{ if .x }}` becomes `# {{ if .x }}`. Line numbers
 * and the content of block scalars stay the same.
 */
export function convertTemplateToYaml(text: string): string {
  const yamlLines: string[] = []
  let blockScalarHeaderIndent: number | null = null
  let isInMultilineTag = false
  for (const line of text.split('\n')) {
    const indent = measureIndent(line)
    if (isInMultilineTag) {
      yamlLines.push(`#${line}`)
      isInMultilineTag = !line.includes('}}')
    } else if (continuesBlockScalar(line, blockScalarHeaderIndent)) {
      yamlLines.push(line)
    } else {
      blockScalarHeaderIndent = blockScalarHeaderPattern.test(line) ? indent : null
      isInMultilineTag = opensMultilineTag(line.slice(indent))
      yamlLines.push(isInMultilineTag ? commentOutLine(line, indent) : convertLine(line, indent))
    }
  }
  return yamlLines.join('\n')
}

/**
 * @param headerIndent the indentation of the line that started the current block scalar; null outside of one
 */
function continuesBlockScalar(line: string, headerIndent: number | null): boolean {
  if (headerIndent === null) return false
  return line.trim() === '' || measureIndent(line) > headerIndent
}

function convertLine(line: string, indent: number): string {
  if (!hasTag(line)) return line
  // The carriage return of a Windows line end is not part of the value.
  if (line.endsWith('\r')) return `${convertLine(line.trimEnd(), indent)}\r`
  return hasOnlyTags(line)
    ? commentOutLine(line, indent)
    : quoteKeyAndValue(removeOuterControlTags(line, indent))
}

/** Checks whether `convertTemplateToYaml` comments out a line. The line has no indentation. */
export const isTagLine = (line: string): boolean => hasOnlyTags(line) || opensMultilineTag(line)

const hasOnlyTags = (line: string): boolean => line.replaceAll(tagPattern, '').trim() === ''

const opensMultilineTag = (line: string): boolean => line.startsWith('{{') && !line.includes('}}')

function hasTag(text: string): boolean {
  return text.search(tagPattern) >= 0
}

function commentOutLine(line: string, indent: number): string {
  return `${line.slice(0, indent)}# ${line.slice(indent)}`
}

/** Turns `{{ if .x }}enabled: true{{ end }}` into `enabled: true`. */
function removeOuterControlTags(line: string, indent: number): string {
  const tagMatches = [...line.matchAll(tagPattern)]
  const settingStart = skipLeadingControlTags(line, indent, tagMatches)
  const settingEnd = findTrailingClosingTag(line, settingStart, tagMatches)?.index ?? line.length
  return line.slice(0, indent) + line.slice(settingStart, settingEnd)
}

/** Returns the offset after the control tags with which a line starts. */
function skipLeadingControlTags(
  line: string,
  indent: number,
  tagMatches: readonly RegExpExecArray[],
): number {
  let offset = indent
  for (const tagMatch of tagMatches) {
    const [tag] = tagMatch
    const hasTextBeforeTag = line.slice(offset, tagMatch.index).trim() !== ''
    if (hasTextBeforeTag || !controlTagPattern.test(tag)) break
    offset = tagMatch.index + tag.length
  }
  return offset
}

/**
 * Returns the closing tag that ends a line. If a condition opens within the setting, that tag belongs to the
 * setting, and the result is null.
 */
function findTrailingClosingTag(
  line: string,
  settingStart: number,
  tagMatches: readonly RegExpExecArray[],
): RegExpExecArray | null {
  const lastMatch = tagMatches.at(-1)
  if (!lastMatch) return null
  const [lastTag] = lastMatch
  const isAtLineEnd = line.slice(lastMatch.index + lastTag.length).trim() === ''
  if (!isAtLineEnd || !closingTagPattern.test(lastTag)) return null
  const matchesInSetting = tagMatches.filter(({ index }) => index >= settingStart)
  const hasOpeningTagInSetting = matchesInSetting.some(([tag]) => openingTagPattern.test(tag))
  return hasOpeningTagInSetting ? null : lastMatch
}

/**
 * Overwrites each character of each tag with `x`. Tags may contain any character, so the YAML structure is
 * read without them.
 */
function maskTags(text: string): string {
  return text.replaceAll(tagPattern, (tag) => 'x'.repeat(tag.length))
}

function quoteKeyAndValue(line: string): string {
  const maskedParts = linePartsPattern.exec(maskTags(line))?.groups ?? {}
  // Masking keeps all lengths, so the original line is cut at the same offsets.
  let offset = 0
  const takeNextOriginalPart = (maskedPart = ''): string => {
    const partStart = offset
    offset += maskedPart.length
    return line.slice(partStart, offset)
  }
  const indentAndDashes = takeNextOriginalPart(maskedParts['indentAndDashes'])
  const key = takeNextOriginalPart(maskedParts['key'])
  const colon = takeNextOriginalPart(maskedParts['colon'])
  const value = takeNextOriginalPart(maskedParts['value'])
  const comment = takeNextOriginalPart(maskedParts['comment'])
  return indentAndDashes + quoteIfTagged(key) + colon + quoteIfTagged(value) + comment
}

/** Quotes a plain scalar that has a tag, or each such scalar in `[a, b]` or `{a: b}`. */
function quoteIfTagged(keyOrValue: string): string {
  if (!hasTag(keyOrValue)) return keyOrValue
  const maskedText = maskTags(keyOrValue)
  if (yamlIndicatorPattern.test(maskedText)) return keyOrValue
  if (!flowCollectionStartPattern.test(maskedText)) return wrapInQuotes(keyOrValue)
  return quoteFlowScalars(keyOrValue, maskedText)
}

/** Turns `[a, {{ .b }}]` into `[a, '{{ .b }}']`. */
function quoteFlowScalars(collection: string, maskedCollection: string): string {
  let quotedCollection = ''
  let previousEnd = 0
  for (const scalarMatch of maskedCollection.matchAll(flowScalarPattern)) {
    const [maskedScalar] = scalarMatch
    const scalarEnd = scalarMatch.index + maskedScalar.length
    const scalar = collection.slice(scalarMatch.index, scalarEnd)
    const shouldQuote = !openingQuotePattern.test(maskedScalar) && hasTag(scalar)
    quotedCollection += collection.slice(previousEnd, scalarMatch.index)
    // Only the text after the leading spaces is wrapped, so the spaces stay outside the quotes.
    quotedCollection += shouldQuote ? scalar.replace(textAfterSpacesPattern, wrapInQuotes) : scalar
    previousEnd = scalarEnd
  }
  return quotedCollection + collection.slice(previousEnd)
}

function wrapInQuotes(text: string): string {
  return `'${text.replaceAll("'", "''")}'`
}
