import { randomUUID } from 'node:crypto'
import { constants, type Stats } from 'node:fs'
import {
  access,
  type FileHandle,
  open,
  readFile,
  realpath,
  rename,
  rm,
  stat,
  truncate,
  writeFile,
} from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { decodeFile } from '../../core/index.ts'
import { deferSignals } from './defer-signals.ts'

/**
 * Replaces the text of a file, provided that it still contains `expectedText`. The new text is written as
 * UTF-8. The file keeps its mode and owner, and links still point to it. Other programs see either the old
 * file or the whole new one, unless it has hard links.
 * @throws an error that names the reason; the file is then unchanged
 */
export async function saveFile(filePath: string, newText: string, expectedText: string): Promise<void> {
  const realPath = await realpath(filePath)
  const stats = await stat(realPath)
  if (!stats.isFile()) throw new Error(`${filePath} is not a regular file`)
  // Check the permission first, because a rename would replace even a write-protected file.
  await access(realPath, constants.W_OK)
  const oldBytes = await readFile(realPath)
  if (decodeFile(oldBytes)?.text !== expectedText)
    throw new Error(`${filePath} was changed by another program`)
  const newBytes = encodeText(newText, oldBytes)
  const hasHardLinks = stats.nlink > 1
  await deferSignals(() =>
    hasHardLinks
      ? overwriteInPlace(realPath, newBytes, oldBytes)
      : replaceAtomically(realPath, newBytes, stats),
  )
}

/**
 * Writes into the existing file. That is needed for hard links, whose other names would keep the old text
 * after a rename.
 */
async function overwriteInPlace(realPath: string, newBytes: Buffer, oldBytes: Buffer): Promise<void> {
  const write = async (content: Buffer): Promise<void> => {
    await writeFile(realPath, content, { flag: 'r+', flush: true })
    await truncate(realPath, content.length)
  }
  try {
    await write(newBytes)
  } catch (error) {
    // Put the old text back. Even on a full disk, its blocks are still allocated.
    await write(oldBytes)
    throw error
  }
}

async function replaceAtomically(realPath: string, newBytes: Buffer, stats: Stats): Promise<void> {
  const temporaryPath = join(dirname(realPath), `.${randomUUID()}.tmp`)
  try {
    const file = await open(temporaryPath, 'wx', stats.mode)
    try {
      await writeWithAttributes(file, newBytes, stats)
    } finally {
      await file.close()
    }
    if (!newBytes.equals(await readFile(temporaryPath)))
      throw new Error(`${realPath} could not be saved completely`)
    await rename(temporaryPath, realPath)
  } catch (error) {
    await rm(temporaryPath, { force: true })
    throw error
  }
}

async function writeWithAttributes(
  file: FileHandle,
  newBytes: Buffer,
  { mode, uid, gid }: Stats,
): Promise<void> {
  await file.writeFile(newBytes)
  const newStats = await file.stat()
  // Only root may give a file to another user.
  if (newStats.uid !== uid || newStats.gid !== gid) await file.chown(uid, gid).catch(() => undefined)
  await file.chmod(mode)
  await file.sync()
}

/**
 * Encodes a text as UTF-8, the only encoding that Helm and kubectl read. It keeps a byte order mark that the
 * file already had.
 */
function encodeText(text: string, oldBytes: Buffer): Buffer {
  const byteOrderMark = Buffer.from('\ufeff')
  const hadMark = oldBytes.subarray(0, byteOrderMark.length).equals(byteOrderMark)
  return Buffer.from(hadMark ? `\ufeff${text}` : text)
}
