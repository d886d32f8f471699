import type { TargetFile } from '../../core/exchange/installers/index.ts'
import { downloadFile } from '../../ui/ExportButtons.tsx'

/** Saves files as a zip. The zip library is loaded on first use. */
export async function saveZip(
  name: string,
  files: readonly Pick<TargetFile, 'name' | 'text'>[],
): Promise<void> {
  const { zipFiles } = await import('./zip-files.ts')
  downloadFile(name, zipFiles(files), 'application/zip')
}
