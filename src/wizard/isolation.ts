import {
  apply,
  type Config,
  diff,
  type Edit,
  equals,
  get,
  isObject,
  type Json,
  type JsonObject,
  mergeAll,
  type View,
} from '../core/index.ts'
import { isSyncing } from './field.ts'
import { valueAt } from './choices.ts'
import {
  isolatedNetwork,
  listAt,
  metadataRanges,
  metricsNamespaces,
  namespacesIn,
  type NetworkGround,
  networkLists,
  networkNeeds,
  networkPolicy,
  privateRanges,
  serviceNamespaces,
  withNamespaces,
} from './isolation-network.ts'
import { limitedByQuota, nodeShare, ownLimits, ownShare, roomFor } from './isolation-quota.ts'
import type { ConfigTest } from './step.ts'

export const quotaPolicy = 'policies.resourceQuota'
export const limitsPolicy = 'policies.limitRange'
export const podSecurity = 'policies.podSecurityStandard'

/** The chart creates the quota and the LimitRange if either is enabled, unless it is disabled itself. */
function isCreated(values: JsonObject, policy: string): boolean {
  const word = (path: string): string => JSON.stringify(valueAt(values, `${path}.enabled`) ?? null)
  return (
    [quotaPolicy, limitsPolicy].some((one) => /^"?true"?$/.test(word(one))) && !word(policy).includes('false')
  )
}

export const hasQuota: ConfigTest = (_, { effective }) => isCreated(effective, quotaPolicy)
export const hasLimits: ConfigTest = (_, { effective }) => isCreated(effective, limitsPolicy)
export const hasNetworkIsolation: ConfigTest = (_, { effective }) =>
  valueAt(effective, `${networkPolicy}.enabled`) === true

/** The Pod Security level if it restricts anything. */
export function securityLevel({ effective }: View): 'baseline' | 'restricted' | null {
  const level = valueAt(effective, podSecurity)
  return level === 'baseline' || level === 'restricted' ? level : null
}

const groundOf = ({ chart, cluster, release }: Config): NetworkGround => ({
  chart,
  platform: cluster.platform,
  namespace: release.namespace,
})

const nodeCount = ({ host, cluster }: Config): number | null => host?.nodes?.length ?? cluster.nodes

const put = (dotted: string, value: Json | undefined): Edit =>
  value === undefined
    ? { op: 'unset', path: dotted.split('.') }
    : { op: 'set', path: dotted.split('.'), value }

/** Sets a list of the network policy, or returns to its default. */
const putList = (path: string, list: readonly Json[]): Edit =>
  put(path, equals(list, path.endsWith('.except') ? privateRanges : []) ? undefined : list)

/** The edits that merge values into those of the user. */
const adding = ({ overrides }: Config, values: JsonObject): readonly Edit[] =>
  diff(overrides, mergeAll([overrides, values])).flatMap(({ path, after }): readonly Edit[] =>
    after === undefined ? [] : [{ op: 'set', path, value: after }],
  )

const hasOptions = (overrides: JsonObject, policy: string): boolean => {
  const own = valueAt(overrides, policy)
  return isObject(own) && Object.keys(own).some((key) => key !== 'enabled')
}

/** A policy that keeps its options says that it is off, so that they do not look forgotten. */
const switchOff = (overrides: JsonObject, policy: string, isNeeded = false): Edit =>
  put(`${policy}.enabled`, isNeeded || hasOptions(overrides, policy) ? false : undefined)

/** The default limits come with the quota, and go with it unless the user changed them. */
export function switchQuota(config: Config, view: View, isOn: boolean): readonly Edit[] {
  const { overrides } = config
  if (isOn) {
    const share = new Map([...ownShare(view), ...nodeShare(view.effective, nodeCount(config))])
    return adding(config, mergeAll([limitedByQuota(view.effective), roomFor(share, overrides)]))
  }
  const keepsLimits = hasLimits(config, view) && hasOptions(overrides, limitsPolicy)
  return [
    switchOff(overrides, quotaPolicy, keepsLimits),
    keepsLimits ? put(`${limitsPolicy}.enabled`, true) : switchOff(overrides, limitsPolicy),
  ]
}

/** Leaves the quota as it is, although the chart would let it follow. */
export function switchLimits(config: Config, view: View, isOn: boolean): readonly Edit[] {
  const withQuota = hasQuota(config, view)
  const quota =
    isOn || withQuota ? put(`${quotaPolicy}.enabled`, withQuota) : switchOff(config.overrides, quotaPolicy)
  return isOn
    ? [...adding(config, ownLimits(view.effective)), put(`${limitsPolicy}.enabled`, true), quota]
    : [switchOff(config.overrides, limitsPolicy, withQuota), quota]
}

/** Switching off takes back the exceptions that switching on adds, and keeps all others. */
export function switchNetwork(config: Config, { effective }: View, isOn: boolean): readonly Edit[] {
  if (isOn) return adding(config, isolatedNetwork(groundOf(config), effective))
  const edits = [...networkNeeds(groundOf(config), effective)].map(([path, items]) =>
    putList(
      path,
      listAt(effective, path).filter((one) => !items.some((item) => equals(one, item))),
    ),
  )
  return [...edits, switchOff(apply(config, { edits }).overrides, networkPolicy)]
}

export const isDistrusting: ConfigTest = (config, view) =>
  securityLevel(view) !== null && [hasQuota, hasLimits, hasNetworkIsolation].every((has) => has(config, view))

/** Everything for users who are not trusted. A stricter Pod Security level stays. */
export const distrust = (config: Config, view: View): readonly Edit[] => [
  ...switchQuota(config, view, true),
  ...(securityLevel(view) === null ? [put(podSecurity, 'baseline')] : []),
  ...switchNetwork(config, view, true),
]

/** Exceptions of the network policy that follow a change of the values: those that it needs come, those that it ends go. */
function followNetwork(ground: NetworkGround, before: JsonObject, after: JsonObject): readonly Edit[] {
  const { workloadTo, controlPlaneTo, except } = networkLists(ground.chart)
  const follow = (path: string | null, needs: (values: JsonObject) => readonly string[]): readonly Edit[] => {
    const [was, is] = [needs(before), needs(after)]
    if (path === null || equals(was, is)) return []
    const rules = listAt(after, path)
    const kept = namespacesIn(rules, 'to').filter((name) => is.includes(name) || !was.includes(name))
    return [
      putList(path, withNamespaces(rules, 'to', [...kept, ...is.filter((name) => !was.includes(name))])),
    ]
  }
  const [closed, toClose] = [metadataRanges(ground, before), metadataRanges(ground, after)]
  const ranges = listAt(after, except).filter(
    (one) => ![...closed, ...toClose].some((range) => range === one),
  )
  return [
    ...follow(workloadTo, (values) => serviceNamespaces(values, ground.namespace)),
    ...follow(controlPlaneTo, metricsNamespaces),
    ...(equals(closed, toClose) ? [] : [putList(except, [...ranges, ...toClose])]),
  ]
}

/** The further edits that keep a need working if `edits` switch it on under a quota or network isolation. */
export function keepWorking(config: Config, view: View, edits: readonly Edit[]): readonly Edit[] {
  const [isIsolated, isLimited] = [hasNetworkIsolation(config, view), hasQuota(config, view)]
  const isAboutPolicies = edits.some(({ path }) => path[0] === 'policies')
  if (isAboutPolicies || !(isIsolated || isLimited) || !isSyncing(config, view)) return []
  const before = view.effective
  const after = apply({ ...config, overrides: before }, { edits }).overrides
  const nodes = nodeCount(config)
  const room = nodeShare(before, nodes).size === 0 ? roomFor(nodeShare(after, nodes), config.overrides) : {}
  return [
    ...(isIsolated ? followNetwork(groundOf(config), before, after) : []),
    ...(isLimited ? adding(config, room) : []),
  ].filter((edit) => !equals(get(config.overrides, edit.path), edit.op === 'set' ? edit.value : undefined))
}
