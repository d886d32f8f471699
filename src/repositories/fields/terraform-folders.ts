import { parseHclBody, blankHclBlockComments } from '../../core/exchange/import/hcl.ts'
import { wrapFileAsPseudoObject, listTerraformDefinitions } from '../../core/exchange/import/index.ts'
import { collectVariablesAndLocals } from '../../core/exchange/import/terraform-defaults.ts'
import { getFolderPath } from '../../core/text/basics.ts'
import { memoizePerObject } from '../../core/text/memoize-per-object.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import { findLineIndex, indexTextPositions } from '../../core/text/values/positions.ts'
import { memoize } from '../evaluate/memoize.ts'
import { getStringOrEmpty, type TracedMap } from '../evaluate/traced.ts'
import type { NamedFile } from '../upgrades/identify.ts'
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

/** Matches the names of files without Terraform code, such as `prod.tfvars` or `values.yaml`. */
const dataFilePattern = /\.(?:tfvars|ya?ml|json|md)$/

/**
 * Matches the variable files that Terraform reads without `-var-file`: `terraform.tfvars` and
 * `*.auto.tfvars`.
 */
const automaticVariableFilePattern = /(?:\bterraform|\.auto)\.tfvars$/

/** Matches the opening `provider "helm" {` or `moved {`. */
const blockOpeningPattern = /^[ \t]*(?:provider[ \t]+"?helm"?|moved)[ \t]*\{/gm

/** Each list of files gets one reader, which reads each folder only once. */
const getFolderReader = memoizePerObject((allFiles: readonly NamedFile[]) => {
  const filesByFolder = groupItems(allFiles, ({ name }) => getFolderPath(name))
  return memoize((folderPath) => readFolder(filesByFolder.get(folderPath) ?? []))
})

/** Reads the folder that contains `file`. The result is cached. */
export function readTerraformFolder(file: NamedFile, allFiles: readonly NamedFile[]): TerraformFolder {
  const readCachedFolder = getFolderReader(allFiles)
  return readCachedFolder(getFolderPath(file.name))
}

function readFolder(files: readonly NamedFile[]): TerraformFolder {
  const codeFiles = files.filter(({ name }) => !dataFilePattern.test(name))
  const variables = readVariables(files, codeFiles[0])
  const providersByName = new Map<string, TracedMap>()
  const movedAddresses: string[] = []
  for (const { name: fileName, text: fileText } of codeFiles) {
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

/** Reads the variables and locals of a folder. */
function readVariables(
  files: readonly NamedFile[],
  anyCodeFile: NamedFile | undefined,
): TerraformVariableMap {
  // `collectVariablesAndLocals` starts at one code file, and reads all files next to it. It expects each file
  // wrapped like a Kubernetes object, with the kind `File`.
  const filesAsObjects = files.map(({ name, text }) => wrapFileAsPseudoObject(name, text))
  const variables = new Map(
    collectVariablesAndLocals(anyCodeFile?.text ?? '', anyCodeFile?.name, filesAsObjects),
  )
  for (const { text } of files.filter(needsVarFileFlag)) {
    for (const { name, value } of listTerraformDefinitions(text)) {
      // We do not know which file `-var-file` selects, so the variable holds all possible values, as in
      // `[[defaultValue, devValue], prodValue]`. That shape does no harm: variables are only compared between
      // two versions of the folder, and an edit in any of the files must show as a change.
      const earlierValues = variables.get(name) ?? null
      variables.set(name, [earlierValues, value])
    }
  }
  return variables
}

function needsVarFileFlag({ name }: NamedFile): boolean {
  return name.endsWith('.tfvars') && !automaticVariableFilePattern.test(name)
}
