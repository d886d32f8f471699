import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { isObject, type Json, type Path } from '../../text/json.ts'
import { getAtPath } from '../../text/values/tree.ts'
import { parseYaml } from '../../text/values/yaml.ts'
import { parseCommandOptions } from './command.ts'
import {
  parseHelmFactLines,
  parseHelmRecord,
  parseHelmListRow,
  collectValidHelmFacts,
  findChartVersionInLabels,
  type HelmFacts,
} from './helm-facts.ts'
import { isHelmLogLine, type Section, splitTranscript } from './helm-transcript.ts'
import { unwrapSubchart } from './releases.ts'
import { detectValuesFormat } from './values-format.ts'

// Goes through the sections of a pasted terminal session and collects what Helm printed: values, and facts
// about releases such as their name and chart version.

/** One set of values in the output. */
export interface PrintedValues {
  readonly text: string
  /** The line on which the text begins, from 0. */
  readonly line: number
  /** The path of the values within the text. */
  readonly at: Path
  readonly hasDefaults: boolean
  /** The facts about the release that the command or output of these values contains. */
  readonly facts: HelmFacts
}

/** Everything that Helm printed in a text, before it is sorted by release. */
export interface HelmOutputs {
  readonly values: PrintedValues[]
  /** The facts from outputs about a single release, such as `helm status`. */
  readonly described: HelmFacts[]
  /** The facts from `helm list`. */
  readonly listed: HelmFacts[]
  readonly sections: readonly Section[]
}

interface Collector extends HelmOutputs {
  /** Commands whose output has not appeared yet: several can be entered at once. */
  waiting: ValuesCommand[]
}

/**
 * Collects the outputs in a text.
 * @param lines the lines of the text, including the commands
 * @param cleaned the same lines without copy-and-paste damage; values are read from these
 */
export function collectHelmOutputs(
  lines: readonly string[],
  cleaned: readonly string[],
  tree: KnownSettingsTree,
): HelmOutputs {
  const sections = splitTranscript(lines)
  const outputs: Collector = { values: [], described: [], listed: [], sections, waiting: [] }
  for (const [index, { kind, start, end }] of sections.entries()) {
    const sectionLines = lines.slice(start, end)
    // Log lines and the heading become blank, so that line numbers stay the same.
    const getValuesText = (): string =>
      cleaned
        .slice(start, end)
        .map((line, lineIndex) =>
          isHelmLogLine(line) || (lineIndex === 0 && /^[A-Z]/.test(line)) ? '' : line,
        )
        .join('\n')
    const previous = sections[index - 1]
    if (kind === 'command') addCommand(outputs, sectionLines.join(' '), previous?.kind === 'command')
    else if (kind === 'facts') addFacts(outputs, parseHelmFactLines(sectionLines))
    else if (kind === 'rows') for (const row of sectionLines) addListed(outputs, parseHelmListRow(row))
    else if (kind === 'manifest') addManifest(outputs, sectionLines.join('\n'))
    else if (kind === 'record' || kind === 'yaml')
      addUnlabelledOutput(outputs, { text: getValuesText(), line: start }, tree)
    else if (kind === 'supplied' || (kind === 'computed' && previous?.kind !== 'supplied')) {
      // `supplied` and `computed` are values below a heading. Only `helm get all` and `helm install --debug`
      // print them right after the line `TEST SUITE:`.
      const followsReleaseHeader =
        previous?.kind === 'facts' && lines.slice(previous.start, start).some(isLastHeaderLine)
      const headerFacts = followsReleaseHeader ? outputs.described.at(-1) : undefined
      addValues(
        outputs,
        { text: getValuesText(), line: start, hasDefaults: kind === 'computed' },
        headerFacts,
      )
    }
  }
  return outputs
}

const isLastHeaderLine = (line: string): boolean => line.startsWith('TEST SUITE:')

/** A command that prints values. */
interface ValuesCommand {
  readonly facts: HelmFacts
  readonly hasDefaults: boolean
}

/** Finds each `helm get values` and `helm get all` in a command line. */
function findValuesCommands(line: string): readonly ValuesCommand[] {
  return [...line.slice(0, 1000).matchAll(/\bhelm(?:\.exe)?[ \t]([^|>;&#]*)/g)].flatMap(
    ({ 1: rest = '' }) => {
      const words = rest.replaceAll(/["'\\`]/g, '').trim()
      const { positional, all, has } = parseCommandOptions(words.split(/\s+/))
      const [verb, subject, name] = positional
      if (verb !== 'get' || (subject !== 'values' && subject !== 'all')) return []
      const fields: Partial<Record<keyof HelmFacts, string | undefined>> = {
        name,
        namespace: all('namespace', 'n').at(-1),
        revision: all('revision').at(-1),
      }
      return [{ facts: collectValidHelmFacts((field) => fields[field]), hasDefaults: has('all') || has('a') }]
    },
  )
}

function addCommand(outputs: Collector, line: string, followsCommand: boolean): void {
  const commands = findValuesCommands(line)
  if (!followsCommand) outputs.waiting = []
  // A command that writes to a file prints nothing.
  if (!/\bhelm\b.*\s>/.test(line.slice(0, 1000))) outputs.waiting.push(...commands)
}

function addFacts({ described }: Collector, facts: HelmFacts): void {
  if (facts.name !== undefined || facts.chart !== undefined) described.push(facts)
}

function addListed({ listed }: Collector, facts: HelmFacts | null): void {
  if (facts?.name !== undefined) listed.push(facts)
}

/** Before Helm 3.13, `helm get all` has the version only in the manifests. */
function addManifest({ values }: Collector, manifest: string): void {
  const [lastValues, version] = [values.at(-1), findChartVersionInLabels(manifest)]
  if (lastValues && version !== null)
    values[values.length - 1] = { ...lastValues, facts: { version, ...lastValues.facts } }
}

function addValues(
  outputs: Collector,
  values: Pick<PrintedValues, 'text' | 'line'> & { readonly hasDefaults?: boolean },
  headerFacts?: HelmFacts,
): void {
  const command = outputs.waiting.shift()
  const isOtherRelease = command?.facts.name !== undefined && command.facts.name !== headerFacts?.name
  const facts = { ...command?.facts, ...(!isOtherRelease && headerFacts) }
  outputs.values.push({ at: [], hasDefaults: command?.hasDefaults === true, ...values, facts })
}

/**
 * Adds JSON or YAML without a heading. Only its content shows whether it is values or facts about releases.
 */
function addUnlabelledOutput(
  outputs: Collector,
  output: Pick<PrintedValues, 'text' | 'line'>,
  tree: KnownSettingsTree,
): void {
  const parsed = parseYaml(output.text)
  if (!parsed.ok) {
    // Invalid YAML counts as values if a command asked for them, or its first word is a top-level setting.
    const isValues = outputs.waiting.length > 0 || tree.children.has(/\w+/.exec(output.text)?.[0] ?? '')
    if (isValues) addValues(outputs, output)
    return
  }
  const { value } = parsed
  const facts = parseHelmRecord(value)
  if (Array.isArray(value)) {
    for (const item of value as readonly Json[]) addListed(outputs, parseHelmRecord(item))
    return
  }
  if (facts) {
    addFacts(outputs, facts)
    // `helm status` has the values, and leaves out `config` if there are none.
    if (getAtPath(value, ['info']) !== undefined)
      outputs.values.push({ ...output, at: ['config'], hasDefaults: false, facts })
    return
  }
  // Helm prints `null` for a release without values.
  const isValues =
    value === null ? output.text.trim() === 'null' : looksLikeValues(value, outputs.waiting.length > 0, tree)
  if (isValues) addValues(outputs, output)
}

const looksLikeValues = (value: Json, areValuesExpected: boolean, tree: KnownSettingsTree): boolean =>
  isObject(value) &&
  value['kind'] === undefined &&
  (areValuesExpected || detectValuesFormat(value, tree) !== 'foreign' || unwrapSubchart(value, tree) !== null)
