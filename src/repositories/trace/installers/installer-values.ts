import { t } from '../../../i18n/index.ts'
import { applySetOptions, type ImportNote, readTemplatedValues } from '../../../import/index.ts'
import { mergeValuesInOrder } from '../../../core/text/values/coalesce.ts'
import type { JsonObject } from '../../../core/text/json.ts'
import { createYamlLocator } from '../../../core/text/values/locate.ts'
import { memoize } from '../memoize.ts'
import type { LocatedInstallation } from './installer-files.ts'
import { listCandidatePaths } from './installer-paths.ts'
import type { ReferencedValuesFile } from './installer-places.ts'
import type { ValuesFileGuesser } from './likely-files.ts'

// Computes the values that a script, Helmfile or Terraform module passes to Helm. The values consist of
// "layers". A layer is either the path of a values file or inline values, and overrides the layers before it.
//
// The installer's file has already been parsed on its own, into `parsedInstallation`. The parser could not
// open the values files, so they are added here.

/** Returns null if the file does not exist or has no readable values. */
export type ValuesFileReader = (filePath: string) => ReferencedValuesFile | null

export interface MergedValues {
  readonly values: JsonObject
  readonly files: readonly ReferencedValuesFile[]
  readonly notes: readonly ImportNote[]
}

/** A file of the repository that a path in an installer may mean. */
interface MatchedFile {
  readonly filePath: string
  /** No file has exactly the written path, so a likely one was chosen. */
  readonly isGuessed: boolean
}

/** The values files of one release, by their paths as the installer writes them. */
type FilesByWrittenPath = ReadonlyMap<string, MatchedFile>

const maxShownPathLength = 120

export function createValuesReader(textsByFilePath: ReadonlyMap<string, string>): ValuesFileReader {
  return memoize((filePath) => {
    const text = textsByFilePath.get(filePath)
    if (text === undefined) return null
    const result = readTemplatedValues(text)
    return result?.ok
      ? { filePath, values: result.values, locateValue: createYamlLocator(result.text) }
      : null
  })
}

/**
 * Finds the values files of each release that a command or block installs. That is usually one release. But
 * `-f teams/${TEAM}.yaml` can match several files, and then each of them stands for a release of its own.
 */
export function findValuesFilesPerRelease(
  { parsedInstallation, span, moduleCallSpan }: LocatedInstallation,
  textsByFilePath: ReadonlyMap<string, string>,
  guessFiles: ValuesFileGuesser,
): readonly FilesByWrittenPath[] {
  // A script installs with a command. Helmfile and Terraform install with a block.
  const isScript = parsedInstallation.kind === 'command'
  // A path may be relative to the installer's file, or to the file that calls its Terraform module.
  const origin = { filePath: span.filePath, moduleCallerPath: moduleCallSpan?.filePath, isScript }
  // Start with one release that has no files yet.
  let filesPerRelease: readonly FilesByWrittenPath[] = [new Map()]
  for (const layer of parsedInstallation.unmergedInputs.layers) {
    if ('values' in layer) continue
    const writtenPath = layer.file
    const existingPath = listCandidatePaths(writtenPath, origin).find((path) => textsByFilePath.has(path))
    // Guessing stops once there are several releases, so that their number does not multiply.
    const canGuess = isScript && filesPerRelease.length === 1
    if (existingPath !== undefined) {
      filesPerRelease = combineWithAlternatives(filesPerRelease, writtenPath, [
        { filePath: existingPath, isGuessed: false },
      ])
    } else if (canGuess) {
      const guessedFiles = guessFiles(writtenPath, span.filePath).map((filePath) => ({
        filePath,
        isGuessed: true,
      }))
      filesPerRelease = combineWithAlternatives(filesPerRelease, writtenPath, guessedFiles)
    }
  }
  return filesPerRelease
}

/**
 * Adds the file that `writtenPath` means to each release. If the path may mean several files, the release
 * splits: one release and 3 alternatives give 3 releases.
 */
function combineWithAlternatives(
  filesPerRelease: readonly FilesByWrittenPath[],
  writtenPath: string,
  alternatives: readonly MatchedFile[],
): readonly FilesByWrittenPath[] {
  if (alternatives.length === 0) return filesPerRelease
  return filesPerRelease.flatMap((files) =>
    alternatives.map((file) => new Map([...files, [writtenPath, file]])),
  )
}

/** Merges the values files and inline values of a release in order, and then its `--set` options. */
export function mergeValuesLayers(
  { parsedInstallation }: LocatedInstallation,
  filesByWrittenPath: FilesByWrittenPath,
  readValuesFile: ValuesFileReader,
): MergedValues {
  const { layers, setOptions } = parsedInstallation.unmergedInputs
  const layerValues: JsonObject[] = []
  const files: ReferencedValuesFile[] = []
  let notes = [...parsedInstallation.notes]
  for (const layer of layers) {
    if ('values' in layer) {
      layerValues.push(layer.values)
      continue
    }
    const matchedFile = filesByWrittenPath.get(layer.file)
    const valuesFile = matchedFile && readValuesFile(matchedFile.filePath)
    layerValues.push(valuesFile?.values ?? {})
    if (!valuesFile) continue
    files.push(valuesFile)
    // The parser noted that this values file is missing. We have found the file, so that note is dropped.
    notes = notes.filter((note) => note !== layer.missingFileNote)
    if (matchedFile.isGuessed) notes.push(createGuessNote(layer.file, valuesFile.filePath))
  }
  // Without any values file, the values that the parser has merged are already complete.
  if (files.length === 0) return { values: parsedInstallation.values, files, notes }
  const { values } = applySetOptions(mergeValuesInOrder(layerValues), setOptions)
  return { values, files, notes }
}

/** Tells the user that we have replaced a path. The note concerns no single setting, so its path is empty. */
function createGuessNote(writtenPath: string, guessedFilePath: string): ImportNote {
  const shownPath = writtenPath.slice(0, maxShownPathLength)
  return { kind: 'changed', path: [], message: t`${shownPath} is assumed to be ${guessedFilePath}.` }
}
