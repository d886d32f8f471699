import { t } from '../../../i18n/index.ts'
import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { createYamlLocator } from '../../text/values/locate.ts'
import { isPlaceholder } from '../../text/values/placeholders.ts'
import { isSameJson, getAtPath, read } from '../../text/values/tree.ts'
import {
  buildPostRendererNote,
  type FoundRelease,
  type LineSpan,
  toNameAndNamespace,
  readNonEmptyText,
  readVersionText,
} from './found-release.ts'
import { applyHelmfileInheritance } from './helmfile.ts'
import { isLegacyKey } from './legacy/legacy-format.ts'
import { helmListReader, helmStatusReader } from './listed-releases.ts'
import type { ParsedDocument, ObjectInDocument } from './read-documents.ts'
import { readReleaseFields, readLayerValues } from './release-fields.ts'
import {
  createImportFailure,
  type ImportFailure,
  type ImportNote,
  type ImportOptions,
  createNotIncludedNote,
} from './result.ts'
import { storedValuesFileReader } from './stored-values-file.ts'
import { buildRelease, type ReleaseReader } from './value-layers.ts'
import { detectValuesFormat } from './values-format.ts'

// Finds vCluster releases in the files of tools that have no reader of their own, such as Helmfile,
// Kustomize, Fleet and Crossplane: any map that names the vCluster chart counts. It also picks one release if
// a text has several, and unwraps the values of a chart that has vCluster as a dependency.

/**
 * Checks whether a name or address is one of the vCluster charts: the one since 0.20, one per distribution
 * before, and those of vCluster Pro.
 */
export const isVclusterChart = (chart: string): boolean =>
  /(?:^|\/)vcluster(?:-pro)?(?:-(?:k8s|k0s|eks))?(?:-v?\d[\w.+-]*\.tgz|\/)?$/.test(chart)

/** Checks whether an address is the repository of vCluster's chart, which also has other charts. */
export const isLoftChartRepository = (address: string): boolean => /\bcharts\.loft\.sh\b/.test(address)

/** The names that different tools use for the same fields. The sources are listed in `release-fields.ts`. */
const fieldNames = {
  chart: ['chart', 'chartName', 'chartname', 'chart_ref', 'remoteChart', 'chartPath', 'name'],
  version: ['version', 'chartVersion', 'chart_version', 'targetRevision'],
  release: ['releaseName', 'release_name', 'name'],
  namespace: ['namespace', 'releaseNamespace', 'release_namespace', 'targetNamespace'],
} as const

const omitNameField = (keys: readonly string[]): readonly string[] => keys.filter((key) => key !== 'name')

/** Checks whether a field other than the ambiguous `name` names a chart. */
const hasChartField = (entry: JsonObject): boolean =>
  omitNameField(fieldNames.chart).some((key) => entry[key] !== undefined)

const readFirstText = (entry: JsonObject, keys: readonly string[]): string | null =>
  keys.map((key) => readNonEmptyText(entry, [key])).find((text) => text !== null) ?? null

/** Finds the vCluster chart of a map, where it is a string or a map with name and version. */
function findChart(entry: JsonObject): { readonly name: string; readonly version: string | null } | null {
  // Rancher stores the whole chart next to the values.
  const holders = [getAtPath(entry, ['chart', 'metadata']) ?? null, entry['chart'] ?? null, entry]
  const holder = holders.find((candidate) => isObject(candidate)) ?? entry
  // Only a chart has an address; a repository can be called vcluster, too.
  const keys = holder === entry ? fieldNames.chart : [...fieldNames.chart, 'url']
  const name = keys
    .map((key) => readNonEmptyText(holder, [key]))
    .find((text) => text !== null && isVclusterChart(text))
  const hasChartMetadata = getAtPath(entry, ['chart', 'metadata']) !== undefined
  const versionHolders = hasChartMetadata ? [holder] : [holder, entry]
  const versions = versionHolders.flatMap((map) =>
    fieldNames.version.map((key) => readVersionText(map, [key])),
  )
  return name ? { name, version: versions.find((version) => version !== null) ?? null } : null
}

/**
 * Checks whether a map without values installs the chart that it names. Repositories and chart dependencies
 * have a name too, but install nothing.
 */
function isRelease(entry: JsonObject): boolean {
  if (!hasChartField(entry)) return entry['repo'] !== undefined
  return [...fieldNames.version, ...fieldNames.release, ...fieldNames.namespace].some(
    (key) => entry[key] !== undefined,
  )
}

/** DevSpace names a release after its deployment, which is an entry of a map, or in older files of a list. */
function getDevSpaceDeploymentName({
  path: [section, key = '', field],
  documentValue,
}: ObjectInDocument): string | null {
  if (section !== 'deployments' || field !== 'helm') return null
  return Array.isArray(getAtPath(documentValue, [section]))
    ? readNonEmptyText(documentValue, [section, key, 'name'])
    : key
}

/** Reads the release from a map that names the vCluster chart. */
const genericReleaseReader: ReleaseReader = (placedObject, allObjects) => {
  const { object: originalEntry, documentValue: file } = placedObject
  const entry = applyHelmfileInheritance(originalEntry, file)
  const chart = findChart(entry)
  if (!chart) return null
  const namespace =
    readFirstText(entry, fieldNames.namespace) ??
    readNonEmptyText(file, ['namespace']) ??
    readNonEmptyText(file, ['defaultNamespace']) ??
    readNonEmptyText(file, ['spec', 'defaultNamespace'])
  const { hasValuesFields, notes, layers, valuesSourceObjects, listedSources } = readReleaseFields(
    entry,
    namespace,
    allObjects,
  )
  if (!hasValuesFields && !isRelease(entry)) return null
  // If no other field names the chart, `name` does.
  const explicitName = readFirstText(
    entry,
    hasChartField(entry) ? fieldNames.release : omitNameField(fieldNames.release),
  )
  // In Crossplane, the release is named after the object, or after the existing one that it takes over.
  const isCrossplane = readNonEmptyText(file, ['kind']) === 'Release'
  const name = isCrossplane
    ? (readNonEmptyText(file, ['metadata', 'annotations', 'crossplane.io/external-name']) ??
      readNonEmptyText(file, ['metadata', 'name']))
    : (explicitName ?? getDevSpaceDeploymentName(placedObject))
  // Values that a Helmfile release inherits are not written in it, so no path leads to them.
  const mainValues =
    entry === originalEntry
      ? layers.mainValuesSource
      : { decodedValues: readLayerValues(entry, layers.mainValuesSource) }
  const isKustomize =
    placedObject.path[0] === 'helmCharts' ||
    readNonEmptyText(file, ['kind']) === 'HelmChartInflationGenerator'
  const isHelmfile = getAtPath(file, ['releases']) !== undefined
  return buildRelease(placedObject, {
    layers: { ...layers, mainValuesSource: mainValues },
    kind: 'helm-chart',
    title: name ? t`Release ${name} of the chart ${chart.name}` : t`A release of the chart ${chart.name}`,
    chart: { ...chart, versionSource: t`the version next to the chart` },
    release: toNameAndNamespace(name, namespace),
    ...(isKustomize && {
      installer: { tool: 'helm', isRendered: true },
    }),
    notes: [
      ...notes,
      ...noteLaterOverrides(file),
      ...patchFields.filter((key) => entry[key] !== undefined).map((key) => buildPostRendererNote([key])),
    ],
    ...(valuesSourceObjects && { valuesSourceObjects }),
    ...(isHelmfile && {
      unmergedInputs: {
        ...findEntryLines(placedObject),
        tool: 'helm',
        layers: listedSources ?? [],
        setOptions: layers.setOptions ?? [],
      },
    }),
  })
}

function findEntryLines({ object, path, document }: ObjectInDocument): LineSpan {
  const find = createYamlLocator(document.text)
  const lines = Object.keys(object)
    .map((key) => document.linesBefore + (find([...path, key])?.startLine ?? 1) - 1)
    .toSorted((a, b) => a - b)
  return { firstLine: lines[0] ?? 0, lastLine: lines.at(-1) ?? 0 }
}

/** Fields with which Helmfile changes the rendered manifests. */
const patchFields = ['jsonPatches', 'strategicMergePatches', 'transformers', 'postRenderer']

/**
 * Returns a note if the file changes the values later: Fleet does so for some clusters, and Crossplane for
 * each claim.
 */
function noteLaterOverrides(file: Json): readonly ImportNote[] {
  const fleetPath = [['targetCustomizations'], ['spec', 'targets']].find((path) =>
    read.list(file, path).some((target) => getAtPath(target, ['helm']) !== undefined),
  )
  if (fleetPath) {
    const message = t`Some clusters get other values from this field, which are not read.`
    return [createNotIncludedNote(message, fleetPath)]
  }
  if (readNonEmptyText(file, ['kind']) !== 'Composition') return []
  // Captures `a.b` of a patch to `spec.forProvider.values.a.b`, and patches to `spec.forProvider.set`.
  const patches = /"toFieldPath":"spec\.forProvider\.(?:values\.|(?=set))([^"]*)"/g
  const patchedFields = [...JSON.stringify(file).matchAll(patches)].map(({ 1: field = '' }) => field)
  const message = t`Patches of the Composition set other values, which are not read: ${patchedFields.slice(0, 9).join(', ')}.`
  return patchedFields.length === 0 ? [] : [createNotIncludedNote(message)]
}

/** The deepest nesting of releases in real files. */
const maxLevels = 10

/** Every release of the vCluster chart in a file of any tool: wherever a chart is next to its values. */
export function findReleasesInDocument(
  { value: root, document }: ParsedDocument,
  allObjects: readonly JsonObject[],
): readonly (FoundRelease | ImportFailure)[] {
  const searchValue = (value: Json, path: Path): readonly (FoundRelease | ImportFailure)[] => {
    if (typeof value !== 'object' || value === null || path.length > maxLevels) return []
    const placedObject: ObjectInDocument | null = isObject(value)
      ? { object: value, path, document: document, documentValue: root }
      : null
    const result =
      placedObject &&
      (helmListReader(placedObject, allObjects) ??
        helmStatusReader(placedObject, allObjects) ??
        genericReleaseReader(placedObject, allObjects) ??
        storedValuesFileReader(placedObject, allObjects))
    if (result) return [result]
    // In a Helmfile, these are parts of the releases.
    const isHelmfileTemplates = (key: string): boolean =>
      path.length === 0 && key === 'templates' && getAtPath(value, ['releases']) !== undefined
    return Object.entries(value).flatMap(([key, item]) =>
      isHelmfileTemplates(key) ? [] : searchValue(item, [...path, key]),
    )
  }
  return searchValue(root, [])
}

/**
 * Rates how certainly a release is vCluster: 2 if its chart shows it, 1 if its values suggest it or nothing
 * contradicts it, otherwise 0.
 */
function rankRelease({ chart, values, kind }: FoundRelease, tree: KnownSettingsTree): number {
  if (kind === 'config-secret' || kind === 'command' || (chart.name !== null && isVclusterChart(chart.name)))
    return 2
  if (unwrapSubchart(values, tree)) return 1
  const format = detectValuesFormat(values, tree)
  if (isPlaceholder(chart.name ?? '') && isLoftChartRepository(chart.repository ?? '')) return 1
  if (chart.name === null) return format === 'foreign' ? 0 : 1
  // Another chart may share some keys, but only a copy of vCluster's has these.
  const isCopy = ['controlPlane', 'sync'].some((key) => isObject(values[key]))
  return format === 'present' && isCopy ? 1 : 0
}

/** Selects the vCluster release of a text; if there are several, the failure lists their names. */
export function chooseRelease(
  candidates: readonly FoundRelease[],
  tree: KnownSettingsTree,
  { release }: ImportOptions,
): FoundRelease | ImportFailure {
  const ranked = candidates.map((candidate) => ({ candidate, rank: rankRelease(candidate, tree) }))
  const bestRank = Math.max(...ranked.map(({ rank }) => rank))
  if (bestRank === 0) return explainOtherChart(candidates)
  const releasesByName = new Map<string, FoundRelease>()
  for (const { candidate } of ranked.filter(({ rank }) => rank === bestRank)) {
    const name = formatReleaseName(candidate)
    const earlier = releasesByName.get(name)
    if (!earlier || isNewer(candidate, earlier)) releasesByName.set(name, candidate)
    else if (isDistinctRelease(candidate, earlier))
      releasesByName.set(`${name} (${releasesByName.size + 1})`, candidate)
  }
  const [first, second] = releasesByName.values()
  if (first && !second) return applyArchiveVersion(first)
  // There are several, so the option `release` must name exactly one of them.
  const [requested, alsoRequested] = [...releasesByName]
    .filter(
      ([name, candidate]) =>
        release !== undefined && [name, candidate.release.name, candidate.title].includes(release),
    )
    .map(([, candidate]) => candidate)
  if (requested && !alsoRequested) return applyArchiveVersion(requested)
  const options = [...releasesByName.keys()]
  const message = t`This text installs ${options.length} virtual clusters: ${options.slice(0, 20).join(', ')}. Choose one.`
  return {
    ok: false,
    reason: 'several',
    options,
    message,
    line: (first?.document.linesBefore ?? 0) + 1,
    column: 1,
  }
}

/**
 * If the chart is an archive such as `vcluster-0.36.1.tgz`, splits that into the chart's name and version.
 */
export function applyArchiveVersion(release: FoundRelease): FoundRelease {
  const [, name, version] = /^(.*?)-v?(\d[\w.+-]*)\.tgz$/.exec(release.chart.name ?? '') ?? []
  return name === undefined || version === undefined
    ? release
    : { ...release, chart: { ...release.chart, name, version: release.chart.version ?? version } }
}

const isNewer = (release: FoundRelease, earlier: FoundRelease): boolean =>
  (release.revision ?? 0) > (earlier.revision ?? 0)

/**
 * Checks whether two results with the same name are two releases, and not two descriptions or revisions of
 * one.
 */
const isDistinctRelease = (release: FoundRelease, earlier: FoundRelease): boolean =>
  release.kind === earlier.kind &&
  release.revision === undefined &&
  earlier.revision === undefined &&
  !isSameJson(release.values, earlier.values)

function formatReleaseName({ release: { name, namespace }, title }: FoundRelease): string {
  if (name === undefined) return title
  return namespace === undefined ? name : `${namespace}/${name}`
}

function explainOtherChart(candidates: readonly FoundRelease[]): ImportFailure {
  const [first] = candidates
  const line = (first?.document.linesBefore ?? 0) + 1
  const names = [...new Set(candidates.map(({ chart }) => chart.name ?? '?'))].slice(0, 5).join(', ')
  const title = first?.title ?? ''
  const message = candidates.some(({ chart }) => isPlaceholder(chart.name ?? ''))
    ? t`${title} installs ${names}. Another tool fills in this name, so it may not be vCluster.`
    : t`${title} installs ${names}, not vCluster.`
  return createImportFailure('unrecognised', message, line)
}

export interface SubchartValues {
  readonly values: JsonObject
  /** Keys of other charts next to it. */
  readonly others: readonly string[]
  readonly path: Path
}

/**
 * Extracts the vCluster values from those of a chart that has vCluster as a dependency, or returns null if
 * there are none. Charts before 0.20 also had a key `vcluster`, but the keys below it differ from the
 * top-level keys of both formats.
 * @param chart the name of the chart that the values are for, if it is known
 */
export function unwrapSubchart(
  values: JsonObject,
  tree: KnownSettingsTree,
  chart: string | null = null,
): SubchartValues | null {
  for (const [key, subchartValues] of Object.entries(values)) {
    if (!/^vcluster(?:-|$)/.test(key) || !isObject(subchartValues)) continue
    // `tree.below` has the top-level settings of the current format.
    const hasCurrentSetting = Object.keys(subchartValues).some((name) => tree.children.has(name))
    const mayBeLegacy =
      (chart === null || !isVclusterChart(chart)) && wrapsLegacyValues(values, subchartValues)
    if (detectValuesFormat(subchartValues, tree) === 'present' ? hasCurrentSetting : mayBeLegacy)
      return {
        values: subchartValues,
        others: Object.keys(values).filter((name) => name !== key),
        path: [key],
      }
  }
  return null
}

const isLegacyVclusterSectionKey = (key: string): boolean => isLegacyKey(['vcluster', key])

/**
 * Checks whether the inner values are those of a whole chart before 0.20, and not its section `vcluster` with
 * a misplaced key.
 */
function wrapsLegacyValues(values: JsonObject, subchartValues: JsonObject): boolean {
  // These top-level keys show that the outer values are those of an old chart itself.
  if (['syncer', 'sync', 'isolation', 'mapServices'].some((key) => Object.hasOwn(values, key))) return false
  const keys = Object.keys(subchartValues)
  return (
    keys.some((key) => isLegacyKey([key]) && !isLegacyVclusterSectionKey(key)) &&
    !keys.some((key) => isLegacyVclusterSectionKey(key) && !isLegacyKey([key]))
  )
}
