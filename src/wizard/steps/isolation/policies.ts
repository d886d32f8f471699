import { asMap, type JsonObject, type FormView, type Path, type Edit } from '../../../core/index.ts'
import { buildSetOrUnsetEdit, getDottedValue } from '../../form/conditions.ts'
import {
  listRequiredNetworkLists,
  networkPolicyPath,
  networkRuleListPaths,
  type RequiredNetworkList,
  updateRequiredNetworkList,
} from './network.ts'
import { buildControlPlaneLimits } from './control-plane-limits.ts'
import type { FormState, ConfigCondition } from '../../form/step.ts'
import { defineSwitch } from '../../form/switch.ts'
import { createRequiredValuesUpdater } from '../../set-ups/keep-updated.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import { differsFromStartingPoint } from '../start/starting-point-diff.ts'
import {
  computeNodeServiceQuotaUsage,
  computeOwnQuotaUsage,
  computeNodePortQuotaUsage,
  buildRaisedQuota,
} from './quota.ts'
import { readLastKnownFacts } from '../start/known-facts.ts'

// The switches for three policies: the ResourceQuota, the LimitRange (default requests and limits of
// containers) and network isolation. Each policy has a set-up, which keeps the policy up to date when other
// settings change. For example, more replicas of the control plane require a higher quota.
//
// The chart couples the quota and the LimitRange. Enabling either creates both, unless the other is
// explicitly disabled.

const quotaPath = 'policies.resourceQuota'
export const limitRangePath = 'policies.limitRange'
export const podSecurityPath = 'policies.podSecurityStandard'

/** Checks whether the chart creates the quota or the LimitRange. `enabled` may be a boolean or a text. */
function doesChartCreatePolicy(values: JsonObject, policyPath: string): boolean {
  const readEnabled = (path: string) => getDottedValue(values, `${path}.enabled`) ?? null
  const isEitherEnabled = [quotaPath, limitRangePath]
    .map(readEnabled)
    .some((value) => value === true || value === 'true')
  if (!isEitherEnabled) return false
  // A search in the JSON finds both spellings: the boolean `false` and the text `"false"`.
  const isExplicitlyDisabled = JSON.stringify(readEnabled(policyPath)).includes('false')
  return !isExplicitlyDisabled
}

export const hasQuota: ConfigCondition = (_, { effectiveValues }) =>
  doesChartCreatePolicy(effectiveValues, quotaPath)
export const hasLimitRangePolicy: ConfigCondition = (_, { effectiveValues }) =>
  doesChartCreatePolicy(effectiveValues, limitRangePath)
export const hasNetworkIsolation: ConfigCondition = (_, { effectiveValues }) =>
  getDottedValue(effectiveValues, `${networkPolicyPath}.enabled`) === true

/** Returns the Pod Security level if it restricts anything. */
export function readPodSecurityLevel({ effectiveValues }: FormView): 'baseline' | 'restricted' | null {
  const level = getDottedValue(effectiveValues, podSecurityPath)
  return level === 'baseline' || level === 'restricted' ? level : null
}

function hasSettingsBesidesEnabled(overrides: JsonObject, policyPath: string): boolean {
  const keys = Object.keys(asMap(getDottedValue(overrides, policyPath)))
  return keys.some((key) => key !== 'enabled')
}

function buildEnableEdit(policyPath: string): Edit {
  return buildSetOrUnsetEdit(`${policyPath}.enabled`, true)
}

function buildRemoveEdit(path: string): Edit {
  return buildSetOrUnsetEdit(path, undefined)
}

/**
 * Replaces all settings of a policy with `enabled: false`, so that it stays off while the coupled policy is
 * on.
 */
function buildDisableEdit(policyPath: string): Edit {
  return buildSetOrUnsetEdit(policyPath, { enabled: false })
}

// The quota

export const quotaSwitch = defineSwitch(
  {
    questionId: 'quota',
    paths: [`${quotaPath}.enabled`],
    title: 'Quota',
    help: 'Caps the total requests of all pods.',
  },
  hasQuota,
  buildQuotaSwitchEdits,
)

/**
 * Turning the quota on also turns on the LimitRange. Turning the quota off also removes the LimitRange,
 * unless the user has changed its settings.
 */
function buildQuotaSwitchEdits({ config, view }: FormState, isOn: boolean): readonly Edit[] {
  if (isOn) return [buildEnableEdit(quotaPath), buildEnableEdit(limitRangePath)]
  const shouldKeepLimitRange =
    hasLimitRangePolicy(config, view) && hasSettingsBesidesEnabled(config.overrides, limitRangePath)
  if (shouldKeepLimitRange) return [buildDisableEdit(quotaPath), buildEnableEdit(limitRangePath)]
  return [buildRemoveEdit(quotaPath), buildRemoveEdit(limitRangePath)]
}

/**
 * Returns the values that make room in the quota for the virtual cluster's own pods. They are empty without a
 * quota, and null (unknown) while the chart is not rendered.
 */
function buildQuotaForPods({ config, view }: FormState): JsonObject | null {
  if (!hasQuota(config, view)) return {}
  if (view.manifests.length === 0) return null
  return buildRaisedQuota(computeOwnQuotaUsage({ config, view }))
}

/** Returns the values that make room in the quota for the Services of nodes, and for node ports. */
function buildQuotaForServices({ config, view }: FormState): JsonObject {
  if (!hasQuota(config, view)) return {}
  const { nodeCount } = readLastKnownFacts(config)
  const serviceUsage = computeNodeServiceQuotaUsage(view.effectiveValues, nodeCount)
  const nodePortUsage = computeNodePortQuotaUsage(view.effectiveValues)
  return buildRaisedQuota(new Map([...serviceUsage, ...nodePortUsage]))
}

// An updater gets the form before and after a change, and returns the new overrides. It calls the given
// function for both states, and writes the values that differ. It never overwrites a value that the user has
// set.
const updateQuotaForPods = createRequiredValuesUpdater(buildQuotaForPods)
const updateQuotaForServices = createRequiredValuesUpdater(buildQuotaForServices)

/** Runs both updaters. The second one starts from the overrides that the first one has returned. */
function updateQuota(before: FormState, after: FormState): JsonObject {
  const overrides = updateQuotaForPods(before, after)
  const afterFirstUpdate = { ...after, config: { ...after.config, overrides } }
  return updateQuotaForServices(before, afterFirstUpdate)
}

export const quotaSetUp: SetUp = {
  question: quotaSwitch,
  ownedPaths: [quotaPath],
  updateAfterChange: updateQuota,
}

// The LimitRange

export const limitRangeSwitch = defineSwitch(
  {
    questionId: 'default-limits',
    paths: [`${limitRangePath}.enabled`],
    title: 'Default requests and limits',
    help: 'For containers that set none. A quota needs them.',
  },
  hasLimitRangePolicy,
  buildLimitRangeSwitchEdits,
)

/**
 * Turns the LimitRange on or off, and leaves the quota as it is. The chart couples the two policies, so the
 * values must usually state whether the quota is on.
 */
function buildLimitRangeSwitchEdits({ config, view }: FormState, isOn: boolean): readonly Edit[] {
  if (hasQuota(config, view)) {
    const limitRangeEdit = isOn ? buildEnableEdit(limitRangePath) : buildDisableEdit(limitRangePath)
    return [buildEnableEdit(quotaPath), limitRangeEdit]
  }

  const quotaEnabledPath = `${quotaPath}.enabled`
  const keepQuotaOffEdit = buildSetOrUnsetEdit(quotaEnabledPath, false)
  if (isOn) return [keepQuotaOffEdit, buildEnableEdit(limitRangePath)]

  // Both policies are off now. The quota keeps `enabled: false` only next to other settings, such as a CPU
  // limit.
  const hasQuotaSettings = hasSettingsBesidesEnabled(config.overrides, quotaPath)
  const quotaEdit = hasQuotaSettings ? keepQuotaOffEdit : buildRemoveEdit(quotaEnabledPath)
  return [quotaEdit, buildRemoveEdit(limitRangePath)]
}

/**
 * Returns the container limits that the wizard adds to the control plane and etcd. Without these limits,
 * their containers would get the defaults of the LimitRange. The result includes the limits that the wizard
 * has added earlier, but no limit of the user.
 */
export function computeAddedContainerLimits({ config, view }: FormState): JsonObject {
  if (!hasLimitRangePolicy(config, view)) return {}
  return buildControlPlaneLimits(view.effectiveValues, (limitPath) =>
    canWizardHaveAddedLimit(config, limitPath),
  )
}

/**
 * Rules out the limits that may have been there from the start: all limits in a file that the user has
 * brought, and the limits of the starting point.
 */
function canWizardHaveAddedLimit(config: FormState['config'], limitPath: Path): boolean {
  const hasUserBroughtFile = config.start.presetId === null
  if (hasUserBroughtFile) return false
  return differsFromStartingPoint(config, limitPath)
}

export const limitRangeSetUp: SetUp = {
  question: limitRangeSwitch,
  ownedPaths: [limitRangePath],
  updateAfterChange: createRequiredValuesUpdater(computeAddedContainerLimits),
}

// Network isolation

export const networkIsolationSwitch = defineSwitch(
  {
    questionId: 'network-isolation',
    paths: [`${networkPolicyPath}.enabled`],
    title: 'Network isolation',
    help: 'Blocks other namespaces and private networks.',
  },
  hasNetworkIsolation,
  buildNetworkSwitchEdits,
)

function buildNetworkSwitchEdits(_: FormState, isOn: boolean): readonly Edit[] {
  return [isOn ? buildEnableEdit(networkPolicyPath) : buildRemoveEdit(networkPolicyPath)]
}

/**
 * Updates the lists of the network policy, such as its rules and blocked IP ranges. The items that the
 * settings required before a change are replaced with the items that they require now.
 */
function updateNetworkPolicy(before: FormState, after: FormState): JsonObject {
  const oldLists = hasNetworkIsolation(before.config, before.view) ? listRequiredLists(before) : []
  // Without network isolation, the old lists no longer require any items.
  const newLists = hasNetworkIsolation(after.config, after.view)
    ? listRequiredLists(after)
    : oldLists.map((list) => ({ ...list, items: [] }))
  let overrides = after.config.overrides
  for (const newList of newLists) {
    const oldList = oldLists.find(({ id }) => id === newList.id)
    overrides = updateRequiredNetworkList(overrides, oldList, newList)
  }
  return overrides
}

function listRequiredLists({ config, view }: FormState): readonly RequiredNetworkList[] {
  const { chart, release } = config
  return listRequiredNetworkLists(
    { chartMinor: chart, platform: readLastKnownFacts(config).platform, releaseNamespace: release.namespace },
    view.effectiveValues,
  )
}

// Several set-ups can share a list, such as a list of flags. So a set-up has a test for each of its lists,
// which says whether an item belongs to the set-up. In the lists of network rules, every item belongs to
// network isolation.
const acceptEveryItem = (): boolean => true
const itemTestsByListPath = Object.fromEntries(networkRuleListPaths.map((path) => [path, acceptEveryItem]))

export const networkIsolationSetUp: SetUp = {
  question: networkIsolationSwitch,
  ownedPaths: [networkPolicyPath],
  ownsItemByListPath: itemTestsByListPath,
  updateAfterChange: updateNetworkPolicy,
}
