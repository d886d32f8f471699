import type { NamedFile } from '../../repositories/index.ts'
import { type ExitCode, type Io } from '../command.ts'
import { resolveLintPaths, prepareLint, runLint } from '../operations/lint.ts'
import { UsageError } from '../usage-error.ts'
import { checkTarget, type LintRequest } from './check.ts'
import type { LintInput } from './options.ts'
import { type FixOptions, fixSingleRelease } from './fix-single-release.ts'
import type { ClusterFixes } from './repair-repository.ts'
import { formatLintReport } from './report.ts'
import type { LintTarget, LintTargets } from './folder-targets.ts'
import { computeSafeFixes } from './compute-safe-fixes.ts'
import { describeLineEndRepair } from './line-ends.ts'
import { saveFixedFile } from './fix-values-file.ts'

// Runs `lint --fix`. The command scans its FILE and FOLDER arguments for virtual clusters. Each virtual
// cluster that the scan finds is a "target".
//
// A "repository" is a scanned folder in which a tool such as Flux or Kustomize builds the values of a target.
// Those values can be spread over several files.

/**
 * Applies the safe fixes, and reports the findings that remain. Without `--write`, the fixed file is printed,
 * so only one file can be fixed.
 * @throws UsageError
 */
export async function fixFiles(commandLine: LintInput, givenOptions: FixOptions, io: Io): Promise<ExitCode> {
  // A request says what to check. It starts as the command line, plus a function that loads the host facts.
  const initialRequest = await prepareLint(commandLine, io)
  const scan = await resolveLintPaths(commandLine, io)
  // Without a FILE or FOLDER argument, nothing is scanned. The values then come from `--file`.
  if (!scan) return fixSingleRelease(initialRequest, givenOptions, io)

  // The scan has also found the objects from which a target may take values, such as ConfigMaps.
  const request: LintRequest = { ...initialRequest, valuesSources: scan.valuesSources }
  // Only the scan of a folder has a `coverage`, which tells how much of the folder could be checked.
  const isInFolder = scan.coverage !== null
  // The report must know about a folder too, because the report for a folder leaves out the notes.
  const options: FixOptions = { ...givenOptions, isInFolder }
  const hasSeveralTargets = scan.targets.length > 1
  if (options.write && (isInFolder || hasSeveralTargets))
    return fixAllAndLintAgain(scan.targets, request, options, io)

  if (hasSeveralTargets || mayHaveValuesInOtherFiles(scan))
    throw new UsageError('--fix takes one file; --fix --write takes several')
  const [onlyTarget] = scan.targets
  if (!onlyTarget) return 0
  // All values of the target are in one file. So even in a repository, it is enough to fix that file.
  return fixSingleRelease(narrowRequestToTarget(request, onlyTarget), options, io)
}

/**
 * Checks whether the values of the only target may come from other files than the file that defines the
 * target.
 */
function mayHaveValuesInOtherFiles({ targets, coverage }: LintTargets): boolean {
  const [target] = targets
  const hasOtherValuesFiles =
    target?.repositoryValuesFiles?.some(({ name }) => name !== target.filePath) ?? false
  // A gap is a part of the folder that we could not evaluate, so it may hide another values file.
  const hasGaps = coverage !== null && coverage.gaps.length > 0
  return hasOtherValuesFiles || hasGaps
}

/**
 * Returns a request that checks only one target, and reads the values from the file that defines the target.
 */
function narrowRequestToTarget(request: LintRequest, target: LintTarget): LintRequest {
  return {
    ...request,
    file: [target.filePath],
    // A file can install several virtual clusters. The ID selects one of them.
    release: target.releaseIdInFile,
    // The release name and the chart version. The scan may have found them in another file, such as a script.
    identityFromFolder: target.identityFromFolder,
    // All files of the scanned folder.
    folderFiles: target.folderFiles,
  }
}

const cannotWriteExitCode = 2

/**
 * Saves the safe fixes of all targets. Then it checks the saved files, and prints one report for all of them.
 */
async function fixAllAndLintAgain(
  targets: readonly LintTarget[],
  request: LintRequest,
  options: FixOptions,
  io: Io,
): Promise<ExitCode> {
  const fixExitCodes: ExitCode[] = []

  // 1. Fix the targets in repositories. Each repository is written once, with the fixes of all its targets.
  await saveRepairedLineEnds(
    targets.filter((target) => target.repository),
    io,
  )
  const fixesByRepository = await collectRepositoryFixes(targets, request, options, io)
  for (const [repositoryFiles, clusterFixes] of fixesByRepository) {
    const { repairRepository } = await import('./repair-repository.ts')
    fixExitCodes.push(await repairRepository(repositoryFiles, clusterFixes, io))
  }

  // 2. Fix the other targets, file by file. Their reports are discarded, because step 3 reports on all
  //    targets.
  const ioWithoutReport = { ...io, out: () => Promise.resolve() }
  const otherTargets = targets.filter((target) => target.repository === undefined)
  for (const target of otherTargets) {
    fixExitCodes.push(
      await fixSingleRelease(narrowRequestToTarget(request, target), options, ioWithoutReport),
    )
  }

  // 3. Check the saved files. That would repeat the messages on standard error, so those are discarded.
  const lintResult = await runLint(request, { ...io, err: () => {} })
  await io.out(formatLintReport(lintResult.releases, options, lintResult.coverage))
  return fixExitCodes.includes(cannotWriteExitCode) ? cannotWriteExitCode : lintResult.exitCode
}

async function saveRepairedLineEnds(targets: readonly LintTarget[], io: Io): Promise<void> {
  const files = targets.flatMap((target) =>
    [target.alreadyReadFile ?? [], target.repositoryValuesFiles ?? []].flat(),
  )
  for (const [filePath, { text, damagedText }] of new Map(files.map((file) => [file.name, file]))) {
    if (damagedText === undefined) continue
    await saveFixedFile(io, { filePath, oldText: text, newText: text })
    io.err(describeLineEndRepair(filePath))
  }
}

/**
 * Lists the findings that have a safe fix, for each target in a repository. Nothing is saved yet. The result
 * is grouped by repository. A repository is identified by its array of files.
 */
async function collectRepositoryFixes(
  targets: readonly LintTarget[],
  request: LintRequest,
  options: FixOptions,
  io: Io,
): Promise<ReadonlyMap<readonly NamedFile[], readonly ClusterFixes[]>> {
  const fixesByRepository = new Map<readonly NamedFile[], ClusterFixes[]>()
  for (const target of targets) {
    const { repository } = target
    // Every target in a repository has a label, so the test of the label only satisfies the compiler.
    const label = target.cluster?.uniqueLabel
    if (!repository || label === undefined) continue
    // `fixInputs` holds the config and its findings. It is null if the values cannot be read.
    const { fixInputs } = await checkTarget(target, request, io)
    if (fixInputs === null) continue
    // The fixes are tried in memory. `applied` lists the findings for which that has worked.
    const fixableFindings = computeSafeFixes(fixInputs, options).applied
    const clusterFixes = fixesByRepository.get(repository.files) ?? []
    clusterFixes.push({ label, config: fixInputs.verdict.config, fixableFindings })
    fixesByRepository.set(repository.files, clusterFixes)
  }
  return fixesByRepository
}
