import { isFaultyS3ScriptLine, type Json, type PathChange } from '../../core/index.ts'

// Writes the repair of an old S3 backup job back to the user's file. The script of that job has a faulty line
// with shell variables, which Flux substitutes by mistake. We compute changes on the substituted text, so the
// variables of all other lines must be put back before the new text goes into the file.

/**
 * Returns the text `after` the change, in which unchanged lines have their variables again. Returns null if
 * the text is not the script of such a job, or if a line with one of the user's own variables changes.
 * @param textInFile the script as it is written. The change's `before` is the same script after Flux has
 *   substituted the variables.
 */
export function restoreVariablesInBackupJob(
  textInFile: Json | undefined,
  { before, after }: PathChange,
): string | null {
  if (typeof textInFile !== 'string' || typeof before !== 'string' || typeof after !== 'string') return null
  const writtenLines = textInFile.split('\n')
  const hasFaultyLine = writtenLines.some(isFaultyS3ScriptLine)
  if (!hasFaultyLine) return null
  const writtenLinesBySubstitutedLine = pairLines(before.split('\n'), writtenLines)
  if (!writtenLinesBySubstitutedLine) return null

  const newLines = after.split('\n')
  if (losesUserVariable(writtenLinesBySubstitutedLine, new Set(newLines))) return null
  return newLines.map((line) => writtenLinesBySubstitutedLine.get(line) ?? line).join('\n')
}

/**
 * Maps each substituted line to the line in the file. Returns null if the numbers of lines differ, or if two
 * different lines have the same result, so that they cannot be told apart.
 */
function pairLines(
  substitutedLines: readonly string[],
  writtenLines: readonly string[],
): ReadonlyMap<string, string> | null {
  if (substitutedLines.length !== writtenLines.length) return null
  const writtenLinesBySubstitutedLine = new Map<string, string>()
  for (const [index, substitutedLine] of substitutedLines.entries()) {
    const writtenLine = writtenLines[index] ?? substitutedLine
    const earlierWrittenLine = writtenLinesBySubstitutedLine.get(substitutedLine)
    const isAmbiguous = earlierWrittenLine !== undefined && earlierWrittenLine !== writtenLine
    if (isAmbiguous) return null
    writtenLinesBySubstitutedLine.set(substitutedLine, writtenLine)
  }
  return writtenLinesBySubstitutedLine
}

/** Checks whether the change removes or edits a line with a variable, other than the faulty line. */
function losesUserVariable(
  writtenLinesBySubstitutedLine: ReadonlyMap<string, string>,
  newLines: ReadonlySet<string>,
): boolean {
  for (const [substitutedLine, writtenLine] of writtenLinesBySubstitutedLine) {
    const hasVariable = substitutedLine !== writtenLine
    const isChanged = !newLines.has(substitutedLine)
    if (hasVariable && isChanged && !isFaultyS3ScriptLine(writtenLine)) return true
  }
  return false
}
