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
//
// An "inline" field, such as `values`, contains the values itself instead of naming a file. A release map
// usually has one such field. The result has four layers, of which later ones win:
// 1. base values: `valuesFrom`, and all inline fields except the main one
// 2. main values: the inline field that comes last in `inlineFieldNames`, and so overrides the others
// 3. overriding values: `templateValues`
// 4. set options: fields such as `set`

/**
 * Inline values in one of two forms. `{ path }` leads to them in the release map, so that their lines can be
 * found later. `{ decodedValues }` holds the values themselves, if no single path leads to them.
 */
type PathOrValues = ValueLayers['mainValuesSource']

/** All that the fields of a release map say about its values. */
interface ReleaseValues {
  /** The four layers, not yet merged. */
  readonly layers: ValueLayers
  readonly notes: readonly ImportNote[]
  /** The ConfigMaps and Secrets from which `valuesFrom` takes values. */
  readonly valuesSourceObjects: readonly JsonObject[]
  /**
   * Set only if the sole inline field is a list, such as Helmfile's `values: [base.yaml, { sync: … }]`. The
   * layers lack the values of the files in that list. A caller that has the files can merge these items
   * instead.
   */
  readonly valuesListItems: readonly ValuesLayerSource[] | null
  readonly hasValuesFields: boolean
}

/** The content of one inline values field. */
interface InlineField {
  readonly pathOrValues: PathOrValues
  readonly notes: readonly ImportNote[]
  /** Set if the field is a list. Each item is either values or the name of a file. */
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

const noValues: PathOrValues = { decodedValues: {} }

/** Reads all values of a release map, with notes about the fields that cannot be read. */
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

  const mainField = inlineFields.at(-1)
  const earlierFields = inlineFields.slice(0, -1)
  let baseValues = valuesFrom.values
  for (const { pathOrValues } of earlierFields) {
    baseValues = mergeValues(baseValues, resolveValuesSource(releaseMap, pathOrValues))
  }
  // A field that we cannot read, such as `valuesFiles`, leaves only a note.
  const hasUnreadValuesFields = notes.length > 0
  return {
    layers: {
      baseValues,
      mainValuesSource: mainField?.pathOrValues ?? noValues,
      overridingValues: readTemplateValuesField(releaseMap),
      setOptions: sortSetOptions(setOptions),
    },
    notes,
    valuesSourceObjects: valuesFrom.usedObjects,
    valuesListItems: inlineFields.length === 1 ? (mainField?.listItems ?? null) : null,
    hasValuesFields: inlineFields.length > 0 || setOptions.length > 0 || hasUnreadValuesFields,
  }
}

/** Returns the values that `pathOrValues` contains, or the values to which it leads in the release map. */
export function resolveValuesSource(releaseMap: JsonObject, pathOrValues: PathOrValues): JsonObject {
  return 'decodedValues' in pathOrValues
    ? pathOrValues.decodedValues
    : parseInlineValues(getAtPath(releaseMap, pathOrValues.path))
}

function readInlineField(releaseMap: JsonObject, fieldName: string): InlineField {
  const content = releaseMap[fieldName]
  if (Array.isArray(content)) return readValuesList(content as readonly Json[], fieldName)
  // For example, `values: ${VALUES}`.
  const isFilledInByOtherTool =
    typeof content === 'string' && !content.includes('\n') && hasExternalPlaceholder(content)
  if (isFilledInByOtherTool)
    return { pathOrValues: noValues, notes: [buildValuesElsewhereNote(content, [fieldName])] }
  return { pathOrValues: { path: [fieldName] }, notes: [] }
}

/** Matches a text that has several lines or starts with `key:`, and so is YAML instead of a file name. */
const inlineYamlPattern = /\n|^[\w.-]+:(?:\s|$)/

/**
 * Reads a list such as Helmfile's `values: [base.yaml, { sync: … }]`, in which later items win. We cannot
 * read the files here, so each file name only gets a note.
 */
function readValuesList(rawItems: readonly Json[], fieldName: string): InlineField {
  const listItems: ValuesLayerSource[] = []
  const notes: ImportNote[] = []
  const valuesWithPaths: ValuesWithPath[] = []
  for (const [index, rawItem] of rawItems.entries()) {
    const path = [fieldName, String(index)]
    const isFileName = typeof rawItem === 'string' && !inlineYamlPattern.test(rawItem)
    if (isFileName) {
      const missingFileNote = buildValuesElsewhereNote(rawItem, path)
      listItems.push({ file: rawItem, missingFileNote })
      notes.push(missingFileNote)
    } else {
      const values = parseInlineValues(rawItem)
      listItems.push({ values })
      // An item such as null or a number cannot contain values.
      if (isObject(rawItem) || typeof rawItem === 'string') valuesWithPaths.push({ path, values })
    }
  }
  return { pathOrValues: combineListValues(valuesWithPaths), notes, listItems }
}

interface ValuesWithPath {
  readonly path: Path
  readonly values: JsonObject
}

/**
 * Returns the path of the only item with values. If several items have values, returns their merged values.
 */
function combineListValues(items: readonly ValuesWithPath[]): PathOrValues {
  const soleItem = items.length === 1 ? items[0] : undefined
  if (soleItem) return { path: soleItem.path }
  return { decodedValues: items.reduce<JsonObject>((merged, { values }) => mergeValues(merged, values), {}) }
}

/** Returns the values in a map or YAML text. Anything else, and invalid YAML, has no values. */
function parseInlineValues(content: Json | undefined): JsonObject {
  if (isObject(content)) return content
  if (typeof content !== 'string') return {}
  const parsed = readTemplatedValues(content)
  return parsed.ok ? parsed.values : {}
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
