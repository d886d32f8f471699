// Handles the paths of a repository whose text we do not have: symbolic links, and files or folders that were
// skipped when it was read.

/** Why a file or folder was skipped. */
interface SkipCause {
  readonly reason: string
  /**
   * True if only our own limits, such as that on size, kept us from reading it. A reference to it is then no
   * mistake in the repository.
   */
  readonly isBeyondOurLimits?: boolean
}

interface SymbolicLink {
  /** The path that the link points to, from the root of the repository. */
  readonly target: string
}

export type SkippedPathOrLink = SkipCause | SymbolicLink

/** Linux follows at most this many links in a row. */
export const maxLinks = 40

/** Resolves the symbolic links in a path. */
export function followLinks(
  skippedOrLinkByPath: ReadonlyMap<string, SkippedPathOrLink>,
  path: string,
): string {
  let resolvedPath = ''
  for (const segment of path.split('/')) {
    resolvedPath = resolvedPath === '' ? segment : `${resolvedPath}/${segment}`
    for (let linkCount = 0; linkCount < maxLinks; linkCount++) {
      const entry = skippedOrLinkByPath.get(resolvedPath)
      if (!entry || !('target' in entry)) break
      resolvedPath = entry.target
    }
  }
  return resolvedPath
}

/** Returns why a path, or a folder above it, was skipped. Returns null if neither was skipped. */
export function findSkipCause(
  skippedOrLinkByPath: ReadonlyMap<string, SkippedPathOrLink>,
  path: string,
): SkipCause | null {
  const segments = followLinks(skippedOrLinkByPath, path).split('/')
  for (let depth = segments.length; depth > 0; depth--) {
    const pathOrParent = segments.slice(0, depth).join('/')
    const entry = skippedOrLinkByPath.get(pathOrParent)
    if (entry && 'reason' in entry) return entry
  }
  return null
}

/** A map from paths to texts whose lookups follow symbolic links. Iterating lists each file only once. */
export class LinkFollowingTextMap extends Map<string, string> {
  readonly #follow: (path: string) => string

  constructor(texts: Iterable<readonly [string, string]>, follow: (path: string) => string) {
    super(texts)
    this.#follow = follow
  }

  override get(path: string): string | undefined {
    return super.get(this.#follow(path))
  }

  override has(path: string): boolean {
    return super.has(this.#follow(path))
  }
}
