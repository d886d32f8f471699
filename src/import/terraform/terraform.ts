import { t } from '../../i18n/index.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { findLineIndex, indexTextPositions } from '../../core/text/values/positions.ts'
import type { FoundRelease } from '../found-release.ts'
import { parseHclBody, blankHclBlockComments } from './hcl.ts'
import { isVclusterChart } from '../vcluster-chart-name.ts'
import { createImportFailure, type ImportFailure } from '../result.ts'
import { type InstanceOptions, listBlockInstances } from './terraform-block-instances.ts'
import { type TerraformValuesByName, collectVariablesAndLocals } from './terraform-defaults.ts'
import { findReleasesInTerraformManifests } from './terraform-objects.ts'
import { buildTerraformRelease, type ReleaseBlock } from './terraform-release.ts'
import type { ParsedTerraformFile } from './terraform-values.ts'

// Finds the Helm releases in a Terraform file, without running Terraform. What Terraform calls the arguments
// of a block, such as `chart = "vcluster"`, is called `attributes` in the parsed block.

export interface TerraformOptions extends InstanceOptions {
  /** If the file belongs to a module: the values that the module's caller gives to its variables. */
  readonly inputs?: JsonObject
}

type TerraformResult = { readonly ok: true; readonly releases: readonly FoundRelease[] } | ImportFailure

interface BlockResults {
  readonly ok: true
  readonly releases: readonly FoundRelease[]
  /** The failures of unreadable blocks that we skipped, because they install another chart. */
  readonly skippedFailures: readonly ImportFailure[]
}

/** The start of a block, up to its opening brace: `resource "helm_release" "LABEL" {`. */
interface BlockHeader extends Pick<ReleaseBlock, 'type' | 'label'> {
  readonly startOffset: number
  readonly bodyOffset: number
}

/**
 * Returns the releases of a Terraform file; none for any other text. It looks for:
 * 1. Blocks: `helm_release` resources, and modules and Terragrunt inputs that pass a chart.
 * 2. Kubernetes manifests in the file that install a release.
 * 3. If there are neither, the arguments of a `helm_release` that were pasted without their block.
 *
 * Values that Terraform reads from elsewhere get a note. Source: docs/resources/release.md of
 * hashicorp/terraform-provider-helm, at v2.17 and v3.1.
 */
export function readTerraform(text: string, options: TerraformOptions = {}): TerraformResult {
  const file = createTerraformFile(text, options)
  const blockResults = readReleaseBlocks(file, options)
  if (!blockResults.ok) return blockResults
  const manifestReleases = findReleasesInTerraformManifests(text, options, file.getVariablesAndLocals)
  const releases = [...blockResults.releases, ...manifestReleases]
  if (releases.length > 0) return { ok: true, releases }
  // A skipped block is reported only if the file has no readable release.
  return blockResults.skippedFailures[0] ?? readArgumentsWithoutBlock(file)
}

/**
 * Wraps the text with what is needed to read it. Variables may also be defined in the files next to `path`,
 * which are among `objectsFromOtherFiles`.
 */
function createTerraformFile(
  text: string,
  { path, objectsFromOtherFiles = [], inputs = {} }: TerraformOptions,
): ParsedTerraformFile {
  const { lineStarts } = indexTextPositions(text)
  let cachedVariables: TerraformValuesByName | null = null
  return {
    text,
    lineCount: lineStarts.length,
    getLineNumber: (offset) => findLineIndex(lineStarts, offset) + 1,
    getVariablesAndLocals: () =>
      (cachedVariables ??= collectVariablesAndLocals(text, path, objectsFromOtherFiles, inputs)),
  }
}

/**
 * Reads all blocks that install a chart. A block can fail in two ways: its text is not valid HCL, or its
 * release cannot be read. Such a block is skipped if it plainly installs another chart than vCluster.
 * Otherwise it ends the reading with a failure.
 */
function readReleaseBlocks(
  file: ParsedTerraformFile,
  options: TerraformOptions,
): BlockResults | ImportFailure {
  const releases: FoundRelease[] = []
  const skippedFailures: ImportFailure[] = []
  for (const header of findBlockHeaders(file.text)) {
    const block = parseReleaseBlock(header, file)
    if (!block) {
      // An invalid module may have nothing to do with Helm, so it counts only if it names our chart.
      if (header.type === 'module' && !isVclusterChart(findChartName(header, file.text) ?? '')) continue
      const failure = createInvalidHclFailure(header, file)
      if (!isReleaseOfOtherChart(header, file.text)) return failure
      skippedFailures.push(failure)
      continue
    }

    // A block with a loop, or a module with several charts, has an instance for each release.
    for (const instance of listBlockInstances(block, file, options)) {
      const result = buildTerraformRelease(instance, file)
      if (result.ok) releases.push(result)
      else if (isReleaseOfOtherChart(header, file.text)) skippedFailures.push(result)
      else return result
    }
  }
  return { ok: true, releases, skippedFailures }
}

/**
 * Matches the header of a block that may install a chart:
 * - `resource "helm_release" "a" {`
 * - `data "helm_template" "a" {`, which we treat like a `helm_release`
 * - `module "a" {`
 * - Terragrunt's `inputs = {`, which we treat like a module
 */
const blockHeaderPattern = new RegExp(
  [
    String.raw`^[ \t]*`,
    // The keywords of a release, or those of a module.
    String.raw`(?:resource[ \t]+"?helm_release"?|data[ \t]+"?helm_template"?`,
    String.raw`|(?<moduleKeyword>module|inputs(?=[ \t]*=)))`,
    // An equals sign, or the label.
    String.raw`(?:[ \t]*=|[ \t]+"?(?<label>[^"\s{]*)"?)`,
    String.raw`[ \t]*\{`,
  ].join(''),
  'gm',
)

function findBlockHeaders(text: string): readonly BlockHeader[] {
  return Array.from(blankHclBlockComments(text).matchAll(blockHeaderPattern), (match) => ({
    type: match.groups?.['moduleKeyword'] === undefined ? 'helm_release' : 'module',
    label: match.groups?.['label'] ?? '',
    startOffset: match.index,
    bodyOffset: match.index + match[0].length,
  }))
}

/** Returns null if the body of the block is not valid HCL. */
function parseReleaseBlock(header: BlockHeader, file: ParsedTerraformFile): ReleaseBlock | null {
  const parsedBody = parseHclBody(file.text, header.bodyOffset)
  if (!parsedBody) return null
  return {
    type: header.type,
    label: header.label,
    body: parsedBody.body,
    heredocs: parsedBody.heredocs,
    // A span counts lines from 0.
    span: {
      firstLine: file.getLineNumber(header.startOffset) - 1,
      lastLine: file.getLineNumber(parsedBody.end) - 1,
    },
  }
}

function createInvalidHclFailure(header: BlockHeader, file: ParsedTerraformFile): ImportFailure {
  const message = t`This helm_release cannot be read. Provide the YAML text under "values", or the output of "helm get values RELEASE".`
  return createImportFailure('unreadable', message, file.getLineNumber(header.startOffset))
}

/** Matches `chart =`, and the name after it unless that contains an expression. */
const chartArgumentPattern = /^[ \t]*chart[ \t]*=[ \t]*(?:"(?<chart>[^"$\n]*)")?/m

/** How many characters of a block are searched for its `chart` argument. */
const maxChartSearchLength = 2000
const nextBlockPattern = /\n(?:resource|data|module) /

/** Searches the text of a block, so it also works for invalid HCL. */
function findChartName({ startOffset }: BlockHeader, text: string): string | undefined {
  const [blockText = ''] = text.slice(startOffset, startOffset + maxChartSearchLength).split(nextBlockPattern)
  return chartArgumentPattern.exec(blockText)?.groups?.['chart']
}

/** Checks whether a block is a `helm_release` that plainly names another chart than vCluster. */
function isReleaseOfOtherChart(header: BlockHeader, text: string): boolean {
  if (header.type === 'module') return false
  const chart = findChartName(header, text)
  return chart !== undefined && !isVclusterChart(chart)
}

/** Reads a text that has only the arguments of a `helm_release`, copied without the block around them. */
function readArgumentsWithoutBlock(file: ParsedTerraformFile): TerraformResult {
  // The parser expects the closing brace of the block.
  const parsedBody = chartArgumentPattern.test(file.text) ? parseHclBody(`${file.text}\n}`, 0) : null
  if (parsedBody?.body.attributes['chart'] === undefined) return { ok: true, releases: [] }
  const { body, heredocs } = parsedBody
  const span = { firstLine: 0, lastLine: file.lineCount - 1 }
  const result = buildTerraformRelease({ type: 'helm_release', label: '', body, heredocs, span }, file)
  return result.ok ? { ok: true, releases: [result] } : result
}
