import { deriveOlderChart } from './context.ts'
import { chart as newerChart } from './templates/index.ts'

// The Helm templates of vCluster chart 0.37 are the same as those of chart 0.38, so the list of differences
// is empty.
export const chart = deriveOlderChart(newerChart, {})
