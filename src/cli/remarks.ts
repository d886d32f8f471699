import type { ImportedRelease } from '../core/exchange/import/index.ts'
import { formatPath, type Path } from '../core/index.ts'

// Selects what the command line tells the user about the import of a file: syntax errors, keys that Helm
// ignores, and values that the import changed or left out.

type ImportNote = ImportedRelease['notes'][number]

/** A message about how a file was read. It does not come from a rule. */
export interface FileRemark {
  readonly kind:
    | 'unreadable' // Helm cannot read the file.
    | 'ignored' // Helm ignores a key, such as the first of two equal ones.
    | 'note' // The remark is only for information.
  readonly message: string
  /** The path of the ignored key. */
  readonly path?: Path
  /** The line, counted from 1. */
  readonly line?: number
  readonly file?: string
}

/**
 * Lists the syntax defects of an imported file, and then those notes of the import that are worth reporting.
 */
export function listFileRemarks(importedRelease: ImportedRelease): readonly FileRemark[] {
  const { syntaxDefects, notes: importNotes } = importedRelease
  const remarks = syntaxDefects.map((defect): FileRemark => ({ kind: 'unreadable', ...defect }))
  for (const note of importNotes) {
    const isRepeatedDefect = syntaxDefects.some((defect) => defect.message === note.message)
    if (isWorthReporting(note) && !isRepeatedDefect) remarks.push(toRemark(note, importedRelease))
  }
  return remarks
}

/**
 * Accepts notes about values that the import left out or changed, and about keys from before chart 0.20.
 * Other notes are dropped, such as notes about unknown settings, which the rules report anyway.
 */
function isWorthReporting({ kind, isAboutLegacyKey }: ImportNote): boolean {
  return kind === 'not-included' || kind === 'changed' || isAboutLegacyKey === true
}

function toRemark(note: ImportNote, importedRelease: ImportedRelease): FileRemark {
  const { line, path, file } = note
  const message = needsPathPrefix(note, importedRelease)
    ? `${formatPath(path)}: ${note.message}`
    : note.message
  // Only a note about a key that Helm ignores has a line.
  const isAboutIgnoredKey = line !== undefined
  const remark: FileRemark = isAboutIgnoredKey
    ? { kind: 'ignored', line, path, message }
    : { kind: 'note', message }
  return file === undefined ? remark : { ...remark, file }
}

/** The messages about the values format from before chart 0.20 do not name their setting. */
function needsPathPrefix(note: ImportNote, { convertedFromDistro }: ImportedRelease): boolean {
  // The file has the current format, except for this key.
  if (note.isAboutLegacyKey) return true
  const isWholeFileConverted = convertedFromDistro !== null
  const isAboutChangedSetting = note.kind === 'changed' && note.line === undefined && note.path.length > 0
  return isWholeFileConverted && isAboutChangedSetting
}
