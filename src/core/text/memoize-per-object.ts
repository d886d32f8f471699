/**
 * Wraps a function so that it runs once for each object, and caches the result as long as the object lives.
 * Further arguments are not part of the cache key, so they must follow from the first.
 */
export function memoizePerObject<Key extends object, Rest extends readonly unknown[], Result>(
  compute: (key: Key, ...rest: Rest) => Result,
): (key: Key, ...rest: Rest) => Result {
  const results = new WeakMap<Key, Result>()
  return (key, ...rest) => {
    if (!results.has(key)) results.set(key, compute(key, ...rest))
    return results.get(key) as Result
  }
}
