import { t } from '../../../i18n/index.ts'
import { chartMinorsNewestFirst } from '../../chart/catalog/catalog.ts'
import type { PasteProblem } from '../../text/paste/paste-repair.ts'
import type { FileEncoding } from '../../text/values/decode-file.ts'
import { readFileHeader } from '../../text/values/file-header.ts'
import { parseYaml, readValues } from '../../text/values/yaml.ts'
import { keepHeaderVersionUnlessOutdated } from './header-version.ts'
import { importText } from './import-text.ts'
import {
  createImportFailure,
  type ImportedRelease,
  type ImportFailure,
  type ImportOptions,
  type ImportResult,
} from './result.ts'

// Imports the text of a file. It adds the rules for files to `importText`: their encoding, empty files, and
// the header comment that the wizard writes.

interface FileImportOptions extends ImportOptions {
  /** The encoding of the file; null if it is not text. */
  readonly encoding?: FileEncoding | null | undefined
}

/** Imports a file in any supported format. An empty text counts as a values file without settings. */
export async function importFileText(
  text: string,
  { encoding = 'utf-8', ...options }: FileImportOptions = {},
): Promise<ImportResult> {
  if (encoding === null) return createImportFailure('unreadable', t`this is not a text file.`)
  const result = await importText(text, { ...options, acceptsEmpty: true })
  if (!result.ok) return clarifyFailureForList(result, text)
  if (!result.isValuesFile) return result
  const requestedMinor = options.chart
  return {
    ...applyFileHeader(result, text, requestedMinor),
    syntaxDefects: [...listEncodingDefects(encoding), ...result.syntaxDefects],
  }
}

/**
 * Takes the name, namespace and chart version from the header comment of a values file that was downloaded
 * from the wizard. A minor that the caller requests wins over the version in the header.
 */
function applyFileHeader(
  importedRelease: ImportedRelease,
  text: string,
  requestedMinor: string | undefined,
): ImportedRelease {
  const header = readFileHeader(text)
  if (!header) return importedRelease
  const { version, name, namespace } = header
  const headerMinor = chartMinorsNewestFirst.find((minor) => version.startsWith(`${minor}.`))
  const hasOtherVersionSource = importedRelease.declaredChart !== null
  const isFromLegacyFormat = importedRelease.convertedFromDistro !== null
  // The header is ignored as a whole, including its names, if it names no supported chart, or if the text has
  // a better source for its version.
  if (!headerMinor || hasOtherVersionSource || isFromLegacyFormat) return importedRelease

  const releaseWithHeaderNames = { ...importedRelease, release: { name, namespace } }
  if (requestedMinor !== undefined) return releaseWithHeaderNames
  // The version from the header is outdated if the values need a later chart.
  return keepHeaderVersionUnlessOutdated({
    ...releaseWithHeaderNames,
    exactChartVersion: version,
    declaredChart: { minor: headerMinor, versionSource: '' }, // The called function fills in the source.
    targetMinor: headerMinor,
  })
}

/**
 * If an unrecognised text is a YAML list, it can only be a values file with a mistake. The general message
 * about supported formats is then replaced with the message of `readValues`, which explains that mistake.
 */
function clarifyFailureForList(failure: ImportFailure, text: string): ImportFailure {
  if (failure.reason !== 'unrecognised') return failure
  const parsedYaml = parseYaml(text)
  const isList = parsedYaml.ok && Array.isArray(parsedYaml.value)
  if (!isList) return failure
  const valuesResult = readValues(text)
  return valuesResult.ok ? failure : { ...failure, message: valuesResult.message }
}

function listEncodingDefects(encoding: FileEncoding): readonly PasteProblem[] {
  if (encoding === 'utf-8') return []
  return [{ message: t`Helm cannot read the encoding of this file. Save it as UTF-8.`, line: 1 }]
}
