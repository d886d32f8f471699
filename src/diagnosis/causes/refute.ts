import { isInVersionRange, hasDefect } from '../../core/chart/facts/defects.ts'
import type { Cause } from '../symptoms/symptom.ts'
import { contradictsValues } from './conditions.ts'
import { adaptConditionPaths, type ValuesFileFacts, listSettingsOfCause } from './file-facts.ts'

// Uses the user's values file to rule out possible causes of an error. For example, a defect cannot be the
// cause if the chart version has its fix.

export function isRefuted(cause: Cause, fileFacts: ValuesFileFacts): boolean {
  return (
    isIrrelevantToFaultyComponent(cause, fileFacts) ||
    isRefutedByValues(cause, fileFacts) ||
    isRefutedByChartVersion(cause, fileFacts.chartVersion) ||
    isRefutedByPermissions(cause, fileFacts) ||
    isRefutedByLintRules(cause, fileFacts)
  )
}

/**
 * Checks whether all settings of a cause are irrelevant to the faulty component, which is the part of the
 * virtual cluster that the error is about. For example, settings of the control plane do not explain an error
 * of a workload.
 */
function isIrrelevantToFaultyComponent(cause: Cause, fileFacts: ValuesFileFacts): boolean {
  // A cause that lists its components explicitly is not judged by its settings. Neither is a defect of
  // vCluster, which can affect any component.
  if (cause.appliesToComponents || cause.requiredChartDefect) return false
  const paths = listSettingsOfCause(cause)
  const existsInFaultyComponent = (path: string): boolean => fileFacts.adaptPathToComponent(path) !== null
  return paths.length > 0 && !paths.some(existsInFaultyComponent)
}

function isRefutedByValues({ requiredConditions = [] }: Cause, fileFacts: ValuesFileFacts): boolean {
  const overrides = fileFacts.values
  if (overrides === null) return false
  const conditions = adaptConditionPaths(requiredConditions, fileFacts.adaptPathToComponent)
  return conditions.some((condition) => contradictsValues(condition, overrides, fileFacts.effectiveValues))
}

function isRefutedByChartVersion(cause: Cause, chartVersion: string | null): boolean {
  if (chartVersion === null) return false
  const { requiredChartDefect, excludingChartDefect } = cause
  if (requiredChartDefect !== undefined && !hasDefect(chartVersion, requiredChartDefect)) return true
  if (excludingChartDefect !== undefined && hasDefect(chartVersion, excludingChartDefect)) return true
  return isOutsideAffectedVersions(cause, chartVersion)
}

/** Some causes name no defect, but state in which versions their bug appeared and was fixed. */
function isOutsideAffectedVersions(
  { firstAffectedVersion, fixedInVersions = [] }: Cause,
  chartVersion: string,
): boolean {
  // `fixedInVersions` can also have versions of other programs, such as "k3s 1.22.2". The versions of the
  // chart start with "0.".
  const fixedIn = fixedInVersions.filter((fixedVersion) => fixedVersion.startsWith('0.'))
  if (fixedIn.length === 0) return false
  const affectedVersions =
    firstAffectedVersion === undefined ? { fixedIn } : { fixedIn, since: firstAffectedVersion }
  return !isInVersionRange(affectedVersions, chartVersion)
}

/**
 * Checks a cause of a "forbidden" error against the RBAC roles that the chart renders. Such a cause assumes
 * that the denied permission is either `rendered` in those roles or `missing` from them.
 */
function isRefutedByPermissions(cause: Cause, { isDeniedPermissionRendered }: ValuesFileFacts): boolean {
  const assumedState = cause.requiredPermissionInChartRbac
  if (assumedState === undefined || isDeniedPermissionRendered === null) return false
  const actualState = isDeniedPermissionRendered ? 'rendered' : 'missing'
  return actualState !== assumedState
}

/**
 * Checks whether lint findings confirm another cause of the error, but not this cause. A cause can name the
 * lint rule that detects it. A missing finding alone proves nothing, because many rules need more than the
 * values.
 */
function isRefutedByLintRules({ lintRuleId }: Cause, fileFacts: ValuesFileFacts): boolean {
  if (lintRuleId === undefined) return false
  // These are the rules that detect a cause of the error and have a finding on the setting in the error.
  const { violatedRuleIds } = fileFacts
  const isAnyCauseConfirmed = violatedRuleIds.length > 0
  const isThisCauseConfirmed = violatedRuleIds.includes(lintRuleId)
  return isAnyCauseConfirmed && !isThisCauseConfirmed
}
