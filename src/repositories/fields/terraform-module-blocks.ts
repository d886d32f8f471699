import { type HclBody, parseHclBody } from '../../core/exchange/import/hcl.ts'
import type { TerraformDefinition } from '../../core/exchange/import/result.ts'
import { isObject, type Json, type JsonObject } from '../../core/text/json.ts'
import { indexTextPositions } from '../../core/text/values/positions.ts'

// Reads the arguments of a `module` block of Terraform.

interface ModuleBlock {
  readonly label: string
  readonly body: HclBody
}

/** Matches an opening such as `module "tenants" {`. */
const moduleOpeningPattern = /^[ \t]*module[ \t]+"?(?<label>[^"\s{]*)"?[ \t]*\{/
const maxOpeningLength = 500

/** Returns null unless a `module` block starts on the line. */
export function parseModuleBlock(fileText: string, lineIndex: number): ModuleBlock | null {
  const lineStart = indexTextPositions(fileText).lineStarts[lineIndex] ?? 0
  const match = moduleOpeningPattern.exec(fileText.slice(lineStart, lineStart + maxOpeningLength))
  if (!match) return null
  const [opening] = match
  const body = parseHclBody(fileText, lineStart + opening.length)?.body
  return body ? { label: match.groups?.['label'] ?? '', body } : null
}

/**
 * Returns all arguments that affect a release which is installed by a module from outside the repository.
 * Such a block can define several releases, each as a "release map":
 * ```hcl
 * module "apps" {
 *   source  = "example/apps/helm"
 *   version = "2.0.0"
 *   releases = {
 *     shop = { chart = "vcluster", version = "0.36.1" }
 *     blog = { chart = "wordpress" }
 *   }
 * }
 * ```
 * The result for `shop` has `chart` and `version` from the release map, and `source`, `providers` and
 * `module_version` from the block.
 */
export function buildRemoteModuleBody({ body, text, line: lineIndex }: TerraformDefinition): HclBody {
  const releaseArguments = omitReleaseMaps(body.attributes)

  // A release map can be nested at any depth, so `body` may lack the arguments of the block itself. They are
  // read from the file.
  const blockArguments = parseModuleBlock(text, lineIndex)?.body.attributes ?? {}
  const { source = null, providers = null, version: blockVersion = null } = blockArguments
  // If the block and the release have the same version, the block's version is left out. A change is then
  // reported only once.
  const moduleVersion = blockVersion === body.attributes['version'] ? null : blockVersion
  return {
    attributes: { ...releaseArguments, source, providers, module_version: moduleVersion },
    blocks: body.blocks,
  }
}

/**
 * The importer gives a release the entries of its release map, and also the entries next to that map, because
 * some modules have their `values` there. This function removes the release maps from these entries, such as
 * `shop` and `blog` above.
 */
function omitReleaseMaps(attributes: JsonObject): JsonObject {
  return Object.fromEntries(Object.entries(attributes).filter(([, value]) => !isReleaseMap(value)))
}

function isReleaseMap(value: Json): boolean {
  return isObject(value) && ('chart' in value || 'chart_name' in value)
}
