import { decodeFile } from '../../core/index.ts'
import { getLanguageId } from '../../i18n/index.ts'
import { type DroppedContent, getDropReader } from '../base/state/dropped.ts'
import { openDialog } from '../base/state/open-dialog.ts'
import { isChartDirectoryEntry, isPackageFile, openUserChart } from '../base/loading/take-package.ts'
import { messages } from './file-messages.ts'
import { openImportSource, type ImportSource } from './import-session.ts'
import { isMultiFileImport, importFiles, openFolders } from './many-files.ts'

// Decides what a dropped, pasted or chosen file or text is (a chart, a team's rules, several virtual
// clusters, or values), and opens it accordingly.

const bytesPerMebibyte = 1_048_576

/** Size limit of an import, as for drafts and in the core. */
const maxBytes = bytesPerMebibyte

/** Always one decimal, even if it is zero. */
const oneDecimalFormat = { minimumFractionDigits: 1, maximumFractionDigits: 1, useGrouping: false } as const

const normaliseLineEnds = (text: string): string => text.replaceAll(/\r\n?/g, '\n')

const reject = (message: string): ImportSource => ({ ok: false, message })

/** Reads a selected or dropped file. Returns an error message if it is too large, not text or unreadable. */
export async function readFile(file: File): Promise<ImportSource> {
  if (file.size > maxBytes) {
    const size = (file.size / bytesPerMebibyte).toLocaleString(getLanguageId(), oneDecimalFormat)
    return reject(messages.fileTooLarge(file.name, size))
  }
  try {
    const decoded = decodeFile(new Uint8Array(await file.arrayBuffer()))
    if (!decoded) return reject(messages.noTextFile(file.name))
    return { ok: true, text: normaliseLineEnds(decoded.text), file: { name: file.name, ...decoded } }
  } catch {
    // A directory, or a file that was deleted or locked: the browser does not tell which.
    return reject(messages.unreadableFile(file.name))
  }
}

/** Reads dropped or pasted text. Null if there is none. */
function toImportSource(text: string): ImportSource | null {
  if (text.trim() === '') return null
  return text.length > maxBytes
    ? { ok: false, message: messages.textTooLong() }
    : { ok: true, text: normaliseLineEnds(text) }
}

/** Whether the file's name marks it as a team's rules instead of values. */
const isTeamFile = ({ name }: File): boolean => name === 'vcluster-wizard.yaml' || name === 'standard.yaml'

async function openTeamFile(file: File): Promise<void> {
  const { applyTeamFile } = await import('../base/state/take-team.ts')
  await applyTeamFile(file)
  openDialog({ name: 'team' })
}

/** Opens chosen or dropped files: a chart, the rules of a team, or virtual clusters. */
export async function openChosenFiles(files: readonly File[]): Promise<void> {
  const chart = files.find(isPackageFile)
  if (chart) return openUserChart(chart)
  if (isMultiFileImport(files)) return importFiles(files)
  const [file] = files
  if (!file) return
  return isTeamFile(file) ? openTeamFile(file) : openImportSource(await readFile(file))
}

/** Opens what was dropped or pasted, unless the current view reads it itself. */
export async function openDroppedContent(dropped: DroppedContent): Promise<void> {
  const { files, folders, text } = dropped
  const [folder] = folders
  if (folder)
    return folders.length === 1 && (await isChartDirectoryEntry(folder))
      ? openUserChart(folder)
      : openFolders(folders)
  const viewReader = getDropReader()
  if (viewReader && !files.some(isPackageFile)) return viewReader(dropped)
  if (files.length > 0) return openChosenFiles(files)
  const source = toImportSource(text)
  if (source) openImportSource(source)
}
