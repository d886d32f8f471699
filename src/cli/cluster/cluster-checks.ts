import { type AnsweredCheck, defaultConfig } from '../../core/index.ts'
import type { HostFacts } from '../../core/cluster/host/index.ts'
import type { Io } from '../command.ts'
import { UsageError } from '../usage-error.ts'
import { checkValues } from '../lint/check-values.ts'
import { formatColumns } from '../safe-text.ts'
import { loadRelease } from '../input/load-release.ts'
import type { ConfigurationOptionValues } from '../options/common.ts'
import { printRemarksAndGetRelease } from '../input/print-remarks.ts'
import { buildConfigWithoutValues } from '../lint/config-without-values.ts'

// The part of `cluster -f VALUES` that checks whether the host cluster has what the values need, such as a
// storage class.

/**
 * Checks each requirement of a configuration against the facts about the host cluster. If its files cannot be
 * imported, it prints why and returns null.
 */
export async function checkHostRequirements(
  io: Io,
  facts: HostFacts,
  options: ConfigurationOptionValues,
): Promise<readonly AnsweredCheck[] | null> {
  const loadedRelease = await loadRelease(io, options, defaultConfig.release)
  const { inputFiles, importResult, chart } = loadedRelease
  const importedRelease = printRemarksAndGetRelease(io, inputFiles, importResult)
  if (!importedRelease) return null
  const verdict = checkValues(importResult, buildConfigWithoutValues(options, loadedRelease, facts), chart)
  if (!verdict.config) throw new UsageError('these values cannot be read')
  return verdict.hostCheckResults
}

/**
 * Formats the results as a table. A result that is not known gets the command with which the user can find
 * out.
 */
export function formatHostCheckResults(results: readonly AnsweredCheck[]): string {
  if (results.length === 0) return 'Checks: none\n'
  const indentCell = ''
  const rows = results.map(({ isMet, title, command }) => [
    indentCell,
    formatResult(isMet),
    title,
    isMet === null ? command : '',
  ])
  return `Checks\n${formatColumns(rows)}`
}

function formatResult(isMet: boolean | null): string {
  if (isMet === null) return 'not known'
  return isMet ? 'yes' : 'no'
}
