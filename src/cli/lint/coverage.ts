import type { Team } from '../../core/checks/team/index.ts'
import type { Finding } from '../../core/index.ts'
import { countAccounts, type Fault, type FileAccount } from '../../repositories/index.ts'
import { fileRules, ruleFields } from '../documented-rules.ts'
import { withTeamRules } from '../team-file.ts'
import { locate, type LocatedFinding } from './locate.ts'

/** What became of the files in folders. */
export interface Coverage {
  readonly accounts: readonly FileAccount[]
  /** What is not checked, and can hide or change a virtual cluster. */
  readonly gaps: readonly (Fault & { readonly team?: Team | null })[]
  /** The number of parts that are not evaluated, and have nothing to do with vCluster. */
  readonly otherGaps: number
  /** No virtual cluster was checked in the whole run. */
  readonly isEmpty?: boolean
}

/** A finding for each gap, so that every format names it. It is an error if a file is broken or missing, or if nothing was checked. */
export function gapFindings(coverage: Coverage | null): readonly LocatedFinding[] {
  const rule = fileRules.unchecked
  return (coverage?.gaps ?? []).flatMap(({ file, line, column, message, mayBeCorrect, team = null }) => {
    const severity = mayBeCorrect && !coverage?.isEmpty ? 'warning' : rule.severity
    const finding: Finding = { ...ruleFields(rule), severity, paths: [], message, place: { line, column } }
    return locate(file.name, withTeamRules([finding], team), () => null)
  })
}

/** The number of files in each state. */
export function describeCoverage({ accounts, otherGaps }: Coverage): string {
  const { cluster, alone, unchecked, uninstalled } = countAccounts(accounts)
  const rest = uninstalled > 0 ? `; checked, but not installed: ${uninstalled}` : ''
  const others = otherGaps > 0 ? `parts without vCluster that are not evaluated: ${otherGaps}\n` : ''
  return `${others}files about vCluster: ${cluster} checked as part of a virtual cluster, ${alone} checked alone, ${unchecked} not checked${rest}\n`
}
