import type { Lifetimes } from '../../chart/catalog/lifetimes.ts'
import { isObject, type Json, type Path } from '../../text/json.ts'
import { get } from '../../text/values/tree.ts'
import { parseYaml } from '../../text/values/yaml.ts'
import { readOptions } from './command.ts'
import {
  factsInLines,
  factsInRecord,
  factsInRow,
  validFacts,
  labelledVersion,
  type HelmFacts,
} from './helm-facts.ts'
import { isLog, type Section, splitTranscript } from './helm-transcript.ts'
import { unwrapSubchart } from './releases.ts'
import { valuesFormat } from './values-format.ts'

/** Values in an output. */
export interface PrintedValues {
  readonly text: string
  /** The line on which the text begins, from 0. */
  readonly line: number
  /** Their place in the text. */
  readonly at: Path
  readonly hasDefaults: boolean
  /** What their own command or output says about the release. */
  readonly facts: HelmFacts
}

/** Everything that Helm printed in a text, before it is sorted by release. */
export interface Printed {
  readonly values: PrintedValues[]
  /** From outputs about one release. */
  readonly described: HelmFacts[]
  /** From `helm list`. */
  readonly listed: HelmFacts[]
  readonly sections: readonly Section[]
}

interface Reading extends Printed {
  /** Commands whose output has not appeared yet: several can be entered at once. */
  waiting: ValuesCommand[]
}

/**
 * Collects the outputs in a text.
 * @param lines with their commands
 * @param cleaned the same lines as values are read from them
 */
export function readPrinted(lines: readonly string[], cleaned: readonly string[], tree: Lifetimes): Printed {
  const sections = splitTranscript(lines)
  const all: Reading = { values: [], described: [], listed: [], sections, waiting: [] }
  for (const [index, { kind, start, end }] of sections.entries()) {
    const own = lines.slice(start, end)
    const text = (): string =>
      cleaned
        .slice(start, end)
        .map((line, at) => (isLog(line) || (at === 0 && /^[A-Z]/.test(line)) ? '' : line))
        .join('\n')
    const before = sections[index - 1]
    if (kind === 'command') addCommand(all, own.join(' '), before?.kind === 'command')
    else if (kind === 'facts') addFacts(all, factsInLines(own))
    else if (kind === 'rows') for (const row of own) addListed(all, factsInRow(row))
    else if (kind === 'manifest') addManifest(all, own.join('\n'))
    else if (kind === 'record' || kind === 'yaml') addBare(all, { text: text(), line: start }, tree)
    else if (kind === 'supplied' || (kind === 'computed' && before?.kind !== 'supplied')) {
      // Only `helm get all` and `helm install --debug` print values right after this line.
      const isWhole = before?.kind === 'facts' && lines.slice(before.start, start).some(isLastOfHead)
      const head = isWhole ? all.described.at(-1) : undefined
      addValues(all, { text: text(), line: start, hasDefaults: kind === 'computed' }, head)
    }
  }
  return all
}

const isLastOfHead = (line: string): boolean => line.startsWith('TEST SUITE:')

/** A command that prints values. */
interface ValuesCommand {
  readonly facts: HelmFacts
  readonly hasDefaults: boolean
}

/** Each `helm get values` and `helm get all` in a command line. */
function valuesCommands(line: string): readonly ValuesCommand[] {
  return [...line.slice(0, 1000).matchAll(/\bhelm(?:\.exe)?[ \t]([^|>;&#]*)/g)].flatMap(
    ({ 1: rest = '' }) => {
      const words = rest.replaceAll(/["'\\`]/g, '').trim()
      const { positional, all, has } = readOptions(words.split(/\s+/))
      const [verb, what, name] = positional
      if (verb !== 'get' || (what !== 'values' && what !== 'all')) return []
      const printed: Partial<Record<keyof HelmFacts, string | undefined>> = {
        name,
        namespace: all('namespace', 'n').at(-1),
        revision: all('revision').at(-1),
      }
      return [{ facts: validFacts((field) => printed[field]), hasDefaults: has('all') || has('a') }]
    },
  )
}

function addCommand(all: Reading, line: string, isNext: boolean): void {
  const commands = valuesCommands(line)
  if (!isNext) all.waiting = []
  // A command that writes to a file prints nothing.
  if (!/\bhelm\b.*\s>/.test(line.slice(0, 1000))) all.waiting.push(...commands)
}

function addFacts({ described }: Reading, facts: HelmFacts): void {
  if (facts.name !== undefined || facts.chart !== undefined) described.push(facts)
}

function addListed({ listed }: Reading, facts: HelmFacts | null): void {
  if (facts?.name !== undefined) listed.push(facts)
}

/** Before Helm 3.13, `helm get all` has the version only in the manifests. */
function addManifest({ values }: Reading, manifest: string): void {
  const [last, version] = [values.at(-1), labelledVersion(manifest)]
  if (last && version !== null) values[values.length - 1] = { ...last, facts: { version, ...last.facts } }
}

function addValues(
  all: Reading,
  values: Pick<PrintedValues, 'text' | 'line'> & { readonly hasDefaults?: boolean },
  head?: HelmFacts,
): void {
  const command = all.waiting.shift()
  const isOther = command?.facts.name !== undefined && command.facts.name !== head?.name
  const facts = { ...command?.facts, ...(!isOther && head) }
  all.values.push({ at: [], hasDefaults: command?.hasDefaults === true, ...values, facts })
}

/** JSON or YAML without a heading: only its content shows what it is. */
function addBare(all: Reading, bare: Pick<PrintedValues, 'text' | 'line'>, tree: Lifetimes): void {
  const read = parseYaml(bare.text)
  if (!read.ok) {
    const isValues = all.waiting.length > 0 || tree.below.has(/\w+/.exec(bare.text)?.[0] ?? '')
    if (isValues) addValues(all, bare)
    return
  }
  const { value } = read
  const facts = factsInRecord(value)
  if (Array.isArray(value)) for (const item of value as readonly Json[]) addListed(all, factsInRecord(item))
  else if (facts) {
    addFacts(all, facts)
    // `helm status` has the values, and leaves out `config` if there are none.
    if (get(value, ['info']) !== undefined)
      all.values.push({ ...bare, at: ['config'], hasDefaults: false, facts })
  } else if (value === null ? bare.text.trim() === 'null' : areValues(value, all.waiting.length > 0, tree))
    addValues(all, bare)
}

const areValues = (value: Json, isAsked: boolean, tree: Lifetimes): boolean =>
  isObject(value) &&
  value['kind'] === undefined &&
  (isAsked || valuesFormat(value, tree) !== 'foreign' || unwrapSubchart(value, tree) !== null)
