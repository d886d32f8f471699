import { parseCommandOptions } from './command-options.ts'
import { parseHelmInstallCommand } from './helm-command.ts'
import type { ShellCommand } from '../shell/shell.ts'
import { parseVclusterCreateCommand } from './vcluster-command.ts'
import type { InstallCommand } from './install-command.ts'
import type { ChartTest } from '../vcluster-chart-name.ts'

// Recognises the commands that install vCluster: `helm install`, `helm upgrade`, `helm template` and
// `vcluster create`.

/**
 * Matches a word that could occur in a sentence: `install` or `chart,`, but not `--wait` or `loft/vcluster`.
 */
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
export function parseInstallCommand(
  command: ShellCommand,
  cliVersion: string | null,
  installsVcluster?: ChartTest,
): InstallCommand | null {
  const [program, ...argumentWords] = command.words
  const options = parseCommandOptions(argumentWords)
  const isHelpRequest = options.isSwitchOn('help') || options.isSwitchOn('h')
  if (isHelpRequest || isSentence(argumentWords)) return null
  return program === 'vcluster'
    ? parseVclusterCreateCommand(options, cliVersion)
    : parseHelmInstallCommand(options, installsVcluster)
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
