import type { Path } from '../../core/index.ts'

/** Matches the index of a list item, such as `0`. */
const listIndexPattern = /^\d+$/

/** Matches a key that needs no quotes, such as `ephemeral-storage`. */
const plainKeyPattern = /^[\w-]+$/

/** Two special keys are wildcards: one stands for any key of a map, and the other for any item of a list. */
const anyMapKey = '*'
const anyListItem = '[]'

/**
 * Converts a path to text that `parseValuesPath` can parse: `plugins["a.b"].image` or `taints[0].key`, and
 * with wildcards `plugins.*.image` or `taints[].key`. Unlike `formatPath` of the core, it never shortens the
 * path.
 */
export function formatFullPath(path: Path): string {
  let text = ''
  for (const key of path) {
    text = appendKey(text, key)
  }
  return text
}

function appendKey(pathText: string, key: string): string {
  if (key === anyListItem) return `${pathText}[]`
  if (listIndexPattern.test(key)) return `${pathText}[${key}]`
  const needsQuotes = key !== anyMapKey && !plainKeyPattern.test(key)
  if (needsQuotes) return `${pathText}[${JSON.stringify(key)}]`
  return pathText === '' ? key : `${pathText}.${key}`
}
