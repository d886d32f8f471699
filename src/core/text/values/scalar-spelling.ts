import { resolveScalarLikeGo } from '../go/resolve-scalar.ts'
import { isObject, type Json, type Path } from '../json.ts'
import { type YamlNode, findYamlNode } from './syntax/nodes.ts'
import { parseYamlRoots } from './syntax/read-nodes.ts'
import { isSameJson } from './tree.ts'
import { readValues } from './yaml.ts'

/**
 * Returns how a number or boolean is spelled in the text, such as `1.10` for 1.1 or `no` for false. Returns
 * null if the text has another value there, quotes it, or lacks it. It also returns a list item that only
 * a colon has turned into a map, such as `--prefix=oidc:`.
 */
export type ScalarSpellingFinder = (path: Path, value: Json) => string | null

/** Creates the function that looks up spellings in a YAML text. The text is parsed on first use. */
export function createScalarSpellingFinder(text: string): ScalarSpellingFinder {
  let roots: readonly YamlNode[] | null = null
  return (path, value) => {
    roots ??= parseYamlRoots(text)
    // Of several documents, the last one with the setting counts.
    const node = roots.map((root) => findYamlNode(root, path)).findLast((candidate) => candidate !== null)
    const isListItem = /^\d+$/.test(path.at(-1) ?? '')
    if (node && isListItem && isObject(value)) return findOneLineMap(text, node, value)
    if (!node || !isPlainScalar(node)) return null
    const spelling = text.slice(node.startAfterAnchorAndTag, node.end)
    return isSpellingOfValue(spelling, value) ? spelling : null
  }
}

const maxItemLength = 1000

/**
 * Returns the rest of the node's line without its comment, if that starts with a plain key and gives `map`.
 */
function findOneLineMap(text: string, { startAfterAnchorAndTag: start }: YamlNode, map: Json): string | null {
  const [line = ''] = text.slice(start, start + maxItemLength).split(/[\r\n]|\s#/, 1)
  if (!/^[\w-]/.test(line)) return null
  const parsed = readValues(line)
  return parsed.ok && isSameJson(parsed.values, map) ? line.trimEnd() : null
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
