import type { CliCommand, ExitCode, Io } from '../command.ts'
import { runWithCharts } from './charts-scope.ts'
import { formatOptionsHelp } from './help.ts'
import { parseOptions } from './parse.ts'
import type { OptionTable, OptionValues } from './table.ts'

interface CommandDefinition<Table extends OptionTable> extends Pick<CliCommand, 'argumentChoices'> {
  /** The help before the options: what the command does, and how it is called. */
  readonly usage: string
  readonly options: Table
  /** The help after the options. */
  readonly details: string
  readonly allowPositionals?: true
  /** @throws UsageError */
  run(optionValues: OptionValues<Table>, io: Io, positionals: readonly string[]): Promise<ExitCode>
}

/** Creates a command whose parsing, help and completion all come from its table of options. */
export const defineCommand = <Table extends OptionTable>(
  definition: CommandDefinition<Table>,
): CliCommand => ({
  options: definition.options,
  argumentChoices: definition.argumentChoices,
  get help() {
    const parts = [definition.usage, formatOptionsHelp(definition.options), definition.details]
    return `${parts.filter((part) => part !== '').join('\n\n')}\n`
  },
  run: async (args, io) => {
    const { options: optionTable, allowPositionals = false } = definition
    const { options: optionValues, positionals } = parseOptions(optionTable, args, { allowPositionals })
    const { charts } = optionValues as { readonly charts?: string }
    return runWithCharts(charts, () => definition.run(optionValues, io, positionals))
  },
})
