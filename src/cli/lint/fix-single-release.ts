import type { ExitCode, Io } from '../command.ts'
import { emptyValuesFile } from '../input/load-release.ts'
import { getInputName } from '../input/read-input.ts'
import { type LintedRelease, checkRelease, type LintRequest } from './check.ts'
import { fixValuesFile } from './fix-values-file.ts'
import { getLintExitCode, type ReportOptions } from './options.ts'
import type { FindingFilterOptions } from './report-findings.ts'
import { formatLintReport } from './report.ts'

// Runs `lint --fix` for one release whose values are in one file. It checks the values first, and then hands
// the file and the findings over to be fixed.

export interface FixOptions extends ReportOptions, FindingFilterOptions {
  /** Whether fixed files are saved instead of printed. */
  readonly write: boolean
}

/**
 * Fixes the file that the request names, and reports the findings that remain. The fixed file is printed, or
 * saved with `--write`.
 */
export async function fixSingleRelease(request: LintRequest, options: FixOptions, io: Io): Promise<ExitCode> {
  const checkResult = await checkRelease(request, io)
  // `fixInputs` has the values and their findings. It is null if the values cannot be read.
  const { fixInputs, loadedRelease } = checkResult
  if (fixInputs === null) return reportUnreadableFile(checkResult, options, io)

  const [originalFile = emptyValuesFile] = loadedRelease.inputFiles
  // `request.file` is a list, because the option `--file` can be repeated.
  const fileArgument = request.file?.[0]
  const filePathToOverwrite = options.write && fileArgument !== undefined ? getInputName(fileArgument) : null
  return fixValuesFile(
    {
      ...fixInputs,
      // The file may hold more than the values, as a HelmRelease does. The next two functions put the fixed
      // values back into such a file.
      replaceInWholeFile: loadedRelease.replaceInWholeFile,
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
  checkResult: LintedRelease,
  options: FixOptions,
  io: Io,
): Promise<ExitCode> {
  const report = formatLintReport([checkResult], options)
  // Without `--write`, standard output is reserved for the values.
  if (options.write) await io.out(report)
  else io.err(report)
  return getLintExitCode(checkResult.verdict.findings, checkResult.failOn)
}
