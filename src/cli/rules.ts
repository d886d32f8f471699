import { parseArgs } from 'node:util'
import type { CliCommand } from './command.ts'
import { documentedRules } from './documented-rules.ts'
import { columns } from './print.ts'
import { type RuleSummary, summariseRule } from './summarise-rule.ts'
import { UsageError } from './usage-error.ts'

const help = `Lists all lint rules: ID, severity, chart versions, kind of fix, title.

Usage: vcluster-wizard rules [options]

  -o, --output FORMAT  text or json (text)

lint --fix applies safe fixes, which lose nothing. "confirm" fixes change the architecture or remove something.

Exit codes: 0 success, 2 usage error.
`

const options = { output: { type: 'string', short: 'o', default: 'text' } } as const

/** `vcluster-wizard rules`. */
export const rulesCommand: CliCommand = {
  help,
  run: async (args, io) => {
    const { output } = parseArgs({ args: [...args], options, strict: true }).values
    if (output !== 'text' && output !== 'json') throw new UsageError(`unknown output format "${output}"`)
    const list = await Promise.all(documentedRules.map(summariseRule))
    await io.out(output === 'json' ? `${JSON.stringify(list.map(asJson), null, 2)}\n` : table(list))
    return 0
  },
}

const asJson = ({ id, severities, versions, title, fixes }: RuleSummary): object => ({
  id,
  severity: severities,
  versions,
  title,
  fix: fixes,
})

const table = (list: readonly RuleSummary[]): string =>
  columns(
    list.map(({ id, severities, versions, title, fixes }) => [
      id,
      severities.join('/'),
      versions,
      fixes.join('/') || '-',
      title,
    ]),
  )
