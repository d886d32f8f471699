import type { JsonObject } from '../../core/text/json.ts'
import { evaluateHcl, type HclScope } from './hcl-evaluate.ts'
import { toHclSet, type HclValueOrUnknown } from './hcl-functions.ts'
import { readSoleTfvarsFile, type TerraformValuesByName } from './terraform-defaults.ts'

// Provides the values of `var.…` and `local.…` to the evaluation of Terraform expressions, such as a
// `for_each`.

/** Limits the work: the evaluated expressions and their results may have this many characters in total. */
const maxEvaluatedCharacters = 5_000_000
/** Limits chains of locals that refer to each other. */
const maxLocalChainLength = 10

/**
 * Creates the scope that looks up the variables and locals of a file. Each name is evaluated once, when it is
 * first used. An unknown value is undefined.
 */
export function createTerraformScope(
  variablesAndLocals: TerraformValuesByName,
  filePath: string,
  otherFiles: readonly JsonObject[],
): HclScope {
  const tfvarsValues = readSoleTfvarsFile(filePath, otherFiles)
  const cachedValuesByName = new Map<string, HclValueOrUnknown>()
  let chainLength = 0
  const scope: HclScope = { budget: { remainingCharacters: maxEvaluatedCharacters }, lookUp }
  return scope

  function lookUp(name: string): HclValueOrUnknown {
    if (cachedValuesByName.has(name)) return cachedValuesByName.get(name)
    if (chainLength === maxLocalChainLength) return undefined
    // The name counts as unknown while it is evaluated, so a local that refers to itself stays unknown.
    cachedValuesByName.set(name, undefined)
    chainLength++
    const value = evaluateName(name)
    chainLength--
    cachedValuesByName.set(name, value)
    return value
  }

  function evaluateName(name: string): HclValueOrUnknown {
    const writtenValue = findWrittenValue(name, variablesAndLocals, tfvarsValues)
    const isDefinedLocal = writtenValue !== undefined && name.startsWith('local.')
    const value = isDefinedLocal ? evaluateHcl(writtenValue, scope) : writtenValue
    // `variablesAndLocals` also records types: it has the extra key `set.var.teams` if `var.teams` is a set.
    const hasSetType = variablesAndLocals.has(`set.${name}`)
    return hasSetType ? (toHclSet(value) ?? value) : value
  }
}

/**
 * Returns the value of a variable or local before evaluation. If a variable has no default or an empty one,
 * its value is taken from the folder's `.tfvars` file, if there is exactly one. Otherwise, a `for_each` over
 * that variable would yield no release.
 */
function findWrittenValue(
  name: string,
  variablesAndLocals: TerraformValuesByName,
  tfvarsValues: TerraformValuesByName,
): HclValueOrUnknown {
  const declaredValue = variablesAndLocals.get(name)
  if (!isMissingOrEmpty(declaredValue)) return declaredValue
  return tfvarsValues.get(name) ?? declaredValue
}

function isMissingOrEmpty(value: HclValueOrUnknown): boolean {
  if (value === undefined || value === null) return true
  return typeof value === 'object' && Object.keys(value).length === 0
}
