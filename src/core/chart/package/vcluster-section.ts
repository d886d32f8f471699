import { measureIndent } from '../../text/basics.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { createYamlLocator } from '../../text/values/locate.ts'
import { patchValuesText } from '../../text/values/patch/patch-text.ts'
import { setAtPath } from '../../text/values/tree.ts'
import { dumpYaml } from '../../text/values/write-yaml.ts'
import { readValues } from '../../text/values/yaml.ts'

// A wrapper chart has vCluster as a subchart, so vCluster's settings are one section of its values file. This
// file extracts that section as a values file of its own, and writes it back.

export interface VclusterSection {
  /** The section as a separate file, with the same line numbers as in the whole file. */
  readonly text: string
  /** The other values in the file. */
  readonly wrapperValues: JsonObject
  /**
   * Returns the whole file, with the section replaced by the given text. If the file or the given text is
   * unreadable, they cannot be merged, and the given text is returned alone.
   */
  readonly replaceInWholeFile: (sectionText: string) => string
}

/** Matches a line such as `vcluster:` or `vcluster: # comment`, whose value follows on the next lines. */
const blockKeyPattern = /:\s*(#.*)?$/

/** At most this many spaces are removed from the start of a line. */
const maxIndentWidth = 40

/**
 * Extracts the section at a path from a values file. An unreadable file is returned as a whole, so that
 * reading it reports the error.
 */
export function extractVclusterSection(fileText: string, sectionPath: Path): VclusterSection {
  const replaceInWholeFile = (sectionText: string): string => {
    const file = readValues(fileText)
    const section = readValues(sectionText)
    if (!file.ok || !section.ok) return sectionText
    return patchValuesText(fileText, setAtPath(file.values, sectionPath, section.values))
  }
  return { ...findSection(fileText, sectionPath), replaceInWholeFile }
}

/**
 * Descends one key of the path at a time, and collects the values beside it. For the path `vcluster`,
 * `{ a: 1, vcluster: { b: 2 } }` gives the text `b: 2` and the wrapper values `{ a: 1 }`.
 */
function findSection(text: string, sectionPath: Path): Pick<VclusterSection, 'text' | 'wrapperValues'> {
  const [key, ...remainingKeys] = sectionPath
  const parsedFile = readValues(text)
  if (key === undefined || !parsedFile.ok) return { text, wrapperValues: {} }
  const { [key]: value = null, ...siblingValues } = parsedFile.values
  const innerSection = findSection(extractKeyText(text, key, value), remainingKeys)
  const isLastKey = remainingKeys.length === 0
  const wrapperValues = isLastKey ? siblingValues : { ...siblingValues, [key]: innerSection.wrapperValues }
  return { text: innerSection.text, wrapperValues }
}

/**
 * Returns the value of a top-level key as a YAML text of its own. Empty lines before it keep the line
 * numbers.
 */
function extractKeyText(text: string, key: string, value: Json): string {
  const lines = text.split(/\r\n?|\n/)
  const keySpan = createYamlLocator(text)([key])
  // If the key cannot be located in the text, there is no line number to keep. Its value then goes after the
  // last line.
  if (!keySpan) return joinLinesFromIndex(lines.length, dumpMapLines(value))

  const keyLineIndex = keySpan.startLine - 1
  // A value in the key's own line, such as `{a: 1}`, is written anew.
  const isBlock = blockKeyPattern.test(lines[keyLineIndex] ?? '')
  if (!isBlock) return joinLinesFromIndex(keyLineIndex, dumpMapLines(value))

  const blockStartIndex = keyLineIndex + 1
  const blockLines = lines.slice(blockStartIndex, findBlockEnd(lines, blockStartIndex))
  return joinLinesFromIndex(blockStartIndex, blockLines)
}

/** Returns a text that has empty lines up to `startIndex`, and then the given lines, unindented. */
function joinLinesFromIndex(startIndex: number, valueLines: readonly string[]): string {
  const emptyLines = Array<string>(startIndex).fill('')
  return [...emptyLines, ...removeCommonIndent(valueLines), ''].join('\n')
}

/** Returns the index after the last indented line before the next top-level key. */
function findBlockEnd(lines: readonly string[], startIndex: number): number {
  let endIndex = startIndex
  for (let index = startIndex; index < lines.length; index++) {
    const line = lines[index] ?? ''
    const startsWithWhiteSpace = measureIndent(line) > 0
    const isNextTopLevelKey = !startsWithWhiteSpace && !isBlankOrComment(line)
    if (isNextTopLevelKey) break
    if (startsWithWhiteSpace) endIndex = index + 1
  }
  return endIndex
}

function removeCommonIndent(lines: readonly string[]): string[] {
  const contentLines = lines.filter((line) => !isBlankOrComment(line))
  // Without content lines and without the limit, the minimum would be Infinity.
  const indentWidth = Math.min(...contentLines.map(measureIndent), maxIndentWidth)
  return lines.map((line) => (isBlankOrComment(line) ? line.trimStart() : line.slice(indentWidth)))
}

function isBlankOrComment(line: string): boolean {
  return /^\s*(#|$)/.test(line)
}

function dumpMapLines(value: Json): string[] {
  return isObject(value) ? dumpYaml(value).trimEnd().split('\n') : []
}
