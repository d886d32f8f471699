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
} from './found-release.ts'
import { applyHelmfileInheritance } from './helmfile.ts'
import { readHelmListItem, readHelmStatusOutput } from './helm-json-releases.ts'
import type { ParsedDocument, ObjectInDocument } from './read-documents.ts'
import { readReleaseMapValues, resolvePathOrValues } from './release-fields.ts'
import {
  findVclusterChart,
  hasInstallationFields,
  readNamespace,
  readReleaseName,
} from './release-map-identity.ts'
import { type ImportFailure, type ImportNote, createNotIncludedNote } from './result.ts'
import { readStoredValuesFile } from './stored-values-file.ts'
import { buildRelease, type ValueLayers } from './value-layers.ts'

// Searches a YAML document for vCluster releases of tools that have no reader of their own, such as Helmfile,
// Kustomize, Rancher Fleet and Crossplane.
//
// These tools describe a release in a map that names the chart, such as
// `{ name: dev, chart: loft/vcluster, values: … }`. This file calls it a "release map".
//
// The argument `mapInDocument` is any map together with its place: `object` is the map, and `path` leads to
// it. `documentValue` is the whole parsed document, and `document` has the text of that document.

type ReleaseResult = FoundRelease | ImportFailure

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
  const { documentValue } = mapInDocument
  // In a Helmfile, a release can inherit fields from a template. Without inherited fields, the result is the
  // very same object.
  const releaseMap = applyHelmfileInheritance(mapInDocument.object, documentValue)
  const hasInheritedFields = releaseMap !== mapInDocument.object

  const chart = findVclusterChart(releaseMap)
  if (!chart) return null
  const namespace = readNamespace(releaseMap, documentValue)
  const releaseValues = readReleaseMapValues(releaseMap, namespace, allObjects)
  const isRelease = releaseValues.hasValuesFields || hasInstallationFields(releaseMap)
  if (!isRelease) return null

  const name = readReleaseName(releaseMap, mapInDocument)
  return buildRelease(mapInDocument, {
    layers: hasInheritedFields ? detachFromDocument(releaseValues.layers, releaseMap) : releaseValues.layers,
    kind: 'helm-chart',
    title: name ? t`Release ${name} of the chart ${chart.name}` : t`A release of the chart ${chart.name}`,
    chart: { ...chart, versionSource: t`the version next to the chart` },
    release: toNameAndNamespace(name, namespace),
    // Kustomize runs Helm only to render the chart.
    ...(isKustomizeChart(mapInDocument) && { installer: { tool: 'helm', isRendered: true } }),
    notes: [
      ...releaseValues.notes,
      ...listLaterOverrideNotes(documentValue),
      ...listManifestPatchNotes(releaseMap),
    ],
    valuesSourceObjects: releaseValues.usedObjects,
    ...(isHelmfile(documentValue) && {
      unmergedInputs: describeHelmfileInputs(mapInDocument, releaseValues),
    }),
  })
}

/**
 * Makes the layers of values independent of their position in the document.
 *
 * A release usually gets only the path of its `values` field, such as `{ path: ['values'] }`, and reads the
 * field from the document. An inherited field is not at that path. So the release must get the content of the
 * field instead, as `{ decodedValues: … }`.
 */
function detachFromDocument(layers: ValueLayers, releaseMap: JsonObject): ValueLayers {
  const decodedValues = resolvePathOrValues(releaseMap, layers.mainValues)
  return { ...layers, mainValues: { decodedValues } }
}

function isKustomizeChart({ path, documentValue }: ObjectInDocument): boolean {
  return (
    path[0] === 'helmCharts' || readNonEmptyText(documentValue, ['kind']) === 'HelmChartInflationGenerator'
  )
}

function isHelmfile(documentValue: Json): boolean {
  return getAtPath(documentValue, ['releases']) !== undefined
}

/**
 * Records what Helmfile passes to Helm before Helm merges it, and on which lines the release is written. A
 * caller that has the values files of the release can then repeat the merge with those files.
 */
function describeHelmfileInputs(
  mapInDocument: ObjectInDocument,
  releaseValues: ReturnType<typeof readReleaseMapValues>,
): NonNullable<FoundRelease['unmergedInputs']> {
  const { firstLine, lastLine } = findKeyLineSpan(mapInDocument)
  const { setOptions = [] } = releaseValues.layers
  // Helmfile's `values` is a list of files and maps, such as `[base.yaml, { sync: … }]`. Each item is a layer
  // that overrides the items before it.
  const filesAndMaps = releaseValues.valuesListItems ?? []
  // Helmfile leaves the installation to Helm.
  return { firstLine, lastLine, tool: 'helm', layers: filesAndMaps, setOptions }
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

/** With these fields, Helmfile changes the rendered manifests. */
const manifestPatchFields = ['jsonPatches', 'strategicMergePatches', 'transformers', 'postRenderer']

function listManifestPatchNotes(releaseMap: JsonObject): readonly ImportNote[] {
  return manifestPatchFields
    .filter((field) => releaseMap[field] !== undefined)
    .map((field) => buildPostRendererNote([field]))
}

/** Where Rancher Fleet lists the clusters that can have values of their own. */
const fleetTargetListPaths: readonly Path[] = [['targetCustomizations'], ['spec', 'targets']]

const maxShownPatchedFields = 9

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

/**
 * Matches the target of a patch in the JSON text of a Crossplane Composition. For the target
 * `spec.forProvider.values.a.b`, the group `field` is `a.b`. For `spec.forProvider.set[0]`, it is `set[0]`.
 */
const compositionPatchPattern = /"toFieldPath":"spec\.forProvider\.(?:values\.|(?=set))(?<field>[^"]*)"/g

function listCompositionPatchedFields(documentValue: Json): readonly string[] {
  if (readNonEmptyText(documentValue, ['kind']) !== 'Composition') return []
  // Searching the JSON text finds the patches at any depth.
  const patches = JSON.stringify(documentValue).matchAll(compositionPatchPattern)
  return Array.from(patches, (patch) => patch.groups?.['field'] ?? '')
}
