/**
 * A pure function that is not run again for the same arguments as last time. A text is often edited, searched and checked in turn.
 * @param count how many different calls are kept
 */
export function keepLast<Args extends readonly unknown[], Result>(
  compute: (...args: Args) => Result,
  count = 1,
): (...args: Args) => Result {
  let calls: readonly { readonly args: Args; readonly result: Result }[] = []
  return (...args) => {
    const call = calls.find((known) => isSame(known.args, args)) ?? { args, result: compute(...args) }
    if (call !== calls[0]) calls = [call, ...calls.filter((other) => other !== call)].slice(0, count)
    return call.result
  }
}

/** Lists are the same if their items are. */
const isSame = (a: unknown, b: unknown): boolean =>
  a === b ||
  (Array.isArray(a) && Array.isArray(b) && a.length === b.length && a.every((one, at) => isSame(one, b[at])))
