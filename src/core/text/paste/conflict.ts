import { t } from '../../../i18n/index.ts'
import type { PasteRepairResult } from './paste-repair.ts'

// Detects Git's conflict markers in pasted lines. We cannot repair a conflict, because only the user knows
// which side is right.

/** Git repeats the sign of a conflict marker this often: `<<<<<<<`. */
const markerLength = 7

/**
 * Returns a message for the user if the lines have a merge conflict, or a marker that is left over from one.
 * Otherwise, returns null.
 */
export function findMergeConflict(lines: readonly string[]): PasteRepairResult | null {
  const openingIndex = lines.findIndex((line) => isConflictMarker(line, '<'))
  const dividerIndex = lines.findIndex((line, index) => index > openingIndex && isConflictMarker(line, '='))
  const closingIndex = lines.findIndex((line, index) => index > dividerIndex && isConflictMarker(line, '>'))
  const hasAllMarkers = openingIndex >= 0 && dividerIndex >= 0 && closingIndex >= 0
  if (hasAllMarkers) {
    const message = t`Git left an unresolved merge conflict here. Keep either the lines above line ${dividerIndex + 1} or those below it, and remove the marks (<<<<<<<, =======, >>>>>>>).`
    return { problemForUser: { message, line: openingIndex + 1 } }
  }
  const leftoverIndex = lines.findIndex(isLeftoverMarker)
  if (leftoverIndex < 0) return null
  const message = t`This line is left over from a merge conflict in Git. Check the lines around it, and remove it.`
  return { problemForUser: { message, line: leftoverIndex + 1 } }
}

/** Checks for an opening marker, or for a closing marker with the name of a branch: `>>>>>>> main`. */
function isLeftoverMarker(line: string): boolean {
  const branchName = line.slice(markerLength + ' '.length)
  return isConflictMarker(line, '<') || (isConflictMarker(line, '>') && branchName !== '')
}

/** Checks whether a line starts with a conflict marker of this sign. No YAML can begin like this. */
function isConflictMarker(line: string, sign: '<' | '=' | '>'): boolean {
  const marker = sign.repeat(markerLength)
  return line === marker || line.startsWith(`${marker} `)
}
