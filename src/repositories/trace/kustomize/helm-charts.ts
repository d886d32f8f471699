import { isEncryptedText, createUnreadableTextPlaceholder } from '../encrypted.ts'
import { mergePatch } from '../merge-patch.ts'
import { toNormalizedPath } from '../repository.ts'
import { parseEmbeddedValues } from '../read-traced.ts'
import {
  getTracedStringList,
  getTracedMap,
  getTracedMapItems,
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
import { type KustomizationContext, readFileNamedByKustomization } from './generators.ts'
import { type Build, BuildError, helmChartPlaceholderKind, createResource } from './resource.ts'

// Handles the `helmCharts` of a kustomization.yaml. Kustomize renders each chart during its build. We only
// merge the chart's values, and add a placeholder object that `chart-cluster.ts` evaluates after the build.

/** The result of reading one or more values files. */
interface LoadedValues {
  readonly values: TracedMap
  /** One stand-in text for each file that is encrypted or absent. */
  readonly unreadableFiles: readonly TracedScalar[]
  readonly readableFilePaths: readonly string[]
}

/**
 * Adds one placeholder object for each entry of `helmCharts`, so that the kustomization's `namespace` applies
 * to the charts as well.
 */
export function addChartPlaceholders(
  context: KustomizationContext,
  kustomization: TracedMap,
  build: Build,
): Build {
  const charts = getTracedMapItems(kustomization, ['helmCharts'])
  if (charts.length === 0) return build
  const relativeChartHome = getTracedString(kustomization, ['helmGlobals', 'chartHome'])?.value ?? 'charts'
  const chartHome = toNormalizedPath(context.folder, relativeChartHome)
  const placeholders = charts.map((chart) =>
    createResource(createPlaceholderObject(context, chart, chartHome)),
  )
  // We do not know the objects that the charts render, and patches may be meant for them.
  return { ...build, resources: [...build.resources, ...placeholders], hasUnknownObjects: true }
}

/** Creates an object of a made-up kind, with everything that is needed to evaluate the chart later. */
function createPlaceholderObject(
  context: KustomizationContext,
  chart: TracedMap,
  chartHome: string,
): TracedMap {
  const { location } = chart
  const releaseName =
    getTracedString(chart, ['releaseName']) ??
    getTracedString(chart, ['nameTemplate']) ??
    traceJson('release-name', location)
  const namespace = getTracedString(chart, ['namespace'])
  const { values, unreadableFiles, readableFilePaths } = loadAllValues(context, chart)
  return createTracedMapFromFields(location, {
    kind: traceJson(helmChartPlaceholderKind, location),
    spec: chart,
    folder: traceJson(findLocalChartFolder(chart, chartHome), location),
    values,
    // `missing` covers encrypted files as well as absent ones.
    missing: { kind: 'list', items: unreadableFiles, location },
    files: traceJson(readableFilePaths, location),
    metadata: createTracedMapFromFields(releaseName.location, { name: releaseName, namespace }),
  })
}

/**
 * Returns the folder in which Kustomize looks for a chart. Returns null for a chart with a `repo` and a
 * `version`, which it downloads into a folder of its own.
 */
function findLocalChartFolder(chart: TracedMap, chartHome: string): string | null {
  const isDownloaded =
    getTracedString(chart, ['repo']) !== null && getTracedString(chart, ['version']) !== null
  return isDownloaded ? null : toNormalizedPath(chartHome, getStringOrEmpty(chart, ['name']))
}

/** Merges `valuesFile` and `valuesInline`, and then each of the `additionalValuesFiles` on top. */
function loadAllValues(context: KustomizationContext, chart: TracedMap): LoadedValues {
  const mainValues = loadMainValues(context, chart)
  const additionalValues = getTracedStringList(chart, ['additionalValuesFiles']).map((relativePath) =>
    loadValuesFile(context, chart, relativePath),
  )
  const layers = [mainValues, ...additionalValues]
  return {
    values: layers.map(({ values }) => values).reduce(mergeTraced),
    unreadableFiles: layers.flatMap(({ unreadableFiles }) => unreadableFiles),
    readableFilePaths: layers.flatMap(({ readableFilePaths }) => readableFilePaths),
  }
}

/**
 * Combines `valuesFile` and `valuesInline` as `valuesMerge` says. With `override`, the inline values win.
 * With `merge`, the file wins. With `replace`, inline values replace the whole file.
 */
function loadMainValues(context: KustomizationContext, chart: TracedMap): LoadedValues {
  const inlineValues = getTracedMap(chart, ['valuesInline']) ?? createTracedMap(chart.location)
  const mergeMode = getTracedString(chart, ['valuesMerge'])?.value ?? 'override'
  const isFileReplaced = mergeMode === 'replace' && inlineValues.entries.size > 0
  if (isFileReplaced) return { values: inlineValues, unreadableFiles: [], readableFilePaths: [] }

  const valuesFile = loadValuesFile(context, chart, getTracedString(chart, ['valuesFile']))
  if (mergeMode === 'merge') {
    return { ...valuesFile, values: mergeLikeKustomize({ base: inlineValues, overrides: valuesFile.values }) }
  }
  return { ...valuesFile, values: mergeLikeKustomize({ base: valuesFile.values, overrides: inlineValues }) }
}

/**
 * Kustomize does this merge itself, so a null removes a key, and never reaches Helm. A merged map gets the
 * file and line of `overrides`.
 */
function mergeLikeKustomize({
  base,
  overrides,
}: {
  readonly base: TracedMap
  readonly overrides: TracedMap
}): TracedMap {
  return mergePatch(base, overrides, { shouldTakePatchLocation: true })
}

/** Reads one values file. The values are empty if there is no path, or if the file is encrypted or absent. */
function loadValuesFile(
  context: KustomizationContext,
  chart: TracedMap,
  relativePath: TracedString | null,
): LoadedValues {
  const noValues: LoadedValues = {
    values: createTracedMap(chart.location),
    unreadableFiles: [],
    readableFilePaths: [],
  }
  if (!relativePath) return noValues
  const content = readFileNamedByKustomization(context, relativePath)
  if (!content || isEncryptedText(content.value)) {
    // An absent file is treated like an encrypted file without content.
    const encryptedText = content?.value ?? ''
    const standIn = createUnreadableTextPlaceholder(relativePath.value, encryptedText, relativePath.location)
    return { ...noValues, unreadableFiles: [standIn] }
  }
  const result = parseEmbeddedValues(content)
  if (!result.ok) throw new BuildError(`${relativePath.value}: ${result.message}`)
  return { values: result.values, unreadableFiles: [], readableFilePaths: [content.location.file] }
}
