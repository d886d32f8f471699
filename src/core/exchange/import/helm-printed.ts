import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { isObject, type Json, type Path } from '../../text/json.ts'
import { getAtPath } from '../../text/values/tree.ts'
import { parseYaml } from '../../text/values/yaml.ts'
import { parseCommandOptions } from './command-options.ts'
import {
  parseHelmFactLines,
  parseHelmFactsFromJson,
  parseHelmListRow,
  keepValidHelmFacts,
  findChartVersionInLabels,
  type HelmFacts,
} from './helm-facts.ts'
import { isHelmLogLine, type TranscriptSection, splitTranscript } from './helm-transcript.ts'
import { detectValuesFormat } from './values-format.ts'
import { findVclusterSubchartValues } from './subchart-values.ts'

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
  /** The same lines with copy-and-paste damage to the YAML repaired. Commands may be blank here. */
  readonly yamlLines: readonly string[]
}

/** A `helm get values` or `helm get all`. */
type ValuesCommand = Pick<PrintedValues, 'facts' | 'includesChartDefaults'>

/**
 * The state while the sections are read: the pasted lines, and the outputs so far. Each `add…` function
 * extends it.
 */
interface Collector extends HelmOutputs, SessionLines {
  readonly knownSettings: KnownSettingsTree
  /**
   * The commands whose output has not appeared yet, oldest first. The user can enter several commands at
   * once, and Helm then prints their values in the same order.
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
      addUnlabelledOutput(collector, extractYaml(collector, section))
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

  const commandFacts = takeOldestPendingCommand(collector)?.facts ?? {}
  const metadataFacts = findMetadataAboveValues(collector, previousSection)
  // If the command names a release, the metadata is used only if it has the same release name.
  const isSameRelease = commandFacts.name === undefined || commandFacts.name === metadataFacts.name
  const facts = isSameRelease ? { ...commandFacts, ...metadataFacts } : commandFacts
  collector.printedValues.push({
    ...extractYaml(collector, section),
    valuesPath: [],
    includesChartDefaults,
    facts,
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
function findMetadataAboveValues(
  collector: Collector,
  previousSection: TranscriptSection | undefined,
): HelmFacts {
  if (previousSection?.kind !== 'metadataLines') return {}
  const metadataLines = getTerminalLines(collector, previousSection)
  const isPrintedWithValues = metadataLines.some((line) => line.startsWith('TEST SUITE:'))
  if (!isPrintedWithValues) return {}
  // The metadata lines were the previous section, so their facts were the last to be collected.
  return collector.singleReleaseFacts.at(-1) ?? {}
}

/**
 * Adds JSON or YAML without a heading. Only its content shows whether it is values or facts about releases.
 */
function addUnlabelledOutput(collector: Collector, output: OutputText): void {
  const parsedOutput = parseYaml(output.text)
  if (!parsedOutput.ok) {
    if (isInvalidYamlMeantAsValues(collector, output.text)) addUnlabelledValues(collector, output)
    return
  }
  const content = parsedOutput.value
  if (Array.isArray(content)) {
    for (const item of content as readonly Json[]) addHelmListFacts(collector, parseHelmFactsFromJson(item))
    return
  }
  const facts = parseHelmFactsFromJson(content)
  if (!facts) {
    if (looksLikeValues(collector, content, output.text)) addUnlabelledValues(collector, output)
    return
  }
  addSingleReleaseFacts(collector, facts)
  // `helm status` also has the values, in `config`. It leaves out that field if there are none.
  const isStatusOutput = getAtPath(content, ['info']) !== undefined
  if (isStatusOutput) {
    collector.printedValues.push({ ...output, valuesPath: ['config'], includesChartDefaults: false, facts })
  }
}

/**
 * Without a heading, only the command tells whose values these are, and whether they include the defaults.
 */
function addUnlabelledValues(collector: Collector, output: OutputText): void {
  const { facts = {}, includesChartDefaults = false } = takeOldestPendingCommand(collector) ?? {}
  collector.printedValues.push({ ...output, valuesPath: [], includesChartDefaults, facts })
}

const firstWordPattern = /\w+/

/** Invalid YAML counts as values if a command asked for them, or if its first word is a top-level setting. */
function isInvalidYamlMeantAsValues({ pendingCommands, knownSettings }: Collector, text: string): boolean {
  if (pendingCommands.length > 0) return true
  const firstWord = firstWordPattern.exec(text)?.[0] ?? ''
  return knownSettings.children.has(firstWord)
}

function looksLikeValues(
  { pendingCommands, knownSettings }: Collector,
  content: Json,
  text: string,
): boolean {
  // Helm prints `null` for a release without values.
  if (content === null) return text.trim() === 'null'
  if (!isObject(content)) return false
  const isKubernetesObject = content['kind'] !== undefined
  if (isKubernetesObject) return false
  if (pendingCommands.length > 0) return true
  const hasVclusterSettings = detectValuesFormat(content, knownSettings) !== 'unrelated'
  return hasVclusterSettings || findVclusterSubchartValues(content, knownSettings) !== null
}
