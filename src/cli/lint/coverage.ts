import type { Team } from '../../core/checks/team/index.ts'
import type { Finding } from '../../core/index.ts'
import { countFileOutcomes, type ImportProblem, type FileOutcome } from '../../repositories/index.ts'
import { fileRules, getRuleFields } from '../documented-rules.ts'
import { applyTeamRules } from '../team-file.ts'
import { locateFindings, type LocatedFinding } from './locate.ts'

// When `lint` checks a folder, it also says what it could not check. A gap is a part of the repository that
// cannot be read or evaluated, such as a remote Kustomize base.

/** How much of the folders was checked. */
export interface Coverage {
  /** One entry for each file about vCluster, which says whether and how it was checked. */
  readonly fileOutcomes: readonly FileOutcome[]
  /**
   * The gaps that could hide or change a virtual cluster, each with the team's rules that apply to its file.
   */
  readonly gaps: readonly (ImportProblem & { readonly team?: Team | null })[]
  /** The number of gaps that have nothing to do with vCluster. */
  readonly otherGaps: number
  /** No virtual cluster was checked in the whole run. */
  readonly isEmpty?: boolean
}

/**
 * Returns a finding for each gap, so that every output format names it. It is an error if a file is broken or
 * missing, or if nothing was checked, and otherwise a warning.
 */
export function reportGaps(coverage: Coverage | null): readonly LocatedFinding[] {
  const rule = fileRules.unchecked
  return (coverage?.gaps ?? []).flatMap(({ file, line, column, message, isPossiblyValid, team = null }) => {
    // `mayBeCorrect` marks a part that is not broken, but that we cannot evaluate.
    const severity = isPossiblyValid && !coverage?.isEmpty ? 'warning' : rule.severity
    const finding: Finding = {
      ...getRuleFields(rule),
      severity,
      paths: [],
      message,
      filePosition: { line, column },
    }
    return locateFindings(file.name, applyTeamRules([finding], team), () => null)
  })
}

/** Says how many files were checked, and how many were not. */
export function describeCoverage({ fileOutcomes, otherGaps }: Coverage): string {
  const { cluster, alone, unchecked, uninstalled } = countFileOutcomes(fileOutcomes)
  const uninstalledNote =
    uninstalled > 0 ? `; checked, but we did not find what installs them: ${uninstalled}` : ''
  const others = otherGaps > 0 ? `parts without vCluster that are not evaluated: ${otherGaps}\n` : ''
  return `${others}files about vCluster: ${cluster} checked as part of a virtual cluster, ${alone} checked alone, ${unchecked} not checked${uninstalledNote}\n`
}
