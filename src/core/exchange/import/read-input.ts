import { t } from '../../../i18n/index.ts'
import { chartMinorsNewestFirst } from '../../chart/catalog/catalog.ts'
import type { PasteProblem } from '../../text/paste/paste-repair.ts'
import type { FileEncoding } from '../../text/values/decode-file.ts'
import { readFileHeader } from '../../text/values/file-header.ts'
import { parseYaml, readValues } from '../../text/values/yaml.ts'
import { acceptHeaderVersion } from './header-version.ts'
import { importText } from './import-text.ts'
import {
  createImportFailure,
  type ImportedRelease,
  type ImportFailure,
  type ImportOptions,
  type ImportResult,
} from './result.ts'

// Wraps `importText` with the rules for files: their encoding, empty files, and the header comment that the
// wizard writes.

interface InputOptions extends ImportOptions {
  /** The encoding of the file; null if it is not text. */
  readonly encoding?: FileEncoding | null | undefined
}

/** Imports the input of any command. An empty text counts as a values file without settings. */
export async function readInput(
  text: string,
  { encoding = 'utf-8', ...options }: InputOptions = {},
): Promise<ImportResult> {
  if (encoding === null) return createImportFailure('unreadable', t`this is not a text file.`)
  const imported = await importText(text, { ...options, acceptsEmpty: true })
  // Other text might be meant as one of the supported formats, but a list can only be a mistake in a values
  // file.
  if (!imported.ok) return imported.reason === 'unrecognised' ? explainTopLevelList(text, imported) : imported
  return imported.isValuesFile
    ? {
        ...applyFileHeader(imported, text, options),
        syntaxDefects: [...reportEncodingDamage(encoding), ...imported.syntaxDefects],
      }
    : imported
}

/**
 * Takes the name and namespace from the header comment of a download, and the version if nothing else gives
 * one.
 */
function applyFileHeader(imported: ImportedRelease, text: string, { chart }: ImportOptions): ImportedRelease {
  const header = readFileHeader(text)
  const minor = chartMinorsNewestFirst.find((candidate) => header?.version.startsWith(`${candidate}.`))
  // The header is ignored if the text names a version in another way, or was converted from before 0.20.
  if (!header || !minor || imported.declaredChart || imported.convertedFromDistro !== null) return imported
  const { version, name, namespace } = header
  const namedRelease = { ...imported, release: { name, namespace } }
  // A version that the caller requests wins over the header.
  if (chart !== undefined) return namedRelease
  return acceptHeaderVersion({
    ...namedRelease,
    exactChartVersion: version,
    declaredChart: { minor, versionSource: '' },
    targetMinor: minor,
  })
}

function explainTopLevelList(text: string, failure: ImportFailure): ImportFailure {
  const fragment = parseYaml(text)
  // For a list, `readValues` fails with a message that explains the mistake.
  const parsed = fragment.ok && Array.isArray(fragment.value) ? readValues(text) : null
  return parsed?.ok === false ? { ...failure, message: parsed.message } : failure
}

const reportEncodingDamage = (encoding: FileEncoding): readonly PasteProblem[] =>
  encoding === 'utf-8'
    ? []
    : [{ message: t`Helm cannot read the encoding of this file. Save it as UTF-8.`, line: 1 }]
