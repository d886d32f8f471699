/** Computes a result once for each object, and keeps it as long as the object lives. Further arguments must follow from the first. */
export function onceFor<Key extends object, Rest extends readonly unknown[], Result>(
  compute: (key: Key, ...rest: Rest) => Result,
): (key: Key, ...rest: Rest) => Result {
  const results = new WeakMap<Key, Result>()
  return (key, ...rest) => {
    if (!results.has(key)) results.set(key, compute(key, ...rest))
    return results.get(key) as Result
  }
}
