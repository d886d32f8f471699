import { t } from '../../i18n/index.ts'
import { asMap, type Json, type JsonObject, toListOfOneOrMany } from '../../core/text/json.ts'
import { mergeValues } from '../../core/text/values/coalesce.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { buildValuesElsewhereNote, buildReusedValuesNote, type ValuesOrFile } from '../found-release.ts'
import { mergeReferencedValues } from '../objects/references.ts'
import {
  inlineFieldNames,
  noValues,
  parseInlineValues,
  type PathOrValues,
  readInlineFields,
} from './release-inline-fields.ts'
import { readSetFields, setFieldNames } from './release-set-fields.ts'
import { type ImportNote, createMissingValuesNote } from '../result.ts'
import { sortSetOptions, stringifyValue } from '../set-options.ts'
import type { ValueLayers } from '../objects/value-layers.ts'

// Many tools describe a Helm release as a map with similar fields: `values`, `valuesFiles`, `set` and so on.
// This file reads the values from such a release map, whichever tool it belongs to.
//
// An "inline" field, such as `values`, contains the values itself instead of naming a file. A release map
// usually has one inline field. If it has several, they are ranked by their names, and the highest is the
// "main" field.
//
// The result has four layers, of which later ones win:
// 1. base values: `valuesFrom`, and all inline fields except the main one
// 2. main values: the main field
// 3. overriding values: `templateValues`
// 4. set options: fields such as `set`
//
// The values of an inline field are passed around as a `PathOrValues`. If possible, that is only the list of
// keys that lead to the values in the release map, such as `['values']`. With these keys, the lines of the
// values can be found later.

/** All that the fields of a release map say about its values. */
interface ReleaseValues {
  /** The four layers, not yet merged. */
  readonly layers: ValueLayers
  readonly notes: readonly ImportNote[]
  /** The ConfigMaps and Secrets from which `valuesFrom` takes values. */
  readonly usedObjects: readonly JsonObject[]
  /**
   * The items of an inline field that mixes file names and values, such as Helmfile's
   * `values: [base.yaml, { sync: … }]`. We cannot read `base.yaml` here, but a caller may have that file.
   * Null unless the release map has exactly one inline field, and that field is a list.
   */
  readonly valuesListItems: readonly ValuesOrFile[] | null
  readonly hasValuesFields: boolean
}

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

/** Reads all values of a release map, with notes about the fields that cannot be read. */
export function readReleaseMapValues(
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
  const inlineFields = readInlineFields(releaseMap)
  const setOptions = readSetFields(releaseMap, namespace, allObjects)
  const notes = [
    ...inlineFields.flatMap((field) => field.notes),
    ...valuesFrom.notes,
    ...listValuesFileNotes(releaseMap),
    ...listUnknownFieldNotes(releaseMap),
  ]

  // `inlineFields` is ordered from the lowest rank to the highest.
  const mainField = inlineFields.at(-1)
  const earlierFields = inlineFields.slice(0, -1)
  let baseValues = valuesFrom.values
  for (const { pathOrValues } of earlierFields) {
    baseValues = mergeValues(baseValues, resolvePathOrValues(releaseMap, pathOrValues))
  }
  // A field that we cannot read, such as `valuesFiles`, leaves only a note.
  const hasUnreadValuesFields = notes.length > 0
  return {
    layers: {
      baseValues,
      mainValues: mainField?.pathOrValues ?? noValues,
      overridingValues: readTemplateValuesField(releaseMap),
      setOptions: sortSetOptions(setOptions),
    },
    notes,
    usedObjects: valuesFrom.usedObjects,
    valuesListItems: inlineFields.length === 1 ? (mainField?.listItems ?? null) : null,
    hasValuesFields: inlineFields.length > 0 || setOptions.length > 0 || hasUnreadValuesFields,
  }
}

/**
 * Returns the values of a `PathOrValues`. If it has only keys, the values are looked up in the release map.
 */
export function resolvePathOrValues(releaseMap: JsonObject, pathOrValues: PathOrValues): JsonObject {
  return 'decodedValues' in pathOrValues
    ? pathOrValues.decodedValues
    : parseInlineValues(getAtPath(releaseMap, pathOrValues.path))
}

/**
 * Reads `templateValues` of Rancher Fleet, which maps top-level keys of the values to templates. A template
 * that is a YAML map is parsed. Any other template, such as a single word, is kept as it is.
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
const valuesLikeFieldPattern = /values?$|^values|secret|override|inherit|^set(?=[A-Z_])/i
const reuseFlagPattern = /reuse/i

/** Returns notes about fields that may change the values in a way that we do not know. */
function listUnknownFieldNotes(releaseMap: JsonObject): readonly ImportNote[] {
  const notes: ImportNote[] = []
  for (const [fieldName, content] of Object.entries(releaseMap)) {
    const isUnset = content === false || content === null || content === ''
    if (isUnset || knownFieldNames.has(fieldName) || !valuesLikeFieldPattern.test(fieldName)) continue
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
