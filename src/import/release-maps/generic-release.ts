import { t } from '../../i18n/index.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../core/text/json.ts'
import { isPatchPlaceholder } from '../../core/text/values/placeholders.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { type FoundRelease, keepLiteralNameAndNamespace, readNonEmptyText } from '../found-release.ts'
import { applyHelmfileInheritance } from './helmfile.ts'
import { describeHelmfileInputs } from './helmfile-inputs.ts'
import { readHelmListItem, readHelmStatusOutput } from '../helm-output/helm-json-releases.ts'
import { listLaterOverrideNotes, listManifestPatchNotes } from '../notes/later-change-notes.ts'
import { isCrossplaneObject, listReleasePatches } from '../objects/crossplane-patches.ts'
import type { ParsedDocument, ObjectInDocument } from '../objects/read-documents.ts'
import { readReleaseMapValues, resolvePathOrValues } from './release-fields.ts'
import {
  findVclusterChart,
  hasInstallationFields,
  readNamespace,
  readReleaseName,
} from './release-map-identity.ts'
import type { ImportFailure } from '../result.ts'
import { readStoredValuesFile } from '../objects/stored-values-file.ts'
import { buildRelease, type ValueLayers } from '../objects/value-layers.ts'
import type { ChartTest } from '../vcluster-chart-name.ts'

// Searches a YAML document for vCluster releases of tools that have no reader of their own, such as Helmfile,
// Kustomize, Rancher Fleet and Crossplane.
//
// These tools describe a release in a map that names the chart, such as
// `{ name: dev, chart: loft/vcluster, values: … }`. This file calls it a "release map".

type ReleaseResult = FoundRelease | ImportFailure

/** No real file nests a release more deeply. Each object of Crossplane starts the count anew. */
const maxSearchDepth = 10

/**
 * Searches all maps of a document for releases of the vCluster chart. Maps within a release are not searched.
 * @param kubernetesObjects the objects from which a release may take values, such as ConfigMaps
 */
export function findReleasesInYamlMaps(
  { value: documentValue, document }: ParsedDocument,
  kubernetesObjects: readonly JsonObject[],
  installsVcluster?: ChartTest,
): readonly ReleaseResult[] {
  const search = (value: Json, path: Path, outerDepth: number): readonly ReleaseResult[] => {
    if (typeof value !== 'object' || value === null || outerDepth > maxSearchDepth) return []
    const depth = isCrossplaneObject(value) ? 0 : outerDepth
    if (isObject(value)) {
      // A candidate is a map with its place. `document` has the text of the document, and `documentValue` is
      // that text after parsing.
      const candidate: ObjectInDocument = { object: value, path, document, documentValue }
      const result =
        readHelmListItem(candidate, kubernetesObjects) ??
        readHelmStatusOutput(candidate, kubernetesObjects) ??
        readReleaseMap(candidate, kubernetesObjects, installsVcluster) ??
        // A ConfigMap or Secret that contains a values file counts as a release too.
        readStoredValuesFile(candidate, kubernetesObjects)
      if (result) return [result]
    }
    // The `templates` of a Helmfile are not releases, but parts from which releases inherit.
    const shouldSkipTemplates = path.length === 0 && isHelmfile(documentValue)
    return Object.entries(value)
      .filter(([key]) => !shouldSkipTemplates || key !== 'templates')
      .flatMap(([key, child]) => search(child, [...path, key], depth + 1))
  }
  return search(documentValue, [], 0)
}

function isHelmfile(documentValue: Json): boolean {
  return getAtPath(documentValue, ['releases']) !== undefined
}

/** Reads a candidate as a release map. Returns null unless the candidate installs the vCluster chart. */
function readReleaseMap(
  candidate: ObjectInDocument,
  kubernetesObjects: readonly JsonObject[],
  installsVcluster?: ChartTest,
): ReleaseResult | null {
  const { documentValue } = candidate
  // In a Helmfile, a release can inherit fields from a template. The map is copied only if it inherits any.
  const releaseMap = applyHelmfileInheritance(candidate.object, documentValue)
  const hasInheritedFields = releaseMap !== candidate.object

  const chart = findVclusterChart(releaseMap, installsVcluster)
  if (!chart) return null
  const namespace = readNamespace(releaseMap, documentValue)
  const releaseValues = readReleaseMapValues(releaseMap, namespace, kubernetesObjects)
  const isRelease = releaseValues.hasValuesFields || hasInstallationFields(releaseMap)
  if (!isRelease) return null

  // The values of a release come in layers, which `buildRelease` merges. For example, the field `values` is
  // the main layer, and the field `set` is a layer on top of it.
  const { layers, valuesListItems } = releaseValues
  const name = readReleaseName(releaseMap, candidate)
  return buildRelease(candidate, {
    layers: hasInheritedFields ? copyMainValuesIntoLayers(layers, releaseMap) : layers,
    kind: 'helm-chart',
    title:
      name && !isPatchPlaceholder(name)
        ? t`Release ${name} of the chart ${chart.name}`
        : t`A release of the chart ${chart.name}`,
    chart: { ...chart, versionSource: t`the version next to the chart` },
    release: keepLiteralNameAndNamespace(name, namespace),
    releasePatches: listReleasePatches(releaseMap, name).join(),
    // Kustomize runs Helm only to render the chart.
    ...(isKustomizeChart(candidate) && { installer: { tool: 'helm', isRendered: true } }),
    notes: [
      ...releaseValues.notes,
      ...listLaterOverrideNotes(candidate),
      ...listManifestPatchNotes(releaseMap),
    ],
    valuesSourceObjects: releaseValues.usedObjects,
    // A Helmfile can name values files. A caller that has those files needs the inputs to merge them again.
    ...(isHelmfile(documentValue) && {
      unmergedInputs: describeHelmfileInputs(candidate, { valuesListItems, setOptions: layers.setOptions }),
    }),
  })
}

/**
 * Returns layers that contain the main values themselves, instead of the path of their field. For the release
 * map `{ values: { a: 1 } }`:
 * - `{ mainValues: { path: ['values'] } }` becomes
 * - `{ mainValues: { decodedValues: { a: 1 } } }`.
 *
 * `buildRelease` would look for the path in the release as it is written in the document. It would not find
 * an inherited field there.
 */
function copyMainValuesIntoLayers(layers: ValueLayers, releaseMap: JsonObject): ValueLayers {
  const decodedValues = resolvePathOrValues(releaseMap, layers.mainValues)
  return { ...layers, mainValues: { decodedValues } }
}

function isKustomizeChart({ path, documentValue }: ObjectInDocument): boolean {
  return (
    path[0] === 'helmCharts' || readNonEmptyText(documentValue, ['kind']) === 'HelmChartInflationGenerator'
  )
}
