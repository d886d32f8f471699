import { stripYamlComments, textDefinesVcluster } from './about-vcluster.ts'
import { memoize } from './memoize.ts'
import { findReachablePaths, isFolderPath, listReferencedPaths } from './referenced-paths.ts'
import type { Repository } from './repository.ts'
import { splitNumberedLines } from '../../core/text/values/positions.ts'

// Indexes which files of a repository refer to each other, and which of them lead to vCluster. It only
// searches the texts, so it also covers files that cannot be evaluated. A path that ends with a slash is a
// folder.

interface ReferenceGraph {
  /** Lists the paths to which a file or folder refers. */
  readonly listReferences: (path: string) => readonly string[]
  /** Lists the files and folders that refer to a path. */
  readonly listReferrers: (path: string) => readonly string[]
}

export interface RepositoryReferenceIndex extends ReferenceGraph {
  readonly repository: Repository
  /** The files from which the evaluated virtual clusters take their name, version or values. */
  readonly filesOfEvaluatedClusters: ReadonlySet<string>
  /**
   * The files whose text installs the vCluster chart or has its values, whether or not they were evaluated.
   */
  readonly filesWithVclusterChartOrValues: ReadonlySet<string>
  /** The `filesOfEvaluatedClusters`, and everything that refers to them in any number of steps. */
  readonly pathsLeadingToEvaluatedCluster: ReadonlySet<string>
  /** Like `pathsLeadingToEvaluatedCluster`, but also starting from the `filesWithVclusterChartOrValues`. */
  readonly pathsLeadingToAnyVcluster: ReadonlySet<string>
  /** Checks whether a field such as `repoURL: https://…` names this repository. */
  readonly isOwnRepoUrlField: (field: string) => boolean
  /**
   * Returns a line of a file together with the YAML document around it. The other documents of the file may
   * be unrelated to the line.
   */
  readonly findDocument: (file: string, line: number) => DocumentLine
}

/** A line and the YAML document around it, both without comments. */
interface DocumentLine {
  readonly documentText: string
  readonly lineText: string
}

/** Matches a whole field such as `repoURL: https://example.com/fleet.git`. */
export const repoUrlFieldPattern = /\brepoURL["']?:[^\n,]{0,200}/g

/** Matches what makes no difference in such a field: quotes, spaces, and a final `.git` or slash. */
const repoUrlNoisePattern = /["'\s]|(?:\.git|\/)["'\s]*$/g

/** Matches the line break before a `---`. */
const documentBreakPattern = /[\r\n](?=---\s)/

export function indexRepositoryReferences(
  repository: Repository,
  filesOfEvaluatedClusters: ReadonlySet<string>,
): RepositoryReferenceIndex {
  const graph = buildReferenceGraph(repository)
  const filesWithVclusterChartOrValues = new Set(
    [...repository.files.keys()].filter((file) =>
      textDefinesVcluster(readTextUnlessMarkdown(repository, file)),
    ),
  )
  const ownRepoUrlFields = inferOwnRepoUrlFields(repository, graph)
  return {
    ...graph,
    repository,
    filesOfEvaluatedClusters,
    filesWithVclusterChartOrValues,
    pathsLeadingToEvaluatedCluster: findReachablePaths(filesOfEvaluatedClusters, graph.listReferrers),
    pathsLeadingToAnyVcluster: findReachablePaths(
      [...filesWithVclusterChartOrValues, ...filesOfEvaluatedClusters],
      graph.listReferrers,
    ),
    isOwnRepoUrlField: (field) => ownRepoUrlFields.has(normalizeRepoUrlField(field)),
    findDocument: createDocumentFinder(repository),
  }
}

/** A README may show how to install vCluster, but installs nothing, so it counts as empty. */
export function readTextUnlessMarkdown({ files }: Repository, file: string): string {
  return file.endsWith('.md') ? '' : (files.get(file) ?? '')
}

function buildReferenceGraph(repository: Repository): ReferenceGraph {
  const referencesByPath = new Map<string, readonly string[]>()
  const referrersByPath = new Map<string, string[]>()
  const filesWithGaps = repository.gaps.map(({ file }) => file)
  const paths = new Set([...repository.files.keys(), ...filesWithGaps])
  // The loop also visits the paths that it adds, such as folders.
  for (const path of paths) {
    const references = listReferencedPaths(repository, path)
    referencesByPath.set(path, references)
    for (const reference of references) {
      const referrers = referrersByPath.get(reference) ?? []
      referrers.push(path)
      referrersByPath.set(reference, referrers)
      paths.add(reference)
    }
  }
  return {
    listReferences: (path) => referencesByPath.get(path) ?? [],
    listReferrers: (path) => referrersByPath.get(path) ?? [],
  }
}

/**
 * Returns the `repoURL` fields that name this repository. If a file installs a folder of this repository and
 * has only one `repoURL`, that must be the URL of this repository.
 */
function inferOwnRepoUrlFields(
  { files }: Repository,
  { listReferences }: ReferenceGraph,
): ReadonlySet<string> {
  const ownFields = new Set<string>()
  for (const [file, text] of files) {
    const installsLocalFolder = listReferences(file).some(isFolderPath)
    if (!installsLocalFolder) continue
    const [firstField, ...otherFields] = new Set(text.match(repoUrlFieldPattern)?.map(normalizeRepoUrlField))
    if (firstField !== undefined && otherFields.length === 0) ownFields.add(firstField)
  }
  return ownFields
}

function normalizeRepoUrlField(field: string): string {
  return field.replaceAll(repoUrlNoisePattern, '')
}

function createDocumentFinder({ files }: Repository): RepositoryReferenceIndex['findDocument'] {
  const listLines = memoize((file): readonly DocumentLine[] => {
    // Each line of the file gets one entry, in order, with the text of its whole document.
    const documentTexts = stripYamlComments(files.get(file) ?? '').split(documentBreakPattern)
    return documentTexts.flatMap((documentText) =>
      splitNumberedLines(documentText).map((lineText) => ({ documentText, lineText })),
    )
  })
  return (file, lineNumber) => {
    const documentLine = listLines(file)[lineNumber - 1]
    return documentLine ?? { documentText: files.get(file) ?? '', lineText: '' }
  }
}
