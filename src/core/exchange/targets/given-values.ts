import { isObject, type Json, type JsonObject } from '../../text/json.ts'
import { expanded, type Option } from '../../text/shell/command.ts'
import { isPasteable } from '../../text/shell/script.ts'
import type { Target, TargetValues } from './target.ts'
import { valuesFiles } from './commands.ts'

/** How an install command gets the values. */
export interface ValuesDelivery {
  readonly options: readonly Option[]
  /** The text that the command reads, with a newline at the end; empty if it reads none. */
  readonly input: string
  /** Why the command names a file instead of containing the values; null if it contains them. */
  readonly inFile: 'secret' | 'unsuitable' | null
}

/** The most settings to pass with `--set`. With more, a values file is easier to read. */
const maxSettings = 3

/** Windows limits a command to 32 767 characters, and base64 needs a third more than the text. */
const longestArgument = 20_000

/** The type that Helm gives to a value of `--set` (helm/helm pkg/strvals/parser.go, `typedVal`). */
function typed(text: string): Json {
  const word = text.toLowerCase()
  if (word === 'true' || word === 'false') return word === 'true'
  if (word === 'null') return null
  if (!/^(?:0|(?!0)-?\d+)$/.test(text)) return text
  return Number.isSafeInteger(Number(text)) ? Number(text) : Number.NaN
}

/** The settings as `--set` options; null if it could not pass one of them exactly. */
function settingsOf(values: JsonObject): readonly Option[] | null {
  const settings: Option[] = []
  const isPlain = (map: JsonObject, above: string): boolean =>
    Object.entries(map).every(([key, value]) => {
      if (!/^[\w-]+$/.test(key)) return false
      const path = above + key
      if (isObject(value)) return Object.keys(value).length > 0 && isPlain(value, `${path}.`)
      if (typeof value === 'object' && value !== null) return false
      const text = String(value)
      if (!/^[\w./:-]{1,63}$/.test(text) || typed(text) !== value) return false
      return settings.push(['--set', `${path}=${text}`]) <= maxSettings
    })
  return isPlain(values, '') ? settings : null
}

/** Prepares a text for pasting: no byte order mark, one final newline, and no CRLF, which terminals would turn into two line breaks. */
const pasted = (text: string): string =>
  text
    .replace(/^\ufeff/, '')
    .replaceAll('\r\n', '\n')
    .replace(/\n*$/, '\n')

/**
 * Puts the values into the install command, so that the user need not save a file first. With secrets, the command names the file instead,
 * because the shell would keep them in its history. Helm reads values from standard input. The vCluster CLI does not, but it decodes a
 * base64 argument (loft-sh/vcluster pkg/cli/create_helm.go, `getBase64DecodedString`).
 */
export function giveValues(
  way: NonNullable<Target['pastedValues']>,
  { files, whole }: Pick<TargetValues, 'files' | 'whole'>,
  hasSecrets: boolean,
): ValuesDelivery {
  const named = valuesFiles(...files.map(({ name }) => name))
  if (Object.keys(whole).length === 0) return { options: [], input: '', inFile: null }
  if (hasSecrets) return { options: named, input: '', inFile: 'secret' }
  const input = pasted(files[0].text)
  const readsInput = way === 'input'
  const settings = readsInput ? null : settingsOf(whole)
  if (settings) return { options: settings, input: '', inFile: null }
  const isTooLong = !readsInput && input.replaceAll(/[^\0-\x7f]/g, '...').length > longestArgument
  if (isTooLong || !isPasteable(input)) return { options: named, input: '', inFile: 'unsuitable' }
  return { options: [['--values', readsInput ? '-' : expanded('$values')]], input, inFile: null }
}
