import { type LineSpan, locateValues, type Installation } from '../../core/exchange/import/index.ts'
import { versionComment } from '../../core/text/values/file-header.ts'
import { type FileLine, type Traced, type TracedMap, traceJson } from '../evaluate/index.ts'
import { isObject, type Json, type JsonObject, listOf, type Path } from '../../core/text/json.ts'
import type { Locator } from '../../core/text/values/locate.ts'
import { equals, get } from '../../core/text/values/tree.ts'
import { memoize } from '../evaluate/memoize.ts'

/** A command or block in a file. */
export interface FileSpan extends LineSpan {
  readonly file: string
}

export const startOfSpan = ({ file, line }: FileSpan): FileLine => ({ file, line: line + 1 })

/** Maps each word of a text to its 1-based lines. Comments are skipped, except the one in which our generated files state their version. */
function wordLines(text: string): ReadonlyMap<string, readonly number[]> {
  const words = new Map<string, number[]>()
  for (const [index, line] of text.split('\n').entries())
    for (const word of new Set(
      line
        .replace(versionComment, '')
        .split(/(?:^|\s)#/, 1)[0]
        ?.match(/[\w~^][\w.*+-]*/g),
    )) {
      const lines = words.get(word) ?? []
      words.set(word, lines)
      lines.push(index + 1)
    }
  return words
}

/**
 * Finds the line on which a name or version (`word`) is written: in one of `spans`, or else in the files `others`, if exactly one of their
 * lines has it.
 */
export type WordFinder = (
  word: string,
  spans: readonly FileSpan[],
  others: readonly string[],
) => FileLine | null

export function wordFinder(texts: ReadonlyMap<string, string>): WordFinder {
  const wordsOf = memoize((file) => wordLines(texts.get(file) ?? ''))
  const linesOf = (file: string, word: string): readonly number[] => wordsOf(file).get(word) ?? []
  return (word, spans, others) => {
    for (const { file, line: first, lastLine } of spans) {
      const line = linesOf(file, word).find((one) => one > first && one <= lastLine + 1)
      if (line !== undefined) return { file, line }
    }
    const all = others.flatMap((file) =>
      linesOf(file, word)
        .slice(0, 2)
        .map((line) => ({ file, line })),
    )
    return all.length === 1 ? (all[0] ?? null) : null
  }
}

/** A values file that an installer names. */
export interface JoinedFile {
  readonly file: string
  readonly values: JsonObject
  readonly find: Locator
}

/** Attaches a source line to each merged value: its line in the last of `files` that sets it, or else in the installer's own file. */
export function traceValues(
  values: JsonObject,
  files: readonly JoinedFile[],
  { origin, find }: Installation,
  start: FileLine,
): TracedMap {
  const findInline = (origin ? null : find) ?? locateValues(origin, false)
  const placeOf = (value: Json, path: Path): FileLine => {
    const source = files.findLast((one) => {
      const own = get(one.values, path)
      return own !== undefined && (isObject(value) ? isObject(own) : equals(own, value))
    })
    const found = (source?.find ?? findInline)(path)
    return found ? { file: source?.file ?? start.file, line: found.startLine } : start
  }
  const trace = (value: Json, path: Path): Traced => {
    const at = placeOf(value, path)
    if (isObject(value)) return { kind: 'map', at, entries: entriesOf(value, path) }
    if (!Array.isArray(value)) return traceJson(value, at)
    const items = listOf(value).map((item, index) => trace(item, [...path, String(index)]))
    return { kind: 'list', at, items }
  }
  const entriesOf = (map: JsonObject, path: Path): TracedMap['entries'] =>
    new Map(Object.entries(map).map(([key, value]) => [key, trace(value, [...path, key])]))
  return { kind: 'map', at: start, entries: entriesOf(values, []) }
}
