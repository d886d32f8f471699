import { type HclBody, parseHclBody } from '../../core/exchange/import/hcl.ts'
import type { TerraformDefinition } from '../../core/exchange/import/result.ts'
import { isObject, type Json, type JsonObject } from '../../core/text/json.ts'
import { indexTextPositions } from '../../core/text/values/positions.ts'
import { getStringOrEmpty } from '../evaluate/traced.ts'
import type { NamedFile } from '../upgrades/identify.ts'
import type { InstallerDefinition, InstallerObject } from './installer-object.ts'
import { terraformFieldRoles } from './tables/terraform.ts'
import { readTerraformFolder, type TerraformFolder } from './terraform-folders.ts'
import {
  toComparableTerraformValue,
  type TerraformVariableMap,
  traceTerraformBlock,
  unwrapTerraformExpression,
} from './trace-terraform-block.ts'

// Collects the Terraform blocks that affect one Helm release, so that they can be compared field by field
// before and after a change. Each block becomes an `InstallerObject`. Its `pairingKey` identifies the same
// block after the change, and its `fieldRoles` say what a change of each argument means.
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

type TerraformBlocks = Pick<InstallerDefinition, 'objects' | 'movedAddresses'>

/** Matches an opening such as `module "tenants" {`. */
const moduleOpeningPattern = /^[ \t]*module[ \t]+"?(?<label>[^"\s{]*)"?[ \t]*\{/
const maxOpeningLength = 500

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
  const provider = findProvider(releaseFolder, getProviderName(release, 'helm'), release)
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
  const providerName = getProviderName(release, 'helm')
  let provider = findProvider(releaseFolder, providerName, release)
  // A module that does not define the provider gets it from its caller, possibly under another name.
  if (!provider && moduleBlock)
    provider = findProvider(callingFolder, getProviderName(moduleBlock, providerName), moduleBlock)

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
 * 3. The variables of the calling folder, because an input that is not fully resolved still refers to them.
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
 * Returns the arguments of a remote module that affect one release. The block can define several releases,
 * each as a map:
 *
 *     module "apps" {
 *       source = "…"
 *       values = […]
 *       shop   = { chart = "vcluster" }
 *       blog   = { chart = "wordpress" }
 *     }
 */
function buildRemoteModuleBody({ body, text, line: lineIndex }: TerraformDefinition): HclBody {
  // For the release `shop`, `body` has the entries of its map (`chart`), and the keys next to that map
  // (`source`, `values`, `shop` and `blog`). The maps `shop` and `blog` are not arguments of the release.
  const releaseArguments = Object.entries(body.attributes).filter(([, value]) => !isReleaseMap(value))

  // These arguments of the `module` block itself affect every release.
  const moduleArguments = parseModuleBlock(text, lineIndex)?.body.attributes ?? {}
  const { source = null, providers = null, version = null } = moduleArguments
  // The block's `version` gets the name `module_version`, because a release may have a `version` of its own.
  // If both are equal, the block's version is left out, so that a change is reported only once.
  const isSameAsReleaseVersion = version === body.attributes['version']
  const moduleVersion = isSameAsReleaseVersion ? null : version
  return {
    attributes: { ...Object.fromEntries(releaseArguments), source, providers, module_version: moduleVersion },
    blocks: body.blocks,
  }
}

function isReleaseMap(value: Json): boolean {
  return isObject(value) && ('chart' in value || 'chart_name' in value)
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

/** Returns null unless a `module` block starts on the line. */
function parseModuleBlock(
  fileText: string,
  lineIndex: number,
): { readonly label: string; readonly body: HclBody } | null {
  const lineStart = indexTextPositions(fileText).lineStarts[lineIndex] ?? 0
  const match = moduleOpeningPattern.exec(fileText.slice(lineStart, lineStart + maxOpeningLength))
  if (!match) return null
  const [opening] = match
  const body = parseHclBody(fileText, lineStart + opening.length)?.body
  return body ? { label: match.groups?.['label'] ?? '', body } : null
}

/**
 * Returns the provider that a block uses instead of `defaultName`. Both `provider = helm.staging` and
 * `providers = { helm = helm.staging }` give `helm.staging`.
 */
function getProviderName({ content }: InstallerObject, defaultName: string): string {
  const expression =
    getStringOrEmpty(content, ['provider']) || getStringOrEmpty(content, ['providers', defaultName])
  return unwrapTerraformExpression(expression) || defaultName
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
    // This records which block selects the provider, and with which argument.
    referringField: { key: referringBlock.pairingKey, field: referringArgument },
  }
}
