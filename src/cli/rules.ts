import { documentedRules } from './documented-rules.ts'
import { formatColumns } from './safe-text.ts'
import { type RuleSummary, summariseRule } from './summarise-rule.ts'
import { defineOutputOption, describeUnknownFormat } from './options/common.ts'
import { defineCommand } from './options/define-command.ts'

const usage = `Lists all lint rules: ID, severity, chart versions, kind of fix, title.

Usage: vcluster-wizard rules [options]`

const details = `lint --fix applies safe fixes, which lose nothing. "confirm" fixes change the architecture or remove something.

Exit codes: 0 success, 2 usage error.`

/** `vcluster-wizard rules`. */
export const rulesCommand = defineCommand({
  usage,
  options: {
    output: { ...defineOutputOption(['text', 'json']), describeInvalidValue: describeUnknownFormat },
  },
  details,
  run: async ({ output }, io) => {
    const summaries = await Promise.all(documentedRules.map(summariseRule))
    await io.out(
      output === 'json'
        ? `${JSON.stringify(summaries.map(toRuleJson), null, 2)}\n`
        : formatRuleTable(summaries),
    )
    return 0
  },
})

const toRuleJson = ({ id, severities, versions, title, fixes }: RuleSummary): object => ({
  id,
  severity: severities,
  versions,
  title,
  fix: fixes,
})

const formatRuleTable = (summaries: readonly RuleSummary[]): string =>
  formatColumns(
    summaries.map(({ id, severities, versions, title, fixes }) => [
      id,
      severities.join('/'),
      versions,
      fixes.join('/') || '-',
      title,
    ]),
  )
