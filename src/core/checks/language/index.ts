export { type Completion, completionsAt, type Hover, hoverAt } from './complete.ts'
export { rejectedValues } from './rejected-values.ts'
export { type Language } from './setting-at.ts'
export type { TextFix } from '../../text/values/mistakes.ts'
export { type ProblemCode, type TextProblem, problemsOf } from './problems.ts'

/** Language services for a values text, independent of the editor. Loaded on demand. */
