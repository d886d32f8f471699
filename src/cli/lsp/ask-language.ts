import { loadKnownSettingsTree, loadLifetimeLookup } from '../../core/index.ts'
import {
  type Completion,
  listCompletions,
  type Hover,
  findHover,
  type LanguageData,
} from '../../core/checks/language/index.ts'
import { findHelpText } from '../../wizard/help/index.ts'
import { findValuesBlock } from './values-block.ts'
import { loadBuiltInChart } from '../built-in-charts.ts'

// Completion and hover for the language server. The core answers for a plain values file, so values inside a
// HelmRelease or Application are cut out and unindented first, and the answer is shifted back.

/** A position in a text. Line and column start at 0. */
interface Position {
  readonly line: number
  readonly character: number
}

/** Loads the settings and help texts of a chart version. */
async function loadLanguage(chart: string): Promise<LanguageData | null> {
  const version = await loadBuiltInChart(chart)
  if (!version) return null
  const [lifetimes, settings] = await Promise.all([loadLifetimeLookup(), loadKnownSettingsTree()])
  return { catalog: version.catalog, lifetimes, settings, help: findHelpText }
}

/**
 * Calls `answer` with the values around a position. Returns null outside of values. `indent` is the number of
 * columns that were removed from each line.
 */
async function askAtPosition<Answer>(
  text: string,
  position: Position,
  chart: string,
  answer: (values: string, offset: number, language: LanguageData) => Answer,
): Promise<{ readonly found: Answer; readonly indent: number } | null> {
  const block = findValuesBlock(text, position.line)
  const language = block && (await loadLanguage(chart))
  if (!block || !language) return null
  const lines = block.text.split('\n').slice(0, position.line)
  const before = lines.reduce((sum, line) => sum + line.length + 1, 0)
  const offset = Math.min(before + Math.max(0, position.character - block.indent), block.text.length)
  return { found: answer(block.text, offset, language), indent: block.indent }
}

const shiftRange = <Range extends Completion['range']>(range: Range, indent: number): Range => ({
  ...range,
  startColumn: range.startColumn + indent,
  endColumn: range.endColumn + indent,
})

export async function completeText(
  text: string,
  position: Position,
  chart: string,
): Promise<readonly Completion[]> {
  const answer = await askAtPosition(text, position, chart, listCompletions)
  if (!answer) return []
  const { found, indent } = answer
  return found.map((completion) => ({
    ...completion,
    range: shiftRange(completion.range, indent),
    insert: completion.insert.replaceAll('\n', `\n${' '.repeat(indent)}`),
  }))
}

export async function describeHoveredSetting(
  text: string,
  position: Position,
  chart: string,
): Promise<Hover | null> {
  const answer = await askAtPosition(text, position, chart, findHover)
  return answer?.found ? { ...answer.found, range: shiftRange(answer.found.range, answer.indent) } : null
}
