import type { HelmOutputs } from './helm-printed.ts'
import type { TranscriptSection } from './helm-transcript.ts'

// Decides whether a pasted text is terminal output of Helm. A script, a values file or a manifest can look
// similar, but the import has other readers for those.

/**
 * Checks whether a text is terminal output of Helm.
 * @param outputs the parts of the text that look like Helm's commands and outputs
 * @param lines all lines of the text
 */
export function isHelmOutput(outputs: HelmOutputs, lines: readonly string[]): boolean {
  // Only Helm prints a heading such as `USER-SUPPLIED VALUES:`.
  const hasValuesHeading = outputs.sections.some(
    ({ kind }) => kind === 'userValues' || kind === 'computedValues',
  )
  if (hasValuesHeading) return true

  // A script or a manifest may look like Helm's output, because it contains a line such as `NAME: team-a`.
  if (hasManifestOrInstallCommand(outputs.sections, lines)) return false
  // A list of releases in JSON or YAML has a reader of its own.
  if (isOnlyStructuredList(outputs)) return false

  // The output of `helm list` or `helm status` has no values. It is accepted anyway, so that we can tell the
  // user which command prints the values.
  const hasListOutput = outputs.helmListFacts.length > 0
  const hasStatusOutput = outputs.singleReleaseFacts.some(
    ({ status, chart }) => status !== undefined || chart !== undefined,
  )
  return hasListOutput || hasStatusOutput || hasCommandAndItsValues(outputs, lines)
}

/** Matches a command that installs a chart, or the start of a Kubernetes object. */
const installCommandOrObjectPattern =
  /\bhelm[ \t].*\b(?:install|upgrade|template)\b|\bvcluster[ \t]+create\b|^apiVersion:/
const maxExaminedLineLength = 500

function hasManifestOrInstallCommand(
  sections: readonly TranscriptSection[],
  lines: readonly string[],
): boolean {
  if (sections.some(({ kind }) => kind === 'manifest')) return true
  return lines.some((line) => installCommandOrObjectPattern.test(line.slice(0, maxExaminedLineLength)))
}

/** Checks whether the text is only a list of releases in JSON or YAML, without values. */
function isOnlyStructuredList({ printedValues, helmListFacts, sections }: HelmOutputs): boolean {
  if (printedValues.length > 0 || helmListFacts.length === 0) return false
  return sections.every(({ kind }) => kind === 'structuredOutput' || kind === 'otherText')
}

/**
 * Checks whether the text has a command such as `helm get values team-a --all`, and the values that it
 * printed.
 */
function hasCommandAndItsValues({ printedValues, sections }: HelmOutputs, lines: readonly string[]): boolean {
  // `# helm get values` in a values file is a comment.
  const hasCommand = sections.some(
    ({ kind, startIndex }) => kind === 'command' && !lines[startIndex]?.startsWith('#'),
  )
  // Values that follow a command carry its arguments: `team-a` becomes `facts.name`, and `--all` becomes
  // `includesChartDefaults`. Values from a file have neither.
  const hasValuesAfterCommand = printedValues.some(
    ({ facts, includesChartDefaults }) => facts.name !== undefined || includesChartDefaults,
  )
  return hasCommand && hasValuesAfterCommand
}
