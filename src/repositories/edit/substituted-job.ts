import { isFaultyS3ScriptLine, type Json, type PathChange } from '../../core/index.ts'

// Writes the repair of an old S3 backup job back to the user's file. The script of the job has three forms:
// - "written": as it is in the user's file, with Flux variables such as `${TEAM}`.
// - "substituted": after Flux has filled in the variables. In one faulty line, Flux also replaces shell
//   variables.
// - "repaired": the substituted script with our repair. The user's variables must be put back before it is
//   saved.

/**
 * Returns the repaired script with the user's variables. For example, if `echo ${TEAM}` was substituted to
 * `echo a`, and the repair leaves that line alone, it becomes `echo ${TEAM}` again.
 *
 * Returns null if the text is not the script of such a job, or if the repair changes a line with one of the
 * user's variables.
 */
export function restoreVariablesInBackupJob(
  writtenScript: Json | undefined,
  { before: substitutedScript, after: repairedScript }: PathChange,
): string | null {
  if (
    typeof writtenScript !== 'string' ||
    typeof substitutedScript !== 'string' ||
    typeof repairedScript !== 'string'
  )
    return null
  const writtenLines = writtenScript.split('\n')
  const hasFaultyLine = writtenLines.some(isFaultyS3ScriptLine)
  if (!hasFaultyLine) return null
  const writtenLinesBySubstitutedLine = pairLines(substitutedScript.split('\n'), writtenLines)
  if (!writtenLinesBySubstitutedLine) return null

  const repairedLines = repairedScript.split('\n')
  if (losesUserVariable(writtenLinesBySubstitutedLine, new Set(repairedLines))) return null
  return repairedLines.map((line) => writtenLinesBySubstitutedLine.get(line) ?? line).join('\n')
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

/** Checks whether the repair removes or edits a line with a variable, other than the faulty line. */
function losesUserVariable(
  writtenLinesBySubstitutedLine: ReadonlyMap<string, string>,
  repairedLines: ReadonlySet<string>,
): boolean {
  for (const [substitutedLine, writtenLine] of writtenLinesBySubstitutedLine) {
    const hasVariable = substitutedLine !== writtenLine
    const isChanged = !repairedLines.has(substitutedLine)
    if (hasVariable && isChanged && !isFaultyS3ScriptLine(writtenLine)) return true
  }
  return false
}
