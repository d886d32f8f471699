import { type ImportResult, importFileText } from '../../core/exchange/import/index.ts'
import { importIfAboutVcluster, type NamedFile } from '../../repositories/index.ts'
import { type NamedText, type PathOrText, type ReadingIo } from '../command.ts'
import { readFolder, readSiblingFile } from '../read-files.ts'
import type { Coverage } from './coverage.ts'
import type { LintTarget, LintTargets } from './folder-targets.ts'
import { readPathOrText } from '../read-input.ts'

// Finds the virtual clusters that `lint` has to check, its targets, in the files and folders on the command
// line.

/**
 * Checking a release parses its whole file again. A file with more releases than this is evaluated once, like
 * a folder.
 */
const maxSeparateReleases = 20

/** Matches a reference to the chart: `chart: vcluster`, or an address that ends in `/vcluster`. */
const chartReferencePattern = /chart"?: *["']?vcluster|\/vcluster["']?\r?$/gm
/** Matches the key `sources` of an Argo CD Application, in YAML or JSON. */
const argoSourcesKeyPattern = /\bsources"?:/
/** Matches each key at the start of a line, such as `controlPlane:`. */
const topLevelKeyPattern = /^[\w-]+:/gm

/**
 * In a folder, files that are not about vCluster are skipped, and a values file that another file refers to
 * is checked together with that file.
 * @param shouldSkipOtherFiles `--skip-other-files`: also skip individually named files that are not about
 *   vCluster
 */
export async function findTargets(
  io: ReadingIo,
  filesAndFolders: readonly PathOrText[],
  shouldSkipOtherFiles = false,
): Promise<LintTargets> {
  const results: LintTargets[] = []
  for (const fileOrFolder of filesAndFolders) {
    const folderFiles = typeof fileOrFolder === 'string' ? await readFolder(io, fileOrFolder) : null
    if (folderFiles) {
      results.push(await evaluateAsFolder(folderFiles))
    } else {
      const targets = await findFileTargets(io, fileOrFolder, shouldSkipOtherFiles)
      results.push({ targets, valuesSources: [], coverage: null })
    }
  }
  return mergeResults(results)
}

function mergeResults(results: readonly LintTargets[]): LintTargets {
  const targets = results.flatMap((result) => result.targets)
  const valuesSources = results.flatMap((result) => result.valuesSources)
  const folderCoverages = results.map((result) => result.coverage).filter((coverage) => coverage !== null)
  if (folderCoverages.length === 0) return { targets, valuesSources, coverage: null }
  const coverage: Coverage = {
    fileOutcomes: folderCoverages.flatMap(({ fileOutcomes }) => fileOutcomes),
    gaps: folderCoverages.flatMap(({ gaps }) => gaps),
    unrelatedGapCount: folderCoverages.reduce(
      (sum, folderCoverage) => sum + folderCoverage.unrelatedGapCount,
      0,
    ),
    hasCheckedNoCluster: targets.length === 0,
  }
  return { targets, valuesSources, coverage }
}

/**
 * The import is dynamic, because it loads the evaluators of all GitOps tools, which a single file rarely
 * needs.
 */
async function evaluateAsFolder(files: readonly NamedFile[]) {
  const { findFolderTargets } = await import('./folder-targets.ts')
  return findFolderTargets(files)
}

async function findFileTargets(
  io: ReadingIo,
  pathOrText: PathOrText,
  shouldSkipOtherFiles: boolean,
): Promise<readonly LintTarget[]> {
  // Standard input can be read only once, so that is left to the check itself.
  if (pathOrText === '-') return [{ filePath: pathOrText }]
  const file = await readPathOrText(io, pathOrText)
  // Normally, the user's choice of a file counts as a sign that it is about vCluster. With
  // `--skip-other-files` it does not, but a chart beside the file can be such a sign.
  const importResult = shouldSkipOtherFiles
    ? await importIfAboutVcluster(file, { chartYamlText: await readSiblingFile(io, file.name, 'Chart.yaml') })
    : await importIfAboutVcluster(file, { isNamedByUser: true })
  if (importResult) return listReleaseTargets(file, importResult)

  // A values file with a syntax error may not be recognised as being about vCluster. Skipping it would hide
  // the error.
  const isSkipped = shouldSkipOtherFiles && !(await isBrokenValuesFile(io, file))
  return isSkipped ? [] : [{ filePath: file.name, alreadyReadFile: file }]
}

/** Returns one target for each virtual cluster that a file installs. */
async function listReleaseTargets(
  file: NamedText,
  importResult: ImportResult,
): Promise<readonly LintTarget[]> {
  // With several virtual clusters, the import fails and lists their names as options to choose from.
  const hasSeveralReleases = !importResult.ok && importResult.reason === 'several'
  const releaseCount = hasSeveralReleases ? importResult.options.length : 1

  // An Argo CD Application may install vCluster from several `sources`, of which the import reads only one.
  // Evaluating the file as a folder reads all sources, so that result is used if it has more releases.
  if (hasSeveralVclusterSources(file.text)) {
    const targets = await findGaplessTargetsAsFolder(file)
    if (targets && targets.length > releaseCount) return targets
  }
  if (!hasSeveralReleases) return [{ filePath: file.name, alreadyReadFile: file }]

  // For many releases, evaluating the file as a folder is faster. That result is used if it has the same
  // number of releases.
  if (releaseCount > maxSeparateReleases) {
    const targets = await findGaplessTargetsAsFolder(file)
    if (targets?.length === releaseCount) return targets
  }
  return importResult.options.map((releaseName): LintTarget => ({
    filePath: file.name,
    alreadyReadFile: file,
    releaseIdInFile: releaseName,
    // A single file does not tell whether anything installs it.
    cluster: { uniqueLabel: releaseName, isInstallerFound: null },
  }))
}

/** Evaluates a file as if it were a whole folder. Returns null if a part of it cannot be evaluated. */
async function findGaplessTargetsAsFolder(file: NamedText): Promise<readonly LintTarget[] | null> {
  const { targets, coverage } = await evaluateAsFolder([file])
  return coverage.gaps.length === 0 ? targets : null
}

function hasSeveralVclusterSources(text: string): boolean {
  if (!argoSourcesKeyPattern.test(text)) return false
  const chartReferences = text.match(chartReferencePattern) ?? []
  return chartReferences.length > 1
}

async function isBrokenValuesFile(io: ReadingIo, file: NamedFile): Promise<boolean> {
  if (!(await isMeantAsValues(io, file))) return false
  const importResult = await importFileText(file.text, { encoding: file.encoding, path: file.name })
  return !importResult.ok && importResult.reason === 'unreadable'
}

/**
 * Whether an empty or not yet valid text is meant to be a values file. Such a text cannot be imported, so a
 * valid stand-in is imported under the same file name.
 */
export async function isMeantAsValues(io: ReadingIo, { name, text }: NamedFile): Promise<boolean> {
  const chartYamlText = await readSiblingFile(io, name, 'Chart.yaml')
  const importResult = await importIfAboutVcluster({ name, text: buildValidStandIn(text) }, { chartYamlText })
  return importResult?.ok === true && importResult.isValuesFile
}

/**
 * Builds valid YAML with the same top-level keys: the broken `sync: [` gives `sync: {enabled: true}`. A text
 * without keys gets `telemetry`, a key of vCluster.
 */
function buildValidStandIn(text: string): string {
  const keys = text.match(topLevelKeyPattern) ?? ['telemetry:']
  return [...new Set(keys)].map((key) => `${key} {enabled: true}\n`).join('')
}
