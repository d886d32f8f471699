import { type Json, type JsonObject } from '../../text/json.ts'
import { parseHclBody } from './hcl.ts'
import { listSiblingFiles } from './references.ts'

// Collects the values of Terraform variables and locals, from a file and its neighbours, and fills them into
// expressions.

/**
 * The variables and locals that have a fixed value, by the name with which expressions refer to them:
 * `var.chart`, `local.version`.
 *
 * JSON cannot tell a set from a list. So a variable that is declared as a set, such as `var.teams`, gets a
 * second entry as a marker: `set.var.teams`, with the value true.
 */
export type TerraformValuesByName = ReadonlyMap<string, Json>

/** Matches `variable "name" {` or `locals {`. */
const declarationHeaderPattern = /^[ \t]*(?:variable[ \t]+"(?<variableName>[^"\n]+)"|locals)[ \t]*\{/gm
/** Matches each reference such as `${var.chart}` or `${local.version}` in a text. */
const referencePattern = /\$\{(?<name>(?:var|local)\.[\w-]+)\}/g
/** Matches a text that is only one reference, such as `${var.values}`. */
const soleReferencePattern = /^\$\{(?<name>(?:var|local)\.[\w-]+)\}$/

/** Reads the default values of variables, and the locals of a Terraform file. */
function readVariablesAndLocals(text: string): TerraformValuesByName {
  const valuesByName = new Map<string, Json>()
  for (const header of text.matchAll(declarationHeaderPattern)) {
    const bodyStart = header.index + header[0].length
    const attributes = parseHclBody(text, bodyStart)?.body.attributes ?? {}
    const variableName = header.groups?.['variableName']
    const isLocalsBlock = variableName === undefined
    if (isLocalsBlock) {
      for (const [key, value] of Object.entries(attributes)) valuesByName.set(`local.${key}`, value)
    } else if (attributes['default'] !== undefined) {
      valuesByName.set(`var.${variableName}`, attributes['default'])
    }
    // The parser returns an expression such as `set(string)` as a text in `${…}`.
    const hasSetType = attributes['type'] === '${set(string)}'
    if (hasSetType) valuesByName.set(`set.var.${variableName}`, true)
  }
  return valuesByName
}

/** Reads the values of variables in a `.tfvars` file. */
function readTfvars(text: string): TerraformValuesByName {
  // The parser reads the body of a block, so it needs a closing brace.
  const attributes = parseHclBody(`${text}\n}`, 0)?.body.attributes ?? {}
  return toVariableValues(attributes)
}

/** Turns `{ chart: 'x' }` into a map with the key `var.chart`. */
function toVariableValues(attributes: JsonObject): TerraformValuesByName {
  return new Map(Object.entries(attributes).map(([key, value]) => [`var.${key}`, value]))
}

/**
 * Returns the variables and locals that a Terraform file can use. They come from the file itself and from the
 * files in the same folder. Source of the priorities:
 * developer.hashicorp.com/terraform/language/values/variables.
 * @param otherFiles the other imported files; each is an object that has the name and text of the file
 * @param inputs the arguments with which the module is called
 */
export function collectVariablesAndLocals(
  text: string,
  filePath: string | undefined,
  otherFiles: readonly JsonObject[],
  inputs: JsonObject = {},
): TerraformValuesByName {
  const siblings = filePath === undefined ? [] : listSiblingFiles(otherFiles, filePath)
  const sourcesByRisingPriority = [
    ...readMatchingFiles(siblings, /\.tf$/, readVariablesAndLocals),
    readVariablesAndLocals(text),
    ...readMatchingFiles(siblings, /(?:^|\/)terraform\.tfvars$/, readTfvars),
    ...readMatchingFiles(siblings, /\.auto\.tfvars$/, readTfvars),
    toVariableValues(inputs),
  ]
  return new Map(sourcesByRisingPriority.flatMap((source) => [...source]))
}

/**
 * Caches the values of each file, because every other file in its folder needs them. The key is the file's
 * object from `otherFiles`.
 */
const valuesByFileObject = new WeakMap<JsonObject, TerraformValuesByName>()

/** Reads the values of each file whose name matches, in the order of the names. */
function readMatchingFiles(
  files: ReturnType<typeof listSiblingFiles>,
  namePattern: RegExp,
  readValues: (fileText: string) => TerraformValuesByName,
): readonly TerraformValuesByName[] {
  return files
    .filter((file) => namePattern.test(file.name))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map((file) => {
      const fileValues = valuesByFileObject.get(file.object) ?? readValues(file.text)
      valuesByFileObject.set(file.object, fileValues)
      return fileValues
    })
}

/**
 * Reads the `.tfvars` file next to a file, whatever its name. The result is empty unless there is exactly
 * one.
 */
export function readSoleTfvarsFile(
  filePath: string,
  otherFiles: readonly JsonObject[],
): TerraformValuesByName {
  const tfvarsFiles = listSiblingFiles(otherFiles, filePath).filter(({ name }) => name.endsWith('.tfvars'))
  const soleFile = tfvarsFiles.length === 1 ? tfvarsFiles[0] : undefined
  return soleFile ? readTfvars(soleFile.text) : new Map()
}

/**
 * Fills in an expression that gives the Helm values, if it is one reference or a list of references:
 * `values = var.values` or `values = [local.base]`. References deeper inside stay placeholders, so that
 * writing the values back to the file keeps them.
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
    if (!canHoldHelmValues(knownValue)) return value
    usedNames.add(name)
    return knownValue
  }
  const resolvedValue = resolve(expression)
  // If the result is a list, each of its items may be a reference too.
  return Array.isArray(resolvedValue) ? (resolvedValue as readonly Json[]).map(resolve) : resolvedValue
}

/**
 * Only a text, a list or a map can hold Helm values. An empty one, such as the default `""`, merely makes a
 * variable optional.
 */
function canHoldHelmValues(value: Json): boolean {
  if (typeof value === 'string') return value !== ''
  const isListOrMap = typeof value === 'object' && value !== null
  return isListOrMap && Object.keys(value).length > 0
}

/** A local may refer to a variable or to another local. Longer chains than this stay unresolved. */
const maxSubstitutionRounds = 3

/**
 * Fills the known variables into a text, and returns it with their names. Maps and lists are not filled in.
 */
export function fillTerraformVariables(
  text: string,
  knownValues: TerraformValuesByName,
): { readonly text: string; readonly names: readonly string[] } {
  const names: string[] = []
  let filledText = text
  for (let round = 0; round < maxSubstitutionRounds; round++) {
    filledText = filledText.replaceAll(referencePattern, (reference, name: string) => {
      const value = knownValues.get(name) ?? null
      if (value === null || typeof value === 'object') return reference
      names.push(name)
      return String(value)
    })
  }
  return { text: filledText, names }
}
