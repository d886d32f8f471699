import { isAffected, hasDefect } from '../../core/chart/facts/defects.ts'
import type { Manifest } from '../../core/chart/render/chart.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { get, isPrefix, read, set } from '../../core/text/values/tree.ts'
import type { Case } from '../case.ts'
import type { LineSubject } from '../evidence/subject.ts'
import { ownPath } from '../setting.ts'
import type { DiagnosisInput } from '../question.ts'
import type { Cause, Role, SettingCondition } from '../symptoms/symptom.ts'
import { contradictsValues } from './conditions.ts'

/** What the open file says about a problem. Each part is null or empty if the file does not tell. */
export interface FileFacts {
  readonly values: JsonObject | null
  /** The values with the defaults of the chart. */
  readonly effective: JsonObject | null
  readonly version: string | null
  /** Whether the rendered roles have the permission that the message denies. */
  readonly isGranted: boolean | null
  /** The rules of this symptom's causes that find a fault at the setting in the message. */
  readonly rulesAtSetting: readonly string[]
  /** A setting of the tables as the object of the message has it; null if it belongs to another object. */
  readonly pathFor: (path: string) => string | null
}

const policyKinds = { limitRange: 'LimitRange', resourceQuota: 'ResourceQuota' } as const

/** The effective values, in which a policy with `auto` is enabled if the chart renders it. */
const withoutAuto = ({ effective, manifests }: NonNullable<DiagnosisInput['derived']>): JsonObject =>
  Object.entries(policyKinds).reduce((values, [key, kind]) => {
    const path = ['policies', key, 'enabled']
    const isRendered = manifests.some(({ object }) => object?.['kind'] === kind)
    return manifests.length > 0 && get(values, path) === 'auto' ? set(values, path, isRendered) : values
  }, effective)

/** Whose settings an object has. If its owner is not proven, its name tells etcd from a control plane. */
const roleForSettings = ({ role, name = '' }: LineSubject): Role =>
  role === 'unknown' && /-etcd(?:-\d+)?$/.test(name) ? 'etcd' : role

/** Holds the file against a problem. It says nothing about another cluster, or about an object that is not vCluster's. */
export function fileFactsOf({ question, details, target, context, facts }: Case): FileFacts {
  const { problem, setting } = details
  const { isConflict, isOther, isEmbedded } = target
  const values = isConflict || isOther ? null : question.values
  // Without a host cluster, no chart is rendered, and the defaults are others.
  const derived = values && !context.deploymentMode ? question.derived : undefined
  const { chartVersion = '' } = question
  const rules = new Set(problem.symptom.causes?.map(({ rule }) => rule))
  const findings = setting && values && get(values, setting) !== undefined ? (derived?.findings ?? []) : []
  return {
    values,
    effective: derived ? withoutAuto(derived) : null,
    // A file may have a range or a variable instead of a version.
    version: !isConflict && /^v?0\.\d+(?:\.\d+)?(?:-|$)/.test(chartVersion) ? chartVersion : null,
    isGranted: isGrantedBy(derived?.manifests ?? [], context.evidence.lines[problem.line] ?? ''),
    rulesAtSetting: findings
      .filter(({ rule, paths }) => rules.has(rule) && paths.some((path) => isPrefix(setting ?? [], path)))
      .map(({ rule }) => rule),
    pathFor: (path) => ownPath(path, roleForSettings(problem.subject), isEmbedded, facts.lifetimeOf),
  }
}

/** Conditions as the object of the message has them, without those about other objects. */
export const ownConditions = (
  conditions: readonly SettingCondition[],
  { pathFor }: Pick<FileFacts, 'pathFor'>,
): readonly SettingCondition[] =>
  conditions.flatMap(([path, ...test]): readonly SettingCondition[] => {
    const own = pathFor(path)
    return own === null ? [] : [[own, ...test]]
  })

function isRefutedByVersion({ defect, withoutDefect, since, fixedIn = [] }: Cause, version: string): boolean {
  // Others are versions of other programs: "k3s 1.22.2".
  const fixes = fixedIn.filter((one) => one.startsWith('0.'))
  return (
    (defect !== undefined && !hasDefect(version, defect)) ||
    (withoutDefect !== undefined && hasDefect(version, withoutDefect)) ||
    (fixes.length > 0 && !isAffected({ fixedIn: fixes, ...(since !== undefined && { since }) }, version))
  )
}

/** Whether the values, the version, the rules or the rendered roles contradict a cause. */
export function isRefuted(cause: Cause, file: FileFacts): boolean {
  const { values, effective, version, isGranted, rulesAtSetting } = file
  const { when = [], likelyIf = [], of, permission, rule } = cause
  const settings = [...(cause.settings ?? []), ...[...when, ...likelyIf].map(([path]) => path)]
  return (
    // A cause in the settings of the control plane explains nothing about a workload, unless it is a defect of vCluster.
    (!of && !cause.defect && settings.length > 0 && settings.every((path) => file.pathFor(path) === null)) ||
    (values !== null && ownConditions(when, file).some((one) => contradictsValues(one, values, effective))) ||
    (version !== null && isRefutedByVersion(cause, version)) ||
    (permission !== undefined && isGranted !== null && isGranted !== (permission === 'rendered')) ||
    // Many rules need more than the file, so silence counts only if the rule of another cause explains the setting.
    (rule !== undefined && rulesAtSetting.length > 0 && !rulesAtSetting.includes(rule))
  )
}

/** How an API server says that the account of a control plane lacks a permission. Logs escape the quotes. */
const denial =
  /User \\*"system:serviceaccount:(?<home>[\w-]{1,63}):vc-(?!workload-)[\w.-]{1,253}\\*" cannot (?<verb>\w{1,20}) resource \\*"(?<resource>[\w./-]{1,253})\\*" in API group \\*"(?<group>[\w.-]{0,253})\\*" (?:at the cluster scope|in the namespace \\*"(?<namespace>[\w-]{1,63}))/

const allows = (rule: JsonObject, key: string, wanted: string | undefined): boolean =>
  read.list(rule, [key]).some((one) => one === wanted || one === '*')

/** Whether the rendered roles of the control plane have the permission that a message denies; null if that is unknown. */
function isGrantedBy(manifests: readonly Manifest[], message: string): boolean | null {
  const denied = denial.exec(message)?.groups
  if (!denied || manifests.length === 0) return null
  const { home, verb, resource, group, namespace } = denied
  const rules = manifests
    .flatMap(({ source, object }) =>
      object &&
      /^templates\/(?:cluster)?role\.yaml$/.test(source) &&
      (object['kind'] === 'ClusterRole' || namespace === home)
        ? read.maps(object, ['rules'])
        : [],
    )
    .filter(
      (rule) =>
        allows(rule, 'verbs', verb) &&
        allows(rule, 'apiGroups', group) &&
        allows(rule, 'resources', resource),
    )
  if (rules.length === 0) return false
  // A rule for certain names may not cover the object of the message.
  return rules.some((rule) => read.list(rule, ['resourceNames']).length === 0) || null
}
