import { type Json, type JsonObject } from '../../core/text/json.ts'
import { parseHclBody } from './hcl.ts'
import { listSiblingFiles } from '../objects/references.ts'

// Collects the values of Terraform variables and locals, from a file and its neighbours, and fills them into
// expressions.

/**
 * The variables and locals that have a fixed value, by the name with which expressions refer to them:
 * `var.chart`, `local.version`.
 */
export type TerraformValuesByName = ReadonlyMap<string, Json>

/** An imported file in the shape of a Kubernetes object of the kind `File`, which has its name and text. */
type FileObject = JsonObject

/** Matches `variable "name" {` or `locals {`. */
const declarationHeaderPattern = /^[ \t]*(?:variable[ \t]+"(?<variableName>[^"\n]+)"|locals)[ \t]*\{/gm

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
    // JSON cannot tell a set from a list. So a set such as `var.teams` gets the extra entry `set.var.teams`,
    // from which `terraform-scope.ts` learns its type.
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
 * @param inputs the arguments with which the module is called
 */
export function collectVariablesAndLocals(
  text: string,
  filePath: string | undefined,
  otherFiles: readonly FileObject[],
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

/** Caches what was read from each file, because every other file in its folder needs that too. */
const cacheByFileObject = new WeakMap<FileObject, TerraformValuesByName>()

interface SiblingFile {
  readonly name: string
  readonly text: string
  /** The object from which the name and text were taken. */
  readonly object: FileObject
}

/** Reads the values of each file whose name matches, in the order of the names. */
function readMatchingFiles(
  files: readonly SiblingFile[],
  namePattern: RegExp,
  readValues: (fileText: string) => TerraformValuesByName,
): readonly TerraformValuesByName[] {
  return files
    .filter((file) => namePattern.test(file.name))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map((file) => {
      const fileValues = cacheByFileObject.get(file.object) ?? readValues(file.text)
      cacheByFileObject.set(file.object, fileValues)
      return fileValues
    })
}

/**
 * Reads the `.tfvars` file next to a file, whatever its name. The result is empty unless there is exactly
 * one.
 */
export function readSoleTfvarsFile(
  filePath: string,
  otherFiles: readonly FileObject[],
): TerraformValuesByName {
  const tfvarsFiles = listSiblingFiles(otherFiles, filePath).filter(({ name }) => name.endsWith('.tfvars'))
  const soleFile = tfvarsFiles.length === 1 ? tfvarsFiles[0] : undefined
  return soleFile ? readTfvars(soleFile.text) : new Map()
}

/** Matches a text that is only one reference, such as `${var.config}`. */
const soleReferencePattern = /^\$\{(?<name>(?:var|local)\.[\w-]+)\}$/

/**
 * Replaces the references at the top of an expression that supplies the configuration of a chart. The
 * expression may be one reference, such as `var.config`, or a list of references, such as
 * `[local.base, var.extra]`.
 *
 * A reference deeper inside, as in `{ replicas = var.count }`, stays. That reference then survives when the
 * configuration is written back to the file.
 * @param replacedNames a set to which this function adds the name of each reference that it replaces
 */
export function resolveTopLevelReferences(
  expression: Json,
  getVariablesAndLocals: () => TerraformValuesByName,
  replacedNames = new Set<string>(),
): Json {
  function replaceIfReference(item: Json): Json {
    const name = typeof item === 'string' ? soleReferencePattern.exec(item)?.groups?.['name'] : undefined
    if (name === undefined) return item
    const content = getVariablesAndLocals().get(name) ?? null
    if (!canHoldChartConfiguration(content)) return item
    replacedNames.add(name)
    return content
  }

  const result = replaceIfReference(expression)
  // If the result is a list, each of its items may be a reference too.
  return Array.isArray(result) ? (result as readonly Json[]).map(replaceIfReference) : result
}

/**
 * Accepts a text, a list or a map, unless it is empty. An empty default such as `""` merely makes a variable
 * optional.
 */
function canHoldChartConfiguration(content: Json): boolean {
  if (typeof content === 'string') return content !== ''
  const isListOrMap = typeof content === 'object' && content !== null
  return isListOrMap && Object.keys(content).length > 0
}

/** Matches each reference such as `${var.chart}` or `${local.version}` in a text. */
const referencePattern = /\$\{(?<name>(?:var|local)\.[\w-]+)\}/g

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
