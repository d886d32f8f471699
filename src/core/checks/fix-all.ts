import { applyPatch } from '../apply.ts'
import type { Config, ConfigPatch, Edit } from '../config.ts'
import type { DerivedView } from '../derive-values.ts'
import type { Finding } from './engine/rule.ts'
import { PathSet } from '../text/values/path-set.ts'
import { isSameJson } from '../text/values/tree.ts'

// Applies the safe fixes of all findings, as `lint --fix` does. It works in steps. The config is checked
// again after each step, because a fix may resolve other findings or cause new ones.
//
// A step is either a single fix, or a batch of fixes of the same rule. Batches exist because a generated file
// can repeat a mistake hundreds of times.
// - The first fix of a rule is tried as a single fix.
// - If that fix works, the next step tries the remaining fixes of the rule as a batch.
// - If a batch fails, we do not know which fix is to blame. So the next step is a single fix again.
// - If a single fix fails, its finding is left to the user.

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
  const failedFindingKeys = new Set<string>()
  const isStillFixable = (finding: Finding): boolean =>
    finding.fix?.kind === 'safe' && !failedFindingKeys.has(formatFindingKey(finding))
  /** The rule whose findings the previous step has fixed. Null at the start, and after a failed step. */
  let justFixedRuleId: string | null = null

  for (let stepCount = 0; stepCount < maxStepCount; stepCount++) {
    const fixableFindings = current.findings.filter(shouldFix).filter(isStillFixable)
    const singleFix = planSingleFix(current.config, fixableFindings)
    if (!singleFix) break
    const [finding] = singleFix.findings
    const canBatch: boolean = finding.rule === justFixedRuleId && isBatchablePatch(singleFix.patch)
    const step = canBatch ? planBatch(finding, fixableFindings) : singleFix

    const stepResult = tryStep(step, current, { deriveFindings, applyFix })
    justFixedRuleId = stepResult ? finding.rule : null
    if (stepResult) {
      current = stepResult
      fixedFindings.push(...step.findings)
    } else if (step.findings.length === 1) {
      failedFindingKeys.add(formatFindingKey(finding))
    }
  }
  return { config: current.config, applied: fixedFindings, findings: current.findings }
}

function formatFindingKey({ rule, paths }: Finding): string {
  return JSON.stringify([rule, paths])
}

/** Returns a step with the first fix that changes the config, or null if there is no such fix. */
function planSingleFix(config: Config, fixableFindings: readonly Finding[]): FixStep | null {
  for (const finding of fixableFindings) {
    if (!finding.fix) continue
    const { patch } = finding.fix
    // `applyPatch` returns the same object if a patch changes nothing.
    const changesConfig = applyPatch(config, patch) !== config
    if (changesConfig) return { findings: [finding], patch }
  }
  return null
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
 * A patch can be combined with others if it only edits values and removes no list item. Removing an item
 * would shift the later items, to which the other patches may refer.
 */
function isBatchablePatch(patch: ConfigPatch): boolean {
  const edits = patch.edits ?? []
  return editsOnlyValues(patch) && !edits.some(removesListItem)
}

function editsOnlyValues(patch: ConfigPatch): boolean {
  return Object.keys(patch).every((key) => key === 'edits')
}

const listIndexPattern = /^\d+$/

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
  // An error hides the warnings at its setting. So a warning that appears once the error is fixed is not the
  // fault of the fix. Only the fix of a warning or note can be blamed for a new warning.
  const fixedWarningsAndNotes = step.findings.filter(({ severity }) => severity !== 'error')
  const newWarnings = listNewWarnings(before.findings, findingsAfter)
  if (hasWarningAtFixedSetting(newWarnings, fixedWarningsAndNotes)) return null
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

/** Lists the warnings of the rules that had no finding at all before. */
function listNewWarnings(
  findingsBefore: readonly Finding[],
  findingsAfter: readonly Finding[],
): readonly Finding[] {
  const ruleIdsBefore = new Set(findingsBefore.map(({ rule }) => rule))
  return findingsAfter.filter(({ rule, severity }) => severity === 'warning' && !ruleIdsBefore.has(rule))
}

/** Checks whether any warning is at the setting of a fixed finding, or below that setting. */
function hasWarningAtFixedSetting(warnings: readonly Finding[], fixedFindings: readonly Finding[]): boolean {
  const fixedPaths = new PathSet()
  for (const { paths } of fixedFindings) {
    // The first path of a finding is the setting that the finding is about.
    const [mainPath] = paths
    if (mainPath) fixedPaths.add(mainPath)
  }
  return warnings.some(({ paths }) => paths.some((path) => fixedPaths.hasPathOrAncestor(path)))
}
