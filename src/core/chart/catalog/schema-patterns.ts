import { GoRegex } from '../../text/go/regex/regex.ts'
import { HelmError } from '../../text/go/helm-error.ts'
import { defaultRenderLimits, WorkBudget } from '../../text/go/template/work-budget.ts'

// Matches the patterns of a JSON schema as Helm does: with Go's syntax, and in a time proportional to the
// text. JavaScript's own engine needs minutes for some patterns.

/** This limit is enough for a values file of 1 MiB, and is reached in less than a second. */
const workLimits = { ...defaultRenderLimits, steps: 5_000_000 }

/**
 * The work that the patterns of the current validation may still do. It is global because the validation
 * library calls the matching function without any context.
 */
let workBudget = new WorkBudget(workLimits)

/**
 * Checks a single text against the pattern of a setting. If the pattern is invalid or takes too much work,
 * the text is accepted here, and the validation of the whole values file reports the problem.
 */
export function isAcceptedBySchemaPattern(pattern: string, text: string): boolean {
  resetPatternWorkBudget()
  try {
    return matchesGoPattern(pattern, text)
  } catch (error) {
    if (error instanceof HelmError) return true
    throw error
  }
}

/** Call this at the start of each validation, whose patterns then share one budget. */
export function resetPatternWorkBudget(): void {
  workBudget = new WorkBudget(workLimits)
}

/** @throws HelmError if Go cannot parse the pattern, or if the budget is used up */
export function matchesGoPattern(pattern: string, text: string): boolean {
  return new GoRegex(pattern, (steps) => workBudget.chargeSteps(steps)).matches(text)
}
