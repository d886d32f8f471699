import { parseCommandOptions } from './command-options.ts'
import type { FoundRelease } from './found-release.ts'
import { parseHelmInstallCommand } from './helm-command.ts'
import type { SetOption } from './helm-set.ts'
import type { ImportNote, ReleaseNameAndNamespace } from './result.ts'
import type { ShellCommand } from './shell.ts'
import { parseVclusterCreateCommand } from './vcluster-command.ts'

// Recognises the commands that install vCluster: `helm install`, `helm upgrade`, `helm template` and
// `vcluster create`.

/** The parsed arguments of a command that installs vCluster. */
export interface InstallCommand {
  /** The values files in order; `-` is standard input. */
  readonly valuesFileNames: readonly string[]
  /** `--set`, `--set-string` and the like. */
  readonly setOptions: readonly SetOption[]
  readonly chart: Omit<FoundRelease['chart'], 'versionSource'>
  readonly release: ReleaseNameAndNamespace
  /** The release name as the command spells it, also if it has a variable: `team-${ID}`. */
  readonly rawReleaseName: string | null
  /**
   * `upgrade` replaces the values of an earlier command for the same release. `reuse` is an upgrade that
   * merges its values into them.
   */
  readonly operation: 'install' | 'upgrade' | 'reuse'
  /** Whether it only prints what it would install. */
  readonly isPreview: boolean
  /**
   * Whether it has something that the command that we print would lack, such as another context, repository
   * or plugin.
   */
  readonly hasUnreproducibleOptions: boolean
  readonly notes: readonly ImportNote[]
}

/** Matches a word as in a sentence: `install` or `chart,`, but not `--wait` or `loft/vcluster`. */
const plainWordPattern = /^[a-z][a-z-]*[,.:]?$/i
const trailingPunctuationPattern = /[,.:]$/
/** No command starts with more plain words than this. */
const maxPlainWordsInCommand = 4
/** Punctuation counts as a sign of a sentence only among at least this many plain words. */
const minWordsInPunctuatedSentence = 3

/**
 * Reads a command. Returns null if it does not install vCluster.
 * @param cliVersion the version of the vcluster CLI, which installs the chart of the same version by default
 */
export function parseInstallCommand(command: ShellCommand, cliVersion: string | null): InstallCommand | null {
  const [program, ...argumentWords] = command.words
  const options = parseCommandOptions(argumentWords)
  const isHelpRequest = options.isSwitchOn('help') || options.isSwitchOn('h')
  if (isHelpRequest || isSentence(argumentWords)) return null
  return program === 'vcluster'
    ? parseVclusterCreateCommand(options, cliVersion)
    : parseHelmInstallCommand(options)
}

/**
 * Checks whether the words after a program's name are prose about it, as in "helm install creates the
 * release, and …".
 */
function isSentence(words: readonly string[]): boolean {
  const plainWords = takeLeadingPlainWords(words)
  if (plainWords.length > maxPlainWordsInCommand) return true
  const hasPunctuation = plainWords.some((word) => trailingPunctuationPattern.test(word))
  return hasPunctuation && plainWords.length >= minWordsInPunctuatedSentence
}

function takeLeadingPlainWords(words: readonly string[]): readonly string[] {
  const firstOtherIndex = words.findIndex((word) => !plainWordPattern.test(word))
  return firstOtherIndex < 0 ? words : words.slice(0, firstOtherIndex)
}
