import { defaultConfig } from '../../core/index.ts'
import { explainTopic } from '../operations/explain.ts'
import { chartsOption } from '../options/common.ts'
import { defineCommand } from '../options/define-command.ts'
import type { OptionTable } from '../options/table.ts'

const usage = `Explains a rule or a setting, or finds the settings that answer a question.

Usage: vcluster-wizard explain RULE | PATH | WORDS... [options]`

const details = `Examples:
  vcluster-wizard explain etcd-replicas-even
  vcluster-wizard explain sync.toHost.ingresses
  vcluster-wizard explain why does kubectl top not work

A single word with hyphens is the ID of a rule. The command "rules" lists the IDs.

Exit codes: 0 success, 2 usage error, unknown rule or setting, or no result.`

const defaultChartMinor = defaultConfig.chart

const options = {
  chart: {
    type: 'string',
    argument: 'VERSION',
    help: 'chart version of the settings',
    default: defaultChartMinor,
  },
  charts: chartsOption,
} as const satisfies OptionTable

/** `vcluster-wizard explain`. */
export const explainCommand = defineCommand({
  usage,
  options,
  details,
  allowPositionals: true,
  run: async ({ chart: chartVersion }, io, words) => {
    await io.out(await explainTopic(words, chartVersion))
    return 0
  },
})
