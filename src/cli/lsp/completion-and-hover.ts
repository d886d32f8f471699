import { loadKnownSettingsTree, loadLifetimeLookup, splitNumberedLines } from '../../core/index.ts'
import {
  type Completion,
  listCompletions,
  type Hover,
  findHover,
  type EditorChartData,
} from '../../core/checks/language/index.ts'
import { findYamlHelpText } from '../../wizard/help/index.ts'
import { findValuesBlock } from './values-block.ts'
import { loadChartVersion } from '../input/built-in-charts.ts'

// Completion and hover for the language server. The core answers for a plain values file, so values inside a
// HelmRelease or Application are cut out and unindented first, and the answer is shifted back.

/** A position in a text. Line and column start at 0. */
interface Position {
  readonly line: number
  readonly character: number
}

/** The values around the cursor, as if they were a file of their own. */
interface ValuesAtCursor {
  readonly valuesText: string
  readonly cursorOffset: number
  /** The number of columns that were removed from each line. */
  readonly indent: number
  readonly chartData: EditorChartData
}

export async function listCompletionsInDocument(
  text: string,
  position: Position,
  chartMinor: string,
): Promise<readonly Completion[]> {
  const values = await loadValuesAtCursor(text, position, chartMinor)
  if (!values) return []
  const { valuesText, cursorOffset, chartData, indent } = values
  return listCompletions(valuesText, cursorOffset, chartData).map((completion) => ({
    ...completion,
    range: indentRange(completion.range, indent),
    insert: completion.insert.replaceAll('\n', `\n${' '.repeat(indent)}`),
  }))
}

export async function describeHoveredSetting(
  text: string,
  position: Position,
  chartMinor: string,
): Promise<Hover | null> {
  const values = await loadValuesAtCursor(text, position, chartMinor)
  if (!values) return null
  const hover = findHover(values.valuesText, values.cursorOffset, values.chartData)
  if (!hover) return null
  return { ...hover, range: indentRange(hover.range, values.indent) }
}

/** Returns null if the cursor is outside of the values, or if the chart version is unknown. */
async function loadValuesAtCursor(
  text: string,
  cursor: Position,
  chartMinor: string,
): Promise<ValuesAtCursor | null> {
  const block = findValuesBlock(text, cursor.line)
  if (!block) return null
  const chartData = await loadEditorChartData(chartMinor)
  if (!chartData) return null

  // `block.text` has blank lines in place of the lines outside the values, so its line numbers are those of
  // the document.
  const earlierLines = splitNumberedLines(block.text).slice(0, cursor.line)
  const lineStartOffset = earlierLines.reduce((sum, line) => sum + line.length + 1, 0)
  const column = Math.max(0, cursor.character - block.indent)
  const cursorOffset = Math.min(lineStartOffset + column, block.text.length)
  return { valuesText: block.text, cursorOffset, indent: block.indent, chartData }
}

/**
 * Loads the settings of a chart version, their help texts, and the chart versions in which each setting
 * exists.
 */
async function loadEditorChartData(chartMinor: string): Promise<EditorChartData | null> {
  const chart = await loadChartVersion(chartMinor)
  if (!chart) return null
  const [findLifetime, knownSettings] = await Promise.all([loadLifetimeLookup(), loadKnownSettingsTree()])
  return { catalog: chart.catalog, findLifetime, knownSettings, findHelpText: findYamlHelpText }
}

function indentRange<Range extends Completion['range']>(range: Range, indent: number): Range {
  return { ...range, startColumn: range.startColumn + indent, endColumn: range.endColumn + indent }
}
