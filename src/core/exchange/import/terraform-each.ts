import type { Json, JsonObject } from '../../text/json.ts'
import type { TerraformLoopState } from './found-release.ts'
import { evaluateHcl, type HclScope, extendHclScope } from './hcl-evaluate.ts'
import { listHclEntries, toHclSet, type HclValue } from './hcl-functions.ts'
import { readSoleTfvarsFile, type TerraformValuesByName } from './terraform-defaults.ts'

// Expands a Terraform block with `for_each` or `count` into its instances.

/** Limits the work, because each instance is read in full. */
const maxInstances = 200
/** The budget for evaluating expressions, in characters. */
const maxWork = 5_000_000
/** Limits chains of locals that refer to each other. */
const maxDepth = 10

interface BlockInstance {
  readonly loopState: TerraformLoopState
  /** The item of this instance, or the loop's expression if its items are unknown. */
  readonly loopItem: Json
  /** Fills in the expressions that depend on the item. */
  readonly fill: (value: Json) => Json
}

const isEmpty = (value: HclValue): boolean =>
  value === undefined || (typeof value === 'object' && Object.keys(value ?? {}).length === 0)

/**
 * Creates the scope that resolves the variables and locals of a file. A variable without a default, or with
 * an empty one, would install nothing, so it is taken from the folder's only `.tfvars` file.
 */
export function createTerraformScope(
  defaults: TerraformValuesByName,
  path: string,
  otherFiles: readonly JsonObject[],
): HclScope {
  const tfvarsValues = readSoleTfvarsFile(path, otherFiles)
  const cache = new Map<string, HclValue>()
  let depth = 0
  const scope: HclScope = {
    budget: { left: maxWork },
    lookUp(name) {
      if (cache.has(name) || depth === maxDepth) return cache.get(name)
      // A local that refers to itself stays unknown.
      cache.set(name, undefined)
      const rawValue =
        (isEmpty(defaults.get(name)) ? tfvarsValues.get(name) : undefined) ?? defaults.get(name)
      depth++
      const value =
        rawValue !== undefined && name.startsWith('local.') ? evaluateHcl(rawValue, scope) : rawValue
      depth--
      // `set.var.teams` marks that the variable `var.teams` has the type of a set.
      cache.set(name, defaults.has(`set.${name}`) ? (toHclSet(value) ?? value) : value)
      return cache.get(name)
    },
  }
  return scope
}

/**
 * Returns the instances of a block. If there are none or they are unknown, it returns the block itself once,
 * so that it is still checked.
 */
export function expandBlockInstances(
  body: { readonly attributes: JsonObject },
  getScope: () => HclScope,
): readonly BlockInstance[] {
  const { for_each: each, count } = body.attributes
  const loopExpression = each ?? count ?? null
  const singleInstance = (loop: TerraformLoopState): readonly BlockInstance[] => [
    { loopState: loop, loopItem: loop === 'unknown' ? loopExpression : null, fill: (value) => value },
  ]
  if (loopExpression === null) return singleInstance('none')
  const scope = getScope()
  const value = evaluateHcl(loopExpression, scope)
  const items = each === undefined ? listCountItems(value) : listForEachItems(value)
  if (!items || items.length > maxInstances) return singleInstance('unknown')
  if (items.length === 0) return singleInstance('empty')
  // `count = 1` is only a switch, unless the block uses the index.
  if (value === 1 && !JSON.stringify(body).includes('count.index')) return singleInstance('none')
  return items.map((item) => ({
    loopState: 'item',
    loopItem: item,
    fill: (expression) => evaluateHcl(expression, extendHclScope(scope, item), /\b(?:each|count)\./),
  }))
}

const listCountItems = (count: Json): readonly JsonObject[] | undefined =>
  typeof count === 'number' && Number.isInteger(count) && count >= 0 && count <= maxInstances
    ? Array.from({ length: count }, (_, index) => ({ count: { index } }))
    : undefined

const listForEachItems = (collection: Json): readonly JsonObject[] | undefined =>
  listHclEntries(Array.isArray(collection) ? toHclSet(collection) : collection)?.map(([key, value]) => ({
    each: { key, value },
  }))
