import { isAtLeast, type JsonObject, unreachableCidr, type DerivedView } from '../../../core/index.ts'
import { allOf, buildSetOrUnsetEdit, getDottedValue, withDottedValue } from '../../form/conditions.ts'
import { syncsWorkloadsToHost } from '../../form/field.ts'
import type { FormState, ConfigCondition } from '../../form/step.ts'
import { defineFeatureSwitch, defineSwitch } from '../../form/switch.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import { networkPolicyPath } from './network.ts'
import { hasLimits, hasNetworkIsolation, hasQuota, readPodSecurityLevel } from './policies.ts'
import type { Edit } from '../../../core/config.ts'

// Three switches that harden a virtual cluster on shared nodes, in addition to the quota, Pod Security and
// network policies: internet access, kubelet metrics and tokens in Secrets.
// Source: vcluster-docs 0.37, security/shared-nodes-hardening.mdx.

const publicEgressPath = `${networkPolicyPath}.workload.publicEgress`
const legacyEgressPath = `${networkPolicyPath}.outgoingConnections.ipBlock`

const getEgressPath = (chart: string): string =>
  isAtLeast(chart, '0.31') ? publicEgressPath : legacyEgressPath

/**
 * Returns the settings that block the internet. Before 0.31, the egress rule cannot be left out, so it gets a
 * range without addresses. Its exceptions are emptied, because Kubernetes rejects those outside the range.
 */
const buildClosedEgress = (chart: string): JsonObject =>
  isAtLeast(chart, '0.31') ? { enabled: false } : { cidr: unreachableCidr, except: [] }

const hasInternet: ConfigCondition = ({ chart }, { effective }) =>
  getDottedValue(effective, `${getEgressPath(chart)}.enabled`) !== false &&
  getDottedValue(effective, `${getEgressPath(chart)}.cidr`) !== unreachableCidr

export const internetSwitch = defineSwitch(
  {
    questionId: 'internet-access',
    paths: [`${publicEgressPath}.enabled`, `${legacyEgressPath}.cidr`],
    title: 'Internet access',
    help: 'Lets workloads reach public addresses.',
    when: allOf(syncsWorkloadsToHost, hasNetworkIsolation),
  },
  hasInternet,
  ({ config: { chart } }, isOn) => [
    buildSetOrUnsetEdit(getEgressPath(chart), isOn ? undefined : buildClosedEgress(chart)),
  ],
)

export const internetAccessSetUp: SetUp = {
  question: internetSwitch,
  // If internet access is off, keep it off when the user switches to a chart that has another setting for it.
  updateAfterChange: (before, { config: { chart, overrides } }) =>
    getEgressPath(before.config.chart) === getEgressPath(chart) || hasInternet(before.config, before.view)
      ? overrides
      : withDottedValue(overrides, getEgressPath(chart), buildClosedEgress(chart)),
}

const kubeletProxyPaths = ['byHostname', 'byIP'].map((key) => `networking.advanced.proxyKubelets.${key}`)
const syncedNodesPath = 'sync.fromHost.nodes'
const clearImageStatusPath = `${syncedNodesPath}.clearImageStatus`

export const kubeletSwitch = defineSwitch(
  {
    questionId: 'kubelet-metrics',
    paths: kubeletProxyPaths,
    title: 'Kubelet metrics',
    help: 'Lets tenants scrape the kubelets of shared nodes.',
  },
  (_, { effective }) => kubeletProxyPaths.some((path) => getDottedValue(effective, path) !== false),
  (_, isOn) => kubeletProxyPaths.map((path) => buildSetOrUnsetEdit(path, isOn ? undefined : false)),
)

/**
 * Checks whether real nodes are synced while kubelet metrics are off. The status of a real node lists the
 * images of all tenants.
 */
const shouldHideNodeImages = ({ config, view }: FormState): boolean =>
  !kubeletSwitch.isActive(config, view) &&
  getDottedValue(view.effective, `${syncedNodesPath}.enabled`) === true

/** When it becomes necessary, hides the images in the status of nodes, unless the user has set that. */
export const kubeletMetricsSetUp: SetUp = {
  question: kubeletSwitch,
  ownedPaths: kubeletProxyPaths,
  updateAfterChange: (before, after) => {
    const { overrides } = after.config
    const becomesNecessary = shouldHideNodeImages(after) && !shouldHideNodeImages(before)
    return becomesNecessary
      ? withDottedValue(
          overrides,
          clearImageStatusPath,
          getDottedValue(overrides, clearImageStatusPath) ?? true,
        )
      : overrides
  },
}

const tokenSecretsPath = 'sync.toHost.pods.useSecretsForSATokens'

export const tokenSwitch = defineFeatureSwitch({
  questionId: 'token-secrets',
  title: 'Tokens in Secrets',
  help: 'Otherwise, anyone who can read host pods sees them.',
  valuesWhenOn: { [tokenSecretsPath]: true },
})

export const tokenSecretsSetUp: SetUp = { question: tokenSwitch, ownedPaths: [tokenSecretsPath] }

/** Returns the strict values of the three switches above. */
export function buildHardenedValues(chart: string): JsonObject {
  let values = withDottedValue({}, getEgressPath(chart), buildClosedEgress(chart))
  values = withDottedValue(values, tokenSecretsPath, true)
  for (const path of kubeletProxyPaths) values = withDottedValue(values, path, false)
  return values
}

/** Features with which tenants get past the quota, Pod Security or the network policies. */
const bypassSections = [
  'sync.toHost.namespaces',
  'experimental.multiNamespaceMode',
  'sync.toHost.persistentVolumes',
  'sync.toHost.priorityClasses',
  'sync.toHost.networkPolicies',
  'integrations.kubeVirt',
]

/** Lists the sections of those features that are on. */
export const listEnabledBypasses = ({ effective }: DerivedView): readonly string[] =>
  bypassSections.filter((path) => getDottedValue(effective, `${path}.enabled`) === true)

/** Returns the edits that hide the images in the status of real nodes, if they are still visible. */
export const buildHideNodeImagesEdits = ({ effective }: DerivedView): readonly Edit[] =>
  getDottedValue(effective, `${syncedNodesPath}.enabled`) === true &&
  getDottedValue(effective, clearImageStatusPath) !== true
    ? [buildSetOrUnsetEdit(clearImageStatusPath, true)]
    : []

/** Holds if every isolation setting has its strict value. */
export const isHardened: ConfigCondition = (config, view) => {
  if (readPodSecurityLevel(view) !== 'restricted') return false
  const protections = [hasQuota, hasLimits, hasNetworkIsolation, tokenSwitch.isActive]
  if (!protections.every((isEnabled) => isEnabled(config, view))) return false
  if (internetSwitch.isActive(config, view) || kubeletSwitch.isActive(config, view)) return false
  return listEnabledBypasses(view).length === 0 && buildHideNodeImagesEdits(view).length === 0
}
