import { t } from '../../../i18n/index.ts'
import { asMap, isObject, type Json, type JsonObject, type Path, toListOfOneOrMany } from '../../text/json.ts'
import { mergeValues } from '../../text/values/coalesce.ts'
import { hasExternalPlaceholder } from '../../text/values/placeholders.ts'
import { getAtPath } from '../../text/values/tree.ts'
import { buildValuesElsewhereNote, buildReusedValuesNote, type ValuesLayerSource } from './found-release.ts'
import { mergeReferencedValues } from './references.ts'
import { readSetFields, setFieldNames } from './release-set-fields.ts'
import { type ImportNote, createMissingValuesNote } from './result.ts'
import { sortSetOptions, stringifyValue } from './set-options.ts'
import { readTemplatedValues } from './templates.ts'
import type { ValueLayers } from './value-layers.ts'

// Many tools describe a Helm release as a map with similar fields: `values`, `valuesFiles`, `set` and so on.
// This file reads the values from such a release map, whichever tool it belongs to.

/** The path of inline values in the release map, or the values themselves if no single path leads to them. */
type PathOrValues = ValueLayers['mainValuesSource']

/** All that the fields of a release map say about its values. */
interface ReleaseValues {
  /**
   * The values, not yet merged. From the weakest to the strongest: base, main, overriding, `--set` options.
   */
  readonly layers: ValueLayers
  readonly notes: readonly ImportNote[]
  /** The ConfigMaps and Secrets from which `valuesFrom` takes values. */
  readonly valuesSourceObjects: readonly JsonObject[]
  /**
   * In a Helmfile, `values` is a list of maps and file names. Its items are kept so that a caller with access
   * to the files can merge them in order. Null unless the release map has exactly one inline values field,
   * and it is a list.
   */
  readonly valuesListItems: readonly ValuesLayerSource[] | null
  readonly hasValuesFields: boolean
}

/** The content of one inline values field. */
interface InlineField {
  readonly source: PathOrValues
  readonly notes: readonly ImportNote[]
  /** Only set if the field is a list. */
  readonly listItems?: readonly ValuesLayerSource[]
}

/**
 * The fields that contain values inline; later ones override earlier ones. Sources: helmfile.readthedocs.io
 * (releases), the kustomize reference (helmCharts), fleet.rancher.io (fleet.yaml),
 * crossplane-contrib/provider-helm (Release), projectsveltos.io (helmCharts), Ansible's kubernetes.core.helm,
 * skaffold.dev (releases), docs.k0sproject.io (extensions), Cluster API's HelmChartProxy, Rancher's App and
 * pulumi.com (Release).
 */
const inlineFieldNames = [
  'valuesContent',
  'valuesInline',
  'values',
  'release_values',
  'valuesObject',
  'valuesTemplate',
  'overrides',
] as const

/** The fields that name values files. Helmfile's `secrets` names encrypted ones. */
const fileFieldNames = [
  'valuesFile',
  'valuesFiles',
  'additionalValuesFiles',
  'valueFiles',
  'values_files',
  'valueYamlFiles',
  'secrets',
] as const

const knownFieldNames: ReadonlySet<string> = new Set([
  ...inlineFieldNames,
  ...fileFieldNames,
  ...setFieldNames,
  'valuesFrom',
  'templateValues',
  // This field only says how Kustomize merges a values file with the inline values.
  'valuesMerge',
])

/**
 * Matches field names that suggest values: `extraValues`, `valuesUrl`, `secretRef`, `overrideFiles`,
 * `inherit`, `setJson`.
 */
const valuesLikeNamePattern = /values?$|^values|secret|override|inherit|^set(?=[A-Z_])/i
const reuseFlagPattern = /reuse/i

/** Matches a text that has several lines or starts with `key:`, and so is YAML instead of a file name. */
const inlineYamlPattern = /\n|^[\w.-]+:(?:\s|$)/

const noValues: PathOrValues = { decodedValues: {} }

/**
 * Reads all values of a release map, with notes about the fields that cannot be read. Later sources override
 * earlier ones: `valuesFrom`, the inline values fields, `templateValues`, and fields such as `set`.
 */
export function readReleaseFields(
  releaseMap: JsonObject,
  namespace: string | null,
  allObjects: readonly JsonObject[],
): ReleaseValues {
  const valuesFrom = mergeReferencedValues(
    toListOfOneOrMany(releaseMap['valuesFrom']),
    ['valuesFrom'],
    namespace,
    allObjects,
  )
  const inlineFields = inlineFieldNames
    .filter((fieldName) => releaseMap[fieldName] !== undefined && releaseMap[fieldName] !== null)
    .map((fieldName) => readInlineField(releaseMap, fieldName))
  const setOptions = readSetFields(releaseMap, namespace, allObjects)
  const notes = [
    ...inlineFields.flatMap((field) => field.notes),
    ...valuesFrom.notes,
    ...listValuesFileNotes(releaseMap),
    ...listUnknownFieldNotes(releaseMap),
  ]

  // The last inline field is the main source. The earlier ones are merged into the base values.
  const mainField = inlineFields.at(-1)
  const earlierFields = inlineFields.slice(0, -1)
  let baseValues = valuesFrom.values
  for (const { source } of earlierFields) {
    baseValues = mergeValues(baseValues, resolveValuesSource(releaseMap, source))
  }
  // A field that we cannot read, such as `valuesFiles`, leaves only a note.
  const hasUnreadValuesFields = notes.length > 0
  return {
    layers: {
      baseValues,
      mainValuesSource: mainField?.source ?? noValues,
      overridingValues: readTemplateValuesField(releaseMap),
      setOptions: sortSetOptions(setOptions),
    },
    notes,
    valuesSourceObjects: valuesFrom.usedObjects,
    valuesListItems: earlierFields.length === 0 ? (mainField?.listItems ?? null) : null,
    hasValuesFields: inlineFields.length > 0 || setOptions.length > 0 || hasUnreadValuesFields,
  }
}

/** Returns the values that a source contains, or those to which its path leads in the release map. */
export function resolveValuesSource(releaseMap: JsonObject, source: PathOrValues): JsonObject {
  return 'decodedValues' in source
    ? source.decodedValues
    : parseInlineValues(getAtPath(releaseMap, source.path))
}

function readInlineField(releaseMap: JsonObject, fieldName: string): InlineField {
  const content = releaseMap[fieldName]
  if (Array.isArray(content)) return readValuesList(content as readonly Json[], fieldName)
  const isFilledInByOtherTool =
    typeof content === 'string' && !content.includes('\n') && hasExternalPlaceholder(content)
  if (isFilledInByOtherTool)
    return { source: noValues, notes: [buildValuesElsewhereNote(content, [fieldName])] }
  return { source: { path: [fieldName] }, notes: [] }
}

/**
 * Reads a list such as Helmfile's `values: [base.yaml, { sync: … }]`, in which later items win. The result
 * lists all items, including the file names. Its `source` covers only the items that contain values.
 */
function readValuesList(items: readonly Json[], fieldName: string): InlineField {
  const listItems: ValuesLayerSource[] = []
  const itemsWithValues: { readonly path: Path; readonly values: JsonObject }[] = []
  const notes: ImportNote[] = []
  for (const [index, item] of items.entries()) {
    const path = [fieldName, String(index)]
    const isFileName = typeof item === 'string' && !inlineYamlPattern.test(item)
    if (isFileName) {
      const missingFileNote = buildValuesElsewhereNote(item, path)
      listItems.push({ file: item, missingFileNote })
      notes.push(missingFileNote)
      continue
    }
    const values = parseInlineValues(item)
    listItems.push({ values })
    if (isObject(item) || typeof item === 'string') itemsWithValues.push({ path, values })
  }

  // The path of a sole inline item is kept, so that its values can be located in the text.
  const soleItem = itemsWithValues.length === 1 ? itemsWithValues[0] : undefined
  if (soleItem) return { source: { path: soleItem.path }, notes, listItems }
  const mergedValues = itemsWithValues.reduce<JsonObject>(
    (merged, { values }) => mergeValues(merged, values),
    {},
  )
  return { source: { decodedValues: mergedValues }, notes, listItems }
}

/** Returns the values in a map or YAML text. Anything else, and invalid YAML, has no values. */
function parseInlineValues(content: Json | undefined): JsonObject {
  if (isObject(content)) return content
  if (typeof content !== 'string') return {}
  const parsed = readTemplatedValues(content)
  return parsed.ok ? parsed.values : {}
}

/**
 * In Rancher Fleet, `templateValues` has a template for each top-level key, which replaces that key in
 * `values`.
 */
function readTemplateValuesField(releaseMap: JsonObject): JsonObject {
  const entries = Object.entries(asMap(releaseMap['templateValues'])).map(
    ([key, template]): [string, Json] => {
      const values = parseInlineValues(template)
      return [key, Object.keys(values).length > 0 ? values : template]
    },
  )
  return Object.fromEntries(entries)
}

function listValuesFileNotes(releaseMap: JsonObject): readonly ImportNote[] {
  return fileFieldNames.flatMap((fieldName) =>
    toListOfOneOrMany(releaseMap[fieldName]).map((file) =>
      buildValuesElsewhereNote(stringifyValue(file), [fieldName]),
    ),
  )
}

/** Returns notes about fields that may change the values in a way that we do not know. */
function listUnknownFieldNotes(releaseMap: JsonObject): readonly ImportNote[] {
  const notes: ImportNote[] = []
  for (const [fieldName, content] of Object.entries(releaseMap)) {
    const isUnset = content === false || content === null || content === ''
    if (isUnset || knownFieldNames.has(fieldName) || !valuesLikeNamePattern.test(fieldName)) continue
    // A flag contains no values itself. It matters only if it makes Helm reuse old values, as
    // `reuseValues: true` does.
    const isEnabledFlag = content === true
    if (!isEnabledFlag) {
      notes.push(createMissingValuesNote(t`This field is not read. It may change the values.`, [fieldName]))
    } else if (reuseFlagPattern.test(fieldName)) {
      notes.push(buildReusedValuesNote([fieldName]))
    }
  }
  return notes
}
