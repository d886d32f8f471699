interface CachedCall<Args, Result> {
  readonly args: Args
  readonly result: Result
}

/**
 * Wraps a pure function so that it reuses the results of its last `cacheSize` different calls; by default,
 * only the last one. For example, a text that is edited, searched and checked in turn need only be parsed
 * once.
 */
export function memoizeRecent<Args extends readonly unknown[], Result>(
  compute: (...args: Args) => Result,
  cacheSize = 1,
): (...args: Args) => Result {
  let callsNewestFirst: readonly CachedCall<Args, Result>[] = []
  return (...args) => {
    const cachedCall = callsNewestFirst.find((earlierCall) => isIdenticalOrEqualList(earlierCall.args, args))
    const call = cachedCall ?? { args, result: compute(...args) }
    if (call !== callsNewestFirst[0]) {
      // The call moves to the front, and the oldest one drops out of a full cache.
      const otherCalls = callsNewestFirst.filter((otherCall) => otherCall !== call)
      callsNewestFirst = [call, ...otherCalls].slice(0, cacheSize)
    }
    return call.result
  }
}

/** Compares lists by their items, and everything else by identity. */
function isIdenticalOrEqualList(left: unknown, right: unknown): boolean {
  if (left === right) return true
  if (!Array.isArray(left) || !Array.isArray(right)) return false
  return (
    left.length === right.length && left.every((item, index) => isIdenticalOrEqualList(item, right[index]))
  )
}
