import type { Json } from '../../text/json.ts'
import { type HclBody, parseHclBody } from './hcl.ts'

// Traces which variables, locals and blocks a Terraform expression depends on.

interface NamedDefinition {
  /**
   * The name by which expressions refer to it: `var.teams`, `data.http.teams` or `module.teams`. The
   * `for_each` or `count` of a block is a definition of its own, such as `loop.module.teams`.
   */
  readonly name: string
  /**
   * Everything on which the definition depends, in no fixed shape, because it is only searched and compared.
   * It is null for the loop of a block that has none.
   */
  readonly value: Json
}

/** Matches `locals {`, `variable "teams" {` and `resource "aws_vpc" "main" {`. */
const blockHeaderPattern =
  /^[ \t]*(?<keyword>variable|locals|data|module|resource)\b(?<labelsText>[\w" \t-]*)\{/gm
const labelPattern = /[\w-]+/g

/**
 * Matches `var`, `local`, `module`, `each`, a data source such as `data.http`, or a resource type such as
 * `aws_vpc`.
 */
const referencePrefixPattern = /var|local|module|each|data\.\w+|[a-z\d]+_\w+/
/**
 * Matches the start of an index that selects one instance of a block, as in `[each.key]` or `[count.index]`.
 */
const instanceIndexPattern = /\[(?:each|count)\./
/** Matches a reference such as `var.teams`, `data.http.teams` or `aws_vpc.main[each.key]`. */
const referencePattern = new RegExp(
  String.raw`\b(?<name>(?:${referencePrefixPattern.source})\.[\w-]+)(?<instanceIndex>${instanceIndexPattern.source})?`,
  'g',
)

const emptyBody: HclBody = { attributes: {}, blocks: [] }

/** No definition has this name, so it can stand for the value whose dependencies are collected. */
const rootValueName = ''

/**
 * Lists the variables, locals, data sources, modules and resources of a file, and the loops of its blocks.
 */
export function listTerraformDefinitions(text: string): readonly NamedDefinition[] {
  const blockHeaders = [...text.matchAll(blockHeaderPattern)]
  return [
    ...listTopLevelVariables(text),
    ...blockHeaders.flatMap((header) => listBlockDefinitions(text, header)),
  ]
}

/** Top-level arguments, as in a `.tfvars` file, are variables. */
function listTopLevelVariables(text: string): readonly NamedDefinition[] {
  // The parser reads the body of a block, so it needs a closing brace.
  const bodyOffset = 0
  const { attributes } = parseHclBody(`${text}\n}`, bodyOffset)?.body ?? emptyBody
  return Object.entries(attributes).map(([key, value]) => ({ name: `var.${key}`, value }))
}

function listBlockDefinitions(text: string, header: RegExpExecArray): readonly NamedDefinition[] {
  const { keyword = '', labelsText = '' } = header.groups ?? {}
  const { attributes, blocks } = parseHclBody(text, header.index + header[0].length)?.body ?? emptyBody
  if (keyword === 'locals')
    return Object.entries(attributes).map(([key, value]) => ({ name: `local.${key}`, value }))

  const dottedLabels = labelsText.match(labelPattern)?.join('.') ?? ''
  if (keyword === 'variable') {
    const defaultAndType = [attributes['default'] ?? null, attributes['type'] ?? null]
    return [{ name: `var.${dottedLabels}`, value: defaultAndType }]
  }

  const name = keyword === 'resource' ? dottedLabels : `${keyword}.${dottedLabels}`
  const { for_each: forEachExpression, count: countExpression, ...otherAttributes } = attributes
  const bodyWithoutLoop = [otherAttributes, blocks as unknown as Json]
  return [
    { name, value: bodyWithoutLoop },
    { name: `loop.${name}`, value: forEachExpression ?? countExpression ?? null },
  ]
}

/**
 * Collects all definitions that a value refers to, directly or through other definitions, and maps each name
 * to the JSON text of its definition. The first entry is the value itself, under an empty name.
 *
 * For example, if the value is `'${module.a}'`, the map has the names `''`, `module.a` and `loop.module.a`.
 * It also has every name that the definitions of `module.a` and `loop.module.a` refer to.
 */
export function collectDependencyJsonByName(
  rootValue: Json,
  getDefinedValue: (name: string) => Json,
): ReadonlyMap<string, string> {
  const jsonTextsByName = new Map([[rootValueName, JSON.stringify(rootValue)]])
  // The iterator also visits the texts that are added in the loop.
  for (const jsonText of jsonTextsByName.values()) {
    for (const name of listReferencedNames(jsonText)) {
      if (!jsonTextsByName.has(name)) jsonTextsByName.set(name, JSON.stringify(getDefinedValue(name)))
    }
  }
  return jsonTextsByName
}

/**
 * Lists the names that a text refers to. `module.a` also refers to the block's `for_each` or `count`, which
 * has the name `loop.module.a`.
 */
function listReferencedNames(text: string): readonly string[] {
  const names: string[] = []
  for (const reference of text.matchAll(referencePattern)) {
    const { name = '', instanceIndex } = reference.groups ?? {}
    names.push(name)
    // One instance of a block does not depend on the other items of its loop.
    const isSingleInstance = instanceIndex !== undefined
    if (!isSingleInstance) names.push(`loop.${name}`)
  }
  return names
}
