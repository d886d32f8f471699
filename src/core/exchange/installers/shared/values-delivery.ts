import type { ShellOption } from '../../../text/shell/command.ts'
import { isPasteable } from '../../../text/shell/script.ts'
import type { DownloadFormat } from './target.ts'
import { buildValuesFileOptions } from './commands.ts'
import type { DownloadValues } from './download-values.ts'

/** How an install command gets the values. */
export interface ValuesDelivery {
  readonly options: readonly ShellOption[]
  /** The text that the command reads, with a newline at the end; empty if it reads none. */
  readonly stdinText: string
  /**
   * Why the command names a file instead of containing the values: the tool `always` needs one, the values
   * have a `secret`, their text is `unsuitable` for pasting, or the user has `preferred` one. Null if it
   * needs no file.
   */
  readonly reasonForFile: 'always' | 'secret' | 'unsuitable' | 'preferred' | null
}

/**
 * Prepares a text for pasting: no byte order mark, one final newline, and no CRLF, which terminals would turn
 * into two line breaks.
 */
const prepareForPasting = (text: string): string =>
  text
    .replace(/^\ufeff/, '')
    .replaceAll('\r\n', '\n')
    .replace(/\n*$/, '\n')

/**
 * Puts the values into the install command if the tool reads them from standard input, unless the user
 * prefers a file. With secrets, the command always names the file, because the shell would keep them in its
 * history.
 */
export function chooseValuesDelivery(
  toolReadsFrom: NonNullable<DownloadFormat['valuesSource']>,
  { files, allValues }: Pick<DownloadValues, 'files' | 'allValues'>,
  hasSecrets: boolean,
  { prefersFile = false } = {},
): ValuesDelivery {
  const fileOptions = buildValuesFileOptions(...files.map(({ name }) => name))
  const hasNoValues = Object.keys(allValues).length === 0
  // Even a file without values is worth keeping: its comments record the name and the version.
  if (hasNoValues && prefersFile) return { options: fileOptions, stdinText: '', reasonForFile: 'preferred' }
  if (hasNoValues) return { options: [], stdinText: '', reasonForFile: null }
  if (toolReadsFrom === 'file') return { options: fileOptions, stdinText: '', reasonForFile: 'always' }
  if (hasSecrets) return { options: fileOptions, stdinText: '', reasonForFile: 'secret' }
  // Only secrets go into a second file, so here the first file has all values.
  const stdinText = prepareForPasting(files[0].text)
  if (!isPasteable(stdinText)) return { options: fileOptions, stdinText: '', reasonForFile: 'unsuitable' }
  if (prefersFile) return { options: fileOptions, stdinText: '', reasonForFile: 'preferred' }
  return { options: [['--values', '-']], stdinText, reasonForFile: null }
}
