import { type LineSpan, createImportedValuesLocator, type Installation } from '../../../import/index.ts'
import { chartVersionCommentPrefix } from '../../../core/text/values/comments/file-header.ts'
import { type FileLine, type TracedValue, type TracedMap, traceJson } from '../index.ts'
import { isObject, type Json, type JsonObject, asList, type Path } from '../../../core/text/json.ts'
import type { Locator } from '../../../core/text/values/locate.ts'
import { isSameJson, getAtPath } from '../../../core/text/values/tree.ts'
import { memoize } from '../memoize.ts'
import { splitNumberedLines } from '../../../core/text/values/positions.ts'

// Finds the lines on which an "installation" sets the name, version and values of a release. An installation
// is a command in a script, or a block of Terraform. Our importer returns the name, version and values
// without their lines, so this file searches the text for them.

/**
 * The lines of a command or block in a file. They are counted from 0, while a `FileLine` is counted from 1.
 */
export interface FileSpan extends LineSpan {
  readonly filePath: string
}

/** A values file that an installer names. */
export interface ReferencedValuesFile {
  readonly filePath: string
  readonly values: JsonObject
  readonly locateValue: Locator
}

/**
 * Finds the line on which a name or version (`word`) is written. It searches `spans` first. Then it searches
 * the files in `otherFilePaths`, where the word counts only if exactly one line has it.
 */
export type WordFinder = (
  word: string,
  spans: readonly FileSpan[],
  otherFilePaths: readonly string[],
) => FileLine | null

export const getSpanStart = ({ filePath, firstLine }: FileSpan): FileLine => ({
  file: filePath,
  line: firstLine + 1,
})

export function createWordFinder(textsByFilePath: ReadonlyMap<string, string>): WordFinder {
  const getWordIndex = memoize((filePath) => indexWords(textsByFilePath.get(filePath) ?? ''))
  const listLineIndexes = (filePath: string, word: string): readonly number[] =>
    getWordIndex(filePath).get(word) ?? []
  return (word, spans, otherFilePaths) => {
    for (const { filePath, firstLine, lastLine } of spans) {
      const lineIndex = listLineIndexes(filePath, word).find(
        (index) => index >= firstLine && index <= lastLine,
      )
      if (lineIndex !== undefined) return { file: filePath, line: lineIndex + 1 }
    }
    // Two lines of a file are enough to know that the word is ambiguous.
    const occurrences = otherFilePaths.flatMap((filePath) =>
      listLineIndexes(filePath, word)
        .slice(0, 2)
        .map((lineIndex) => ({ file: filePath, line: lineIndex + 1 })),
    )
    return occurrences.length === 1 ? (occurrences[0] ?? null) : null
  }
}

/** Matches a name, a version or a range such as `~0.34.*`. */
const wordPattern = /[\w~^][\w.*+-]*/g

/** Maps each word of a text to the indexes of its lines. */
function indexWords(text: string): ReadonlyMap<string, readonly number[]> {
  const lineIndexesByWord = new Map<string, number[]>()
  for (const [lineIndex, line] of splitNumberedLines(text).entries()) {
    for (const word of new Set(stripComment(line).match(wordPattern))) {
      const lineIndexes = lineIndexesByWord.get(word) ?? []
      lineIndexes.push(lineIndex)
      lineIndexesByWord.set(word, lineIndexes)
    }
  }
  return lineIndexesByWord
}

const commentStartPattern = /(?:^|\s)#/

/**
 * Removes the comment of a line. The exception is the comment in which our generated files state their chart
 * version: `# Chart version: 0.36.1` becomes `0.36.1`, so that the version can be found.
 */
function stripComment(line: string): string {
  const lineWithoutVersionPrefix = line.replace(chartVersionCommentPrefix, '')
  const [textBeforeComment = ''] = lineWithoutVersionPrefix.split(commentStartPattern, 1)
  return textBeforeComment
}

type ValueLineFinder = (value: Json, path: Path) => FileLine

/**
 * Attaches a source line to each merged value. It takes the first of these that exists:
 * 1. The line in the last values file that sets the value.
 * 2. The line in the installation itself, such as that of a `--set` option.
 * 3. The line on which the installation starts.
 */
export function traceValues(
  mergedValues: JsonObject,
  valuesFiles: readonly ReferencedValuesFile[],
  installation: Installation,
  installationStart: FileLine,
): TracedMap {
  const locateInlineValue = createInlineValueLocator(installation)
  const findValueLine: ValueLineFinder = (value, path) => {
    const valuesFile = valuesFiles.findLast((candidate) => setsValue(candidate, value, path))
    const position = valuesFile ? valuesFile.locateValue(path) : locateInlineValue(path)
    if (!position) return installationStart
    return { file: valuesFile?.filePath ?? installationStart.file, line: position.startLine }
  }
  return { kind: 'map', location: installationStart, entries: traceEntries(mergedValues, [], findValueLine) }
}

/** Returns a function that finds a value that is written in the installation itself. */
function createInlineValueLocator(installation: Installation): Locator {
  // The installation may contain YAML, such as a here-document.
  const embeddedYaml = installation.valuesOrigin
  // Each path is looked up as it is, and not under the name that it had in an older chart.
  if (embeddedYaml) return createImportedValuesLocator(embeddedYaml, { usesLegacyNames: false })
  // Otherwise it may have values in another syntax, such as `--set` options, or no values at all.
  return installation.locateNonYamlValue ?? (() => null)
}

/**
 * Checks whether a file has this value at the path. For a map, any map counts, because maps are merged from
 * several files.
 */
function setsValue(valuesFile: ReferencedValuesFile, value: Json, path: Path): boolean {
  const valueInFile = getAtPath(valuesFile.values, path)
  if (valueInFile === undefined) return false
  return isObject(value) ? isObject(valueInFile) : isSameJson(valueInFile, value)
}

function traceEntries(map: JsonObject, path: Path, findValueLine: ValueLineFinder): TracedMap['entries'] {
  return new Map(
    Object.entries(map).map(([key, value]) => [key, traceValue(value, [...path, key], findValueLine)]),
  )
}

function traceValue(value: Json, path: Path, findValueLine: ValueLineFinder): TracedValue {
  const location = findValueLine(value, path)
  if (isObject(value)) return { kind: 'map', location, entries: traceEntries(value, path, findValueLine) }
  const isScalar = !Array.isArray(value)
  if (isScalar) return traceJson(value, location)
  const items = asList(value).map((item, index) => traceValue(item, [...path, String(index)], findValueLine))
  return { kind: 'list', location, items }
}
