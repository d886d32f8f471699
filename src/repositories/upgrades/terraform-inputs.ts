import {
  wrapFileAsPseudoObject,
  findModuleCalls,
  readSoleTfvarsFile,
  collectVariablesAndLocals,
} from '../../core/exchange/import/index.ts'
import type { Json } from '../../core/index.ts'
import { getBaseName, getFolderPath } from '../../core/text/basics.ts'
import { toNormalizedPath } from '../evaluate/index.ts'
import type { NamedFile } from './identify.ts'
import { isScriptOrModuleFile } from './installer-files.ts'
import type { InstallerDetails } from '../../core/config.ts'

// Decides whether we know all inputs of a Terraform module, so that a plan can offer a complete
// `terraform apply`.
// Source: developer.hashicorp.com/terraform/language/values/variables.

const variableFile = /\.tfvars(?:\.json)?$/
const automaticVariableFile = /(?:(?:^|\/)terraform|\.auto)\.tfvars$/

/** Signs that a script or workflow gives Terraform more than the files of the module. */
const otherInputPattern =
  /\bTF_(?:VAR_|WORKSPACE|CLI_ARGS)|\s--?var[\s=]|\bworkspace select\b|\b(?:tofu|terragrunt)\b/

const isEmpty = (value: Json | undefined): boolean =>
  value === undefined || value === '' || (typeof value === 'object' && Object.keys(value ?? {}).length === 0)

/**
 * Returns the inputs of `terraform apply` in the folder of a file, or an empty object unless all are known. A
 * missing input can be fatal: without the file that fills a map of tenants, Terraform plans to destroy all of
 * them.
 */
export function findTerraformInputs(
  fileName: string,
  files: readonly NamedFile[],
): Pick<InstallerDetails, 'areInputsKnown' | 'variableFile'> {
  const folder = getFolderPath(fileName)
  const moduleFiles = files.filter(({ name }) => getFolderPath(name) === folder)
  const codeTexts = moduleFiles.filter(({ name }) => name.endsWith('.tf')).map(({ text }) => text)
  if (!fileName.endsWith('.tf') || codeTexts.length === 0 || isRunByOthers(folder, files)) return {}
  if (codeTexts.some((text) => text.includes('terraform.workspace'))) return {}
  const fileObjects = moduleFiles.map(({ name, text }) => wrapFileAsPseudoObject(name, text))
  const releaseFileText = moduleFiles.find(({ name }) => name === fileName)?.text ?? ''
  const defaults = collectVariablesAndLocals(releaseFileText, fileName, fileObjects)
  // If the folder has only one `.tfvars` file, we take those variables from it that have no other value.
  const variablesFromFile = readSoleTfvarsFile(fileName, fileObjects)
  const optionalFiles = findOptionalFiles(folder, files)
  if (optionalFiles.length > 0) {
    // A file for `-var-file` is only certain if it is the one that we have read, and overrides no default.
    const isRead = optionalFiles.length === 1 && variablesFromFile.size > 0
    if (!isRead || [...variablesFromFile.keys()].some((name) => !isEmpty(defaults.get(name)))) return {}
  }
  const usedVariables = codeTexts.flatMap((text) => text.match(/\bvar\.[\w-]+/g) ?? [])
  if (usedVariables.some((name) => isEmpty(defaults.get(name)) && !variablesFromFile.has(name))) return {}
  return {
    areInputsKnown: true,
    ...(optionalFiles[0] && { variableFile: getBaseName(optionalFiles[0].name) }),
  }
}

/**
 * Lists the files with variables that need `-var-file`: those in the module, and those in folders without
 * Terraform code.
 */
function findOptionalFiles(folder: string, files: readonly NamedFile[]): readonly NamedFile[] {
  const modules = new Set(
    files.filter(({ name }) => name.endsWith('.tf')).map(({ name }) => getFolderPath(name)),
  )
  return files.filter(({ name }) => {
    if (!variableFile.test(name)) return false
    return getFolderPath(name) === folder
      ? !automaticVariableFile.test(name)
      : !modules.has(getFolderPath(name))
  })
}

/**
 * Checks whether another module or Terragrunt calls the module in a folder, or a script passes inputs to
 * Terraform.
 */
const isRunByOthers = (folder: string, files: readonly NamedFile[]): boolean =>
  files.some(({ name, text }) => {
    if (getBaseName(name) === 'terragrunt.hcl') return true
    if (!name.endsWith('.tf')) return isScriptOrModuleFile(name, text) && otherInputPattern.test(text)
    return findModuleCalls(text, name, []).some(
      ({ source }) => toNormalizedPath(getFolderPath(name), source) === toNormalizedPath(folder),
    )
  })
