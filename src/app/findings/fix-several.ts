import {
  type Finding,
  applyAllSafeFixes,
  listActionableFindings,
  type DerivedView,
} from '../../core/index.ts'
import type { ConfigPatch, Config } from '../../core/config.ts'

// Combines the safe fixes of several findings into one patch, for the button "Fix 3 of 5" on the Findings
// page.

interface SeveralFixes {
  readonly patch: ConfigPatch
  /** How many errors and warnings it removes, and how many there are. */
  readonly fixedCount: number
  readonly totalCount: number
  /** The titles of the problems that the fixes remove, without duplicates. */
  readonly titles: readonly string[]
}

const listProblems = (view: DerivedView): readonly Finding[] =>
  listActionableFindings(view).filter(({ severity }) => severity !== 'info')

const buildProblemKey = ({ rule, paths }: Finding): string => JSON.stringify([rule, paths])

/** `applyAllSafeFixes` skips a fix that causes an error, so warnings are passed as errors too. */
const toError = (finding: Finding): Finding => ({ ...finding, severity: 'error' })

/**
 * Leaves out any fix that causes another error or warning. Returns null if the patch would remove fewer than
 * two problems.
 */
export function combineSafeFixes(
  initialConfig: Config,
  view: DerivedView,
  deriveView: (config: Config) => DerivedView,
  applyFix?: (config: Config, patch: ConfigPatch) => Config,
): SeveralFixes | null {
  const problems = listProblems(view)
  if (problems.length < 2) return null
  const problemKeys = new Set(problems.map(buildProblemKey))
  const checkConfig = (candidate: Config) => ({
    findings: listProblems(candidate === initialConfig ? view : deriveView(candidate)).map(toError),
  })
  const isOriginalProblem = (finding: Finding): boolean => problemKeys.has(buildProblemKey(finding))
  const { config, findings } = applyAllSafeFixes(initialConfig, checkConfig, {
    shouldFix: isOriginalProblem,
    applyFix,
  })
  // The parts of the config that a fix can change. `aside` has the values of the user's earlier choices.
  const { overrides, release, cluster, text, start: startingPoint, aside } = config
  const fixedCount = problems.length - findings.length
  if (fixedCount < 2) return null
  const remainingKeys = new Set(findings.map(buildProblemKey))
  const titles = new Set(
    problems.filter((problem) => !remainingKeys.has(buildProblemKey(problem))).map(({ title }) => title),
  )
  return {
    patch: { overrides, release, cluster, text, start: startingPoint, aside },
    fixedCount,
    totalCount: problems.length,
    titles: [...titles],
  }
}
