import {
  compareSettings,
  loadCatalog,
  chartMinorsNewestFirst,
  type Catalog,
  type SettingChange,
} from '../../../core/index.ts'
import type { PackedFile } from '../../../core/chart/package/open-package.ts'
import { t } from '../../../i18n/index.ts'
import { dispatchEdit } from '../state/dispatch.ts'
import { type Notice, notify } from '../state/notices.ts'
import { openDialog } from '../state/open-dialog.ts'
import { messages } from './offered-charts.ts'
import type { PackageSource } from './package-client.ts'
import { openPackageSource, formatPackageTitle } from './packages.ts'

// Opens a Helm chart that the user has dropped or selected, either as a package (.tgz) or as a folder.

/** Limits for data that the user has not reviewed yet. */
const maxFileBytes = 20 * 1024 ** 2
const maxFiles = 3000

/** Whether a file is a packed chart. Everything else is imported as values. */
export const isPackageFile = ({ name }: File): boolean => /\.(tgz|tar\.gz)$/.test(name)

/** Whether a folder is a chart, and not one with files that install vCluster. */
export const isChartDirectoryEntry = async (folder: FileSystemDirectoryEntry): Promise<boolean> =>
  (await listFolderEntries(folder)).some(({ name }) => name === 'Chart.yaml')

async function readBytes(file: File): Promise<Uint8Array> {
  if (file.size > maxFileBytes) throw new Error(messages.tooLarge(file.name))
  return new Uint8Array(await file.arrayBuffer())
}

export const listFolderEntries = (folder: FileSystemDirectoryEntry): Promise<readonly FileSystemEntry[]> => {
  const reader = folder.createReader()
  const allEntries: FileSystemEntry[] = []
  // `readEntries` returns up to 100 entries per call, and none at the end.
  return new Promise((resolve, reject) => {
    const readNextBatch = (): void =>
      reader.readEntries((entries) => {
        if (entries.length === 0) return resolve(allEntries)
        allEntries.push(...entries)
        readNextBatch()
      }, reject)
    readNextBatch()
  })
}

async function collectFiles(
  folder: FileSystemDirectoryEntry,
  path: string,
  files: PackedFile[],
): Promise<void> {
  for (const entry of await listFolderEntries(folder)) {
    const name = `${path}${entry.name}`
    if (entry.isDirectory) await collectFiles(entry as FileSystemDirectoryEntry, `${name}/`, files)
    else {
      const file = await new Promise<File>((resolve, reject) =>
        (entry as FileSystemFileEntry).file(resolve, reject),
      )
      files.push({ name, data: await readBytes(file) })
    }
    if (files.length > maxFiles) throw new Error(t`It has more than ${maxFiles} files.`)
  }
}

async function readChartFolder(folder: FileSystemDirectoryEntry): Promise<PackageSource> {
  const files: PackedFile[] = []
  await collectFiles(folder, '', files)
  return files
}

/** Opens the user's chart, selects it and reports what is new in it. */
export async function openUserChart(chart: File | FileSystemDirectoryEntry): Promise<void> {
  try {
    const { catalog } = await openPackageSource(
      await (chart instanceof File ? readBytes(chart) : readChartFolder(chart)),
    )
    const summary = await describeOpenedChart(catalog)
    // Every change dismisses the current notice, and this change waits for its chart to load. So notify when
    // it is done.
    dispatchEdit({ chart: catalog.minor }, { onDone: () => notify({ tone: 'info', ...summary }) })
  } catch (error) {
    notify({
      tone: 'error',
      text: t`The chart was not opened: ${error instanceof Error ? error.message : String(error)}`,
    })
  }
}

async function describeOpenedChart(catalog: Catalog): Promise<Pick<Notice, 'text' | 'action'>> {
  const [newestMinor = ''] = chartMinorsNewestFirst
  const newestCatalog = await loadCatalog(newestMinor)
  const title = formatPackageTitle(catalog)
  if (!newestCatalog) return { text: messages.opened(title) }
  const changes = compareSettings(newestCatalog, catalog)
  const differences = { title, baseVersion: newestCatalog.chartVersion, changes }
  const count = (test: (change: SettingChange) => boolean): number => changes.filter(test).length
  const addedCount = count(({ before }) => before === null)
  const removedCount = count(({ after }) => after === null)
  const changedCount = count(({ before, after }) => before !== null && after !== null)
  const text = messages.summary(title, newestCatalog.chartVersion, addedCount, removedCount, changedCount)
  return changes.length === 0
    ? { text }
    : { text, action: { title: messages.show(), onClick: () => openDialog({ name: 'chart', differences }) } }
}
