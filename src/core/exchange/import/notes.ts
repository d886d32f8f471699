import { t } from '../../../i18n/index.ts'
import { chartMinorsNewestFirst } from '../../chart/catalog/catalog.ts'
import { findSimilarName } from '../../chart/catalog/fields.ts'
import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { type SettingKey, walkSettingKeys } from '../../text/values/walk-keys.ts'
import { compareMinors } from '../../text/formats/minor.ts'
import type { Json, JsonObject, Path } from '../../text/json.ts'
import { findRepeatedKeys } from '../../text/values/nodes.ts'
import { indexTextPositions } from '../../text/values/positions.ts'
import { parseYamlRoots } from '../../text/values/read-nodes.ts'
import { isPlaceholder, findPlaceholderPaths } from '../../text/values/placeholders.ts'
import { isSameJson, formatPath, getAtPath } from '../../text/values/tree.ts'
import { extractFirstDocument, type SourceDocument } from '../../text/values/documents.ts'
import { isLegacyKey } from './legacy/legacy-format.ts'
import { existsInMinor, findSettingLifetimes } from './minors.ts'
import type { FoundRelease } from './found-release.ts'
import type { SubchartValues } from './releases.ts'
import { type ImportNote, createCautionNote, createNotIncludedNote } from './result.ts'
import { findCurrentPathForLegacyKey, detectValuesFormat } from './values-format.ts'

// Builds the notes that tell the user about oddities in an imported text: duplicate keys, placeholders,
// unused documents, and keys that the chart version does not have. `Lifetimes` is a tree of all settings with
// the chart versions that have each.

interface DuplicateKey {
  readonly path: Path
  /** The line of the second occurrence, from 1. */
  readonly line: number
}

/** Nobody reads more notes than this. */
const maxDuplicateKeys = 50

/** Duplicate keys in the first document of a YAML text, in order, at most 50. Helm uses the last one. */
export function findDuplicateKeys(text: string): readonly DuplicateKey[] {
  const [root] = parseYamlRoots(extractFirstDocument(text))
  if (!root) return []
  const { span } = indexTextPositions(text)
  return findRepeatedKeys(root)
    .slice(0, maxDuplicateKeys)
    .map(({ path, laterKeyNode: repetition }) => ({
      path,
      line: span(repetition.start, repetition.end).startLine,
    }))
}

const maxNamesInNote = 5

/**
 * Returns notes about the text around the values: other documents and charts, duplicate keys and
 * placeholders. `wrapped` is set if the values are those of a chart that has vCluster as a dependency.
 */
export function noteSource(
  { notes, values, valuesText, document, unusedDocuments = [] }: FoundRelease,
  wrapped: SubchartValues | null,
  chartNotes: readonly ImportNote[],
): readonly ImportNote[] {
  return [
    ...notes,
    ...notePlaceholders(values),
    ...(unusedDocuments.length > 0 ? [noteUnusedDocuments(unusedDocuments)] : []),
    ...(wrapped ? [noteWrapperChart(wrapped)] : []),
    ...chartNotes,
    ...noteDuplicateKeys(document, valuesText),
  ]
}

/** Returns one note for all placeholders. */
function notePlaceholders(values: JsonObject): readonly ImportNote[] {
  const paths = findPlaceholderPaths(values)
  const [first] = paths
  if (!first) return []
  const message =
    paths.length === 1
      ? t`One value is a placeholder that another tool fills in. It is kept and not checked.`
      : t`${paths.length} values are placeholders that another tool fills in. They are kept and not checked.`
  return [createCautionNote(message, paths.length === 1 ? first : [])]
}

function noteUnusedDocuments(others: readonly string[]): ImportNote {
  const names = others.slice(0, maxNamesInNote).join(', ')
  const remainingCount = others.length - maxNamesInNote
  const message =
    remainingCount > 0
      ? t`Other documents in the text are not used: ${names} and ${remainingCount} more.`
      : t`Other documents in the text are not used: ${names}.`
  return createNotIncludedNote(message)
}

function noteWrapperChart({ path, others }: SubchartValues): ImportNote {
  const message = t`These values are for a chart that has vCluster as a dependency; only those under "${path.join('.')}" are used.`
  if (others.length === 0) return createCautionNote(message, path)
  const names = others.slice(0, maxNamesInNote).join(', ').slice(0, 200)
  const rest = t`The other values are for other charts (${names}).`
  return createCautionNote(`${message} ${rest}`, path)
}

/**
 * Returns a note about a chart version that we do not support.
 * @param convertedFor the minor version for which the values were converted, or null if they were not
 */
export function noteUnsupportedChart(version: string, convertedFor: string | null): ImportNote {
  if (isPlaceholder(version))
    return createCautionNote(
      t`Another tool fills in the chart version ${version}, so these values may be for another one than assumed here.`,
    )
  const quoted = JSON.stringify(version.slice(0, 60))
  const message =
    convertedFor === null
      ? t`Chart version ${quoted} is not supported: use ${chartMinorsNewestFirst.at(-1) ?? ''} to ${chartMinorsNewestFirst[0] ?? ''}.`
      : t`Chart version ${quoted} is not supported, so its values were converted for chart ${convertedFor}.`
  return createCautionNote(message)
}

/**
 * Returns a note for each duplicate key in the document, and in a values text that is embedded in it. Texts
 * that are not valid YAML by themselves get none: Terraform, Helm output, and extracted blocks that continue
 * at the left margin.
 */
function noteDuplicateKeys(
  { text, linesBefore }: SourceDocument,
  valuesText: string | null,
): readonly ImportNote[] {
  const documentDuplicates = findDuplicateKeys(text)
  const notes = documentDuplicates.map((key) => ({
    ...createCautionNote(
      t`This key appears twice; Helm uses the one in line ${key.line + linesBefore}.`,
      key.path,
    ),
    line: key.line + linesBefore,
  }))
  // Values that are literally in the document have been checked with it.
  if (valuesText === null || text.includes(valuesText)) return notes
  const isReported = (path: Path): boolean =>
    documentDuplicates.some((duplicate) => isSameJson(duplicate.path.slice(-path.length), path))
  const valuesDuplicates = findDuplicateKeys(valuesText).filter(({ path }) => !isReported(path))
  return [
    ...notes,
    ...valuesDuplicates.map((key) =>
      createCautionNote(
        t`This key appears twice; Helm uses the one in line ${key.line} of the values.`,
        key.path,
      ),
    ),
  ]
}

/** Nobody reads more notes than this. */
const maxNotes = 100

/**
 * Returns a note for each key that a chart minor version lacks, with a suggestion or the version that added
 * or removed it. The keys stay in the values.
 */
export function noteUnknownKeys(
  values: JsonObject,
  tree: KnownSettingsTree,
  minor: string,
): readonly ImportNote[] {
  const notes: ImportNote[] = []
  const isCurrentFormat = detectValuesFormat(values, tree) === 'present'
  const isKnown = ({ node }: SettingKey): boolean => existsInMinor(node, minor)
  for (const key of walkSettingKeys(values, tree, isKnown)) {
    if (isKnown(key)) continue
    if (notes.length === maxNotes) {
      notes.push({ kind: 'unknown', path: [], message: t`There are more unknown keys than listed here.` })
      break
    }
    // A key has no `node` if no chart version since 0.20 has it.
    const isMoved = isCurrentFormat && !key.node && findCurrentPathOfLegacyKey(key.path, minor, tree) !== null
    const message =
      explainUnknownKey(key, minor, tree) +
      describeNewestChildSetting(key, getAtPath(values, key.path) ?? null, minor)
    notes.push({ kind: 'unknown', path: key.path, message, ...(isMoved && { isAboutLegacyKey: true }) })
  }
  return notes
}

const findCurrentPathOfLegacyKey = (path: Path, minor: string, tree: KnownSettingsTree): Path | null =>
  isLegacyKey(path)
    ? findCurrentPathForLegacyKey(path, (place) => existsInMinor(findSettingLifetimes(tree, place), minor))
    : null

function explainUnknownKey(
  { path, node, parent }: SettingKey,
  minor: string,
  tree: KnownSettingsTree,
): string {
  const lifetime = node?.data
  if (lifetime)
    return compareMinors(minor, lifetime.first) < 0
      ? t`Chart ${minor} does not have this setting yet; ${lifetime.first} is the first with it.`
      : t`Chart ${minor} no longer has this setting; ${lifetime.last ?? ''} is the last with it.`
  const key = path.at(-1) ?? ''
  const currentPath = findCurrentPathOfLegacyKey(path, minor, tree)
  if (currentPath) return t`This is the format before 0.20; the setting is now ${formatPath(currentPath)}.`
  const nearest = findSimilarSetting(parent, key, minor)
  if (nearest !== null) return `${t`No chart version has this setting.`} ${t`Did you mean "${nearest}"?`}`
  return isLegacyKey(path)
    ? t`This is the format before 0.20, and later charts do not have this setting.`
    : t`No chart version has this setting.`
}

/**
 * For a section that this chart lacks, names the setting in it that needs an even newer chart; empty if there
 * is none.
 */
function describeNewestChildSetting({ path, node }: SettingKey, value: Json, minor: string): string {
  if (!node?.data || compareMinors(minor, node.data.first) >= 0) return ''
  let newest = { path, first: node.data.first }
  // `undefined` selects the default walk, through all known sections.
  for (const child of walkSettingKeys(value, node, undefined, path)) {
    const first = child.node?.data?.first
    if (first && compareMinors(first, newest.first) > 0) newest = { path: child.path, first }
  }
  return newest.path === path ? '' : ` ${t`${formatPath(newest.path)} needs ${newest.first}.`}`
}

/** Finds the sibling setting that a mistyped key probably means. Returns null if none is similar. */
function findSimilarSetting(parent: KnownSettingsTree, key: string, minor: string): string | null {
  // `below` has the child settings by name; `*` stands for any key.
  const siblings = [...parent.children].filter(([name, node]) => name !== '*' && existsInMinor(node, minor))
  return findSimilarName(
    key,
    siblings.map(([name]) => name),
  )
}
