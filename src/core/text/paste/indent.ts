import { t } from '../../../i18n/index.ts'
import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { walkSettingKeys } from '../values/walk-setting-keys.ts'
import { readValues } from '../values/yaml.ts'
import { hasLostAllIndentation, indentFlatLines } from './flat-lines.ts'
import { isBlankLine, isKeyLine, type PasteRepairResult } from './paste-repair.ts'

// Restores the indentation of a values file that lost it when it was copied, either on its first line or on
// all lines. A repair only counts if every key of the result is a setting of the chart.

const commentOrDocumentMarkerPattern = /^\s*(?:#|---)/

/**
 * Returns the indented lines, or a message for the user if the indentation is lost and cannot be restored.
 * Returns null if nothing shows that indentation was lost.
 */
export function restoreIndentation(
  lines: readonly string[],
  knownSettings: KnownSettingsTree,
): PasteRepairResult | null {
  const firstContentIndex = lines.findIndex(
    (line) => !isBlankLine(line) && !commentOrDocumentMarkerPattern.test(line),
  )
  if (firstContentIndex < 0) return null
  const linesWithFirstIndentRestored = restoreFirstLineIndent(lines, firstContentIndex, knownSettings)
  if (linesWithFirstIndentRestored) return reportRestoredLines(lines, linesWithFirstIndentRestored)

  if (!hasLostAllIndentation(lines, knownSettings)) return null
  const indentedLines = indentFlatLines(lines, knownSettings)
  if (indentedLines && hasOnlyChartSettings(indentedLines, knownSettings))
    return reportRestoredLines(lines, indentedLines)
  const message = t`The text has lost its indentation, and the structure of the chart is not enough to restore it. Copy it again from the file or from the page's raw view.`
  return { problemForUser: { message, line: firstContentIndex + 1 } }
}

function reportRestoredLines(
  pastedLines: readonly string[],
  restoredLines: readonly string[],
): PasteRepairResult {
  const firstChangedIndex = restoredLines.findIndex((line, index) => line !== pastedLines[index])
  const message = t`The text has lost its indentation. It can be restored from the structure of the chart; check the result before you use it.`
  return { lines: restoredLines, repairedProblem: { message, line: firstChangedIndex + 1 } }
}

/**
 * Repairs a selection that began after the indentation of its first line: that line gets the smallest
 * indentation of the lines below it. Returns null if this is not needed or does not help.
 */
function restoreFirstLineIndent(
  lines: readonly string[],
  firstContentIndex: number,
  knownSettings: KnownSettingsTree,
): readonly string[] | null {
  const firstLine = lines[firstContentIndex] ?? ''
  const isUnindentedKey = measureIndent(firstLine) === 0 && isKeyLine(firstLine)
  if (!isUnindentedKey) return null
  const laterLines = lines.slice(firstContentIndex + 1).filter((line) => !isBlankLine(line))
  if (laterLines.length === 0) return null
  const commonIndent = laterLines.reduce(
    (smallest, line) => Math.min(smallest, measureIndent(line)),
    Infinity,
  )
  if (commonIndent === 0 || hasOnlyChartSettings(lines, knownSettings)) return null
  const restoredLines = lines.with(firstContentIndex, ' '.repeat(commonIndent) + firstLine)
  return hasOnlyChartSettings(restoredLines, knownSettings) ? restoredLines : null
}

/** Returns the number of white-space characters at the start of a line that is not blank. */
function measureIndent(line: string): number {
  return line.search(/\S/)
}

/** Checks whether the lines are a readable values file without any key that is unknown to the chart. */
function hasOnlyChartSettings(lines: readonly string[], knownSettings: KnownSettingsTree): boolean {
  const parsed = readValues(lines.join('\n'))
  if (!parsed.ok) return false
  for (const { settingInAnyMinor } of walkSettingKeys(parsed.values, knownSettings)) {
    if (!settingInAnyMinor) return false
  }
  return true
}
