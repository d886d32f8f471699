import { isAffected, hasDefect } from '../../core/chart/facts/defects.ts'
import type { Manifest } from '../../core/chart/render/chart.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { getAtPath, isPathPrefix, read, setAtPath } from '../../core/text/values/tree.ts'
import type { ProblemInvestigation } from '../case.ts'
import type { ObjectOfLine } from '../evidence/subject.ts'
import type { DiagnosisInput } from '../question.ts'
import type { Cause, VclusterRole, SettingCondition } from '../symptoms/symptom.ts'
import { contradictsValues } from './conditions.ts'
import { adaptSettingPath } from '../adapt-setting.ts'

// Uses the user's values file to rule out causes of a problem. For example, a defect cannot be the cause if
// the chart version has its fix.

/**
 * The facts from the open file that bear on a problem. Each part is null or empty if the file does not tell.
 */
export interface FileFacts {
  readonly values: JsonObject | null
  /** The values with the defaults of the chart. */
  readonly effective: JsonObject | null
  readonly version: string | null
  /** Whether the rendered roles have the permission that the message denies. */
  readonly isGranted: boolean | null
  /** The rules of this symptom's causes that find a fault at the setting in the message. */
  readonly rulesAtSetting: readonly string[]
  /**
   * Translates a setting of the symptom tables to the one that configures the object in the message; null if
   * it belongs to another object.
   */
  readonly adaptPath: (path: string) => string | null
}

const policyKinds = { limitRange: 'LimitRange', resourceQuota: 'ResourceQuota' } as const

/** Returns the effective values, in which a policy with `auto` is enabled if the chart renders it. */
const resolveAutoPolicies = ({ effective, manifests }: NonNullable<DiagnosisInput['derived']>): JsonObject =>
  Object.entries(policyKinds).reduce((values, [key, kind]) => {
    const path = ['policies', key, 'enabled']
    const isRendered = manifests.some(({ object }) => object?.['kind'] === kind)
    return manifests.length > 0 && getAtPath(values, path) === 'auto'
      ? setAtPath(values, path, isRendered)
      : values
  }, effective)

/**
 * Returns the component whose settings configure an object. If its owner is not proven, its name tells etcd
 * from a control plane.
 */
const guessSettingsRole = ({ role, name = '' }: ObjectOfLine): VclusterRole =>
  role === 'unknown' && /-etcd(?:-\d+)?$/.test(name) ? 'etcd' : role

/**
 * Collects the facts from the file for a problem. The file says nothing about another cluster, or about an
 * object that is not vCluster's.
 */
export function collectFileFacts({
  input,
  problemDetails,
  diagnosedCluster,
  parsedOutput,
  referenceData,
}: ProblemInvestigation): FileFacts {
  const { problem, settingPath } = problemDetails
  const { isConflict, isOther, isEmbedded } = diagnosedCluster
  const values = isConflict || isOther ? null : input.values
  // Without a host cluster, no chart is rendered, and the defaults are others.
  const derived = values && !parsedOutput.deploymentMode ? input.derived : undefined
  const { chartVersion = '' } = input
  const rules = new Set(problem.symptom.causes?.map(({ lintRuleId }) => lintRuleId))
  const findings =
    settingPath && values && getAtPath(values, settingPath) !== undefined ? (derived?.findings ?? []) : []
  return {
    values,
    effective: derived ? resolveAutoPolicies(derived) : null,
    // A file may have a range or a variable instead of a version.
    version: !isConflict && /^v?0\.\d+(?:\.\d+)?(?:-|$)/.test(chartVersion) ? chartVersion : null,
    isGranted: isDeniedPermissionRendered(
      derived?.manifests ?? [],
      parsedOutput.evidence.faultCandidateLines[problem.lineIndex] ?? '',
    ),
    rulesAtSetting: findings
      .filter(
        ({ rule, paths }) => rules.has(rule) && paths.some((path) => isPathPrefix(settingPath ?? [], path)),
      )
      .map(({ rule }) => rule),
    adaptPath: (path) =>
      adaptSettingPath(
        path,
        guessSettingsRole(problem.subject),
        isEmbedded,
        referenceData.findSettingVersions,
      ),
  }
}

/** Adapts the paths of conditions to the object in the message, and drops those about other objects. */
export const adaptConditionsToObject = (
  conditions: readonly SettingCondition[],
  { adaptPath }: Pick<FileFacts, 'adaptPath'>,
): readonly SettingCondition[] =>
  conditions.flatMap(([path, ...test]): readonly SettingCondition[] => {
    const adaptedPath = adaptPath(path)
    return adaptedPath === null ? [] : [[adaptedPath, ...test]]
  })

function isRefutedByVersion(
  { requiredChartDefect, excludingChartDefect, firstAffectedVersion, fixedInVersions = [] }: Cause,
  version: string,
): boolean {
  // `fixedIn` can also have versions of other programs, such as "k3s 1.22.2".
  const fixes = fixedInVersions.filter((fixedVersion) => fixedVersion.startsWith('0.'))
  return (
    (requiredChartDefect !== undefined && !hasDefect(version, requiredChartDefect)) ||
    (excludingChartDefect !== undefined && hasDefect(version, excludingChartDefect)) ||
    (fixes.length > 0 &&
      !isAffected(
        { fixedIn: fixes, ...(firstAffectedVersion !== undefined && { since: firstAffectedVersion }) },
        version,
      ))
  )
}

/** Checks whether the values, the version, the rules or the rendered roles contradict a cause. */
export function isRefuted(cause: Cause, file: FileFacts): boolean {
  const { values, effective, version, isGranted, rulesAtSetting } = file
  // `when` has conditions on the values that the cause requires, and `supportingValues` those that only
  // favour it.
  const {
    requiredValues = [],
    supportingValues = [],
    appliesToRoles: ownerRoles,
    requiredPermissionState,
    lintRuleId,
  } = cause
  const settings = [
    ...(cause.relatedSettings ?? []),
    ...[...requiredValues, ...supportingValues].map(([path]) => path),
  ]
  // A cause in the settings of the control plane explains nothing about a workload, unless it is a defect of
  // vCluster.
  if (
    !ownerRoles &&
    !cause.requiredChartDefect &&
    settings.length > 0 &&
    settings.every((path) => file.adaptPath(path) === null)
  )
    return true
  if (
    values !== null &&
    adaptConditionsToObject(requiredValues, file).some((condition) =>
      contradictsValues(condition, values, effective),
    )
  )
    return true
  if (version !== null && isRefutedByVersion(cause, version)) return true
  // `permission` says whether the cause assumes that the chart's roles have the denied permission
  // (`rendered`) or lack it.
  if (
    requiredPermissionState !== undefined &&
    isGranted !== null &&
    isGranted !== (requiredPermissionState === 'rendered')
  )
    return true
  // Many rules need more than the file. So a rule without a finding counts only if the rule of another cause
  // explains the setting.
  return lintRuleId !== undefined && rulesAtSetting.length > 0 && !rulesAtSetting.includes(lintRuleId)
}

/**
 * Matches the message with which an API server says that the account of a control plane lacks a permission.
 * Logs escape the quotes.
 */
const denialPattern =
  /User \\*"system:serviceaccount:(?<home>[\w-]{1,63}):vc-(?!workload-)[\w.-]{1,253}\\*" cannot (?<verb>\w{1,20}) resource \\*"(?<resource>[\w./-]{1,253})\\*" in API group \\*"(?<group>[\w.-]{0,253})\\*" (?:at the cluster scope|in the namespace \\*"(?<namespace>[\w-]{1,63}))/

const ruleAllows = (rule: JsonObject, key: string, value: string | undefined): boolean =>
  read.list(rule, [key]).some((item) => item === value || item === '*')

/**
 * Checks whether the rendered roles of the control plane have the permission that a message denies; null if
 * that is unknown.
 */
function isDeniedPermissionRendered(manifests: readonly Manifest[], message: string): boolean | null {
  const denied = denialPattern.exec(message)?.groups
  if (!denied || manifests.length === 0) return null
  const { home: accountNamespace, verb, resource, group, namespace } = denied
  // A ClusterRole applies everywhere, and the Role only in the namespace of the control plane.
  const rules = manifests
    .flatMap(({ source, object }) =>
      object &&
      /^templates\/(?:cluster)?role\.yaml$/.test(source) &&
      (object['kind'] === 'ClusterRole' || namespace === accountNamespace)
        ? read.objectList(object, ['rules'])
        : [],
    )
    .filter(
      (rule) =>
        ruleAllows(rule, 'verbs', verb) &&
        ruleAllows(rule, 'apiGroups', group) &&
        ruleAllows(rule, 'resources', resource),
    )
  if (rules.length === 0) return false
  // A rule for certain names may not cover the object of the message.
  const coversAllNames = rules.some((rule) => read.list(rule, ['resourceNames']).length === 0)
  return coversAllNames ? true : null
}
