import {
  wrapFileAsPseudoObject,
  findModuleCalls,
  readSoleTfvarsFile,
  collectVariablesAndLocals,
} from '../../import/index.ts'
import type { Json, InstallerDetails } from '../../core/index.ts'
import { getBaseName, getFolderPath } from '../../core/text/basics.ts'
import { toNormalizedPath } from '../trace/index.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import { isScriptOrTerraformFile } from '../trace/installers/installer-files.ts'

// Decides whether we know all inputs of a Terraform module, so that a plan can offer a complete
// `terraform apply`.
// Source: developer.hashicorp.com/terraform/language/values/variables.

/** Matches `prod.tfvars` and `prod.tfvars.json`. */
const varFilePattern = /\.tfvars(?:\.json)?$/
/**
 * Matches `terraform.tfvars` and `prod.auto.tfvars`, which Terraform reads without `-var-file`. We do not
 * read their JSON forms.
 */
const automaticVarFilePattern = /(?:(?:^|\/)terraform|\.auto)\.tfvars$/
/** Matches `var.team_name`. */
const variableReferencePattern = /\bvar\.[\w-]+/g

/** Signs that a script or workflow gives Terraform more than the files of the module. */
const outsideInputPatterns = [
  /\bTF_(?:VAR_|WORKSPACE|CLI_ARGS)/, // An environment variable, such as `TF_VAR_size`.
  /\s--?var[\s=]/, // The option `-var`.
  /\bworkspace select\b/,
  /\b(?:tofu|terragrunt)\b/,
]

/** The values of a module's variables. The keys are the names as the code writes them, such as `var.size`. */
interface ModuleVariables {
  /** The values that need no `-var-file`. */
  readonly defaults: ReadonlyMap<string, Json>
  /**
   * The values in the `.tfvars` file of the module's own folder. Empty unless that folder has exactly one
   * such file.
   */
  readonly valuesFromFile: ReadonlyMap<string, Json>
}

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
  const codeTexts = moduleFiles.filter(({ name }) => isCodeFile(name)).map(({ text }) => text)
  const isModule = isCodeFile(fileName) && codeTexts.length > 0
  if (!isModule || mayGetOutsideInputs(folder, files)) return {}
  const dependsOnWorkspace = codeTexts.some((text) => text.includes('terraform.workspace'))
  if (dependsOnWorkspace) return {}

  const variables = readModuleVariables(fileName, moduleFiles)
  const explicitVarFiles = listExplicitVarFiles(folder, files)
  const areInputsKnown =
    isVarFileCertain(explicitVarFiles, variables) && hasAllUsedVariables(codeTexts, variables)
  if (!areInputsKnown) return {}
  const [varFile] = explicitVarFiles
  return varFile ? { areInputsKnown, variableFile: getBaseName(varFile.name) } : { areInputsKnown }
}

/**
 * Checks whether the repository uses Terragrunt anywhere, a script passes inputs to Terraform, or another
 * module calls the one in this folder.
 */
function mayGetOutsideInputs(folder: string, files: readonly NamedFile[]): boolean {
  return files.some((file) => {
    const { name, text } = file
    if (getBaseName(name) === 'terragrunt.hcl') return true
    if (isCodeFile(name)) return callsModule(file, folder)
    return isScriptOrTerraformFile(name, text) && outsideInputPatterns.some((pattern) => pattern.test(text))
  })
}

function callsModule({ name, text }: NamedFile, moduleFolder: string): boolean {
  const moduleCalls = findModuleCalls(text, name)
  return moduleCalls.some(
    ({ source }) => toNormalizedPath(getFolderPath(name), source) === toNormalizedPath(moduleFolder),
  )
}

function readModuleVariables(fileName: string, moduleFiles: readonly NamedFile[]): ModuleVariables {
  // The importer looks up other files among Kubernetes objects, so each file is wrapped in an object of the
  // kind `File`.
  const fileObjects = moduleFiles.map(({ name, text }) => wrapFileAsPseudoObject(name, text))
  const fileText = moduleFiles.find(({ name }) => name === fileName)?.text ?? ''
  return {
    defaults: collectVariablesAndLocals(fileText, fileName, fileObjects),
    valuesFromFile: readSoleTfvarsFile(fileName, fileObjects),
  }
}

/**
 * Lists the files with variables that need `-var-file`: those in the module, and those in folders without
 * Terraform code, such as `envs/prod.tfvars`, which could belong to any module.
 */
function listExplicitVarFiles(moduleFolder: string, files: readonly NamedFile[]): readonly NamedFile[] {
  const foldersWithCode = new Set(
    files.filter(({ name }) => isCodeFile(name)).map(({ name }) => getFolderPath(name)),
  )
  return files.filter(({ name }) => {
    if (!varFilePattern.test(name)) return false
    const folder = getFolderPath(name)
    if (folder === moduleFolder) return !automaticVarFilePattern.test(name)
    return !foldersWithCode.has(folder)
  })
}

/** Checks whether we know what to pass as `-var-file`: either nothing, or one particular file. */
function isVarFileCertain(
  explicitVarFiles: readonly NamedFile[],
  { defaults, valuesFromFile }: ModuleVariables,
): boolean {
  if (explicitVarFiles.length === 0) return true
  // Among several files, we cannot choose.
  if (explicitVarFiles.length > 1) return false
  // We read a `.tfvars` file only in the module's own folder. So there are no values for `envs/prod.tfvars`,
  // for example.
  const hasReadValues = valuesFromFile.size > 0
  if (!hasReadValues) return false
  // If the file overrides a default, the module has different results with and without it, and we cannot tell
  // which the user applies.
  const overridesDefault = [...valuesFromFile.keys()].some((name) => hasContent(defaults.get(name)))
  return !overridesDefault
}

function hasAllUsedVariables(
  codeTexts: readonly string[],
  { defaults, valuesFromFile }: ModuleVariables,
): boolean {
  const usedNames = codeTexts.flatMap((text) => text.match(variableReferencePattern) ?? [])
  // An empty default, such as `{}` for a map of tenants, may only stand in for an input that we have not
  // seen.
  return usedNames.every((name) => hasContent(defaults.get(name)) || valuesFromFile.has(name))
}

function isCodeFile(fileName: string): boolean {
  return fileName.endsWith('.tf')
}

/** Checks whether a value is set, and is not an empty string, list or map. */
function hasContent(value: Json | undefined): boolean {
  if (value === undefined || value === null || value === '') return false
  return typeof value !== 'object' || Object.keys(value).length > 0
}
