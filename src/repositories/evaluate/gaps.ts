import { installsVcluster, namesVcluster, withoutComments } from './about-vcluster.ts'
import type { Unevaluated } from './found-cluster.ts'
import { memoize } from './memoize.ts'
import { isKustomizationFile, pathsNamedBy, reachable } from './named-paths.ts'
import { isTemplate, type Repository } from './read-folder.ts'

/** Whether the source of an object is named after vCluster. The name of an Application may be that of its destination. */
const namesSource = (text: string): boolean =>
  text.match(/\b(?:chart|path|url|repoURL)["']?:[^\n,]{0,200}/gi)?.some(namesVcluster) === true

const gitAddress = /\brepoURL["']?:[^\n,]{0,200}/g
const plainAddress = (address: string): string => address.replaceAll(/["'\s]|(?:\.git|\/)["'\s]*$/g, '')
const isAddress = /:\/\/|\bgit@|\bgithub\.com\/|\?ref=/

/**
 * The gaps that lie on the way to a virtual cluster or can hide one, each with the files that belong to it.
 * @param used the files from which virtual clusters take something
 */
export function relevantGaps(repository: Repository, used: ReadonlySet<string>): readonly Unevaluated[] {
  const { files, unevaluated } = repository
  if (unevaluated.length === 0) return []
  const below = new Map<string, readonly string[]>()
  const above = new Map<string, string[]>()
  const next = (path: string): readonly string[] => below.get(path) ?? []
  const previous = (path: string): readonly string[] => above.get(path) ?? []
  reachable([...files.keys(), ...unevaluated.map(({ file }) => file)], (path) => {
    const named = pathsNamedBy(repository, path)
    below.set(path, named)
    for (const one of named) if (!above.get(one)?.push(path)) above.set(one, [path])
    return named
  })
  const textOf = (path: string): string => (path.endsWith('.md') ? '' : (files.get(path) ?? ''))
  const releases = new Set([...files.keys()].filter((path) => installsVcluster(textOf(path))))
  const toCluster = reachable(used, previous)
  const toRelease = reachable([...releases, ...used], previous)
  /** The kustomizations that fail together with a file. */
  const failing = (file: string): ReadonlySet<string> =>
    reachable([file], (path) =>
      previous(path).filter(
        (one) => isKustomizationFile(one) || (one.endsWith('/') && isKustomizationFile(path)),
      ),
    )
  const documentAt = documentFinder(repository)
  // The addresses of this repository: the only one of a file that installs a folder of it.
  const ownAddresses = new Set(
    [...files].flatMap(([path, text]) => {
      const addresses = new Set(
        next(path).some((one) => one.endsWith('/')) ? text.match(gitAddress)?.map(plainAddress) : [],
      )
      return addresses.size === 1 ? [...addresses] : []
    }),
  )

  /** The paths that lead to the files of a gap; null if it has nothing to do with vCluster. */
  function startsOf({ file, line, isAboutVcluster, mayBeCorrect }: Unevaluated): Iterable<string> | null {
    if (!files.has(file)) return isAboutVcluster || toRelease.has(file) || namesVcluster(file) ? [file] : null
    if (!repository.isReadable(file) && !(mayBeCorrect && isTemplate(repository, file))) {
      const builds = [...failing(file)]
      const isNeeded =
        builds.some((one) => toRelease.has(one)) || previous(file).some((one) => releases.has(one))
      return isNeeded || isAboutVcluster ? builds : null
    }
    const { text, own } = documentAt(file, line ?? 1)
    if (isKustomizationFile(file)) {
      // A remote resource changes nothing about the releases beside it.
      const isBeside = line !== undefined && isAddress.test(own) && toCluster.has(file)
      const matters = isBeside ? namesVcluster(own) : toRelease.has(file) || namesVcluster(text)
      return matters || isAboutVcluster ? [file] : null
    }
    // The chart around a template is only lost with it if the template is broken.
    const named = pathsNamedBy(repository, file, text).filter(
      (one) => !mayBeCorrect || !one.endsWith('Chart.yaml'),
    )
    const isInstaller = /\b(?:fluxcd\.(?:controlplane\.)?io|argoproj\.io)\//.test(text)
    // The name of this repository says nothing about what it installs.
    const isHere = named.some((one) => one.endsWith('/'))
    const source = text.replaceAll(gitAddress, (address) =>
      isHere || ownAddresses.has(plainAddress(address)) ? '' : address,
    )
    const matters =
      isAboutVcluster ||
      installsVcluster(text) ||
      (text.includes('argoproj.io/') ? namesSource : namesVcluster)(source) ||
      named.some((one) => toRelease.has(one)) ||
      // The values in these are only read for virtual clusters.
      (!isInstaller && (used.has(file) || /\bkind["']?:[ \t]*["']?(?:ConfigMap|Secret)\b/.test(text)))
    return matters ? named : null
  }

  /** Any key in a values file may select the chart to install. In a template, the word "vcluster" alone is not enough. */
  const mayChoose = (path: string): boolean =>
    releases.has(path) ||
    (isTemplate(repository, path) ? namesSource : namesVcluster)(withoutComments(textOf(path)))

  return unevaluated.flatMap((gap) => {
    if (gap.isAboutVcluster && gap.files?.some(mayChoose) === false) return []
    const hasValues = gap.files?.some((path) => path !== gap.file && releases.has(path))
    const starts = startsOf(hasValues ? { ...gap, isAboutVcluster: true } : gap)
    if (starts === null) return []
    const reached = [...reachable(starts, next)].filter((path) => files.has(path))
    const isMissing = ownAddresses.has(plainAddress(`repoURL:${gap.expectedIn ?? '?'}`))
    return [
      {
        ...gap,
        ...(isMissing && { mayBeCorrect: false }),
        files: [...new Set([gap.file, ...(gap.files ?? []), ...reached])],
      },
    ]
  })
}

interface DocumentLine {
  /** The YAML document, without comments. */
  readonly text: string
  /** The line itself. */
  readonly own: string
}

/** Finds the document around a line. A file can have objects that have nothing to do with each other. */
function documentFinder({ files }: Repository): (file: string, line: number) => DocumentLine {
  const linesOf = memoize((file) =>
    withoutComments(files.get(file) ?? '')
      .split(/\n(?=---\s)/)
      .flatMap((text) => text.split('\n').map((own) => ({ text, own }))),
  )
  return (file, line) => linesOf(file)[line - 1] ?? { text: files.get(file) ?? '', own: '' }
}
