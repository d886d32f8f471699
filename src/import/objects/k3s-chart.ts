import { t } from '../../i18n/index.ts'
import { isObject, type Json, type JsonObject } from '../../core/text/json.ts'
import { mergeValues } from '../../core/text/values/coalesce.ts'
import { getAtPath, read } from '../../core/text/values/tree.ts'
import { getYamlErrorReason } from '../../core/text/values/yaml.ts'
import { keepLiteralNameAndNamespace, readNonEmptyText } from '../found-release.ts'
import type { SetOption } from '../helm-set.ts'
import { mergeReferencedValues } from './references.ts'
import type { ImportNote } from '../result.ts'
import { sortSetOptions, buildSetOption } from '../set-options.ts'
import { readTemplatedValues } from '../templates.ts'
import {
  buildRelease,
  type ReleaseReader,
  createUnreadableObjectFailure,
  type ValueLayers,
} from './value-layers.ts'

// Reads releases from the objects of the Helm controller that is built into K3s and RKE2. A HelmChart
// installs a chart. A HelmChartConfig with the same name and namespace overrides its values.

const isKindInGroup = (object: JsonObject, kind: string, apiGroup: string): boolean =>
  object['kind'] === kind && readNonEmptyText(object, ['apiVersion'])?.startsWith(`${apiGroup}/`) === true

const isHelmChart = (object: JsonObject): boolean => isKindInGroup(object, 'HelmChart', 'helm.cattle.io')

const isHelmChartConfig = (object: JsonObject): boolean =>
  isKindInGroup(object, 'HelmChartConfig', 'helm.cattle.io')

const isHarvesterAddon = (object: JsonObject): boolean => isKindInGroup(object, 'Addon', 'harvesterhci.io')

const readName = (object: JsonObject): string | null => readNonEmptyText(object, ['metadata', 'name'])

const readNamespace = (object: JsonObject): string | null =>
  readNonEmptyText(object, ['metadata', 'namespace'])

/** The three fields of `spec` that hold values, from the lowest priority to the highest. */
interface ValueFields {
  /** The parsed YAML text of `valuesContent`; null if there is no text. */
  readonly valuesContent: JsonObject | null
  /** The map in `values`; null if the field is missing or is not a map. */
  readonly values: JsonObject | null
  /** The merged values of the Secrets that `valuesSecrets` names. */
  readonly valuesSecrets: JsonObject
  /** Notes for the user about those Secrets. */
  readonly notes: readonly ImportNote[]
  /** The Secrets from which values were taken. */
  readonly usedObjects: readonly JsonObject[]
}

interface Unreadable {
  readonly problem: string
}

const valuesContentPath = ['spec', 'valuesContent']
const valuesPath = ['spec', 'values']
const valuesSecretsPath = ['spec', 'valuesSecrets']

function readValueFields(object: JsonObject, allObjects: readonly JsonObject[]): ValueFields | Unreadable {
  const contentText = readNonEmptyText(object, valuesContentPath)
  const parsedContent = contentText === null ? null : readTemplatedValues(contentText)
  if (parsedContent?.ok === false)
    return { problem: t`The text in ${valuesContentPath.join('.')}: ${getYamlErrorReason(parsedContent)}` }
  const values = getAtPath(object, valuesPath)
  const secretReferences = read.list(object, valuesSecretsPath)
  const secrets = mergeReferencedValues(
    secretReferences,
    valuesSecretsPath,
    readNamespace(object),
    allObjects,
  )
  return {
    valuesContent: parsedContent ? parsedContent.values : null,
    values: isObject(values) ? values : null,
    valuesSecrets: secrets.values,
    notes: secrets.notes,
    usedObjects: secrets.usedObjects,
  }
}

function mergeValueFields({ valuesContent, values, valuesSecrets }: ValueFields): JsonObject {
  const valuesInObject = values ? mergeValues(valuesContent ?? {}, values) : (valuesContent ?? {})
  return mergeValues(valuesInObject, valuesSecrets)
}

/**
 * Arranges the fields as the layers from which a release is built.
 *
 * Findings can point to the lines of only one field, the "main" field, which is given by its path. What has a
 * lower priority than the main field becomes `baseValues`. What has a higher priority becomes
 * `overridingValues`.
 */
function toLayers({ valuesContent, values, valuesSecrets }: ValueFields): ValueLayers {
  // We prefer `values` as the main field.
  if (values)
    return {
      baseValues: valuesContent ?? {},
      mainValues: { path: valuesPath },
      overridingValues: valuesSecrets,
    }
  if (valuesContent) return { mainValues: { path: valuesContentPath }, overridingValues: valuesSecrets }
  // `values` may still hold something other than a map. As the main field, a YAML string gets parsed, and a
  // list gets reported.
  return { mainValues: { path: valuesPath }, overridingValues: valuesSecrets }
}

interface ReleaseValues {
  readonly layers: ValueLayers
  readonly notes: readonly ImportNote[]
  /** The other objects from which values were taken. */
  readonly usedObjects: readonly JsonObject[]
}

/** Reads the values of a single object. */
function readOwnValues(object: JsonObject, allObjects: readonly JsonObject[]): ReleaseValues | Unreadable {
  const fields = readValueFields(object, allObjects)
  if ('problem' in fields) return fields
  return { layers: toLayers(fields), notes: fields.notes, usedObjects: fields.usedObjects }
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

/** Reads the values of a HelmChart. If it has a HelmChartConfig, all values of that object override them. */
function readHelmChartValues(
  helmChart: JsonObject,
  allObjects: readonly JsonObject[],
): ReleaseValues | Unreadable {
  const ownValues = readOwnValues(helmChart, allObjects)
  const helmChartConfig = findHelmChartConfig(helmChart, allObjects)
  if ('problem' in ownValues || !helmChartConfig) return ownValues
  const overridingFields = readValueFields(helmChartConfig, allObjects)
  if ('problem' in overridingFields) return overridingFields
  const overridingValues = mergeValues(
    ownValues.layers.overridingValues ?? {},
    mergeValueFields(overridingFields),
  )
  return {
    layers: { ...ownValues.layers, overridingValues },
    notes: [...ownValues.notes, ...overridingFields.notes],
    usedObjects: [...ownValues.usedObjects, ...overridingFields.usedObjects, helmChartConfig],
  }
}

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
  const releaseValues = isAddon ? readOwnValues(object, allObjects) : readHelmChartValues(object, allObjects)
  if ('problem' in releaseValues)
    return createUnreadableObjectFailure(objectInDocument, releaseValues.problem)
  const name = readName(object)
  const namespace = readNonEmptyText(object, ['spec', 'targetNamespace']) ?? readNamespace(object)
  const objectKind = readNonEmptyText(object, ['kind']) ?? ''
  return buildRelease(objectInDocument, {
    layers: { ...releaseValues.layers, setOptions: readSetOptions(object) },
    kind: 'helm-chart',
    title: `${isAddon ? 'Harvester Addon' : 'HelmChart'} ${name ?? ''}`.trim(),
    chart: {
      name: readNonEmptyText(object, ['spec', 'chart']),
      version: readNonEmptyText(object, ['spec', 'version']),
      versionSource: t`spec.version of the ${objectKind}`,
    },
    release: keepLiteralNameAndNamespace(name, namespace),
    notes: releaseValues.notes,
    valuesSourceObjects: releaseValues.usedObjects,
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
  const releaseValues = readOwnValues(helmChartConfig, allObjects)
  if ('problem' in releaseValues)
    return createUnreadableObjectFailure(objectInDocument, releaseValues.problem)
  const name = readName(helmChartConfig)
  return buildRelease(objectInDocument, {
    layers: releaseValues.layers,
    kind: 'helm-chart',
    title: `HelmChartConfig ${name ?? ''}`.trim(),
    // A HelmChartConfig names no chart, so there is no version and no field that it comes from.
    chart: { name: null, version: null, versionSource: '' },
    release: keepLiteralNameAndNamespace(name, null),
    notes: releaseValues.notes,
    valuesSourceObjects: releaseValues.usedObjects,
  })
}

/** Converts the map `spec.set` to the `--set` options that the controller passes to Helm. */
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
