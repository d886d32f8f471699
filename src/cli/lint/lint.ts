import { runBatch } from '../batch.ts'
import { type ExitCode, type Io, printUnredacted } from '../command.ts'
import { runLint } from '../operations/lint.ts'
import { defineCommand } from '../options/define-command.ts'
import { helmSetOptionKeys } from '../input/set-values.ts'
import { loadTeamFile } from '../input/team-file.ts'
import { printEffectiveTeamSettings } from '../input/team-options.ts'
import { UsageError } from '../usage-error.ts'
import { type LintInput, lintOptions, type LintOptions, type ReportOptions } from './options.ts'
import { formatLintReport } from './report.ts'

const usage = `Finds values that Helm, the API server, the scheduler or the control plane will reject, and settings that are risky.

Usage: vcluster-wizard lint [FILE or FOLDER ...] [options]
       vcluster-wizard lint --batch < requests > answers`

const details = `Each FILE is checked by itself; -f merges files into one configuration. In a FOLDER, files that install vCluster are checked,
and values files with "controlPlane" or "vcluster" in their path. Flux, Argo CD and Kustomize are evaluated: each virtual cluster
is checked with all of its values, and findings name the file that sets them. What can hide or change a virtual
cluster and cannot be evaluated is a warning, file-not-checked. It is an error if a file is broken or missing, or
if nothing was checked.

Rules that need to know the host cluster are skipped unless you describe it. Findings without a place in the file
are reported at 1:1. A line of a batch is {"id", "chart", "values"} and optionally "release": {"name",
"namespace", "isUpgrade"}, "kubeVersion" and "cluster": {"intent", "platform", "nodes", "zones", "licence",
"previous": {"chart", "values"}}; the answer is {"id", "findings": [{"rule", "severity", "path", "message", "fix"}]},
or {"id", "error": {"kind", "message"}} for a line that cannot be understood.

Exit codes: 0 no errors, 1 errors found, 2 usage error. With --fail-on, warnings or all findings count as well.`

/** `vcluster-wizard lint`. */
export const lintCommand = defineCommand({
  usage,
  options: lintOptions,
  details,
  allowPositionals: true,
  run: async (options, io, filesAndFolders) => {
    if (options.printConfig) {
      const teamFile = await loadTeamFile(io, options, filesAndFolders[0] ?? options.file?.[0])
      await printEffectiveTeamSettings(io, 'lint', options, teamFile)
      return 0
    }
    if (options.batch) {
      await runBatch(io, options.includeText ? 'lint-with-text' : 'lint')
      return 0
    }
    const paths = (await io.expandWildcards?.(filesAndFolders)) ?? filesAndFolders
    assertFixOptionsFit(options, paths)
    const { output, verbose, all, includeText, write = false } = options
    const reportOptions: ReportOptions = {
      output,
      verbose,
      all,
      includeText,
      colours: io.colours,
      secrets: io.secrets,
    }
    const input: LintInput = { ...options, paths }
    if (!options.fix) return printFindings(input, reportOptions, io)
    const { fixFiles } = await import('./fix.ts')
    return fixFiles(input, { ...reportOptions, write }, io)
  },
})

async function printFindings(input: LintInput, reportOptions: ReportOptions, io: Io): Promise<ExitCode> {
  const { releases, coverage, exitCode } = await runLint(input, io)
  const report = formatLintReport(releases, reportOptions, coverage)
  // `io.out` hides secrets, for which it must search the input files. A report of one line only counts the
  // findings and quotes no value, so it can skip that search.
  const isOnlySummary = reportOptions.output === 'text' && !report.trimEnd().includes('\n')
  if (isOnlySummary) await printUnredacted(io, report)
  else await io.out(report)
  return exitCode
}

/** @throws UsageError if `--fix` or `--write` does not go with the other options */
function assertFixOptionsFit(options: LintOptions, filesAndFolders: readonly string[]): void {
  const { output, fix: shouldFix, write: shouldWrite, file: filesToMerge = [] } = options
  if (!shouldFix) {
    if (shouldWrite) throw new UsageError('--write needs --fix')
    return
  }
  if (filesToMerge.length > 1) throw new UsageError('--fix takes one file')
  const hasHelmSetOption = helmSetOptionKeys.some((key) => options[key])
  if (hasHelmSetOption) throw new UsageError('--fix changes the file, so it takes no --set')

  const inputPaths = [...filesToMerge, ...filesAndFolders]
  const readsStandardInput = inputPaths.length === 0 || inputPaths.includes('-')
  if (shouldWrite && readsStandardInput) throw new UsageError('--write needs a file')
  if (!shouldWrite && output !== 'text') {
    throw new UsageError(`--output ${output} with --fix needs --write, because the values are printed`)
  }
}
