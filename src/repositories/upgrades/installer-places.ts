import { type LineSpan, locateValues, type Installation } from '../../core/exchange/import/index.ts'
import { chartVersionCommentPrefix } from '../../core/text/values/file-header.ts'
import { type FileLine, type TracedValue, type TracedMap, traceJson } from '../evaluate/index.ts'
import { isObject, type Json, type JsonObject, asList, type Path } from '../../core/text/json.ts'
import type { Locator } from '../../core/text/values/locate.ts'
import { isSameJson, getAtPath } from '../../core/text/values/tree.ts'
import { memoize } from '../evaluate/memoize.ts'

// Finds the lines on which a script or Terraform module sets the name, version and values of a release. Our
// importer only returns the results, so their lines are found by searching.

/** The lines of a command or block in a file. They start at 0. */
export interface FileSpan extends LineSpan {
  readonly filePath: string
}

export const getSpanStart = ({ filePath, firstLine }: FileSpan): FileLine => ({
  file: filePath,
  line: firstLine + 1,
})

/**
 * Maps each word of a text to its 1-based lines. Comments are skipped, except the one in which our generated
 * files state their version.
 */
function indexWords(text: string): ReadonlyMap<string, readonly number[]> {
  const words = new Map<string, number[]>()
  for (const [index, line] of text.split('\n').entries()) {
    const [code] = line.replace(chartVersionCommentPrefix, '').split(/(?:^|\s)#/, 1)
    // A word may be a name, a version or a range such as `~0.34.*`.
    for (const word of new Set(code?.match(/[\w~^][\w.*+-]*/g))) {
      const lines = words.get(word) ?? []
      words.set(word, lines)
      lines.push(index + 1)
    }
  }
  return words
}

/**
 * Finds the line on which a name or version (`word`) is written: in one of `spans`, or else in `otherPaths`,
 * if exactly one of their lines has it.
 */
export type WordFinder = (
  word: string,
  spans: readonly FileSpan[],
  otherPaths: readonly string[],
) => FileLine | null

export function createWordFinder(texts: ReadonlyMap<string, string>): WordFinder {
  const getWordIndex = memoize((filePath) => indexWords(texts.get(filePath) ?? ''))
  const listWordLines = (filePath: string, word: string): readonly number[] =>
    getWordIndex(filePath).get(word) ?? []
  return (word, spans, otherPaths) => {
    for (const { filePath, firstLine, lastLine } of spans) {
      const line = listWordLines(filePath, word).find(
        (candidate) => candidate > firstLine && candidate <= lastLine + 1,
      )
      if (line !== undefined) return { file: filePath, line }
    }
    // Two lines of a file are enough to know that the word is ambiguous.
    const occurrences = otherPaths.flatMap((filePath) =>
      listWordLines(filePath, word)
        .slice(0, 2)
        .map((line) => ({ file: filePath, line })),
    )
    return occurrences.length === 1 ? (occurrences[0] ?? null) : null
  }
}

/** A values file that an installer names. */
export interface ReferencedValuesFile {
  readonly filePath: string
  readonly values: JsonObject
  readonly find: Locator
}

/**
 * Attaches a source line to each merged value: its line in the last of `files` that sets it, or else in the
 * installer's own file.
 */
export function traceValues(
  values: JsonObject,
  files: readonly ReferencedValuesFile[],
  { valuesOrigin, locateNonYamlValue }: Installation,
  start: FileLine,
): TracedMap {
  // `origin` is the place of values that are embedded in the installer's file. Without it, the importer's
  // `find` is used.
  const hasLegacyNames = false
  const findInline = (valuesOrigin ? null : locateNonYamlValue) ?? locateValues(valuesOrigin, hasLegacyNames)
  const findLine = (value: Json, path: Path): FileLine => {
    const source = files.findLast((valuesFile) => {
      const valueInFile = getAtPath(valuesFile.values, path)
      return (
        valueInFile !== undefined &&
        (isObject(value) ? isObject(valueInFile) : isSameJson(valueInFile, value))
      )
    })
    const position = (source?.find ?? findInline)(path)
    return position ? { file: source?.filePath ?? start.file, line: position.startLine } : start
  }
  const trace = (value: Json, path: Path): TracedValue => {
    const at = findLine(value, path)
    if (isObject(value)) return { kind: 'map', location: at, entries: traceEntries(value, path) }
    if (!Array.isArray(value)) return traceJson(value, at)
    const items = asList(value).map((item, index) => trace(item, [...path, String(index)]))
    return { kind: 'list', location: at, items }
  }
  const traceEntries = (map: JsonObject, path: Path): TracedMap['entries'] =>
    new Map(Object.entries(map).map(([key, value]) => [key, trace(value, [...path, key])]))
  return { kind: 'map', location: start, entries: traceEntries(values, []) }
}
