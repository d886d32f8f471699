import { t } from '../../../i18n/index.ts'
import {
  readFluxChart,
  readFluxRelease,
  readFluxObjectReference,
} from '../../../core/exchange/import/flux-rules.ts'
import { isVclusterChart } from '../../../core/exchange/import/releases.ts'
import { installRepositoryChart } from '../argo/install-chart.ts'
import { NotEvaluatedError, EvaluatorLimitationError } from '../argo/not-evaluated.ts'
import { isChartFolder, mergeOverValuesFiles } from '../argo/repository-chart.ts'
import {
  type TracedCluster,
  type InstalledContent,
  nothingInstalled,
  toVersionOrRangeFields,
} from '../traced-cluster.ts'
import { reportOtherChart } from '../other-charts.ts'
import { isKind, toNormalizedPath } from '../repository.ts'
import {
  isTracedTrue,
  getTracedValue,
  getTracedItems,
  getTracedMap,
  getTracedString,
  type TracedMap,
  type TracedString,
  getTracedStringList,
} from '../traced.ts'
import { toObjectFields } from '../traced-fields.ts'
import type { FluxSite } from './kustomization.ts'
import type { ObjectStore } from './object-store.ts'
import { mergeHelmReleaseValues } from './release-values.ts'
import { tracksDigests } from './sources.ts'

// Evaluates a Flux HelmRelease: finds its chart, and merges its values. Values are "traced": the `at` of each
// is its file and line.

export const isHelmRelease = (object: TracedMap): boolean =>
  isKind(object, 'helm.toolkit.fluxcd.io', 'HelmRelease')

const postRenderersPath = ['spec', 'postRenderers']

/**
 * Returns what a HelmRelease installs: a virtual cluster, or the content of a chart that is stored in the
 * repository.
 * @throws NotEvaluatedError
 */
export function installHelmRelease(
  release: TracedMap,
  { store, repository, installedPaths }: FluxSite,
): InstalledContent {
  const chart = findChart(release, store)
  if (!chart) return nothingInstalled
  const { name, spec } = chart
  const folder = toNormalizedPath(name.value)
  const sourceKind = getTracedString(spec, ['sourceRef', 'kind'])?.value
  const isLocal = sourceKind !== 'HelmRepository' && isChartFolder(repository, folder)
  // Problems with the values are held back, because they do not matter for a chart of other software.
  const [merged, problems] = repository.captureGaps(() => mergeHelmReleaseValues(release, store, repository))
  if (!isLocal && !isVclusterChart(name.value)) {
    if (sourceKind === 'GitRepository' || sourceKind === 'Bucket')
      throw new EvaluatorLimitationError(t`${name.value} is not in this repository.`)
    reportOtherChart(repository, name, merged.values)
    return nothingInstalled
  }
  for (const problem of problems) repository.reportGap(problem)
  const releaseFields = readFluxRelease(toObjectFields(release))
  const cluster: TracedCluster = {
    tool: 'flux',
    ...releaseFields,
    name: releaseFields.name ?? { kind: 'scalar', value: '', location: release.location },
    ...toVersionOrRangeFields(chart.version),
    ...merged,
    file: release.location.file,
    ...(getTracedItems(release, postRenderersPath).length > 0 && {
      postRenderers: getTracedValue(release, postRenderersPath),
    }),
  }
  const files = getTracedStringList(spec, ['valuesFiles'])
  if (!isLocal) {
    // The chart is vCluster's published one. Of the files in it, we only know values.yaml.
    for (const { value, location } of files.filter((file) => !/(?:^|\/)values\.yaml$/.test(file.value)))
      repository.reportGap({
        ...location,
        reason: t`${value} is not in this repository, so its settings are unknown.`,
        isOurLimitation: true,
      })
    const isOci = getTracedString(release, ['spec', 'chartRef', 'kind'])?.value === 'OCIRepository'
    const installer = {
      ...cluster.installerObject,
      ...(isOci && tracksDigests(repository) && { tracksDigest: true }),
    }
    return { clusters: [{ ...cluster, installerObject: installer }], objects: [] }
  }

  // The chart is a folder of this repository.
  installedPaths.add(folder)
  if (files.length === 0) return installRepositoryChart(repository, folder, cluster)
  // These files replace the values.yaml of the chart, which contains only defaults if the chart is a copy of
  // vCluster's.
  const valuesPaths = files.map(({ value }) => toNormalizedPath(value))
  const missingPath = valuesPaths.find((path) => !repository.files.has(path))
  if (missingPath !== undefined && !isTracedTrue(spec, ['ignoreMissingValuesFiles']))
    throw new NotEvaluatedError(
      repository.explainSkippedFile(missingPath) ?? t`The values file ${missingPath} does not exist.`,
    )
  const overridePaths = valuesPaths.filter((path) => path !== toNormalizedPath(folder, 'values.yaml'))
  return installRepositoryChart(
    repository,
    folder,
    {
      ...cluster,
      values: mergeOverValuesFiles(cluster.values, overridePaths, repository),
      gitOpsValuesFiles: [...overridePaths, ...(cluster.gitOpsValuesFiles ?? [])],
    },
    { folder, values: mergeOverValuesFiles(cluster.values, valuesPaths, repository) },
  )
}

interface Chart {
  readonly name: TracedString
  readonly version: TracedString | null
  /** The settings of a HelmChart or OCIRepository. */
  readonly spec: TracedMap
}

function findChart(release: TracedMap, store: ObjectStore): Chart | null {
  if (!getTracedMap(release, ['spec', 'chartRef']))
    return readChartSpec(getTracedMap(release, ['spec', 'chart', 'spec']))
  const reference = readFluxObjectReference(toObjectFields(release), 'spec', 'chartRef')
  const source = store.find({ ...reference, namespace: reference.namespace ?? '' }, release)
  if (!source)
    throw new EvaluatorLimitationError(t`${`${reference.kind} ${reference.name}`} is not in this repository.`)
  return readChartSpec(getTracedMap(source, ['spec']))
}

function readChartSpec(spec: TracedMap | null): Chart | null {
  if (!spec) return null
  const { name, version } = readFluxChart(toObjectFields(spec))
  if (!name) return null
  // Without a version, Flux installs the newest one of a Helm repository.
  const anyVersion =
    getTracedString(spec, ['sourceRef', 'kind'])?.value === 'HelmRepository' ? { ...name, value: '*' } : null
  return { name, version: version ?? anyVersion, spec }
}
