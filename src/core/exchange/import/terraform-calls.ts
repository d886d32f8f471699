import { isObject, type Json, type JsonObject } from '../../text/json.ts'
import { findLineIndex, indexTextPositions } from '../../text/values/positions.ts'
import type { LineSpan, TerraformLoopState } from './found-release.ts'
import { evaluateHcl } from './hcl-evaluate.ts'
import { parseHclBody, blankHclBlockComments } from './hcl.ts'
import {
  fillTerraformVariables,
  resolveWholeValueReferences,
  collectVariablesAndLocals,
} from './terraform-defaults.ts'
import { expandBlockInstances, createTerraformScope } from './terraform-each.ts'

// Finds where Terraform or Terragrunt calls a module of the same repository, and with which inputs.

/** A call of a module in the same repository, by Terraform or Terragrunt. */
export interface ModuleCall extends LineSpan {
  /** The folder of the module, relative to that of the call. */
  readonly source: string
  /**
   * The arguments of the call. `for_each` holds the item of this instance, or the loop's expression if its
   * items are unknown.
   */
  readonly inputs: JsonObject
  readonly loop: TerraformLoopState
}

/** Matches `module "name" {`, or Terragrunt's `inputs = {` (captured). */
const moduleCallHeader = /^[ \t]*(?:module[ \t]+"?[^"\s{]*"?|(inputs)[ \t]*=)[ \t]*\{/gm

/** How Terraform and Terragrunt name the folder of the file. */
export const currentFolderExpression = /\$\{(?:path\.module|get_terragrunt_dir\(\))\}/g

/**
 * Returns the calls of local modules in a file. In their inputs, `${path.module}` is rewritten to
 * `${path.root}`.
 */
export function findModuleCalls(
  text: string,
  path: string,
  otherFiles: readonly JsonObject[],
): readonly ModuleCall[] {
  const matches = [...blankHclBlockComments(text).matchAll(moduleCallHeader)]
  if (matches.length === 0) return []
  const { lineStarts } = indexTextPositions(text)
  const defaults = collectVariablesAndLocals(text, path, otherFiles)
  const fillStrings = (value: Json): Json => {
    if (Array.isArray(value)) return (value as readonly Json[]).map(fillStrings)
    if (typeof value !== 'string') return value
    // Prefix unresolved variables with `root.`, so that they are not mistaken for variables of the called
    // module.
    return fillTerraformVariables(value, defaults)
      .text.replaceAll(currentFolderExpression, '${path.root}')
      .replaceAll(/(?<=\$\{(?:\w{1,20}\()?)(?=(?:var|local)\.)/g, 'root.')
  }
  const scope = createTerraformScope(defaults, path, otherFiles)
  const terragruntSource = /^[ \t]*source[ \t]*=[ \t]*"([^"\n]*)"/m.exec(text)?.[1]
  return matches.flatMap(({ index, 0: header, 1: isInputs }) => {
    const block = parseHclBody(text, index + header.length)
    const rawSource = isInputs ? terragruntSource : block?.body.attributes['source']
    const source = typeof rawSource === 'string' ? rawSource.replace(currentFolderExpression, '.') : ''
    // Only modules with a path in this repository count.
    if (!block || !/^(?:\.|\$\{get_repo_root\(\)\})/.test(source)) return []
    const [line, lastLine] = [findLineIndex(lineStarts, index), findLineIndex(lineStarts, block.end)]
    // `fillItem` fills in the expressions that depend on the loop's item, such as `each.key`.
    return expandBlockInstances(block.body, () => scope).map(({ loopState, loopItem, fill: fillItem }) => {
      const inputs = Object.entries(block.body.attributes).map(([key, rawValue]): [string, Json] => {
        const value = fillItem(rawValue)
        const evaluated =
          typeof value === 'string' && !value.includes('\n') ? evaluateHcl(value, scope) : value
        // The empty set would collect the names of the variables used, which are not needed here.
        const resolved = resolveWholeValueReferences(evaluated, () => defaults)
        return [key, isObject(resolved) ? resolved : fillStrings(resolved)]
      })
      return {
        source,
        inputs: { ...Object.fromEntries(inputs), for_each: loopItem },
        loop: loopState,
        firstLine: line,
        lastLine,
      }
    })
  })
}
