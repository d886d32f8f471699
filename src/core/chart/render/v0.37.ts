import { deriveOlderChart } from './context.ts'
import { chart as newer } from './templates/index.ts'

// The templates of vCluster chart 0.37, written as their differences from the next minor version (`newer`).

/** Chart 0.37, as changes to 0.38. */
export const chart = deriveOlderChart(newer, {})
