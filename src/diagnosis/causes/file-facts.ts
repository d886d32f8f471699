import type { JsonObject } from '../../core/text/json.ts'
import { getAtPath, isPathPrefix, setAtPath } from '../../core/text/values/tree.ts'
import { adaptSettingPath } from '../adapt-setting.ts'
import type { ProblemInvestigation } from '../case.ts'
import type { SubjectOfLine } from '../evidence/subject.ts'
import type { DiagnosisInput } from '../input.ts'
import type { Cause, SettingCondition, VclusterRole } from '../symptoms/symptom.ts'
import { doRolesGrantDeniedPermission } from './denied-permission.ts'
import type { ProblemDetails } from './problem-details.ts'

// Collects what the user's values file says about an error in pasted output, so that the possible causes of
// the error can be checked against the file. Also lists the settings and conditions that such a check needs.
//
// A "component" is a part of a virtual cluster, such as the control plane or etcd.

/** A fact is null or empty if the values file says nothing about it. */
export interface ValuesFileFacts {
  /** The overrides, without the chart defaults. */
  readonly values: JsonObject | null
  readonly effectiveValues: JsonObject | null
  readonly chartVersion: string | null
  /** The line of the pasted output that shows the error. */
  readonly errorLine: string
  /**
   * For an error such as `cannot list resource "nodes"`: true if the roles that the chart renders do grant
   * that permission, and false if they lack it.
   */
  readonly doRolesGrantPermission: boolean | null
  /**
   * The IDs of the lint rules that confirm a cause. For example, a cause of "unknown field" names the rule
   * `value-key-unknown`. The rule confirms that cause if it reports the same setting as the error message.
   */
  readonly ruleIdsOfConfirmedCauses: readonly string[]
  /**
   * Returns the dotted path of the equivalent setting of the faulty component, or null if there is none.
   * Causes usually name settings of the control plane. For a faulty etcd pod,
   * `controlPlane.statefulSet.resources` becomes
   * `controlPlane.backingStore.etcd.deploy.statefulSet.resources`.
   */
  readonly findPathInFaultyComponent: (path: string) => string | null
}

/** What the chart makes of the values file: the effective values, manifests and findings. */
type ValuesAnalysis = NonNullable<DiagnosisInput['valuesAnalysis']>

/**
 * Collects the facts for one error. The investigation holds the user's input, and all that is known about the
 * error so far.
 */
export function collectValuesFileFacts(investigation: ProblemInvestigation): ValuesFileFacts {
  const { input, problemDetails, outputWithClusters } = investigation
  const values = isFileRelatedToError(investigation) ? input.values : null
  // Without a host cluster, the chart is not used.
  const hasHostCluster = !outputWithClusters.deploymentMode
  const analysis = values && hasHostCluster ? input.valuesAnalysis : undefined
  const errorLine = outputWithClusters.evidence.messageLines[problemDetails.problem.lineIndex] ?? ''
  return {
    values,
    effectiveValues: analysis ? resolveAutoPolicies(analysis) : null,
    chartVersion: findChartVersion(investigation),
    errorLine,
    doRolesGrantPermission: doRolesGrantDeniedPermission(analysis?.manifests ?? [], errorLine),
    ruleIdsOfConfirmedCauses: values && analysis ? listViolatedRuleIds(problemDetails, values, analysis) : [],
    findPathInFaultyComponent: (path) => adaptPathToFaultyComponent(path, investigation),
  }
}

/**
 * Returns false if the error is about another virtual cluster than the user's file, or about an object that
 * belongs to no virtual cluster.
 */
function isFileRelatedToError({ diagnosedCluster }: ProblemInvestigation): boolean {
  return !diagnosedCluster.mayDifferFromRequested && !diagnosedCluster.isObjectOutsideVcluster
}

function adaptPathToFaultyComponent(
  path: string,
  { problemDetails, diagnosedCluster, referenceData }: ProblemInvestigation,
): string | null {
  // The subject of a problem is the object that the error line is about, such as a pod.
  const component = guessComponent(problemDetails.problem.subject)
  // `findSettingVersions` tells which chart versions have a setting.
  return adaptSettingPath(
    path,
    component,
    diagnosedCluster.hasEmbeddedEtcd,
    referenceData.findSettingVersions,
  )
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

const objectKindsByPolicy = { limitRange: 'LimitRange', resourceQuota: 'ResourceQuota' } as const

/**
 * Returns the effective values with each `enabled: auto` of a policy replaced: by true if the chart renders
 * the policy's object, and otherwise by false. If there are no manifests to look at, `auto` stays.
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

/** Matches `0.36`, `v0.36.1` and `0.36.1-rc.1`. A file may have a range or a variable instead. */
const chartVersionPattern = /^v?0\.\d+(?:\.\d+)?(?:-|$)/

/** Returns the chart version that the user gave, unless the error is about a different virtual cluster. */
function findChartVersion({ input, diagnosedCluster }: ProblemInvestigation): string | null {
  const { chartVersion = '' } = input
  if (diagnosedCluster.mayDifferFromRequested) return null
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

/** Matches `team-a-etcd` and `team-a-etcd-0`. */
const etcdObjectNamePattern = /-etcd(?:-\d+)?$/

/**
 * Returns the component to which an object belongs, which is its `role`. If the role is unknown, an object
 * that is named like etcd counts as etcd.
 */
function guessComponent({ role, name = '' }: SubjectOfLine): VclusterRole {
  return role === 'unknown' && etcdObjectNamePattern.test(name) ? 'etcd' : role
}
