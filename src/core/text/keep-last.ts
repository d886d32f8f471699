/** A pure function that is not run again for the same arguments as last time. A text is often edited, searched and checked in turn. */
export function keepLast<Args extends readonly unknown[], Result>(
  compute: (...args: Args) => Result,
): (...args: Args) => Result {
  let last: { readonly args: Args; readonly result: Result } | null = null
  return (...args) => {
    if (!last || !isSame(last.args, args)) last = { args, result: compute(...args) }
    return last.result
  }
}

/** Lists are the same if their items are. */
const isSame = (a: unknown, b: unknown): boolean =>
  a === b ||
  (Array.isArray(a) && Array.isArray(b) && a.length === b.length && a.every((one, at) => isSame(one, b[at])))
