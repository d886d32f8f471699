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
    | 'note' // Any other remark, which is only for information.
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

function toRemark(importNote: ImportNote, importedRelease: ImportedRelease): FileRemark {
  const { path, file } = importNote
  const message = needsPathPrefix(importNote, importedRelease)
    ? `${formatPath(path)}: ${importNote.message}`
    : importNote.message
  const remark: FileRemark = isAboutIgnoredKey(importNote)
    ? { kind: 'ignored', line: importNote.line, path, message }
    : { kind: 'note', message }
  return file === undefined ? remark : { ...remark, file }
}

/** Only a note about a key that Helm ignores has a line. */
function isAboutIgnoredKey(importNote: ImportNote): importNote is ImportNote & { readonly line: number } {
  return importNote.line !== undefined
}

/**
 * Checks whether the path must be put before the message of a note. Notes about the legacy values format,
 * from before chart 0.20, need that, because their messages do not name the setting.
 */
function needsPathPrefix(importNote: ImportNote, { convertedFromDistro }: ImportedRelease): boolean {
  // A file in the current format can have single legacy keys.
  if (importNote.isAboutLegacyKey) return true
  // A file that is wholly in the legacy format was converted, with a note for each setting that changed.
  const wasFileConverted = convertedFromDistro !== null
  const isConversionNote =
    importNote.kind === 'changed' && importNote.path.length > 0 && !isAboutIgnoredKey(importNote)
  return wasFileConverted && isConversionNote
}
