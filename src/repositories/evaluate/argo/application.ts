import { t } from '../../../i18n/index.ts'
import { readArgoReleaseName } from '../../../core/exchange/import/argo-rules.ts'
import { isVclusterChart } from '../../../core/exchange/import/releases.ts'
import { buildFolder } from '../build-folder.ts'
import {
  type TracedCluster,
  type InstalledContent,
  nothingInstalled,
  toVersionOrRangeFields,
} from '../traced-cluster.ts'
import { reportOtherChart } from '../other-charts.ts'
import {
  listFilesRecursively,
  type EvaluationContext,
  toNormalizedPath,
  metadataNamePath,
  metadataNamespacePath,
  readFileObjects,
  type Repository,
} from '../repository.ts'
import {
  pickTracedEntries,
  isTracedTrue,
  walkTracedLeaves,
  getTracedMap,
  getTracedMaps,
  getStringOrEmpty,
  getTracedString,
  type TracedMap,
  createTracedMap,
  type TracedString,
} from '../traced.ts'
import { toObjectFields } from '../traced-fields.ts'
import { findKustomizationFile } from '../kustomize/kustomize.ts'
import { type ChartSource, mergeHelmValues } from './helm-values.ts'
import { NotEvaluatedError, EvaluatorLimitationError, tryEvaluating } from './not-evaluated.ts'
import { installRepositoryChart } from './install-chart.ts'
import { compilePathPattern } from './path-pattern.ts'
import { isChartFolder } from './repository-chart.ts'
import { listSourceOverrideFiles, applySourceOverrides } from './source-overrides.ts'

// Evaluates an Argo CD Application. Each of its sources is a Helm chart, a Kustomize folder, a plain
// directory or a plugin. Objects are "traced": the `at` of each value is its file and line.
// `repository.spend` counts work, and throws once a repository has caused too much.

const workPerSource = 10

/** The `folder` of a chart that comes from a registry, and not from this repository. */
const noLocalFolder = null

/**
 * Returns the virtual clusters and objects that all sources of an Application install. `report` receives the
 * sources that cannot be evaluated.
 */
export function installApplication(
  application: TracedMap,
  site: EvaluationContext,
  report: (problem: NotEvaluatedError) => void,
): InstalledContent {
  const sources = listApplicationSources(application)
  site.repository.chargeWorkBudget(workPerSource * sources.length)
  const references = new Map(
    sources.flatMap((source) => {
      const name = getTracedString(source, ['ref'])?.value
      return name === undefined ? [] : [[name, source] as const]
    }),
  )
  const parts = sources.flatMap(
    (source) =>
      tryEvaluating(report, () => installSource({ ...site, application, source, references })) ?? [],
  )
  return {
    clusters: parts.flatMap(({ clusters }) => clusters),
    objects: parts.flatMap(({ objects }) => objects),
  }
}

export function listApplicationSources(application: TracedMap): readonly TracedMap[] {
  const sources = getTracedMaps(application, ['spec', 'sources'])
  if (sources.length > 0) return sources
  const singleSource =
    getTracedMap(application, ['spec', 'source']) ??
    getTracedMap(application, ['spec', 'sourceHydrator', 'drySource'])
  return singleSource ? [singleSource] : []
}

interface SourceContext extends EvaluationContext {
  readonly application: TracedMap
  readonly source: TracedMap
  /** The sources of the Application that have a `ref`, by that name. */
  readonly references: ReadonlyMap<string, TracedMap>
}

function installSource(context: SourceContext): InstalledContent {
  const { source, repository, installedPaths } = context
  const repoUrl = getTracedString(source, ['repoURL'])
  const chart = getTracedString(source, ['chart']) ?? (repoUrl?.value.startsWith('oci://') ? repoUrl : null)
  if (chart && isVclusterChart(chart.value.replace(/\/$/, '')))
    return {
      clusters: [createCluster(context, noLocalFolder, getTracedString(source, ['targetRevision']))],
      objects: [],
    }
  if (chart) {
    // Problems with the values of another chart are collected and dropped.
    const [{ values }] = repository.captureGaps(() =>
      mergeHelmValues(toChartSource(context, noLocalFolder), repository),
    )
    reportOtherChart(repository, chart, values)
  }
  const path = getTracedString(source, ['path'])
  if (chart || !path) return nothingInstalled
  // idpBuilder serves a folder next to the file as a repository.
  const folder = repoUrl?.value.startsWith('cnoe://')
    ? toNormalizedPath(repoUrl.location.file, '..', repoUrl.value.slice('cnoe://'.length), path.value)
    : toNormalizedPath(path.value)
  if (repository.listFolder(folder).length === 0)
    throw new EvaluatorLimitationError(
      t`It installs ${path.value} of ${repoUrl?.value ?? '?'}, which is not in this folder.`,
      path.location,
      repoUrl?.value,
    )
  const overrides = listSourceOverrideFiles(context.application, folder, repository)
  for (const file of overrides) installedPaths.add(file)
  return installFolder({ ...context, source: applySourceOverrides(source, overrides, repository) }, folder)
}

function installFolder(context: SourceContext, folder: string): InstalledContent {
  const { source, repository, installedPaths } = context
  const type = detectSourceType(source, folder, repository)
  if (type === 'plugin') {
    for (const path of [folder, ...repository.listFolder(folder)]) installedPaths.add(path)
    throw new EvaluatorLimitationError(t`A plugin renders its files.`, source.location)
  }
  if (type === 'helm') {
    installedPaths.add(folder)
    // The version is null here, because it comes from the chart in the folder.
    return installRepositoryChart(repository, folder, createCluster(context, folder, null))
  }
  return {
    clusters: [],
    objects:
      type === 'kustomize' ? buildKustomizeSource(context, folder) : readDirectorySource(context, folder),
  }
}

/**
 * Detects the type of a source as Argo CD does: a type with settings wins over what the folder contains.
 * Settings that are all empty or off do not count, except for a plugin.
 */
function detectSourceType(
  source: TracedMap,
  folder: string,
  repository: Repository,
): 'helm' | 'kustomize' | 'directory' | 'plugin' {
  if (getTracedMap(source, ['plugin'])) return 'plugin'
  for (const type of ['helm', 'kustomize', 'directory'] as const)
    for (const [, leaf] of walkTracedLeaves(getTracedMap(source, [type]) ?? createTracedMap(source.location)))
      if (leaf.kind === 'scalar' && leaf.value) return type
  if (isChartFolder(repository, folder)) return 'helm'
  return findKustomizationFile(repository, folder) === null ? 'directory' : 'kustomize'
}

function toChartSource(
  { application, source, references }: SourceContext,
  folder: string | null,
): ChartSource {
  const fields = { application: toObjectFields(application), source: toObjectFields(source) }
  return { source, folder, references, fields }
}

function createCluster(
  context: SourceContext,
  folder: string | null,
  version: TracedString | null,
): TracedCluster {
  const chart = toChartSource(context, folder)
  const merged = mergeHelmValues(chart, context.repository)
  const { name, namespace } = readArgoReleaseName(chart.fields)
  return {
    tool: 'argo-cd',
    name: name ?? { kind: 'scalar', value: '', location: context.application.location },
    namespace,
    ...toVersionOrRangeFields(version),
    ...merged,
    file: context.application.location.file,
    installerObject: {
      name: getStringOrEmpty(context.application, metadataNamePath),
      namespace: getTracedString(context.application, metadataNamespacePath)?.value ?? 'argocd',
    },
    hostCluster: ['server', 'name']
      .map((key) => getTracedString(context.application, ['spec', 'destination', key])?.value)
      .find(Boolean),
  }
}

/** Settings of an Application that Argo CD adds to the kustomization. */
const kustomizeOverrideFields = ['components', 'namePrefix', 'nameSuffix', 'namespace', 'patches'] as const

function buildKustomizeSource(
  { source, repository, installedPaths }: SourceContext,
  folder: string,
): readonly TracedMap[] {
  const file = findKustomizationFile(repository, folder)
  if (file === null)
    throw new NotEvaluatedError(
      t`${toNormalizedPath(folder, 'kustomization.yaml')} is not in this repository.`,
    )
  installedPaths.add(file)
  const addedFields = pickTracedEntries(getTracedMap(source, ['kustomize']), kustomizeOverrideFields)
  return buildFolder(repository, folder, createTracedMap(source.location, addedFields))
}

function readDirectorySource(
  { application, source, repository, installedPaths }: SourceContext,
  folder: string,
): readonly TracedMap[] {
  const settings = getTracedMap(source, ['directory']) ?? undefined
  const allFiles = isTracedTrue(settings, ['recurse'])
    ? listFilesRecursively(repository, folder)
    : repository.listFolder(folder).filter((entry) => !entry.endsWith('/'))
  const prefixLength = folder === '' ? 0 : folder.length + 1
  const [include, exclude] = ['include', 'exclude'].map((field) => {
    const pattern = getTracedString(settings, [field])
    return pattern && compilePathPattern(pattern.value, 'manifests')
  })
  repository.chargeWorkBudget(allFiles.length)
  const files = allFiles.filter((path) => {
    const relativePath = path.slice(prefixLength)
    return (!include || include(relativePath)) && !exclude?.(relativePath)
  })
  const jsonnetFile = files.find((path) => path.endsWith('.jsonnet'))
  const reason = t`Jsonnet is not evaluated.`
  if (jsonnetFile) repository.reportGap({ file: jsonnetFile, reason, isOurLimitation: true })
  if (jsonnetFile || getTracedMap(settings, ['jsonnet'])?.entries.size)
    repository.reportGap({ ...application.location, reason, isOurLimitation: true })
  const manifests = files.filter(
    (path) =>
      /\.(?:ya?ml|json)$/.test(path) && !repository.files.get(path)?.includes('+argocd:skip-file-rendering'),
  )
  for (const path of manifests) installedPaths.add(path)
  return manifests.flatMap((path) => readFileObjects(repository, path))
}
