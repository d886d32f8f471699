import { t } from '../../i18n/index.ts'
import { type Json, isObject, type JsonObject, type Path } from '../../core/text/json.ts'
import { getAtPath, read } from '../../core/text/values/tree.ts'
import { readArgoInstaller } from './argo-installer.ts'
import { mergeArgoValuesFiles } from './argo-values-files.ts'
import type { SetOption } from '../helm-set.ts'
import { type ArgoSource, readArgoParameters, readArgoReleaseName } from './argo-helm-call.ts'
import { keepLiteralNameAndNamespace, readNonEmptyText, readVersionText } from '../found-release.ts'
import { createJsonFieldReader } from './object-fields.ts'
import { isVclusterChart } from '../vcluster-chart-name.ts'
import {
  createImportFailure,
  type ImportNote,
  createMissingValuesNote,
  createNotIncludedNote,
} from '../result.ts'
import { buildSetFileOption } from '../set-options.ts'
import { noteStrayValues } from './stray-values.ts'
import {
  buildRelease,
  type DescribedRelease,
  type ReleaseReader,
  createUnreadableObjectFailure,
} from './value-layers.ts'
import { describeGitChart, isVclusterGitChart } from '../git-chart.ts'

// Imports the Helm release of an Argo CD Application, or of the template of an ApplicationSet. Source:
// argo-cd.readthedocs.io, user-guide/helm.

/** The source of an Application that has the chart. All paths start at `object`. */
interface ChartSource {
  /** The Application or ApplicationSet. */
  readonly object: JsonObject
  readonly kind: 'Application' | 'ApplicationSet'
  /** This is empty for an Application, and leads to the template of an ApplicationSet. */
  readonly applicationPath: Path
  readonly sourcePath: Path
  readonly source: JsonObject
}

/** Messages show only this many characters of a folder. */
const maxShownFolderLength = 120

/**
 * Returns the release, a failure that says why it cannot be read, or null if the object is not from Argo CD.
 */
export const readArgoCdRelease: ReleaseReader = (objectInDocument, allObjects) => {
  const { object } = objectInDocument
  const kind = object['kind']
  if (!readNonEmptyText(object, ['apiVersion'])?.startsWith('argoproj.io/')) return null
  if (kind !== 'Application' && kind !== 'ApplicationSet') return null

  const applicationPath = kind === 'ApplicationSet' ? ['spec', 'template'] : []
  const sourcePath = findChartSourcePath(object, [...applicationPath, 'spec'])
  const source = getAtPath(object, sourcePath)
  if (!isObject(source))
    return createUnreadableObjectFailure(objectInDocument, t`This ${kind} has no source.`)

  const folder = findFolderWithoutHelm(source)
  if (folder !== null) {
    const message = t`This ${kind} installs the folder ${folder.slice(0, maxShownFolderLength)} of a Git repository. Its files show whether that is vCluster.`
    const firstLineNumber = objectInDocument.document.linesBefore + 1
    return createImportFailure('unrecognised', message, firstLineNumber)
  }
  return buildRelease(
    objectInDocument,
    readRelease({ object, kind, applicationPath, sourcePath, source }, allObjects),
  )
}

function readRelease(chartSource: ChartSource, allObjects: readonly JsonObject[]): DescribedRelease {
  const { object, kind, applicationPath, sourcePath, source } = chartSource
  const fieldReaders: ArgoSource = {
    application: createJsonFieldReader(getAtPath(object, applicationPath) ?? null),
    source: createJsonFieldReader(source),
    // Another tool may fill in placeholders such as `${TEAM}` before Argo CD reads them.
    shouldKeepPlaceholders: true,
  }
  const releaseFields = readArgoReleaseName(fieldReaders)
  const valuesFiles = mergeArgoValuesFiles(fieldReaders, sourcePath, allObjects)
  return {
    // Parameters override the inline values, which override the values files.
    layers: {
      baseValues: valuesFiles.values,
      mainValues: { path: findInlineValuesPath(chartSource) },
      setOptions: [...readArgoParameters(fieldReaders), ...readFileParameters(fieldReaders)],
    },
    kind: 'argo-cd',
    title: `Argo CD ${kind} ${readNonEmptyText(object, ['metadata', 'name']) ?? ''}`.trim(),
    chart: readChart(chartSource),
    installer: readArgoInstaller(object, applicationPath, fieldReaders),
    release: keepLiteralNameAndNamespace(
      releaseFields.name?.value ?? null,
      releaseFields.namespace?.value ?? null,
    ),
    valuesSourceObjects: valuesFiles.usedObjects,
    notes: [
      ...listIgnoredValuesTextNotes(chartSource),
      ...valuesFiles.notes,
      ...listUnreadFieldNotes(chartSource),
      ...listOtherVclusterSourceNotes(chartSource),
      ...listMisplacedValuesNotes(chartSource),
    ],
  }
}

/**
 * Returns the path of the source with the chart. Of several sources, this picks the one for vCluster, or else
 * the first with Helm settings, or else the first.
 */
function findChartSourcePath(object: JsonObject, specPath: Path): Path {
  const sources = read.list(object, [...specPath, 'sources'])
  if (sources.length === 0) {
    // An Application that uses Argo CD's source hydrator has its source in `drySource`.
    const drySourcePath = [...specPath, 'sourceHydrator', 'drySource']
    return getAtPath(object, drySourcePath) === undefined ? [...specPath, 'source'] : drySourcePath
  }
  const vclusterIndex = sources.findIndex((source) => isVclusterChart(readChartName(source) ?? ''))
  if (vclusterIndex >= 0) return [...specPath, 'sources', String(vclusterIndex)]
  const helmIndex = sources.findIndex((source) => isObject(getAtPath(source, ['helm'])))
  const sourceIndex = helmIndex >= 0 ? helmIndex : 0
  return [...specPath, 'sources', String(sourceIndex)]
}

/**
 * Since Argo CD 3.1, the address of a registry can name the chart. Source: argo-cd.readthedocs.io,
 * user-guide/oci.
 */
function readChartName(source: Json): string | null {
  const chartName = readNonEmptyText(source, ['chart'])
  if (chartName !== null) return chartName
  const repositoryUrl = readNonEmptyText(source, ['repoURL']) ?? ''
  if (isVclusterGitChart(repositoryUrl, readNonEmptyText(source, ['path']) ?? '')) return 'vcluster'
  return repositoryUrl.startsWith('oci://') && isVclusterChart(repositoryUrl) ? repositoryUrl : null
}

/** Returns the Git folder of a source that shows no sign of Helm, or null for any other source. */
function findFolderWithoutHelm(source: JsonObject): string | null {
  const usesHelm = readChartName(source) !== null || isObject(source['helm'])
  return usesHelm ? null : readNonEmptyText(source, ['path'])
}

function readChart({ kind, source }: ChartSource): DescribedRelease['chart'] {
  const chartName = readChartName(source)
  const gitFolder = readNonEmptyText(source, ['path'])?.replace(/\/+$/, '')
  const repository = readNonEmptyText(source, ['repoURL'])
  const revision = readVersionText(source, ['targetRevision'])
  return {
    name: chartName ?? gitFolder ?? null,
    repository,
    // For a chart in a Git folder, `targetRevision` is a Git revision and not a version.
    version: chartName === null ? null : revision,
    versionSource: t`targetRevision of the ${kind}`,
    ...(!source['chart'] && describeGitChart(repository ?? '', gitFolder ?? '', revision)),
  }
}

/**
 * Returns the path of `helm.values` (a text) or `helm.valuesObject` (a map). The map wins if both are set,
 * and is also the place for values if there are none yet.
 */
function findInlineValuesPath({ source, sourcePath }: ChartSource): Path {
  const usesValuesText = hasValuesText(source) && !hasValuesObject(source)
  return [...sourcePath, 'helm', usesValuesText ? 'values' : 'valuesObject']
}

function hasValuesText(source: JsonObject): boolean {
  return readNonEmptyText(source, ['helm', 'values']) !== null
}

function hasValuesObject(source: JsonObject): boolean {
  return isObject(getAtPath(source, ['helm', 'valuesObject']))
}

/** Argo CD passes these parameters with `--set-file`. */
function readFileParameters({ source }: ArgoSource): readonly SetOption[] {
  return source.listItemReaders('helm', 'fileParameters').map((parameter) => {
    const settingName = parameter.findScalarField('name')?.value ?? ''
    const filePath = parameter.findScalarField('path')?.value ?? '?'
    return buildSetFileOption(settingName, filePath)
  })
}

function listIgnoredValuesTextNotes({ source, sourcePath }: ChartSource): readonly ImportNote[] {
  if (!hasValuesText(source) || !hasValuesObject(source)) return []
  const message = t`Argo CD ignores this text, because valuesObject is set.`
  return [createNotIncludedNote(message, [...sourcePath, 'helm', 'values'])]
}

/** These fields can change the values in ways that only Argo CD knows. */
function listUnreadFieldNotes({ object, sourcePath }: ChartSource): readonly ImportNote[] {
  const unreadFields = [
    {
      path: [...sourcePath, 'plugin'],
      message: t`A plugin of Argo CD renders the chart, and may set other values.`,
    },
    { path: ['spec', 'templatePatch'], message: t`This field is not read. It may change the values.` },
  ]
  return unreadFields
    .filter(({ path }) => getAtPath(object, path) !== undefined)
    .map(({ path, message }) => createMissingValuesNote(message, path))
}

function listOtherVclusterSourceNotes({
  object,
  applicationPath,
  sourcePath,
}: ChartSource): readonly ImportNote[] {
  const sourcesPath = [...applicationPath, 'spec', 'sources']
  const notes: ImportNote[] = []
  for (const [index, source] of read.list(object, sourcesPath).entries()) {
    const isImportedSource = String(index) === sourcePath.at(-1)
    if (isImportedSource || !isVclusterChart(readNonEmptyText(source, ['chart']) ?? '')) continue
    const message = t`This source installs another virtual cluster, which is not read.`
    notes.push(createNotIncludedNote(message, [...sourcesPath, String(index)]))
  }
  return notes
}

/**
 * Reports values in fields that Argo CD does not read, such as `source.values` instead of
 * `source.helm.values`.
 */
function listMisplacedValuesNotes({
  object,
  applicationPath,
  sourcePath,
}: ChartSource): readonly ImportNote[] {
  const specPath = [...applicationPath, 'spec']
  const helmPath = [...sourcePath, 'helm']
  const helmValuesFields = ['values', 'valuesObject', 'valueFiles', 'parameters']
  // `validFields` lists only the fields that may hold values. `spec` itself has none.
  const allowedFieldsByMap = [
    { mapPath: specPath, validFields: [] },
    { mapPath: sourcePath, validFields: ['helm'] },
    { mapPath: helmPath, validFields: helmValuesFields },
  ]
  const correctValuesPath = [...helmPath, 'valuesObject']
  return noteStrayValues(object, allowedFieldsByMap, correctValuesPath)
}
