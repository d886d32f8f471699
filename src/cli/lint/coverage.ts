import type { TeamConfig } from '../../core/checks/team/index.ts'
import type { Finding } from '../../core/index.ts'
import { countFileOutcomes, type ImportProblem, type FileOutcome } from '../../repositories/index.ts'
import { fileRules, getRuleFields } from '../explain/documented-rules.ts'
import { applyTeamPolicyToFindings } from '../input/team-file.ts'
import { locateFindings, type LocatedFinding } from './locate.ts'

// When `lint` checks a folder, it also says what it could not check. A gap is a part of the repository that
// cannot be read or evaluated, such as a remote Kustomize base.

/** A gap, with the team's rules that apply to its file. */
type Gap = ImportProblem & { readonly team?: TeamConfig | null }

/** How much of the folders was checked. */
export interface Coverage {
  /** One entry for each file about vCluster, which says whether and how it was checked. */
  readonly fileOutcomes: readonly FileOutcome[]
  /** The gaps that could hide or change a virtual cluster. */
  readonly gaps: readonly Gap[]
  /** The number of gaps that have nothing to do with vCluster. */
  readonly unrelatedGapCount: number
  /** Whether the whole run found no virtual cluster to check. */
  readonly hasCheckedNoCluster?: boolean
}

/** Returns a finding for each gap, so that every output format names it. */
export function listGapFindings(coverage: Coverage | null): readonly LocatedFinding[] {
  if (!coverage) return []
  return coverage.gaps.flatMap((gap) => {
    const findings = applyTeamPolicyToFindings([createGapFinding(gap, coverage)], gap.team ?? null)
    // The finding has its own line and column, so there is no value to look up in the file.
    return locateFindings(gap.file.name, findings, () => null)
  })
}

/**
 * Creates the finding for a gap. It is a warning if the part is possibly valid, and we are merely unable to
 * evaluate it. It is an error if a file is broken or missing, or if no virtual cluster was checked.
 */
function createGapFinding({ line, column, message, isPossiblyValid }: Gap, coverage: Coverage): Finding {
  const rule = fileRules.uncheckedPart
  const isTolerable = isPossiblyValid && !coverage.hasCheckedNoCluster
  return {
    ...getRuleFields(rule),
    severity: isTolerable ? 'warning' : rule.severity,
    paths: [],
    message,
    filePosition: { line, column },
  }
}

/** Says how many files were checked, and how many were not. */
export function describeCoverage(coverage: Coverage): string {
  const fileCounts = countFileOutcomes(coverage.fileOutcomes)
  const withoutInstallerSuffix =
    fileCounts.withoutInstaller > 0
      ? `; checked, but we did not find what installs them: ${fileCounts.withoutInstaller}`
      : ''
  const unrelatedGapsLine =
    coverage.unrelatedGapCount > 0
      ? `parts without vCluster that are not evaluated: ${coverage.unrelatedGapCount}\n`
      : ''
  const countsText = [
    `${fileCounts.cluster} checked as part of a virtual cluster`,
    `${fileCounts.alone} checked alone`,
    `${fileCounts.unchecked} not checked`,
  ].join(', ')
  return `${unrelatedGapsLine}files about vCluster: ${countsText}${withoutInstallerSuffix}\n`
}
