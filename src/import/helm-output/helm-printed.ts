import type { KnownSettingsTree } from '../../core/chart/catalog/lifetimes.ts'
import type { Path } from '../../core/text/json.ts'
import { parseCommandOptions } from '../commands/command-options.ts'
import {
  parseHelmFactLines,
  parseHelmListRow,
  keepValidHelmFacts,
  findChartVersionInLabels,
  type HelmFacts,
} from './helm-facts.ts'
import { classifyHelmOutput } from './helm-output-kind.ts'
import { isHelmLogLine, type TranscriptSection, splitTranscript } from './helm-transcript.ts'

// Goes through the sections of a pasted terminal session and collects what Helm printed: values, and facts
// about releases such as their name and chart version.

/** A piece of YAML or JSON in the session. */
interface OutputText {
  readonly text: string
  readonly firstLineIndex: number
}

/** One set of values that Helm printed. */
export interface PrintedValues extends OutputText {
  /** The path of the values within the text. */
  readonly valuesPath: Path
  readonly includesChartDefaults: boolean
  /** What the command or the output of these values says about their release. */
  readonly facts: HelmFacts
}

/** Everything that Helm printed in a session, before it is sorted by release. */
export interface HelmOutputs {
  readonly printedValues: PrintedValues[]
  /** The facts from outputs about a single release, such as `helm status`. */
  readonly singleReleaseFacts: HelmFacts[]
  readonly helmListFacts: HelmFacts[]
  readonly sections: readonly TranscriptSection[]
}

/** Two versions of a pasted session, in which each line has the same index. */
interface SessionLines {
  /** The lines as the terminal showed them, including prompts and commands. */
  readonly terminalLines: readonly string[]
  /** The same lines, prepared for parsing as YAML. Lines with commands may have been emptied. */
  readonly yamlLines: readonly string[]
}

/** What the arguments of a `helm get values` or `helm get all` say about the values that it prints. */
type ValuesCommand = Pick<PrintedValues, 'facts' | 'includesChartDefaults'>

/**
 * The state while the sections are read: the pasted lines, and the outputs so far. Each `add…` function
 * extends it.
 */
interface Collector extends HelmOutputs, SessionLines {
  readonly knownSettings: KnownSettingsTree
  /**
   * The commands whose values have not appeared yet, oldest first. For example, a user enters
   * `helm get values a; helm get values b`. The first values below that line then belong to `a`, and the
   * second to `b`.
   */
  pendingCommands: ValuesCommand[]
}

export function collectHelmOutputs(lines: SessionLines, knownSettings: KnownSettingsTree): HelmOutputs {
  const collector: Collector = {
    ...lines,
    knownSettings,
    sections: splitTranscript(lines.terminalLines),
    printedValues: [],
    singleReleaseFacts: [],
    helmListFacts: [],
    pendingCommands: [],
  }
  let previousSection: TranscriptSection | undefined
  for (const section of collector.sections) {
    addSection(collector, section, previousSection)
    previousSection = section
  }
  return collector
}

function addSection(
  collector: Collector,
  section: TranscriptSection,
  previousSection: TranscriptSection | undefined,
): void {
  const lines = getTerminalLines(collector, section)
  switch (section.kind) {
    case 'command':
      // If a new command follows any output, the earlier commands have finished.
      if (previousSection?.kind !== 'command') collector.pendingCommands = []
      collector.pendingCommands.push(...findValuesCommands(lines.join(' ')))
      break
    case 'metadataLines':
      addSingleReleaseFacts(collector, parseHelmFactLines(lines))
      break
    case 'releaseTable':
      for (const row of lines) addHelmListFacts(collector, parseHelmListRow(row))
      break
    case 'manifest':
      addVersionFromManifest(collector, lines.join('\n'))
      break
    case 'structuredOutput':
    case 'otherYaml':
      addOutputWithoutHeading(collector, extractYaml(collector, section))
      break
    case 'userValues':
    case 'computedValues':
      addValuesBelowHeading(collector, section, previousSection)
      break
    case 'otherText':
      break
  }
}

function getTerminalLines({ terminalLines }: SessionLines, section: TranscriptSection): readonly string[] {
  return terminalLines.slice(section.startIndex, section.endIndex)
}

/** Matches a heading such as `USER-SUPPLIED VALUES:`. The keys of values start with a small letter. */
const headingPattern = /^[A-Z]/

/**
 * Returns the YAML of a section. Its heading and log lines become blank, so that line numbers stay the same.
 */
function extractYaml({ yamlLines }: SessionLines, { startIndex, endIndex }: TranscriptSection): OutputText {
  const lines = yamlLines.slice(startIndex, endIndex).map((line, index) => {
    const isHeading = index === 0 && headingPattern.test(line)
    return isHeading || isHelmLogLine(line) ? '' : line
  })
  return { text: lines.join('\n'), firstLineIndex: startIndex }
}

/** Only the start of a command line is examined, which limits the work of the patterns. */
const maxCommandLineLength = 1000
/** Matches `helm` and its arguments, up to a pipe, a redirection, the next command or a comment. */
const helmCallPattern = /\bhelm(?:\.exe)?[ \t](?<argumentsText>[^|>;&#]*)/g
/** Matches `helm get values a > values.yaml`. */
const redirectedHelmCallPattern = /\bhelm\b.*\s>/

/** Finds the commands in a line that print values to the terminal. */
function findValuesCommands(fullLine: string): readonly ValuesCommand[] {
  const line = fullLine.slice(0, maxCommandLineLength)
  if (redirectedHelmCallPattern.test(line)) return []
  const helmCalls = [...line.matchAll(helmCallPattern)]
  return helmCalls
    .map((call) => parseValuesCommand(call.groups?.['argumentsText'] ?? ''))
    .filter((command) => command !== null)
}

/** Matches the quotes and escape characters of a shell. */
const shellQuotingPattern = /["'\\`]/g

/** Parses arguments such as `get values team-a -n teams --all`. Returns null for Helm's other commands. */
function parseValuesCommand(argumentsText: string): ValuesCommand | null {
  const words = argumentsText.replaceAll(shellQuotingPattern, '').trim().split(/\s+/)
  const options = parseCommandOptions(words)
  const [verb, subject, name] = options.positionalArguments
  const isValuesCommand = verb === 'get' && (subject === 'values' || subject === 'all')
  if (!isValuesCommand) return null
  const namespace = options.getLastValue('namespace', 'n')
  const revision = options.getLastValue('revision')
  return {
    facts: keepValidHelmFacts({ name, namespace, revision }),
    includesChartDefaults: options.isSwitchOn('all') || options.isSwitchOn('a'),
  }
}

function addSingleReleaseFacts(collector: Collector, facts: HelmFacts): void {
  if (facts.name !== undefined || facts.chart !== undefined) collector.singleReleaseFacts.push(facts)
}

function addHelmListFacts(collector: Collector, facts: HelmFacts | null): void {
  if (facts?.name !== undefined) collector.helmListFacts.push(facts)
}

/** Before Helm 3.13, `helm get all` has the chart version only in the manifests below the values. */
function addVersionFromManifest({ printedValues }: Collector, manifest: string): void {
  const lastValues = printedValues.at(-1)
  const version = findChartVersionInLabels(manifest)
  if (!lastValues || version === null) return
  // If the facts already have a version, that version wins.
  printedValues[printedValues.length - 1] = { ...lastValues, facts: { version, ...lastValues.facts } }
}

/** Adds the values below `USER-SUPPLIED VALUES:` or `COMPUTED VALUES:`. */
function addValuesBelowHeading(
  collector: Collector,
  section: TranscriptSection,
  previousSection: TranscriptSection | undefined,
): void {
  const includesChartDefaults = section.kind === 'computedValues'
  // If one command prints both, the computed values only repeat the user's values with the defaults.
  if (includesChartDefaults && previousSection?.kind === 'userValues') return

  // Two sources can say whose values these are: the command, and lines such as `NAME: team-a` above the
  // values. Both are used, unless the command names a release that those lines do not name.
  const commandFacts = takeOldestPendingCommand(collector)?.facts ?? {}
  const factsAbove = findFactsAboveValues(collector, previousSection)
  const doSourcesAgree = commandFacts.name === undefined || commandFacts.name === factsAbove.name
  collector.printedValues.push({
    ...extractYaml(collector, section),
    valuesPath: [],
    includesChartDefaults,
    facts: doSourcesAgree ? { ...commandFacts, ...factsAbove } : commandFacts,
  })
}

function takeOldestPendingCommand({ pendingCommands }: Collector): ValuesCommand | undefined {
  return pendingCommands.shift()
}

/**
 * Returns the facts from the metadata lines (`NAME: team-a`, `REVISION: 3`) directly above a set of values,
 * if one command printed both. Only `helm get all` and `helm install --debug` print both. Their metadata is
 * recognised by the line `TEST SUITE:`.
 */
function findFactsAboveValues(
  collector: Collector,
  previousSection: TranscriptSection | undefined,
): HelmFacts {
  if (previousSection?.kind !== 'metadataLines') return {}
  const metadataLines = getTerminalLines(collector, previousSection)
  const isPrintedWithValues = metadataLines.some((line) => line.startsWith('TEST SUITE:'))
  if (!isPrintedWithValues) return {}
  // Both commands print the release name, so `addSection` has just added the facts of these lines to the
  // list.
  return collector.singleReleaseFacts.at(-1) ?? {}
}

/** Adds JSON or YAML that has no heading. Only its content shows which command has printed it. */
function addOutputWithoutHeading(collector: Collector, output: OutputText): void {
  const { knownSettings, pendingCommands, printedValues } = collector
  const content = classifyHelmOutput(output.text, {
    knownSettings,
    areValuesExpected: pendingCommands.length > 0,
  })
  switch (content.kind) {
    case 'values': {
      // Only the command tells whose values these are, and whether they include the defaults.
      const { facts = {}, includesChartDefaults = false } = takeOldestPendingCommand(collector) ?? {}
      printedValues.push({ ...output, valuesPath: [], includesChartDefaults, facts })
      break
    }
    case 'list':
      for (const facts of content.factsOfItems) addHelmListFacts(collector, facts)
      break
    case 'metadata':
      addSingleReleaseFacts(collector, content.facts)
      break
    case 'status':
      addSingleReleaseFacts(collector, content.facts)
      // `helm status` also prints the values, in the field `config`. That field is missing if there are no
      // values.
      printedValues.push({
        ...output,
        valuesPath: ['config'],
        includesChartDefaults: false,
        facts: content.facts,
      })
      break
    case 'unrelated':
      break
  }
}
