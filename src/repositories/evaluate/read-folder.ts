import { t } from '../../i18n/index.ts'
import type { Path } from '../../core/text/json.ts'
import { limits } from '../../core/text/values/limits.ts'
import type { Unevaluated } from './found-cluster.ts'
import { hasWords, type ReadDocuments, type Reader, readTracedFile } from './read-traced.ts'
import { itemsIn, stringIn, textIn, type Traced, type TracedMap } from './traced.ts'
import { followLinks, LinkedTexts, type UnreadFile, unreadReasonAt } from './unread-files.ts'
import { folderOf } from '../../core/text/basics.ts'

/** The files of a repository. Each is read once, when it is needed. */
export interface Repository {
  /** Texts by path, such as `clusters/prod/apps.yaml`. */
  readonly files: ReadonlyMap<string, string>
  /** The YAML documents of a file. None if it does not exist or cannot be read, which is reported. */
  readonly documents: (path: string, reader?: Reader) => readonly Traced[]
  /** Whether a file is valid YAML. Only `documents` reports that it is not. */
  readonly isReadable: (path: string) => boolean
  /** Whether `documents` was asked for a file. */
  readonly wasRead: (path: string) => boolean
  /** The paths directly in a folder, sorted: files, and folders with a slash at the end. The root is an empty path. */
  readonly entries: (folder: string) => readonly string[]
  /** A path without the links in it, as in the places of values. */
  readonly realPath: (path: string) => string
  /** Says why a path that exists is not among `files`; null if it does not exist. */
  readonly whyUnread: (path: string) => string | null
  /** Whether a path that is not among `files` may still be correct: it is outside of the folder, or too large. */
  readonly isOutOfReach: (path: string) => boolean
  /** Names a part that is not evaluated. */
  readonly report: (problem: Unevaluated) => void
  readonly unevaluated: readonly Unevaluated[]
  /** Runs a function, and returns what it reports instead of keeping it. */
  readonly collect: <T>(run: () => T) => readonly [result: T, problems: readonly Unevaluated[]]
  /**
   * Counts work, in steps of about one object. Files that include each other can multiply it, so all of it has one limit.
   * @throws TooMuchWork
   */
  readonly spend: (steps: number) => void
}

/** Where a tool evaluates an object. */
export interface InstallSite {
  readonly repository: Repository
  /** Receives the files and charts that are installed, even if they cannot be evaluated. */
  readonly paths: Set<string>
}

/** Ends an evaluation that takes far longer than the size of the repository explains. */
export class TooMuchWork extends Error {}

/** Each character of the files adds a step. */
const freeSteps = 500_000

export function openRepository(
  texts: ReadonlyMap<string, string>,
  unread: ReadonlyMap<string, UnreadFile> = new Map(),
): Repository {
  const links = [...unread].flatMap(([path, file]) => ('target' in file ? [path] : []))
  const follow = (path: string): string => (links.length > 0 ? followLinks(unread, path) : path)
  const files = new LinkedTexts(
    [...texts].map(([path, text]) => [joinPath(path), text]),
    follow,
  )
  // Like the tools, a list of a folder has links to files, but does not descend into links to folders.
  const listed = (): readonly string[] => [...files.keys(), ...links.filter((path) => files.has(path))]
  const known = new Map<string, ReadDocuments>()
  const asked = new Set<string>()
  let problems = new Map<string, Unevaluated>()
  const report = (problem: Unevaluated): void => {
    problems.set(`${problem.file}\n${problem.reason}`, problem)
  }
  const read = (path: string, reader: Reader = 'helm'): ReadDocuments => {
    const text = files.get(path) ?? ''
    const key = `${reader} ${path}`
    const found =
      known.get(key) ??
      (reader === 'kustomize' && !hasWords(text) ? read(path) : readTracedFile(text, path, reader))
    known.set(key, found)
    return found
  }
  let steps = [...files.values()].reduce((sum, text) => sum + text.length, freeSteps)
  let folders: ReadonlyMap<string, readonly string[]> | null = null
  return {
    files,
    documents: (name, reader) => {
      const path = follow(name)
      asked.add(path)
      const found = read(path, reader)
      if (found.ok) return found.documents
      const mayBeCorrect = (files.get(path)?.length ?? 0) > limits.length
      report({ file: path, reason: found.message, line: found.at.line, mayBeCorrect })
      return []
    },
    isReadable: (path) => read(follow(path)).ok,
    wasRead: (path) => asked.has(follow(path)),
    entries: (folder) => (folders ??= foldersOf(listed())).get(follow(folder)) ?? [],
    realPath: follow,
    whyUnread: (path) => {
      const cause = unreadReasonAt(unread, path)
      return cause && `${path}: ${cause.reason}`
    },
    isOutOfReach: (path) => path.startsWith('..') || unreadReasonAt(unread, path)?.mayBeCorrect === true,
    report,
    collect: (run) => {
      const outer = problems
      problems = new Map()
      try {
        return [run(), [...problems.values()]]
      } finally {
        problems = outer
      }
    },
    spend: (count) => {
      steps -= count
      if (steps < 0)
        throw new TooMuchWork(t`This file is not evaluated, because the repository creates too many objects.`)
    },
    get unevaluated() {
      return [...problems.values()]
    },
  }
}

/** The entries of each folder. */
function foldersOf(paths: Iterable<string>): ReadonlyMap<string, readonly string[]> {
  const folders = new Map<string, Set<string>>()
  const add = (path: string): void => {
    const folder = folderOf(path.replace(/\/$/, ''))
    const entries = folders.get(folder)
    if (entries?.has(path)) return
    folders.set(folder, (entries ?? new Set<string>()).add(path))
    if (folder !== '') add(`${folder}/`)
  }
  for (const path of paths) add(path)
  return new Map([...folders].map(([folder, entries]) => [folder, [...entries].toSorted()]))
}

/** Joins parts to a path without `.`, `..` and double slashes. A path that leaves the repository starts with `..`. */
export function joinPath(...parts: readonly string[]): string {
  const found: string[] = []
  for (const part of parts.join('/').split(/[/\\]/))
    if (part === '..' && found.length > 0 && found.at(-1) !== '..') found.pop()
    else if (part !== '.' && part !== '') found.push(part)
  return found.join('/')
}

/** All files below a folder, in the order of their paths. */
export function filesBelowFolder(repository: Repository, folder: string): readonly string[] {
  return repository
    .entries(folder)
    .flatMap((entry) => (entry.endsWith('/') ? filesBelowFolder(repository, entry.slice(0, -1)) : [entry]))
}

/** The Kubernetes objects in a file, with the items of lists. Other documents are left out. */
export const objectsInFile = (repository: Repository, path: string, reader?: Reader): readonly TracedMap[] =>
  repository.documents(path, reader).flatMap(expand)

function expand(document: Traced): readonly TracedMap[] {
  const kind = textIn(document, ['kind'])?.value
  if (document.kind !== 'map' || kind === undefined) return []
  return kind.endsWith('List') && document.entries.has('items')
    ? itemsIn(document, ['items']).flatMap(expand)
    : [document]
}

/** Whether an object has a kind of an API group, in any version. */
export function isKind(object: Traced, group: string, kind: string): boolean {
  const api = stringIn(object, ['apiVersion'])
  return textIn(object, ['kind'])?.value === kind && (api === group || api.startsWith(`${group}/`))
}

export const namePath: Path = ['metadata', 'name']
export const namespacePath: Path = ['metadata', 'namespace']

/** The kind and name of an object, for messages. */
export const objectTitle = (object: TracedMap): string =>
  `${stringIn(object, ['kind'])} ${stringIn(object, namePath)}`.trim()

/** Whether a file is a template of a chart or of a project generator, which puts placeholders into paths. */
export const isTemplate = ({ files }: Repository, path: string): boolean =>
  path.includes('{{') ||
  [...path.matchAll(/(?<=^|\/)templates\//g)].some(({ index }) =>
    files.has(joinPath(path.slice(0, index), 'Chart.yaml')),
  )
