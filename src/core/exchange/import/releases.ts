import { t } from '../../../i18n/index.ts'
import type { Lifetimes } from '../../chart/catalog/lifetimes.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { locator } from '../../text/values/locate.ts'
import { isPlaceholder } from '../../text/values/placeholders.ts'
import { equals, get, read } from '../../text/values/tree.ts'
import {
  changedLater,
  type FoundRelease,
  type LineSpan,
  releaseOf,
  textAt,
  versionAt,
} from './found-release.ts'
import { withInherited } from './helmfile.ts'
import { isOldKey } from './legacy/legacy-format.ts'
import { fileIn, listedRelease, printedRelease } from './listed-releases.ts'
import type { ParsedDocument, PlacedObject } from './read-documents.ts'
import { readFields, valuesInFields } from './release-fields.ts'
import { fail, type ImportFailure, type ImportNote, type ImportOptions, noteSkipped } from './result.ts'
import { buildRelease, type ReleaseReader } from './value-layers.ts'
import { valuesFormat } from './values-format.ts'

/** The vCluster charts: one since 0.20, one per distribution before, and those of vCluster Pro. */
export const isVclusterChart = (chart: string): boolean =>
  /(?:^|\/)vcluster(?:-pro)?(?:-(?:k8s|k0s|eks))?(?:-v?\d[\w.+-]*\.tgz|\/)?$/.test(chart)

/** The repository of vCluster's chart. It also has other charts. */
export const isOurRepository = (address: string): boolean => /\bcharts\.loft\.sh\b/.test(address)

/** Different names for the same fields in maps that install a chart. Sources as in `release-fields.ts`. */
const words = {
  chart: ['chart', 'chartName', 'chartname', 'chart_ref', 'remoteChart', 'chartPath', 'name'],
  version: ['version', 'chartVersion', 'chart_version', 'targetRevision'],
  release: ['releaseName', 'release_name', 'name'],
  namespace: ['namespace', 'releaseNamespace', 'release_namespace', 'targetNamespace'],
} as const

const firstText = (entry: JsonObject, keys: readonly string[]): string | null =>
  keys.map((key) => textAt(entry, [key])).find((text) => text !== null) ?? null

/** The chart as a string, or as a map with name and version. */
function chartOf(entry: JsonObject): { readonly name: string; readonly version: string | null } | null {
  // Rancher stores the whole chart next to the values.
  const holders = [get(entry, ['chart', 'metadata']) ?? null, entry['chart'] ?? null, entry]
  const holder = holders.find((one) => isObject(one)) ?? entry
  // Only a chart has an address; a repository can be called vcluster, too.
  const keys = holder === entry ? words.chart : [...words.chart, 'url']
  const name = keys.map((key) => textAt(holder, [key])).find((text) => text !== null && isVclusterChart(text))
  const versions = [holder, ...(get(entry, ['chart', 'metadata']) === undefined ? [entry] : [])].flatMap(
    (one) => words.version.map((key) => versionAt(one, [key])),
  )
  return name ? { name, version: versions.find((one) => one !== null) ?? null } : null
}

/** Whether a map without values installs the chart it names; repositories and dependencies of a chart have a name, too. */
function isRelease(entry: JsonObject): boolean {
  const isChartField = words.chart.slice(0, -1).some((key) => entry[key] !== undefined)
  if (!isChartField) return entry['repo'] !== undefined
  return [...words.version, ...words.release, ...words.namespace].some((key) => entry[key] !== undefined)
}

/** DevSpace names a release after its deployment, which is an entry of a map, or in older files of a list. */
function deploymentName({ at: [section, key = '', field], root }: PlacedObject): string | null {
  if (section !== 'deployments' || field !== 'helm') return null
  return Array.isArray(get(root, [section])) ? textAt(root, [section, key, 'name']) : key
}

/** The release in a map that names the vCluster chart. */
const releaseIn: ReleaseReader = (placed, all) => {
  const { object: written, root: file } = placed
  const entry = withInherited(written, file)
  const chart = chartOf(entry)
  if (!chart) return null
  const namespace =
    firstText(entry, words.namespace) ??
    textAt(file, ['namespace']) ??
    textAt(file, ['defaultNamespace']) ??
    textAt(file, ['spec', 'defaultNamespace'])
  const { isAny, notes, layers, used, listed } = readFields(entry, namespace, all)
  if (!isAny && !isRelease(entry)) return null
  // If no other field names the chart, `name` does.
  const hasChart = words.chart.slice(0, -1).some((key) => entry[key] !== undefined)
  const called = firstText(entry, hasChart ? words.release : words.release.slice(0, -1))
  // In Crossplane, the release is named after the object, or after the existing one that it takes over.
  const isCrossplane = textAt(file, ['kind']) === 'Release'
  const name = isCrossplane
    ? (textAt(file, ['metadata', 'annotations', 'crossplane.io/external-name']) ??
      textAt(file, ['metadata', 'name']))
    : (called ?? deploymentName(placed))
  const own = entry === written ? layers.own : { computed: valuesInFields(entry, layers.own) }
  return buildRelease(placed, {
    layers: { ...layers, own },
    kind: 'helm-chart',
    title: name ? t`Release ${name} of the chart ${chart.name}` : t`A release of the chart ${chart.name}`,
    chart: { ...chart, why: t`the version next to the chart` },
    release: releaseOf(name, namespace),
    ...((placed.at[0] === 'helmCharts' || textAt(file, ['kind']) === 'HelmChartInflationGenerator') && {
      installer: { tool: 'helm', isRendered: true },
    }),
    notes: [
      ...notes,
      ...changedLaterBy(file),
      ...patchFields.filter((key) => entry[key] !== undefined).map((key) => changedLater([key])),
    ],
    ...(used && { used }),
    ...(get(file, ['releases']) !== undefined && {
      sources: { ...linesOfEntry(placed), tool: 'helm', layers: listed ?? [], sets: layers.sets ?? [] },
    }),
  })
}

function linesOfEntry({ object, at, source }: PlacedObject): LineSpan {
  const find = locator(source.text)
  const lines = Object.keys(object)
    .map((key) => source.line + (find([...at, key])?.startLine ?? 1) - 1)
    .toSorted((a, b) => a - b)
  return { line: lines[0] ?? 0, lastLine: lines.at(-1) ?? 0 }
}

/** Fields with which Helmfile changes the rendered manifests. */
const patchFields = ['jsonPatches', 'strategicMergePatches', 'transformers', 'postRenderer']

/** Fields of the file that change the values later: Fleet does so for some clusters, and Crossplane for each claim. */
function changedLaterBy(file: Json): readonly ImportNote[] {
  const fleet = [['targetCustomizations'], ['spec', 'targets']].find((path) =>
    read.list(file, path).some((one) => get(one, ['helm']) !== undefined),
  )
  if (fleet) {
    const message = t`Some clusters get other values from this field, which are not read.`
    return [noteSkipped(message, fleet)]
  }
  if (textAt(file, ['kind']) !== 'Composition') return []
  const patches = /"toFieldPath":"spec\.forProvider\.(?:values\.|(?=set))([^"]*)"/g
  const named = [...JSON.stringify(file).matchAll(patches)].map(({ 1: field = '' }) => field)
  const message = t`Patches of the Composition set other values, which are not read: ${named.slice(0, 9).join(', ')}.`
  return named.length === 0 ? [] : [noteSkipped(message)]
}

/** The deepest nesting of releases in real files. */
const maxLevels = 10

/** Every release of the vCluster chart in a file of any tool: wherever a chart is next to its values. */
export function releasesIn(
  { value: root, source }: ParsedDocument,
  all: readonly JsonObject[],
): readonly (FoundRelease | ImportFailure)[] {
  const within = (value: Json, at: Path): readonly (FoundRelease | ImportFailure)[] => {
    if (typeof value !== 'object' || value === null || at.length > maxLevels) return []
    const placed: PlacedObject | null = isObject(value) ? { object: value, at, source, root } : null
    const found =
      placed &&
      (listedRelease(placed, all) ??
        printedRelease(placed, all) ??
        releaseIn(placed, all) ??
        fileIn(placed, all))
    if (found) return [found]
    // In a Helmfile, these are parts of the releases.
    const isPart = (key: string): boolean =>
      at.length === 0 && key === 'templates' && get(value, ['releases']) !== undefined
    return Object.entries(value).flatMap(([key, item]) => (isPart(key) ? [] : within(item, [...at, key])))
  }
  return within(root, [])
}

/** How certainly a release is vCluster: 2 by its chart, 1 by its values or if there is no other, 0 if it is not. */
function rankOf({ chart, values, kind }: FoundRelease, tree: Lifetimes): number {
  if (kind === 'config-secret' || kind === 'command' || (chart.name !== null && isVclusterChart(chart.name)))
    return 2
  if (unwrapSubchart(values, tree)) return 1
  const format = valuesFormat(values, tree)
  if (isPlaceholder(chart.name ?? '') && isOurRepository(chart.repository ?? '')) return 1
  if (chart.name === null) return format === 'foreign' ? 0 : 1
  // Another chart may share some keys, but only a copy of vCluster's has these.
  const isCopy = ['controlPlane', 'sync'].some((key) => isObject(values[key]))
  return format === 'present' && isCopy ? 1 : 0
}

/** Selects the vCluster release of a text; if there are several, the failure lists their names. */
export function chooseRelease(
  candidates: readonly FoundRelease[],
  tree: Lifetimes,
  { release }: ImportOptions,
): FoundRelease | ImportFailure {
  const ranked = candidates.map((found) => ({ found, rank: rankOf(found, tree) }))
  const best = Math.max(...ranked.map(({ rank }) => rank))
  if (best === 0) return otherChart(candidates)
  const named = new Map<string, FoundRelease>()
  for (const { found } of ranked.filter(({ rank }) => rank === best)) {
    const name = nameOf(found)
    const known = named.get(name)
    if (!known || isNewer(found, known)) named.set(name, found)
    else if (isAnother(found, known)) named.set(`${name} (${named.size + 1})`, found)
  }
  const [first, second] = named.values()
  const meant = [...named].filter(
    ([name, found]) => release !== undefined && [name, found.release.name, found.title].includes(release),
  )
  const chosen = second ? (meant.length === 1 ? meant[0]?.[1] : undefined) : first
  if (chosen) return fromArchive(chosen)
  const options = [...named.keys()]
  const message = t`This text installs ${options.length} virtual clusters: ${options.slice(0, 20).join(', ')}. Choose one.`
  return { ok: false, reason: 'several', options, message, line: (first?.source.line ?? 0) + 1, column: 1 }
}

/** The address of a chart's archive contains its version. */
export function fromArchive(found: FoundRelease): FoundRelease {
  const [, name, version] = /^(.*?)-v?(\d[\w.+-]*)\.tgz$/.exec(found.chart.name ?? '') ?? []
  return name === undefined || version === undefined
    ? found
    : { ...found, chart: { ...found.chart, name, version: found.chart.version ?? version } }
}

const isNewer = (one: FoundRelease, known: FoundRelease): boolean =>
  (one.revision ?? 0) > (known.revision ?? 0)

/** Whether two findings of the same name are two releases, instead of two descriptions or revisions of one. */
const isAnother = (one: FoundRelease, known: FoundRelease): boolean =>
  one.kind === known.kind &&
  one.revision === undefined &&
  known.revision === undefined &&
  !equals(one.values, known.values)

const nameOf = ({ release: { name, namespace }, title }: FoundRelease): string =>
  name === undefined ? title : namespace === undefined ? name : `${namespace}/${name}`

function otherChart(candidates: readonly FoundRelease[]): ImportFailure {
  const [first] = candidates
  const line = (first?.source.line ?? 0) + 1
  const names = [...new Set(candidates.map(({ chart }) => chart.name ?? '?'))].slice(0, 5).join(', ')
  const title = first?.title ?? ''
  const message = candidates.some(({ chart }) => isPlaceholder(chart.name ?? ''))
    ? t`${title} installs ${names}. Another tool fills in this name, so it may not be vCluster.`
    : t`${title} installs ${names}, not vCluster.`
  return fail('unrecognised', message, line)
}

export interface Unwrapped {
  readonly values: JsonObject
  /** Keys of other charts next to it. */
  readonly others: readonly string[]
  readonly path: Path
}

/**
 * The vCluster values in those of a chart that has it as a dependency; null if there are none. Charts before 0.20 also had a key of that
 * name, but with other keys below it than at the top of any format.
 * @param chart the name of the chart that the values are for, if it is known
 */
export function unwrapSubchart(
  values: JsonObject,
  tree: Lifetimes,
  chart: string | null = null,
): Unwrapped | null {
  for (const [key, inner] of Object.entries(values)) {
    if (!/^vcluster(?:-|$)/.test(key) || !isObject(inner)) continue
    const isInner = Object.keys(inner).some((name) => tree.below.has(name))
    const mayBeOld = (chart === null || !isVclusterChart(chart)) && wrapsOldValues(values, inner)
    if (valuesFormat(inner, tree) === 'present' ? isInner : mayBeOld)
      return { values: inner, others: Object.keys(values).filter((name) => name !== key), path: [key] }
  }
  return null
}

const isOfSection = (key: string): boolean => isOldKey(['vcluster', key])

/** Whether the inner values are those of a whole chart before 0.20, and not its section `vcluster` with a misplaced key. */
function wrapsOldValues(values: JsonObject, inner: JsonObject): boolean {
  if (['syncer', 'sync', 'isolation', 'mapServices'].some((key) => Object.hasOwn(values, key))) return false
  const keys = Object.keys(inner)
  return (
    keys.some((key) => isOldKey([key]) && !isOfSection(key)) &&
    !keys.some((key) => isOfSection(key) && !isOldKey([key]))
  )
}
