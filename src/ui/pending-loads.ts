import { useDeferredValue, useLayoutEffect } from 'react'

/** Loads that will change the output, such as the chart of a version that the form already shows. */
const pending = new Set<Promise<unknown>>()

/** Makes Copy, Download and Share wait for a load. The caller reports its failure. */
export function trackLoad<Result>(load: Promise<Result>): Promise<Result> {
  pending.add(load)
  return load.finally(() => pending.delete(load))
}

export const isLoading = (): boolean => pending.size > 0

/** Resolves once nothing is loading. Rejects if a load fails, because the output then lacks an answer. */
export async function whenLoaded(): Promise<void> {
  while (isLoading()) {
    await Promise.all(pending)
    // By the next task, the result is rendered, or has started another load.
    await new Promise((resolve) => setTimeout(resolve, 0))
  }
}

/** Like `useDeferredValue`, for text that can be copied: it counts as loading until the latest value is rendered. */
export function useDeferredOutput<Value>(value: Value): Value {
  const deferred = useDeferredValue(value)
  const isBehind = deferred !== value
  useLayoutEffect(() => {
    let finish: (() => void) | undefined
    if (isBehind) void trackLoad(new Promise<void>((resolve) => (finish = resolve)))
    return finish
  }, [isBehind])
  return deferred
}
