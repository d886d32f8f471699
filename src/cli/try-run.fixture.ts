import type { Io } from './command.ts'
import { run } from './main.ts'

/** The result of a command line. */
interface Outcome {
  readonly code: number
  readonly out: string
  readonly err: string
}

/**
 * Runs a command line with files and standard input in memory. A folder is what precedes the slash in the
 * name of a file.
 */
export async function tryRun(
  args: readonly string[],
  files: Readonly<Record<string, string | Uint8Array>> = {},
  more: Partial<Io> = {},
): Promise<Outcome> {
  const written = { out: '', err: '' }
  const bytes = (name: string): Uint8Array => {
    const content = files[name] ?? ''
    return typeof content === 'string' ? new TextEncoder().encode(content) : content
  }
  const io: Io = {
    stdin: (async function* () {
      yield bytes('-')
    })(),
    readFile: (name) =>
      name in files
        ? Promise.resolve(bytes(name))
        : Promise.reject(new Error(`ENOENT: no such file or directory, open '${name}'`)),
    listFilesRecursively: (folder) => {
      const found = Object.keys(files).filter((name) => name.startsWith(`${folder}/`))
      return Promise.resolve(
        found.length > 0
          ? found.map((name) => ({ name, readerOrUnreadReason: async () => bytes(name) }))
          : null,
      )
    },
    writeFile: () => Promise.reject(new Error('EROFS: read-only file system')),
    out: (text) => {
      written.out += text
      return Promise.resolve()
    },
    err: (text) => {
      written.err += text
    },
    ...more,
  }
  return { code: await run(args, io), ...written }
}
