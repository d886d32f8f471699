import { t } from '../../../i18n/index.ts'
import { isObject, type Json, type JsonObject } from '../../text/json.ts'
import { findLineIndex, indexTextPositions } from '../../text/values/positions.ts'
import { type FoundRelease, readNonEmptyText } from './found-release.ts'
import { type Body, parseHclBody, blankHclBlockComments } from './hcl.ts'
import { isVclusterChart } from './releases.ts'
import { createImportFailure, type ImportFailure, type ImportOptions } from './result.ts'
import { stringifyValue } from './set-options.ts'
import { type TerraformValuesByName, collectVariablesAndLocals } from './terraform-defaults.ts'
import { expandBlockInstances, createTerraformScope } from './terraform-each.ts'
import { findTerraformObjectReleases } from './terraform-objects.ts'
import { buildTerraformRelease, type ReleaseBlock } from './terraform-release.ts'
import type { TerraformFile } from './terraform-values.ts'
import { mapHclAttributes } from './hcl-positions.ts'

// Finds the blocks of a Terraform file that install a Helm chart, without running Terraform.

export interface TerraformOptions extends Pick<ImportOptions, 'path' | 'objectsFromOtherFiles'> {
  /** The arguments with which the module of the text is called. */
  readonly inputs?: JsonObject
  /**
   * Whether to return a release for each item of `for_each` or `count`. Its values must not be written back
   * to the block.
   */
  readonly expandsLoops?: boolean
}

type TerraformResult = { readonly ok: true; readonly releases: readonly FoundRelease[] } | ImportFailure

/**
 * Returns the releases in `helm_release` resources, and in modules and Terragrunt inputs that pass a chart to
 * one. Values that Terraform reads from elsewhere get a note. The list is empty for any other text. Source:
 * docs/resources/release.md of hashicorp/terraform-provider-helm, at v2.17 and v3.1.
 */
export function readTerraform(text: string, options: TerraformOptions = {}): TerraformResult {
  const file = createTerraformFile(text, options)
  const releases: FoundRelease[] = []
  // A broken release of another chart is reported only if the file has no readable release.
  let firstFailure: ImportFailure | null = null
  for (const header of findBlockHeaders(text)) {
    const block = parseReleaseBlock(header, file)
    if (!block) {
      // An unreadable module may have nothing to do with Helm.
      if (header.type === 'module') continue
      firstFailure ??= reportUnreadableBlock(file.getLineNumber(header.startOffset))
      if (mayInstallVcluster(header, text)) return firstFailure
      continue
    }
    const instances = options.expandsLoops ? expandLoop(block, file, options) : [markAsWithoutLoop(block)]
    for (const instance of instances.flatMap(toHelmReleaseBlocks)) {
      const result = buildTerraformRelease(instance, file)
      if (result.ok) releases.push(result)
      else if (mayInstallVcluster(header, text)) return result
      else firstFailure ??= result
    }
  }
  const allReleases = [...releases, ...findTerraformObjectReleases(text, options, file.getDefaults)]
  if (allReleases.length > 0) return { ok: true, releases: allReleases }
  return firstFailure ?? readBareArguments(file)
}

function createTerraformFile(
  text: string,
  { path, objectsFromOtherFiles: otherFiles = [], inputs = {} }: TerraformOptions,
): TerraformFile {
  const { lineStarts } = indexTextPositions(text)
  let cachedDefaults: TerraformValuesByName | null = null
  return {
    text,
    lineCount: lineStarts.length,
    getLineNumber: (offset) => findLineIndex(lineStarts, offset) + 1,
    getDefaults: () => (cachedDefaults ??= collectVariablesAndLocals(text, path, otherFiles, inputs)),
  }
}

/** The start of a block, up to its opening brace: `resource "helm_release" "LABEL" {`. */
interface BlockHeader extends Pick<ReleaseBlock, 'type' | 'label'> {
  readonly startOffset: number
  readonly bodyOffset: number
}

const helmKeywords = /resource[ \t]+"?helm_release"?|data[ \t]+"?helm_template"?/.source
/** Terragrunt's `inputs = {` passes arguments to a module, so it counts as one. */
const moduleKeywords = /(?<moduleKeyword>module|inputs(?=[ \t]*=))/.source
const equalsSignOrLabel = /[ \t]*=|[ \t]+"?(?<label>[^"\s{]*)"?/.source
const blockHeaderPattern = new RegExp(
  String.raw`^[ \t]*(?:${helmKeywords}|${moduleKeywords})(?:${equalsSignOrLabel})[ \t]*\{`,
  'gm',
)

const findBlockHeaders = (text: string): readonly BlockHeader[] =>
  Array.from(blankHclBlockComments(text).matchAll(blockHeaderPattern), (match) => ({
    type: match.groups?.['moduleKeyword'] === undefined ? 'helm_release' : 'module',
    label: match.groups?.['label'] ?? '',
    startOffset: match.index,
    bodyOffset: match.index + match[0].length,
  }))

/** Returns null if the body of the block is not valid HCL. */
function parseReleaseBlock(header: BlockHeader, file: TerraformFile): ReleaseBlock | null {
  const parsedBody = parseHclBody(file.text, header.bodyOffset)
  if (!parsedBody) return null
  return {
    type: header.type,
    label: header.label,
    body: parsedBody.body,
    heredocs: parsedBody.heredocs,
    span: {
      firstLine: file.getLineNumber(header.startOffset) - 1,
      lastLine: file.getLineNumber(parsedBody.end) - 1,
    },
  }
}

const reportUnreadableBlock = (line: number): ImportFailure =>
  createImportFailure(
    'unreadable',
    t`This helm_release cannot be read. Provide the YAML text under "values", or the output of "helm get values RELEASE".`,
    line,
  )

/** How many characters of a block are searched for its `chart` argument. */
const maxChartSearchLength = 2000
/** Matches `chart =`, and the name after it unless that contains an expression. */
const chartArgumentPattern = /^[ \t]*chart[ \t]*=[ \t]*(?:"(?<chart>[^"$\n]*)")?/m

/**
 * Returns false only for a `helm_release` that plainly names another chart. Also works for a broken block.
 */
function mayInstallVcluster({ type, startOffset }: BlockHeader, text: string): boolean {
  if (type === 'module') return true
  const blockText = text.slice(startOffset, startOffset + maxChartSearchLength)
  const chart = chartArgumentPattern.exec(blockText)?.groups?.['chart']
  return chart === undefined || isVclusterChart(chart)
}

const markAsWithoutLoop = (block: ReleaseBlock): ReleaseBlock => ({
  ...block,
  iteration: { loopState: 'none', loopItem: null },
})

/** Returns a copy of a block for each item of its `for_each` or `count`, with the item filled in. */
function expandLoop(
  block: ReleaseBlock,
  file: TerraformFile,
  { path = '', objectsFromOtherFiles: otherFiles = [] }: TerraformOptions,
): readonly ReleaseBlock[] {
  const getScope = () => createTerraformScope(file.getDefaults(), path, otherFiles)
  return expandBlockInstances(block.body, getScope).map(({ fill: fillInItem, ...iteration }) => ({
    ...block,
    body: mapArguments(block.body, fillInItem),
    heredocs: block.heredocs.map((heredoc) => ({
      ...heredoc,
      text: stringifyValue(fillInItem(heredoc.text)),
    })),
    iteration,
  }))
}

/** Transforms the value of each argument, also in nested blocks. */
const mapArguments = ({ attributes, blocks }: Body, transform: (value: Json) => Json): Body => ({
  attributes: mapHclAttributes(attributes, transform),
  blocks: blocks.map((block) => ({ ...block, body: mapArguments(block.body, transform) })),
})

/**
 * Turns a module into one block for each vCluster chart in its arguments. A `helm_release` stays as it is.
 */
function toHelmReleaseBlocks(block: ReleaseBlock): readonly ReleaseBlock[] {
  if (block.type === 'helm_release') return [block]
  return findChartArguments(block.body.attributes).map((body) => ({ ...block, body }))
}

/**
 * Finds the maps that name the vCluster chart in the arguments of a module, and renames their fields to those
 * of `helm_release`.
 */
function findChartArguments(value: Json, parentMap: JsonObject = {}): readonly Body[] {
  if (typeof value !== 'object' || value === null) return []
  const map = isObject(value) ? value : {}
  const chart = readNonEmptyText(map, ['chart']) ?? readNonEmptyText(map, ['chart_name'])
  if (chart === null || !isVclusterChart(chart))
    return Object.values(value).flatMap((item: Json) => findChartArguments(item, map))
  const version = map['version'] ?? map['chart_version'] ?? null
  // In terraform-module/release/helm, the values are next to the map with the chart.
  return [{ attributes: { ...parentMap, ...map, chart, version }, blocks: [] }]
}

/** Reads a text that has only the arguments of a `helm_release`, copied without the block around them. */
function readBareArguments(file: TerraformFile): TerraformResult {
  // The parser expects the closing brace of the block.
  const parsedBody = chartArgumentPattern.test(file.text) ? parseHclBody(`${file.text}\n}`, 0) : null
  if (parsedBody?.body.attributes['chart'] === undefined) return { ok: true, releases: [] }
  const { body, heredocs } = parsedBody
  const span = { firstLine: 0, lastLine: file.lineCount - 1 }
  const result = buildTerraformRelease({ type: 'helm_release', label: '', body, heredocs, span }, file)
  return result.ok ? { ok: true, releases: [result] } : result
}
