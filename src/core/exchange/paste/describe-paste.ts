import { t } from '../../../i18n/index.ts'
import type { Json, Path } from '../../text/json.ts'
import { describeAmbiguousLines } from '../../text/paste/indent.ts'
import { formatPath, type PathChange } from '../../text/values/tree.ts'
import type { MergedPaste } from './merge-snippet.ts'
import type { SnippetPlace } from './places.ts'
import type { PastedSnippet, SnippetRepair } from './snippet.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { isBackupJob } from '../../chart/generators/backup-settings.ts'
import { readEmbeddedManifest, splitManifestTexts } from '../../text/values/manifest-text.ts'
import { groupLines } from './partial-diff.ts'

export interface PasteSummary {
  readonly headline: string
  readonly sentence: string
}

const maxShownValueLength = 40
const maxOfferedPlaces = 3
const maxNamedManifests = 10

const clausesByRepair: Readonly<Record<SnippetRepair, () => string>> = {
  fence: () => t`removes the code fence`,
  marks: () => t`keeps only the YAML of the pasted text`,
  characters: () => t`replaces special characters`,
  spaces: () => t`replaces no-break spaces`,
  tabs: () => t`replaces tabs`,
  shift: () => t`adjusts the indentation`,
  indentation: () => t`restores the lost indentation`,
  dash: () => t`adds a missing dash`,
}

/** Counts what a paste has added, and names every setting that it has replaced or removed. */
export function describeMerge(
  { changes, place, text }: MergedPaste,
  snippet: PastedSnippet,
  oldText: string,
): PasteSummary {
  const clauses = changes
    .filter(({ before }) => before !== undefined)
    .map((change) => describeChange(change, nameSetting(change.path)))
  const addedCount = changes.length - clauses.length
  if (addedCount > 0) clauses.unshift(addedCount === 1 ? t`adds 1 setting` : t`adds ${addedCount} settings`)
  return {
    headline:
      place.path.length === 0
        ? t`Merged into your file.`
        : t`Merged into your file at ${formatPath(place.path)}.`,
    sentence: [
      buildSentence(place, snippet, clauses.length > 0 ? clauses : [t`changes no setting`]),
      ...describeLostManifests(changes),
      ...describeSkippedRemovals(snippet, oldText, text),
    ].join(' '),
  }
}

/** One setting holds many manifests, and the wizard has written some of them without showing their text. */
function describeLostManifests(changes: readonly PathChange[]): readonly string[] {
  const names = changes.flatMap(({ path, before, after }) => {
    if (!/^manifests(?:Template)?$/.test(path.at(-1) ?? '')) return []
    const keptNames = new Set(nameManifests(after))
    return nameManifests(before).filter((name) => !keptNames.has(name))
  })
  if (names.length === 0) return []
  const list = names.slice(0, maxNamedManifests).join(', ')
  const otherCount = names.length - maxNamedManifests
  return [otherCount > 0 ? t`That removes ${list}, and ${otherCount} more.` : t`That removes ${list}.`]
}

function nameManifests(text: Json | undefined): readonly string[] {
  if (typeof text !== 'string') return []
  return splitManifestTexts(text).flatMap((manifest) => {
    const { kind, name } = readEmbeddedManifest(manifest)
    const title = `${kind} ${name.replaceAll(/\{\{ *\.Release\.Name[^{}]*\}\}/g, 'NAME')}`.trim()
    if (kind === '') return []
    return isBackupJob(manifest) ? t`the backup job (${title})` : title
  })
}

/** A merge only adds and replaces, so a line that a diff removes may stay. */
function describeSkippedRemovals(
  { diffRemovals }: PastedSnippet,
  oldText: string,
  text: string,
): readonly string[] {
  if (diffRemovals.length === 0) return []
  const [before, after] = [oldText, text].map(groupLines)
  const skippedLines = [...groupItems(diffRemovals, (line) => line)]
    .filter(
      ([line, { length }]) => (before?.get(line)?.length ?? 0) - (after?.get(line)?.length ?? 0) < length,
    )
    .map(([line]) => `"${line}"`)
  if (skippedLines.length === 0) return []
  return [t`The diff also removes ${skippedLines.join(', ')}. That stays in your file until you delete it.`]
}

export function describeNewFile(place: SnippetPlace, snippet: PastedSnippet): PasteSummary {
  const clauses = place.path.length > 0 ? [t`puts the text into ${formatPath(place.path)}`] : []
  return { headline: t`Pasted as your new file.`, sentence: buildSentence(place, snippet, clauses) }
}

function buildSentence(
  place: SnippetPlace,
  { removedLineCount }: PastedSnippet,
  changes: readonly string[],
): string {
  const repairs = new Set(place.repairs)
  if (repairs.has('indentation')) repairs.delete('shift')
  const clauses = [...repairs].map((repair) => clausesByRepair[repair]())
  if (repairs.has('marks') && removedLineCount > 0)
    clauses.push(removedLineCount === 1 ? t`leaves out 1 line` : t`leaves out ${removedLineCount} lines`)
  const repeated = [...new Set(place.repeatedPaths.map((path) => nameSetting([...place.path, ...path])))]
  const allClauses = [
    ...clauses,
    ...repeated.map((name) => t`keeps only the last value of the repeated ${name}`),
    ...changes,
  ]
  const lastClause = allClauses.pop()
  if (lastClause === undefined) return ''
  const sentence =
    allClauses.length === 0 ? t`It ${lastClause}.` : t`It ${allClauses.join(', ')}, and ${lastClause}.`
  return [sentence, ...describeAmbiguousLines(place.ambiguousLines)].join(' ')
}

const components: readonly (readonly [RegExp, () => string])[] = [
  [/^controlPlane\.(?:statefulSet|service|ingress)\./, () => t`Control plane`],
  [/^controlPlane\.distro\.k8s\.apiServer\./, () => t`API server`],
  [/^controlPlane\.backingStore\.etcd\.deploy\./, () => 'etcd'],
  [/^controlPlane\.coredns\./, () => 'CoreDNS'],
]

/** Chooses the places to offer: the first one of each component, and then others, which go by their paths. */
export function namePlaces(
  places: readonly SnippetPlace[],
  { firstKey = '' }: PastedSnippet,
): readonly { readonly name: string; readonly place: SnippetPlace }[] {
  const named = components.flatMap(([pattern, getName]) => {
    const place = places.find(({ path }) => pattern.test([...path, firstKey, ''].join('.')))
    return place ? [{ name: getName(), place }] : []
  })
  const others = places
    .filter((place) => !named.some((choice) => choice.place === place))
    .map((place) => ({ name: formatPath(place.path.slice(-3)) || t`Top level`, place }))
  return [...named, ...others].slice(0, maxOfferedPlaces)
}

function describeChange({ before, after }: PathChange, name: string): string {
  if (after === undefined) return t`removes ${name}`
  const oldText = formatShortValue(before)
  const newText = formatShortValue(after)
  return oldText && newText && oldText !== newText
    ? t`changes ${name} from ${oldText} to ${newText}`
    : t`replaces ${name}`
}

function formatShortValue(value: Json | undefined): string {
  const text = typeof value === 'object' ? '' : String(value)
  return text.length > maxShownValueLength || text.includes('\n') ? '' : text
}

/** These sections have settings of the same names as another one. */
const sectionKeyPattern = /^(etcd|coredns|k8s|apiServer|controllerManager|scheduler|toHost|fromHost)$/

/** A whole path is too long for a sentence, so this gives `requests.memory (etcd)`. */
function nameSetting(path: Path): string {
  if (path.length <= 3) return formatPath(path)
  const section = path.slice(0, -2).findLast((key) => sectionKeyPattern.test(key)) ?? path[0]
  const isInItem = /^\d+$/.test(path.at(-2) ?? '')
  return `${formatPath(path.slice(isInItem ? -3 : -2))} (${section})`
}
