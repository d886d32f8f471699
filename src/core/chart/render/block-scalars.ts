import { fromYaml } from '../../text/go/read-yaml.ts'
import type { JsonObject } from '../../text/json.ts'

// Reproduces the strings that result when a chart template prints text into YAML block scalars (`key: |-`).

/** Matches text that has only printable ASCII characters and line breaks. */
const printableAsciiPattern = /^[\n -~]*$/

/** Matches the spaces before the first word of a text, unless its first line is blank. */
const firstIndentPattern = /^ *(?=[^ \n])/

const trailingLineBreaksPattern = /\n+$/

/**
 * Returns the strings that Helm reads if a manifest ends with these texts, each below its `key: |-`. The
 * texts must already be indented. YAML removes the indentation of the first line from every line, and drops
 * the last line breaks: `{a: '  x\n    y\n'}` gives `{a: 'x\n  y'}`.
 * @throws HelmError if the result is not valid YAML, as when a line is indented less than the first
 */
export function readAsBlockScalars(textsByKey: Readonly<Record<string, string>>): JsonObject {
  return readWithoutYamlParser(textsByKey) ?? readWithYamlParser(textsByKey)
}

/** This is the fast way for the usual texts. It returns null if any text needs the parser. */
function readWithoutYamlParser(textsByKey: Readonly<Record<string, string>>): JsonObject | null {
  const lastKey = Object.keys(textsByKey).at(-1)
  const entries: [key: string, content: string][] = []
  for (const [key, text] of Object.entries(textsByKey)) {
    // Helm trims the white space at the end of a manifest.
    const content = readSimpleBlock(key === lastKey ? text.trimEnd() : text)
    if (content === null) return null
    entries.push([key, content])
  }
  return Object.fromEntries(entries)
}

/** Reads one block scalar. Returns null unless it is ASCII, and no line is indented less than the first. */
function readSimpleBlock(text: string): string | null {
  if (!printableAsciiPattern.test(text)) return null
  const [indent] = firstIndentPattern.exec(text) ?? []
  if (indent === undefined) return null
  const lines = text.split('\n')
  const areAllLinesIndented = lines.every((line) => line.startsWith(indent) || line.trim() === '')
  if (!areAllLinesIndented) return null
  const content = lines.map((line) => line.slice(indent.length)).join('\n')
  return content.replace(trailingLineBreaksPattern, '')
}

/**
 * Rebuilds the end of a manifest and parses it. To nest below `data:`, keys and texts both move right by 2
 * spaces.
 */
function readWithYamlParser(textsByKey: Readonly<Record<string, string>>): JsonObject {
  const blocks = Object.entries(textsByKey).map(
    ([key, text]) => `  ${key}: |-\n${indentEveryLine(2, text)}\n`,
  )
  const document = fromYaml(`data:\n${blocks.join('').trimEnd()}\n`) as JsonObject
  return document['data'] as JsonObject
}

/** Puts spaces before every line, including empty ones, like the template function `indent`. */
export function indentEveryLine(spaceCount: number, text: string): string {
  const padding = ' '.repeat(spaceCount)
  return padding + text.replaceAll('\n', `\n${padding}`)
}
