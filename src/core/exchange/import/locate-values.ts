import type { Path } from '../../text/json.ts'
import { type Locator, createYamlLocator } from '../../text/values/locate.ts'
import { type WrittenScalar, createWrittenScalarFinder } from '../../text/values/written.ts'
import type { TextOrigin } from './embedded-text.ts'
import { legacyKeyRenames } from './legacy/legacy-format.ts'

// Finds the line and column of an imported setting in the text that the user pasted, so that findings can
// point to it. A `Locator` returns the place of a path, and as `depth` the number of its keys that it found.
// The `origin` is a YAML text with the values at the path `at`, and its offset in the pasted text.

/**
 * Returns a function that finds a path of the imported values in the original text. The text is parsed on
 * first use.
 * @param isLegacy whether the text uses the names from before 0.20
 * @param fallbackLocator finds the values that are not written as YAML
 */
export function locateValues(
  origin: TextOrigin | null,
  isLegacy: boolean,
  fallbackLocator?: Locator,
): Locator {
  let yamlLocator: Locator | null = null
  const find: Locator = (path) => {
    yamlLocator ??= origin && createOriginLocator(origin)
    const [yamlPlace, fallbackPlace] = [yamlLocator?.(path) ?? null, fallbackLocator?.(path)]
    return fallbackPlace && fallbackPlace.depth >= (yamlPlace?.depth ?? 0) ? fallbackPlace : yamlPlace
  }
  return isLegacy ? createLegacyLocator(find) : find
}

/**
 * Creates a locator for values that are embedded in a larger text. If a path is missing, it finds the nearest
 * ancestor.
 */
function createOriginLocator({ text, valuesPath, lineOffset, columnOffset }: TextOrigin): Locator {
  const find = createYamlLocator(text)
  return (path) => {
    const place = find([...valuesPath, ...path])
    if (!place || place.depth <= valuesPath.length) return null
    const { startLine, startColumn, endLine, endColumn, depth } = place
    return {
      startLine: startLine + lineOffset,
      startColumn: startColumn + columnOffset,
      endLine: endLine + lineOffset,
      endColumn: endColumn + columnOffset,
      depth: depth - valuesPath.length,
    }
  }
}

/** Wraps a locator so that it translates each path to its name before 0.20. */
function createLegacyLocator(find: Locator): Locator {
  return (path) => {
    const dottedPath = path.join('.')
    const renames = legacyKeyRenames.filter(({ to }) => dottedPath === to || dottedPath.startsWith(`${to}.`))
    const [nearest] = renames.toSorted((a, b) => b.to.length - a.to.length)
    const legacyPath: Path = nearest
      ? `${nearest.from}${dottedPath.slice(nearest.to.length)}`.split('.')
      : path
    const place = find(legacyPath)
    // The old path has other keys, so a partial match says nothing about the current path.
    return place && { ...place, depth: place.depth === legacyPath.length ? path.length : 0 }
  }
}

/** Returns a function that looks up how an unquoted value is spelled in the original text. */
export function createOriginScalarReader(origin: TextOrigin | null): WrittenScalar {
  if (!origin) return () => null
  const find = createWrittenScalarFinder(origin.text)
  return (path, value) => find([...origin.valuesPath, ...path], value)
}
