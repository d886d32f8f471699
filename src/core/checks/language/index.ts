// Completion, hover texts and problems for a values file, independent of any editor. This module is loaded on
// demand.

export { type Completion, listCompletions } from './complete.ts'
export { type Hover, findHover } from './hover.ts'
export { findKubernetesTypeProblems } from './rejected-values.ts'
export { type EditorChartData } from './typed-setting.ts'
export type { TextFix } from '../../text/values/syntax/mistakes.ts'
export { type ProblemCode, type TextProblem, findValuesTextProblems } from './problems.ts'
