import { asMap, isSameJson, type JsonObject, type DerivedView } from '../../../core/index.ts'
import { buildSetOrUnsetEdit, getDottedValue } from '../../form/conditions.ts'
import {
  getNetworkRulePaths,
  listRequiredNetworkItems,
  networkPolicyPath,
  withRequiredNetworkItems,
} from './network.ts'
import type { FormState, ConfigCondition } from '../../form/step.ts'
import { defineSwitch } from '../../form/switch.ts'
import { keepValuesUpdated } from '../../set-ups/keep-updated.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import { differsFromStart } from '../start/origin.ts'
import {
  computeNodeServiceShare,
  buildControlPlaneLimits,
  computeControlPlaneShare,
  computeNodePortShare,
  buildRaisedQuota,
} from './quota.ts'
import type { Edit } from '../../../core/config.ts'

// The switches for the quota, the default limits (LimitRange) and network isolation. Each has a set-up, whose
// `needs` function keeps the policy up to date when other settings change.

const quotaPath = 'policies.resourceQuota'
export const limitRangePath = 'policies.limitRange'
export const podSecurityPath = 'policies.podSecurityStandard'

/** The chart creates the quota and the LimitRange if either is enabled, unless it is disabled itself. */
function isCreated(values: JsonObject, policy: string): boolean {
  // `enabled` may be a boolean or a text, so both `true` and `"true"` count.
  const readEnabledAsJson = (path: string): string =>
    JSON.stringify(getDottedValue(values, `${path}.enabled`) ?? null)
  return (
    [quotaPath, limitRangePath].some((path) => /^"?true"?$/.test(readEnabledAsJson(path))) &&
    !readEnabledAsJson(policy).includes('false')
  )
}

export const hasQuota: ConfigCondition = (_, { effective }) => isCreated(effective, quotaPath)
export const hasLimits: ConfigCondition = (_, { effective }) => isCreated(effective, limitRangePath)
export const hasNetworkIsolation: ConfigCondition = (_, { effective }) =>
  getDottedValue(effective, `${networkPolicyPath}.enabled`) === true

/** Returns the Pod Security level if it restricts anything. */
export function readPodSecurityLevel({ effective }: DerivedView): 'baseline' | 'restricted' | null {
  const level = getDottedValue(effective, podSecurityPath)
  return level === 'baseline' || level === 'restricted' ? level : null
}

const hasOptions = (overrides: JsonObject, policy: string): boolean =>
  Object.keys(asMap(getDottedValue(overrides, policy))).some((key) => key !== 'enabled')

/**
 * Returns the edit that removes a policy. While the other policy is on, it must be disabled explicitly, or
 * the chart would create it too.
 */
const buildSwitchOffEdit = (policy: string, isOtherPolicyOn: boolean): Edit =>
  buildSetOrUnsetEdit(policy, isOtherPolicyOn ? { enabled: false } : undefined)

/**
 * Turning the quota on also turns on the default limits. Turning it off removes them, unless the user has
 * changed them.
 */
export const quotaSwitch = defineSwitch(
  {
    questionId: 'quota',
    paths: [`${quotaPath}.enabled`],
    title: 'Quota',
    help: 'Caps the total requests of all pods.',
  },
  hasQuota,
  ({ config, view }, isOn) => {
    if (isOn)
      return [
        buildSetOrUnsetEdit(`${quotaPath}.enabled`, true),
        buildSetOrUnsetEdit(`${limitRangePath}.enabled`, true),
      ]
    const keepsLimits = hasLimits(config, view) && hasOptions(config.overrides, limitRangePath)
    return [
      buildSwitchOffEdit(quotaPath, keepsLimits),
      keepsLimits
        ? buildSetOrUnsetEdit(`${limitRangePath}.enabled`, true)
        : buildSetOrUnsetEdit(limitRangePath, undefined),
    ]
  },
)

/** Raises the quota by what the virtual cluster's own pods use. That is known only if they are rendered. */
const updateQuotaForPods = keepValuesUpdated(({ config, view }) => {
  if (!hasQuota(config, view)) return {}
  return view.manifests.length > 0 ? buildRaisedQuota(computeControlPlaneShare({ config, view })) : null
})

const updateQuotaForServices = keepValuesUpdated(({ config, view }) => {
  if (!hasQuota(config, view)) return {}
  const nodes = config.host?.nodes?.length ?? config.cluster.nodes
  return buildRaisedQuota(
    new Map([...computeNodeServiceShare(view.effective, nodes), ...computeNodePortShare(view.effective)]),
  )
})

export const quotaSetUp: SetUp = {
  question: quotaSwitch,
  ownedPaths: [quotaPath],
  updateAfterChange: (before, after) => {
    const overrides = updateQuotaForPods(before, after)
    return updateQuotaForServices(before, { ...after, config: { ...after.config, overrides } })
  },
}

/** This switch leaves the quota as it is, although the chart would turn it on together with the limits. */
export const limitsSwitch = defineSwitch(
  {
    questionId: 'default-limits',
    paths: [`${limitRangePath}.enabled`],
    title: 'Default requests and limits',
    help: 'For containers that set none. A quota needs them.',
  },
  hasLimits,
  ({ config, view }, isOn) => {
    const isQuotaOn = hasQuota(config, view)
    const writesQuotaFlag = isOn || isQuotaOn || hasOptions(config.overrides, quotaPath)
    return [
      buildSetOrUnsetEdit(`${quotaPath}.enabled`, writesQuotaFlag ? isQuotaOn : undefined),
      isOn
        ? buildSetOrUnsetEdit(`${limitRangePath}.enabled`, true)
        : buildSwitchOffEdit(limitRangePath, isQuotaOn),
    ]
  },
)

/**
 * Returns the limits that the wizard adds to the control plane and etcd, so that they do not get the default
 * limits. In an opened file, every limit counts as the user's own.
 */
export const computeAddedLimits = ({ config, view }: FormState): JsonObject =>
  hasLimits(config, view)
    ? buildControlPlaneLimits(
        view.effective,
        (path) => config.start.presetId !== null && differsFromStart(config, path),
      )
    : {}

export const containerLimitsSetUp: SetUp = {
  question: limitsSwitch,
  ownedPaths: [limitRangePath],
  updateAfterChange: keepValuesUpdated(computeAddedLimits),
}

export const networkSwitch = defineSwitch(
  {
    questionId: 'network-isolation',
    paths: [`${networkPolicyPath}.enabled`],
    title: 'Network isolation',
    help: 'Blocks other namespaces and private networks.',
  },
  hasNetworkIsolation,
  (_, isOn) => [
    isOn
      ? buildSetOrUnsetEdit(`${networkPolicyPath}.enabled`, true)
      : buildSetOrUnsetEdit(networkPolicyPath, undefined),
  ],
)

function listRequiredItems({ config, view }: FormState): ReturnType<typeof listRequiredNetworkItems> {
  const context = {
    chartMinor: config.chart,
    platform: config.cluster.platform,
    namespace: config.release.namespace,
  }
  return hasNetworkIsolation(config, view) ? listRequiredNetworkItems(context, view.effective) : []
}

/** The paths of all lists of rules, in both layouts that the chart has had. */
const ruleListPaths = ['0.25', '0.31'].flatMap((chart) => {
  const { except: _, ...lists } = getNetworkRulePaths(chart)
  return Object.values(lists).filter((path) => path !== null)
})

export const networkIsolationSetUp: SetUp = {
  question: networkSwitch,
  ownedPaths: [networkPolicyPath],
  // Every item of these lists belongs to this set-up.
  ownsItemByListPath: Object.fromEntries(ruleListPaths.map((path) => [path, () => true])),
  updateAfterChange: (before, after) => {
    // Each list is a pair of its path and its required items. The lists have the same order in every chart.
    const oldLists = listRequiredItems(before)
    const newLists = hasNetworkIsolation(after.config, after.view)
      ? listRequiredItems(after)
      : oldLists.map(([path]) => [path, []] as const)
    return newLists.reduce<JsonObject>((values, newList, index) => {
      const [newPath, newItems] = newList
      const [oldPath = null, oldItems = []] = oldLists[index] ?? []
      if (oldPath === newPath)
        return isSameJson(oldItems, newItems) ? values : withRequiredNetworkItems(values, newList, oldItems)
      // The new chart has this list at another path, so remove our items from the old one.
      const cleanedValues = withRequiredNetworkItems(values, [oldPath, []], oldItems)
      return withRequiredNetworkItems(cleanedValues, newList, oldItems)
    }, after.config.overrides)
  },
}
