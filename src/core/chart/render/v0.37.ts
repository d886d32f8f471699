import { deriveOlderChart } from './context.ts'
import { chart as newerChart } from './templates/index.ts'

// The only known difference from chart 0.38 is `one-host-dns-label` in `facts/old-behaviours.ts`.
export const chart = deriveOlderChart(newerChart, {})
