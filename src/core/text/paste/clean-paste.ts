import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { inputLimits } from '../values/limits.ts'
import { extractFileFromDiff } from './diff.ts'
import { removeInvisibleCharacters, replaceCurlyQuotes, replaceSpecialSpaces } from './characters.ts'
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
const steps: readonly PasteRepair[] = [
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
  replaceCurlyQuotes,
  detectProgramSource,
]

/** The steps are repeated, because a quoted mail may contain another one. */
const maxRounds = 3

/** A text as it was before it was copied. */
export interface CleanedPaste {
  /** Each line has the same number as in the copied text; removed ones are empty. */
  readonly text: string
  /** The same without the removed lines, to save it. */
  readonly file: string
  /** What was removed, replaced or restored; empty for a clean text. */
  readonly damage: readonly PasteProblem[]
  /** Damage that only the user can repair; it makes the text unreadable. */
  readonly question: PasteProblem | null
}

/**
 * Removes what terminals, diffs, mails, editors and web pages add to a copied text, and restores lost
 * indentation.
 */
export function cleanPaste(text: string, tree: KnownSettingsTree): CleanedPaste {
  const unchanged = { text, file: text, damage: [], question: null }
  // The YAML reader will reject a text of this length anyway.
  if (text.length > inputLimits.textCharacters) return unchanged
  // Helm accepts a byte order mark at the start.
  const originalLines = text.replace(/^\ufeff/, '').split(/\r\n?|\n/)
  let lines: readonly string[] = originalLines
  const damage: PasteProblem[] = []
  const allSteps = [...steps, (before: readonly string[]) => restoreIndentation(before, tree)]
  for (let round = 0; round < maxRounds; round++) {
    const damageCountBefore = damage.length
    for (const step of allSteps) {
      const outcome = step(lines)
      if (!outcome) continue
      if ('problemForUser' in outcome) return { ...unchanged, question: outcome.problemForUser }
      lines = outcome.lines
      damage.push(outcome.repairedProblem)
    }
    if (damage.length === damageCountBefore) break
  }
  if (damage.length === 0) return unchanged
  const lineBreak = /\r\n?|\n/.exec(text)?.[0] ?? '\n'
  const remainingLines = lines.filter(
    (line, index) => !isBlankLine(line) || isBlankLine(originalLines[index] ?? ''),
  )
  return { text: lines.join(lineBreak), file: remainingLines.join(lineBreak), damage, question: null }
}
