import { inputLimits, readInput } from '../core/exchange/import/index.ts'
import { decodeFile } from '../core/index.ts'
import { isZip, type NamedFile, readRelevantEntries, unzip } from '../repositories/index.ts'
import { type ReadingIo } from './command.ts'
import { addFileSecrets } from './secrets/add-file-secrets.ts'
import { UsageError } from './usage-error.ts'
import type { PathOrText, NamedText } from './read-input.ts'
import { readBytes, readPathOrText } from './read-input.ts'

// Reads folders and zip files, and the `Chart.yaml` beside a values file.

/** Reads the files in a folder and its subfolders. Returns null if the path is not a folder. */
export async function readFolder(io: ReadingIo, folder: string): Promise<readonly NamedFile[] | null> {
  const entries = folder === '-' ? null : await io.listFilesRecursively?.(folder)
  if (!entries) return null
  const files = await readRelevantEntries(entries, (readCount) =>
    io.progress?.(`${readCount} of ${entries.length} files read`),
  )
  if (io.secrets) addFileSecrets(io.secrets, files)
  return files
}

/**
 * Reads what a name stands for: a single file, the files in a folder, or the files in a zip archive.
 * @throws UsageError if it cannot be read
 */
export async function readNamedFiles(io: ReadingIo, name: PathOrText): Promise<readonly NamedFile[]> {
  if (typeof name !== 'string') return [await checkReleaseLimit(await readPathOrText(io, name))]
  const folderFiles = await readFolder(io, name)
  if (folderFiles) return folderFiles
  const bytes = await readBytes(io, name)
  if (!isZip(bytes)) {
    // A file that is not text gets an empty text and no encoding.
    const file = { name, ...(decodeFile(bytes) ?? { text: '', encoding: null }) }
    io.secrets?.add(file.text, name)
    return [await checkReleaseLimit(file)]
  }
  const archive = await unzip(bytes)
  if (!archive.ok) throw new UsageError(`${name}: ${archive.message}`)
  if (io.secrets) addFileSecrets(io.secrets, archive.files)
  return archive.files
}

/** Returns the file unchanged. @throws UsageError if it installs too many virtual clusters */
async function checkReleaseLimit(file: NamedFile): Promise<NamedFile> {
  const imported = await readInput(file.text, { path: file.name })
  // With several virtual clusters, the import fails and lists them as `options` to choose from.
  const count = !imported.ok && imported.reason === 'several' ? imported.options.length : 1
  if (count > inputLimits.releases)
    throw new UsageError(
      `${file.name}: it installs ${count} virtual clusters, and the limit for one file is ${inputLimits.releases}`,
    )
  return file
}

/** Reads the file `name` in the same folder as `file`. Returns undefined if there is none. */
export async function readSiblingFile(
  io: ReadingIo,
  file: string,
  name: string,
): Promise<string | undefined> {
  const siblingPath = file.replace(/[^/\\]*$/, name)
  return io.readFile?.(siblingPath).then(
    (bytes) => decodeFile(bytes)?.text,
    () => undefined,
  )
}

/**
 * Adds a version to each values file that belongs to a wrapper chart: the version of vCluster on which that
 * chart depends.
 */
export const addDependencyVersions = (io: ReadingIo, files: readonly NamedText[]) =>
  Promise.all(
    files.map(async (file) => ({ ...file, dependencyVersion: await findSiblingChartVersion(io, file) })),
  )

async function findSiblingChartVersion(io: ReadingIo, file: NamedText): Promise<string | undefined> {
  const isYamlOrJson = /\.(?:ya?ml|json)\b/.test(file.name)
  const chartYaml = isYamlOrJson ? await readSiblingFile(io, file.name, 'Chart.yaml') : undefined
  if (chartYaml === undefined) return undefined
  const files = [
    { name: 'Chart.yaml', text: chartYaml },
    { name: 'values.yaml', text: file.text },
  ]
  for (const name of ['Chart.lock', 'requirements.yaml', 'requirements.lock'])
    files.push({ name, text: (await readSiblingFile(io, file.name, name)) ?? '' })
  return (await import('./dependency-version.ts')).findDependencyVersion(files)
}
