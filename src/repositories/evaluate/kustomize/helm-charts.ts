import { isEncryptedText, createEncryptedPlaceholder } from '../encrypted.ts'
import { mergePatch } from '../merge-patch.ts'
import { toNormalizedPath } from '../repository.ts'
import { parseEmbeddedValues } from '../read-traced.ts'
import {
  getTracedItems,
  getTracedMap,
  getTracedMaps,
  mergeTraced,
  getStringOrEmpty,
  getTracedString,
  createTracedMap,
  type TracedMap,
  createTracedMapFromFields,
  type TracedScalar,
  type TracedString,
  traceJson,
} from '../traced.ts'
import { type KustomizationPlace, readKustomizationFile } from './generators.ts'
import { type Build, BuildError, helmChartPlaceholderKind, createResource } from './resource.ts'

// Values here are "traced": the `at` of each is the file and line where it is written.

/**
 * Adds one placeholder object for each entry of a kustomization's `helmCharts`, so that its `namespace`
 * applies to the charts as well. The charts are rendered later.
 */
export function generateCharts(site: KustomizationPlace, kustomization: TracedMap, build: Build): Build {
  const chartHome = toNormalizedPath(
    site.folder,
    getTracedString(kustomization, ['helmGlobals', 'chartHome'])?.value ?? 'charts',
  )
  const charts = getTracedMaps(kustomization, ['helmCharts']).map((chart) =>
    createResource(createChartObject(site, chart, chartHome)),
  )
  // The objects that the charts render are unknown so far (`isPartial`), and patches may be meant for them.
  return charts.length === 0
    ? build
    : { ...build, resources: [...build.resources, ...charts], hasUnknownObjects: true }
}

function createChartObject(site: KustomizationPlace, chart: TracedMap, chartHome: string): TracedMap {
  const { location } = chart
  const name =
    getTracedString(chart, ['releaseName']) ??
    getTracedString(chart, ['nameTemplate']) ??
    traceJson('release-name', location)
  const { values, missing, files } = mergeChartValues(site, chart)
  // Kustomize downloads a chart with a repository and a version into a folder of its own.
  const isDownloaded =
    getTracedString(chart, ['repo']) !== null && getTracedString(chart, ['version']) !== null
  const folder = isDownloaded ? null : toNormalizedPath(chartHome, getStringOrEmpty(chart, ['name']))
  return createTracedMapFromFields(location, {
    kind: traceJson(helmChartPlaceholderKind, location),
    spec: chart,
    folder: traceJson(folder, location),
    values,
    missing: { kind: 'list', items: missing, location },
    files: traceJson(files, location),
    metadata: createTracedMapFromFields(name.location, {
      name,
      namespace: getTracedString(chart, ['namespace']),
    }),
  })
}

/**
 * Merges the values of a chart in the order of Kustomize. Files that are encrypted or absent are listed in
 * `missing`, and the others in `files`.
 */
function mergeChartValues(
  site: KustomizationPlace,
  chart: TracedMap,
): {
  readonly values: TracedMap
  readonly missing: readonly TracedScalar[]
  readonly files: readonly string[]
} {
  const files: string[] = []
  const missing: TracedScalar[] = []
  const empty = createTracedMap(chart.location)
  const readValuesFile = (name: TracedString | null): TracedMap => {
    if (!name) return empty
    const file = readKustomizationFile(site, name)
    if (!file || isEncryptedText(file.value)) {
      missing.push(createEncryptedPlaceholder(name.value, file?.value ?? '', name.location))
      return empty
    }
    const result = parseEmbeddedValues(file)
    if (!result.ok) throw new BuildError(`${name.value}: ${result.message}`)
    files.push(file.location.file)
    return result.values
  }
  const inlineValues = getTracedMap(chart, ['valuesInline']) ?? empty
  // With `override`, the inline values win. With `merge`, the file wins. With `replace`, they replace the
  // file.
  const mergeMode = getTracedString(chart, ['valuesMerge'])?.value ?? 'override'
  const inlineReplacesFile = mergeMode === 'replace' && inlineValues.entries.size > 0
  let values = inlineValues
  if (!inlineReplacesFile) {
    const fileValues = readValuesFile(getTracedString(chart, ['valuesFile']))
    values =
      mergeMode === 'merge' ? mergeInline(inlineValues, fileValues) : mergeInline(fileValues, inlineValues)
  }
  for (const item of getTracedItems(chart, ['additionalValuesFiles']))
    values = mergeTraced(values, readValuesFile(getTracedString(item, [])))
  return { values, missing, files }
}

/**
 * Kustomize merges `valuesFile` and `valuesInline` itself, so a null removes a key, and never reaches Helm.
 */
const mergeInline = (base: TracedMap, overrides: TracedMap): TracedMap =>
  mergePatch(base, overrides, { shouldTakePatchLocation: true })
