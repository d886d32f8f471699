import type { Config } from '../../../core/index.ts'
import { changeNewConfig, newConfig } from '../state/support.ts'

/** The values that a new visitor sees, and the chart version that they are for. */
export type FirstStart = Pick<Config, 'chart' | 'overrides' | 'text' | 'start'>

/** Element of the page into which the build writes these values, because the code that computes them loads later. */
export const firstStartId = 'first-start'

async function computeFirstStart(config: Config): Promise<FirstStart> {
  const { writeStartingPoint } = await import('../../../wizard/steps/start/write.ts')
  const choice = { presetId: 'ha', presetOptions: [] }
  const { text, values } = writeStartingPoint(choice, config)
  return { chart: config.chart, overrides: values, text, start: { ...choice, text, isGiven: true } }
}

/** Lets new visitors start with "Highly available": its file shows what the page is for, and its nodes can fail. */
export async function giveFirstStart(): Promise<void> {
  const written = globalThis.document?.getElementById(firstStartId)?.textContent
  const known = written ? (JSON.parse(written) as FirstStart) : null
  const isCurrent = known?.chart === newConfig.chart
  changeNewConfig({ ...newConfig, ...(isCurrent ? known : await computeFirstStart(newConfig)) })
}
