import { defaultConfig, type Finding, type Severity } from '../../core/index.ts'
import type { Io, OptionsWithInlineFiles } from '../command.ts'
import type { createHostFactsLoader } from '../host-files.ts'
import {
  batchOption,
  clusterOption,
  defineConfigurationOptions,
  optionValues,
  defineOutputOption,
  teamOptions,
} from '../options/common.ts'
import type { OptionTable, OptionValues } from '../options/table.ts'
import type { PathOrText } from '../read-input.ts'

// The options of `lint`, and the exit code that follows from `--fail-on`.

export const lintOptions = {
  ...defineConfigurationOptions(defaultConfig.release),
  cluster: clusterOption,
  output: defineOutputOption(optionValues.output),
  verbose: { type: 'flag', help: 'also print fixes and reasons (text only)' },
  all: { type: 'flag', help: 'also print notes about defaults, and for a FOLDER all notes (text only)' },
  failOn: {
    type: 'choice',
    argument: 'WORD',
    choices: optionValues.failOn,
    formerName: { key: 'maxSeverity', choices: optionValues.severity },
    help: 'least severe finding that makes the command fail',
    defaultDescription: 'error',
  },
  skipOtherFiles: {
    type: 'flag',
    help: 'skip each FILE that is readable but not about vCluster, such as a manifest without values',
  },
  ...teamOptions,
  fix: {
    type: 'flag',
    help: 'apply the safe fixes of listed findings and print the values; findings go to standard error',
  },
  write: { type: 'flag', help: 'with --fix: save the files that set the values, and print the findings' },
  batch: batchOption,
} as const satisfies OptionTable

export type LintOptions = OptionValues<typeof lintOptions>

/** The lowest severity that makes the command fail. */
export type FailOn = Severity | 'never'

/**
 * The options of `lint` that decide what is checked. Those about printing and fixing are left out, and each
 * file may be a path or a text.
 */
export interface LintInput extends OptionsWithInlineFiles<
  Omit<LintOptions, 'verbose' | 'all' | 'fix' | 'write'>,
  'file' | 'cluster'
> {
  /** Files and folders that are each checked separately. The items of `file`, in contrast, are merged. */
  readonly paths?: readonly PathOrText[] | undefined
  /** Reuses the host facts of an earlier run, because standard input can be read only once. */
  readonly openFacts?: ReturnType<typeof createHostFactsLoader>
}

/** How findings are reported. */
export interface ReportOptions {
  readonly output: (typeof optionValues)['output'][number]
  readonly verbose?: boolean | undefined
  /** Whether the text has all notes. */
  readonly all?: boolean | undefined
  readonly colours?: boolean | undefined
  readonly secrets?: Io['secrets']
}

/** Returns 1 if a finding has at least the severity of `--fail-on`. */
export function getLintExitCode(findings: readonly Finding[], failOn: FailOn = 'error'): 0 | 1 {
  // The list is ordered from the most severe to the least.
  const isFailing = (severity: Severity): boolean =>
    optionValues.failOn.indexOf(severity) <= optionValues.failOn.indexOf(failOn)
  return failOn !== 'never' && findings.some(({ severity }) => isFailing(severity)) ? 1 : 0
}
