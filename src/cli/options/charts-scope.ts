import { AsyncLocalStorage } from 'node:async_hooks'
import { type ChartSource, provideChartSource } from '../../core/chart/releases/chart-source.ts'

// Library calls may run at the same time, so the folder of `--charts` belongs to a call, not to the process.

const scope = new AsyncLocalStorage<ChartSource & { readonly folder: string }>()

/**
 * Runs an operation in which chart versions also resolve to the packages in a folder.
 * @throws UsageError if the folder cannot be read
 */
export async function runWithCharts<Result>(
  folder: string | undefined,
  operation: () => Promise<Result>,
): Promise<Result> {
  if (folder === undefined) return operation()
  const { readChartFolder } = await import('../system/chart-folder.ts')
  provideChartSource(() => scope.getStore())
  return scope.run({ ...readChartFolder(folder), folder }, operation)
}

export const getChartsFolder = (): string | undefined => scope.getStore()?.folder
