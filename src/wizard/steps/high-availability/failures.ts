import { installationOf, worstCaseOf } from '../../../core/cluster/failures/index.ts'
import type { Outcome } from '../../form/step.ts'

/** How many failed nodes the API survives in the worst placement, if there are enough nodes. Null if nothing is rendered. */
export function toleratedFailures({ config, view }: Outcome): number | null {
  const cluster = { ...config.cluster, nodes: null, zones: null }
  const installation = installationOf({ chart: config.chart, cluster }, view)
  return installation && worstCaseOf(installation).failures
}
