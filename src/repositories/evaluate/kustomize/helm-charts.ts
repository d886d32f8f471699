import { isSealedText, sealedScalar } from '../encrypted.ts'
import { mergePatch } from '../merge-patch.ts'
import { joinPath } from '../read-folder.ts'
import { readTracedValues } from '../read-traced.ts'
import {
  itemsIn,
  mapIn,
  mapsIn,
  mergeTraced,
  stringIn,
  textIn,
  tracedMap,
  type TracedMap,
  tracedObject,
  type TracedScalar,
  type TracedText,
  traceJson,
} from '../traced.ts'
import { type KustomizationPlace, textOfFile } from './generators.ts'
import { type Build, BuildError, chartKind, resourceOf } from './resource.ts'

/** Adds the charts that a kustomization renders, as one object each, so that a namespace applies to them as well. */
export function generateCharts(site: KustomizationPlace, kustomization: TracedMap, build: Build): Build {
  const home = joinPath(site.folder, textIn(kustomization, ['helmGlobals', 'chartHome'])?.value ?? 'charts')
  const charts = mapsIn(kustomization, ['helmCharts']).map((chart) =>
    resourceOf(chartObject(site, chart, home)),
  )
  // Patches may be meant for the objects that the charts render.
  return charts.length === 0
    ? build
    : { ...build, resources: [...build.resources, ...charts], isPartial: true }
}

function chartObject(site: KustomizationPlace, chart: TracedMap, home: string): TracedMap {
  const { at } = chart
  const name =
    textIn(chart, ['releaseName']) ?? textIn(chart, ['nameTemplate']) ?? traceJson('release-name', at)
  const { values, missing } = chartValues(site, chart)
  // Kustomize downloads a chart with a repository and a version into a folder of its own.
  const isDownloaded = textIn(chart, ['repo']) !== null && textIn(chart, ['version']) !== null
  const folder = isDownloaded ? null : joinPath(home, stringIn(chart, ['name']))
  return tracedObject(at, {
    kind: traceJson(chartKind, at),
    spec: chart,
    folder: traceJson(folder, at),
    values,
    missing: { kind: 'list', items: missing, at },
    metadata: tracedObject(name.at, { name, namespace: textIn(chart, ['namespace']) }),
  })
}

/** The values of a chart in the order of Kustomize, and those that are encrypted or absent. */
function chartValues(
  site: KustomizationPlace,
  chart: TracedMap,
): { readonly values: TracedMap; readonly missing: readonly TracedScalar[] } {
  const missing: TracedScalar[] = []
  const empty = tracedMap(chart.at)
  const read = (name: TracedText | null): TracedMap => {
    if (!name) return empty
    const file = textOfFile(site, name)
    if (!file || isSealedText(file.value)) {
      missing.push(sealedScalar(name.value, file?.value ?? '', name.at))
      return empty
    }
    const found = readTracedValues(file)
    if (!found.ok) throw new BuildError(`${name.value}: ${found.message}`)
    return found.values
  }
  const inline = mapIn(chart, ['valuesInline']) ?? empty
  const mode = textIn(chart, ['valuesMerge'])?.value ?? 'override'
  const isReplaced = mode === 'replace' && inline.entries.size > 0
  const file = isReplaced ? empty : read(textIn(chart, ['valuesFile']))
  const values = itemsIn(chart, ['additionalValuesFiles']).reduce<TracedMap>(
    (below, item) => mergeTraced(below, read(textIn(item, []))),
    isReplaced ? inline : mode === 'merge' ? mergeInline(inline, file) : mergeInline(file, inline),
  )
  return { values, missing }
}

/** Kustomize merges these two itself: a null removes a key, and never reaches Helm. */
const mergeInline = (below: TracedMap, above: TracedMap): TracedMap => mergePatch(below, above, 'patch')
