import type { SkippedPathOrLink } from '../trace/unread-files.ts'
import {
  evaluateRepository,
  type EvaluatedRepository,
  toNormalizedPath,
  findRepositoryRoot,
} from '../trace/index.ts'
import { addClustersFromWizardDownloads } from './downloads.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import { addScriptAndModuleClusters } from '../trace/installers/installers.ts'
import { isSkippedButPossiblyValid, describeUnreadReason } from '../trace/files/unread.ts'
import { addWrapperEnvironments } from './wrapper-environments.ts'

// Evaluates the files that the user has opened as one repository. The evaluation knows each file by its path
// from the root of the repository, which can differ from the name under which it was opened.

/** An evaluated repository, with conversions between its paths and the user's files. */
export interface RepositoryWithFiles extends EvaluatedRepository {
  /** For an unknown path, returns an empty file with `encoding: null`. */
  readonly getFile: (filePath: string) => NamedFile
  readonly getPath: (file: NamedFile) => string
}

/** Detects the root of the repository, and traces the virtual clusters of all installers below it. */
export function evaluateFiles(files: readonly NamedFile[]): RepositoryWithFiles {
  const textsByOpenedName = new Map(
    files.filter(hasText).map(({ name, text }) => [toNormalizedPath(name), text]),
  )
  const root = findRepositoryRoot(textsByOpenedName)
  const rootPrefix = root === '' ? '' : `${root}/`
  const toRepositoryPath = (fileName: string): string => toNormalizedPath(fileName).slice(rootPrefix.length)

  const filesInRoot = files.filter(({ name }) => toNormalizedPath(name).startsWith(rootPrefix))
  const filesByPath = new Map(filesInRoot.map((file) => [toRepositoryPath(file.name), file]))
  // The root was derived from the files with text, so all of them are below it.
  const textsByPath = new Map(
    [...textsByOpenedName].map(([name, text]) => [name.slice(rootPrefix.length), text]),
  )
  const unreadFilesByPath = new Map(
    filesInRoot
      .filter((file) => !hasText(file))
      .map((file) => [toRepositoryPath(file.name), describeUnreadFile(file, toRepositoryPath)]),
  )

  const repositoryWithFluxAndArgo = evaluateRepository(textsByPath, unreadFilesByPath)
  const repositoryWithAllInstallers = addScriptAndModuleClusters(repositoryWithFluxAndArgo, textsByPath)
  const repositoryWithDownloads = addClustersFromWizardDownloads(repositoryWithAllInstallers, textsByPath)
  return {
    ...addWrapperEnvironments(repositoryWithDownloads, textsByPath),
    getFile: (filePath) => filesByPath.get(filePath) ?? { name: filePath, text: '', encoding: null },
    getPath: ({ name }) => toRepositoryPath(name),
  }
}

/** A file that we have not read, such as a link or one that is too large, has no encoding. */
function hasText({ encoding }: NamedFile): boolean {
  return encoding !== null
}

/**
 * Returns the target of a symbolic link, and for any other file the reason why we have not read it. The
 * default reason, `other-kind`, means a kind of file that we never read, such as an image.
 */
function describeUnreadFile(
  { symlinkTarget, unreadReason = 'other-kind' }: NamedFile,
  toRepositoryPath: (fileName: string) => string,
): SkippedPathOrLink {
  if (symlinkTarget) return { target: toRepositoryPath(symlinkTarget) }
  // If only our own limits keep us from reading the file, a reference to it is no mistake in the repository.
  const isSkippedByOurLimits = isSkippedButPossiblyValid(unreadReason)
  return { reason: describeUnreadReason(unreadReason), isBeyondOurLimits: isSkippedByOurLimits }
}
