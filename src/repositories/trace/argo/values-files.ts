import { t } from '../../../i18n/index.ts'
import { type ArgoSource, fillArgoVariables } from '../../../import/objects/argo-helm-call.ts'
import { getFolderPath } from '../../../core/text/basics.ts'
import { toNormalizedPath, type Repository } from '../repository.ts'
import {
  type FileLine,
  getTracedString,
  getTracedStringList,
  isTracedTrue,
  type TracedMap,
  type TracedString,
} from '../traced.ts'
import { NotEvaluatedError } from './not-evaluated.ts'
import { isGlobPattern, listPathsMatchingGlob, type GlobStyle } from './glob-patterns.ts'

// Finds the files that `helm.valueFiles` of an Argo CD Application names. An entry can be a path, a glob
// pattern, a URL, or a path in another source of the Application, such as `$values/teams/shop.yaml`.

/** A source of an Application that installs a chart. */
export interface ArgoChartSource {
  readonly source: TracedMap
  /** The folder of the chart; null if it is in a registry. */
  readonly folder: string | null
  /** The other sources of the Application, by their `ref`. */
  readonly sourcesByRef: ReadonlyMap<string, TracedMap>
  /**
   * Reads the fields of the Application and of this source. They give the values of variables such as
   * `$ARGOCD_APP_NAME`.
   */
  readonly fieldReaders: ArgoSource<TracedString>
}

export interface ArgoValuesFile {
  /** The path in the repository. For a file that is elsewhere, this is only a name for messages. */
  readonly filePath: string
  /** The line of the entry in `valueFiles` that names the file. */
  readonly entryLocation: FileLine
}

/** An entry of `valueFiles` with its variables filled in. Its `filePath` may still be a pattern. */
interface ResolvedEntry extends ArgoValuesFile {
  /** True if the entry certainly points into this repository, whether or not the file exists. */
  readonly isKnownToBeLocal: boolean
  /** The `ref` of the source that has the file, if the entry names one. */
  readonly sourceRef?: string
}

/** Matches `$values/teams/shop.yaml`. A plugin's scheme, such as `secrets://`, may come first. */
const refEntryPattern = /^(?:[\w+-]+:\/\/)?\$(?<sourceRef>[\w-]+)\/(?<pathInSource>.*)$/s
/** Matches `secrets://` and `secrets+age-import://KEY?`, which the plugin helm-secrets puts before a path. */
const helmSecretsPrefixPattern = /^secrets(?:\+[\w-]+)?:\/\/(?:[^?]*\?)?/
const urlSchemePattern = /^[\w+-]+:\/\//

/**
 * Lists the values files in the order in which Helm merges them. A file that may be in another repository is
 * listed too, so that the caller can report it.
 * @throws NotEvaluatedError if a required file of this repository does not exist
 */
export function listArgoValuesFiles(
  helmSection: TracedMap,
  chart: ArgoChartSource,
  repository: Repository,
): readonly ArgoValuesFile[] {
  const canFilesBeMissing = isTracedTrue(helmSection, ['ignoreMissingValueFiles'])
  const entries = resolveEntries(helmSection, chart, repository)
  // A pattern skips the files that have an entry of their own, or that an earlier pattern has matched.
  const pathsSkippedByPatterns = new Set(
    entries.map(({ filePath }) => filePath).filter((filePath) => !isGlobPattern(filePath)),
  )
  const files: ArgoValuesFile[] = []
  for (const entry of entries) {
    const existingPaths = listExistingFiles(entry.filePath, repository)
    const pathsToMerge = isGlobPattern(entry.filePath)
      ? existingPaths.filter((filePath) => !pathsSkippedByPatterns.has(filePath))
      : existingPaths
    // Patterns can match very many files, so each file counts towards the limit on work for one repository.
    repository.chargeWorkBudget(pathsToMerge.length)

    const isRequiredFileAbsent = existingPaths.length === 0 && !canFilesBeMissing
    if (isRequiredFileAbsent) {
      if (entry.isKnownToBeLocal) throw createMissingFileError(entry, repository)
      // The file may be in another repository.
      files.push(entry)
      continue
    }
    for (const filePath of pathsToMerge) {
      pathsSkippedByPatterns.add(filePath)
      files.push({ filePath, entryLocation: entry.entryLocation })
    }
  }
  return files
}

function createMissingFileError(
  { filePath, entryLocation }: ArgoValuesFile,
  repository: Repository,
): NotEvaluatedError {
  const reason = repository.explainSkippedFile(filePath) ?? t`The values file ${filePath} does not exist.`
  return new NotEvaluatedError(reason, entryLocation)
}

function resolveEntries(
  helmSection: TracedMap,
  chart: ArgoChartSource,
  repository: Repository,
): readonly ResolvedEntry[] {
  const entries = getTracedStringList(helmSection, ['valueFiles']).map((entry) =>
    resolveEntry(entry, chart, repository),
  )
  // For example, if this repository has the file of `$values/a.yaml`, then the source `values` is this
  // repository. The entry `$values/b.yaml` is then local too.
  const localSourceRefs = new Set<string>()
  for (const { filePath, sourceRef } of entries) {
    if (sourceRef !== undefined && repository.files.has(filePath)) localSourceRefs.add(sourceRef)
  }
  return entries.map((entry) => {
    const isInLocalSource = entry.sourceRef !== undefined && localSourceRefs.has(entry.sourceRef)
    return isInLocalSource ? { ...entry, isKnownToBeLocal: true } : entry
  })
}

function resolveEntry(entry: TracedString, chart: ArgoChartSource, repository: Repository): ResolvedEntry {
  const { sourceRef = '', pathInSource = '' } = refEntryPattern.exec(entry.value)?.groups ?? {}
  const referencedSource = chart.sourcesByRef.get(sourceRef)
  if (referencedSource) {
    return {
      filePath: toNormalizedPath(fillArgoVariables(pathInSource, chart.fieldReaders)),
      entryLocation: entry.location,
      isKnownToBeLocal: hasLocalFolder(referencedSource, repository),
      sourceRef,
    }
  }
  // In `$ARGOCD_APP_NAME/values.yaml`, the first part is a variable and not a `ref`.
  const isUnknownRef = sourceRef !== '' && !sourceRef.startsWith('ARGOCD_')
  if (isUnknownRef) throw new NotEvaluatedError(t`No source has the ref ${sourceRef}.`, entry.location)
  return resolveEntryWithoutRef(entry, chart)
}

function resolveEntryWithoutRef(
  { value, location: entryLocation }: TracedString,
  chart: ArgoChartSource,
): ResolvedEntry {
  const filePath = fillArgoVariables(value.replace(helmSecretsPrefixPattern, ''), chart.fieldReaders)
  if (urlSchemePattern.test(filePath)) return { filePath, entryLocation, isKnownToBeLocal: false }
  // A leading slash means the root of the repository.
  const startFolder = filePath.startsWith('/') ? '' : chart.folder
  if (startFolder === null) {
    // The file is inside a chart from a registry, so it has no path here, only a name for messages.
    return { filePath: `${filePath} of the chart`, entryLocation, isKnownToBeLocal: false }
  }
  return { filePath: toNormalizedPath(startFolder, filePath), entryLocation, isKnownToBeLocal: true }
}

/** Checks whether the `path` of a source is a folder of this repository. */
function hasLocalFolder(source: TracedMap, repository: Repository): boolean {
  const folder = getTracedString(source, ['path'])?.value
  return folder !== undefined && repository.listFolder(toNormalizedPath(folder)).length > 0
}

/** Lists the matching files in sorted order, with the files of each folder before those in its subfolders. */
function listExistingFiles(pathOrPattern: string, repository: Repository): readonly string[] {
  if (!isGlobPattern(pathOrPattern)) return repository.files.has(pathOrPattern) ? [pathOrPattern] : []
  const globStyle: GlobStyle = 'valueFiles'
  const filePaths = listPathsMatchingGlob(repository, pathOrPattern, globStyle)
  return filePaths.toSorted((a, b) => (toSortKey(a) < toSortKey(b) ? -1 : 1))
}

/** The null character sorts before any name, which puts the files of a folder before its subfolders. */
function toSortKey(filePath: string): string {
  return `${getFolderPath(filePath)}/\0${filePath}`
}
