import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { t } from '../../../i18n/index.ts'
import {
  type Catalog,
  chartMinorsNewestStableFirst,
  chartMinorsNewestFirst,
  type UserChart,
} from '../catalog/catalog.ts'
import { loadCatalog } from '../catalog/load-catalog.ts'
import type { HelmRejection } from '../catalog/validate.ts'
import type { Chart, Manifest } from '../render/chart.ts'
import { configYamlBySecret } from '../render/manifests.ts'
import type { LoadedChart } from '../render-config.ts'
import {
  isMinorAtLeast,
  parseMinorNumber,
  isLaterPatchOfSameMinor,
  isLaterRelease,
  toMinor,
} from '../../text/formats/minor.ts'
import { decodeBase64, encodeUtf8 } from '../../text/go/encodings.ts'
import type { ChartPackageFile } from '../../text/go/template/built-in.ts'
import { isObject, type JsonObject, type Path } from '../../text/json.ts'
import { mergeValues } from '../../text/values/coalesce.ts'
import { ChartRejection, readTgz } from './archive.ts'
import { buildPackageCatalog } from './catalog.ts'
import { type ParsedChart, readChart } from './chart.ts'
import { convertToRenderFailure, renderPackage } from './render.ts'
import { resolveChartValues, type ResolvedChart } from './values.ts'
import { applyHelmIgnore } from './helm-ignore.ts'
import { validateWithSubcharts } from './validate-values.ts'
import { listMissingPaths } from '../catalog/missing-settings.ts'
import { read } from '../../text/values/tree.ts'
export { readChart } from './chart.ts'
export { ChartRejection } from './archive.ts'
export { type ChartPackageFile } from '../../text/go/template/built-in.ts'

export { extractVclusterSection } from './vcluster-section.ts'

// Opens a chart package that the user supplies, so that it can be used like a built-in chart version. The
// package may be vCluster's own chart, a fork, or a wrapper chart. A wrapper chart has vCluster as a
// subchart, so the vCluster settings are only one "section" of its values.
//
// "Resolving" a chart prepares it as Helm does for given values: it drops the disabled subcharts, gives the
// others their aliases, and merges the values with the defaults of all charts.

/** A chart from a package, with the same functions as the built-in versions. */
export interface OpenedChartPackage extends LoadedChart, UserChart {
  /** Returns the same chart with the given values outside the vCluster section. */
  withWrapperValues(wrapperValues: JsonObject): OpenedChartPackage
}

/** The vCluster chart in a package, and the path of its section in the values. */
interface VclusterLocation {
  readonly vclusterChart: ParsedChart
  readonly sectionPath: Path
}

/**
 * Reads a chart package.
 * @param source the bytes of a `.tgz`, or the files of a folder
 * @param nowMs the current time for templates, in milliseconds since 1970
 * @throws ChartRejection with a message for the user, for example if the package does not contain vCluster
 *   and `acceptsAnyChart` is not set
 */
export async function openChartPackage(
  source: Uint8Array | readonly ChartPackageFile[],
  nowMs: number,
  { acceptsAnyChart = false }: { readonly acceptsAnyChart?: boolean | undefined } = {},
): Promise<OpenedChartPackage> {
  const files = source instanceof Uint8Array ? readTgz(source) : applyHelmIgnore(source)
  const rootChart = readChart(files)
  const { chart: resolvedChart, values: defaultValues } = resolveChartValues(rootChart, {})
  // The resolved chart is searched first, because the section of a subchart is named after its alias. But the
  // resolved chart lacks a subchart that is disabled by default, so the original chart is searched next.
  const location = findVcluster(resolvedChart) ?? findVcluster(rootChart)
  if (!location && !acceptsAnyChart)
    throw new ChartRejection(t`${rootChart.name} is a Helm chart, but it does not contain vCluster.`)
  const { vclusterChart, sectionPath } = location ?? { vclusterChart: rootChart, sectionPath: [] }

  const { versionLabel, nearestMinor } = interpretPackageVersion(vclusterChart.version)
  const builtIn = (await loadCatalog(nearestMinor)) ?? (await loadCatalog(getNewestStableMinor()))
  const kubernetesVersionSupport = listKubernetesImages(builtIn, vclusterChart)
  // Configs, drafts and links refer to a chart by the `minor` of its catalog. A minor such as `0.36` would
  // mean the built-in chart. So a package puts a unique ID there, such as `0.36.1@9f86d081884c7d65`.
  const packageId = `${versionLabel}@${hashFiles(files)}`
  const userChart: UserChart = { name: rootChart.name, version: rootChart.version, valuesPrefix: sectionPath }
  let catalog: Catalog = {
    ...buildPackageCatalog(vclusterChart, { minor: packageId, kubernetesVersionSupport }),
    defaults: readValuesSection(defaultValues, sectionPath),
    userChart,
    ...(builtIn &&
      isLaterPatchOfSameMinor(builtIn.chartVersion, versionLabel) &&
      versionLabel === vclusterChart.version && { builtIn }),
  }
  if (location && builtIn && isLaterRelease(vclusterChart.version, builtIn.chartVersion))
    catalog = {
      ...catalog,
      missingPaths: listMissingPaths(builtIn, { ...catalog, defaults: vclusterChart.values }),
    }
  const withWrapperValues = (wrapperValues: JsonObject): OpenedChartPackage => ({
    ...userChart,
    catalog,
    chart: createPackageChart(rootChart, sectionPath, wrapperValues, nowMs),
    withWrapperValues,
  })
  return withWrapperValues({})
}

/** Finds the vCluster chart, which is the chart itself or one of its subcharts. */
function findVcluster(chart: ParsedChart): VclusterLocation | null {
  const isVcluster = isObject(chart.values['controlPlane']) && isObject(chart.values['sync'])
  if (isVcluster) return { vclusterChart: chart, sectionPath: [] }
  for (const subchart of chart.subcharts) {
    const location = findVcluster(subchart)
    if (location) return { ...location, sectionPath: [subchart.name, ...location.sectionPath] }
  }
  return null
}

/** Matches a version that begins with `0.`, such as `v0.38.1-rc.1`, and captures it without the `v`. */
const vclusterVersionPattern = /^v?(?<bareVersion>0\.\d+\..*)$/

/** The built-in minor that stands in for a version of vCluster that we do not know. */
function getNewestStableMinor(): string {
  return chartMinorsNewestStableFirst[0] ?? ''
}

/**
 * Returns a label for the package's version, and the nearest minor of vCluster. The label is the version
 * itself, such as `0.36.1`. A version that does not look like one of vCluster is appended to the newest
 * built-in minor instead: `0.38+1.2.3`.
 */
function interpretPackageVersion(packageVersion: string): { versionLabel: string; nearestMinor: string } {
  const oldestMinor = chartMinorsNewestFirst.at(-1) ?? ''
  const bareVersion = vclusterVersionPattern.exec(packageVersion)?.groups?.['bareVersion']
  const isVclusterVersion = bareVersion !== undefined && isMinorAtLeast(bareVersion, oldestMinor)
  if (isVclusterVersion)
    return { versionLabel: bareVersion, nearestMinor: `0.${parseMinorNumber(bareVersion)}` }
  const newestMinor = getNewestStableMinor()
  return { versionLabel: `${newestMinor}+${packageVersion}`, nearestMinor: newestMinor }
}

/** A package does not list its Kubernetes images, but it certainly supports the one that it installs. */
function listKubernetesImages(
  builtIn: Catalog | null,
  { values }: ParsedChart,
): Catalog['kubernetesVersionSupport'] {
  const images = builtIn?.kubernetesVersionSupport ?? {}
  const [registry, repository, tag = ''] = ['registry', 'repository', 'tag'].map((key) =>
    read.string(values, ['controlPlane', 'distro', 'k8s', 'image', key]),
  )
  if (toMinor(tag) === '') return images
  return { ...images, k8s: { [toMinor(tag)]: `${registry}/${repository}:${tag}`, ...images['k8s'] } }
}

const digestLength = 16

/** Identifies the contents, packed or not, by the start of a SHA-256 over names and files. */
export function hashFiles(files: readonly ChartPackageFile[]): string {
  const hash = sha256.create()
  for (const { name, data } of files.toSorted((a, b) => (a.name < b.name ? -1 : 1))) {
    hash.update(encodeUtf8(`${name}\n${data.length}\n`)).update(data)
  }
  return bytesToHex(hash.digest()).slice(0, digestLength)
}

/** Returns the map at a path, or an empty map if there is none. */
function readValuesSection(values: JsonObject, path: Path): JsonObject {
  let section = values
  for (const key of path) {
    const child = section[key]
    section = isObject(child) ? child : {}
  }
  return section
}

/** Turns the path `a.b` and `{ c: 1 }` into `{ a: { b: { c: 1 } } }`. */
function nestValuesAtPath(path: Path, values: JsonObject): JsonObject {
  return path.reduceRight<JsonObject>((innerValues, key) => ({ [key]: innerValues }), values)
}

/**
 * Creates the functions that merge, validate and render. They take the values of the vCluster section, and
 * return all objects that the package renders.
 */
function createPackageChart(
  rootChart: ParsedChart,
  sectionPath: Path,
  wrapperValues: JsonObject,
  nowMs: number,
): Chart {
  const resolveWithSection = (section: JsonObject): ResolvedChart =>
    resolveChartValues(rootChart, mergeValues(wrapperValues, nestValuesAtPath(sectionPath, section)))

  // `mergeWithDefaults` returns only the vCluster section. The caller later gives that section to `validate`
  // and `render`, which need the whole resolved chart. So the resolved chart of each section is stored here.
  const resolvedChartsBySection = new WeakMap<JsonObject, ResolvedChart>()
  const getResolvedChart = (section: JsonObject): ResolvedChart =>
    resolvedChartsBySection.get(section) ?? resolveWithSection(section)

  // The folder of the vCluster chart in the package, such as `wrapper/charts/vcluster/`.
  const vclusterFolder = `${[rootChart.name, ...sectionPath].join('/charts/')}/`
  return {
    mergeWithDefaults(overrides) {
      try {
        const resolvedChart = resolveWithSection(overrides)
        const mergedSection = readValuesSection(resolvedChart.values, sectionPath)
        resolvedChartsBySection.set(mergedSection, resolvedChart)
        return mergedSection
      } catch (error) {
        // The conversion throws again if the error is a bug of ours. Otherwise the chart has failed. Merging
        // has no way to report that, so `validate` will meet the same failure and report it.
        convertToRenderFailure(error)
        return overrides
      }
    },
    validate(section) {
      try {
        const { chart, values: allValues } = getResolvedChart(section)
        return validateWithSubcharts(chart, allValues).map((rejection) =>
          makePathRelative(rejection, sectionPath),
        )
      } catch (error) {
        return [convertToRenderFailure(error)]
      }
    },
    render(input) {
      try {
        const { chart, values: allValues } = getResolvedChart(input.values)
        const result = renderPackage(chart, { ...input, values: allValues }, nowMs)
        if (!result.ok) return result
        for (const manifest of result.manifests) cacheDecodedConfigYaml(manifest)
        return {
          ok: true,
          manifests: result.manifests.map((manifest) => removeFolderPrefix(manifest, vclusterFolder)),
        }
      } catch (error) {
        return convertToRenderFailure(error)
      }
    },
    // The page calls this generator to run the rendering code once, so that the JavaScript engine compiles
    // it. At each `yield`, the page can respond to the user. A package cannot be rendered in parts, so there
    // is only one step.
    *warmUpInSteps(input) {
      this.render(input)
      yield
    },
  }
}

/**
 * Makes the path of a rejection relative to the vCluster section. A path outside it is dropped, because the
 * form has no field for it.
 */
function makePathRelative({ path = [], ...rejection }: HelmRejection, sectionPath: Path): HelmRejection {
  const isWithinSection = sectionPath.every((key, i) => path[i] === key)
  return isWithinSection ? { ...rejection, path: path.slice(sectionPath.length) } : rejection
}

/**
 * Names the templates of the vCluster chart as the built-in versions do: `templates/service.yaml`. Those of
 * other charts keep their folder.
 */
function removeFolderPrefix({ source, object }: Manifest, vclusterFolder: string): Manifest {
  return { source: source.startsWith(vclusterFolder) ? source.slice(vclusterFolder.length) : source, object }
}

/** Caches the plain text of a Secret's `config.yaml`, for the code that shows the manifest. */
function cacheDecodedConfigYaml({ object }: Manifest): void {
  if (object?.['kind'] !== 'Secret') return
  const secretData = object['data']
  const encodedConfig = isObject(secretData) ? secretData['config.yaml'] : null
  if (typeof encodedConfig === 'string') configYamlBySecret.set(object, decodeBase64(encodedConfig) ?? '')
}
