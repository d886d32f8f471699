import type { ImportedRelease, ImportResult } from '../../import/index.ts'
import { describeHowToFetch } from './built-in-charts.ts'
import type { NamedText, ReadingIo } from '../command.ts'
import { describeRejection } from '../describe-rejection.ts'
import { type FileRemark, listFileRemarks } from './remarks.ts'

// Prints on standard error what the import of a command's files has found: remarks on the files, or the
// reason why it failed.

/**
 * Returns the imported release and prints the remarks on its files. If the import failed, prints the reason
 * and returns null.
 */
export function printRemarksAndGetRelease(
  io: ReadingIo,
  files: readonly NamedText[],
  importResult: ImportResult,
): ImportedRelease | null {
  if (!importResult.ok) {
    const fileName = importResult.file ?? files[0]?.name ?? ''
    io.err(`${describeRejection(fileName, importResult).join('\n')}\n`)
    return null
  }
  // Registers the secrets in the values, so that they are hidden in the output.
  io.secrets?.addRelease(importResult)
  printRemarks(io, files, listFileRemarks(importResult))
  const { missingChartVersion } = importResult
  if (missingChartVersion) {
    const message = `Chart ${missingChartVersion} is not built in, so an older one is used. ${describeHowToFetch(missingChartVersion)}`
    printRemarks(io, files, [{ kind: 'note', message }])
  }
  return importResult
}

/**
 * Prints each remark as `file:line: message`. A remark that names no file is attributed to all of `files`.
 */
export function printRemarks(
  io: ReadingIo,
  files: readonly NamedText[],
  remarks: readonly FileRemark[],
): void {
  for (const { kind, message, line, file } of remarks) {
    const fileName = file ?? files.map(({ name }) => name).join(', ')
    const place = line === undefined ? fileName : `${fileName}:${line}`
    const prefix = kind === 'unreadable' ? 'Helm cannot read this file. ' : ''
    io.err(`${place}: ${prefix}${message}\n`)
  }
}
