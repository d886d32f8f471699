import type { JsonObject } from '../../core/text/json.ts'
import { getAtPath, isPathPrefix, setAtPath } from '../../core/text/values/tree.ts'
import { adaptSettingPath } from '../adapt-setting.ts'
import type { ProblemInvestigation } from '../case.ts'
import type { ObjectOfLine } from '../evidence/subject.ts'
import type { DiagnosisInput } from '../input.ts'
import type { Cause, SettingCondition, VclusterRole } from '../symptoms/symptom.ts'
import { isDeniedPermissionRendered } from './denied-permission.ts'
import type { ProblemDetails } from './problem-details.ts'

// Collects what the user's values file says about an error in pasted output, so that the possible causes of
// the error can be checked against it.

/** Each fact is null or empty if the values file does not tell. */
export interface ValuesFileFacts {
  /** The overrides, without the chart defaults. */
  readonly values: JsonObject | null
  readonly effectiveValues: JsonObject | null
  readonly chartVersion: string | null
  /** Whether the rendered RBAC roles have the permission that the error message denies. */
  readonly isDeniedPermissionRendered: boolean | null
  /** The lint rules of the possible causes that have a finding at the setting in the error message. */
  readonly violatedRuleIds: readonly string[]
  /**
   * Turns a dotted path from the symptom tables into that of the faulty component, such as etcd. It returns
   * null if the component has no such setting.
   */
  readonly adaptPathToComponent: (path: string) => string | null
}

type ValuesAnalysis = NonNullable<DiagnosisInput['valuesAnalysis']>

const objectKindsByPolicy = { limitRange: 'LimitRange', resourceQuota: 'ResourceQuota' } as const

/** Matches `0.36`, `v0.36.1` and `0.36.1-rc.1`. A file may have a range or a variable instead. */
const chartVersionPattern = /^v?0\.\d+(?:\.\d+)?(?:-|$)/
/** Matches `team-a-etcd` and `team-a-etcd-0`. */
const etcdObjectNamePattern = /-etcd(?:-\d+)?$/

export function collectValuesFileFacts(investigation: ProblemInvestigation): ValuesFileFacts {
  const { input, problemDetails, diagnosedCluster, parsedOutput, referenceData } = investigation
  const { subject, lineIndex } = problemDetails.problem
  const isAboutSomethingElse =
    diagnosedCluster.isDifferentFromRequested || diagnosedCluster.isObjectOutsideVcluster
  const values = isAboutSomethingElse ? null : input.values
  // Without a host cluster, the chart is not used, so neither its defaults nor its manifests apply.
  const analysis = values && !parsedOutput.deploymentMode ? input.valuesAnalysis : undefined
  const errorLine = parsedOutput.evidence.faultCandidateLines[lineIndex] ?? ''
  return {
    values,
    effectiveValues: analysis ? resolveAutoPolicies(analysis) : null,
    chartVersion: findChartVersion(investigation),
    isDeniedPermissionRendered: isDeniedPermissionRendered(analysis?.manifests ?? [], errorLine),
    violatedRuleIds: values && analysis ? listViolatedRuleIds(problemDetails, values, analysis) : [],
    adaptPathToComponent: (path) =>
      adaptSettingPath(
        path,
        guessComponent(subject),
        diagnosedCluster.hasEmbeddedEtcd,
        referenceData.findSettingVersions,
      ),
  }
}

/** Lists the conditions on the values that a cause requires, and those that only make it more likely. */
export function listValueConditions({
  requiredConditions = [],
  supportingConditions = [],
}: Cause): readonly SettingCondition[] {
  return [...requiredConditions, ...supportingConditions]
}

/** Lists the dotted paths of all settings that a cause involves. */
export function listSettingsOfCause(cause: Cause): readonly string[] {
  const { suspectSettingPaths = [] } = cause
  const pathsInConditions = listValueConditions(cause).map(({ path }) => path)
  return [...suspectSettingPaths, ...pathsInConditions]
}

/**
 * Adapts the path of each condition to the faulty component, and drops the conditions about other components.
 */
export function adaptConditionPaths(
  conditions: readonly SettingCondition[],
  adaptPath: (path: string) => string | null,
): readonly SettingCondition[] {
  const adaptedConditions: SettingCondition[] = []
  for (const condition of conditions) {
    const adaptedPath = adaptPath(condition.path)
    if (adaptedPath !== null) adaptedConditions.push({ ...condition, path: adaptedPath })
  }
  return adaptedConditions
}

/**
 * Returns the effective values, in which each policy with `enabled: auto` has true or false instead,
 * depending on whether the chart renders its object.
 */
function resolveAutoPolicies({ effectiveValues, manifests }: ValuesAnalysis): JsonObject {
  if (manifests.length === 0) return effectiveValues
  let resolvedValues = effectiveValues
  for (const [policy, objectKind] of Object.entries(objectKindsByPolicy)) {
    const path = ['policies', policy, 'enabled']
    if (getAtPath(resolvedValues, path) !== 'auto') continue
    const isRendered = manifests.some(({ object }) => object?.['kind'] === objectKind)
    resolvedValues = setAtPath(resolvedValues, path, isRendered)
  }
  return resolvedValues
}

function findChartVersion({ input, diagnosedCluster }: ProblemInvestigation): string | null {
  const { chartVersion = '' } = input
  if (diagnosedCluster.isDifferentFromRequested) return null
  return chartVersionPattern.test(chartVersion) ? chartVersion : null
}

function listViolatedRuleIds(
  { problem, settingPath }: ProblemDetails,
  values: JsonObject,
  { findings }: ValuesAnalysis,
): readonly string[] {
  if (!settingPath || getAtPath(values, settingPath) === undefined) return []
  const ruleIdsOfCauses = new Set(problem.symptom.causes?.map(({ lintRuleId }) => lintRuleId))
  return findings
    .filter(({ rule }) => ruleIdsOfCauses.has(rule))
    .filter(({ paths }) => paths.some((path) => isPathPrefix(settingPath, path)))
    .map(({ rule }) => rule)
}

/**
 * Returns the component whose settings configure an object. An object of unknown origin counts as etcd if it
 * is named like etcd.
 */
function guessComponent({ role, name = '' }: ObjectOfLine): VclusterRole {
  return role === 'unknown' && etcdObjectNamePattern.test(name) ? 'etcd' : role
}
