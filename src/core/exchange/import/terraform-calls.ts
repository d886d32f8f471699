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
   * The arguments of the call. `for_each` holds the item of this call, or the loop's expression if its items
   * are unknown.
   */
  readonly inputs: JsonObject
  readonly loopState: TerraformLoopState
}

/** A `module` block, or the `inputs` of Terragrunt. */
interface CallBlock extends LineSpan {
  readonly source: string
  readonly body: HclBody
}

/**
 * The variables and locals of the calling file: as a plain table, and as a scope for evaluating expressions.
 */
interface CallerContext {
  readonly variablesAndLocals: TerraformValuesByName
  readonly scope: HclScope
}

/** Matches `module "name" {`, or Terragrunt's `inputs = {`. */
const callHeaderPattern = /^[ \t]*(?:module[ \t]+"?[^"\s{]*"?|(?<terragruntInputs>inputs)[ \t]*=)[ \t]*\{/gm
/** Matches `source = "../module"`, which Terragrunt has outside its `inputs`. */
const terragruntSourcePattern = /^[ \t]*source[ \t]*=[ \t]*"(?<source>[^"\n]*)"/m
/** Matches a source in the same repository: `./a`, `../a` or `${get_repo_root()}/a`. */
const localSourcePattern = /^(?:\.|\$\{get_repo_root\(\)\})/
/**
 * Matches the empty position before `var.` or `local.` in `${var.a}`, or in a call such as
 * `${file(local.a)}`.
 */
const referenceStartPattern = /(?<=\$\{(?:\w{1,20}\()?)(?=(?:var|local)\.)/g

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

/** Replaces the expressions in one input by their values, as far as we know them. */
function evaluateInput(input: Json, { variablesAndLocals, scope }: CallerContext): Json {
  // A string of one line is evaluated in full. In a longer text, such as a heredoc with values, the last step
  // replaces only plain references.
  const isSingleLine = typeof input === 'string' && !input.includes('\n')
  const evaluatedInput = isSingleLine ? evaluateHcl(input, scope) : input
  // A reference can stand for a whole value, as in `values = var.values`, or for a whole item of a list.
  const expandedInput = resolveWholeValueReferences(evaluatedInput, () => variablesAndLocals)
  // References inside a map stay as they are written.
  if (isObject(expandedInput)) return expandedInput
  return bindReferencesToCaller(expandedInput, variablesAndLocals)
}

/**
 * Fills the known variables into a string or a list of strings. The remaining references are marked as the
 * caller's, so that they are not mistaken for those of the called module: `${var.a}` becomes `${root.var.a}`,
 * and `${path.module}` becomes `${path.root}`.
 */
function bindReferencesToCaller(value: Json, variablesAndLocals: TerraformValuesByName): Json {
  if (Array.isArray(value))
    return (value as readonly Json[]).map((item) => bindReferencesToCaller(item, variablesAndLocals))
  if (typeof value !== 'string') return value
  const { text } = fillTerraformVariables(value, variablesAndLocals)
  return text
    .replaceAll(moduleFolderExpressionPattern, '${path.root}')
    .replaceAll(referenceStartPattern, 'root.')
}
