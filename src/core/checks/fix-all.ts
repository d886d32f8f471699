import { applyPatch } from '../apply.ts'
import type { Config, ConfigPatch, Edit } from '../config.ts'
import type { DerivedView } from '../derive-values.ts'
import type { Finding } from './engine/rule.ts'
import { PathSet } from '../text/values/path-set.ts'
import { isSameJson } from '../text/values/tree.ts'

// Applies the safe fixes of all findings, as `lint --fix` does. It works in steps, and checks the config
// again after each, because a fix may resolve other findings or cause new ones. A step is one fix, or several
// of the same rule.

type DeriveFindings = (config: Config) => Pick<DerivedView, 'findings'>
type ApplyFix = (config: Config, patch: ConfigPatch) => Config

interface FixAllOptions {
  /** Limits the findings that are fixed. The others still count as consequences of a fix. */
  readonly shouldFix?: (finding: Finding) => boolean
  /** Applies a patch, along with any changes that follow from it. By default, only the patch is applied. */
  readonly applyFix?: ApplyFix | undefined
}

interface CheckedConfig {
  readonly config: Config
  /** The findings that this config has. */
  readonly findings: readonly Finding[]
}

interface FixAllResult extends CheckedConfig {
  /** The findings that were fixed, in order. */
  readonly applied: readonly Finding[]
}

interface FixStep {
  readonly findings: readonly [Finding, ...Finding[]]
  /** The fixes of all these findings. */
  readonly patch: ConfigPatch
}

/** This is far more than any file needs. It also stops two fixes that undo each other. */
const maxStepCount = 50

const listIndexPattern = /^\d+$/

/**
 * Applies all safe fixes. A fix is left to the user if it has no effect, causes a new error, or causes a
 * warning at its own setting.
 * @param deriveFindings computes the findings of a config, without those that the user has accepted
 */
export function applyAllSafeFixes(
  initialConfig: Config,
  deriveFindings: DeriveFindings,
  { shouldFix = () => true, applyFix = applyPatch }: FixAllOptions = {},
): FixAllResult {
  let current: CheckedConfig = { config: initialConfig, findings: deriveFindings(initialConfig).findings }
  const fixedFindings: Finding[] = []
  const abandonedFindingKeys = new Set<string>()
  const isStillFixable = (finding: Finding): boolean =>
    finding.fix?.kind === 'safe' && !abandonedFindingKeys.has(formatFindingKey(finding))
  // Once a fix of a rule has worked, the next step may apply the remaining fixes of that rule together.
  let batchableRuleId: string | null = null

  for (let stepCount = 0; stepCount < maxStepCount; stepCount++) {
    const fixableFindings = current.findings.filter(shouldFix).filter(isStillFixable)
    const step = planNextStep(current.config, fixableFindings, batchableRuleId)
    if (!step) break
    const [firstFinding] = step.findings
    const stepResult = tryStep(step, current, { deriveFindings, applyFix })
    if (stepResult) {
      current = stepResult
      fixedFindings.push(...step.findings)
      batchableRuleId = firstFinding.rule
    } else {
      // A single fix is never tried again. In a batch, we do not know which fix is to blame, so the next step
      // tries the first one alone.
      if (step.findings.length === 1) abandonedFindingKeys.add(formatFindingKey(firstFinding))
      batchableRuleId = null
    }
  }
  return { config: current.config, applied: fixedFindings, findings: current.findings }
}

function formatFindingKey({ rule, paths }: Finding): string {
  return JSON.stringify([rule, paths])
}

/**
 * Chooses the next fix. If it belongs to the batchable rule, more fixes of that rule are added, because a
 * generated file can repeat a mistake hundreds of times.
 */
function planNextStep(
  config: Config,
  fixableFindings: readonly Finding[],
  batchableRuleId: string | null,
): FixStep | null {
  // `applyPatch` returns the same object if a patch changes nothing.
  const changesConfig = ({ fix }: Finding): boolean =>
    fix !== undefined && applyPatch(config, fix.patch) !== config
  const nextFinding = fixableFindings.find(changesConfig)
  if (!nextFinding?.fix) return null
  const { patch } = nextFinding.fix
  const canBatch = nextFinding.rule === batchableRuleId && isBatchablePatch(patch)
  return canBatch ? planBatch(nextFinding, fixableFindings) : { findings: [nextFinding], patch }
}

/** Combines the fix of the first finding with those fixes of the same rule that edit other settings. */
function planBatch(firstFinding: Finding, fixableFindings: readonly Finding[]): FixStep {
  const batchFindings: [Finding, ...Finding[]] = [firstFinding]
  const batchEdits = [...(firstFinding.fix?.patch.edits ?? [])]
  const editedPaths = new PathSet(batchEdits.map(({ path }) => path))
  for (const finding of fixableFindings) {
    if (finding === firstFinding || finding.rule !== firstFinding.rule) continue
    const patch = finding.fix?.patch ?? {}
    const edits = patch.edits ?? []
    const conflictsWithBatch = edits.some(({ path }) => editedPaths.hasPathAncestorOrDescendant(path))
    if (conflictsWithBatch || !isBatchablePatch(patch)) continue
    batchFindings.push(finding)
    for (const edit of edits) {
      batchEdits.push(edit)
      editedPaths.add(edit.path)
    }
  }
  return { findings: batchFindings, patch: { edits: batchEdits } }
}

/**
 * A patch can be combined with others if it only edits values and removes no list item, which would shift the
 * later ones.
 */
function isBatchablePatch(patch: ConfigPatch): boolean {
  const edits = patch.edits ?? []
  return editsOnlyValues(patch) && !edits.some(removesListItem)
}

function editsOnlyValues(patch: ConfigPatch): boolean {
  return Object.keys(patch).every((key) => key === 'edits')
}

function removesListItem({ op, path }: Edit): boolean {
  return op === 'unset' && listIndexPattern.test(path.at(-1) ?? '')
}

/** Applies a step and checks the result. Returns null if the step has no effect or does harm. */
function tryStep(
  step: FixStep,
  before: CheckedConfig,
  { deriveFindings, applyFix }: { deriveFindings: DeriveFindings; applyFix: ApplyFix },
): CheckedConfig | null {
  const configAfter = applyFix(before.config, step.patch)
  // The patch itself changes something, but the changes that `applyFix` adds may undo that.
  const hasNoEffect =
    editsOnlyValues(step.patch) && isSameJson(configAfter.overrides, before.config.overrides)
  if (hasNoEffect) return null
  const findingsAfter = deriveFindings(configAfter).findings
  if (hasNewError(before.findings, findingsAfter)) return null
  if (hasNewWarningAtFixedSetting(step, before.findings, findingsAfter)) return null
  return { config: configAfter, findings: findingsAfter }
}

/**
 * Checks whether any rule has more errors than before. It compares counts and not paths, because the path of
 * an old error changes if its item moves in a list.
 */
function hasNewError(findingsBefore: readonly Finding[], findingsAfter: readonly Finding[]): boolean {
  const countsBefore = countErrorsByRule(findingsBefore)
  for (const [ruleId, countAfter] of countErrorsByRule(findingsAfter)) {
    if (countAfter > (countsBefore.get(ruleId) ?? 0)) return true
  }
  return false
}

function countErrorsByRule(findings: readonly Finding[]): ReadonlyMap<string, number> {
  const countsByRule = new Map<string, number>()
  for (const { rule, severity } of findings) {
    if (severity === 'error') countsByRule.set(rule, (countsByRule.get(rule) ?? 0) + 1)
  }
  return countsByRule
}

/**
 * Checks whether the step has caused a warning at a setting that it fixed, or at a setting below that one.
 * Only rules that had no finding at all before the step count.
 *
 * A setting whose error was fixed is skipped. The error has hidden the warnings at that setting, so they only
 * look new.
 */
function hasNewWarningAtFixedSetting(
  step: FixStep,
  findingsBefore: readonly Finding[],
  findingsAfter: readonly Finding[],
): boolean {
  const fixedPaths = new PathSet()
  for (const { severity, paths } of step.findings) {
    const [mainPath] = paths
    if (mainPath && severity !== 'error') fixedPaths.add(mainPath)
  }
  const ruleIdsBefore = new Set(findingsBefore.map(({ rule }) => rule))
  const newWarnings = findingsAfter.filter(
    ({ rule, severity }) => severity === 'warning' && !ruleIdsBefore.has(rule),
  )
  return newWarnings.some(({ paths }) => paths.some((path) => fixedPaths.hasPathOrAncestor(path)))
}
