import { parseArgs } from 'node:util'
import { minors } from '../../core/index.ts'
import { plainVersion, tellOtherPatch, type Io, unknownChart } from '../command.ts'
import { UsageError } from '../usage-error.ts'
import { setOptions } from '../set-values.ts'
import { clusterOptions } from '../host-files.ts'
import { teamOptions } from '../team-file.ts'

export const planFormats = ['text', 'markdown', 'json'] as const

export const planOptions = {
  from: { type: 'string', multiple: true },
  to: { type: 'string', multiple: true },
  ...setOptions,
  'from-chart': { type: 'string' },
  chart: { type: 'string' },
  created: { type: 'string' },
  'kube-version': { type: 'string' },
  values: { type: 'string' },
  'only-values': { type: 'string' },
  name: { type: 'string' },
  namespace: { type: 'string' },
  installer: { type: 'string' },
  ...clusterOptions,
  ...teamOptions,
  output: { type: 'string', short: 'o', default: 'text' },
  batch: { type: 'boolean', default: false },
} as const

export type PlanOptions = ReturnType<typeof parseArgs<{ options: typeof planOptions }>>['values']

/** Accepts chart versions as `helm list` prints them. */
export async function withPlainCharts(io: Io, given: PlanOptions): Promise<PlanOptions> {
  const plain = { ...given }
  for (const option of ['from-chart', 'chart', 'created', 'values', 'only-values'] as const) {
    const text = given[option]
    if (text !== undefined) plain[option] = plainVersion(text)
  }
  await tellOtherPatch(io, plain['from-chart'])
  await tellOtherPatch(io, plain.chart)
  return plain
}

export function planFormatOf({ output }: PlanOptions): (typeof planFormats)[number] {
  const format = planFormats.find((one) => one === output)
  if (!format) throw new UsageError(`unknown output format "${output}"`)
  return format
}

export function checkChartOption(chart: string | undefined): void {
  if (chart !== undefined && !minors.includes(chart.replace(/^v?(\d+\.\d+)(?:\.\d+.*)?$/, '$1')))
    throw new UsageError(unknownChart(chart))
}
