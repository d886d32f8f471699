import { isObject, type Json, type JsonObject } from '../../core/text/json.ts'
import { readNonEmptyText } from '../found-release.ts'
import type { HclBody } from './hcl.ts'
import { isVclusterChart } from '../vcluster-chart-name.ts'
import type { ImportOptions } from '../result.ts'
import { stringifyValue } from '../set-options.ts'
import { expandBlockInstances } from './terraform-each.ts'
import { createTerraformScope } from './terraform-scope.ts'
import type { ReleaseBlock } from './terraform-release.ts'
import type { ParsedTerraformFile } from './terraform-values.ts'
import { mapHclAttributes } from './hcl-positions.ts'

// One Terraform block can install several releases: it may have a loop (`for_each` or `count`), or it may be
// a module that is given several charts. This file makes one copy of the block, an "instance", for each
// release.

export interface InstanceOptions extends Pick<ImportOptions, 'path'> {
  /** The other imported files, each as an object with its name and text. They may define variables. */
  readonly objectsFromOtherFiles?: readonly JsonObject[]
  /**
   * Whether to return a release for each item of `for_each` or `count`. These releases have their item filled
   * in, so they are only fit for reading, not for writing values back to the file.
   */
  readonly expandsLoops?: boolean
}

/** Returns the instances of a block. The body of each instance looks like that of a `helm_release`. */
export function listBlockInstances(
  block: ReleaseBlock,
  file: ParsedTerraformFile,
  options: InstanceOptions,
): readonly ReleaseBlock[] {
  const copies = options.expandsLoops ? copyForEachLoopItem(block, file, options) : [copyWithoutLoop(block)]
  return copies.flatMap(copyForEachChart)
}

/**
 * Returns a copy of a block for each item of its loop, with the item filled in. The field `iteration` of a
 * copy says which item it is for.
 */
function copyForEachLoopItem(
  block: ReleaseBlock,
  file: ParsedTerraformFile,
  { path = '', objectsFromOtherFiles = [] }: InstanceOptions,
): readonly ReleaseBlock[] {
  // The scope looks up the variables and locals that the loop uses.
  const getScope = () => createTerraformScope(file.getVariablesAndLocals(), path, objectsFromOtherFiles)
  return expandBlockInstances(block.body, getScope).map(
    ({ loopState, loopItem, resolveItemExpressions }) => ({
      ...block,
      body: mapAttributesDeeply(block.body, resolveItemExpressions),
      heredocs: block.heredocs.map((heredoc) => ({
        ...heredoc,
        text: stringifyValue(resolveItemExpressions(heredoc.text)),
      })),
      iteration: { loopState, loopItem },
    }),
  )
}

/** Transforms the value of each attribute, also in nested blocks. */
function mapAttributesDeeply({ attributes, blocks }: HclBody, transform: (value: Json) => Json): HclBody {
  return {
    attributes: mapHclAttributes(attributes, transform),
    blocks: blocks.map((block) => ({ ...block, body: mapAttributesDeeply(block.body, transform) })),
  }
}

/** Returns a single copy that is for no item, even if the block has a loop. */
function copyWithoutLoop(block: ReleaseBlock): ReleaseBlock {
  return { ...block, iteration: { loopState: 'none', loopItem: null } }
}

/**
 * Returns a copy of a module's block for each vCluster chart in its attributes. A `helm_release` has only one
 * chart, and stays as it is.
 */
function copyForEachChart(block: ReleaseBlock): readonly ReleaseBlock[] {
  if (block.type === 'helm_release') return [block]
  return findHelmReleaseBodies(block.body.attributes).map((body) => ({ ...block, body }))
}

/**
 * Searches a value for maps that name the vCluster chart, and returns each as the body of a `helm_release`. A
 * module may say `chart_name` and `chart_version` instead of `chart` and `version`.
 * @param parentMap the map that directly contains the value; empty for the item of a list
 */
function findHelmReleaseBodies(value: Json, parentMap: JsonObject = {}): readonly HclBody[] {
  if (Array.isArray(value)) return (value as readonly Json[]).flatMap((item) => findHelmReleaseBodies(item))
  if (!isObject(value)) return []
  const chart = readNonEmptyText(value, ['chart']) ?? readNonEmptyText(value, ['chart_name'])
  const namesVclusterChart = chart !== null && isVclusterChart(chart)
  if (!namesVclusterChart) return Object.values(value).flatMap((child) => findHelmReleaseBodies(child, value))
  const version = value['version'] ?? value['chart_version'] ?? null
  // The module terraform-module/release/helm has its `values` outside the map with the chart, so the
  // attributes of the parent map count too.
  return [{ attributes: { ...parentMap, ...value, chart, version }, blocks: [] }]
}
