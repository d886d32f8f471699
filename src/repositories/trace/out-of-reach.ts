import { getBaseName } from '../../core/text/basics.ts'
import { hasVclusterWord, stripYamlComments } from './about-vcluster.ts'
import { mentionsVcluster } from './assess-gap.ts'
import { findKustomizationFile } from './kustomize/kustomize.ts'
import { memoize } from './memoize.ts'
import type { RepositoryReferenceIndex } from './reference-index.ts'
import { findReachablePaths, isFolderPath, isKustomizationFile } from './referenced-paths.ts'
import { isKind, isTemplateFile, type Repository } from './repository.ts'
import { getStringOrEmpty } from './traced.ts'

// A gap uses more files than those that can affect a virtual cluster: a root chart installs every
// application, and a chart has a README. If a change connects such a file to vCluster, the file belongs to
// the gap in the new version of the repository, so that the change is still reported.

const isMarkdown = (path: string): boolean => /\.md$/i.test(path)

/** Removing a Namespace deletes the virtual clusters in it. */
const namespaceKindPattern = /\bkind["']?:[ \t]*["']?Namespace\b/

/** Returns a function that leaves out those files of a gap that cannot affect a virtual cluster. */
export function createReachFilter(
  index: RepositoryReferenceIndex,
): (gapFile: string, usedFiles: readonly string[]) => readonly string[] {
  const { repository, listReferences } = index
  const listPathsIfUnrelated = memoize((folder) => listPathsOfOtherApplication(folder, index))
  const findOtherApplicationPaths = memoize((file): ReadonlySet<string> => {
    if (!installsFoldersSeparately(readCode(repository, file))) return new Set()
    return new Set(
      listReferences(file)
        .filter(isFolderPath)
        .flatMap((folder) => listPathsIfUnrelated(folder)),
    )
  })
  const listReferencesInReach = memoize((path) => {
    const otherPaths = findOtherApplicationPaths(path)
    if (otherPaths.size === 0) return listReferences(path)
    const mayShareFiles = sharedFilePattern.test(readCode(repository, path))
    return listReferences(path).filter(
      (reference) => !otherPaths.has(reference) || (mayShareFiles && !isFolderPath(reference)),
    )
  })
  const isOtherRelease = memoize((file) => hasOnlyOtherReleases(file, index))

  return (gapFile, usedFiles) => {
    const otherPaths = new Set(usedFiles.flatMap((file) => [...findOtherApplicationPaths(file)]))
    // Another application may share a base or a library chart with a virtual cluster.
    const ownFiles = usedFiles.filter((file) => file === gapFile || !otherPaths.has(file))
    const pathsInReach = findReachablePaths(ownFiles, listReferencesInReach)
    const files = usedFiles.filter(
      (file) => pathsInReach.has(file) || namespaceKindPattern.test(repository.files.get(file) ?? ''),
    )
    const mayBeRead = createMarkdownCheck(repository, files)
    return files.filter(
      (file) => file === gapFile || (isMarkdown(file) ? mayBeRead(file) : !isOtherRelease(file)),
    )
  }
}

const readCode = ({ files }: Repository, file: string): string =>
  isMarkdown(file) ? '' : stripYamlComments(files.get(file) ?? '')

/** Matches the ways to take values from another folder: `$values/a.yaml`, `../a.yaml` and `/a.yaml`. */
const sharedFilePattern = /\$[\w-]+\/|\.\.\/|[\s"'[]\/[^\s"'[]{1,200}\.(?:ya?ml|json)\b/
const gitGeneratorPattern = /\b(?:directories|files)["']?:/
/** Matches `path: '{{path}}'` and `path: '{{ .path.path }}'`. */
const generatedSourcePattern = /\bpath["']?:[ \t"']*\{\{ ?\.?path(?:\.path)? ?\}\}/

/** Checks whether each folder that a file names is the source of an Argo CD Application, and nothing more. */
function installsFoldersSeparately(code: string): boolean {
  if (!code.includes('argoproj.io/') || /\bplugin["']?:/.test(code)) return false
  if (!gitGeneratorPattern.test(code)) return true
  // With any other source, the mere existence of a folder may create a virtual cluster.
  const hasOneSource = code.match(/\bsource["']?:/g)?.length === 1 && !/\bsources["']?:/.test(code)
  return hasOneSource && generatedSourcePattern.test(code)
}

/** What these objects install or delete may depend on values that we do not know. */
const farReachingKindPattern = /\bkind["']?:[ \t]*["']?(?:Application|HelmRelease|Kustomization|Namespace\b)/

/** Lists a source folder and all that it uses, or nothing if it may have to do with vCluster. */
function listPathsOfOtherApplication(folder: string, index: RepositoryReferenceIndex): readonly string[] {
  const { repository } = index
  if (index.pathsLeadingToAnyVcluster.has(folder) || hasVclusterWord(folder)) return []
  const paths = [...findReachablePaths([folder], index.listReferences)]
  const files = paths.filter((path) => repository.files.has(path) && !isMarkdown(path))
  const isApplication =
    repository.files.has(`${folder}Chart.yaml`) ||
    findKustomizationFile(repository, folder.slice(0, -1)) !== null ||
    files.every((file) => /^kind:/m.test(readCode(repository, file)))
  const mayReachVcluster = (file: string): boolean =>
    mentionsVcluster(file, index) ||
    (isTemplateFile(repository, file) && farReachingKindPattern.test(readCode(repository, file)))
  return isApplication && !files.some(mayReachVcluster) ? paths : []
}

/** Checks whether a file has only HelmReleases and Applications of other published charts. */
function hasOnlyOtherReleases(file: string, index: RepositoryReferenceIndex): boolean {
  const { repository } = index
  if (!repository.wereDocumentsRead(file) || !repository.isValidYaml(file)) return false
  if (index.pathsLeadingToAnyVcluster.has(file) || mentionsVcluster(file, index)) return false
  const charts = repository.readDocuments(file).map((object) => {
    if (isKind(object, 'argoproj.io', 'Application'))
      return getStringOrEmpty(object, ['spec', 'source', 'chart'])
    return getStringOrEmpty(object, ['spec', 'chart', 'spec', 'chart'])
  })
  return charts.length > 0 && charts.every((chart) => /^[\w-]+$/.test(chart))
}

/** Matches each use of `.Files`, unless it names files of another type, as in `.Files.Glob "*.json"`. */
const markdownReadPattern = /\.Files\b(?!\.\w+ "[^"\n]{0,200}\.(?!md")\w+")/i

/** Returns a test of whether a template or kustomization among `files` may read a Markdown file. */
function createMarkdownCheck(repository: Repository, files: readonly string[]): (file: string) => boolean {
  const mayTemplateRead = files.some(
    (file) => isTemplateFile(repository, file) && markdownReadPattern.test(repository.files.get(file) ?? ''),
  )
  const namedFiles = new Set(
    files
      .filter((file) => isKustomizationFile(file) || repository.files.get(file)?.includes('fileParameters'))
      .flatMap((file) => readCode(repository, file).split(/[^\w.-]+/)),
  )
  return (file) => mayTemplateRead || namedFiles.has(getBaseName(file))
}
