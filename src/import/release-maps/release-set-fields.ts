import { isObject, type Json, type JsonObject, toListOfOneOrMany } from '../../core/text/json.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { readNonEmptyText } from '../found-release.ts'
import type { SetOptionKind, SetOption } from '../helm-set.ts'
import { describeReference, parseValuesReferences, findReferencedText } from '../objects/references.ts'
import { formatSetList, buildSetFileOption, buildSetOption } from '../set-options.ts'

// Tools such as Helmfile, Skaffold, Crossplane and Ansible describe a Helm release as a map. This file
// converts the fields of such a release map that set single values, such as `set`, to Helm's `--set` options.

/**
 * Each field is a map such as `{ a.b: 1 }`, or a list such as `[{ name: a.b, value: 1 }]`. The kind `auto` is
 * a plain `--set`.
 */
const optionKindsByField: Readonly<Record<string, SetOptionKind>> = {
  set: 'auto',
  setTemplate: 'auto',
  setString: 'string',
  setStringTemplate: 'string',
  setValues: 'auto',
  setValueTemplates: 'auto',
  setFiles: 'file',
}

const ansibleFieldName = 'set_values'
const optionKindsByAnsibleType: Readonly<Record<string, SetOptionKind>> = {
  string: 'string',
  json: 'json',
  file: 'file',
}

/** The key that `valueFrom` reads in a ConfigMap or Secret, unless it names another. */
const defaultDataKey = 'value'

export const setFieldNames: readonly string[] = [...Object.keys(optionKindsByField), ansibleFieldName]

/**
 * Returns the `--set` options for all the fields in `setFieldNames` that a release map has.
 * @param allObjects the Kubernetes objects in which an item's `valueFrom` is looked up
 */
export function readSetFields(
  releaseMap: JsonObject,
  namespace: string | null,
  allObjects: readonly JsonObject[],
): readonly SetOption[] {
  const options = Object.entries(optionKindsByField).flatMap(([fieldName, kind]) => {
    const content = releaseMap[fieldName]
    if (isObject(content)) {
      return Object.entries(content).map(([name, value]) => buildSetOption(name, value, kind))
    }
    return toListOfOneOrMany(content)
      .map((item) => convertListItem(item, kind, namespace, allObjects))
      .filter((option) => option !== null)
  })
  const ansibleOptions = toListOfOneOrMany(releaseMap[ansibleFieldName]).map(convertAnsibleItem)
  return [...options, ...ansibleOptions]
}

/**
 * Converts a text such as `a.b=1`, or a map with `name` and one of `file`, `valueFrom`, `values` and `value`.
 * Returns null for other items.
 */
function convertListItem(
  item: Json,
  kind: SetOptionKind,
  namespace: string | null,
  allObjects: readonly JsonObject[],
): SetOption | null {
  if (typeof item === 'string') return { kind, text: item }
  const name = readNonEmptyText(item, ['name'])
  if (name === null) return null

  const fileName = readNonEmptyText(item, ['file'])
  if (fileName !== null) return buildSetFileOption(name, fileName)

  const valueFrom = getAtPath(item, ['valueFrom'])
  const references =
    valueFrom === undefined ? [] : parseValuesReferences(valueFrom, namespace, defaultDataKey)
  const firstReference = references[0]
  if (firstReference) {
    const referencedData = findReferencedText(allObjects, firstReference)
    if (referencedData) return buildSetOption(name, referencedData.text, kind)
    // We do not have the ConfigMap or Secret, so the value is as unknown as that of a file that we do not
    // have. It is therefore imported as a `--set-file` option, with a text such as `Secret db, key dsn` as
    // the file name.
    return buildSetFileOption(name, describeReference(firstReference))
  }

  const listValue = getAtPath(item, ['values'])
  if (Array.isArray(listValue)) return buildSetOption(name, formatSetList(listValue as readonly Json[]), kind)
  const value = getAtPath(item, ['value'])
  return value === undefined ? null : buildSetOption(name, value, kind)
}

/** An item of Ansible has the whole option in `value`: `{ value: 'a.b=1', value_type: 'string' }`. */
function convertAnsibleItem(item: Json): SetOption {
  const ansibleType = readNonEmptyText(item, ['value_type']) ?? ''
  return {
    kind: optionKindsByAnsibleType[ansibleType] ?? 'auto',
    text: readNonEmptyText(item, ['value']) ?? '',
  }
}
