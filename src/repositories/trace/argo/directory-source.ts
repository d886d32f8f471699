import { t } from '../../../i18n/index.ts'
import {
  type EvaluationContext,
  listFilesRecursively,
  readFileObjects,
  type Repository,
} from '../repository.ts'
import { getTracedMap, getTracedString, isTracedTrue, type TracedMap } from '../traced.ts'
import { compileGlob } from '../../../core/text/go/glob.ts'

// Reads a source of an Argo CD Application that is a plain directory of manifests.

interface DirectorySourceContext extends EvaluationContext {
  readonly application: TracedMap
  readonly source: TracedMap
}

const manifestExtensionPattern = /\.(?:ya?ml|json)$/

/** Argo CD skips a file that contains this text. */
const skipFileMarker = '+argocd:skip-file-rendering'

/** Returns the objects in the manifests of a folder, and records these files as installed. */
export function readArgoDirectorySource(
  context: DirectorySourceContext,
  folder: string,
): readonly TracedMap[] {
  const { source, repository, installedPaths } = context
  const files = listSelectedFiles(source, folder, repository)
  reportJsonnetGaps(context, files)
  const manifestFiles = files.filter(
    (file) => manifestExtensionPattern.test(file) && !repository.files.get(file)?.includes(skipFileMarker),
  )
  for (const file of manifestFiles) {
    installedPaths.add(file)
  }
  return manifestFiles.flatMap((file) => readFileObjects(repository, file))
}

/** Lists the files that the settings `recurse`, `include` and `exclude` select. */
function listSelectedFiles(source: TracedMap, folder: string, repository: Repository): readonly string[] {
  const allFiles = isTracedTrue(source, ['directory', 'recurse'])
    ? listFilesRecursively(repository, folder)
    : repository.listFolder(folder).filter((entry) => !entry.endsWith('/'))
  const isIncluded = compileFileFilter(source, 'include') ?? (() => true)
  const isExcluded = compileFileFilter(source, 'exclude') ?? (() => false)
  repository.chargeWorkBudget(allFiles.length)

  const folderPrefix = folder === '' ? '' : `${folder}/`
  return allFiles.filter((file) => {
    const relativePath = file.slice(folderPrefix.length)
    return isIncluded(relativePath) && !isExcluded(relativePath)
  })
}

/** Returns a test for the glob in `include` or `exclude`, or null if the source does not have that field. */
function compileFileFilter(
  source: TracedMap,
  field: 'include' | 'exclude',
): ((relativePath: string) => boolean) | null {
  const pattern = getTracedString(source, ['directory', field])
  if (!pattern) return null
  return compileGlob(pattern.value, 'gobwas-without-separator')
}

/** Reports the first Jsonnet file, and the Application that uses Jsonnet, so that both files have a gap. */
function reportJsonnetGaps(
  { application, source, repository }: DirectorySourceContext,
  files: readonly string[],
): void {
  const reason = t`Jsonnet is not evaluated.`
  const jsonnetFile = files.find((file) => file.endsWith('.jsonnet'))
  if (jsonnetFile) repository.reportGap({ file: jsonnetFile, reason, isOurLimitation: true })
  const hasJsonnetSettings = Boolean(getTracedMap(source, ['directory', 'jsonnet'])?.entries.size)
  if (jsonnetFile || hasJsonnetSettings)
    repository.reportGap({ ...application.location, reason, isOurLimitation: true })
}
