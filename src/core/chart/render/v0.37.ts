import { deriveOlderChart } from './context.ts'
import { chart as newerChart } from './templates/index.ts'

// The only known differences from chart 0.38 are in `facts/old-behaviours.ts`.
export const chart = deriveOlderChart(newerChart, {})
