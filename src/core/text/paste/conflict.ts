import { t } from '../../../i18n/index.ts'
import type { PasteRepairResult } from './paste-repair.ts'

/**
 * Checks for one of Git's conflict markers, such as `<<<<<<<`. They start a line, and no YAML can begin like
 * this.
 */
const isConflictMarker = (line: string | undefined, sign: string): boolean =>
  line !== undefined && line.startsWith(sign.repeat(7)) && /^(?: |$)/.test(line.slice(7))

/**
 * Finds an unresolved merge conflict in pasted lines. We cannot repair it, because only the user knows which
 * side is right, so the result is a question.
 */
export function findMergeConflict(lines: readonly string[]): PasteRepairResult | null {
  const start = lines.findIndex((line) => isConflictMarker(line, '<'))
  const middle = lines.findIndex((line, index) => index > start && isConflictMarker(line, '='))
  const end = lines.findIndex((line, index) => index > middle && isConflictMarker(line, '>'))
  if (start >= 0 && middle >= 0 && end >= 0) {
    const message = t`Git left an unresolved merge conflict here. Keep either the lines above line ${middle + 1} or those below it, and remove the marks (<<<<<<<, =======, >>>>>>>).`
    return { problemForUser: { message, line: start + 1 } }
  }
  // A single closing marker only counts with the name of a branch after it.
  const leftoverIndex = lines.findIndex(
    (line) => isConflictMarker(line, '<') || (isConflictMarker(line, '>') && line.length > 8),
  )
  if (leftoverIndex < 0) return null
  const message = t`This line is left over from a merge conflict in Git. Check the lines around it, and remove it.`
  return { problemForUser: { message, line: leftoverIndex + 1 } }
}
