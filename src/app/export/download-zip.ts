import type { DownloadFile } from '../../core/exchange/installers/index.ts'
import { downloadFile } from '../../ui/ExportButtons.tsx'

/** Downloads the files as a zip. The zip library is loaded on first use. */
export async function downloadZip(
  zipName: string,
  files: readonly Pick<DownloadFile, 'name' | 'text'>[],
): Promise<void> {
  const { zipFiles } = await import('./zip-files.ts')
  downloadFile(zipName, zipFiles(files), 'application/zip')
}
