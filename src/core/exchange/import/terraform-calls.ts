import { isObject, type Json, type JsonObject } from '../../text/json.ts'
import { findLineIndex, indexTextPositions } from '../../text/values/positions.ts'
import type { LineSpan, TerraformLoopState } from './found-release.ts'
import { evaluateHcl, type HclScope } from './hcl-evaluate.ts'
import { type HclBody, parseHclBody, blankHclBlockComments } from './hcl.ts'
import {
  fillTerraformVariables,
  resolveWholeValueReferences,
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
  /**
   * The arguments of the call, and the extra key `for_each`. The extra key holds the loop item of this call,
   * so that the calls of one block can be told apart. It is null without an item. If we do not know the items
   * of the loop, the loop's expression stands in for the item.
   */
  readonly inputs: JsonObject
  /** Whether the block has a loop, and whether we know its items. */
  readonly loopState: TerraformLoopState
}

/** A `module` block, or the `inputs` of Terragrunt. */
interface CallBlock extends LineSpan {
  readonly source: string
  readonly body: HclBody
}

/** What the calling file offers to the expressions in its inputs. */
interface CallerContext {
  /** The values by name, such as `var.team`. They are enough to replace a plain reference. */
  readonly variablesAndLocals: TerraformValuesByName
  /**
   * The same values in the form that `evaluateHcl` needs to compute an expression, such as a function call.
   */
  readonly scope: HclScope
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
 * @param otherFiles the other files of the repository, each as `{ kind: 'File', metadata: { name },
 *   stringData: { text } }`. The files in the same folder provide variables and locals.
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
  return blocks.flatMap((block) => listCallsOfBlock(block, { variablesAndLocals, scope }))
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
  return expandBlockInstances(body, () => caller.scope).map((instance) => ({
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
  return { ...Object.fromEntries(entries), for_each: instance.loopItem }
}

/**
 * Replaces the expressions in one input by their values, as far as we know them. The shape of the input
 * decides how much is replaced:
 * - In a string of one line, any expression is computed, such as `${upper(var.name)}`.
 * - In a longer string, such as a heredoc, and in a list, only plain references are replaced, such as
 *   `${var.name}`.
 * - A map stays as it is written.
 */
function evaluateInput(input: Json, { variablesAndLocals, scope }: CallerContext): Json {
  const isSingleLine = typeof input === 'string' && !input.includes('\n')
  const computedInput = isSingleLine ? evaluateHcl(input, scope) : input
  // A reference that stands alone can be replaced by a whole map or list, as in `values = [local.base]`.
  const expandedInput = resolveWholeValueReferences(computedInput, () => variablesAndLocals)
  if (isObject(expandedInput)) return expandedInput
  return replaceReferencesInStrings(expandedInput, variablesAndLocals)
}

/**
 * Replaces the references inside a string, or inside each string of a list. Unknown references are marked.
 */
function replaceReferencesInStrings(value: Json, variablesAndLocals: TerraformValuesByName): Json {
  if (Array.isArray(value))
    return (value as readonly Json[]).map((item) => replaceReferencesInStrings(item, variablesAndLocals))
  if (typeof value !== 'string') return value
  return markReferencesOfCaller(fillTerraformVariables(value, variablesAndLocals).text)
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
