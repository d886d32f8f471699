import { isInVersionRange, hasDefect } from '../../core/chart/facts/defects.ts'
import type { Cause } from '../symptoms/symptom.ts'
import { contradictsValues } from './conditions.ts'
import { adaptConditionPaths, type ValuesFileFacts, listSettingsOfCause } from './file-facts.ts'

// Uses the user's values file to rule out possible causes of an error. For example, a defect cannot be the
// cause if the chart version has its fix.

export function isRefuted(cause: Cause, fileFacts: ValuesFileFacts): boolean {
  return (
    isOnlyAboutOtherComponents(cause, fileFacts) ||
    isRefutedByValues(cause, fileFacts) ||
    isRefutedByChartVersion(cause, fileFacts.chartVersion) ||
    isRefutedByPermissions(cause, fileFacts) ||
    isRefutedByLintRules(cause, fileFacts)
  )
}

/** For example, a cause in the settings of the control plane explains nothing about a workload. */
function isOnlyAboutOtherComponents(cause: Cause, fileFacts: ValuesFileFacts): boolean {
  // A cause that lists its components itself is exempt, and so is a defect of vCluster, which can hit any
  // component.
  if (cause.appliesToComponents || cause.requiredChartDefect) return false
  const paths = listSettingsOfCause(cause)
  const isOfOtherComponent = (path: string): boolean => {
    const pathInFaultyComponent = fileFacts.adaptPathToComponent(path)
    return pathInFaultyComponent === null
  }
  return paths.length > 0 && paths.every(isOfOtherComponent)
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

/** A cause can state the versions with its bug itself, instead of naming an entry in the table of defects. */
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
 * For an error that denies a permission, a cause assumes either that the chart's RBAC roles have the
 * permission, or that they lack it.
 */
function isRefutedByPermissions(
  { requiredPermissionInChartRbac }: Cause,
  fileFacts: ValuesFileFacts,
): boolean {
  if (requiredPermissionInChartRbac === undefined || fileFacts.isDeniedPermissionRendered === null)
    return false
  const actualState = fileFacts.isDeniedPermissionRendered ? 'rendered' : 'missing'
  return actualState !== requiredPermissionInChartRbac
}

/**
 * Many lint rules need more than the values to find their fault, so a missing finding alone proves nothing. A
 * cause is refuted only if the rule of another cause has a finding, while its own rule has none.
 */
function isRefutedByLintRules({ lintRuleId }: Cause, fileFacts: ValuesFileFacts): boolean {
  if (lintRuleId === undefined) return false
  // These are the rules of all possible causes that have a finding at the setting in the error message.
  const confirmedRuleIds = fileFacts.violatedRuleIds
  const isAnyCauseConfirmed = confirmedRuleIds.length > 0
  return isAnyCauseConfirmed && !confirmedRuleIds.includes(lintRuleId)
}
