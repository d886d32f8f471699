import type { Json, JsonObject } from '../../core/text/json.ts'
import type { TerraformLoopState } from '../found-release.ts'
import { evaluateHcl, type HclScope, extendHclScope } from './hcl-evaluate.ts'
import { listHclEntries, toHclSet } from './hcl-functions.ts'
import type { HclBody } from './hcl.ts'

// Expands a Terraform block with `for_each` or `count` into its instances.

export interface BlockInstance {
  /**
   * - `item`: the instance is one iteration of a loop.
   * - `none`: the block has no loop.
   * - `empty`: the loop has no items.
   * - `unknown`: the items of the loop are unknown.
   * - `too-long`: the loop has too many items.
   */
  readonly loopState: TerraformLoopState
  /**
   * For `item`, this is `{ each: { key, value } }` or `{ count: { index } }`. For `unknown` and `too-long`,
   * it is the expression of the loop. Otherwise it is null.
   */
  readonly loopItem: Json
  /** Evaluates the expressions in a value that depend on the item, such as `${each.key}`. */
  readonly resolveItemExpressions: (value: Json) => Json
}

/** Limits the work, because each instance is read in full. */
export const maxLoopInstances = 200

/** Matches an expression that depends on the item, such as `each.key` or `count.index`. */
const itemReferencePattern = /\b(?:each|count)\./

/**
 * Returns the instances of a block. If there are none or they are unknown, it returns the block itself once,
 * so that it is still checked.
 */
export function expandBlockInstances(body: HclBody, getScope: () => HclScope): readonly BlockInstance[] {
  const { for_each: forEachExpression, count: countExpression } = body.attributes
  const loopExpression = forEachExpression ?? countExpression ?? null
  if (loopExpression === null) return [createSoleInstance('none')]

  const scope = getScope()
  const collectionOrCount = evaluateHcl(loopExpression, scope)
  const items =
    forEachExpression === undefined ? listCountItems(collectionOrCount) : listForEachItems(collectionOrCount)
  if (!items) return [createSoleInstance('unknown', loopExpression)]
  if (items.length > maxLoopInstances) return [createSoleInstance('too-long', loopExpression)]
  if (items.length === 0) return [createSoleInstance('empty')]
  // `count = 1` only switches a block on, unless the block uses the index.
  if (collectionOrCount === 1 && !usesCountIndex(body)) return [createSoleInstance('none')]

  return items.map((item) => ({
    loopState: 'item',
    loopItem: item,
    // The pattern selects the expressions to evaluate. All others stay as they are.
    resolveItemExpressions: (value) => evaluateHcl(value, extendHclScope(scope, item), itemReferencePattern),
  }))
}

function createSoleInstance(
  loopState: TerraformLoopState,
  unknownLoopExpression: Json = null,
): BlockInstance {
  return { loopState, loopItem: unknownLoopExpression, resolveItemExpressions: (value) => value }
}

/** Checks whether `count.index` occurs in any argument or nested block. */
function usesCountIndex(body: HclBody): boolean {
  return JSON.stringify(body).includes('count.index')
}

/** Returns undefined unless the count is a whole number. The list ends one item beyond the limit. */
function listCountItems(count: Json): readonly JsonObject[] | undefined {
  const isValidCount = typeof count === 'number' && Number.isInteger(count) && count >= 0
  if (!isValidCount) return undefined
  return Array.from({ length: Math.min(count, maxLoopInstances + 1) }, (_, index) => ({ count: { index } }))
}

/** A list is read as a set. Returns undefined if the entries are unknown. */
function listForEachItems(collection: Json): readonly JsonObject[] | undefined {
  const mapOrSet = Array.isArray(collection) ? toHclSet(collection) : collection
  return listHclEntries(mapOrSet)?.map(([key, value]) => ({ each: { key, value } }))
}
