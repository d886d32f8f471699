import { type Json, onceFor, type PathChange } from '../../core/index.ts'
import type { FoundCluster } from '../evaluate/found-cluster.ts'
import { type FileLine, getTraced } from '../evaluate/traced.ts'
import type { NamedFile } from '../upgrades/identify.ts'
import type { FoundInRepository } from '../upgrades/open-clusters.ts'
import { isWritable } from './places.ts'

/** The line that determines the chart version of a virtual cluster; null if there is none. */
export const versionPlace = ({ version, versionRange }: FoundCluster): FileLine | null =>
  (version ?? versionRange)?.at ?? null

/**
 * Moves a version range to the minor version of `version`, in the same form: for 0.35.1, `0.34.x` gives `0.35.x`, and `~0.34.2` gives
 * `~0.35.1`. Null for other forms, such as `>=0.34`, which a person has to decide.
 */
function widened(range: string, version: string): string | null {
  const [whole, sign = '', patch = ''] = /^([~^]?v?)\d+\.\d+(\.(?:\d+|[xX*]))?$/.exec(range) ?? []
  if (whole === undefined) return null
  const minor = version.split('.', 2).join('.')
  return `${sign}${/\d/.test(patch) ? version : `${minor}${patch}`}`
}

/** Replaces one line. Used for values that are not YAML keys of the values: a version, a parameter, or the value of a JSON patch. */
export interface LineEdit {
  readonly file: NamedFile
  /** From 1. */
  readonly line: number
  readonly text: string
}

const linesOf = onceFor(({ text }: NamedFile) => text.split('\n'))

/**
 * Replaces the whole word `old` in a line with `next`. Other fields of the line may have the same text, so the first occurrence after `key`
 * is preferred. Null if the word is not there, or the file cannot be written.
 */
function replaceWord(file: NamedFile, line: number, key: RegExp, old: string, next: string): LineEdit | null {
  const text = linesOf(file)[line - 1] ?? ''
  const starts = [...text.matchAll(/(?<![\w.])/g)].map(({ index }) => index)
  const matches = starts.filter(
    (start) => text.startsWith(old, start) && !/\w/.test(text[start + old.length] ?? ''),
  )
  const at = matches.find((start) => start >= text.search(key)) ?? matches[0]
  return at === undefined || !isWritable(file)
    ? null
    : { file, line, text: text.slice(0, at) + next + text.slice(at + old.length) }
}

/** The edit that sets the chart version; null if its line does not contain the version literally, or cannot be changed. */
export function versionEdit(found: FoundInRepository, version: string): LineEdit | null {
  const old = found.version ?? found.versionRange
  if (!old) return null
  const next = found.version
    ? `${old.value.startsWith('v') ? 'v' : ''}${version}`
    : widened(old.value, version)
  const key = /\b(?:version|tag|semver|targetRevision)["']?[ \t]*[:=]/
  return next === null ? null : replaceWord(found.fileAt(old.at.file), old.at.line, key, old.value, next)
}

/** The value as a word that needs no quotes in YAML, a shell or a Terraform string; null if it is not such a word. */
const plainWord = (value: Json | undefined): string | null =>
  value !== undefined && typeof value !== 'object' && /^[\w./-]+$/.test(String(value)) ? String(value) : null

/** How many lines a parameter's name may be away from its value. */
const reach = 2

/**
 * Changes a value that is passed as a parameter, such as `--set volumeClaim.size=5Gi`. The setting's name must be near the value.
 * Otherwise, the value is in a variable that other applications may use too, and the result is null.
 */
export function parameterEdit(
  found: FoundInRepository,
  { path, before, after }: PathChange,
): LineEdit | null {
  const [at, old, next] = [getTraced(found.values, path)?.at, plainWord(before), plainWord(after)]
  if (!at || old === null || next === null || !path.every((key) => /^\w+$/.test(key))) return null
  const file = found.fileAt(at.file)
  const name = new RegExp(path.join('[./]'))
  const near = linesOf(file).slice(Math.max(0, at.line - 1 - reach), at.line + reach)
  return near.some((line) => name.test(line)) ? replaceWord(file, at.line, name, old, next) : null
}
