import { t } from '../../i18n/index.ts'
import type { Path } from '../../core/text/json.ts'
import { inputLimits } from '../../core/text/values/limits.ts'
import type { RepositoryGap } from './traced-cluster.ts'
import { hasBooleanWords, type TracedParseResult, type YamlDialect, parseTracedFile } from './read-traced.ts'
import {
  getTracedItems,
  getStringOrEmpty,
  getTracedString,
  type TracedValue,
  type TracedMap,
} from './traced.ts'
import { followLinks, LinkFollowingTextMap, type SkippedPathOrLink, findSkipCause } from './unread-files.ts'
import { getFolderPath } from '../../core/text/basics.ts'

// Gives the evaluation access to the files of a repository, and collects its gaps: the parts that cannot be
// evaluated. "Traced" values carry the file and line where they are written.

/** The files of a repository. Each is parsed once, when it is needed. */
export interface Repository {
  /** Texts by path, such as `clusters/prod/apps.yaml`. */
  readonly files: ReadonlyMap<string, string>
  /**
   * Returns the YAML documents of a file. Returns none if it does not exist or cannot be parsed, which is
   * reported. `dialect` says whether words such as `yes` are read as Helm or as Kustomize reads them.
   */
  readonly readDocuments: (path: string, dialect?: YamlDialect) => readonly TracedValue[]
  /** Unlike `readDocuments`, this reports no gap. */
  readonly isValidYaml: (path: string) => boolean
  readonly wereDocumentsRead: (path: string) => boolean
  /**
   * Lists the paths directly in a folder, sorted: files, and folders with a slash at the end. The root is an
   * empty path.
   */
  readonly listFolder: (folder: string) => readonly string[]
  /** Resolves the symbolic links in a path. The location of a traced value is always a resolved path. */
  readonly resolveLinks: (path: string) => string
  /** Lists the targets of the symbolic links anywhere below a folder. */
  readonly listLinkTargets: (folder: string) => readonly string[]
  /** Explains why a file was not loaded into `files`. Returns null for a path that was not skipped. */
  readonly explainSkippedFile: (path: string) => string | null
  /** Whether we cannot see a path that may well exist: it is outside of the folder, or too large. */
  readonly isOutsideOrTooLarge: (path: string) => boolean
  readonly reportGap: (gap: RepositoryGap) => void
  readonly gaps: readonly RepositoryGap[]
  /** Runs a function, and returns the gaps that it reports instead of adding them to `gaps`. */
  readonly captureGaps: <T>(run: () => T) => readonly [result: T, gaps: readonly RepositoryGap[]]
  /**
   * Counts work, in steps of about one object. Files that include each other can multiply it, so all of it
   * has one limit.
   * @throws TooMuchWorkError
   */
  readonly chargeWorkBudget: (steps: number) => void
}

/** The context in which a tool evaluates an object. */
export interface EvaluationContext {
  readonly repository: Repository
  /** Receives the files and charts that are installed, even if they cannot be evaluated. */
  readonly installedPaths: Set<string>
}

/** Ends an evaluation that takes far longer than the size of the repository explains. */
export class TooMuchWorkError extends Error {}

/** The work that every repository may cause. Each character of its files adds one step. */
const baseStepBudget = 500_000

/** Matches a folder named `templates` in a path, as in `charts/app/templates/service.yaml`. */
const templatesFolderPattern = /(?<=^|\/)templates\//g

/**
 * Creates a repository from the texts of its files, by path.
 * @param skippedFiles the paths without a text: files that were not loaded, and symbolic links, which have a
 *   `target`
 */
export function openRepository(
  texts: ReadonlyMap<string, string>,
  skippedFiles: ReadonlyMap<string, SkippedPathOrLink> = new Map(),
): Repository {
  const linkPaths = [...skippedFiles].filter(([, file]) => 'target' in file).map(([path]) => path)
  const resolveLinks = (path: string): string =>
    linkPaths.length > 0 ? followLinks(skippedFiles, path) : path
  const files = new LinkFollowingTextMap(
    [...texts].map(([path, text]) => [toNormalizedPath(path), text]),
    resolveLinks,
  )
  const parseFile = createCachingParser(files)
  const gapLog = createGapLog()
  const pathsOfReadDocuments = new Set<string>()
  let entriesByFolder: ReadonlyMap<string, readonly string[]> | null = null
  return {
    files,
    readDocuments: (pathWithLinks, dialect) => {
      const path = resolveLinks(pathWithLinks)
      pathsOfReadDocuments.add(path)
      const result = parseFile(path, dialect)
      if (result.ok) return result.documents
      const isTooLongForUs = (files.get(path)?.length ?? 0) > inputLimits.textCharacters
      gapLog.add({
        file: path,
        reason: result.message,
        line: result.location.line,
        isOurLimitation: isTooLongForUs,
      })
      return []
    },
    isValidYaml: (path) => parseFile(resolveLinks(path)).ok,
    wereDocumentsRead: (path) => pathsOfReadDocuments.has(resolveLinks(path)),
    listFolder: (folder) => {
      // As in the real tools, a folder lists links to files, but we do not descend into links to folders.
      // `files.keys()` leaves out all links, whereas `files.has` follows them.
      if (!entriesByFolder) {
        const linksToFiles = linkPaths.filter((path) => files.has(path))
        entriesByFolder = indexFolderEntries([...files.keys(), ...linksToFiles])
      }
      return entriesByFolder.get(resolveLinks(folder)) ?? []
    },
    resolveLinks,
    listLinkTargets: (folder) => {
      const prefix = `${resolveLinks(folder)}/`
      return linkPaths.filter((path) => path.startsWith(prefix)).map(resolveLinks)
    },
    explainSkippedFile: (path) => {
      const cause = findSkipCause(skippedFiles, path)
      return cause ? `${path}: ${cause.reason}` : null
    },
    isOutsideOrTooLarge: (path) =>
      path.startsWith('..') || findSkipCause(skippedFiles, path)?.isBeyondOurLimits === true,
    reportGap: gapLog.add,
    captureGaps: gapLog.capture,
    chargeWorkBudget: createWorkBudget(files),
    get gaps() {
      return gapLog.list()
    },
  }
}

/** Returns a function that parses each file at most once for each dialect. */
function createCachingParser(
  files: Repository['files'],
): (path: string, dialect?: YamlDialect) => TracedParseResult {
  const cache = new Map<string, TracedParseResult>()
  return function parseFile(path, dialect = 'helm'): TracedParseResult {
    const cacheKey = `${dialect} ${path}`
    const cachedResult = cache.get(cacheKey)
    if (cachedResult) return cachedResult
    const text = files.get(path) ?? ''
    // The dialects differ only in words such as `yes`.
    const canShareHelmResult = dialect === 'kustomize' && !hasBooleanWords(text)
    const result = canShareHelmResult ? parseFile(path, 'helm') : parseTracedFile(text, path, dialect)
    cache.set(cacheKey, result)
    return result
  }
}

/** Creates a list of gaps that has one entry for each file and reason. */
function createGapLog() {
  let gapsByKey = new Map<string, RepositoryGap>()
  const list = (): readonly RepositoryGap[] => [...gapsByKey.values()]
  const add = (gap: RepositoryGap): void => {
    gapsByKey.set(`${gap.file}\n${gap.reason}`, gap)
  }
  // While `run` runs, `add` writes to a temporary map, so that its gaps do not reach the lasting one.
  const capture: Repository['captureGaps'] = (run) => {
    const outerGaps = gapsByKey
    gapsByKey = new Map()
    try {
      const result = run()
      const capturedGaps = list()
      return [result, capturedGaps]
    } finally {
      gapsByKey = outerGaps
    }
  }
  return { list, add, capture }
}

/** Returns a function that subtracts steps from the budget of these files, and throws when it is used up. */
function createWorkBudget(files: Repository['files']): (stepCount: number) => void {
  let remainingSteps = [...files.values()].reduce((sum, text) => sum + text.length, baseStepBudget)
  return (stepCount) => {
    remainingSteps -= stepCount
    if (remainingSteps < 0) {
      throw new TooMuchWorkError(
        t`This file is not evaluated, because the repository creates too many objects.`,
      )
    }
  }
}

/** Maps each folder to its sorted entries: `a/b.yaml` gives `a/` in the root, and `a/b.yaml` in `a`. */
function indexFolderEntries(paths: Iterable<string>): ReadonlyMap<string, readonly string[]> {
  const entriesByFolder = new Map<string, Set<string>>()
  const addWithAncestors = (path: string): void => {
    const pathWithoutFinalSlash = path.replace(/\/$/, '')
    const folder = getFolderPath(pathWithoutFinalSlash)
    const entries = entriesByFolder.get(folder) ?? new Set<string>()
    if (entries.has(path)) return
    entries.add(path)
    entriesByFolder.set(folder, entries)
    const isRoot = folder === ''
    if (!isRoot) addWithAncestors(`${folder}/`)
  }
  for (const path of paths) addWithAncestors(path)
  return new Map([...entriesByFolder].map(([folder, entries]) => [folder, [...entries].toSorted()]))
}

/**
 * Joins parts to a path without `.`, `..` and double slashes. A path that leaves the repository starts with
 * `..`.
 */
export function toNormalizedPath(...parts: readonly string[]): string {
  const segments: string[] = []
  for (const segment of parts.join('/').split(/[/\\]/)) {
    if (segment === '.' || segment === '') continue
    const canGoUp = segments.length > 0 && segments.at(-1) !== '..'
    if (segment === '..' && canGoUp) segments.pop()
    else segments.push(segment)
  }
  return segments.join('/')
}

/** Lists all files below a folder, in the order of their paths. */
export function listFilesRecursively(repository: Repository, folder: string): readonly string[] {
  return repository
    .listFolder(folder)
    .flatMap((entry) =>
      entry.endsWith('/') ? listFilesRecursively(repository, entry.slice(0, -1)) : [entry],
    )
}

/**
 * Returns the Kubernetes objects in a file, including the items of a `List`. Other documents are left out.
 */
export const readFileObjects = (
  repository: Repository,
  path: string,
  dialect?: YamlDialect,
): readonly TracedMap[] => repository.readDocuments(path, dialect).flatMap(expandList)

function expandList(document: TracedValue): readonly TracedMap[] {
  const kubernetesKind = getTracedString(document, ['kind'])?.value
  // `document.kind` is the type of the YAML node.
  if (document.kind !== 'map' || kubernetesKind === undefined) return []
  const isObjectList = kubernetesKind.endsWith('List') && document.entries.has('items')
  return isObjectList ? getTracedItems(document, ['items']).flatMap(expandList) : [document]
}

/** Checks whether an object has a kind of an API group, in any version. */
export function isKind(object: TracedValue, group: string, kind: string): boolean {
  const apiVersion = getStringOrEmpty(object, ['apiVersion'])
  return (
    getTracedString(object, ['kind'])?.value === kind &&
    (apiVersion === group || apiVersion.startsWith(`${group}/`))
  )
}

export const metadataNamePath: Path = ['metadata', 'name']
export const metadataNamespacePath: Path = ['metadata', 'namespace']

/** Returns the kind and name of an object, for messages. */
export const formatObjectTitle = (object: TracedMap): string =>
  `${getStringOrEmpty(object, ['kind'])} ${getStringOrEmpty(object, metadataNamePath)}`.trim()

/**
 * Checks whether a file is a template of a chart, or of a project generator that puts placeholders into
 * paths.
 */
export function isTemplateFile({ files }: Repository, path: string): boolean {
  if (path.includes('{{')) return true
  return [...path.matchAll(templatesFolderPattern)].some((match) => {
    const possibleChartFolder = path.slice(0, match.index)
    return files.has(toNormalizedPath(possibleChartFolder, 'Chart.yaml'))
  })
}
