import { t } from '../../../i18n/index.ts'
import { isObject, type Json, type JsonObject } from '../../text/json.ts'
import { mergeValues } from '../../text/values/coalesce.ts'
import { getAtPath, read } from '../../text/values/tree.ts'
import { getYamlErrorReason } from '../../text/values/yaml.ts'
import { toNameAndNamespace, readNonEmptyText } from './found-release.ts'
import type { SetOption } from './helm-set.ts'
import { mergeReferencedValues, type ReferencedValues } from './references.ts'
import type { ImportNote } from './result.ts'
import { sortSetOptions, buildSetOption } from './set-options.ts'
import { readTemplatedValues } from './templates.ts'
import {
  buildRelease,
  type ReleaseReader,
  createUnreadableObjectFailure,
  type ValueLayers,
} from './value-layers.ts'

// Reads releases from the objects of the Helm controller that is built into K3s and RKE2. A HelmChart
// installs a chart. A HelmChartConfig with the same name and namespace overrides its values.
//
// The values of a release are described as layers. From the lowest priority to the highest, these are the
// base values, the main values, the overriding values and the `--set` options. The main values are given as
// the path of a field, so that findings can point to the lines of that field. `buildRelease` merges the
// layers.

const isKindInGroup = (object: JsonObject, kind: string, apiGroup: string): boolean =>
  object['kind'] === kind && readNonEmptyText(object, ['apiVersion'])?.startsWith(`${apiGroup}/`) === true

const isHelmChart = (object: JsonObject): boolean => isKindInGroup(object, 'HelmChart', 'helm.cattle.io')

const isHelmChartConfig = (object: JsonObject): boolean =>
  isKindInGroup(object, 'HelmChartConfig', 'helm.cattle.io')

const isHarvesterAddon = (object: JsonObject): boolean => isKindInGroup(object, 'Addon', 'harvesterhci.io')

const readName = (object: JsonObject): string | null => readNonEmptyText(object, ['metadata', 'name'])

const readNamespace = (object: JsonObject): string | null =>
  readNonEmptyText(object, ['metadata', 'namespace'])

/**
 * Reads a HelmChart, or an Addon of Harvester. Harvester creates a HelmChart from each Addon.
 *
 * Sources: docs.k3s.io/add-ons/helm; k3s-io/helm-controller, pkg/controllers/chart; harvester/harvester,
 * pkg/apis/harvesterhci.io/v1beta1/addon.go.
 */
export const readK3sHelmChart: ReleaseReader = (objectInDocument, allObjects) => {
  const { object } = objectInDocument
  const isAddon = isHarvesterAddon(object)
  if (!isAddon && !isHelmChart(object)) return null
  const specValues = isAddon ? readSpecValues(object, allObjects) : readValuesWithConfig(object, allObjects)
  if ('problem' in specValues) return createUnreadableObjectFailure(objectInDocument, specValues.problem)
  const name = readName(object)
  const namespace = readNonEmptyText(object, ['spec', 'targetNamespace']) ?? readNamespace(object)
  const objectKind = readNonEmptyText(object, ['kind']) ?? ''
  return buildRelease(objectInDocument, {
    layers: { ...specValues.layers, setOptions: readSetOptions(object) },
    kind: 'helm-chart',
    title: `${isAddon ? 'Harvester Addon' : 'HelmChart'} ${name ?? ''}`.trim(),
    chart: {
      name: readNonEmptyText(object, ['spec', 'chart']),
      version: readNonEmptyText(object, ['spec', 'version']),
      versionSource: t`spec.version of the ${objectKind}`,
    },
    release: toNameAndNamespace(name, namespace),
    notes: specValues.notes,
    valuesSourceObjects: specValues.usedObjects,
  })
}

/**
 * Reads a HelmChartConfig on its own. Returns null if the text also has its HelmChart, because
 * `readK3sHelmChart` then reads both.
 */
export const readK3sHelmChartConfig: ReleaseReader = (objectInDocument, allObjects) => {
  const { object: helmChartConfig } = objectInDocument
  if (!isHelmChartConfig(helmChartConfig)) return null
  const hasHelmChart = allObjects.some(
    (object) => object['kind'] === 'HelmChart' && findHelmChartConfig(object, allObjects) === helmChartConfig,
  )
  if (hasHelmChart) return null
  const specValues = readSpecValues(helmChartConfig, allObjects)
  if ('problem' in specValues) return createUnreadableObjectFailure(objectInDocument, specValues.problem)
  const name = readName(helmChartConfig)
  return buildRelease(objectInDocument, {
    layers: specValues.layers,
    kind: 'helm-chart',
    title: `HelmChartConfig ${name ?? ''}`.trim(),
    // A HelmChartConfig names no chart, so there is no version and no field that it comes from.
    chart: { name: null, version: null, versionSource: '' },
    release: toNameAndNamespace(name, null),
    notes: specValues.notes,
    valuesSourceObjects: specValues.usedObjects,
  })
}

const findHelmChartConfig = (
  helmChart: JsonObject,
  allObjects: readonly JsonObject[],
): JsonObject | undefined =>
  allObjects.find(
    (object) =>
      isHelmChartConfig(object) &&
      readName(object) === readName(helmChart) &&
      readNamespace(object) === readNamespace(helmChart),
  )

/** The values that the `spec` of an object defines. */
interface SpecValues {
  readonly layers: ValueLayers
  /**
   * The same values merged into one map. A HelmChartConfig adds this map to the overriding values of its
   * HelmChart.
   */
  readonly mergedValues: JsonObject
  readonly notes: readonly ImportNote[]
  /** The Secrets and the HelmChartConfig from which values were taken. */
  readonly usedObjects: readonly JsonObject[]
}

type SpecValuesOrProblem = SpecValues | { readonly problem: string }

/** Reads the values of a HelmChart, overridden by those of its HelmChartConfig if it has one. */
function readValuesWithConfig(helmChart: JsonObject, allObjects: readonly JsonObject[]): SpecValuesOrProblem {
  const helmChartValues = readSpecValues(helmChart, allObjects)
  const helmChartConfig = findHelmChartConfig(helmChart, allObjects)
  if ('problem' in helmChartValues || !helmChartConfig) return helmChartValues
  const configValues = readSpecValues(helmChartConfig, allObjects)
  if ('problem' in configValues) return configValues
  const overridingValues = mergeValues(
    helmChartValues.layers.overridingValues ?? {},
    configValues.mergedValues,
  )
  return {
    layers: { ...helmChartValues.layers, overridingValues },
    mergedValues: mergeValues(helmChartValues.mergedValues, configValues.mergedValues),
    notes: [...helmChartValues.notes, ...configValues.notes],
    usedObjects: [...helmChartValues.usedObjects, ...configValues.usedObjects, helmChartConfig],
  }
}

/**
 * Reads the three fields with values. From the lowest priority to the highest, they are the YAML text
 * `valuesContent`, the map `values`, and the references in `valuesSecrets`.
 */
function readSpecValues(object: JsonObject, allObjects: readonly JsonObject[]): SpecValuesOrProblem {
  const contentPath = ['spec', 'valuesContent']
  const contentText = readNonEmptyText(object, contentPath)
  const parsedContent = contentText === null ? null : readTemplatedValues(contentText)
  if (parsedContent?.ok === false)
    return { problem: t`The text in ${contentPath.join('.')}: ${getYamlErrorReason(parsedContent)}` }
  const contentValues = parsedContent?.values ?? {}
  const { values: secretValues, notes, usedObjects } = readValuesSecrets(object, allObjects)

  const valuesMapPath = ['spec', 'values']
  const valuesMap = getAtPath(object, valuesMapPath)
  // If `values` is a map, each of the three fields is one layer.
  if (isObject(valuesMap))
    return {
      layers: {
        baseValues: contentValues,
        mainValuesSource: { path: valuesMapPath },
        overridingValues: secretValues,
      },
      mergedValues: mergeValues(mergeValues(contentValues, valuesMap), secretValues),
      notes,
      usedObjects,
    }
  // Otherwise, `valuesContent` holds the main values. If it is missing too, `buildRelease` gets the path of
  // `values`: it reads a string there as YAML, and reports a list as an error.
  const hasValuesContent = contentText !== null
  const mainValuesPath = hasValuesContent ? contentPath : valuesMapPath
  return {
    layers: { mainValuesSource: { path: mainValuesPath }, overridingValues: secretValues },
    mergedValues: mergeValues(contentValues, secretValues),
    notes,
    usedObjects,
  }
}

function readValuesSecrets(object: JsonObject, allObjects: readonly JsonObject[]): ReferencedValues {
  const secretsPath = ['spec', 'valuesSecrets']
  return mergeReferencedValues(read.list(object, secretsPath), secretsPath, readNamespace(object), allObjects)
}

function readSetOptions(object: JsonObject): readonly SetOption[] {
  const entries = Object.entries(read.object(object, ['spec', 'set']))
  return sortSetOptions(entries.map(([name, value]) => toSetOption(name, value)))
}

/** Matches the texts `true`, `false` and `null`, in any case. */
const booleanOrNullPattern = /^(?:true|false|null)$/i

/** The controller passes strings with `--set-string`, except for `true`, `false` and `null`. */
function toSetOption(name: string, value: Json): SetOption {
  if (typeof value !== 'string' || booleanOrNullPattern.test(value)) return buildSetOption(name, value)
  const setOptionKind = 'string'
  return buildSetOption(name, escapeCommas(value), setOptionKind)
}

/** Matches a comma that is not escaped yet, which is one after an even number of backslashes. */
const unescapedCommaPattern = /(?<!\\)(?<backslashPairs>(?:\\\\)*),/g

function escapeCommas(text: string): string {
  return text.replaceAll(unescapedCommaPattern, String.raw`$<backslashPairs>\,`)
}
