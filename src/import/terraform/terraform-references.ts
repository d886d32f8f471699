import type { Json } from '../../core/text/json.ts'
import { type HclBody, parseHclBody } from './hcl.ts'

// Traces which variables, locals and blocks a Terraform expression depends on.
//
// The "loop" of a block is its `for_each` or `count` argument. We treat the loop as a definition of its own,
// because an expression can depend on one instance of a block without depending on the loop.

interface NamedDefinition {
  /**
   * The name by which expressions refer to the definition, such as `var.teams` or `module.teams`. Terraform
   * has no name for a loop, so we make one up: `loop.module.teams`.
   */
  readonly name: string
  /**
   * The content of the definition:
   * - for a local, or a variable in a `.tfvars` file: its expression
   * - for a `variable` block: the pair `[default, type]`
   * - for any other block: the pair `[arguments, nested blocks]`, without the loop
   * - for a loop: its expression, or null if the block has neither `for_each` nor `count`
   */
  readonly value: Json
}

/** Matches `locals {`, `variable "teams" {` and `resource "aws_vpc" "main" {`. */
const blockHeaderPattern =
  /^[ \t]*(?<keyword>variable|locals|data|module|resource)\b(?<labelsText>[\w" \t-]*)\{/gm
const labelPattern = /[\w-]+/g

const emptyBody: HclBody = { attributes: {}, blocks: [] }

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
  // The nested blocks are plain data, but their type does not say that they are JSON.
  const nestedBlocks = blocks as unknown as Json
  const bodyWithoutLoop = [otherAttributes, nestedBlocks]
  return [
    { name, value: bodyWithoutLoop },
    { name: `loop.${name}`, value: forEachExpression ?? countExpression ?? null },
  ]
}

/**
 * Collects all definitions that a value refers to, directly or through other definitions. Maps the name of
 * each to the JSON text of its content. The value itself is the first entry. It has no name, so its key is
 * the empty string.
 *
 * For example, the value `'${var.a}'` gives an entry for `var.a`. If the content of `var.a` mentions
 * `local.b`, there is an entry for `local.b` too.
 */
export function collectDependencyJsonByName(
  rootValue: Json,
  getDefinedValue: (name: string) => Json,
): ReadonlyMap<string, string> {
  const rootJson = JSON.stringify(rootValue)
  const jsonByName = new Map([['', rootJson]])
  // Each round searches the definitions that the round before has found.
  let textsToSearch = [rootJson]
  while (textsToSearch.length > 0) {
    const foundTexts: string[] = []
    for (const name of textsToSearch.flatMap(listReferencedNames)) {
      if (jsonByName.has(name)) continue
      const json = JSON.stringify(getDefinedValue(name))
      jsonByName.set(name, json)
      foundTexts.push(json)
    }
    textsToSearch = foundTexts
  }
  return jsonByName
}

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

/** Lists the names that a text refers to. A reference to `module.a` also counts as one to `loop.module.a`. */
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
