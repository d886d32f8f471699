import { type AnsweredCheck, defaultConfig } from '../../core/index.ts'
import type { HostFacts } from '../../core/cluster/host/index.ts'
import type { Io } from '../command.ts'
import { UsageError } from '../usage-error.ts'
import { checkValues, readReleaseContext } from '../lint/check-values.ts'
import { formatColumns } from '../safe-text.ts'
import { loadRelease } from '../load-release.ts'
import type { ConfigurationOptions } from '../options/common.ts'
import { reportAndUnwrapImport } from '../print-remarks.ts'

/**
 * Checks what a configuration needs from the host cluster against the facts about it. Returns null if the
 * files cannot be imported.
 */
export async function checkHost(
  io: Io,
  facts: HostFacts,
  options: ConfigurationOptions,
): Promise<readonly AnsweredCheck[] | null> {
  const loaded = await loadRelease(io, options, defaultConfig.release)
  if (!reportAndUnwrapImport(io, loaded.inputFiles, loaded.importResult)) return null
  const { answers, config } = checkValues(
    loaded.importResult,
    readReleaseContext(options, loaded, facts),
    loaded.chart,
  )
  if (!config) throw new UsageError('these values cannot be read')
  return answers
}

function formatResult(isMet: boolean | null): string {
  if (isMet === null) return 'not known'
  return isMet ? 'yes' : 'no'
}

/**
 * Formats the results of the checks as a table. A check whose result is not known gets the command that
 * answers it.
 */
export function describeAnswers(answers: readonly AnsweredCheck[]): string {
  if (answers.length === 0) return 'Checks: none\n'
  const rows = answers.map(({ isMet, title, command }) => [
    '',
    formatResult(isMet),
    title,
    isMet === null ? command : '',
  ])
  return `Checks\n${formatColumns(rows)}`
}
