import { type Json, onceFor, type PathChange } from '../../core/index.ts'
import type { FoundCluster } from '../evaluate/found-cluster.ts'
import { type FileLine, getTraced } from '../evaluate/traced.ts'
import type { NamedFile } from '../upgrades/identify.ts'
import type { FoundInRepository } from '../upgrades/open-clusters.ts'
import { isWritable } from './places.ts'

/** The line that determines the chart version of a virtual cluster; null if there is none. */
export const versionPlace = ({ version, versionRange }: FoundCluster): FileLine | null =>
  (version ?? versionRange)?.at ?? null

/** A range for the next minor version in the same form: `0.34.x`, `~0.34.2`. Null for others, which a person has to decide about. */
function widened(range: string, version: string): string | null {
  const [whole, sign = '', patch = ''] = /^([~^]?v?)\d+\.\d+(\.(?:\d+|[xX*]))?$/.exec(range) ?? []
  if (whole === undefined) return null
  const minor = version.split('.', 2).join('.')
  return `${sign}${/\d/.test(patch) ? version : `${minor}${patch}`}`
}

/** A new text for one line, for what is not written as a key of the values: a version, a parameter, or the value of a JSON patch. */
export interface LineEdit {
  readonly file: NamedFile
  /** From 1. */
  readonly line: number
  readonly text: string
}

const linesOf = onceFor(({ text }: NamedFile) => text.split('\n'))

/** Replaces the first whole word `old` after `key`, or else the first in the line. Other fields of that line may have the same text. */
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

/** Null if the line that determines the version does not contain it as such. */
export function versionEdit(found: FoundInRepository, version: string): LineEdit | null {
  const old = found.version ?? found.versionRange
  if (!old) return null
  const next = found.version
    ? `${old.value.startsWith('v') ? 'v' : ''}${version}`
    : widened(old.value, version)
  const key = /\b(?:version|tag|semver|targetRevision)["']?[ \t]*[:=]/
  return next === null ? null : replaceWord(found.fileAt(old.at.file), old.at.line, key, old.value, next)
}

/** Text that means the same in YAML, in a shell and in Terraform. */
const plainWord = (value: Json | undefined): string | null =>
  value !== undefined && typeof value !== 'object' && /^[\w./-]+$/.test(String(value)) ? String(value) : null

/** A parameter has its name within so many lines of its value. */
const reach = 2

/**
 * Changes a value such as that of `--set volumeClaim.size=5Gi`. The name of the setting must be beside it: otherwise, it is a variable,
 * which other applications may use as well.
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
