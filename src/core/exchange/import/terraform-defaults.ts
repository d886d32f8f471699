import { type Json, type JsonObject } from '../../text/json.ts'
import { parseHclBody } from './hcl.ts'
import { listSiblingFiles } from './references.ts'

// Collects the values of Terraform variables and locals, from a file and its neighbours, and fills them into
// expressions.

/**
 * The variables and locals that have a fixed value, by the name with which expressions refer to them:
 * `var.chart`, `local.version`. If the type of `var.teams` is a set, there is also the key `set.var.teams`.
 */
export type TerraformValuesByName = ReadonlyMap<string, Json>

/** Matches `variable "name" {` or `locals {`. */
const declarationHeader = /^[ \t]*(?:variable[ \t]+"(?<variableName>[^"\n]+)"|locals)[ \t]*\{/gm
/** Matches a text that is only one reference, such as `${var.values}`. */
const soleReferencePattern = /^\$\{(?<name>(?:var|local)\.[\w-]+)\}$/

/** Reads the default values of variables, and the locals of a Terraform file. */
function readVariablesAndLocals(text: string): TerraformValuesByName {
  const valuesByName = new Map<string, Json>()
  for (const header of text.matchAll(declarationHeader)) {
    const bodyStart = header.index + header[0].length
    const attributes = parseHclBody(text, bodyStart)?.body.attributes ?? {}
    const variableName = header.groups?.['variableName']
    const isLocalsBlock = variableName === undefined
    if (isLocalsBlock) {
      for (const [key, value] of Object.entries(attributes)) valuesByName.set(`local.${key}`, value)
    } else if (attributes['default'] !== undefined) {
      valuesByName.set(`var.${variableName}`, attributes['default'])
    }
    if (attributes['type'] === '${set(string)}') valuesByName.set(`set.var.${variableName}`, true)
  }
  return valuesByName
}

/** Reads the values of variables in a `.tfvars` file. */
const readTfvars = (text: string): TerraformValuesByName =>
  new Map(
    // The parser reads the body of a block, so it needs a closing brace.
    Object.entries(parseHclBody(`${text}\n}`, 0)?.body.attributes ?? {}).map(([key, value]) => [
      `var.${key}`,
      value,
    ]),
  )

/** Each file is read once for all others in its folder. */
const cache = new WeakMap<JsonObject, TerraformValuesByName>()

/**
 * Returns the variables and locals of a Terraform text, from itself and the files next to it.
 * `terraform.tfvars` overrides defaults, and `*.auto.tfvars` override both in the order of their names. The
 * `inputs` of a module call override all. Source:
 * developer.hashicorp.com/terraform/language/values/variables.
 */
export function collectVariablesAndLocals(
  text: string,
  path: string | undefined,
  otherFiles: readonly JsonObject[],
  inputs: JsonObject = {},
): TerraformValuesByName {
  const siblings = path === undefined ? [] : listSiblingFiles(otherFiles, path)
  const readSiblings = (
    namePattern: RegExp,
    reader: typeof readVariablesAndLocals,
  ): readonly TerraformValuesByName[] =>
    siblings
      .filter((file) => namePattern.test(file.name))
      .toSorted((a, b) => (a.name < b.name ? -1 : 1))
      .map((file) => {
        const variables = cache.get(file.object) ?? reader(file.text)
        cache.set(file.object, variables)
        return variables
      })
  const sources = [
    ...readSiblings(/\.tf$/, readVariablesAndLocals),
    readVariablesAndLocals(text),
    ...readSiblings(/(?:^|\/)terraform\.tfvars$/, readTfvars),
    ...readSiblings(/\.auto\.tfvars$/, readTfvars),
    new Map(Object.entries(inputs).map(([key, value]) => [`var.${key}`, value])),
  ]
  return new Map(sources.flatMap((source) => [...source]))
}

/**
 * Reads the `.tfvars` file next to a file, whatever its name. The result is empty unless there is exactly
 * one.
 */
export function readSoleTfvarsFile(path: string, otherFiles: readonly JsonObject[]): TerraformValuesByName {
  const [file, other] = listSiblingFiles(otherFiles, path).filter(({ name }) => name.endsWith('.tfvars'))
  return file && !other ? readTfvars(file.text) : new Map()
}

/**
 * Replaces a reference that stands for a whole value, or for a whole item of a list: `values = var.values` or
 * `values = [local.base]`. References deeper inside stay placeholders, so that writing the values back to the
 * file keeps them.
 * @param usedNames receives the names of the variables that were filled in
 */
export function resolveWholeValueReferences(
  expression: Json,
  getKnownValues: () => TerraformValuesByName,
  usedNames = new Set<string>(),
): Json {
  const resolve = (value: Json): Json => {
    const name = typeof value === 'string' ? soleReferencePattern.exec(value)?.groups?.['name'] : undefined
    if (name === undefined) return value
    const knownValue = getKnownValues().get(name) ?? null
    // An empty default only makes the variable optional. Numbers and booleans have no keys, so they count as
    // empty.
    if (knownValue === null || Object.keys(knownValue).length === 0) return value
    usedNames.add(name)
    return knownValue
  }
  const resolvedValue = resolve(expression)
  return Array.isArray(resolvedValue) ? (resolvedValue as readonly Json[]).map(resolve) : resolvedValue
}

/** A local may refer to a variable or to another local. Longer chains than this stay unresolved. */
const maxSubstitutionRounds = 3

/**
 * Fills the known variables into a text, and returns it with their names. Maps and lists are not filled in.
 */
export function fillTerraformVariables(
  text: string,
  defaults: TerraformValuesByName,
): { readonly text: string; readonly names: readonly string[] } {
  const names: string[] = []
  let filled = text
  for (let round = 0; round < maxSubstitutionRounds; round++)
    filled = filled.replaceAll(/\$\{((?:var|local)\.[\w-]+)\}/g, (match, name: string) => {
      const value = defaults.get(name) ?? null
      if (value === null || typeof value === 'object') return match
      names.push(name)
      return String(value)
    })
  return { text: filled, names }
}
