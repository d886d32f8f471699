import type { Json, JsonObject } from '../../core/text/json.ts'
import { findLineIndex, indexTextPositions } from '../../core/text/values/positions.ts'
import type { LineSpan, TerraformLoopState } from '../found-release.ts'
import { evaluateHcl, type HclScope } from './hcl-evaluate.ts'
import { type HclBody, parseHclBody, blankHclBlockComments } from './hcl.ts'
import {
  fillTerraformVariables,
  resolveTopLevelReferences,
  collectVariablesAndLocals,
  type TerraformValuesByName,
} from './terraform-defaults.ts'
import { type BlockInstance, expandBlockInstances } from './terraform-each.ts'
import { createTerraformScope } from './terraform-scope.ts'

// Finds where Terraform or Terragrunt calls a module of the same repository, and with which inputs.

/** One call of a module. A block with `for_each` or `count` makes one call for each item. */
export interface ModuleCall extends LineSpan {
  /** The folder of the module, relative to the folder of the calling file. */
  readonly source: string
  /** The arguments of the call, such as `{ team: 'a' }`. They always include the entry `for_each`. */
  readonly inputs: JsonObject
  /** Whether the block has a loop, and whether we know its items. */
  readonly loopState: TerraformLoopState
}

/** A `module` block, or the `inputs` of Terragrunt. */
interface CallBlock extends LineSpan {
  readonly source: string
  readonly body: HclBody
}

/** The variables and locals of the calling file, in the two forms that the imported helpers take. */
interface CallerContext {
  /** Returns a plain map from a name, such as `var.team`, to its value. */
  readonly getVariablesAndLocals: () => TerraformValuesByName
  /** Returns the scope in which a whole expression, such as `upper(var.team)`, can be computed. */
  readonly getScope: () => HclScope
}

/** Matches `module "name" {`, or Terragrunt's `inputs = {`. */
const callHeaderPattern = /^[ \t]*(?:module[ \t]+"?[^"\s{]*"?|(?<terragruntInputs>inputs)[ \t]*=)[ \t]*\{/gm
/** Matches `source = "../module"`, which Terragrunt has outside its `inputs`. */
const terragruntSourcePattern = /^[ \t]*source[ \t]*=[ \t]*"(?<source>[^"\n]*)"/m
/** Matches a source in the same repository: `./a`, `../a` or `${get_repo_root()}/a`. */
const localSourcePattern = /^(?:\.|\$\{get_repo_root\(\)\})/

/** Matches `${path.module}` and `${get_terragrunt_dir()}`, which stand for the folder of the file. */
export const moduleFolderExpressionPattern = /\$\{(?:path\.module|get_terragrunt_dir\(\))\}/g

/**
 * Returns the calls of local modules in a file, with their inputs evaluated as far as possible.
 * @param otherFiles the other files of the repository. Those in the same folder provide variables and locals.
 *   The import passes everything from other files as Kubernetes objects, so each file is wrapped as one: `{
 *   kind: 'File', metadata: { name }, stringData: { text } }`.
 */
export function findModuleCalls(
  text: string,
  filePath: string,
  otherFiles: readonly JsonObject[] = [],
): readonly ModuleCall[] {
  const blocks = findLocalCallBlocks(text)
  if (blocks.length === 0) return []
  const variablesAndLocals = collectVariablesAndLocals(text, filePath, otherFiles)
  const scope = createTerraformScope(variablesAndLocals, filePath, otherFiles)
  const caller: CallerContext = { getVariablesAndLocals: () => variablesAndLocals, getScope: () => scope }
  return blocks.flatMap((block) => listCallsOfBlock(block, caller))
}

function findLocalCallBlocks(text: string): readonly CallBlock[] {
  const headers = [...blankHclBlockComments(text).matchAll(callHeaderPattern)]
  if (headers.length === 0) return []
  const { lineStarts } = indexTextPositions(text)
  const terragruntSource = terragruntSourcePattern.exec(text)?.groups?.['source']
  const blocks: CallBlock[] = []
  for (const header of headers) {
    const parsedBody = parseHclBody(text, header.index + header[0].length)
    if (!parsedBody) continue
    const isTerragrunt = header.groups?.['terragruntInputs'] !== undefined
    const writtenSource = isTerragrunt ? terragruntSource : parsedBody.body.attributes['source']
    if (typeof writtenSource !== 'string') continue
    const source = writtenSource.replace(moduleFolderExpressionPattern, '.')
    if (!localSourcePattern.test(source)) continue
    const firstLine = findLineIndex(lineStarts, header.index)
    const lastLine = findLineIndex(lineStarts, parsedBody.end)
    blocks.push({ source, body: parsedBody.body, firstLine, lastLine })
  }
  return blocks
}

function listCallsOfBlock(
  { source, body, firstLine, lastLine }: CallBlock,
  caller: CallerContext,
): readonly ModuleCall[] {
  return expandBlockInstances(body, caller.getScope).map((instance) => ({
    source,
    inputs: evaluateInputs(body, instance, caller),
    loopState: instance.loopState,
    firstLine,
    lastLine,
  }))
}

function evaluateInputs(body: HclBody, instance: BlockInstance, caller: CallerContext): JsonObject {
  const entries = Object.entries(body.attributes).map(([name, writtenValue]): [string, Json] => [
    name,
    evaluateInput(instance.resolveItemExpressions(writtenValue), caller),
  ])
  // The calls of one loop may have equal arguments. To tell these calls apart, `for_each` gets the item of
  // this call, such as `{ each: { key: 'a', value: 'a' } }`.
  return { ...Object.fromEntries(entries), for_each: instance.loopItem }
}

/**
 * Replaces the expressions in one input by their values, as far as we know them. The HCL parser gives us each
 * expression as a string, such as `${var.name}`.
 */
function evaluateInput(input: Json, { getVariablesAndLocals, getScope }: CallerContext): Json {
  // Only an input that is a single line is computed in full, including functions: `${upper(var.name)}`.
  const isSingleLine = typeof input === 'string' && !input.includes('\n')
  const computedInput = isSingleLine ? evaluateHcl(input, getScope()) : input

  // That leaves the references in lists and multi-line texts. A list item that is nothing but a reference, as
  // in `[local.base]`, is replaced by its value, which may be a whole map.
  const expandedInput = resolveTopLevelReferences(computedInput, getVariablesAndLocals)

  // The remaining references are parts of a text, as in `team-${var.name}`.
  return replaceReferencesInStrings(expandedInput, getVariablesAndLocals())
}

/** Replaces the known references inside a string, or inside each string of a list. A map stays as it is. */
function replaceReferencesInStrings(value: Json, variablesAndLocals: TerraformValuesByName): Json {
  if (Array.isArray(value))
    return (value as readonly Json[]).map((item) => replaceReferencesInStrings(item, variablesAndLocals))
  if (typeof value !== 'string') return value
  const textWithUnknownReferences = fillTerraformVariables(value, variablesAndLocals).text
  return markReferencesOfCaller(textWithUnknownReferences)
}

/** Matches `${var.` or `${local.`, also with a function call in between, as in `${file(local.`. */
const referenceStartPattern = /(?<opening>\$\{(?:\w{1,20}\()?)(?<varOrLocal>var|local)\./g

/**
 * Marks the references in a text as belonging to the calling file. `${var.a}` becomes `${root.var.a}`, and
 * `${path.module}` becomes `${path.root}`. Without the mark, `var.a` would be mistaken for a variable of the
 * called module.
 */
function markReferencesOfCaller(text: string): string {
  return text
    .replaceAll(moduleFolderExpressionPattern, '${path.root}')
    .replaceAll(referenceStartPattern, '$<opening>root.$<varOrLocal>.')
}
