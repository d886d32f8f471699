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
import type { Shape } from './shape.ts'
import { removeColourCodes, removeTerminalCommands, removePagerLines } from './terminal.ts'

// Repairs a YAML text that was damaged by copy and paste. It runs a list of repairs, each of which handles
// one kind of damage and describes it for the user.

/** `marks` are what a terminal, a mail, an editor or a diff puts around the lines. */
export type DamageKind = 'marks' | 'characters' | 'spaces' | 'fence' | 'indentation'

type Repairs = readonly (readonly [DamageKind, PasteRepair])[]

/**
 * The repairs work from the outside in, because a mail may quote a terminal that shows a diff.
 * `findMergeConflict` and `detectProgramSource` change nothing: they report damage that only the user can
 * repair.
 */
const repairsInOrder: Repairs = [
  ['marks', removeColourCodes],
  ['marks', findMergeConflict],
  ['characters', removeInvisibleCharacters],
  ['spaces', replaceSpecialSpaces],
  ['fence', removeCodeFence],
  ['marks', removeMailQuoting],
  ['marks', removeTerminalCommands],
  ['marks', removePagerLines],
  ['marks', removeLineNumbers],
  ['marks', extractFileFromDiff],
  ['characters', replaceCurlyQuotesAndDashes],
  ['marks', detectProgramSource],
]

/** The repairs are repeated, because a quoted mail may contain another one. */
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
  readonly damageKinds?: readonly DamageKind[]
  /**
   * Damage that only the user can repair, such as a merge conflict. If there is any, the text is unchanged.
   */
  readonly unrepairableDamage: PasteProblem | null
}

/**
 * Removes what terminals, diffs, mails, editors and web pages add to a copied text, and restores lost
 * indentation.
 * @param shape shows how the lines were indented; without it, the indentation stays as it is
 */
export function cleanPaste(text: string, shape?: Shape): CleanedPaste {
  // The YAML reader will reject a text of this length anyway.
  if (text.length > inputLimits.textCharacters) return keepUnchanged(text, null)
  // Helm accepts a byte order mark at the start, so it does not count as damage.
  const originalLines = text.replace(byteOrderMarkPattern, '').split(lineBreakPattern)
  const result = repairInRounds(originalLines, [
    ...repairsInOrder,
    ['indentation', (lines) => (shape ? restoreIndentation(lines, shape) : null)],
  ])
  if ('unrepairableDamage' in result) return keepUnchanged(text, result.unrepairableDamage)
  const { lines: repairedLines, repairedDamage, damageKinds } = result
  if (repairedDamage.length === 0) return keepUnchanged(text, null)
  const lineBreak = lineBreakPattern.exec(text)?.[0] ?? '\n'
  const remainingLines = repairedLines.filter((line, index) => {
    const wasRemoved = isBlankLine(line) && !isBlankLine(originalLines[index] ?? '')
    return !wasRemoved
  })
  return {
    text: repairedLines.join(lineBreak),
    textWithoutRemovedLines: remainingLines.join(lineBreak),
    repairedDamage,
    damageKinds,
    unrepairableDamage: null,
  }
}

function keepUnchanged(text: string, unrepairableDamage: PasteProblem | null): CleanedPaste {
  return { text, textWithoutRemovedLines: text, repairedDamage: [], unrepairableDamage }
}

type RoundsResult =
  | {
      readonly lines: readonly string[]
      readonly repairedDamage: readonly PasteProblem[]
      readonly damageKinds: readonly DamageKind[]
    }
  | { readonly unrepairableDamage: PasteProblem }

/**
 * Runs all repairs again until a round finds nothing. Stops at the first damage that only the user can
 * repair.
 */
function repairInRounds(originalLines: readonly string[], repairs: Repairs): RoundsResult {
  let lines = originalLines
  const repairedDamage: PasteProblem[] = []
  const damageKinds: DamageKind[] = []
  for (let round = 0; round < maxRounds; round++) {
    const damageCountBefore = repairedDamage.length
    for (const [kind, repair] of repairs) {
      const result = repair(lines)
      if (!result) continue
      if ('problemForUser' in result) return { unrepairableDamage: result.problemForUser }
      lines = result.lines
      repairedDamage.push(result.repairedProblem)
      damageKinds.push(kind)
    }
    if (repairedDamage.length === damageCountBefore) break
  }
  return { lines, repairedDamage, damageKinds }
}
