import { t } from '../../../i18n/index.ts'
import { asMap, isObject, type Json, type JsonObject, toListOfOneOrMany } from '../../text/json.ts'
import { mergeValues } from '../../text/values/coalesce.ts'
import { isPlaceholder } from '../../text/values/placeholders.ts'
import { getAtPath } from '../../text/values/tree.ts'
import {
  type FoundRelease,
  buildValuesElsewhereNote,
  buildReusedValuesNote,
  readNonEmptyText,
  type ValuesLayerSource,
} from './found-release.ts'
import type { SetOptionKind, SetOption } from './helm-set.ts'
import {
  describeReference,
  mergeReferencedValues,
  parseValuesReferences,
  findReferencedText,
} from './references.ts'
import { type ImportNote, createMissingValuesNote } from './result.ts'
import { sortSetOptions, stringifyValue, buildSetFileOption, buildSetOption } from './set-options.ts'
import { readTemplatedValues } from './templates.ts'
import type { ValueLayers } from './value-layers.ts'

// Many tools describe a Helm release as a map with similar fields (`values`, `valuesFiles`, `set` and so on).
// This file reads the values from such a map (`entry`), whichever tool it belongs to.

/**
 * Fields with values in maps that install a chart; later ones override earlier ones. Sources:
 * helmfile.readthedocs.io (releases), the kustomize reference (helmCharts), fleet.rancher.io (fleet.yaml),
 * crossplane-contrib/provider-helm (Release), projectsveltos.io (helmCharts), Ansible's kubernetes.core.helm,
 * skaffold.dev (releases), docs.k0sproject.io (extensions), Cluster API's HelmChartProxy, Rancher's App and
 * pulumi.com (Release).
 */
const valuesFieldNames = [
  'valuesContent',
  'valuesInline',
  'values',
  'release_values',
  'valuesObject',
  'valuesTemplate',
  'overrides',
] as const

/** Fields that name files with values; Helmfile's are encrypted. */
const fileFieldNames = [
  'valuesFile',
  'valuesFiles',
  'additionalValuesFiles',
  'valueFiles',
  'values_files',
  'valueYamlFiles',
  'secrets',
] as const

/** Fields with single values, as lists of names with values, or as maps. */
const setKindByField: Readonly<Record<string, SetOptionKind>> = {
  set: 'auto',
  setTemplate: 'auto',
  setString: 'string',
  setStringTemplate: 'string',
  setValues: 'auto',
  setValueTemplates: 'auto',
  setFiles: 'file',
}

/** Names of fields that may contain values, also in tools that are not known here. */
const mayHaveValues = /values?$|^values|secret|override|inherit|^set(?=[A-Z_])/i

/** The values that the fields of a release define. */
export interface ValuesFields extends Pick<FoundRelease, 'notes' | 'valuesSourceObjects'> {
  readonly layers: ValueLayers
  readonly hasValuesFields: boolean
  /**
   * The items of the values field, if it is a list as in Helmfile and the release has no other such field.
   */
  readonly listedSources: readonly ValuesLayerSource[] | null
}

/** Reads all values of a release, and names the fields that cannot be read. */
export function readReleaseFields(
  entry: JsonObject,
  namespace: string | null,
  allObjects: readonly JsonObject[],
): ValuesFields {
  const presentFields = valuesFieldNames.filter((key) => entry[key] !== undefined && entry[key] !== null)
  const lastField = presentFields.at(-1)
  const lowerLayers = presentFields.slice(0, -1).map((key) => readLayer(entry, key))
  const topLayer: Layer =
    lastField === undefined
      ? { mainValuesSource: { decodedValues: {} }, notes: [] }
      : readLayer(entry, lastField)
  const referenced = mergeReferencedValues(
    toListOfOneOrMany(entry['valuesFrom']),
    ['valuesFrom'],
    namespace,
    allObjects,
  )
  const options = readSetOptions(entry, namespace, allObjects)
  const fileNotes = fileFieldNames.flatMap((key) =>
    toListOfOneOrMany(entry[key]).map((file) => buildValuesElsewhereNote(stringifyValue(file), [key])),
  )
  const unreadFieldNotes = noteUnreadFields(entry)
  const notes = [
    ...lowerLayers.flatMap((layer) => layer.notes),
    ...topLayer.notes,
    ...referenced.notes,
    ...fileNotes,
    ...unreadFieldNotes,
  ]
  return {
    layers: {
      baseValues: lowerLayers.reduce(
        (baseValues, layer) => mergeValues(baseValues, readLayerValues(entry, layer.mainValuesSource)),
        referenced.values,
      ),
      mainValuesSource: topLayer.mainValuesSource,
      overridingValues: readFleetTemplateValues(entry),
      setOptions: sortSetOptions(options),
    },
    notes,
    valuesSourceObjects: referenced.usedObjects,
    listedSources: lowerLayers.length === 0 ? (topLayer.listedSources ?? null) : null,
    hasValuesFields: lastField !== undefined || options.length > 0 || notes.length > 0,
  }
}

type Layer = Pick<ValueLayers, 'mainValuesSource'> &
  Pick<FoundRelease, 'notes'> & { readonly listedSources?: readonly ValuesLayerSource[] }

/** Checks whether a string contains values instead of a file name. */
const isYaml = (text: string): boolean => /\n|^[\w.-]+:(?:\s|$)/.test(text)

/**
 * Returns the path of the values in one field, or the values themselves if they had to be merged. In Helmfile
 * the field is a list of maps and file names, in which later items win.
 */
function readLayer(entry: JsonObject, key: string): Layer {
  const field = entry[key]
  const isFilledInLater = typeof field === 'string' && !field.includes('\n') && isPlaceholder(field)
  if (isFilledInLater)
    return { mainValuesSource: { decodedValues: {} }, notes: [buildValuesElsewhereNote(field, [key])] }
  if (!Array.isArray(field)) return { mainValuesSource: { path: [key] }, notes: [] }
  const items = [...(field as readonly Json[]).entries()]
  const inlineItems = items.filter(([, item]) => isObject(item) || (typeof item === 'string' && isYaml(item)))
  const listedSources = items.map(([index, item]): ValuesLayerSource =>
    typeof item === 'string' && !isYaml(item)
      ? { file: item, missingFileNote: buildValuesElsewhereNote(item, [key, String(index)]) }
      : { values: toValues(item) },
  )
  const notes = listedSources.flatMap((source) =>
    'missingFileNote' in source ? [source.missingFileNote] : [],
  )
  const [onlyItem] = inlineItems
  if (onlyItem && inlineItems.length === 1) {
    const [index] = onlyItem
    return { mainValuesSource: { path: [key, String(index)] }, notes, listedSources }
  }
  const computed = inlineItems.reduce<JsonObject>(
    (merged, [, item]) => mergeValues(merged, toValues(item)),
    {},
  )
  return { mainValuesSource: { decodedValues: computed }, notes, listedSources }
}

function toValues(value: Json | undefined): JsonObject {
  if (isObject(value)) return value
  const parsed = typeof value === 'string' ? readTemplatedValues(value) : null
  return parsed?.ok ? parsed.values : {}
}

/** Returns the values of a layer that `readReleaseFields` found. */
export const readLayerValues = (entry: JsonObject, mainValues: ValueLayers['mainValuesSource']): JsonObject =>
  'decodedValues' in mainValues ? mainValues.decodedValues : toValues(getAtPath(entry, mainValues.path))

function readSetOptions(
  entry: JsonObject,
  namespace: string | null,
  allObjects: readonly JsonObject[],
): readonly SetOption[] {
  const namedOptions = Object.entries(setKindByField).flatMap(([field, kind]) => {
    const fieldValue = entry[field]
    if (isObject(fieldValue))
      return Object.entries(fieldValue).map(([name, value]) => buildSetOption(name, value, kind))
    return toListOfOneOrMany(fieldValue).flatMap((item) => readSetItem(item, kind, namespace, allObjects))
  })
  // Ansible has a list of its own, with the whole option in `value`.
  const kinds: Readonly<Record<string, SetOptionKind>> = { string: 'string', json: 'json', file: 'file' }
  const ansibleOptions = toListOfOneOrMany(entry['set_values']).map((item) => ({
    kind: kinds[readNonEmptyText(item, ['value_type']) ?? ''] ?? ('auto' as const),
    text: readNonEmptyText(item, ['value']) ?? '',
  }))
  return [...namedOptions, ...ansibleOptions]
}

function readSetItem(
  item: Json,
  kind: SetOptionKind,
  namespace: string | null,
  allObjects: readonly JsonObject[],
): readonly SetOption[] {
  const name = readNonEmptyText(item, ['name'])
  if (name === null) return typeof item === 'string' ? [{ kind, text: item }] : []
  const file = readNonEmptyText(item, ['file'])
  if (file !== null) return [buildSetFileOption(name, file)]
  const source = getAtPath(item, ['valueFrom'])
  const [reference] = source === undefined ? [] : parseValuesReferences(source, namespace, 'value')
  if (reference) {
    const referenced = findReferencedText(allObjects, reference)
    return [
      referenced
        ? buildSetOption(name, referenced.text, kind)
        : buildSetFileOption(name, describeReference(reference)),
    ]
  }
  const listItems = getAtPath(item, ['values'])
  const value = Array.isArray(listItems) ? `{${listItems.map(String).join(',')}}` : getAtPath(item, ['value'])
  return value === undefined ? [] : [buildSetOption(name, value, kind)]
}

/** Fleet fills in a template for each of these keys, which replaces the one in `values`. */
function readFleetTemplateValues(entry: JsonObject): JsonObject {
  return Object.fromEntries(
    Object.entries(asMap(entry['templateValues'])).map(([key, text]) => {
      const parsed = toValues(text)
      return [key, Object.keys(parsed).length > 0 ? parsed : text]
    }),
  )
}

const knownFields: ReadonlySet<string> = new Set([
  ...valuesFieldNames,
  ...fileFieldNames,
  ...Object.keys(setKindByField),
  'valuesFrom',
  'templateValues',
  'set_values',
  // How Kustomize merges a file with the values next to it.
  'valuesMerge',
])

/** Returns notes about fields that may change the values in a way that we do not know. */
function noteUnreadFields(entry: JsonObject): readonly ImportNote[] {
  return Object.entries(entry).flatMap(([key, value]) => {
    const isUnset = value === false || value === null || value === ''
    if (knownFields.has(key) || !mayHaveValues.test(key) || isUnset) return []
    if (value === true) return /reuse/i.test(key) ? [buildReusedValuesNote([key])] : []
    const message = t`This field is not read. It may change the values.`
    return [createMissingValuesNote(message, [key])]
  })
}
