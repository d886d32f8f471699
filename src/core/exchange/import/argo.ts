import { t } from '../../../i18n/index.ts'
import { type Json, isObject, type JsonObject, type Path } from '../../text/json.ts'
import { mergeValues } from '../../text/values/coalesce.ts'
import { getAtPath, read } from '../../text/values/tree.ts'
import { readValues } from '../../text/values/yaml.ts'
import { type ArgoSource, readArgoParameters, readArgoReleaseName, fillArgoVariables } from './argo-rules.ts'
import {
  buildValuesElsewhereNote,
  toNameAndNamespace,
  readNonEmptyText,
  readVersionText,
} from './found-release.ts'
import { createJsonFields } from './object-fields.ts'
import { findFileObject } from './references.ts'
import { isVclusterChart } from './releases.ts'
import {
  createImportFailure,
  type ImportNote,
  type InstalledBy,
  createMissingValuesNote,
  createNotIncludedNote,
} from './result.ts'
import { buildSetFileOption } from './set-options.ts'
import { noteStrayValues } from './stray-values.ts'
import { buildRelease, type ReleaseReader, createUnreadableObjectFailure } from './value-layers.ts'

/**
 * Reads the Helm release of an Argo CD Application, or of the template of an ApplicationSet. Parameters
 * override `valuesObject`, which replaces `values`, which overrides values files. Source:
 * argo-cd.readthedocs.io, user-guide/helm.
 */
export const argoCdReader: ReleaseReader = (placedObject, allObjects) => {
  const { object } = placedObject
  const kind = object['kind']
  if (!readNonEmptyText(object, ['apiVersion'])?.startsWith('argoproj.io/')) return null
  if (kind !== 'Application' && kind !== 'ApplicationSet') return null
  const templatePath = kind === 'ApplicationSet' ? ['spec', 'template'] : []
  const sourcePath = findChartSourcePath(object, [...templatePath, 'spec'])
  const source = getAtPath(object, sourcePath)
  if (!isObject(source)) return createUnreadableObjectFailure(placedObject, t`This ${kind} has no source.`)
  const hasValuesObject = isObject(getAtPath(source, ['helm', 'valuesObject']))
  const folder = readNonEmptyText(source, ['path'])
  const chart = readNonEmptyText(source, ['chart']) ?? findChartInRepoUrl(source)
  if (folder !== null && chart === null && !isObject(source['helm']))
    return createImportFailure(
      'unrecognised',
      t`This ${kind} installs the folder ${folder.slice(0, 120)} of a Git repository. Its files show whether that is vCluster.`,
      placedObject.document.linesBefore + 1,
    )
  const hasValuesText = readNonEmptyText(source, ['helm', 'values']) !== null
  const application = createJsonFields(getAtPath(object, templatePath) ?? null)
  const argoSource: ArgoSource = { application, source: createJsonFields(source), mayBeTemplate: true }
  const { name, namespace } = readArgoReleaseName(argoSource)
  const files = mergeValueFiles(argoSource, sourcePath, allObjects)
  const fileParameters = argoSource.source
    .items('helm', 'fileParameters')
    .map(({ text }) => buildSetFileOption(text('name')?.value ?? '', text('path')?.value ?? '?'))
  const automated = getAtPath(object, [...templatePath, 'spec', 'syncPolicy', 'automated'])
  const valuesPath = [...sourcePath, 'helm', hasValuesText && !hasValuesObject ? 'values' : 'valuesObject']
  return buildRelease(placedObject, {
    // From lowest to highest precedence: values files, the inline values at `valuesPath`, and parameters.
    layers: {
      baseValues: files.values,
      mainValuesSource: { path: valuesPath },
      setOptions: [...readArgoParameters(argoSource), ...fileParameters],
    },
    kind: 'argo-cd',
    title: `Argo CD ${kind} ${readNonEmptyText(object, ['metadata', 'name']) ?? ''}`.trim(),
    chart: {
      // A chart in a Git repository has a path; a chart in a registry may be part of the address.
      name: chart ?? folder?.replace(/\/+$/, '') ?? null,
      repository: readNonEmptyText(source, ['repoURL']),
      // Without a chart, this is a Git revision.
      version: chart === null ? null : readVersionText(source, ['targetRevision']),
      versionSource: t`targetRevision of the ${kind}`,
    },
    installer: {
      tool: 'argo-cd',
      ...findOwningApplicationSet(object),
      // A generated name is not known, and may differ from that of the release.
      ...(kind === 'ApplicationSet' &&
        application.text('metadata', 'name')?.value !== name?.value && { name: 'APPLICATION' }),
      ...(isObject(automated) && automated['enabled'] !== false && { isAutomatic: true }),
      ...toNameAndNamespace(
        readNonEmptyText(object, [...templatePath, 'metadata', 'name']),
        readNonEmptyText(object, ['metadata', 'namespace']) ?? 'argocd',
      ),
    },
    release: toNameAndNamespace(name?.value ?? null, namespace?.value ?? null),
    valuesSourceObjects: files.usedObjects,
    notes: [
      ...(hasValuesObject ? noteIgnoredValuesText(source, sourcePath) : []),
      ...files.notes,
      ...noteUnreadFields(object, sourcePath),
      ...noteStrayValues(
        object,
        // Each pair is a map and the values-related fields that Argo CD reads in it. Others are misplaced.
        [
          [[...templatePath, 'spec'], []],
          [sourcePath, ['helm']],
          [
            [...sourcePath, 'helm'],
            ['values', 'valuesObject', 'valueFiles', 'parameters'],
          ],
        ],
        [...sourcePath, 'helm', 'valuesObject'],
      ),
    ],
  })
}

/**
 * Finds the ApplicationSet that generates the Application: the object itself, or its owner if it was read
 * from a cluster.
 */
function findOwningApplicationSet(object: JsonObject): Pick<InstalledBy, 'owners'> {
  const kind = 'ApplicationSet'
  const applicationSet =
    object['kind'] === kind
      ? object['metadata']
      : read.objectList(object, ['metadata', 'ownerReferences']).find((owner) => owner['kind'] === kind)
  if (applicationSet === undefined) return {}
  const names = toNameAndNamespace(
    readNonEmptyText(applicationSet, ['name']),
    readNonEmptyText(object, ['metadata', 'namespace']) ?? 'argocd',
  )
  return { owners: [{ kind, name: 'APPLICATIONSET', namespace: 'NAMESPACE', ...names }] }
}

/**
 * Since Argo CD 3.1, the address of a registry can name the chart. Source: argo-cd.readthedocs.io,
 * user-guide/oci.
 */
function findChartInRepoUrl(source: Json): string | null {
  const address = readNonEmptyText(source, ['repoURL']) ?? ''
  return address.startsWith('oci://') && isVclusterChart(address) ? address : null
}

/**
 * Returns notes about fields that can change the values in ways that only Argo CD knows, and about further
 * vCluster sources.
 */
function noteUnreadFields(object: JsonObject, sourcePath: Path): readonly ImportNote[] {
  const fields: readonly (readonly [Path, string])[] = [
    [[...sourcePath, 'plugin'], t`A plugin of Argo CD renders the chart, and may set other values.`],
    [['spec', 'templatePatch'], t`This field is not read. It may change the values.`],
  ]
  const notes: ImportNote[] = fields
    .filter(([path]) => getAtPath(object, path) !== undefined)
    .map(([path, message]) => createMissingValuesNote(message, path))
  const sourcesPath = sourcePath.slice(0, -1)
  const index = Number(sourcePath.at(-1))
  for (const [otherIndex, source] of read.list(object, sourcesPath).entries()) {
    if (otherIndex === index || !isVclusterChart(readNonEmptyText(source, ['chart']) ?? '')) continue
    const message = t`This source installs another virtual cluster, which is not read.`
    notes.push(createNotIncludedNote(message, [...sourcesPath, String(otherIndex)]))
  }
  return notes
}

/**
 * Returns the path of the source that has the chart. Of several sources, it picks the one for vCluster, else
 * the first with Helm settings.
 */
function findChartSourcePath(object: JsonObject, spec: Path): Path {
  const sources = read.list(object, [...spec, 'sources'])
  if (sources.length === 0) {
    const drySourcePath = [...spec, 'sourceHydrator', 'drySource']
    return getAtPath(object, drySourcePath) === undefined ? [...spec, 'source'] : drySourcePath
  }
  const chartSourceIndex = sources.findIndex((source) =>
    isVclusterChart(readNonEmptyText(source, ['chart']) ?? findChartInRepoUrl(source) ?? ''),
  )
  const helmSourceIndex = sources.findIndex((source) => isObject(getAtPath(source, ['helm'])))
  const sourceIndex = chartSourceIndex >= 0 ? chartSourceIndex : helmSourceIndex
  return [...spec, 'sources', String(sourceIndex >= 0 ? sourceIndex : 0)]
}

function noteIgnoredValuesText(source: JsonObject, sourcePath: Path): readonly ImportNote[] {
  if (readNonEmptyText(source, ['helm', 'values']) === null) return []
  const message = t`Argo CD ignores this text, because valuesObject is set.`
  return [createNotIncludedNote(message, [...sourcePath, 'helm', 'values'])]
}

/** Limits the work, because each file is parsed. */
const maxValueFiles = 20
/**
 * Merges the values files of an Application that are among the other files, and returns a note for each one
 * that is missing.
 */
function mergeValueFiles(argoSource: ArgoSource, sourcePath: Path, allObjects: readonly JsonObject[]) {
  const notes: ImportNote[] = []
  const usedFiles: JsonObject[] = []
  let values: JsonObject = {}
  const names = argoSource.source.items('helm', 'valueFiles').flatMap(({ text }) => text()?.value ?? [])
  for (const [index, name] of names.slice(0, maxValueFiles).entries()) {
    const path = resolveValueFilePath(name, argoSource)
    const file = path === null ? null : findFileObject(allObjects, path)
    const content = file && readValues(file.text)
    if (file && content?.ok) {
      values = mergeValues(values, content.values)
      usedFiles.push(file.object)
    } else notes.push(buildValuesElsewhereNote(name, [...sourcePath, 'helm', 'valueFiles', String(index)]))
  }
  return { values, notes, usedObjects: usedFiles }
}

/**
 * `$values/a.yaml` is in the repository of another source. A plain name is next to the chart, which may be in
 * a registry.
 */
function resolveValueFilePath(name: string, argoSource: ArgoSource): string | null {
  const [, pathInOtherSource] = /^\$(?!ARGOCD_)[\w-]+\/(.+)$/.exec(name) ?? []
  const folder = argoSource.source.text('path')
  const path = pathInOtherSource ?? (folder && `${folder.value}/${name}`)
  return path && fillArgoVariables(path, argoSource)
}
