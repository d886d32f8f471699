import type { SummaryRow } from './row.ts'
import type { ConfigSummary } from './summarise.ts'

/** A row whose title is its ID. */
export const rowOf = (id: string, words: string, rest: Partial<SummaryRow> = {}): SummaryRow => ({
  id,
  title: id,
  stepId: 'distro',
  valueText: words,
  ...rest,
})

export const summaryWith = (parts: Partial<ConfigSummary>): ConfigSummary => ({
  title: 'shop',
  clusterCount: 1,
  names: [],
  answers: [],
  unexplainedSettings: [],
  values: {},
  defaults: {},
  ...parts,
})
