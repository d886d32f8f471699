import { decodeFile, repairLineEnds } from '../../core/index.ts'
import type { NamedText, PathOrText, ReadingIo } from '../command.ts'
import { getErrorMessage, UsageError } from '../usage-error.ts'

// Reads what a command is given: a file, standard input, or a text that the library or the MCP server passes
// directly.

const byteOrderMarkPattern = /^\ufeff/

export const getInputName = (input: PathOrText): string => (typeof input === 'string' ? input : input.name)

/**
 * Reads an input, and registers the secrets in it so that they are hidden in the output.
 * @throws UsageError if it cannot be read
 */
export async function readPathOrText(io: ReadingIo, input: PathOrText): Promise<NamedText> {
  const namedText =
    typeof input === 'string'
      ? await readTextFile(io, input)
      : { ...input, ...repairLineEnds(input.text.replace(byteOrderMarkPattern, '')) }
  io.secrets?.addInput(namedText.text, namedText.name)
  return namedText
}

async function readTextFile(io: ReadingIo, filePath: string): Promise<NamedText> {
  const decodedFile = decodeFile(await readBytes(io, filePath))
  // A binary file cannot be decoded. It gets an empty text and no encoding.
  const content = decodedFile ?? { text: '', encoding: null }
  return { name: filePath === '-' ? 'stdin' : filePath, ...content }
}

/**
 * Reads a file, or standard input for `-`.
 * @throws UsageError if it cannot be read
 */
export async function readBytes(io: ReadingIo, filePath: string): Promise<Uint8Array> {
  const isStdin = filePath === '-'
  try {
    if (isStdin && io.stdin) return await readWholeStream(io.stdin)
    if (!isStdin && io.readFile) return await io.readFile(filePath)
  } catch (error) {
    throw toUsageError(error, filePath)
  }
  throw toUsageError(new Error(`${filePath} cannot be read: only texts are accepted here`), filePath)
}

function toUsageError(readError: unknown, filePath: string): UsageError {
  const reason = getErrorMessage(readError)
  const message = reason.startsWith('ENOENT') ? `${filePath}: no such file or directory` : reason
  return new UsageError(message, { cause: readError })
}

async function readWholeStream(stream: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  const chunks: Uint8Array[] = []
  for await (const chunk of stream) chunks.push(chunk)
  return Buffer.concat(chunks)
}

/**
 * Splits a stream of UTF-8 bytes into lines and yields a list for each chunk, so that each line can be
 * answered at once. Only `\n` ends a line, because JSON may contain other separators. A last line without
 * `\n` counts if it is not empty.
 */
export async function* readLines(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<readonly string[]> {
  const decoder = new TextDecoder()
  let unfinishedLine = ''
  for await (const chunk of chunks) {
    const lines = decoder.decode(chunk, { stream: true }).split('\n')
    // The first piece continues the line of the previous chunk, and the last piece has no line break yet.
    lines[0] = unfinishedLine + (lines[0] ?? '')
    unfinishedLine = lines.pop() ?? ''
    if (lines.length > 0) yield lines
  }
  unfinishedLine += decoder.decode()
  if (unfinishedLine) yield [unfinishedLine]
}
