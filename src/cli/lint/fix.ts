import type { NamedFile } from '../../repositories/index.ts'
import { type ExitCode, type Io } from '../command.ts'
import { emptyValuesFile } from '../load-release.ts'
import { findLintTargets, prepareLint, runLint } from '../operations/lint.ts'
import { UsageError } from '../usage-error.ts'
import { checkConfiguration, checkTarget, type LintRequest } from './check.ts'
import { getLintExitCode, type LintInput, type ReportOptions } from './options.ts'
import { applySafeFixes, repairFile } from './repair.ts'
import type { ClusterFixes } from './repair-repository.ts'
import { formatLintReport, type ListOptions } from './report.ts'
import type { LintTarget, LintTargets } from './folder-targets.ts'
import { getInputName } from '../read-input.ts'

// `lint --fix`. A virtual cluster in a repository may take its values from several files, so its fixes are
// written back by `repair-repository.ts`. A single file is fixed by `repair.ts`.

interface FixOptions extends ReportOptions, ListOptions {
  /** Whether files are saved, instead of printing the values. */
  readonly write: boolean
}

/** `lint --fix`: applies the safe fixes, and reports what remains. @throws UsageError */
export async function fixFiles(input: LintInput, fixOptions: FixOptions, io: Io): Promise<ExitCode> {
  const request = await prepareLint(input, io)
  const lintTargets = await findLintTargets(input, io)
  if (!lintTargets) return fixSingleFile(request, fixOptions, io)
  const { targets, holders, coverage } = lintTargets
  const options = { ...fixOptions, isInFolder: coverage !== null }

  // Several virtual clusters: save all fixes, and then check again. `coverage` is null unless a folder was
  // given.
  if (options.write && (coverage || targets.length > 1)) {
    const code = await fixAllTargets(lintTargets, request, options, io)
    // The notes about the files are already printed, so discard standard error.
    const remaining = await runLint(request, { ...io, err: () => {} })
    await io.out(formatLintReport(remaining.configurations, options, remaining.coverage))
    return code === 2 ? 2 : remaining.exitCode
  }

  // Otherwise, there must be one virtual cluster with all of its values in one file.
  const [first] = targets
  const hasUncheckedParts = coverage !== null && coverage.gaps.length > 0
  const usesOtherFiles = first?.sources?.some(({ name }) => name !== first.file)
  if (targets.length > 1 || hasUncheckedParts || usesOtherFiles)
    throw new UsageError('--fix takes one file; --fix --write takes several')
  if (!first) return 0
  const { file, release, inFolder, folder } = first
  return fixSingleFile(
    { ...request, file: [file], release, releaseFromFolder: inFolder, folder, valuesSources: holders },
    options,
    io,
  )
}

/** Saves the safe fixes of all targets, without a report. Returns 2 if one cannot be written. */
async function fixAllTargets(
  { targets, holders }: LintTargets,
  request: LintRequest,
  options: FixOptions,
  io: Io,
): Promise<ExitCode> {
  const codes: ExitCode[] = []
  const repositories = new Map<readonly NamedFile[], ClusterFixes[]>()
  const singleFileTargets: LintTarget[] = []
  // Collect the fixes of each repository, so that they are written together. `holders` are objects such as
  // ConfigMaps from which values are taken.
  for (const target of targets) {
    const { repository, cluster } = target
    if (!repository || !cluster) {
      singleFileTargets.push(target)
      continue
    }
    const { fixable } = await checkTarget(target, { ...request, valuesSources: holders }, io)
    if (!fixable) continue
    const clusters = repositories.get(repository.files) ?? []
    const { applied } = applySafeFixes(fixable, options)
    clusters.push({ label: cluster.uniqueLabel, config: fixable.verdict.config, applied })
    repositories.set(repository.files, clusters)
  }
  for (const [files, clusters] of repositories)
    codes.push(await (await import('./repair-repository.ts')).repairRepository(files, clusters, io))
  const quietIo = { ...io, out: () => Promise.resolve() }
  for (const { file, release, inFolder, folder } of singleFileTargets)
    codes.push(
      await fixSingleFile(
        { ...request, file: [file], release, releaseFromFolder: inFolder, folder, valuesSources: holders },
        options,
        quietIo,
      ),
    )
  return codes.includes(2) ? 2 : 0
}

async function fixSingleFile(request: LintRequest, options: FixOptions, io: Io): Promise<ExitCode> {
  const checked = await checkConfiguration(request, io)
  const { opened, fixable, verdict, failOn } = checked
  const [source = emptyValuesFile] = opened.inputFiles
  const [input] = request.file ?? []
  const file = options.write && input !== undefined ? getInputName(input) : null
  if (fixable) return repairFile({ ...opened, ...fixable, source, options, file }, io)
  // The file cannot be read, so it is only reported.
  const text = formatLintReport([checked], options)
  // Without `--write`, standard output is reserved for the values.
  if (options.write) await io.out(text)
  else io.err(text)
  return getLintExitCode(verdict.findings, failOn)
}
