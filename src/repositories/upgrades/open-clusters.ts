import { t } from '../../i18n/index.ts'
import {
  type ImportedRelease,
  type ImportFailure,
  type ImportResult,
  readInput,
} from '../../core/exchange/import/index.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { groupBy } from '../../core/text/values/group-by.ts'
import { limits } from '../../core/text/values/limits.ts'
import { isPlaceholder } from '../../core/text/values/placeholders.ts'
import {
  clusterFiles,
  evaluateRepository,
  type EvaluatedRepository,
  type FoundCluster,
  joinPath,
  rootOf,
} from '../evaluate/index.ts'
import { mentionsVcluster } from '../evaluate/about-vcluster.ts'
import { accountsOf, type FileAccount } from './accounts.ts'
import { withDownloads } from './downloads.ts'
import { valuesSourcesIn, filesOfSources } from './values-sources.ts'
import { identify, type NamedFile } from './identify.ts'
import { importFound } from './import-found.ts'
import { isEmptyLoop, isGuide } from './installer-files.ts'
import { withInstallers } from './installers.ts'
import { nameFromPath, namePattern, uniqueLabels } from './labels.ts'
import { otherReleases, usedLines } from './other-releases.ts'
import { tokenLines, unevaluatedInstaller, unknownManifest } from './unevaluated-installers.ts'
import { isBeyondLimits, mayHideCluster, unreadMessage } from './unread.ts'

/** A virtual cluster that files install, before anything is said about it. */
export interface OpenedCluster {
  readonly file: NamedFile
  readonly input: ImportedRelease
  /** Identifies it in a file that installs several. */
  readonly release: string | null
  /** What all files of the repository say about it; null if one file installs it. */
  readonly found: FoundInRepository | null
  /** Its name, and what tells it from others of that name. Unique in the answer. */
  readonly label: string
  /** False if it is commented out, excluded or applied by hand. Null if that is unknown, because a part is not evaluated. */
  readonly isInstalled: boolean | null
}

/** The result of evaluating a repository, with the files that its places refer to. */
export interface FoundInRepository extends FoundCluster {
  readonly fileAt: (path: string) => NamedFile
}

/** A file about vCluster that cannot be read, or a part of the repository that is not evaluated. The place is from 1. */
export interface Fault extends Pick<ImportFailure, 'line' | 'column' | 'message'> {
  readonly file: NamedFile
  /** The file can be read, but not evaluated here. */
  readonly isUnevaluated?: true
  /** Nothing is known to be broken or missing. */
  readonly mayBeCorrect?: boolean
  /** Nothing installs it, so it hides no virtual cluster. */
  readonly isUninstalled?: true
  /** Of a part that is not evaluated: the files whose change has an unknown effect, with `file`. */
  readonly files?: readonly NamedFile[]
}

/** What some of the files contain. */
export interface OpenedFiles {
  readonly clusters: readonly OpenedCluster[]
  /** Of the parts that are not evaluated, only those that can hide or change a virtual cluster. */
  readonly faults: readonly Fault[]
  /** Each file about vCluster is in exactly one part, once. */
  readonly accounts: readonly FileAccount[]
  /** The number of parts that are not evaluated, and have nothing to do with vCluster. */
  readonly otherGaps: number
  /** The number of files that are about something else. */
  readonly others: number
  /** The number of files that are finished. */
  readonly read: number
}

/** What files install by themselves. */
interface SingleFiles {
  readonly clusters: readonly Omit<OpenedCluster, 'label'>[]
  readonly faults: readonly Fault[]
}

/** The files as a repository, and their names as the user sees them. */
interface OpenedRepository extends EvaluatedRepository {
  /** The file at a path, as in the places of values. */
  readonly fileAt: (path: string) => NamedFile
  readonly pathOf: (file: NamedFile) => string
}

/** Evaluates files together. The folder to which their paths refer may be anywhere above them. */
function evaluateFiles(files: readonly NamedFile[]): OpenedRepository {
  const texts = new Map(
    files.flatMap(({ name, text, encoding }) => (encoding === null ? [] : [[joinPath(name), text] as const])),
  )
  const root = rootOf(texts)
  const start = root === '' ? 0 : root.length + 1
  const pathOf = ({ name }: NamedFile): string => joinPath(name).slice(start)
  const inRoot = files.filter(({ name }) => root === '' || joinPath(name).startsWith(`${root}/`))
  const byPath = new Map(inRoot.map((file) => [pathOf(file), file]))
  const below = new Map([...texts].map(([path, text]) => [path.slice(start), text] as const))
  const unread = inRoot.flatMap((file) => {
    const { encoding, target, unread: reason = 'other-kind' } = file
    if (encoding !== null) return []
    const value = target
      ? { target: pathOf({ ...file, name: target }) }
      : { reason: unreadMessage(reason), mayBeCorrect: isBeyondLimits(reason) }
    return [[pathOf(file), value] as const]
  })
  return {
    ...withDownloads(withInstallers(evaluateRepository(below, new Map(unread)), below), below),
    fileAt: (path) => byPath.get(path) ?? { name: path, text: '', encoding: null },
    pathOf,
  }
}

/**
 * The virtual clusters in files, in parts that take a moment each: first those of the repository as a whole, then those that single files of
 * other tools install.
 */
export async function* openClusters(files: readonly NamedFile[]): AsyncGenerator<OpenedFiles> {
  const repository = evaluateFiles(files)
  const { fileAt, pathOf, otherGaps } = repository
  const clusters = [...repository.clusters, ...repository.spare]
  const { clusters: alone, faults: ownFaults, parts } = await openSingleFiles(files, repository)
  const labels = uniqueLabels([
    ...clusters.map(({ name, namespace, destination, file, origin }) => ({
      name: isPlaceholder(name.value) ? (namePattern(name.value) ?? nameFromPath(file)) : name.value,
      namespace: namespace?.value ?? null,
      host: destination,
      path: file,
      origin,
    })),
    ...alone.map(({ file, input }) => ({
      name: input.release.name ?? input.installer?.name ?? nameFromPath(file.name),
      namespace: input.release.namespace ?? null,
      path: pathOf(file),
    })),
  ])
  const steps = labels.length + 1
  const part = (found: Partial<OpenedFiles>, step: number): OpenedFiles => ({
    clusters: [],
    faults: [],
    accounts: [],
    otherGaps: 0,
    others: 0,
    read: Math.floor((files.length * (step + 1)) / steps),
    ...found,
  })
  const faults = withTokenTemplates([...faultsIn(repository), ...ownFaults])
  yield part({ faults, otherGaps }, 0)
  const inClusters: NamedFile[] = []
  const failures: Fault[] = []
  const inUse = new Set(alone.filter(({ isInstalled }) => isInstalled !== false).map(({ file }) => file))
  for (const [index, found] of clusters.entries()) {
    const file = fileAt(found.file)
    const input = await importFound(found, fileAt)
    if (!input.ok) {
      failures.push(faultOf(file, input))
      continue
    }
    const label = labels[index] ?? ''
    const isInstalled =
      !found.notes?.some(isEmptyLoop) &&
      (index < repository.clusters.length || notInstalled(repository, clusterFiles(found)))
    for (const path of new Set(clusterFiles(found))) {
      inClusters.push(fileAt(path))
      if (isInstalled !== false) inUse.add(fileAt(path))
    }
    yield part(
      { clusters: [{ file, input, release: null, found: { ...found, fileAt }, label, isInstalled }] },
      index,
    )
  }
  for (const [index, one] of alone.entries()) {
    const step = clusters.length + index
    yield part({ clusters: [{ ...one, label: labels[step] ?? '' }] }, step)
  }
  const accounts = accountsOf(
    [...inClusters, ...parts],
    alone.map(({ file }) => file),
    [...faults, ...failures],
    new Set([...inUse, ...parts]),
  )
  const named = new Set(accounts.map(({ file }) => file.name))
  const others = files.filter((file) => !file.unread && isSource(file) && !named.has(file.name)).length
  yield part({ faults: failures, accounts, others }, labels.length)
}

/** A part that is not evaluated may install the files that belong to it. */
const notInstalled = ({ isInGap }: EvaluatedRepository, paths: readonly string[]): false | null =>
  paths.some(isInGap) ? null : false

/** A file that may be correct, but is not evaluated. */
export const gapIn = (file: NamedFile, message: string, details?: Partial<Fault>): Fault => ({
  file,
  line: 1,
  column: 1,
  message,
  isUnevaluated: true,
  mayBeCorrect: true,
  ...details,
})

const faultsIn = ({ unevaluated, fileAt }: OpenedRepository): readonly Fault[] =>
  unevaluated.map(({ file, reason, line = 1, files = [file], mayBeCorrect = false }) =>
    gapIn(fileAt(file), reason, { line, files: files.map(fileAt), mayBeCorrect }),
  )

/** Replaces the syntax errors at tokens with one gap for each file, which names it as a template. */
const withTokenTemplates = (faults: readonly Fault[]): readonly Fault[] =>
  [...groupBy(faults, ({ file }) => file.name).values()].flatMap((group) => {
    const tokens = tokenLines(group[0]?.file.text ?? '')
    const first = group.find(({ line }) => tokens.has(line))
    if (!first) return group
    const message = t`The virtual cluster in this template is not evaluated.`
    const rest = group.filter(({ line }) => !tokens.has(line))
    return [...rest, { ...first, ...gapIn(first.file, message, { line: first.line }) }]
  })

/** The virtual clusters that the repository does not have as a whole, and the `parts` from which they take values. */
async function openSingleFiles(
  files: readonly NamedFile[],
  repository: OpenedRepository,
): Promise<SingleFiles & { readonly parts: ReadonlySet<NamedFile> }> {
  const { covers, pathOf } = repository
  const sources = files.filter((file) => !file.unread && isSource(file))
  const lines = usedLines([...repository.clusters, ...repository.spare])
  const left = sources.flatMap((file): readonly { file: NamedFile; rest?: string }[] => {
    if (!covers(pathOf(file))) return mentionsVcluster(`${file.name}\n${file.text}`) ? [{ file }] : []
    const used = lines.get(pathOf(file))
    const rest = used && otherReleases(file.text, used)
    return rest ? [{ file, rest }] : []
  })
  const holders = left.length > 0 ? valuesSourcesIn(files) : []
  const around = holders.map(({ object }) => object)
  const opened: Partial<SingleFiles>[] = []
  for (const { file, rest } of left) opened.push(await openFile(file, around, repository, rest))
  const faults = opened.flatMap((one) => one.faults ?? [])
  for (const file of sources.filter((one) => !lines.has(pathOf(one)))) {
    const path = pathOf(file)
    if (path.includes('{{') && covers(path) && (await identify(file, { path })))
      faults.push(
        gapIn(file, t`The path has a placeholder, so this template is not checked.`, { isUninstalled: true }),
      )
    else if (repository.isChartCopy(path)) {
      const message = t`This is a copy of the vCluster chart. Changes to its defaults are not checked.`
      // Without any other virtual cluster, the copy is probably installed as it is.
      faults.push(gapIn(file, message, repository.clusters.length > 0 ? { isUninstalled: true } : {}))
    }
  }
  const clusters = opened.flatMap((one) => one.clusters ?? [])
  const parts = filesOfSources(
    clusters.flatMap(({ input }) => input.taken),
    holders,
  )
  return {
    // Values files that others refer to are no clusters of their own.
    clusters: clusters.filter(({ file, input }) => input.installer !== null || !parts.has(file)),
    faults: [...faults, ...files.flatMap((file) => unreadFault(file, repository))],
    parts,
  }
}

function unreadFault(file: NamedFile, { pathOf, fileAt }: OpenedRepository): readonly Fault[] {
  const path = pathOf(file)
  const installer = unevaluatedInstaller(file, (other) => fileAt(joinPath(path, '..', other)).text !== '')
  if (installer) return [gapIn(file, installer.message, { line: installer.line })]
  return file.unread && mayHideCluster(path, file.unread)
    ? [gapIn(file, unreadMessage(file.unread), { mayBeCorrect: isBeyondLimits(file.unread) })]
    : []
}

/** What Helm and kubectl print about a release, in whatever file it was saved. */
const ofRelease = /\bvcluster(?:-k8s|-k0s|-eks|-pro)?-\d+\.\d+\.\d/

/** Files that can install vCluster by themselves, or list releases. The evaluation of a repository reads others, too. */
const isSource = ({ name, text }: NamedFile): boolean =>
  /\.(?:ya?ml(?:\.example|\.sample)?|tf|tfvars|gotmpl)$/i.test(name) ||
  !/\.\w+$/.test(name) ||
  (!isGuide(name) && ofRelease.test(text))

const evaluatedKinds = new Set<ImportedRelease['kind']>(['flux', 'argo-cd', 'config-text'])

/**
 * The virtual clusters that one file installs.
 * @param rest the documents that are left, if the evaluation has dealt with others
 */
async function openFile(
  file: NamedFile,
  around: readonly JsonObject[],
  repository: OpenedRepository,
  rest?: string,
): Promise<Partial<SingleFiles>> {
  const path = repository.pathOf(file)
  const chart = repository.fileAt(joinPath(path, '../Chart.yaml'))
  const found = await identify(rest === undefined ? file : { ...file, text: rest }, {
    path,
    around,
    chart: chart.encoding === null ? undefined : chart.text,
  })
  // A chart's own files, such as its defaults and tests, install nothing.
  const isOfChart = chart.encoding !== null || repository.isChartCopy(joinPath(path, '../../Chart.yaml'))
  const unknown = found || rest !== undefined || isOfChart ? null : unknownManifest(file)
  if (unknown !== null) return { faults: [gapIn(file, unknown)] }
  if (!found || isForOtherChart(found, file, repository)) return {}
  const clusterOf = (input: ImportedRelease, release: string | null): Omit<OpenedCluster, 'label'> => {
    // The evaluation would have found these, if something installed them.
    const isLeftOut =
      repository.hasStructure &&
      /\.ya?ml$/.test(path) &&
      (evaluatedKinds.has(input.kind) || (input.installer === null && repository.hasUsedPeer(path)))
    const isInstalled =
      repository.isInGap(path) && repository.hasStructure
        ? null
        : !isLeftOut || notInstalled(repository, [path])
    return { file, input, release, found: null, isInstalled }
  }
  if (found.ok && rest === undefined) return { clusters: [clusterOf(found, null)] }
  if (found.ok) {
    const { name, namespace } = found.release
    const release = name === undefined || namespace === undefined ? found.title : `${namespace}/${name}`
    const input = await readInput(file.text, { release, around, path: file.name })
    if (input.ok && input.title === found.title) return { clusters: [clusterOf(input, release)] }
    return { faults: [gapIn(file, t`${found.title} is in a file with other releases, and is not checked.`)] }
  }
  if (rest !== undefined && found.reason !== 'several')
    return { faults: [{ ...faultOf(file, found), isUnevaluated: true }] }
  if (found.reason !== 'several')
    return { faults: [file.text.length > limits.length ? gapIn(file, found.message) : faultOf(file, found)] }
  const clusters: Omit<OpenedCluster, 'label'>[] = []
  const faults: Fault[] = []
  for (const release of found.options.slice(0, limits.releases)) {
    const input = await readInput(file.text, { release, around, path: file.name })
    if (input.ok) clusters.push(clusterOf(input, release))
    else faults.push(faultOf(file, input))
  }
  const more = found.options.length - limits.releases
  if (more > 0)
    faults.push({ file, line: 1, column: 1, message: t`${more} more virtual clusters are not listed.` })
  return { clusters, faults }
}

/** Whether an Application that is named as not evaluated has only values for a chart of the repository that is not vCluster's. */
function isForOtherChart(found: ImportResult, file: NamedFile, repository: OpenedRepository): boolean {
  if (!found.ok || found.kind !== 'argo-cd' || !repository.isInGap(repository.pathOf(file))) return false
  if (/^[ \t]+vcluster:|name: ["']?vcluster\./m.test(file.text)) return false
  const chart = joinPath(/\bpath: ["']?([\w./-]+)/.exec(file.text)?.[1] ?? '', 'Chart.yaml')
  return repository.fileAt(chart).text.includes('dependencies:') && !/^[^#\n]*\bchart:/m.test(file.text)
}

const faultOf = (file: NamedFile, { line, column, message }: ImportFailure): Fault => ({
  file,
  line,
  column,
  message,
})

/** The files that determine something about a virtual cluster. */
export const filesOfCluster = ({ file, found }: OpenedCluster): readonly NamedFile[] =>
  found ? [...new Set([file, ...clusterFiles(found).map(found.fileAt)])] : [file]
