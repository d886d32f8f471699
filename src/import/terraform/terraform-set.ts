import { isObject, type Json, type JsonObject, toListOfOneOrMany } from '../../core/text/json.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { parseYaml } from '../../core/text/values/yaml.ts'
import { readNonEmptyText } from '../found-release.ts'
import type { HclBody, HclBlock } from './hcl.ts'
import type { SetOption } from '../helm-set.ts'
import type { ImportNote } from '../result.ts'
import { buildSetOption, formatSetList, stringifyValue } from '../set-options.ts'
import { createUnevaluatedValuesNote } from './terraform-values.ts'

// Reads `set` and its variants in a `helm_release` of Terraform. Each of their entries, such as
// `{ name = "a.b", value = 1 }`, becomes a `--set` option of Helm. Our HCL parser has turned each expression
// that it cannot evaluate into a string, such as `${var.settings}`.

/** Matches an expression that is only a reference, such as `${set.value.name}`. */
const soleReferencePattern = /^\$\{(?<reference>.*)\}$/
/** Matches `value.name`. */
const dottedPathPattern = /^[\w.]+$/

/**
 * `set` and its variants, in the order in which the provider applies them. Source:
 * helm/resource_helm_release.go of hashicorp/terraform-provider-helm.
 */
export const setArgumentNames: readonly string[] = ['set', 'set_list', 'set_sensitive', 'set_wo']

/** Lists the entries, which are blocks in version 2 of the provider and lists of maps in version 3. */
export const listSetEntries = ({ attributes, blocks }: HclBody): readonly JsonObject[] =>
  setArgumentNames.flatMap((argumentName) => {
    const plainBlocks = blocks.filter(({ name }) => name === argumentName)
    const dynamicBlocks = blocks.filter(({ name, label }) => name === 'dynamic' && label === argumentName)
    return [
      ...plainBlocks.map(({ body }) => body.attributes),
      ...toListOfOneOrMany(attributes[argumentName]).filter(isObject),
      ...dynamicBlocks.flatMap((block) => expandDynamicBlock(block) ?? []),
    ]
  })

/** Returns the entries that a `dynamic` block stands for, or null if only Terraform can evaluate them. */
function expandDynamicBlock({ label, body }: HclBlock): readonly JsonObject[] | null {
  const collection = body.attributes['for_each']
  const isLiteralCollection = typeof collection === 'object' && collection !== null
  const contentBlock = body.blocks.find(({ name }) => name === 'content')
  if (!isLiteralCollection || !contentBlock) return null
  // In `dynamic "set"`, the item of the loop is called `set`. It has a `key` (or list index) and a `value`.
  const itemName = label ?? ''
  return Object.entries(collection).map(([key, value]: [string, Json]) =>
    fillItemIntoEntry(contentBlock.body.attributes, itemName, { key, value }),
  )
}

/**
 * Replaces references such as `${set.value.name}` with that part of the item. Other values stay as they are.
 */
function fillItemIntoEntry(entry: JsonObject, itemName: string, item: JsonObject): JsonObject {
  const fields = Object.entries(entry).map(([fieldName, writtenValue]): [string, Json] => [
    fieldName,
    resolveItemReference(writtenValue, itemName, item) ?? writtenValue,
  ])
  return Object.fromEntries(fields)
}

/** Returns the part of a loop's item that a value refers to, or undefined if it is no such reference. */
function resolveItemReference(writtenValue: Json, itemName: string, item: JsonObject): Json | undefined {
  if (typeof writtenValue !== 'string') return undefined
  const reference = soleReferencePattern.exec(writtenValue)?.groups?.['reference']
  const itemPrefix = `${itemName}.`
  if (!reference?.startsWith(itemPrefix)) return undefined
  const dottedPath = reference.slice(itemPrefix.length)
  return dottedPathPattern.test(dottedPath) ? getAtPath(item, dottedPath.split('.')) : undefined
}

/**
 * Converts an entry to the option that Helm gets for it. The kind `auto` is a plain `--set`, for which Helm
 * infers the type.
 */
export function convertSetEntry(entry: JsonObject): SetOption {
  const name = readNonEmptyText(entry, ['name']) ?? ''
  const value = entry['value'] ?? ''
  if (Array.isArray(value))
    return { kind: 'auto', text: `${name}=${formatSetList(value as readonly Json[])}` }
  if (entry['type'] === 'literal' && typeof value === 'string') return convertLiteralEntry(name, value)
  return buildSetOption(name, value, entry['type'] === 'string' ? 'string' : 'auto')
}

/**
 * For the type `literal`, the provider reads the value as YAML, and does not split the name at its dots. We
 * treat invalid YAML as a plain `--set`.
 */
function convertLiteralEntry(name: string, valueText: string): SetOption {
  const parsed = parseYaml(valueText)
  if (!parsed.ok) return buildSetOption(name, valueText, 'auto')
  return { kind: 'json', text: JSON.stringify({ [name]: parsed.value }) }
}

/** Returns a note for each unevaluated expression in place of entries, as in `set = var.settings`. */
export function listSetExpressionNotes(attributes: JsonObject): readonly ImportNote[] {
  return setArgumentNames.flatMap((argumentName) => {
    const unevaluatedExpressions = toListOfOneOrMany(attributes[argumentName]).filter(
      (item) => typeof item === 'string',
    )
    return unevaluatedExpressions.map((expression) =>
      createUnevaluatedValuesNote({ path: [argumentName], expression }),
    )
  })
}

/** Returns a note if a block is a `dynamic "set"` or a variant, and only Terraform can evaluate its loop. */
export function listDynamicSetNotes(block: HclBlock): readonly ImportNote[] {
  const label = block.label ?? ''
  const isDynamicSet = block.name === 'dynamic' && setArgumentNames.includes(label)
  if (!isDynamicSet || expandDynamicBlock(block) !== null) return []
  const expression = stringifyValue(block.body.attributes['for_each'] ?? '')
  return [createUnevaluatedValuesNote({ path: [label], expression })]
}
