import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { inputLimits } from '../values/limits.ts'
import { extractFileFromDiff } from './diff.ts'
import { removeInvisibleCharacters, replaceCurlyQuotesAndDashes, replaceSpecialSpaces } from './characters.ts'
import { removeCodeFence } from './code-block.ts'
import { findMergeConflict } from './conflict.ts'
import { removeLineNumbers } from './line-numbers.ts'
import { detectProgramSource } from './program.ts'
import { removeMailQuoting } from './quoted-mail.ts'
import { restoreIndentation } from './indent.ts'
import { type PasteProblem, isBlankLine, type PasteRepair } from './paste-repair.ts'
import { removeColourCodes, removeTerminalCommands, removePagerLines } from './terminal.ts'

// Repairs a YAML text that was damaged by copy and paste. It runs a list of steps, each of which repairs one
// kind of damage and describes it for the user.

/** The steps work from the outside in, because a mail may quote a terminal that shows a diff. */
const repairSteps: readonly PasteRepair[] = [
  removeColourCodes,
  findMergeConflict,
  removeInvisibleCharacters,
  replaceSpecialSpaces,
  removeCodeFence,
  removeMailQuoting,
  removeTerminalCommands,
  removePagerLines,
  removeLineNumbers,
  extractFileFromDiff,
  replaceCurlyQuotesAndDashes,
  detectProgramSource,
]

/** The steps are repeated, because a quoted mail may contain another one. */
const maxRounds = 3

const lineBreakPattern = /\r\n?|\n/
const byteOrderMarkPattern = /^\ufeff/

/** The result of repairing a pasted text. */
export interface CleanedPaste {
  /**
   * The repaired text, in which removed lines are empty, so that line numbers still refer to the pasted text.
   */
  readonly text: string
  /** The repaired text to save as a file. */
  readonly textWithoutRemovedLines: string
  /** What was removed, replaced or restored; empty for a clean text. */
  readonly repairedDamage: readonly PasteProblem[]
  /**
   * Damage that only the user can repair, such as a merge conflict. If there is any, the text is unchanged.
   */
  readonly unrepairableDamage: PasteProblem | null
}

/**
 * Removes what terminals, diffs, mails, editors and web pages add to a copied text, and restores lost
 * indentation.
 * @param knownSettings the chart's settings, whose nesting shows how the lines were indented
 */
export function cleanPaste(text: string, knownSettings: KnownSettingsTree): CleanedPaste {
  // The YAML reader will reject a text of this length anyway.
  if (text.length > inputLimits.textCharacters) return keepUnchanged(text, null)
  // Helm accepts a byte order mark at the start, so it does not count as damage.
  const originalLines = text.replace(byteOrderMarkPattern, '').split(lineBreakPattern)
  const result = repairInRounds(originalLines, [
    ...repairSteps,
    (lines) => restoreIndentation(lines, knownSettings),
  ])
  if ('problemForUser' in result) return keepUnchanged(text, result.problemForUser)
  const { lines: repairedLines, repairedProblems } = result
  if (repairedProblems.length === 0) return keepUnchanged(text, null)
  const lineBreak = lineBreakPattern.exec(text)?.[0] ?? '\n'
  const remainingLines = repairedLines.filter((line, index) => {
    const wasRemoved = isBlankLine(line) && !isBlankLine(originalLines[index] ?? '')
    return !wasRemoved
  })
  return {
    text: repairedLines.join(lineBreak),
    textWithoutRemovedLines: remainingLines.join(lineBreak),
    repairedDamage: repairedProblems,
    unrepairableDamage: null,
  }
}

function keepUnchanged(text: string, problemForUser: PasteProblem | null): CleanedPaste {
  return { text, textWithoutRemovedLines: text, repairedDamage: [], unrepairableDamage: problemForUser }
}

type RoundsResult =
  | { readonly lines: readonly string[]; readonly repairedProblems: readonly PasteProblem[] }
  | { readonly problemForUser: PasteProblem }

/**
 * Runs all repairs again until a round finds nothing. Stops at the first problem that only the user can
 * resolve.
 */
function repairInRounds(originalLines: readonly string[], repairs: readonly PasteRepair[]): RoundsResult {
  let lines = originalLines
  const repairedProblems: PasteProblem[] = []
  for (let round = 0; round < maxRounds; round++) {
    const problemCountBefore = repairedProblems.length
    for (const repair of repairs) {
      const result = repair(lines)
      if (!result) continue
      if ('problemForUser' in result) return result
      lines = result.lines
      repairedProblems.push(result.repairedProblem)
    }
    if (repairedProblems.length === problemCountBefore) break
  }
  return { lines, repairedProblems }
}
