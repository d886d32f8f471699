import { resolveScalarLikeGo } from '../go/resolve-scalar.ts'
import type { Json, Path } from '../json.ts'
import { type YamlNode, findYamlNode } from './nodes.ts'
import { parseYamlRoots } from './read-nodes.ts'

/**
 * Returns how a number or boolean is spelled in the text, such as `1.10` for 1.1 or `no` for false. Returns
 * null if the text has another value there, quotes it, or lacks it.
 */
export type ScalarSpellingFinder = (path: Path, value: Json) => string | null

/** Creates the function that looks up spellings in a YAML text. The text is parsed on first use. */
export function createScalarSpellingFinder(text: string): ScalarSpellingFinder {
  let roots: readonly YamlNode[] | null = null
  return (path, value) => {
    roots ??= parseYamlRoots(text)
    // Of several documents, the last one with the setting counts.
    const node = roots.map((root) => findYamlNode(root, path)).findLast((candidate) => candidate !== null)
    if (!node || !isPlainScalar(node)) return null
    const spelling = text.slice(node.startAfterAnchorAndTag, node.end)
    return isSpellingOfValue(spelling, value) ? spelling : null
  }
}

/** Checks for a scalar without quotes or a tag, whose type depends on its spelling alone. */
function isPlainScalar({ kind, quote, isTagged }: YamlNode): boolean {
  return kind === 'scalar' && quote === '' && !isTagged
}

/** Checks whether Helm reads an unquoted word as this number or boolean. */
function isSpellingOfValue(spelling: string, value: Json): boolean {
  const scalar = resolveScalarLikeGo(spelling)
  const isNumberOrBoolean = scalar.type === 'int' || scalar.type === 'float' || scalar.type === 'boolean'
  return isNumberOrBoolean && scalar.value === value
}
