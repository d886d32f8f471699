import type { ImportedRelease } from '../../import/index.ts'
import { describeMissingChart } from '../../import/versions/chart-version-in-text.ts'
import { formatPath, type Path } from '../../core/index.ts'

// Selects what the command line tells the user about the import of a file. The import reports syntax defects
// and "import notes". Both become "remarks" here.
//
// The "legacy format" is the format of the values before chart 0.20.

type ImportNote = ImportedRelease['notes'][number]

/** A message about how a file was read. It does not come from a rule. */
export interface FileRemark {
  readonly kind:
    | 'unreadable' // Helm cannot read the file.
    | 'ignored' // Helm ignores a key, because the file sets the same key again.
    | 'ignored-null' // Helm 4.2 ignores a null in a wrapper chart.
    | 'note' // Only for information.
  readonly message: string
  /** The path of the ignored key. */
  readonly path?: Path
  /** The line, counted from 1. */
  readonly line?: number
  readonly file?: string
}

/** Lists the syntax defects of an imported file, and then the import notes that are worth reporting. */
export function listFileRemarks(importedRelease: ImportedRelease): readonly FileRemark[] {
  const { syntaxDefects, notes: importNotes, missingChartVersion } = importedRelease
  // Each command says this itself, along with how to fetch the package.
  const missingChartMessage = missingChartVersion && describeMissingChart(missingChartVersion)
  const remarks = syntaxDefects.map((defect): FileRemark => ({ kind: 'unreadable', ...defect }))
  for (const importNote of importNotes) {
    const repeatsDefect = syntaxDefects.some((defect) => defect.message === importNote.message)
    if (repeatsDefect || importNote.message === missingChartMessage || !isWorthReporting(importNote)) continue
    const remark = toRemark(importNote, importedRelease)
    remarks.push(importNote.file === undefined ? remark : { ...remark, file: importNote.file })
  }
  return remarks
}

/**
 * Accepts import notes about values that were left out or changed, and about a key of the legacy format in an
 * otherwise current file. The rest is dropped. For example, the rules report unknown settings anyway.
 */
function isWorthReporting({ kind, isAboutLegacyKey }: ImportNote): boolean {
  return kind === 'not-included' || kind === 'changed' || isAboutLegacyKey === true
}

function toRemark(importNote: ImportNote, importedRelease: ImportedRelease): FileRemark {
  const { line, path, message } = importNote
  if (importNote.isAboutIgnoredNull) return { kind: 'ignored-null', path, message }
  // The import gives a line only when it reports a key that the file sets twice.
  const isAboutDuplicateKey = line !== undefined
  if (isAboutDuplicateKey) return { kind: 'ignored', line, path, message }

  // A message about the legacy format does not name its setting, so the path is put in front.
  const needsPath = importNote.isAboutLegacyKey || isAboutConvertedSetting(importNote, importedRelease)
  return { kind: 'note', message: needsPath ? `${formatPath(path)}: ${message}` : message }
}

/**
 * Checks whether an import note is about a setting that changed when a whole file was converted from the
 * legacy format.
 */
function isAboutConvertedSetting({ kind, path }: ImportNote, importedRelease: ImportedRelease): boolean {
  // The legacy format had one chart for each distribution, such as k3s. The import records the distribution
  // only if it converts the file.
  const wasFileConverted = importedRelease.convertedFromDistro !== null
  // An import note about the file as a whole has an empty path.
  const isAboutSetting = path.length > 0
  return wasFileConverted && isAboutSetting && kind === 'changed'
}
