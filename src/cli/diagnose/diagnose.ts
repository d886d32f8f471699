import type { ExitCode } from '../command.ts'
import { toPublicDiagnosis, type DiagnosisReport } from './diagnosis-report.ts'
import { formatDiagnosis } from './diagnosis-text.ts'
import { diagnoseOptions, runDiagnosis } from '../operations/diagnose.ts'
import { defineOutputOption, teamOptions } from '../options/common.ts'
import { defineCommand } from '../options/define-command.ts'
import { toLogSafeJson } from '../safe-text.ts'
import { loadTeamFile } from '../input/team-file.ts'
import { UsageError } from '../usage-error.ts'
import { printEffectiveTeamSettings } from '../input/team-options.ts'

// The command `vcluster-wizard diagnose`: its help texts, its output and its exit code.

const usage = `Finds the cause of an error, and shows how to repair it without losing data.

Usage: vcluster-wizard diagnose [FILE] [options]
       kubectl describe pod POD | vcluster-wizard diagnose -f vcluster.yaml

FILE contains what you see: pods, events, log lines, or errors of Helm, Argo CD, Flux, vcluster or kubectl. Without it,
standard input is read. The text is not stored, and secrets in it are not printed.`

const details = `There are three answers: a known cause with steps, "Healthy" with what proves it, or not known, with one more command to run
and no steps. Commands that change something are printed only if the text shows whose cluster it is. They are marked, and follow
the command that confirms the cause. NAME, NAMESPACE and other words in capitals stand for what the text does not say.

Exit codes: 0 healthy, a trial has passed, or a failure in "helm history" is over; 1 a cause was found or is not known yet;
2 usage error, or the text is too long.`

/** The command `diagnose`. It reads an error text from a file, or from standard input if the file is `-`. */
export const diagnoseCommand = defineCommand({
  usage,
  options: { ...diagnoseOptions, ...teamOptions, output: defineOutputOption(['text', 'json']) },
  details,
  allowPositionals: true,
  run: async (options, io, [errorFilePath = '-', ...extraArguments]) => {
    // `--print-config` only shows the options in effect, with the defaults from the team's file.
    if (options.printConfig) {
      const firstValuesFilePath = options.file?.[0]
      const teamFile = await loadTeamFile(io, options, firstValuesFilePath)
      await printEffectiveTeamSettings(io, 'diagnose', options, teamFile)
      return 0
    }
    if (extraArguments.length > 0) throw new UsageError('takes one file; values files follow -f')
    // The option `text` takes the path of the file with the error text, not the text itself.
    const report = await runDiagnosis({ ...options, text: errorFilePath }, io)
    await io.out(options.output === 'json' ? formatAsJson(report) : formatDiagnosis(report))
    return chooseExitCode(report)
  },
})

function formatAsJson(report: DiagnosisReport): string {
  const indentWidth = 2
  return `${toLogSafeJson(toPublicDiagnosis(report), indentWidth)}\n`
}

function chooseExitCode({ diagnosis }: DiagnosisReport): ExitCode {
  // If `helm history` shows a deployed revision after the failed one, no cause is known, but nothing needs
  // repair.
  const isFailureOver = diagnosis.kind === 'unknown' && diagnosis.isResolved
  const isTrialPassed = diagnosis.kind === 'unknown' && diagnosis.isTrialPassed
  return diagnosis.kind === 'healthy' || isFailureOver || isTrialPassed ? 0 : 1
}
