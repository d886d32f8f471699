import type { ImportedRelease } from '../core/exchange/import/index.ts'
import { formatPath, type Path } from '../core/index.ts'

/** A message about a file itself rather than its values, such as a duplicate key or a syntax error. */
export interface FileRemark {
  /** `unreadable`: Helm cannot read the file. `ignored`: Helm ignores a part of it. */
  readonly kind: 'unreadable' | 'ignored' | 'note'
  readonly message: string
  /** The setting that it is about. */
  readonly path?: Path
  /** The line, counted from 1. */
  readonly line?: number
  readonly file?: string
}

/**
 * Lists the defects and notes that the import recorded. Unknown settings are left out, because the rules
 * report them.
 */
export function listFileRemarks({
  syntaxDefects: defects,
  notes,
  convertedFromDistro,
}: ImportedRelease): readonly FileRemark[] {
  const wasConvertedFromOldFormat = convertedFromDistro !== null
  const remarks = defects.map((defect): FileRemark => ({ kind: 'unreadable', ...defect }))
  for (const { kind, message, line, path, file, isAboutLegacyKey } of notes) {
    const isWorthReporting = kind === 'not-included' || kind === 'changed' || isAboutLegacyKey === true
    const repeatsDefect = defects.some((defect) => defect.message === message)
    if (!isWorthReporting || repeatsDefect) continue

    // A note with a line is about a key that Helm ignores, such as a duplicate.
    const hasLine = line !== undefined
    // Notes about the old format do not name their setting, so its path is put in front.
    const isConversionNote = wasConvertedFromOldFormat && kind === 'changed' && !hasLine
    const needsPath = isAboutLegacyKey || (isConversionNote && path.length > 0)
    remarks.push({
      ...(hasLine ? { kind: 'ignored', line, path } : { kind: 'note' }),
      message: needsPath ? `${formatPath(path)}: ${message}` : message,
      ...(file !== undefined && { file }),
    })
  }
  return remarks
}
