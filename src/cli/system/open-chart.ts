import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { OpenedChartPackage, ChartPackageFile } from '../../core/chart/package/open-package.ts'
import { importPackageSupport } from '../input/charts.ts'

// Reads the user's own chart from disk, for `--chart PATH`.

/** This is more than any chart has, but stops the search early if the user names a home directory. */
const maxFiles = 5000

/**
 * Opens the chart in a directory or `.tgz`. It must contain vCluster, unless `acceptsAnyChart` is set.
 * @throws ChartRejection, or an error of Node's file system
 */
export async function openChart(
  chartPath: string,
  { acceptsAnyChart = false } = {},
): Promise<OpenedChartPackage> {
  const { openChartPackage } = await importPackageSupport()
  const chartContent = await readChartFolderOrArchive(chartPath)
  // Templates can ask for the current time.
  const nowMs = Date.now()
  return openChartPackage(chartContent, nowMs, { acceptsAnyChart })
}

/**
 * Returns the files of a directory, or the bytes of a `.tgz`. It is async so that an error of the file system
 * becomes a rejected promise.
 */
export async function readChartFolderOrArchive(
  chartPath: string,
): Promise<Uint8Array | readonly ChartPackageFile[]> {
  return statSync(chartPath).isDirectory() ? readFilesRecursively(chartPath) : readFileSync(chartPath)
}

/**
 * Adds the files below a subfolder to `files` and returns that list. Their names are relative to the chart's
 * folder.
 */
function readFilesRecursively(
  chartFolder: string,
  subfolder = '',
  files: ChartPackageFile[] = [],
): ChartPackageFile[] {
  for (const entryName of readdirSync(join(chartFolder, subfolder))) {
    const relativePath = subfolder ? `${subfolder}/${entryName}` : entryName
    const filePath = join(chartFolder, relativePath)
    if (statSync(filePath).isDirectory()) readFilesRecursively(chartFolder, relativePath, files)
    else files.push({ name: relativePath, data: readFileSync(filePath) })
    if (files.length > maxFiles)
      throw new Error(`${chartFolder} contains more than ${maxFiles} files, so it is not a chart`)
  }
  return files
}
