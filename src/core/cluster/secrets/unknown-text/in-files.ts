import type { Json, JsonObject } from '../../../text/json.ts'
import { hideComment, hideInStructure, hideInText, hidePart, type TextHiding } from './in-text.ts'
import { hideUnknownText, type HidingOptions } from './in-values.ts'
import { isGuardedName, isPlainValue } from './plain-values.ts'

/**
 * Hides the comments and the unknown text of a file that installs a release. Each line keeps its number.
 * @param valuesInFile tell which texts their settings allow, because a file can have them at any place
 */
export function hideUnknownTextInFile(
  text: string,
  valuesInFile: readonly JsonObject[],
  options: HidingOptions = {},
): { readonly text: string; readonly hiddenParts: readonly string[] } {
  const results = valuesInFile.map((values) => hideUnknownText(values, options))
  const keptTexts = new Set(results.flatMap(({ values }) => listTexts(values)))
  const unknownParts = new Set(
    results.flatMap(({ unknownTexts }) => unknownTexts.flatMap(({ parts }) => parts)),
  )
  const hiding: TextHiding = {
    hiddenParts: [],
    overrule: (name, value) => {
      if (unknownParts.has(value)) return false
      return (!isGuardedName(name) && keptTexts.has(collapseSpaces(value))) || undefined
    },
  }
  const hiddenText = hideInStructure('', text, hiding) ?? hideInCode(text, hiding)
  return { text: hiddenText, hiddenParts: hiding.hiddenParts }
}

/** A file may wrap and indent a value. */
const collapseSpaces = (text: string): string => text.trim().replaceAll(/\s+/g, ' ')

function listTexts(value: Json): readonly string[] {
  if (typeof value !== 'object' || value === null) return [collapseSpaces(String(value))]
  return Object.values(value).flatMap(listTexts)
}

const codeTokenPattern = new RegExp(
  [
    String.raw`(?<=^|\s)(?<comment>(?:#|//).*|/\*[^]*?(?:\*/|(?![^])))`,
    String.raw`"(?<quoted>(?:[^"\\\r\n]|\\.)*)(?<closingQuote>"?)`,
    // The YAML in a heredoc has values without quotes.
    String.raw`(?<=: |- )(?![\w.-]{1,200}:\s|- )(?<bare>[^\s"{[|>#](?:[^\s]| (?![ #]))*)`,
    String.raw`(?<word>[^\s"'{}[\]()<>|,]+)`,
  ].join('|'),
  'g',
)

/** For Terraform, and for YAML that cannot be read. */
function hideInCode(text: string, hiding: TextHiding): string {
  let name = ''
  let result = ''
  let position = 0
  for (const { 0: token, index, groups = {} } of text.matchAll(codeTokenPattern)) {
    const { comment, quoted, closingQuote, bare } = groups
    result += text.slice(position, index)
    position = index + token.length
    const isKey = token.endsWith(':') || /^ {0,80}=/.test(text.slice(position, position + 81))
    if (comment !== undefined)
      result += comment.replaceAll(/\S(?:.*\S)?/g, (line) => hideComment(line, hiding))
    else if (quoted !== undefined) result += `"${hideInText(name, quoted, hiding)}${closingQuote}`
    else if (bare !== undefined || (!isKey && token !== '=')) result += hideInText(name, token, hiding)
    else result += isPlainValue('name', token.replace(/:$/, '')) ? token : hidePart(token, hiding)
    if (isKey) name = token
    else if (token !== '=') name = 'name'
  }
  return result + text.slice(position)
}
