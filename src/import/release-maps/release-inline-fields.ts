import { isObject, type Json, type JsonObject, type Path } from '../../core/text/json.ts'
import { mergeValues } from '../../core/text/values/coalesce.ts'
import { hasExternalPlaceholder } from '../../core/text/values/placeholders.ts'
import { buildValuesElsewhereNote, type ValuesOrFile } from '../found-release.ts'
import type { ImportNote } from '../result.ts'
import { readTemplatedValues } from '../templates.ts'

// Many tools describe a Helm release as a map, the "release map". This file reads its "inline" fields, such
// as `values`. They contain the values themselves instead of naming a file.

/**
 * The fields that contain values inline; later ones override earlier ones. Sources: helmfile.readthedocs.io
 * (releases), the kustomize reference (helmCharts), fleet.rancher.io (fleet.yaml),
 * crossplane-contrib/provider-helm (Release), projectsveltos.io (helmCharts), Ansible's kubernetes.core.helm,
 * skaffold.dev (releases), docs.k0sproject.io (extensions), Cluster API's HelmChartProxy, Rancher's App and
 * pulumi.com (Release).
 */
export const inlineFieldNames = [
  'valuesContent',
  'valuesInline',
  'values',
  'release_values',
  'valuesObject',
  'valuesTemplate',
  'overrides',
] as const

/**
 * We prefer the path of the values in the release map, because it lets us find their lines later. If no
 * single path leads to the values, we keep the values themselves.
 */
export type PathOrValues = { readonly path: Path } | { readonly decodedValues: JsonObject }

export const noValues: PathOrValues = { decodedValues: {} }

/** The content of one inline values field. */
interface InlineField {
  readonly pathOrValues: PathOrValues
  readonly notes: readonly ImportNote[]
  /** Set if the field is a list. Each item is either values or the name of a file. */
  readonly listItems?: readonly ValuesOrFile[]
}

/** Reads the inline fields that a release map has. Later fields in the result override earlier ones. */
export function readInlineFields(releaseMap: JsonObject): readonly InlineField[] {
  return inlineFieldNames
    .filter((fieldName) => releaseMap[fieldName] !== undefined && releaseMap[fieldName] !== null)
    .map((fieldName) => readInlineField(releaseMap, fieldName))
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

/**
 * Reads a list such as Helmfile's `values: [base.yaml, { sync: … }]`, in which later items win. We cannot
 * read the files here, so each file name only gets a note.
 */
function readValuesList(rawItems: readonly Json[], fieldName: string): InlineField {
  const listItems = rawItems.map((rawItem, index) => readListItem(rawItem, [fieldName, String(index)]))
  const notes = listItems.flatMap((item) => ('file' in item ? [item.missingFileNote] : []))

  const hasSoleItemWithValues = rawItems.filter(containsValues).length === 1
  if (hasSoleItemWithValues) {
    const path = [fieldName, String(rawItems.findIndex(containsValues))]
    return { pathOrValues: { path }, notes, listItems }
  }

  let mergedValues: JsonObject = {}
  for (const item of listItems) {
    if ('values' in item) mergedValues = mergeValues(mergedValues, item.values)
  }
  return { pathOrValues: { decodedValues: mergedValues }, notes, listItems }
}

function readListItem(rawItem: Json, path: Path): ValuesOrFile {
  const isFileName = typeof rawItem === 'string' && !containsValues(rawItem)
  if (isFileName) return { file: rawItem, missingFileNote: buildValuesElsewhereNote(rawItem, path) }
  return { values: parseInlineValues(rawItem) }
}

/** Matches a text that has several lines or starts with `key:`, and so is YAML instead of a file name. */
const inlineYamlPattern = /\n|^[\w.-]+:(?:\s|$)/

/** Checks whether an item of a list is a map or a YAML text. */
function containsValues(rawItem: Json): boolean {
  return typeof rawItem === 'string' ? inlineYamlPattern.test(rawItem) : isObject(rawItem)
}

/** Returns the values in a map or YAML text. Anything else, and invalid YAML, has no values. */
export function parseInlineValues(content: Json | undefined): JsonObject {
  if (isObject(content)) return content
  if (typeof content !== 'string') return {}
  const parsed = readTemplatedValues(content)
  return parsed.ok ? parsed.values : {}
}
