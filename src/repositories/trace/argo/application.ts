import { t } from '../../../i18n/index.ts'
import { readArgoReleaseName } from '../../../import/objects/argo-helm-call.ts'
import { isVclusterChart } from '../../../import/vcluster-chart-name.ts'
import { buildFolder } from '../build-folder.ts'
import {
  type TracedCluster,
  type InstalledContent,
  nothingInstalled,
  toVersionOrRangeFields,
  toGitChartFields,
} from '../traced-cluster.ts'
import { reportExternalChartIfRelevant } from '../external-charts.ts'
import {
  type EvaluationContext,
  toNormalizedPath,
  metadataNamePath,
  metadataNamespacePath,
  type Repository,
} from '../repository.ts'
import {
  pickTracedEntries,
  walkTracedLeaves,
  getTracedMap,
  getTracedMapItems,
  getStringOrEmpty,
  getTracedString,
  type TracedMap,
  createTracedMap,
  type TracedString,
} from '../traced.ts'
import { createTracedFieldReader } from '../traced-fields.ts'
import { findKustomizationFile } from '../kustomize/kustomize.ts'
import { mergeArgoHelmValues } from './helm-values.ts'
import { NotEvaluatedError, EvaluatorLimitationError, tryEvaluating } from './not-evaluated.ts'
import { evaluateRepositoryChart } from './evaluate-chart.ts'
import { isChartFolder } from './repository-chart.ts'
import { listSourceOverrideFiles, applySourceOverrides } from './source-overrides.ts'
import { readArgoDirectorySource } from './directory-source.ts'
import type { ArgoChartSource } from './values-files.ts'
import { isVclusterGitChart } from '../../../import/git-chart.ts'

// Works out what an Argo CD Application installs. Each of its sources is a Helm chart, a Kustomize folder, a
// plain directory or a plugin. The files and folders that it uses are added to `installedPaths`, so that they
// do not count as separate installations.
//
// A source that cannot be evaluated throws a `NotEvaluatedError`. Its subclass `EvaluatorLimitationError`
// says that the source may well be correct, but needs something that we do not have or do not run.

interface SourceContext extends EvaluationContext {
  readonly application: TracedMap
  readonly source: TracedMap
  /** The sources of the Application that have a `ref`, by that name. */
  readonly sourcesByRef: ReadonlyMap<string, TracedMap>
}

/** A chart has a `folder` if it is in this repository, and a `version` if it comes from a registry. */
interface ChartOrigin {
  readonly folder: string | null
  readonly version: TracedString | null
}

type SourceType = 'helm' | 'kustomize' | 'directory' | 'plugin'

/** For the work budget, evaluating one source costs as much as this many objects. */
const workPerSource = 10

/** With this scheme, idpBuilder serves a folder next to the file as a repository. */
const idpBuilderScheme = 'cnoe://'

/** Settings of an Application that Argo CD adds to the kustomization. */
const addedKustomizeFields = ['components', 'namePrefix', 'nameSuffix', 'namespace', 'patches'] as const

/**
 * Returns the virtual clusters and objects that all sources of an Application install. A source that cannot
 * be evaluated goes to `reportProblem`, and does not stop the others.
 */
export function evaluateApplication(
  application: TracedMap,
  context: EvaluationContext,
  reportProblem: (problem: NotEvaluatedError) => void,
): InstalledContent {
  const sources = listApplicationSources(application)
  context.repository.chargeWorkBudget(workPerSource * sources.length)
  const sourcesByRef = indexSourcesByRef(sources)
  const contents = sources.map((source) => {
    const content = tryEvaluating(reportProblem, () =>
      evaluateSource({ ...context, application, source, sourcesByRef }),
    )
    return content ?? nothingInstalled
  })
  return {
    clusters: contents.flatMap(({ clusters }) => clusters),
    objects: contents.flatMap(({ objects }) => objects),
    renderFoundations: () => contents.flatMap((content) => content.renderFoundations?.() ?? []),
  }
}

export function listApplicationSources(application: TracedMap): readonly TracedMap[] {
  const sources = getTracedMapItems(application, ['spec', 'sources'])
  if (sources.length > 0) return sources
  const singleSource =
    getTracedMap(application, ['spec', 'source']) ??
    getTracedMap(application, ['spec', 'sourceHydrator', 'drySource'])
  return singleSource ? [singleSource] : []
}

function indexSourcesByRef(sources: readonly TracedMap[]): ReadonlyMap<string, TracedMap> {
  const sourcesByRef = new Map<string, TracedMap>()
  for (const source of sources) {
    const ref = getTracedString(source, ['ref'])
    if (ref) sourcesByRef.set(ref.value, source)
  }
  return sourcesByRef
}

function evaluateSource(context: SourceContext): InstalledContent {
  const chartName = findRegistryChartName(context.source)
  if (chartName) return evaluateRegistryChart(context, chartName)
  const pathField = getTracedString(context.source, ['path'])
  // A source without a chart or a path only supplies values files to other sources, through its `ref`.
  if (!pathField) return nothingInstalled
  if (isVclusterGitChart(getStringOrEmpty(context.source, ['repoURL']), pathField.value)) {
    const release = describeHelmRelease(context, { folder: null, version: null })
    const revision = getTracedString(context.source, ['targetRevision'])
    return { clusters: [{ ...release, ...toGitChartFields(revision) }], objects: [] }
  }
  const folder = resolveSourceFolder(context, pathField)
  return evaluateFolder(applyOverrideFiles(context, folder), folder)
}

/** A source names a chart in the field `chart`, or with an OCI URL. */
function findRegistryChartName(source: TracedMap): TracedString | null {
  const repoUrl = getTracedString(source, ['repoURL'])
  const ociUrl = repoUrl?.value.startsWith('oci://') ? repoUrl : null
  return getTracedString(source, ['chart']) ?? ociUrl
}

/** We only know the chart of vCluster. Any other is reported if it may install virtual clusters. */
function evaluateRegistryChart(context: SourceContext, chartName: TracedString): InstalledContent {
  const { source, repository } = context
  const nameWithoutFinalSlash = chartName.value.replace(/\/$/, '')
  if (isVclusterChart(nameWithoutFinalSlash)) {
    const version = getTracedString(source, ['targetRevision'])
    return { clusters: [describeHelmRelease(context, { folder: null, version })], objects: [] }
  }
  // `captureGaps` returns the result of its function, and the problems that the function would have reported.
  // Problems with the values of another chart are of no interest, so we drop them.
  const chartSource = toChartSource(context, { folder: null })
  const [mergedValues, _droppedGaps] = repository.captureGaps(() =>
    mergeArgoHelmValues(chartSource, repository),
  )
  reportExternalChartIfRelevant(repository, chartName, mergedValues.values)
  return nothingInstalled
}

/** Returns the folder that the field `path` of a source names. Throws if we do not have it. */
function resolveSourceFolder({ source, repository }: SourceContext, pathField: TracedString): string {
  const repoUrl = getTracedString(source, ['repoURL'])
  const folder = repoUrl?.value.startsWith(idpBuilderScheme)
    ? toNormalizedPath(resolveIdpBuilderFolder(repoUrl), pathField.value)
    : toNormalizedPath(pathField.value)
  if (repository.listFolder(folder).length > 0) return folder
  const reason = t`It installs ${pathField.value} of ${repoUrl?.value ?? '?'}, which is not in this folder.`
  const expectedRepositoryUrl = repoUrl?.value
  throw new EvaluatorLimitationError(reason, pathField.location, expectedRepositoryUrl)
}

/** For example, `cnoe://manifests` in the file `apps/shop.yaml` gives `apps/manifests`. */
function resolveIdpBuilderFolder(repoUrl: TracedString): string {
  return toNormalizedPath(repoUrl.location.file, '..', repoUrl.value.slice(idpBuilderScheme.length))
}

/** Files such as `.argocd-source.yaml` in the folder change the settings of the source. */
function applyOverrideFiles(context: SourceContext, folder: string): SourceContext {
  const { application, source, repository, installedPaths } = context
  const overrideFiles = listSourceOverrideFiles(application, folder, repository)
  for (const file of overrideFiles) {
    installedPaths.add(file)
  }
  return { ...context, source: applySourceOverrides(source, overrideFiles, repository) }
}

function evaluateFolder(context: SourceContext, folder: string): InstalledContent {
  const { source, repository, installedPaths } = context
  switch (detectSourceType(source, folder, repository)) {
    case 'plugin':
      for (const path of [folder, ...repository.listFolder(folder)]) installedPaths.add(path)
      throw new EvaluatorLimitationError(t`A plugin renders its files.`, source.location)
    case 'helm': {
      installedPaths.add(folder)
      // The chart may be a copy of vCluster's chart, depend on it, or have nothing to do with it. Each
      // virtual cluster that it contains starts as a copy of this release.
      const helmRelease = describeHelmRelease(context, { folder, version: null })
      return evaluateRepositoryChart(repository, folder, helmRelease)
    }
    case 'kustomize':
      return { clusters: [], objects: buildKustomizeSource(context, folder) }
    case 'directory':
      return { clusters: [], objects: readArgoDirectorySource(context, folder) }
  }
}

/**
 * Detects the type of a source as Argo CD does: a type with settings wins over what the folder contains.
 * Settings that are all empty or off do not count, except for a plugin.
 */
function detectSourceType(source: TracedMap, folder: string, repository: Repository): SourceType {
  if (getTracedMap(source, ['plugin'])) return 'plugin'
  for (const type of ['helm', 'kustomize', 'directory'] as const) {
    const settings = getTracedMap(source, [type])
    if (settings && hasActiveSetting(settings)) return type
  }
  if (isChartFolder(repository, folder)) return 'helm'
  return findKustomizationFile(repository, folder) === null ? 'directory' : 'kustomize'
}

function hasActiveSetting(settings: TracedMap): boolean {
  for (const [, leaf] of walkTracedLeaves(settings)) {
    if (leaf.kind === 'scalar' && leaf.value) return true
  }
  return false
}

function buildKustomizeSource(
  { source, repository, installedPaths }: SourceContext,
  folder: string,
): readonly TracedMap[] {
  const file = findKustomizationFile(repository, folder)
  if (file === null) {
    throw new NotEvaluatedError(
      t`${toNormalizedPath(folder, 'kustomization.yaml')} is not in this repository.`,
    )
  }
  installedPaths.add(file)
  const addedEntries = pickTracedEntries(getTracedMap(source, ['kustomize']), addedKustomizeFields)
  return buildFolder(repository, folder, { addedFields: createTracedMap(source.location, addedEntries) })
}

/**
 * Describes the Helm release that a source installs: its name, namespace, version and merged values. The type
 * `TracedCluster` has these fields, so it serves for a release of any chart.
 */
function describeHelmRelease(context: SourceContext, origin: ChartOrigin): TracedCluster {
  const { application, repository } = context
  const chartSource = toChartSource(context, origin)
  const mergedValues = mergeArgoHelmValues(chartSource, repository)
  const { name, namespace } = readArgoReleaseName(chartSource.fieldReaders)
  const destinationServer = getTracedString(application, ['spec', 'destination', 'server'])?.value
  const destinationName = getTracedString(application, ['spec', 'destination', 'name'])?.value
  return {
    tool: 'argo-cd',
    name: name ?? { kind: 'scalar', value: '', location: application.location },
    namespace,
    ...toVersionOrRangeFields(origin.version),
    ...mergedValues,
    file: application.location.file,
    installerObject: {
      name: getStringOrEmpty(application, metadataNamePath),
      namespace: getTracedString(application, metadataNamespacePath)?.value ?? 'argocd',
    },
    hostCluster: destinationServer || destinationName || undefined,
  }
}

function toChartSource(
  { application, source, sourcesByRef }: SourceContext,
  { folder }: Pick<ChartOrigin, 'folder'>,
): ArgoChartSource {
  // Code that is shared with the import of single files reads the objects through these readers. The readers
  // give the release name, and variables such as `$ARGOCD_APP_NAME`.
  const fieldReaders = {
    application: createTracedFieldReader(application),
    source: createTracedFieldReader(source),
  }
  return { source, folder, sourcesByRef, fieldReaders }
}
