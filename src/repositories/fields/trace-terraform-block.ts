import type { HclBody } from '../../import/terraform/hcl.ts'
import { findHclEntry } from '../../import/terraform/hcl-positions.ts'
import { collectDependencyJsonByName } from '../../import/index.ts'
import { fillTerraformVariables } from '../../import/terraform/terraform-defaults.ts'
import type { Json } from '../../core/text/json.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import { findLineIndex, indexTextPositions } from '../../core/text/values/positions.ts'
import {
  createTracedMap,
  type FileLine,
  mapScalarsAndKeys,
  type TracedMap,
  type TracedValue,
  traceJson,
} from '../trace/traced.ts'

// Converts a Terraform block to a traced map, in which each field knows its file and line. Variables and
// locals are filled in, so that a change of `var.context` shows as a change of each field that uses it.

/** The values of variables and locals, by names such as `var.context` and `local.name`. */
export type TerraformVariableMap = ReadonlyMap<string, Json>

/** Where a block is written, and the variables that it can use. */
interface BlockContext {
  readonly fileName: string
  readonly fileText: string
  /** The line on which the outermost block starts, from 0. Nested blocks get the same context. */
  readonly lineIndex: number
  readonly variables: TerraformVariableMap
}

/** Matches the start of a reference such as `var.context` or `local.name`. */
const variableReferencePattern = /\b(?:var|local)\./

/** Matches a text that is one whole expression, such as `${helm.staging}`. */
const wholeExpressionPattern = /^\$\{(?<expression>.*)\}$/

/**
 * Converts the arguments and nested blocks of a block to the fields of a map. So the block `kubernetes {` of
 * Helm provider 2 equals the argument `kubernetes = {` of provider 3.
 */
export function traceTerraformBlock({ attributes, blocks }: HclBody, context: BlockContext): TracedMap {
  const blockLocation = { file: context.fileName, line: context.lineIndex + 1 }
  const fields = traceArguments(attributes, context)
  // A block `dynamic "set"` counts as a block `set`.
  const blocksByName = groupItems(blocks, ({ name, label }) => (name === 'dynamic' ? (label ?? '') : name))
  for (const [name, sameNamedBlocks] of blocksByName) {
    const tracedBlocks = sameNamedBlocks.map(({ body }) => traceTerraformBlock(body, context))
    fields.set(name, combineNestedBlocks(tracedBlocks, blockLocation))
  }
  return createTracedMap(blockLocation, fields)
}

/**
 * Fills in the variables and locals of a text with `${…}`, and returns any other value as it is.
 *
 * A reference can remain, such as `local.name` inside a function call. The definitions that it depends on are
 * then appended as further lines, so that the result changes whenever one of the definitions does.
 */
export function toComparableTerraformValue<Value extends Json>(
  value: Value,
  variables: TerraformVariableMap,
): Value | string {
  if (typeof value !== 'string' || !value.includes('${')) return value
  const { text } = fillTerraformVariables(value, variables)
  if (!variableReferencePattern.test(text)) return text
  const definitions = collectDependencyJsonByName(text, (name) => variables.get(name) ?? null)
  return [text, ...definitions.values()].join('\n')
}

/** `${helm.staging}` becomes `helm.staging`. */
export function unwrapTerraformExpression(text: string): string {
  return text.replace(wholeExpressionPattern, '$<expression>')
}

/** An argument whose position is unknown gets the line of its block. */
function traceArguments(attributes: HclBody['attributes'], context: BlockContext): Map<string, TracedValue> {
  const { lineStarts } = indexTextPositions(context.fileText)
  const argumentsByName = new Map<string, TracedValue>()
  for (const [name, value] of Object.entries(attributes)) {
    const offset = findHclEntry(attributes, [name])?.offsets.start
    const lineIndex = offset === undefined ? context.lineIndex : findLineIndex(lineStarts, offset)
    const argument = traceJson(value, { file: context.fileName, line: lineIndex + 1 })
    // Variables are not filled into the Helm values, which are evaluated separately and can be long.
    argumentsByName.set(name, name === 'values' ? argument : resolveScalars(argument, context.variables))
  }
  return argumentsByName
}

function resolveScalars(argument: TracedValue, variables: TerraformVariableMap): TracedValue {
  return mapScalarsAndKeys(argument, (scalar) => ({
    ...scalar,
    value: toComparableTerraformValue(scalar.value, variables),
  }))
}

/** A single block becomes a map, and several become a list. Both get the line of their first field. */
function combineNestedBlocks(blocks: readonly TracedMap[], parentLocation: FileLine): TracedValue {
  const [firstBlock] = blocks
  const [firstField] = firstBlock?.entries.values() ?? []
  const location = firstField?.location ?? parentLocation
  if (firstBlock && blocks.length === 1) return { ...firstBlock, location }
  return { kind: 'list', items: blocks, location }
}
