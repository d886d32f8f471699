import { parseHclBody, blankHclBlockComments } from '../../import/terraform/hcl.ts'
import { wrapFileAsPseudoObject, listTerraformDefinitions } from '../../import/index.ts'
import { collectVariablesAndLocals } from '../../import/terraform/terraform-defaults.ts'
import { getFolderPath } from '../../core/text/basics.ts'
import { memoizePerObject } from '../../core/text/memoize-per-object.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import { findLineIndex, indexTextPositions } from '../../core/text/values/positions.ts'
import { getStringOrEmpty, type TracedMap } from '../trace/traced.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import {
  type TerraformVariableMap,
  traceTerraformBlock,
  unwrapTerraformExpression,
} from './trace-terraform-block.ts'

// Reads what the Terraform files of one folder define for all of its Helm releases: variables, Helm providers
// and `moved` blocks.

export interface TerraformFolder {
  readonly variables: TerraformVariableMap
  /** The Helm providers by the name that a resource uses: `helm` or `helm.staging`. */
  readonly providersByName: ReadonlyMap<string, TracedMap>
  /** The old addresses that `moved` blocks rename. */
  readonly movedAddresses: readonly string[]
}

const groupFilesByFolder = memoizePerObject((allFiles: readonly NamedFile[]) =>
  groupItems(allFiles, ({ name }) => getFolderPath(name)),
)

const readFolderCached = memoizePerObject(readFolder)

/** Reads the folder that contains `file`. For the same list `allFiles`, each folder is read only once. */
export function readTerraformFolder(file: NamedFile, allFiles: readonly NamedFile[]): TerraformFolder {
  const folderFiles = groupFilesByFolder(allFiles).get(getFolderPath(file.name)) ?? []
  return readFolderCached(folderFiles)
}

/** Matches the names of files without Terraform code, such as `prod.tfvars` or `values.yaml`. */
const dataFilePattern = /\.(?:tfvars|ya?ml|json|md)$/

const isCodeFile = ({ name }: NamedFile): boolean => !dataFilePattern.test(name)

/** Matches the opening `provider "helm" {` or `moved {`. */
const blockOpeningPattern = /^[ \t]*(?:provider[ \t]+"?helm"?|moved)[ \t]*\{/gm

function readFolder(files: readonly NamedFile[]): TerraformFolder {
  const variables = addValuesOfOptionalFiles(readVariablesAndLocals(files), files)
  const providersByName = new Map<string, TracedMap>()
  const movedAddresses: string[] = []
  for (const { name: fileName, text: fileText } of files.filter(isCodeFile)) {
    for (const match of blankHclBlockComments(fileText).matchAll(blockOpeningPattern)) {
      const [opening] = match
      const body = parseHclBody(fileText, match.index + opening.length)?.body
      if (!body) continue
      const lineIndex = findLineIndex(indexTextPositions(fileText).lineStarts, match.index)
      const block = traceTerraformBlock(body, { fileName, fileText, lineIndex, variables })
      if (opening.includes('moved')) {
        movedAddresses.push(unwrapTerraformExpression(getStringOrEmpty(block, ['from'])))
      } else {
        providersByName.set(getProviderName(block), block)
      }
    }
  }
  return { variables, providersByName, movedAddresses }
}

function getProviderName(provider: TracedMap): string {
  const alias = getStringOrEmpty(provider, ['alias'])
  return alias === '' ? 'helm' : `helm.${alias}`
}

/** Returns the variables and locals of a folder, with the values that Terraform uses without `-var-file`. */
function readVariablesAndLocals(files: readonly NamedFile[]): TerraformVariableMap {
  // `collectVariablesAndLocals` returns what one code file can use. All code files of a folder share their
  // variables and locals, so any of them will do.
  const codeFile = files.find(isCodeFile)
  // That function belongs to the importer, which passes files around as objects of the kind `File`.
  const fileObjects = files.map(({ name, text }) => wrapFileAsPseudoObject(name, text))
  return collectVariablesAndLocals(codeFile?.text ?? '', codeFile?.name, fileObjects)
}

/** Matches the variable files that Terraform always reads: `terraform.tfvars` and `*.auto.tfvars`. */
const automaticVariableFilePattern = /(?:\bterraform|\.auto)\.tfvars$/

/** Checks for a file such as `prod.tfvars`, which Terraform reads only if `-var-file` selects it. */
function isOptionalVariableFile({ name }: NamedFile): boolean {
  return name.endsWith('.tfvars') && !automaticVariableFilePattern.test(name)
}

/**
 * Combines each variable with the values that the optional variable files give it.
 *
 * We do not know which of these files the user selects, so we cannot know the real value. But the variables
 * serve only to detect changes between two versions of the folder. For that, it is enough that the combined
 * value changes whenever any of the files changes the variable.
 */
function addValuesOfOptionalFiles(
  variables: TerraformVariableMap,
  files: readonly NamedFile[],
): TerraformVariableMap {
  const combinedVariables = new Map(variables)
  for (const { text } of files.filter(isOptionalVariableFile)) {
    for (const { name, value } of listTerraformDefinitions(text)) {
      const valueSoFar = combinedVariables.get(name) ?? null
      combinedVariables.set(name, [valueSoFar, value])
    }
  }
  return combinedVariables
}
