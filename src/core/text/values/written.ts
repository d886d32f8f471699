import { resolveScalar } from '../go/resolve-scalar.ts'
import type { Json, Path } from '../json.ts'
import { type YamlNode, findYamlNode } from './nodes.ts'
import { parseYamlRoots } from './read-nodes.ts'

/**
 * Returns how a number or boolean is spelled in the text, such as `1.10` for 1.1 or `no` for false. Returns
 * null if the text has another value there, quotes it, or lacks it.
 */
export type WrittenScalar = (path: Path, value: Json) => string | null

/** Finds unquoted scalars in a YAML text, which is parsed on first use. */
export function createWrittenScalarFinder(text: string): WrittenScalar {
  let roots: readonly YamlNode[] | null = null
  return (path, value) => {
    roots ??= parseYamlRoots(text).toReversed()
    // Of several documents, the last one with the setting counts.
    const node = roots.map((root) => findYamlNode(root, path)).find((candidate) => candidate !== null)
    if (!node) return null
    const isPlain = node.kind === 'scalar' && node.quote === '' && !node.isTagged
    // `body` is the offset of the value after its anchor. Only numbers and booleans resolve to a `value`.
    const spelling = isPlain ? text.slice(node.startAfterAnchorAndTag, node.end) : ''
    const resolved = resolveScalar(spelling)
    return 'value' in resolved && resolved.value === value ? spelling : null
  }
}
