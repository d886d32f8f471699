import type { NamedFile } from '../../repositories/index.ts'
import { type ExitCode, type Io } from '../command.ts'
import { emptyValuesFile } from '../load-release.ts'
import { resolveLintPaths, prepareLint, runLint } from '../operations/lint.ts'
import { UsageError } from '../usage-error.ts'
import { type LintedRelease, checkConfiguration, checkTarget, type LintRequest } from './check.ts'
import { getLintExitCode, type LintInput, type ReportOptions } from './options.ts'
import { fixValuesFile } from './fix-values-file.ts'
import type { ClusterFixes } from './repair-repository.ts'
import { formatLintReport } from './report.ts'
import type { LintTarget, LintTargets } from './folder-targets.ts'
import { getInputName } from '../read-input.ts'
import { computeSafeFixes } from './compute-safe-fixes.ts'
import type { FindingFilterOptions } from './report-findings.ts'

// Runs `lint --fix`. A "target" is one virtual cluster to check. In a repository, it may take its values from
// several files, so its fixes are written back by `repair-repository.ts`. A single file is fixed by
// `fix-values-file.ts`.

interface FixOptions extends ReportOptions, FindingFilterOptions {
  /** Whether files are saved, instead of printing the values. */
  readonly write: boolean
}

const cannotWriteExitCode = 2

/**
 * Applies the safe fixes, and reports the findings that remain.
 * @throws UsageError
 */
export async function fixFiles(input: LintInput, fixOptions: FixOptions, io: Io): Promise<ExitCode> {
  const request = await prepareLint(input, io)
  const lintTargets = await resolveLintPaths(input, io)
  // Without a FILE or FOLDER argument, there is only the configuration of `-f`.
  if (!lintTargets) return fixSingleFile(request, fixOptions, io)

  // The coverage says which parts of a folder were checked, so it exists only for a folder.
  const isFolderGiven = lintTargets.coverage !== null
  const options: FixOptions = { ...fixOptions, isInFolder: isFolderGiven }
  const hasSeveralTargets = lintTargets.targets.length > 1
  if (options.write && (isFolderGiven || hasSeveralTargets))
    return fixAllAndLintAgain(lintTargets, request, options, io)

  // From here on, the fixed values are printed or saved as one file.
  if (mayHaveValuesInSeveralFiles(lintTargets))
    throw new UsageError('--fix takes one file; --fix --write takes several')
  const [target] = lintTargets.targets
  if (!target) return 0
  return fixSingleFile(buildSingleFileRequest(target, lintTargets, request), options, io)
}

/** Returns false only if there is at most one virtual cluster, and all of its values are in one file. */
function mayHaveValuesInSeveralFiles({ targets, coverage }: LintTargets): boolean {
  if (targets.length > 1) return true
  const hasUncheckedParts = coverage !== null && coverage.gaps.length > 0
  const [target] = targets
  const hasValuesInOtherFiles =
    target?.repositoryValuesFiles?.some(({ name }) => name !== target.filePath) ?? false
  return hasUncheckedParts || hasValuesInOtherFiles
}

async function fixAllAndLintAgain(
  lintTargets: LintTargets,
  request: LintRequest,
  options: FixOptions,
  io: Io,
): Promise<ExitCode> {
  const exitCodes = await saveAllFixes(lintTargets, request, options, io)
  // The remarks about the files are already printed, so discard standard error.
  const lintResult = await runLint(request, { ...io, err: () => {} })
  await io.out(formatLintReport(lintResult.releases, options, lintResult.coverage))
  return exitCodes.includes(cannotWriteExitCode) ? cannotWriteExitCode : lintResult.exitCode
}

/**
 * Saves the safe fixes of all targets, without a report. Returns an exit code for each repository and single
 * file.
 */
async function saveAllFixes(
  lintTargets: LintTargets,
  request: LintRequest,
  options: FixOptions,
  io: Io,
): Promise<readonly ExitCode[]> {
  const exitCodes: ExitCode[] = []
  const fixesByRepository = await collectRepositoryFixes(lintTargets, request, options, io)
  for (const [repositoryFiles, clusterFixes] of fixesByRepository) {
    const { repairRepository } = await import('./repair-repository.ts')
    exitCodes.push(await repairRepository(repositoryFiles, clusterFixes, io))
  }

  const ioWithoutReport = { ...io, out: () => Promise.resolve() }
  for (const target of lintTargets.targets) {
    const isAlreadyFixedWithRepository = target.repository && target.cluster
    if (isAlreadyFixedWithRepository) continue
    const fileRequest = buildSingleFileRequest(target, lintTargets, request)
    exitCodes.push(await fixSingleFile(fileRequest, options, ioWithoutReport))
  }
  return exitCodes
}

/**
 * Works out the safe fixes in memory, and groups them so that each repository is written once. The targets of
 * one repository share the same array of files, which serves as the key.
 */
async function collectRepositoryFixes(
  lintTargets: LintTargets,
  request: LintRequest,
  options: FixOptions,
  io: Io,
): Promise<ReadonlyMap<readonly NamedFile[], readonly ClusterFixes[]>> {
  const fixesByRepository = new Map<readonly NamedFile[], ClusterFixes[]>()
  for (const target of lintTargets.targets) {
    const { repository, cluster } = target
    if (!repository || !cluster) continue
    const lintedRelease = await checkTarget(
      target,
      { ...request, valuesSources: lintTargets.valuesSources },
      io,
    )
    const { fixInputs } = lintedRelease
    const isUnreadable = fixInputs === null
    if (isUnreadable) continue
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

function buildSingleFileRequest(
  target: LintTarget,
  lintTargets: LintTargets,
  request: LintRequest,
): LintRequest {
  return {
    ...request,
    file: [target.filePath],
    release: target.releaseIdInFile,
    releaseFromFolder: target.releaseFromFolder,
    folderFiles: target.folderFiles,
    valuesSources: lintTargets.valuesSources,
  }
}

async function fixSingleFile(request: LintRequest, options: FixOptions, io: Io): Promise<ExitCode> {
  const lintedRelease = await checkConfiguration(request, io)
  const { fixInputs } = lintedRelease
  const isUnreadable = fixInputs === null
  if (isUnreadable) return reportUnreadableFile(lintedRelease, options, io)

  const { inputFiles, insertIntoWrapperValues, rewriteValuesInFile, versionFromComment } =
    lintedRelease.loadedRelease
  const [originalFile = emptyValuesFile] = inputFiles
  const valuesFile = request.file?.[0]
  const outputFilePath = options.write && valuesFile !== undefined ? getInputName(valuesFile) : null
  return fixValuesFile(
    {
      ...fixInputs,
      insertIntoWrapperValues,
      rewriteValuesInFile,
      versionFromComment,
      originalFile,
      options,
      filePathToOverwrite: outputFilePath,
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
