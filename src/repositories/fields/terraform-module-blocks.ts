import { type HclBody, parseHclBody } from '../../import/terraform/hcl.ts'
import type { TerraformDefinition } from '../../import/result.ts'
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
 * Returns all arguments that affect one release, if a module from outside the repository installs that
 * release. The `module` block can define several releases, each as a "release map":
 * ```hcl
 * module "apps" {
 *   source    = "example/apps/helm"
 *   version   = "2.0.0"
 *   providers = { helm = helm.prod }
 *   releases = {
 *     shop = { chart = "vcluster", version = "0.36.1" }
 *     blog = { chart = "wordpress" }
 *   }
 * }
 * ```
 * The result for `shop` is:
 * ```hcl
 * chart          = "vcluster"
 * version        = "0.36.1"
 * source         = "example/apps/helm"
 * providers      = { helm = helm.prod }
 * module_version = "2.0.0"
 * ```
 */
export function buildRemoteModuleBody({ body, text, line: lineIndex }: TerraformDefinition): HclBody {
  // The import has merged the release map with the map around it, because some modules expect their `values`
  // in that outer map. So in the example, `body` has `chart` and `version`, but also `shop` and `blog`. We
  // drop the last two.
  const releaseArguments = omitReleaseMaps(body.attributes)
  const chartVersion = body.attributes['version']

  // The arguments of the `module` block itself are read from the file.
  const moduleArguments = parseModuleBlock(text, lineIndex)?.body.attributes ?? {}
  const { source = null, providers = null, version: moduleVersion = null } = moduleArguments
  // If `chart` stands directly in the `module` block, the block's `version` is read as the chart version too.
  // We then leave out the module version, so that a change of this one argument is reported only once.
  const areVersionsEqual = moduleVersion === chartVersion
  return {
    attributes: {
      ...releaseArguments,
      source,
      providers,
      module_version: areVersionsEqual ? null : moduleVersion,
    },
    blocks: body.blocks,
  }
}

function omitReleaseMaps(attributes: JsonObject): JsonObject {
  return Object.fromEntries(Object.entries(attributes).filter(([, value]) => !isReleaseMap(value)))
}

function isReleaseMap(value: Json): boolean {
  return isObject(value) && ('chart' in value || 'chart_name' in value)
}
