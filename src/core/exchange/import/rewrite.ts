import { trimBlankEnd } from '../../text/go/line-breaks.ts'
import type { JsonObject } from '../../text/json.ts'
import { isBlank } from '../../text/paste/step.ts'
import { patchText } from '../../text/values/patch-text.ts'
import { diff, equals, get, set, unset } from '../../text/values/tree.ts'
import { readValues } from '../../text/values/yaml.ts'
import { blockAt, type TextOrigin } from './embedded-text.ts'
import { importText } from './import-text.ts'
import type { ImportedRelease, ImportOptions } from './result.ts'
import { transplant } from './transplant.ts'

/** Replaces the values at `origin` in `input` with the YAML text `written`, including its comments. Null if that is not possible. */
function writeIn(input: string, origin: TextOrigin, written: string): string | null {
  const { text, at } = origin
  if (at.length === 0) return transplant(input, origin, written)
  const block = blockAt(text, at)
  if (!block) return null
  const { lines, start, end, indent } = block
  const old = lines.slice(start, end)
  const first = old.findIndex((line) => !isBlank(line))
  const last = old.findLastIndex((line) => !isBlank(line))
  const moved = trimBlankEnd(written)
    .split(/\r\n?|\n/)
    .map((line) => (isBlank(line) ? '' : ' '.repeat(indent) + line))
  const changed = [...lines.slice(0, start), ...old.slice(0, first), ...moved, ...old.slice(last + 1)]
  return transplant(input, origin, [...changed, ...lines.slice(end)].join('\n'))
}

/** Writes only the differences, so that values from elsewhere (`set`, parameters, `valuesFrom`) are not duplicated. */
function changeIn(input: string, { values, origin }: ImportedRelease, wanted: JsonObject): string | null {
  if (!origin) return null
  const document = readValues(origin.text)
  const own = document.ok ? (get(document.values, origin.at) ?? {}) : {}
  const changed = diff(values, wanted).reduce<JsonObject>(
    (tree, { path, after }) => (after === undefined ? unset(tree, path) : set(tree, path, after)),
    own as JsonObject,
  )
  const whole = origin.at.length > 0 && document.ok ? set(document.values, origin.at, changed) : changed
  return transplant(input, origin, patchText(origin.text, whole))
}

/**
 * Replaces the values in the user's file, in any supported format, and keeps everything else. The result is imported again to verify it.
 * Null if the file does not contain the values as YAML, or if something else in it overrides them.
 * @param wanted the new values, as `importText` returns them
 */
export async function rewriteValues(
  file: string,
  wanted: JsonObject,
  options: ImportOptions,
): Promise<string | null> {
  const now = await importText(file, options)
  const changed = now.ok ? changeIn(file, now, wanted) : null
  if (changed === null || isExpanded(file, changed)) return null
  const again = await importText(changed, options)
  return again.ok && equals(again.values, wanted) ? changed : null
}

export interface ReplacedValues {
  readonly text: string
  /** Whether the rest of the text is kept; otherwise the result is a values file, because the place of the values was not found. */
  readonly isExact: boolean
}

/**
 * Replaces the values of an imported file in place, or else returns them as a plain values file.
 * @param options the options with which the file was imported
 */
export async function replaceValues(
  file: string,
  { isFile, converted, text }: ImportedRelease,
  values: JsonObject,
  options: ImportOptions,
): Promise<ReplacedValues> {
  const whole = isFile ? null : await rewriteValues(file, values, options)
  if (whole !== null) return { text: whole, isExact: true }
  return { text: patchText(converted === null ? (text ?? '') : file, values), isExact: isFile }
}

const signsIn = (text: string): number => text.match(/[$`\\]|%\{/g)?.length ?? 0

/**
 * Whether the file has an unquoted here-document and the change adds `$`, `%{`, a backtick or a backslash, which a shell or Terraform may expand.
 */
const isExpanded = (file: string, changed: string): boolean =>
  /<<-?[ \t]*\w/.test(file) && signsIn(changed) > signsIn(file)

/** Places where a file may contain a chart version, with their current text. */
const versions = /\b((?:version|tag|targetRevision)["']?[ \t]*[:=][ \t]*)("[^"\n]*"|'[^'\n]*'|[^\s,{}#\]]+)/g
const maxVersions = 30

/** Yields the file with each of its versions replaced in turn. */
function* withVersion(text: string, version: string): Generator<string> {
  for (const { 0: all, 1: key = '', 2: old = '', index } of [...text.matchAll(versions)].slice(
    0,
    maxVersions,
  )) {
    const quote = /^["']/.exec(old)?.[0] ?? ''
    if (/\d/.test(old))
      yield text.slice(0, index) + key + quote + version + quote + text.slice(index + all.length)
  }
}

interface Wanted {
  /** The release to update, if the file installs several. */
  readonly release: string
  /** The values file with its comments; or only the values, so that the comments in the file are kept. */
  readonly values: string | JsonObject
  /** The chart version, `0.36.1`; null if it stays. */
  readonly version: string | null
  /** Objects of other files, from which the file takes values. */
  readonly around?: readonly JsonObject[]
}

export interface Rewritten {
  readonly text: string
  /** The parts that could not be updated, because the file takes them from elsewhere. */
  readonly open: readonly ('values' | 'version')[]
  /** Whether some values come from a Secret. */
  readonly hasSecret?: true
}

/**
 * Updates the values and chart version in the user's HelmRelease, Application or Terraform, and keeps everything else as written. The
 * result is read again to verify each change. Null if the file cannot be read.
 */
export async function rewriteFile(
  file: string,
  { release, values, version, around = [] }: Wanted,
): Promise<Rewritten | null> {
  const text = typeof values === 'string' ? values : null
  const read = async (given: string | null): Promise<ImportedRelease | null> => {
    const result = given === null ? null : await importText(given, { release, around })
    return result?.ok ? result : null
  }
  const now = await read(file)
  const wanted = typeof values === 'string' ? readValues(values) : { ok: true, values }
  if (!now || !wanted.ok || now.converted !== null) return null
  const isEqual = equals(now.values, wanted.values)
  const isWritten = now.text === null || text === null || now.text.trim() === text.trim()
  const found = isEqual && isWritten ? null : await withValues(file, now, text, wanted.values, read)
  const valued = found ?? file
  const minor = version?.split('.', 2).join('.')
  const isThere =
    version === null || (now.version === null ? now.chart?.minor === minor : now.version === version)
  let versioned = isThere ? valued : null
  for (const candidate of isThere ? [] : withVersion(valued, version)) {
    const again = await read(candidate)
    if (again?.version !== version || !equals(again.values, found ? wanted.values : now.values)) continue
    versioned = candidate
    break
  }
  return {
    text: versioned ?? valued,
    open: [
      ...(found === null && !isEqual ? (['values'] as const) : []),
      ...(versioned === null ? (['version'] as const) : []),
    ],
    ...(now.hasSecret && { hasSecret: true }),
  }
}

async function withValues(
  file: string,
  now: ImportedRelease,
  text: string | null,
  values: JsonObject,
  read: (given: string | null) => Promise<ImportedRelease | null>,
): Promise<string | null> {
  const written =
    now.text !== null && now.origin && text !== null && text.trim() !== ''
      ? writeIn(file, now.origin, text)
      : null
  for (const candidate of [written, changeIn(file, now, values)])
    if (candidate !== null && !isExpanded(file, candidate) && equals((await read(candidate))?.values, values))
      return candidate
  return null
}
