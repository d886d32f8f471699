import type { NamedFile } from '../../repositories/index.ts'
import { type ExitCode, type Io } from '../command.ts'
import { emptyValuesFile } from '../load-release.ts'
import { resolveLintPaths, prepareLint, runLint } from '../operations/lint.ts'
import { UsageError } from '../usage-error.ts'
import { type LintedRelease, checkRelease, checkTarget, type LintRequest } from './check.ts'
import { getLintExitCode, type LintInput, type ReportOptions } from './options.ts'
import { fixValuesFile } from './fix-values-file.ts'
import type { ClusterFixes } from './repair-repository.ts'
import { formatLintReport } from './report.ts'
import type { LintTarget, LintTargets } from './folder-targets.ts'
import { getInputName } from '../read-input.ts'
import { computeSafeFixes } from './compute-safe-fixes.ts'
import type { FindingFilterOptions } from './report-findings.ts'

// Runs `lint --fix`. A "target" is one virtual cluster to check. There are two ways to fix a target:
// - If its values are in one file, the fixed file is printed, or saved with `--write`.
// - Otherwise, a tool such as Flux or Kustomize builds its values from several files of a folder. That folder
//   is the target's `repository`, and its files are edited.

interface FixOptions extends ReportOptions, FindingFilterOptions {
  /** Whether files are saved, instead of printing the values. */
  readonly write: boolean
}

const cannotWriteExitCode = 2

/**
 * Applies the safe fixes, and reports the findings that remain. There are three cases:
 * 1. The values come from `-f`, without a FILE or FOLDER argument. That file is fixed.
 * 2. `--write` is given with a folder or with several targets. All targets are fixed.
 * 3. Otherwise, the arguments must lead to one target with one file. That file is fixed.
 * @throws UsageError
 */
export async function fixFiles(input: LintInput, fixOptions: FixOptions, io: Io): Promise<ExitCode> {
  const request = await prepareLint(input, io)
  const foundTargets = await resolveLintPaths(input, io)
  // Case 1. Targets are only searched for in FILE and FOLDER arguments.
  if (!foundTargets) return fixRequestedFile(request, fixOptions, io)

  // `coverage` says which parts of a folder were checked. It is null if the user has named only files.
  const isFolderGiven = foundTargets.coverage !== null
  // `isInFolder` makes the report leave out the findings with the severity `info`.
  const options: FixOptions = { ...fixOptions, isInFolder: isFolderGiven }
  const hasSeveralTargets = foundTargets.targets.length > 1
  // Case 2.
  if (options.write && (isFolderGiven || hasSeveralTargets))
    return fixAllAndLintAgain(foundTargets, request, options, io)

  // Case 3.
  if (mayNeedSeveralFiles(foundTargets))
    throw new UsageError('--fix takes one file; --fix --write takes several')
  const [target] = foundTargets.targets
  if (!target) return 0
  return fixRequestedFile(buildSingleFileRequest(target, foundTargets, request), options, io)
}

/**
 * Checks whether there are several targets, or whether the values of the only target may be in several files.
 */
function mayNeedSeveralFiles({ targets, coverage }: LintTargets): boolean {
  const [target] = targets
  const hasOtherValuesFiles =
    target?.repositoryValuesFiles?.some(({ name }) => name !== target.filePath) ?? false
  // A gap is a part of the folder that we could not evaluate, so it may hide another values file.
  const hasGaps = coverage !== null && coverage.gaps.length > 0
  return targets.length > 1 || hasOtherValuesFiles || hasGaps
}

/**
 * Saves the safe fixes of all targets. Then it checks the saved files, and prints one report for all of them.
 */
async function fixAllAndLintAgain(
  foundTargets: LintTargets,
  request: LintRequest,
  options: FixOptions,
  io: Io,
): Promise<ExitCode> {
  const exitCodes = await saveAllFixes(foundTargets, request, options, io)
  // Reading the files again would repeat the messages on standard error, so those are discarded.
  const lintResult = await runLint(request, { ...io, err: () => {} })
  await io.out(formatLintReport(lintResult.releases, options, lintResult.coverage))
  return exitCodes.includes(cannotWriteExitCode) ? cannotWriteExitCode : lintResult.exitCode
}

/**
 * Saves the safe fixes of all targets, without a report: first those in repositories, and then those in
 * single files. Returns an exit code for each repository and each single file.
 */
async function saveAllFixes(
  foundTargets: LintTargets,
  request: LintRequest,
  options: FixOptions,
  io: Io,
): Promise<readonly ExitCode[]> {
  const exitCodes: ExitCode[] = []
  const fixesByRepository = await collectRepositoryFixes(foundTargets, request, options, io)
  for (const [repositoryFiles, clusterFixes] of fixesByRepository) {
    const { repairRepository } = await import('./repair-repository.ts')
    exitCodes.push(await repairRepository(repositoryFiles, clusterFixes, io))
  }

  const ioWithoutReport = { ...io, out: () => Promise.resolve() }
  for (const target of foundTargets.targets) {
    const isAlreadyFixed = target.repository !== undefined
    if (isAlreadyFixed) continue
    const fileRequest = buildSingleFileRequest(target, foundTargets, request)
    exitCodes.push(await fixRequestedFile(fileRequest, options, ioWithoutReport))
  }
  return exitCodes
}

/**
 * Lists the findings that have a safe fix, for each target in a repository. Nothing is saved yet. The result
 * is grouped by repository, so that each repository is written once. A repository is identified by its array
 * of files.
 */
async function collectRepositoryFixes(
  foundTargets: LintTargets,
  request: LintRequest,
  options: FixOptions,
  io: Io,
): Promise<ReadonlyMap<readonly NamedFile[], readonly ClusterFixes[]>> {
  const fixesByRepository = new Map<readonly NamedFile[], ClusterFixes[]>()
  // `valuesSources` are the objects from which a target may take values, such as ConfigMaps.
  const requestWithSources = { ...request, valuesSources: foundTargets.valuesSources }
  for (const target of foundTargets.targets) {
    // A target with a repository always has `cluster` too, which holds its label.
    const { repository, cluster } = target
    if (!repository || !cluster) continue
    const lintedRelease = await checkTarget(target, requestWithSources, io)
    // `fixInputs` holds the config and its findings. It is null if the values cannot be read.
    const { fixInputs } = lintedRelease
    if (fixInputs === null) continue
    // The findings whose fixes could be applied in memory are the ones to fix in the files.
    const fixableFindings = computeSafeFixes(fixInputs, options).applied
    const clusterFixes = fixesByRepository.get(repository.files) ?? []
    clusterFixes.push({
      label: cluster.uniqueLabel,
      config: fixInputs.verdict.config,
      fixableFindings,
    })
    fixesByRepository.set(repository.files, clusterFixes)
  }
  return fixesByRepository
}

/** Narrows the request of the whole command to one target and the file that defines it. */
function buildSingleFileRequest(
  target: LintTarget,
  foundTargets: LintTargets,
  request: LintRequest,
): LintRequest {
  return {
    ...request,
    file: [target.filePath],
    // A file can install several virtual clusters. The ID selects one of them.
    release: target.releaseIdInFile,
    // The release as the search for targets has imported it, with the name and chart version found there.
    identityFromFolder: target.identityFromFolder,
    folderFiles: target.folderFiles,
    valuesSources: foundTargets.valuesSources,
  }
}

/** Checks the values in `request.file` and fixes them. Prints the fixed file, or saves it with `--write`. */
async function fixRequestedFile(request: LintRequest, options: FixOptions, io: Io): Promise<ExitCode> {
  const lintedRelease = await checkRelease(request, io)
  const { fixInputs, loadedRelease } = lintedRelease
  if (fixInputs === null) return reportUnreadableFile(lintedRelease, options, io)

  const [originalFile = emptyValuesFile] = loadedRelease.inputFiles
  const valuesFile = request.file?.[0]
  const filePathToOverwrite = options.write && valuesFile !== undefined ? getInputName(valuesFile) : null
  return fixValuesFile(
    {
      ...fixInputs,
      // These two functions put the fixed values back into a file that holds more than the values, such as
      // the values of a wrapper chart or a HelmRelease.
      insertIntoWrapperValues: loadedRelease.insertIntoWrapperValues,
      rewriteValuesInFile: loadedRelease.rewriteValuesInFile,
      // The chart version, if a comment at the top of the file states it.
      versionFromComment: loadedRelease.versionFromHeader,
      originalFile,
      options,
      filePathToOverwrite,
    },
    io,
  )
}

async function reportUnreadableFile(
  lintedRelease: LintedRelease,
  options: FixOptions,
  io: Io,
): Promise<ExitCode> {
  const report = formatLintReport([lintedRelease], options)
  // Without `--write`, standard output is reserved for the values.
  if (options.write) await io.out(report)
  else io.err(report)
  return getLintExitCode(lintedRelease.verdict.findings, lintedRelease.failOn)
}
