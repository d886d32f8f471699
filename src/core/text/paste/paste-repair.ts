// Copying a text from a terminal, a mail or a web page can add line numbers, prompts and more. This file has
// the types and helpers of the functions that repair one such problem each.

/** Something that copying added to a text or removed from it, described for the user. */
export interface PasteProblem {
  readonly message: string
  /** The first line concerned, from 1. */
  readonly line: number
}

/** Either the repaired lines with what was wrong, or a problem that only the user can resolve. */
export type PasteRepairResult =
  | { readonly lines: readonly string[]; readonly repairedProblem: PasteProblem }
  | { readonly problemForUser: PasteProblem }

/**
 * Repairs one kind of problem, or returns null if the text does not have it. A removed line stays as an empty
 * one, so that all others keep their number.
 */
export type PasteRepair = (lines: readonly string[]) => PasteRepairResult | null

/** Matches a YAML key without spaces. Prose rarely has one at the start of a line. */
const keyLinePattern = /^[ \t]*(?:- +)*["']?[\w./-]+["']?:(?:[ \t]|$)/

export const isKeyLine = (line: string): boolean => keyLinePattern.test(line)

export const isBlankLine = (line: string): boolean => line.trim() === ''

/**
 * Replaces each line with the result of `repairLine`, which returns null to keep a line. The problem is
 * reported at the first changed line. If no line changes, the result is null, and `getMessage` is not called.
 */
export function repairEachLine(
  lines: readonly string[],
  getMessage: () => string,
  repairLine: (line: string, index: number) => string | null,
): PasteRepairResult | null {
  const repairedLines = lines.map((line, index) => repairLine(line, index) ?? line)
  const firstChangedIndex = repairedLines.findIndex((line, index) => line !== lines[index])
  if (firstChangedIndex < 0) return null
  return { lines: repairedLines, repairedProblem: { message: getMessage(), line: firstChangedIndex + 1 } }
}
