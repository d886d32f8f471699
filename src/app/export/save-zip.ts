import type { TargetFile } from '../../core/exchange/installers/index.ts'
import { downloadFile } from '../../ui/ExportButtons.tsx'

/** Downloads the files as a zip. The zip library is loaded on first use. */
export async function saveZip(
  zipName: string,
  files: readonly Pick<TargetFile, 'name' | 'text'>[],
): Promise<void> {
  const { zipFiles } = await import('./zip-files.ts')
  downloadFile(zipName, zipFiles(files), 'application/zip')
}
