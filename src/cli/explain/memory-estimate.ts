import {
  type MemoryEstimate,
  type Path,
  type Store,
  estimateMemory,
  formatPodCount,
  isPathPrefix,
} from '../../core/index.ts'
import { recommendMemory, sizes } from '../../wizard/steps/high-availability/memory-sizes.ts'

/** Returns the rows of a table with the estimate for each size, or none if the path is not about memory. */
export function listMemoryEstimateRows(path: Path): readonly (readonly string[])[] {
  if (!path.includes('resources')) return []
  const findEstimate = (store: Store): MemoryEstimate | undefined =>
    estimateMemory({ values: {}, topology: { store, hasEtcdStatefulSet: store === 'deployed-etcd' } }).find(
      ({ requestPath, limitPath }) => isPathPrefix(path, requestPath) || isPathPrefix(path, limitPath),
    )
  const estimate = findEstimate('deployed-etcd')
  if (!estimate) return []
  const withStore = findEstimate('sqlite')
  return [
    ['pods up to', 'request, limit', withStore ? 'with SQLite or embedded etcd' : ''],
    ...sizes.map((size) => [
      formatPodCount(size),
      formatAmounts(estimate, size),
      withStore ? formatAmounts(withStore, size) : '',
    ]),
  ]
}

function formatAmounts(estimate: MemoryEstimate, size: number): string {
  const { request, limit } = recommendMemory(estimate, size)
  return `${request}, ${limit}`
}
