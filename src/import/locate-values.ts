import type { Path } from '../core/text/json.ts'
import { type Locator, createYamlLocator } from '../core/text/values/locate.ts'
import { type ScalarSpellingFinder, createScalarSpellingFinder } from '../core/text/values/scalar-spelling.ts'
import type { TextOrigin } from './embedded-text.ts'
import { legacyKeyRenames } from '../core/chart/legacy/rows.ts'

// Finds the line and column of an imported setting in the text that the user pasted, so that findings can
// point to it. If a path is not in the text, a locator returns the span of its nearest ancestor. For `a.b.c`
// in a text that has only `a.b`, that is the span of `b`, with a `foundKeyCount` of 2.

interface LocatorOptions {
  /** Whether the text uses the names of settings from before 0.20. */
  readonly usesLegacyNames: boolean
  /** Finds the values that are not written as YAML, such as those in Terraform's `set` blocks. */
  readonly nonYamlLocator?: Locator | undefined
}

/**
 * Returns a function that finds a path of the imported values in the pasted text. The YAML is parsed on first
 * use.
 * @param embeddedYaml the YAML that contains the values, with its position in the pasted text
 */
export function createImportedValuesLocator(
  embeddedYaml: TextOrigin | null,
  { usesLegacyNames, nonYamlLocator }: LocatorOptions,
): Locator {
  let yamlLocator: Locator | null = null
  const locateInText: Locator = (path) => {
    if (embeddedYaml) yamlLocator ??= createEmbeddedYamlLocator(embeddedYaml)
    const yamlSpan = yamlLocator?.(path) ?? null
    const nonYamlSpan = nonYamlLocator?.(path)
    if (!nonYamlSpan) return yamlSpan
    // The span with more keys of the path is nearer to the setting.
    const isYamlNearer = yamlSpan !== null && yamlSpan.foundKeyCount > nonYamlSpan.foundKeyCount
    return isYamlNearer ? yamlSpan : nonYamlSpan
  }
  return usesLegacyNames ? createLegacyLocator(locateInText) : locateInText
}

/**
 * Creates a locator that takes paths within the values, and returns positions within the whole pasted text.
 */
function createEmbeddedYamlLocator({ text, valuesPath, lineOffset, columnOffset }: TextOrigin): Locator {
  const locateInYaml = createYamlLocator(text)
  return (path) => {
    const span = locateInYaml([...valuesPath, ...path])
    if (!span) return null
    // The keys that lead to the values, such as `spec.values` in a HelmRelease, are not part of `path`.
    const keysFoundInValues = span.foundKeyCount - valuesPath.length
    const isSpanWithinValues = keysFoundInValues > 0
    if (!isSpanWithinValues) return null
    return {
      startLine: span.startLine + lineOffset,
      startColumn: span.startColumn + columnOffset,
      endLine: span.endLine + lineOffset,
      endColumn: span.endColumn + columnOffset,
      foundKeyCount: keysFoundInValues,
    }
  }
}

/** Creates a locator that takes current paths, and looks for them under their names before 0.20. */
function createLegacyLocator(locateInText: Locator): Locator {
  return (currentPath) => {
    const legacyPath = toLegacyPath(currentPath)
    const span = locateInText(legacyPath)
    if (!span) return null
    // The keys of the two paths do not correspond one by one, so either all keys count as found, or none.
    const isWholePathFound = span.foundKeyCount === legacyPath.length
    return { ...span, foundKeyCount: isWholePathFound ? currentPath.length : 0 }
  }
}

/**
 * Converts a path to its name before 0.20. If several renames match the start of the path, the longest match
 * wins. If none does, the path stays the same.
 */
function toLegacyPath(currentPath: Path): Path {
  const dottedPath = currentPath.join('.')
  const matchingRenames = legacyKeyRenames.filter(
    ({ to }) => dottedPath === to || dottedPath.startsWith(`${to}.`),
  )
  const [longestRename] = matchingRenames.toSorted((a, b) => b.to.length - a.to.length)
  if (!longestRename) return currentPath
  const unchangedSuffix = dottedPath.slice(longestRename.to.length)
  return `${longestRename.from}${unchangedSuffix}`.split('.')
}

/**
 * Returns a function that looks up how an unquoted value is spelled in the text, such as `1.10` for the
 * number 1.1.
 */
export function createSpellingLookup(embeddedYaml: TextOrigin | null): ScalarSpellingFinder {
  if (!embeddedYaml) return () => null
  const findSpelling = createScalarSpellingFinder(embeddedYaml.text)
  return (path, value) => findSpelling([...embeddedYaml.valuesPath, ...path], value)
}
