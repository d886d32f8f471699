import { t } from '../../../i18n/index.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { createYamlLocator } from '../../text/values/locate.ts'
import { getAtPath, read } from '../../text/values/tree.ts'
import {
  buildPostRendererNote,
  type FoundRelease,
  type LineSpan,
  toNameAndNamespace,
  readNonEmptyText,
  readVersionText,
} from './found-release.ts'
import { applyHelmfileInheritance } from './helmfile.ts'
import { readHelmListItem, readHelmStatusOutput } from './helm-json-releases.ts'
import type { ParsedDocument, ObjectInDocument } from './read-documents.ts'
import { readReleaseFields, resolveValuesSource } from './release-fields.ts'
import { isVclusterChart } from './vcluster-chart-name.ts'
import { type ImportFailure, type ImportNote, createNotIncludedNote } from './result.ts'
import { readStoredValuesFile } from './stored-values-file.ts'
import { buildRelease, type ValueLayers } from './value-layers.ts'

// Searches a YAML document for vCluster releases of tools that have no reader of their own, such as Helmfile,
// Kustomize, Rancher Fleet and Crossplane.
//
// These tools describe a release in a map that names the chart, such as
// `{ name: dev, chart: loft/vcluster, values: … }`. This file calls it a "release map".

type ReleaseResult = FoundRelease | ImportFailure

// Different tools have different names for the same field; `release-fields.ts` cites their documentation. The
// field `name` is ambiguous: it names the release if one of `chartFields` is set, and otherwise the chart.
const chartFields = ['chart', 'chartName', 'chartname', 'chart_ref', 'remoteChart', 'chartPath']
const versionFields = ['version', 'chartVersion', 'chart_version', 'targetRevision']
const releaseNameFields = ['releaseName', 'release_name']
const namespaceFields = ['namespace', 'releaseNamespace', 'release_namespace', 'targetNamespace']

/** With these fields, Helmfile changes the rendered manifests. */
const manifestPatchFields = ['jsonPatches', 'strategicMergePatches', 'transformers', 'postRenderer']

/** Where Rancher Fleet lists the clusters that can have values of their own. */
const fleetTargetListPaths: readonly Path[] = [['targetCustomizations'], ['spec', 'targets']]

/**
 * Matches the target of a patch in the JSON text of a Crossplane Composition. For the target
 * `spec.forProvider.values.a.b`, the group `field` is `a.b`. For `spec.forProvider.set[0]`, it is `set[0]`.
 */
const compositionPatchPattern = /"toFieldPath":"spec\.forProvider\.(?:values\.|(?=set))(?<field>[^"]*)"/g
const maxShownPatchedFields = 9

/** No real file nests a release more deeply. */
const maxSearchDepth = 10

/**
 * Searches all maps of a document for releases of the vCluster chart. Maps within a release are not searched.
 */
export function findReleasesInDocument(
  { value: documentValue, document }: ParsedDocument,
  allObjects: readonly JsonObject[],
): readonly ReleaseResult[] {
  const search = (value: Json, path: Path): readonly ReleaseResult[] => {
    if (typeof value !== 'object' || value === null || path.length > maxSearchDepth) return []
    if (isObject(value)) {
      const result = readReleaseInAnyForm({ object: value, path, document, documentValue }, allObjects)
      if (result) return [result]
    }
    // The `templates` of a Helmfile are not releases, but parts from which releases inherit.
    const shouldSkipTemplates = path.length === 0 && isHelmfile(documentValue)
    return Object.entries(value)
      .filter(([key]) => !shouldSkipTemplates || key !== 'templates')
      .flatMap(([key, child]) => search(child, [...path, key]))
  }
  return search(documentValue, [])
}

/**
 * Reads a map as one of these: an item of `helm list`, the output of `helm status`, a release map, or a
 * ConfigMap or Secret with a values file. Returns null if it is none of them.
 */
function readReleaseInAnyForm(
  mapInDocument: ObjectInDocument,
  allObjects: readonly JsonObject[],
): ReleaseResult | null {
  return (
    readHelmListItem(mapInDocument, allObjects) ??
    readHelmStatusOutput(mapInDocument, allObjects) ??
    readReleaseMap(mapInDocument, allObjects) ??
    readStoredValuesFile(mapInDocument, allObjects)
  )
}

/** Returns null unless the map installs the vCluster chart. */
function readReleaseMap(
  mapInDocument: ObjectInDocument,
  allObjects: readonly JsonObject[],
): ReleaseResult | null {
  const { object: writtenMap, documentValue } = mapInDocument
  const releaseMap = applyHelmfileInheritance(writtenMap, documentValue)
  const chart = findVclusterChart(releaseMap)
  if (!chart) return null
  const namespace = readNamespace(releaseMap, documentValue)
  const releaseValues = readReleaseFields(releaseMap, namespace, allObjects)
  const isRelease = releaseValues.hasValuesFields || hasInstallationFields(releaseMap)
  if (!isRelease) return null

  // `applyHelmfileInheritance` returns the same object if nothing is inherited.
  const hasInheritedFields = releaseMap !== writtenMap
  const layers = hasInheritedFields
    ? replacePathWithValues(releaseValues.layers, releaseMap)
    : releaseValues.layers
  const name = readReleaseName(releaseMap, mapInDocument)
  return buildRelease(mapInDocument, {
    layers,
    kind: 'helm-chart',
    title: name ? t`Release ${name} of the chart ${chart.name}` : t`A release of the chart ${chart.name}`,
    chart: { ...chart, versionSource: t`the version next to the chart` },
    release: toNameAndNamespace(name, namespace),
    ...getKustomizeInstallerField(mapInDocument),
    notes: [
      ...releaseValues.notes,
      ...listLaterOverrideNotes(documentValue),
      ...listManifestPatchNotes(releaseMap),
    ],
    valuesSourceObjects: releaseValues.valuesSourceObjects,
    ...getHelmfileInputsField(mapInDocument, releaseValues),
  })
}

/**
 * The layers are the sources of the values of a release. They normally refer to the inline values by a path
 * in the document, such as `['values']`. Inherited values are written somewhere else, so this puts the values
 * themselves in place of the path.
 */
function replacePathWithValues(layers: ValueLayers, releaseMap: JsonObject): ValueLayers {
  const inlineValues = resolveValuesSource(releaseMap, layers.mainValuesSource)
  return { ...layers, mainValuesSource: { decodedValues: inlineValues } }
}

/** Returns the name and version of the chart in a release map, or null if it is not the vCluster chart. */
function findVclusterChart(
  releaseMap: JsonObject,
): { readonly name: string; readonly version: string | null } | null {
  // The name and version are in one of three places:
  // - in `chart.metadata`, if Rancher has stored the whole chart next to the values
  // - in `chart`, if that is a map: `chart: { name: vcluster, version: 0.36.1 }`
  // - in the release map itself: `{ chart: loft/vcluster, version: 0.36.1 }`
  const rancherMetadata = getAtPath(releaseMap, ['chart', 'metadata'])
  const nestedMap = [rancherMetadata ?? null, releaseMap['chart'] ?? null].find(isObject)
  const mapWithChartName = nestedMap ?? releaseMap

  // In the release map itself, `url` may be the address of a repository that is called vcluster too.
  const nameFields = nestedMap ? [...chartFields, 'name', 'url'] : [...chartFields, 'name']
  const name = nameFields
    .map((field) => readNonEmptyText(mapWithChartName, [field]))
    .find((text) => text !== null && isVclusterChart(text))
  if (!name) return null

  const version = readVersion(mapWithChartName)
  // In Rancher's release map, `version` is the revision of the release, so it cannot serve as a fallback.
  const isStoredByRancher = rancherMetadata !== undefined
  return { name, version: isStoredByRancher ? version : (version ?? readVersion(releaseMap)) }
}

function readVersion(map: JsonObject): string | null {
  return (
    versionFields.map((field) => readVersionText(map, [field])).find((version) => version !== null) ?? null
  )
}

function readFirstText(map: JsonObject, fields: readonly string[]): string | null {
  return fields.map((field) => readNonEmptyText(map, [field])).find((text) => text !== null) ?? null
}

function hasAnyField(map: JsonObject, fields: readonly string[]): boolean {
  return fields.some((field) => map[field] !== undefined)
}

/**
 * Checks whether a map without values still describes an installation. The entry of a Helm repository or of a
 * chart dependency can also have the name `vcluster`, but installs nothing.
 */
function hasInstallationFields(releaseMap: JsonObject): boolean {
  // Kustomize names the chart in `name`, and its repository in `repo`.
  if (!hasAnyField(releaseMap, chartFields)) return releaseMap['repo'] !== undefined
  return hasAnyField(releaseMap, [...versionFields, ...releaseNameFields, 'name', ...namespaceFields])
}

function readNamespace(releaseMap: JsonObject, documentValue: Json): string | null {
  return (
    readFirstText(releaseMap, namespaceFields) ??
    readNonEmptyText(documentValue, ['namespace']) ??
    readNonEmptyText(documentValue, ['defaultNamespace']) ??
    readNonEmptyText(documentValue, ['spec', 'defaultNamespace'])
  )
}

function readReleaseName(releaseMap: JsonObject, mapInDocument: ObjectInDocument): string | null {
  const { documentValue } = mapInDocument
  const isCrossplane = readNonEmptyText(documentValue, ['kind']) === 'Release'
  if (isCrossplane) {
    // The external name is that of an existing release which Crossplane takes over.
    const externalName = readNonEmptyText(documentValue, [
      'metadata',
      'annotations',
      'crossplane.io/external-name',
    ])
    return externalName ?? readNonEmptyText(documentValue, ['metadata', 'name'])
  }
  const nameFields = hasAnyField(releaseMap, chartFields) ? [...releaseNameFields, 'name'] : releaseNameFields
  return readFirstText(releaseMap, nameFields) ?? readDevSpaceDeploymentName(mapInDocument)
}

/**
 * DevSpace names a release after its deployment: `deployments.NAME.helm`, or in older files
 * `deployments[0].name`.
 */
function readDevSpaceDeploymentName({ path, documentValue }: ObjectInDocument): string | null {
  const [section, deploymentKey = '', field] = path
  if (section !== 'deployments' || field !== 'helm') return null
  const isDeploymentList = Array.isArray(getAtPath(documentValue, [section]))
  return isDeploymentList ? readNonEmptyText(documentValue, [section, deploymentKey, 'name']) : deploymentKey
}

/**
 * Kustomize runs Helm only to render the chart, so the installer is recorded as Helm with `isRendered`. The
 * result is empty for other tools.
 */
function getKustomizeInstallerField({
  path,
  documentValue,
}: ObjectInDocument): Pick<FoundRelease, 'installer'> {
  const isKustomize =
    path[0] === 'helmCharts' || readNonEmptyText(documentValue, ['kind']) === 'HelmChartInflationGenerator'
  return isKustomize ? { installer: { tool: 'helm', isRendered: true } } : {}
}

function isHelmfile(documentValue: Json): boolean {
  return getAtPath(documentValue, ['releases']) !== undefined
}

/**
 * Records the lines of a release in a Helmfile, and what Helmfile passes to Helm: the items of its `values`
 * list, and the `--set` options. The result is empty for other tools.
 */
function getHelmfileInputsField(
  mapInDocument: ObjectInDocument,
  releaseValues: ReturnType<typeof readReleaseFields>,
): Pick<FoundRelease, 'unmergedInputs'> {
  if (!isHelmfile(mapInDocument.documentValue)) return {}
  const { firstLine, lastLine } = findKeyLineSpan(mapInDocument)
  const valuesListItems = releaseValues.valuesListItems ?? []
  const setOptions = releaseValues.layers.setOptions ?? []
  // Helmfile leaves the installation to Helm, so the tool is `helm`.
  return { unmergedInputs: { firstLine, lastLine, tool: 'helm', layers: valuesListItems, setOptions } }
}

/** Returns the lines, from 0, of the first and the last key of a map. */
function findKeyLineSpan({ object, path, document }: ObjectInDocument): LineSpan {
  const locateKey = createYamlLocator(document.text)
  const lineIndexes = Object.keys(object).map((key) => {
    const lineNumberInDocument = locateKey([...path, key])?.startLine ?? 1
    return document.linesBefore + lineNumberInDocument - 1
  })
  const sortedIndexes = lineIndexes.toSorted((a, b) => a - b)
  return { firstLine: sortedIndexes[0] ?? 0, lastLine: sortedIndexes.at(-1) ?? 0 }
}

function listManifestPatchNotes(releaseMap: JsonObject): readonly ImportNote[] {
  return manifestPatchFields
    .filter((field) => releaseMap[field] !== undefined)
    .map((field) => buildPostRendererNote([field]))
}

/**
 * Returns a note if the document changes the values later: Rancher Fleet does so for some clusters, and
 * Crossplane for each claim.
 */
function listLaterOverrideNotes(documentValue: Json): readonly ImportNote[] {
  const fleetTargetsPath = fleetTargetListPaths.find((path) =>
    read.list(documentValue, path).some((target) => getAtPath(target, ['helm']) !== undefined),
  )
  if (fleetTargetsPath) {
    const message = t`Some clusters get other values from this field, which are not read.`
    return [createNotIncludedNote(message, fleetTargetsPath)]
  }
  const shownFields = listCompositionPatchedFields(documentValue).slice(0, maxShownPatchedFields)
  if (shownFields.length === 0) return []
  return [
    createNotIncludedNote(
      t`Patches of the Composition set other values, which are not read: ${shownFields.join(', ')}.`,
    ),
  ]
}

function listCompositionPatchedFields(documentValue: Json): readonly string[] {
  if (readNonEmptyText(documentValue, ['kind']) !== 'Composition') return []
  // Searching the JSON text finds the patches at any depth.
  const patches = JSON.stringify(documentValue).matchAll(compositionPatchPattern)
  return Array.from(patches, (patch) => patch.groups?.['field'] ?? '')
}
