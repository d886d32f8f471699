import { type Config, type Finding, fixAll, listedFindings, type Patch, type View } from '../../core/index.ts'

interface SeveralFixes {
  readonly patch: Patch
  /** How many errors and warnings it removes, and how many there are. */
  readonly fixed: number
  readonly all: number
  /** The titles of the problems that the fixes remove, without duplicates. */
  readonly titles: readonly string[]
}

const problemsIn = (view: View): readonly Finding[] =>
  listedFindings(view).filter(({ severity }) => severity !== 'info')

const placeOf = ({ rule, paths }: Finding): string => JSON.stringify([rule, paths])

/** `fixAll` skips a fix that causes an error, so warnings are passed as errors too. */
const strict = (finding: Finding): Finding => ({ ...finding, severity: 'error' })

/** The safe fixes of the listed errors and warnings as one patch, without those that cause another one. Null if it removes fewer than two. */
export function fixSeveral(
  start: Config,
  view: View,
  viewAt: (config: Config) => View,
  applyFix?: (config: Config, patch: Patch) => Config,
): SeveralFixes | null {
  const problems = problemsIn(view)
  if (problems.length < 2) return null
  const listed = new Set(problems.map(placeOf))
  const { config, findings } = fixAll(
    start,
    (one) => ({
      findings: problemsIn(one === start ? view : viewAt(one)).map(strict),
    }),
    (finding) => listed.has(placeOf(finding)),
    applyFix,
  )
  const { overrides, release, cluster, text, start: origin, aside } = config
  const fixed = problems.length - findings.length
  if (fixed < 2) return null
  const left = new Set(findings.map(placeOf))
  const titles = new Set(problems.filter((one) => !left.has(placeOf(one))).map(({ title }) => title))
  return {
    patch: { overrides, release, cluster, text, start: origin, aside },
    fixed,
    all: problems.length,
    titles: [...titles],
  }
}
