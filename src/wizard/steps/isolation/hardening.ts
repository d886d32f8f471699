import {
  isMinorAtLeast,
  type JsonObject,
  allowNothingCidr,
  type FormView,
  type Edit,
} from '../../../core/index.ts'
import { allOf, buildSetOrUnsetEdit, getDottedValue, withDottedValue } from '../../form/conditions.ts'
import { syncsWorkloadsToHost } from '../../form/field.ts'
import type { FormState, ConfigCondition } from '../../form/step.ts'
import { defineFeatureSwitch, defineSwitch } from '../../form/switch.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import { networkPolicyPath } from './network.ts'
import { hasLimitRangePolicy, hasNetworkIsolation, hasQuota, readPodSecurityLevel } from './policies.ts'

// Three switches that harden a virtual cluster on shared nodes: internet access, kubelet metrics and tokens
// in Secrets. This file also checks whether a cluster is fully hardened, which includes the quota, Pod
// Security and network policies. Source: vcluster-docs 0.37, security/shared-nodes-hardening.mdx.

/** How a chart configures the egress rule that lets workloads reach the internet. */
interface InternetEgress {
  readonly path: string
  /** The value at `path` that blocks the internet. */
  readonly blockingValue: JsonObject
}

const publicEgressPath = `${networkPolicyPath}.workload.publicEgress`
const legacyEgressPath = `${networkPolicyPath}.outgoingConnections.ipBlock`

function getInternetEgress(chartMinor: string): InternetEgress {
  if (isMinorAtLeast(chartMinor, '0.31')) return { path: publicEgressPath, blockingValue: { enabled: false } }
  // Older charts cannot leave the rule out, so it gets a range without addresses. Its exceptions are emptied,
  // because Kubernetes rejects those outside the range.
  return { path: legacyEgressPath, blockingValue: { cidr: allowNothingCidr, except: [] } }
}

const hasInternetAccess: ConfigCondition = ({ chart }, { effectiveValues }) => {
  const { path } = getInternetEgress(chart)
  const isRuleDisabled = getDottedValue(effectiveValues, `${path}.enabled`) === false
  const isRangeEmpty = getDottedValue(effectiveValues, `${path}.cidr`) === allowNothingCidr
  return !isRuleDisabled && !isRangeEmpty
}

/** Turning the switch on unsets the rule, because the chart allows internet access by default. */
function buildInternetSwitchEdits({ config }: FormState, isOn: boolean): readonly Edit[] {
  const { path, blockingValue } = getInternetEgress(config.chart)
  return [buildSetOrUnsetEdit(path, isOn ? undefined : blockingValue)]
}

export const internetAccessSwitch = defineSwitch(
  {
    questionId: 'internet-access',
    paths: [`${publicEgressPath}.enabled`, `${legacyEgressPath}.cidr`],
    title: 'Internet access',
    help: 'Lets workloads reach public addresses.',
    when: allOf(syncsWorkloadsToHost, hasNetworkIsolation),
  },
  hasInternetAccess,
  buildInternetSwitchEdits,
)

/**
 * Keeps the internet blocked when the user switches to a chart that has another setting for it. This set-up
 * has no `ownedPaths`, because the whole network policy belongs to the set-up for network isolation.
 */
export const internetAccessSetUp: SetUp = {
  question: internetAccessSwitch,
  updateAfterChange: (before, after) => {
    const { path, blockingValue } = getInternetEgress(after.config.chart)
    const hasSettingMoved = path !== getInternetEgress(before.config.chart).path
    const shouldBlockAgain = hasSettingMoved && !hasInternetAccess(before.config, before.view)
    return shouldBlockAgain
      ? withDottedValue(after.config.overrides, path, blockingValue)
      : after.config.overrides
  },
}

const kubeletProxyPaths = ['byHostname', 'byIP'].map((key) => `networking.advanced.proxyKubelets.${key}`)
const syncedNodesPath = 'sync.fromHost.nodes'
const clearImageStatusPath = `${syncedNodesPath}.clearImageStatus`

const hasKubeletProxy: ConfigCondition = (_, { effectiveValues }) =>
  kubeletProxyPaths.some((path) => getDottedValue(effectiveValues, path) !== false)

/** Turning the switch on unsets both proxies, because they are on by default. */
const buildKubeletSwitchEdits = (_: FormState, isOn: boolean): readonly Edit[] =>
  kubeletProxyPaths.map((path) => buildSetOrUnsetEdit(path, isOn ? undefined : false))

export const kubeletMetricsSwitch = defineSwitch(
  {
    questionId: 'kubelet-metrics',
    paths: kubeletProxyPaths,
    title: 'Kubelet metrics',
    help: 'Lets tenants scrape the kubelets of shared nodes.',
  },
  hasKubeletProxy,
  buildKubeletSwitchEdits,
)

const syncsRealNodes = ({ effectiveValues }: FormView): boolean =>
  getDottedValue(effectiveValues, `${syncedNodesPath}.enabled`) === true

/** The status of a real node lists the images of all tenants, unless it is cleared. */
const areNodeImagesVisible = (view: FormView): boolean =>
  syncsRealNodes(view) && getDottedValue(view.effectiveValues, clearImageStatusPath) !== true

/**
 * Turning kubelet metrics off keeps information about shared nodes from the tenants. The images on those
 * nodes should then be hidden too.
 */
const shouldHideNodeImages = ({ config, view }: FormState): boolean =>
  !hasKubeletProxy(config, view) && syncsRealNodes(view)

/**
 * Hides the images of nodes as soon as real nodes are synced while kubelet metrics are off. A value that the
 * user has set for `clearImageStatus` stays.
 */
export const kubeletMetricsSetUp: SetUp = {
  question: kubeletMetricsSwitch,
  ownedPaths: kubeletProxyPaths,
  updateAfterChange: (before, after) => {
    const { overrides } = after.config
    const shouldStartHiding = shouldHideNodeImages(after) && !shouldHideNodeImages(before)
    if (!shouldStartHiding) return overrides
    const userValue = getDottedValue(overrides, clearImageStatusPath)
    return withDottedValue(overrides, clearImageStatusPath, userValue ?? true)
  },
}

const tokenSecretsPath = 'sync.toHost.pods.useSecretsForSATokens'

export const tokensInSecretsSwitch = defineFeatureSwitch({
  questionId: 'token-secrets',
  title: 'Tokens in Secrets',
  help: 'Otherwise, anyone who can read host pods sees them.',
  valuesWhenOn: { [tokenSecretsPath]: true },
})

export const tokenSecretsSetUp: SetUp = { question: tokensInSecretsSwitch, ownedPaths: [tokenSecretsPath] }

/** Returns the strict values of the three switches above. */
export function buildHardenedValues(chartMinor: string): JsonObject {
  const internetEgress = getInternetEgress(chartMinor)
  let values = withDottedValue({}, internetEgress.path, internetEgress.blockingValue)
  values = withDottedValue(values, tokenSecretsPath, true)
  for (const path of kubeletProxyPaths) values = withDottedValue(values, path, false)
  return values
}

/** Features with which tenants get past the quota, Pod Security or the network policies. */
const bypassFeaturePaths = [
  'sync.toHost.namespaces',
  'experimental.multiNamespaceMode',
  'sync.toHost.persistentVolumes',
  'sync.toHost.priorityClasses',
  'sync.toHost.networkPolicies',
  'integrations.kubeVirt',
]

/** Lists the paths of the bypass features that are on. */
export const listEnabledBypassFeatures = ({ effectiveValues }: FormView): readonly string[] =>
  bypassFeaturePaths.filter((path) => getDottedValue(effectiveValues, `${path}.enabled`) === true)

/** Returns the edits that hide the images in the status of real nodes, if they are still visible. */
export const buildHideNodeImagesEdits = (view: FormView): readonly Edit[] =>
  areNodeImagesVisible(view) ? [buildSetOrUnsetEdit(clearImageStatusPath, true)] : []

/** Holds if every isolation setting has its strict value. */
export const isHardened: ConfigCondition = (config, view) => {
  if (readPodSecurityLevel(view) !== 'restricted') return false
  const protections = [hasQuota, hasLimitRangePolicy, hasNetworkIsolation, tokensInSecretsSwitch.isActive]
  if (!protections.every((isEnabled) => isEnabled(config, view))) return false
  if (hasInternetAccess(config, view) || hasKubeletProxy(config, view)) return false
  return listEnabledBypassFeatures(view).length === 0 && !areNodeImagesVisible(view)
}
