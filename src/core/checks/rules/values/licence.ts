import { t, translate } from '../../../../i18n/index.ts'
import { usesFips } from '../../../cluster/topology/images/fips.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { type FeatureInUse, listEnabledProFeatures } from '../../../cluster/topology/pro-features.ts'
import type { ProFeature } from '../../../chart/facts/pro-features.ts'
import { groupItems } from '../../../text/values/group-by.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { installerTraitsById } from '../../../tool-names.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Fix, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { buildSqliteFix } from '../host-cluster/without-host.ts'

// Some features of vCluster, called pro features, need the pro image and a licence from vCluster Platform.
// These rules report such features if either is missing.
//
// The open-source image, vcluster-oss, has no pro features. If a pro feature under `integrations` is enabled,
// that image ignores it. If any other pro feature is enabled, that image exits at startup.

const repositoryPath = [...valuePaths.controlPlaneStatefulSet, 'image', 'repository']
const platformKeyPaths = ['platform', 'external.platform'].map((path) =>
  splitDottedPath(`${path}.apiKey.secretName`),
)

// Data for the examples of the rules.
const embeddedEtcd = { backingStore: { etcd: { embedded: { enabled: true } } } }
const ossImage = { image: { repository: 'loft-sh/vcluster-oss' } }

function embeddedDnsExample(exampleFields: RuleExample = {}): RuleExample {
  return { ...ruleExample.controlPlane({ coredns: { embedded: true } }), ...exampleFields }
}

export const licenceRules: readonly Rule[] = [
  {
    id: 'image-oss-pro-feature',
    severity: 'error',
    title: 'Not supported by the open-source image',
    why: 'It lacks these features. With some, such as embedded etcd, it exits at startup.',
    docs: ['loft-sh/vcluster pkg/pro@v0.36.1'],
    check: checkOpenSourceImage,
    examples: {
      bad: [
        ruleExample.controlPlane({ ...embeddedEtcd, statefulSet: ossImage }),
        ruleExample.controlPlane({ coredns: { embedded: true }, statefulSet: ossImage }),
      ],
      good: [ruleExample.controlPlane(embeddedEtcd), ruleExample.statefulSet(ossImage)],
    },
  },
  {
    id: 'image-pro-no-licence',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'warning',
    title: 'Licence required',
    why: 'Without a connected vCluster Platform, the control plane exits at startup or disables the feature. The free tier needs only the connection, the other tiers are paid.',
    docs: [
      'loft-sh/vcluster config/config.go@v0.36.1 (IsProFeatureEnabled)',
      'loft-sh/vcluster-docs troubleshoot/pro-feature-license-error.mdx',
    ],
    check: checkLicence,
    examples: {
      bad: [
        embeddedDnsExample(),
        embeddedDnsExample({ cluster: { licence: 'none' } }),
        ruleExample.controlPlane(embeddedEtcd),
        {
          overrides: { integrations: { certManager: { enabled: true } } },
          cluster: { licence: 'free' },
          chart: '0.36',
        },
        {
          ...ruleExample.syncToHost({ services: { patches: [{ path: 'metadata', labels: {} }] } }),
          chart: '0.32',
        },
        { overrides: { sleep: { auto: { afterInactivity: '1h' } } }, chart: '0.36' },
        ruleExample.controlPlane({ ...embeddedEtcd, statefulSet: { highAvailability: { replicas: 2 } } }),
        ...['0.34', '0.35'].map((chart) => ({
          chart,
          ...ruleExample.syncToHost({ customResources: { 'widgets.example.com': { enabled: true } } }),
        })),
        {
          chart: '0.36',
          overrides: { controlPlane: embeddedEtcd, experimental: { docker: { nodes: [{ name: 'a' }] } } },
        },
        {
          overrides: { sleep: { auto: { afterInactivity: '1h' } } },
          chart: '0.36',
          cluster: { tool: 'argo-cd' },
        },
      ],
      good: [
        embeddedDnsExample({ cluster: { licence: 'free' } }),
        {
          chart: '0.36',
          overrides: {
            controlPlane: { coredns: { embedded: true } },
            platform: { apiKey: { secretName: 'platform-key' } },
          },
        },
        {},
        { overrides: { sleep: {} }, chart: '0.36' },
        { overrides: { controlPlane: embeddedEtcd }, cluster: { licence: 'free' } },
      ],
    },
  },
]

/** Checks whether the virtual cluster is connected to vCluster Platform, which includes the free tier. */
export function isConnectedToVclusterPlatform(
  context: Pick<RuleContext, 'hasVclusterPlatform' | 'values'>,
): boolean {
  if (context.hasVclusterPlatform === true) return true
  return platformKeyPaths.some((path) => read.string(context.values, path) !== '')
}

function usesOpenSourceImage({ values }: RuleContext): boolean {
  return read.string(values, repositoryPath).endsWith('vcluster-oss')
}

function checkOpenSourceImage(context: RuleContext): readonly RawFinding[] {
  if (!usesOpenSourceImage(context)) return []
  const proImageFeatures = listEnabledProFeatures(context).filter((feature) => feature.needsProImage)
  if (proImageFeatures.length === 0) return []

  const featureNames = formatFeatureNames(proImageFeatures)
  // The image ignores integrations instead of exiting: pkg/integrations/integrations.go@v0.36.1 registers
  // only the metrics server.
  const areAllIntegrations = proImageFeatures.every(
    ({ path: [topLevelKey] }) => topLevelKey === 'integrations',
  )
  const message = areAllIntegrations
    ? t`Has no effect with the image vcluster-oss: ${featureNames}.`
    : t`Not supported by the image vcluster-oss: ${featureNames}.`
  return [
    {
      paths: [repositoryPath, ...proImageFeatures.map(({ path }) => path)],
      message,
      stops: proImageFeatures.some(({ stopsOssImage }) => stopsOssImage) ? 'api' : 'nothing',
      fix: fix.toConfirm(t`Use the pro image`, editValue.unset(repositoryPath)),
    },
  ]
}

function formatFeatureNames(features: readonly ProFeature[]): string {
  const uniqueNames = new Set(features.map(({ name }) => translate(name)))
  return [...uniqueNames].join(', ')
}

/** Returns one finding for each unlicensed feature, however many settings enable it. */
function checkLicence(context: RuleContext): readonly RawFinding[] {
  if (context.cluster.licence === 'paid' || usesOpenSourceImage(context)) return []
  const usesByFeatureName = groupItems(listUnlicensedFeatures(context), ({ name }) => name)
  return [...usesByFeatureName.values()].flatMap((featureUses) =>
    reportUnlicensedFeature(context, featureUses),
  )
}

function listUnlicensedFeatures(context: RuleContext): readonly FeatureInUse[] {
  const { cluster, runningCluster } = context
  const isLicenceUnknown = cluster.licence === null
  const hasFreeTier =
    cluster.licence === 'free' || (isLicenceUnknown && isConnectedToVclusterPlatform(context))
  // A feature that the running virtual cluster already uses must have a licence, so it is not reported.
  const runningFeatures = isLicenceUnknown && runningCluster ? listEnabledProFeatures(runningCluster) : []
  return listEnabledProFeatures(context).filter((feature) => {
    const isCoveredByFreeTier = hasFreeTier && feature.tier === 'free'
    const isAlreadyRunning = runningFeatures.some(({ name }) => name === feature.name)
    return !isCoveredByFreeTier && !isAlreadyRunning
  })
}

/** Returns one finding for all the settings that enable the same feature. */
function reportUnlicensedFeature(
  context: RuleContext,
  featureUses: readonly FeatureInUse[],
): readonly RawFinding[] {
  const [feature] = featureUses
  if (!feature) return []
  let finding: RawFinding = {
    paths: featureUses.map(({ path }) => path),
    message: describeLicenceNeed(context, feature),
  }

  const statedLicence = context.cluster.licence
  if (statedLicence === null) finding = { ...finding, missingFact: 'licence' }
  const willCertainlyFail = statedLicence === 'none' && feature.needsProImage
  // Without a licence, other features may only be disabled.
  const stops = isBackingStore(feature) ? 'api' : 'nothing'
  if (willCertainlyFail) finding = { ...finding, severity: 'error', stops }

  // The fix replaces the feature by one that needs no licence, such as embedded etcd by deployed etcd. That
  // changes the architecture, so the fix is offered only for a new virtual cluster. A user who has chosen the
  // certified FIPS build is not offered the fix either.
  const canChangeArchitecture = !context.runningCluster && !usesFips(context.values)
  if (!canChangeArchitecture) return [finding]
  const freeAlternativeFix = buildFreeAlternativeFix(context, feature)
  return freeAlternativeFix ? [{ ...finding, fix: freeAlternativeFix }] : [finding]
}

function describeLicenceNeed(context: RuleContext, feature: FeatureInUse): string {
  const requirement = t`${translate(feature.name)}: a vCluster Platform licence is required (${feature.tier}).`
  const advice = describeFreeAlternative(context, feature)
  const hasFreeAlternative = advice !== ''
  return hasFreeAlternative ? `${requirement} ${advice}` : requirement
}

const firstMinorWithGatewayApi = 35

/** Names an alternative that needs no licence and works for this installation; empty if there is none. */
function describeFreeAlternative(context: RuleContext, feature: FeatureInUse): string {
  // Gateway API routes are custom resources too. Newer charts can sync them with a separate, free setting.
  const isCustomResourceSync = feature.path.join('.') === 'sync.toHost.customResources'
  if (isCustomResourceSync && context.chartMinor >= firstMinorWithGatewayApi)
    return t`Gateway API routes synced with sync.toHost.gatewayApi need none.`
  // The usual alternative to a licensed store is deployed etcd, which needs a host cluster.
  if (isWithoutHostCluster(context) && isBackingStore(feature))
    return t`SQLite needs none, but allows only one control-plane machine.`
  const advice = translate(feature.freeAlternative ?? '')
  const advisesPauseOrDelete = feature.name === 'Sleep' || feature.name === 'Scheduled deletion'
  return advisesPauseOrDelete ? adaptPauseOrDeleteAdvice(context, advice) : advice
}

/**
 * Takes the advice to run "vcluster pause" or "vcluster delete", and adds a warning if a GitOps installer may
 * undo that command. Returns an empty text for Standalone, where neither command works.
 */
function adaptPauseOrDeleteAdvice({ cluster, deploymentMode }: RuleContext, advice: string): string {
  if (deploymentMode === 'standalone') return ''
  const runningInstallerId = cluster.previous?.installer?.tool
  const installerId = runningInstallerId ?? cluster.tool
  if (!installerId) return advice
  const installer = installerTraitsById[installerId]
  if (!installer.isGitOps) return advice
  return `${advice} ${t`Stop ${installer.title} from syncing this release first, or it may undo that.`}`
}

const highlyAvailableEtcdReplicas = 3

/** Builds a fix that replaces the feature by one that needs no licence, if there is one. */
function buildFreeAlternativeFix(context: RuleContext, feature: FeatureInUse): Fix | undefined {
  const dottedPath = feature.path.join('.')
  if (dottedPath === 'controlPlane.coredns.embedded')
    return fix.toConfirm(t`Run CoreDNS in its own pods`, editValue.unset(feature.path))
  if (!isBackingStore(feature)) return undefined
  // For an external database, the fix removes its whole section, not only the setting that needs the licence.
  const isDatabase = dottedPath.includes('database')
  const storePath = isDatabase ? valuePaths.externalDatabase : feature.path
  if (isWithoutHostCluster(context)) return buildSqliteFix(context, storePath)

  const edits = [editValue.unset(storePath), editValue.set(valuePaths.deployedEtcdEnabled, true)]
  if (context.topology.controlPlaneReplicas > 1)
    edits.push(editValue.set(valuePaths.etcdReplicas, highlyAvailableEtcdReplicas))
  return fix.toConfirm(t`Use deployed etcd`, ...edits)
}

/** Checks whether the feature is configured in `controlPlane.backingStore`. */
function isBackingStore({ path }: FeatureInUse): boolean {
  const [, sectionKey] = path
  return sectionKey === 'backingStore'
}

/** Standalone and the Docker driver are the deployment modes. Neither has a host cluster. */
function isWithoutHostCluster({ deploymentMode }: RuleContext): boolean {
  return Boolean(deploymentMode)
}
