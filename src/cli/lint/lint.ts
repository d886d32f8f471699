import { runBatch } from '../batch.ts'
import { printUnredacted } from '../command.ts'
import { runLint } from '../operations/lint.ts'
import { defineCommand } from '../options/define-command.ts'
import { setOptionNames } from '../set-values.ts'
import { printConfig, loadTeamFile } from '../team-file.ts'
import { UsageError } from '../usage-error.ts'
import { lintOptions, type LintOptions } from './options.ts'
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
  run: async (options, io, paths) => {
    if (options.printConfig) {
      await printConfig(io, 'lint', options, await loadTeamFile(io, options, paths[0] ?? options.file?.[0]))
      return 0
    }
    if (options.batch) {
      await runBatch(io, 'lint')
      return 0
    }
    checkFixOptions(options, paths)
    const { output, verbose, all, write = false } = options
    const format = { output, verbose, all, colours: io.colours, secrets: io.secrets }
    const input = { ...options, paths }
    if (options.fix) return (await import('./fix.ts')).fixFiles(input, { ...format, write }, io)
    const { configurations, coverage, exitCode } = await runLint(input, io)
    const report = formatLintReport(configurations, format, coverage)
    // The last line only counts findings. If it is the whole report, nothing is quoted, so the files need no
    // search for secrets.
    const isOnlyCount = output === 'text' && !report.trimEnd().includes('\n')
    await (isOnlyCount ? printUnredacted(io, report) : io.out(report))
    return exitCode
  },
})

/** @throws UsageError if `--fix` or `--write` does not go with the other options */
function checkFixOptions(options: LintOptions, paths: readonly string[]): void {
  const { output, fix, write, file = [] } = options
  const files = [...file, ...paths]
  if (fix && file.length > 1) throw new UsageError('--fix takes one file')
  if (fix && setOptionNames.some((name) => options[name]))
    throw new UsageError('--fix changes the file, so it takes no --set')
  if (write && !fix) throw new UsageError('--write needs --fix')
  if (write && (files.length === 0 || files.includes('-'))) throw new UsageError('--write needs a file')
  if (fix && !write && output !== 'text')
    throw new UsageError(`--output ${output} with --fix needs --write, because the values are printed`)
}
