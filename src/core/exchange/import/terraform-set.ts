import { isObject, type Json, type JsonObject, toListOfOneOrMany } from '../../text/json.ts'
import { getAtPath } from '../../text/values/tree.ts'
import { parseYaml } from '../../text/values/yaml.ts'
import { readNonEmptyText } from './found-release.ts'
import type { Body, HclBlock } from './hcl.ts'
import type { SetOption } from './helm-set.ts'
import type { ImportNote } from './result.ts'
import { buildSetOption, stringifyValue } from './set-options.ts'
import { noteUnevaluatedValues } from './terraform-values.ts'

// Reads `set` and its variants in a `helm_release` of Terraform. Each of their entries, such as
// `{ name = "a.b", value = 1 }`, becomes a `--set` option of Helm.

/**
 * `set` and its variants, in the order in which the provider applies them. Source:
 * helm/resource_helm_release.go of hashicorp/terraform-provider-helm.
 */
export const setArgumentNames: readonly string[] = ['set', 'set_list', 'set_sensitive', 'set_wo']

/** Lists the entries, which are blocks in version 2 of the provider and lists of maps in version 3. */
export const listSetEntries = ({ attributes, blocks }: Body): readonly JsonObject[] =>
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
  const content = body.blocks.find(({ name }) => name === 'content')
  if (typeof collection !== 'object' || collection === null || !content) return null
  return Object.entries(collection).map(([key, value]: [string, Json]) =>
    Object.fromEntries(
      Object.entries(content.body.attributes).map(([name, expression]) => [
        name,
        resolveItemReference(expression, label ?? '', { key, value }) ?? expression,
      ]),
    ),
  )
}

/**
 * Returns the part of a loop's item that an expression refers to, if any. In `dynamic "set"`, the item is
 * called `set`, as in `${set.value.name}`.
 */
function resolveItemReference(expression: Json, itemName: string, item: JsonObject): Json | undefined {
  if (typeof expression !== 'string') return undefined
  const referencePattern = new RegExp(`^\\$\\{${itemName}\\.(?<path>[\\w.]+)\\}$`)
  const path = referencePattern.exec(expression)?.groups?.['path']
  return path === undefined ? undefined : getAtPath(item, path.split('.'))
}

/** Converts an entry to the option that Helm gets for it. */
export function convertSetEntry(entry: JsonObject): SetOption {
  const name = readNonEmptyText(entry, ['name']) ?? ''
  const value = entry['value'] ?? ''
  if (Array.isArray(value))
    return { kind: 'auto', text: `${name}={${(value as readonly Json[]).map(String).join(',')}}` }
  if (entry['type'] === 'literal' && typeof value === 'string') {
    // For this type, the provider reads the value as YAML, and does not split the name at its dots.
    const parsed = parseYaml(value)
    if (parsed.ok) return { kind: 'json', text: JSON.stringify({ [name]: parsed.value }) }
  }
  return buildSetOption(name, value, entry['type'] === 'string' ? 'string' : 'auto')
}

/** Returns a note for each expression that stands for entries, as in `set = var.settings`. */
export const noteUnevaluatedSetLists = (attributes: JsonObject): readonly ImportNote[] =>
  setArgumentNames.flatMap((argumentName) =>
    toListOfOneOrMany(attributes[argumentName])
      .filter((item) => typeof item === 'string')
      .map((expression) => noteUnevaluatedValues([argumentName], expression)),
  )

/** Returns a note if a block is a `dynamic "set"` or a variant, and only Terraform can evaluate its loop. */
export function noteUnevaluatedSetBlock(block: HclBlock): readonly ImportNote[] {
  const label = block.label ?? ''
  const isDynamicSet = block.name === 'dynamic' && setArgumentNames.includes(label)
  if (!isDynamicSet || expandDynamicBlock(block) !== null) return []
  return [noteUnevaluatedValues([label], stringifyValue(block.body.attributes['for_each'] ?? ''))]
}
