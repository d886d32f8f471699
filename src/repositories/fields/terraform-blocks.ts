import type { TerraformDefinition } from '../../import/result.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { getStringOrEmpty } from '../trace/traced.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import type { InstallerWithObjects, InstallerObject } from './installer-object.ts'
import { terraformFieldRoles } from './tables/terraform.ts'
import { readTerraformFolder, type TerraformFolder } from './terraform-folders.ts'
import { buildRemoteModuleBody, parseModuleBlock } from './terraform-module-blocks.ts'
import {
  toComparableTerraformValue,
  type TerraformVariableMap,
  traceTerraformBlock,
  unwrapTerraformExpression,
} from './trace-terraform-block.ts'

// Collects the Terraform blocks that affect one Helm release, so that they can be compared field by field
// before and after a change. Each block becomes an `InstallerObject`:
// - Its `pairingKey` identifies the same block after the change.
// - Its `fieldRoles` say what a change of each argument means.
// - Its `content` has the arguments as traced values, which know their file and line.
//
// A `module` block can play two parts:
// - A "call" uses a folder of this repository as a module, and that folder defines the release.
// - A "remote module" is outside the repository. Its `module` block names the chart, and so defines the
//   release.

/** A `module` block whose `source` is the folder in which the release is defined. */
export interface TerraformCall {
  readonly file: NamedFile
  /** The line on which the block starts, from 0. */
  readonly line: number
  readonly inputs: JsonObject
}

type TerraformBlocks = Pick<InstallerWithObjects, 'objects' | 'movedAddresses'>

/**
 * Returns the blocks of the release, the call and the provider, as far as they exist. Also returns the
 * addresses that `moved` blocks rename.
 * @param call null if the folder of the release is not used as a module
 */
export function collectTerraformBlocks(
  definition: TerraformDefinition,
  releaseFile: NamedFile,
  call: TerraformCall | null,
  allFiles: readonly NamedFile[],
): TerraformBlocks {
  const releaseFolder = readTerraformFolder(releaseFile, allFiles)
  if (call) return collectBlocksWithCall(definition, releaseFile, releaseFolder, call, allFiles)

  const release = convertRelease(definition, releaseFile, releaseFolder.variables)
  const provider = findProvider(releaseFolder, resolveProviderName(release, 'helm'), release)
  return {
    objects: provider ? [release, provider] : [release],
    movedAddresses: releaseFolder.movedAddresses,
  }
}

/**
 * With a call, the calling folder contributes too: the `module` block, variables, and perhaps the provider.
 */
function collectBlocksWithCall(
  definition: TerraformDefinition,
  releaseFile: NamedFile,
  releaseFolder: TerraformFolder,
  call: TerraformCall,
  allFiles: readonly NamedFile[],
): TerraformBlocks {
  const callingFolder = readTerraformFolder(call.file, allFiles)
  const variables = applyInputs(call.inputs, releaseFolder, callingFolder)
  const release = convertRelease(definition, releaseFile, variables)
  const moduleBlock = convertModuleCall(call, callingFolder.variables)
  const nameInModule = resolveProviderName(release, 'helm')
  let provider = findProvider(releaseFolder, nameInModule, release)
  // A module that does not define the provider gets it from its caller, possibly under another name.
  if (!provider && moduleBlock) {
    const nameInCaller = resolveProviderName(moduleBlock, nameInModule)
    provider = findProvider(callingFolder, nameInCaller, moduleBlock)
  }

  const relatedBlocks = [moduleBlock, provider].filter((block) => block !== null)
  return {
    objects: [release, ...relatedBlocks],
    movedAddresses: [...releaseFolder.movedAddresses, ...callingFolder.movedAddresses],
  }
}

/**
 * Returns the variables that apply in a called folder. From the highest priority to the lowest, they are:
 * 1. The inputs of the call.
 * 2. The variables of the called folder.
 * 3. The variables of the calling folder. An input such as `upper(local.name)` cannot be evaluated, so it
 *    still needs the caller's `local.name`.
 */
function applyInputs(
  inputs: JsonObject,
  calledFolder: TerraformFolder,
  callingFolder: TerraformFolder,
): TerraformVariableMap {
  const variables = new Map([...callingFolder.variables, ...calledFolder.variables])
  for (const [name, value] of Object.entries(inputs)) {
    variables.set(`var.${name}`, toComparableTerraformValue(value, callingFolder.variables))
  }
  return variables
}

/** Converts the block that defines the release: a `helm_release` resource or a remote module. */
function convertRelease(
  definition: TerraformDefinition,
  file: NamedFile,
  variables: TerraformVariableMap,
): InstallerObject {
  const isRemoteModule = definition.type === 'module'
  const body = isRemoteModule ? buildRemoteModuleBody(definition) : definition.body
  return {
    kind: definition.type,
    name: definition.label,
    pairingKey: 'release',
    fieldRoles: isRemoteModule ? terraformFieldRoles.remoteModule : terraformFieldRoles.release,
    content: traceTerraformBlock(body, {
      fileName: file.name,
      fileText: definition.text,
      lineIndex: definition.line,
      variables,
    }),
  }
}

/**
 * Converts the `module` block of a call. Returns null if Terragrunt makes the call, because it uses no such
 * block.
 */
function convertModuleCall(
  { file, line: lineIndex }: TerraformCall,
  variables: TerraformVariableMap,
): InstallerObject | null {
  const block = parseModuleBlock(file.text, lineIndex)
  if (!block) return null
  return {
    kind: 'module',
    name: block.label,
    pairingKey: 'module',
    fieldRoles: terraformFieldRoles.localModule,
    content: traceTerraformBlock(block.body, {
      fileName: file.name,
      fileText: file.text,
      lineIndex,
      variables,
    }),
  }
}

/**
 * Returns the name of the provider that a block really uses when it needs the provider `neededName`. For
 * example, if `helm` is needed:
 * - `provider = helm.staging` in a resource gives `helm.staging`.
 * - `providers = { helm = helm.staging }` in a `module` block gives `helm.staging`.
 * - A block with neither argument gives `helm`.
 */
function resolveProviderName({ content }: InstallerObject, neededName: string): string {
  const expression =
    getStringOrEmpty(content, ['provider']) || getStringOrEmpty(content, ['providers', neededName])
  return unwrapTerraformExpression(expression) || neededName
}

/**
 * Returns the `provider` block of this name; null if the folder has none.
 * @param referringBlock the release or call that uses the provider
 */
function findProvider(
  folder: TerraformFolder,
  name: string,
  referringBlock: InstallerObject,
): InstallerObject | null {
  const content = folder.providersByName.get(name)
  if (!content) return null
  const referringArgument = referringBlock.kind === 'module' ? 'providers.helm' : 'provider'
  return {
    kind: 'provider',
    name,
    pairingKey: 'provider',
    fieldRoles: terraformFieldRoles.provider,
    content,
    // With this, a change of the argument that selects the provider does not count by itself. Only the
    // content of the provider matters.
    referencedBy: { key: referringBlock.pairingKey, field: referringArgument },
  }
}
