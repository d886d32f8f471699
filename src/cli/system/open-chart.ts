import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { OpenedChartPackage, PackedFile } from '../../core/chart/package/open-package.ts'
import { importPackageSupport } from '../charts.ts'

// Reads the user's own chart from disk, for `--chart PATH`.

/** More files than any chart has, but fewer than a home directory. */
const maxFiles = 5000

function readFilesRecursively(folder: string, subfolder = '', files: PackedFile[] = []): PackedFile[] {
  for (const entry of readdirSync(join(folder, subfolder))) {
    const name = subfolder ? `${subfolder}/${entry}` : entry
    const path = join(folder, name)
    if (statSync(path).isDirectory()) readFilesRecursively(folder, name, files)
    else files.push({ name, data: readFileSync(path) })
    if (files.length > maxFiles)
      throw new Error(`${folder} contains more than ${maxFiles} files, so it is not a chart`)
  }
  return files
}

/** The files of a chart in a directory, or the bytes of a `.tgz`. @throws as Node's file system does */
export const readChartFiles = async (path: string): Promise<Uint8Array | readonly PackedFile[]> =>
  statSync(path).isDirectory() ? readFilesRecursively(path) : readFileSync(path)

/**
 * Opens the chart in a directory or `.tgz`. With `anyChart`, it need not be vCluster's. @throws
 * ChartRejection and Node errors
 */
export async function openChart(path: string, anyChart = false): Promise<OpenedChartPackage> {
  const { openChartPackage } = await importPackageSupport()
  return openChartPackage(await readChartFiles(path), Date.now(), { acceptsAnyChart: anyChart })
}
