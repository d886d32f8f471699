import { textDefinesVcluster, hasVclusterInName, stripYamlComments } from './about-vcluster.ts'
import type { RepositoryGap } from './traced-cluster.ts'
import { memoize } from './memoize.ts'
import { isKustomizationFile, listReferencedPaths, findReachablePaths } from './named-paths.ts'
import { isTemplateFile, type Repository } from './repository.ts'

// A "gap" is a part of the repository that we could not evaluate, such as a broken file or a remote chart.
// Most gaps have nothing to do with vCluster. This module picks those that can hide or change a virtual
// cluster, by following the references between files. A path that ends with a slash is a folder. A gap
// `mayBeCorrect` if nothing is known to be broken, and it only needs something that we do not have or run.

/**
 * Checks whether the chart, path or URL of an object is named after vCluster. The name of an Application
 * itself does not count, because it may be that of its destination.
 */
const hasVclusterSource = (text: string): boolean =>
  text.match(/\b(?:chart|path|url|repoURL)["']?:[^\n,]{0,200}/gi)?.some(hasVclusterInName) === true

const repoUrlFieldPattern = /\brepoURL["']?:[^\n,]{0,200}/g
/** Matches a resource outside of the repository, such as `https://…`, `git@…` or `…?ref=v1`. */
const remoteAddressPattern = /:\/\/|\bgit@|\bgithub\.com\/|\?ref=/

/** Removes quotes, spaces and a final `.git` or slash, so that `repoURL` fields can be compared. */
const normalizeRepoUrl = (field: string): string => field.replaceAll(/["'\s]|(?:\.git|\/)["'\s]*$/g, '')

const isFolder = (path: string): boolean => path.endsWith('/')

/**
 * Lists the gaps that lie on the way to a virtual cluster or can hide one, each with the files that belong to
 * it.
 * @param contributingFiles the files from which virtual clusters take their name, version or values
 */
export function findRelevantGaps(
  repository: Repository,
  contributingFiles: ReadonlySet<string>,
): readonly RepositoryGap[] {
  const { files, gaps } = repository
  if (gaps.length === 0) return []
  const { listReferences, listReferrers } = buildReferenceGraph(repository)
  // A README may show how to install vCluster, but installs nothing.
  const readText = (path: string): string => (path.endsWith('.md') ? '' : (files.get(path) ?? ''))
  const releaseFiles = new Set([...files.keys()].filter((path) => textDefinesVcluster(readText(path))))
  const pathsLeadingToCluster = findReachablePaths(contributingFiles, listReferrers)
  const pathsLeadingToRelease = findReachablePaths([...releaseFiles, ...contributingFiles], listReferrers)
  const findDocument = createDocumentFinder(repository)
  const ownRepoUrls = findOwnRepoUrls(repository, listReferences)

  /**
   * Returns the paths from which the files of a gap can be reached, or null if the gap has nothing to do with
   * vCluster.
   */
  function findGapRoots(gap: RepositoryGap): Iterable<string> | null {
    const { file } = gap
    if (!files.has(file)) {
      const isRelevant = gap.isAboutVcluster || pathsLeadingToRelease.has(file) || hasVclusterInName(file)
      return isRelevant ? [file] : null
    }
    const isBroken =
      !repository.isValidYaml(file) && !(gap.isOurLimitation && isTemplateFile(repository, file))
    if (isBroken) return findBrokenFileRoots(gap)
    return isKustomizationFile(file) ? findKustomizationRoots(gap) : findObjectRoots(gap)
  }

  /** A broken file takes the kustomizations that include it down with it. */
  function findBrokenFileRoots({ file, isAboutVcluster }: RepositoryGap): Iterable<string> | null {
    const listIncludingBuilds = (path: string): readonly string[] =>
      listReferrers(path).filter(
        (referrer) => isKustomizationFile(referrer) || (isFolder(referrer) && isKustomizationFile(path)),
      )
    const failingPaths = [...findReachablePaths([file], listIncludingBuilds)]
    const isNeeded =
      failingPaths.some((path) => pathsLeadingToRelease.has(path)) ||
      listReferrers(file).some((path) => releaseFiles.has(path))
    return isNeeded || isAboutVcluster ? failingPaths : null
  }

  function findKustomizationRoots({ file, line, isAboutVcluster }: RepositoryGap): Iterable<string> | null {
    const { documentText, lineText } = findDocument(file, line ?? 1)
    // A remote resource changes nothing about the releases beside it, so only its own address counts.
    const isRemoteBesideCluster =
      line !== undefined && remoteAddressPattern.test(lineText) && pathsLeadingToCluster.has(file)
    const isRelevant = isRemoteBesideCluster
      ? hasVclusterInName(lineText)
      : pathsLeadingToRelease.has(file) || hasVclusterInName(documentText)
    return isRelevant || isAboutVcluster ? [file] : null
  }

  function findObjectRoots({
    file,
    line,
    isAboutVcluster,
    isOurLimitation,
  }: RepositoryGap): Iterable<string> | null {
    const text = findDocument(file, line ?? 1).documentText
    // The chart around a template only belongs to the gap if the template is broken.
    const references = listReferencedPaths(repository, file, text).filter(
      (path) => !isOurLimitation || !path.endsWith('Chart.yaml'),
    )
    const isFluxOrArgoObject = /\b(?:fluxcd\.(?:controlplane\.)?io|argoproj\.io)\//.test(text)
    // The name of this repository says nothing about what it installs, so its URL is ignored.
    const installsLocalFolder = references.some(isFolder)
    const textWithoutOwnUrl = text.replaceAll(repoUrlFieldPattern, (field) =>
      installsLocalFolder || ownRepoUrls.has(normalizeRepoUrl(field)) ? '' : field,
    )
    const refersToVcluster = text.includes('argoproj.io/') ? hasVclusterSource : hasVclusterInName
    const isRelevant =
      isAboutVcluster ||
      textDefinesVcluster(text) ||
      refersToVcluster(textWithoutOwnUrl) ||
      references.some((path) => pathsLeadingToRelease.has(path)) ||
      // We only read the values in ConfigMaps and Secrets for virtual clusters, so a gap in one is relevant.
      (!isFluxOrArgoObject &&
        (contributingFiles.has(file) || /\bkind["']?:[ \t]*["']?(?:ConfigMap|Secret)\b/.test(text)))
    return isRelevant ? references : null
  }

  /**
   * Any key in a values file may select the chart to install. In a template, the word "vcluster" alone is not
   * enough.
   */
  function maySelectVcluster(path: string): boolean {
    if (releaseFiles.has(path)) return true
    const refersToVcluster = isTemplateFile(repository, path) ? hasVclusterSource : hasVclusterInName
    return refersToVcluster(stripYamlComments(readText(path)))
  }

  return gaps.flatMap((gap) => {
    if (gap.isAboutVcluster && gap.usedFiles && !gap.usedFiles.some(maySelectVcluster)) return []
    const usesVclusterValues = gap.usedFiles?.some((path) => path !== gap.file && releaseFiles.has(path))
    const roots = findGapRoots(usesVclusterValues ? { ...gap, isAboutVcluster: true } : gap)
    if (roots === null) return []
    const reachedFiles = [...findReachablePaths(roots, listReferences)].filter((path) => files.has(path))
    // `expectedIn` is the URL of the repository that should have a folder. If that is this one, the folder is
    // really missing.
    const isFolderMissing = ownRepoUrls.has(normalizeRepoUrl(`repoURL:${gap.expectedRepositoryUrl ?? '?'}`))
    return [
      {
        ...gap,
        ...(isFolderMissing && { isOurLimitation: false }),
        usedFiles: [...new Set([gap.file, ...(gap.usedFiles ?? []), ...reachedFiles])],
      },
    ]
  })
}

/** Indexes which paths each file or folder refers to, and the reverse. */
function buildReferenceGraph(repository: Repository) {
  const referencesByPath = new Map<string, readonly string[]>()
  const referrersByPath = new Map<string, string[]>()
  findReachablePaths([...repository.files.keys(), ...repository.gaps.map(({ file }) => file)], (path) => {
    const references = listReferencedPaths(repository, path)
    referencesByPath.set(path, references)
    for (const reference of references) {
      const referrers = referrersByPath.get(reference) ?? []
      referrers.push(path)
      referrersByPath.set(reference, referrers)
    }
    return references
  })
  return {
    listReferences: (path: string): readonly string[] => referencesByPath.get(path) ?? [],
    listReferrers: (path: string): readonly string[] => referrersByPath.get(path) ?? [],
  }
}

/**
 * Infers the URLs of this repository: if a file installs one of its folders and has only one `repoURL`, that
 * must be it.
 */
function findOwnRepoUrls(
  { files }: Repository,
  listReferences: (path: string) => readonly string[],
): ReadonlySet<string> {
  return new Set(
    [...files].flatMap(([path, text]) => {
      if (!listReferences(path).some(isFolder)) return []
      const urls = new Set(text.match(repoUrlFieldPattern)?.map(normalizeRepoUrl))
      return urls.size === 1 ? [...urls] : []
    }),
  )
}

/** A line and the YAML document around it, both without comments. */
interface DocumentLine {
  readonly documentText: string
  readonly lineText: string
}

/**
 * Returns a function that finds the document around a line. A file can have objects that have nothing to do
 * with each other.
 */
function createDocumentFinder({ files }: Repository): (file: string, line: number) => DocumentLine {
  const listLines = memoize((file) =>
    stripYamlComments(files.get(file) ?? '')
      .split(/\n(?=---\s)/)
      .flatMap((documentText) => documentText.split('\n').map((lineText) => ({ documentText, lineText }))),
  )
  return (file, line) => listLines(file)[line - 1] ?? { documentText: files.get(file) ?? '', lineText: '' }
}
