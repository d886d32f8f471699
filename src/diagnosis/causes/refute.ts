import { isInVersionRange, hasDefect } from '../../core/chart/facts/defects.ts'
import { read, splitDottedPath } from '../../core/text/values/tree.ts'
import type { Cause } from '../symptoms/symptom.ts'
import { contradictsValues } from './conditions.ts'
import { adaptConditionPaths, type ValuesFileFacts, listSettingsOfCause } from './file-facts.ts'

// Uses the user's values file to rule out possible causes of an error. For example, a defect cannot be the
// cause if the chart version has its fix.
//
// The "faulty component" is the part of the virtual cluster that the error is about, such as the control
// plane, etcd or a workload. Causes usually name settings of the control plane. If etcd is faulty, the
// equivalent settings of etcd are checked instead. For example, the resources of etcd replace the resources
// of the control plane.

export function isRefuted(cause: Cause, fileFacts: ValuesFileFacts): boolean {
  return (
    isIrrelevantToFaultyComponent(cause, fileFacts) ||
    isRefutedByValues(cause, fileFacts) ||
    isAboutOtherValue(cause, fileFacts) ||
    isRefutedByChartVersion(cause, fileFacts.chartVersion) ||
    isRefutedByPermissions(cause, fileFacts) ||
    isRefutedByLintRules(cause, fileFacts)
  )
}

/**
 * Returns true if the cause names settings, but none of them has an equivalent in the faulty component. For
 * example, settings of the control plane do not explain an error of a workload.
 */
function isIrrelevantToFaultyComponent(cause: Cause, fileFacts: ValuesFileFacts): boolean {
  // A cause that lists its components explicitly is not judged by its settings. Neither is a defect of
  // vCluster, which can affect any component.
  if (cause.appliesToComponents || cause.requiredChartDefect) return false
  const paths = listSettingsOfCause(cause)
  const hasEquivalentSetting = (path: string): boolean => fileFacts.findPathInFaultyComponent(path) !== null
  return paths.length > 0 && !paths.some(hasEquivalentSetting)
}

function isRefutedByValues({ requiredConditions = [] }: Cause, fileFacts: ValuesFileFacts): boolean {
  const overrides = fileFacts.values
  if (overrides === null) return false
  // Each condition gets the path of the equivalent setting. A condition without an equivalent is dropped.
  const conditions = adaptConditionPaths(requiredConditions, fileFacts.findPathInFaultyComponent)
  return conditions.some((condition) => contradictsValues(condition, overrides, fileFacts.effectiveValues))
}

function isAboutOtherValue({ quotedSettingPath }: Cause, fileFacts: ValuesFileFacts): boolean {
  const path = quotedSettingPath && fileFacts.findPathInFaultyComponent(quotedSettingPath)
  const value = path ? read.scalarAsString(fileFacts.values, splitDottedPath(path)) : ''
  return value !== '' && !fileFacts.errorLine.split(/[^\w.-]+/).includes(value)
}

function isRefutedByChartVersion(cause: Cause, chartVersion: string | null): boolean {
  if (chartVersion === null) return false
  const { requiredChartDefect, excludingChartDefect } = cause
  if (requiredChartDefect !== undefined && !hasDefect(chartVersion, requiredChartDefect)) return true
  // A defect can also make a cause impossible. For example, one defect is that vCluster does not store the
  // address range for Services. In versions with that defect, "the stored range is outdated" cannot be the
  // cause.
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
 * Returns true if the RBAC roles that the chart renders contradict the cause. This concerns errors about a
 * denied permission, such as `cannot list resource "nodes"`. Some causes assume that the roles lack the
 * permission. Other causes assume that the roles grant it.
 */
function isRefutedByPermissions(cause: Cause, { doRolesGrantPermission }: ValuesFileFacts): boolean {
  const areRolesUnknown = doRolesGrantPermission === null
  if (areRolesUnknown || cause.assumedPermissionState === undefined) return false
  const assumesPermissionIsGranted = cause.assumedPermissionState === 'rendered'
  return doRolesGrantPermission !== assumesPermissionIsGranted
}

/**
 * Returns true if lint findings confirm another cause of the error, but not this cause.
 *
 * A cause can name the lint rule that detects it. That rule confirms the cause if it reports the same setting
 * as the error message. A missing finding alone proves nothing, because many rules need more than the values.
 */
function isRefutedByLintRules({ lintRuleId }: Cause, fileFacts: ValuesFileFacts): boolean {
  if (lintRuleId === undefined) return false
  const isAnyCauseConfirmed = fileFacts.ruleIdsOfConfirmedCauses.length > 0
  const isThisCauseConfirmed = fileFacts.ruleIdsOfConfirmedCauses.includes(lintRuleId)
  return isAnyCauseConfirmed && !isThisCauseConfirmed
}
