import { apply } from '../apply.ts'
import type { Config, ConfigPatch } from '../config.ts'
import type { DerivedView } from '../derive-values.ts'
import type { Finding } from './engine/rule.ts'
import { PathSet } from '../text/values/path-set.ts'
import { isSameJson } from '../text/values/tree.ts'

// Applies the safe fixes of all findings in rounds. Each round tries one "step": one fix, or several of the
// same rule.

/** This is far more than any file needs. It also stops two fixes that undo each other. */
const maxRounds = 50

interface FixAllResult {
  readonly config: Config
  /** The findings that were fixed, in order. */
  readonly applied: readonly Finding[]
  /** The remaining findings. */
  readonly findings: readonly Finding[]
}

/**
 * Applies all safe fixes, as `lint --fix` does. It applies them one by one, because each may resolve other
 * findings or cause new ones. A fix is left to the user if it has no effect, causes a new error, or causes a
 * warning at its own setting.
 * @param deriveView computes the findings of a config; muted findings are not fixed
 * @param shouldFix limits the findings that are fixed; the others still count as consequences of a fix
 * @param applyFix applies a patch, along with any changes that follow from it
 */
export function applyAllSafeFixes(
  initialConfig: Config,
  deriveView: (config: Config) => Pick<DerivedView, 'findings'>,
  shouldFix: (finding: Finding) => boolean = () => true,
  applyFix: (config: Config, patch: ConfigPatch) => Config = apply,
): FixAllResult {
  let config = initialConfig
  let { findings } = deriveView(config)
  const applied: Finding[] = []
  const rejectedIds = new Set<string>()
  let lastFixedRule: string | null = null
  for (let round = 0; round < maxRounds; round++) {
    const step = planNextStep(config, findings.filter(shouldFix), rejectedIds, lastFixedRule)
    if (!step) break
    const [first, ...others] = step.findings
    const fixedConfig = applyFix(config, step.patch)
    lastFixedRule = null

    // Check the result.
    const editsOnlyValues = Object.keys(step.patch).every((key) => key === 'edits')
    const hasNoEffect = editsOnlyValues && isSameJson(fixedConfig.overrides, config.overrides)
    const newFindings = hasNoEffect ? findings : deriveView(fixedConfig).findings
    if (
      hasNoEffect ||
      hasNewError(findings, newFindings) ||
      hasNewWarning(step.findings, findings, newFindings)
    ) {
      // A single fix is never tried again. Of several, we do not know which is to blame. As `lastFixedRule`
      // is now null, the next round tries the first one alone.
      if (others.length === 0) rejectedIds.add(identifyFinding(first))
      continue
    }

    // Keep the result.
    lastFixedRule = first.rule
    applied.push(...step.findings)
    config = fixedConfig
    findings = newFindings
  }
  return { config, applied, findings }
}

const identifyFinding = ({ rule, paths }: Finding): string => JSON.stringify([rule, paths])

function countErrors(findings: readonly Finding[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>()
  for (const { rule, severity } of findings)
    if (severity === 'error') counts.set(rule, (counts.get(rule) ?? 0) + 1)
  return counts
}

/** Checks whether any rule has more errors than before; paths may have moved within their list. */
function hasNewError(before: readonly Finding[], after: readonly Finding[]): boolean {
  const countsBefore = countErrors(before)
  return [...countErrors(after)].some(([rule, count]) => count > (countsBefore.get(rule) ?? 0))
}

/**
 * Checks whether another rule now warns about a fixed setting. Fixed errors do not count, because an error
 * hides the warnings that were there before.
 */
function hasNewWarning(
  fixedFindings: readonly Finding[],
  before: readonly Finding[],
  after: readonly Finding[],
): boolean {
  const rulesBefore = new Set(before.map(({ rule }) => rule))
  // The first path of a finding is the setting that it is about.
  const fixedPaths = new PathSet(
    fixedFindings.flatMap(({ severity, paths }) => (severity === 'error' ? [] : paths.slice(0, 1))),
  )
  return after.some(
    ({ rule, severity, paths }) =>
      severity === 'warning' && !rulesBefore.has(rule) && paths.some((path) => fixedPaths.covers(path)),
  )
}

interface Step {
  readonly findings: readonly [Finding, ...Finding[]]
  readonly patch: ConfigPatch
}

/**
 * Chooses the next fix. If the previous fix was of the same rule and more findings of it remain, their fixes
 * are applied together, because a generated file can repeat a mistake hundreds of times.
 */
function planNextStep(
  config: Config,
  findings: readonly Finding[],
  rejectedIds: ReadonlySet<string>,
  lastFixedRule: string | null,
): Step | null {
  const fixableFindings = findings.filter(
    (finding) => finding.fix?.kind === 'safe' && !rejectedIds.has(identifyFinding(finding)),
  )
  // `apply` returns the same config if a patch changes nothing.
  const first = fixableFindings.find(({ fix }) => fix && apply(config, fix.patch) !== config)
  if (!first?.fix) return null
  const editedPaths = new PathSet()
  if (first.rule !== lastFixedRule || !canCombine(first.fix.patch, editedPaths))
    return { findings: [first], patch: first.fix.patch }

  const batch: [Finding, ...Finding[]] = [first]
  const edits = [...(first.fix.patch.edits ?? [])]
  for (const { path } of edits) editedPaths.add(path)
  for (const finding of fixableFindings) {
    const patch = finding.fix?.patch ?? {}
    if (finding === first || finding.rule !== first.rule || !canCombine(patch, editedPaths)) continue
    batch.push(finding)
    for (const edit of patch.edits ?? []) {
      edits.push(edit)
      editedPaths.add(edit.path)
    }
  }
  return { findings: batch, patch: { edits } }
}

/**
 * Checks whether a patch can be applied together with others: it only edits values, at other paths, and
 * removes no list item, which would shift indices.
 */
function canCombine({ edits = [], ...otherChanges }: ConfigPatch, editedPaths: PathSet): boolean {
  if (Object.keys(otherChanges).length > 0) return false
  return edits.every(({ op, path }) => {
    const removesListItem = op === 'unset' && /^\d+$/.test(path.at(-1) ?? '')
    return !removesListItem && !editedPaths.overlaps(path)
  })
}
