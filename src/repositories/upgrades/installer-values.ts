import { t } from '../../i18n/index.ts'
import { applySetOptions, type ImportNote, readTemplatedValues } from '../../core/exchange/import/index.ts'
import { mergeValuesFiles } from '../../core/text/values/coalesce.ts'
import { createYamlLocator } from '../../core/text/values/locate.ts'
import { memoize } from '../evaluate/memoize.ts'
import type { InstallationInFile } from './installer-files.ts'
import { listCandidatePaths } from './installer-paths.ts'
import type { ReferencedValuesFile } from './installer-places.ts'
import type { ValuesFileGuesser } from './likely-files.ts'

// Computes the values that a script, Helmfile or Terraform module passes to Helm. They consist of "layers":
// each is either the path of a values file or inline values, and overrides those before it.

/** Returns null if the file does not exist or has no readable values. */
type ValuesReader = (filePath: string) => ReferencedValuesFile | null

export const createValuesReader = (texts: ReadonlyMap<string, string>): ValuesReader =>
  memoize((filePath) => {
    const text = texts.get(filePath)
    const result = text === undefined ? null : readTemplatedValues(text)
    return result?.ok ? { filePath, values: result.values, find: createYamlLocator(result.text) } : null
  })

export interface MergedValues extends Pick<ReferencedValuesFile, 'values'> {
  readonly files: readonly ReferencedValuesFile[]
  readonly notes: readonly ImportNote[]
}

/**
 * Maps each values file path as the installer writes it to a file of the repository. `isGuessed`: nothing is
 * at that path, so a likely file was chosen.
 */
type ResolvedPaths = ReadonlyMap<string, { readonly path: string; readonly isGuessed?: true }>

/**
 * Resolves the values files of an installation. If a variable in a path matches several files, returns one
 * result for each of them.
 */
export function resolveValuesPaths(
  { parsedInstallation, span, moduleCallSpan }: InstallationInFile,
  texts: ReadonlyMap<string, string>,
  guessFiles: ValuesFileGuesser,
): readonly ResolvedPaths[] {
  const origin = { filePath: span.filePath, callerPath: (moduleCallSpan ?? span).filePath }
  const isScript = parsedInstallation.kind === 'command'
  let combinations: readonly ResolvedPaths[] = [new Map()]
  for (const layer of parsedInstallation.unmergedInputs.layers) {
    if ('values' in layer) continue
    const { file: writtenPath } = layer
    const path = listCandidatePaths(writtenPath, origin, isScript).find((candidate) => texts.has(candidate))
    // Guessing stops once a path has several results, so that the combinations do not multiply.
    const guesses =
      path === undefined && isScript && combinations.length === 1
        ? guessFiles(writtenPath, span.filePath)
        : []
    const resolutions =
      path === undefined ? guesses.map((guess) => ({ path: guess, isGuessed: true as const })) : [{ path }]
    if (resolutions.length > 0)
      combinations = combinations.flatMap((paths) =>
        resolutions.map((resolution) => new Map(paths).set(writtenPath, resolution)),
      )
  }
  return combinations
}

const maxShownPathLength = 120

/** Merges the values files and inline values of a release in order, and then its `--set` options. */
export function mergeValuesLayers(
  { parsedInstallation }: InstallationInFile,
  paths: ResolvedPaths,
  readValuesFile: ValuesReader,
): MergedValues {
  const files: ReferencedValuesFile[] = []
  const guesses: ImportNote[] = []
  const resolvedNotes = new Set<ImportNote>()
  const layers = parsedInstallation.unmergedInputs.layers.map((layer) => {
    if ('values' in layer) return layer.values
    const { file: writtenPath } = layer
    const resolution = paths.get(writtenPath)
    const valuesFile = resolution && readValuesFile(resolution.path)
    if (!valuesFile) return {}
    if (resolution.isGuessed)
      guesses.push({
        kind: 'changed',
        path: [],
        message: t`${writtenPath.slice(0, maxShownPathLength)} is assumed to be ${valuesFile.filePath}.`,
      })
    files.push(valuesFile)
    // The importer has noted that this file is missing, which no longer holds.
    resolvedNotes.add(layer.missingFileNote)
    return valuesFile.values
  })
  return {
    values:
      files.length === 0
        ? parsedInstallation.values
        : applySetOptions(mergeValuesFiles(layers), parsedInstallation.unmergedInputs.setOptions).values,
    files,
    notes: [...parsedInstallation.notes.filter((note) => !resolvedNotes.has(note)), ...guesses],
  }
}
