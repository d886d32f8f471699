import { t } from '../../../i18n/index.ts'
import { minors } from '../../chart/catalog/catalog.ts'
import { nearestKey } from '../../chart/catalog/fields.ts'
import type { Lifetimes } from '../../chart/catalog/lifetimes.ts'
import { type KnownKey, walkKeys } from '../../text/values/walk-keys.ts'
import { compareMinors } from '../../text/formats/minor.ts'
import type { Json, JsonObject, Path } from '../../text/json.ts'
import { repeatedKeys } from '../../text/values/nodes.ts'
import { positions } from '../../text/values/positions.ts'
import { rootsOf } from '../../text/values/read-nodes.ts'
import { isPlaceholder, placeholdersIn } from '../../text/values/placeholders.ts'
import { equals, formatPath, get } from '../../text/values/tree.ts'
import { firstDocument, type SourceDocument } from '../../text/values/documents.ts'
import { isOldKey } from './legacy/legacy-format.ts'
import { isAlive, lifetimesAt } from './minors.ts'
import type { FoundRelease } from './found-release.ts'
import type { Unwrapped } from './releases.ts'
import { type ImportNote, noteChanged, noteSkipped } from './result.ts'
import { presentPlace, valuesFormat } from './values-format.ts'

interface DuplicateKey {
  readonly path: Path
  /** The line of the second occurrence, from 1. */
  readonly line: number
}

/** More would not be read. */
const maxFound = 50

/** Duplicate keys in the first document of a YAML text, in order, at most 50. Helm uses the last one. */
export function duplicateKeys(text: string): readonly DuplicateKey[] {
  const [root] = rootsOf(firstDocument(text))
  if (!root) return []
  const { span } = positions(text)
  return repeatedKeys(root)
    .slice(0, maxFound)
    .map(({ path, next }) => ({ path, line: span(next.start, next.end).startLine }))
}

const maxNamed = 5

/** Notes about the text around the values: other documents and charts, duplicate keys and placeholders. */
export function noteSource(
  { notes, values, text, source, unused = [] }: FoundRelease,
  wrapped: Unwrapped | null,
  chartNotes: readonly ImportNote[],
): readonly ImportNote[] {
  return [
    ...notes,
    ...placeholderNotes(values),
    ...(unused.length > 0 ? [noteOthers(unused)] : []),
    ...(wrapped ? [noteWrapped(wrapped)] : []),
    ...chartNotes,
    ...doubles(source, text),
  ]
}

/** One note for all placeholders. */
function placeholderNotes(values: JsonObject): readonly ImportNote[] {
  const paths = placeholdersIn(values)
  const [first] = paths
  if (!first) return []
  const message =
    paths.length === 1
      ? t`One value is a placeholder that another tool fills in. It is kept and not checked.`
      : t`${paths.length} values are placeholders that another tool fills in. They are kept and not checked.`
  return [noteChanged(message, paths.length === 1 ? first : [])]
}

function noteOthers(others: readonly string[]): ImportNote {
  const named = others.slice(0, maxNamed).join(', ')
  const more = others.length - maxNamed
  const message =
    more > 0
      ? t`Other documents in the text are not used: ${named} and ${more} more.`
      : t`Other documents in the text are not used: ${named}.`
  return noteSkipped(message)
}

function noteWrapped({ path, others }: Unwrapped): ImportNote {
  const message = t`These values are for a chart that has vCluster as a dependency; only those under "${path.join('.')}" are used.`
  if (others.length === 0) return noteChanged(message, path)
  const named = others.slice(0, maxNamed).join(', ').slice(0, 200)
  const rest = t`The other values are for other charts (${named}).`
  return noteChanged(`${message} ${rest}`, path)
}

/**
 * A note about a chart version that is not known here.
 * @param convertedFor the minor version for which its values were converted, if they were
 */
export function noteChart(version: string, convertedFor: string | null): ImportNote {
  const quoted = JSON.stringify(version.slice(0, 60))
  const message = isPlaceholder(version)
    ? t`Another tool fills in the chart version ${version}, so these values may be for another one than assumed here.`
    : convertedFor === null
      ? t`Chart version ${quoted} is not supported: use ${minors.at(-1) ?? ''} to ${minors[0] ?? ''}.`
      : t`Chart version ${quoted} is not supported, so its values were converted for chart ${convertedFor}.`
  return noteChanged(message)
}

/**
 * Duplicate keys in the document, or in a text of values within it. What is not valid YAML by itself has none: Terraform, Helm output, and
 * extracted blocks that continue at the left margin.
 */
function doubles({ text, line }: SourceDocument, inner: string | null): readonly ImportNote[] {
  const outer = duplicateKeys(text)
  const notes = outer.map((key) => ({
    ...noteChanged(t`This key appears twice; Helm uses the one in line ${key.line + line}.`, key.path),
    line: key.line + line,
  }))
  if (inner === null || text.includes(inner)) return notes
  const isNamed = (path: Path): boolean => outer.some((one) => equals(one.path.slice(-path.length), path))
  const further = duplicateKeys(inner).filter(({ path }) => !isNamed(path))
  return [
    ...notes,
    ...further.map((key) =>
      noteChanged(t`This key appears twice; Helm uses the one in line ${key.line} of the values.`, key.path),
    ),
  ]
}

/** More would not be read. */
const maxNotes = 100

/** A note for each key that a chart minor version lacks: a suggestion, or when it was added or removed. The keys stay in the values. */
export function noteUnknownKeys(values: JsonObject, tree: Lifetimes, minor: string): readonly ImportNote[] {
  const notes: ImportNote[] = []
  const isPresent = valuesFormat(values, tree) === 'present'
  const isKnown = ({ node }: KnownKey): boolean => isAlive(node, minor)
  for (const key of walkKeys(values, tree, isKnown)) {
    if (isKnown(key)) continue
    if (notes.length === maxNotes) {
      notes.push({ kind: 'unknown', path: [], message: t`There are more unknown keys than listed here.` })
      break
    }
    const isMoved = isPresent && !key.node && placeOfOld(key.path, minor, tree) !== null
    const message = explain(key, minor, tree) + newestBelow(key, get(values, key.path) ?? null, minor)
    notes.push({ kind: 'unknown', path: key.path, message, ...(isMoved && { isOldKey: true }) })
  }
  return notes
}

const placeOfOld = (path: Path, minor: string, tree: Lifetimes): Path | null =>
  isOldKey(path) ? presentPlace(path, (place) => isAlive(lifetimesAt(tree, place), minor)) : null

function explain({ path, node, parent }: KnownKey, minor: string, tree: Lifetimes): string {
  const life = node?.value
  if (life)
    return compareMinors(minor, life.first) < 0
      ? t`Chart ${minor} does not have this setting yet; ${life.first} is the first with it.`
      : t`Chart ${minor} no longer has this setting; ${life.last ?? ''} is the last with it.`
  const key = path.at(-1) ?? ''
  const now = placeOfOld(path, minor, tree)
  if (now) return t`This is the format before 0.20; the setting is now ${formatPath(now)}.`
  const nearest = nearestSetting(parent, key, minor)
  if (nearest !== null) return `${t`No chart version has this setting.`} ${t`Did you mean "${nearest}"?`}`
  return isOldKey(path)
    ? t`This is the format before 0.20, and later charts do not have this setting.`
    : t`No chart version has this setting.`
}

/** For a section that this chart lacks, names the setting in it that needs an even newer chart; empty if there is none. */
function newestBelow({ path, node }: KnownKey, value: Json, minor: string): string {
  if (!node?.value || compareMinors(minor, node.value.first) >= 0) return ''
  let newest = { path, first: node.value.first }
  for (const below of walkKeys(value, node, undefined, path)) {
    const first = below.node?.value?.first
    if (first && compareMinors(first, newest.first) > 0) newest = { path: below.path, first }
  }
  return newest.path === path ? '' : ` ${t`${formatPath(newest.path)} needs ${newest.first}.`}`
}

/** The sibling setting that a key probably means; null if none is similar. */
function nearestSetting(parent: Lifetimes, key: string, minor: string): string | null {
  const beside = [...parent.below].filter(([name, node]) => name !== '*' && isAlive(node, minor))
  return nearestKey(
    key,
    beside.map(([name]) => name),
  )
}
