import { useDeferredValue, useLayoutEffect } from 'react'

// Keeps track of data that is still loading, so that the user never copies or downloads an outdated output.

/** Loads that will change the output, such as the chart of a version that the form already shows. */
const pendingLoads = new Set<Promise<unknown>>()

/** Makes Copy, Download and Share wait for a load. The caller reports its failure. */
export function holdExportsDuringLoad<Result>(load: Promise<Result>): Promise<Result> {
  pendingLoads.add(load)
  return load.finally(() => pendingLoads.delete(load))
}

export const isLoading = (): boolean => pendingLoads.size > 0

/**
 * Resolves once nothing is loading. Rejects if a load fails, because the output would then lack the change
 * that needed the load.
 */
export async function waitForPendingLoads(): Promise<void> {
  while (isLoading()) {
    await Promise.all(pendingLoads)
    // Wait for the next task of the event loop. By then, the result is rendered or has started another load.
    await new Promise((resolve) => setTimeout(resolve, 0))
  }
}

/**
 * Like `useDeferredValue`, for text that can be copied: it counts as loading until the latest value is
 * rendered.
 */
export function useDeferredOutput<Value>(value: Value): Value {
  const deferredValue = useDeferredValue(value)
  const isOutdated = deferredValue !== value
  useLayoutEffect(() => {
    // The function that ends the load is the effect's clean-up, so React calls it when `isOutdated` changes.
    return isOutdated ? startManualLoad() : undefined
  }, [isOutdated])
  return deferredValue
}

/** Starts a load that lasts until the returned function is called. */
function startManualLoad(): () => void {
  let resolveLoad: (() => void) | undefined
  const load = new Promise<void>((resolve) => {
    resolveLoad = resolve
  })
  void holdExportsDuringLoad(load)
  return () => resolveLoad?.()
}
