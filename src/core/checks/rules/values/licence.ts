import { t, translate } from '../../../../i18n/index.ts'
import { usesFips } from '../../../cluster/topology/fips.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { type FeatureInUse, listEnabledProFeatures } from '../../../cluster/topology/pro-features.ts'
import type { ProFeature } from '../../../chart/facts/pro-features.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { installerTraitsById } from '../../../tool-names.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Fix, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { buildSqliteFix } from '../host-cluster/without-host.ts'

// Some features of vCluster ("pro features") need the pro image and a licence from vCluster Platform. These
// rules report such features if either is missing. A feature `isRejected` if the open-source image does not
// support it. `cluster.licence` is null if the user has not stated one.

const repositoryPath = [...paths.controlPlaneStatefulSet, 'image', 'repository']

const formatFeatureNames = (features: readonly ProFeature[]): string =>
  [...new Set(features.map(({ name }) => translate(name)))].join(', ')

const embeddedEtcd = { backingStore: { etcd: { embedded: { enabled: true } } } }
const ossImage = { image: { repository: 'loft-sh/vcluster-oss' } }
const embeddedDnsExample = (exampleFields: RuleExample = {}): RuleExample => ({
  ...ruleExample.controlPlane({ coredns: { embedded: true } }),
  ...exampleFields,
})

const platformKeyPaths = ['platform', 'external.platform'].map((path) =>
  splitDottedPath(`${path}.apiKey.secretName`),
)

/** Checks whether the virtual cluster is connected to vCluster Platform, which includes the free tier. */
export const isConnectedToPlatform = ({
  hasVclusterPlatform,
  values,
}: Pick<RuleContext, 'hasVclusterPlatform' | 'values'>): boolean =>
  hasVclusterPlatform === true || platformKeyPaths.some((path) => read.string(values, path) !== '')

export const licenceRules: readonly Rule[] = [
  {
    id: 'image-oss-pro-feature',
    severity: 'error',
    title: 'Not supported by the open-source image',
    why: 'It lacks these features. It ignores an integration, and exits at startup with any of the others.',
    docs: ['loft-sh/vcluster pkg/pro@v0.36.1'],
    check(context) {
      if (!read.string(context.values, repositoryPath).endsWith('vcluster-oss')) return []
      const features = listEnabledProFeatures(context).filter(({ isRejected }) => isRejected)
      if (features.length === 0) return []
      // pkg/integrations/integrations.go@v0.36.1 registers only the metrics server.
      const message = features.every(({ path }) => path[0] === 'integrations')
        ? t`Has no effect with the image vcluster-oss: ${formatFeatureNames(features)}.`
        : t`Not supported by the image vcluster-oss: ${formatFeatureNames(features)}.`
      return [
        {
          paths: [repositoryPath, ...features.map(({ path }) => path)],
          message,
          fix: fix.toConfirm(t`Use the pro image`, editValue.unset(repositoryPath)),
        },
      ]
    },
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
    check(context) {
      const statedLicence = context.cluster.licence
      if (statedLicence === 'paid' || read.string(context.values, repositoryPath).endsWith('vcluster-oss'))
        return []
      const hasFreeTier =
        statedLicence === 'free' || (statedLicence === null && isConnectedToPlatform(context))
      // A feature that the running virtual cluster already uses must have a licence, so it is not reported.
      const runningFeatures =
        statedLicence === null && context.runningCluster ? listEnabledProFeatures(context.runningCluster) : []
      const features = listEnabledProFeatures(context).filter(
        ({ tier, name }) =>
          (!hasFreeTier || tier !== 'free') &&
          !runningFeatures.some((runningFeature) => runningFeature.name === name),
      )
      return [...new Set(features.map(({ name }) => name))].flatMap((name) => {
        const [feature, ...otherUses] = features.filter((candidate) => candidate.name === name)
        if (!feature) return []
        const suggestedFix =
          context.runningCluster || usesFips(context.values)
            ? undefined
            : buildFreeAlternativeFix(context, feature)
        return [
          {
            paths: [feature.path, ...otherUses.map(({ path }) => path)],
            message: describeLicenceNeed(context, feature),
            ...(statedLicence === null && { missingFact: 'licence' as const }),
            ...(statedLicence === 'none' && feature.isRejected && { severity: 'error' as const }),
            ...(suggestedFix && { fix: suggestedFix }),
          },
        ]
      })
    },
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

const isBackingStore = ({ path }: FeatureInUse): boolean => path[1] === 'backingStore'

/** The free alternative to these features is a command that stops or removes the control plane. */
const featuresReplacedByCommand = new Set(['Sleep', 'Scheduled deletion'])

/** Names an alternative that needs no licence and works for this installation; empty if there is none. */
function describeFreeAlternative(
  { chartMinor, cluster, deploymentMode }: RuleContext,
  feature: FeatureInUse,
): string {
  if (feature.path.join('.') === 'sync.toHost.customResources' && chartMinor >= 35)
    return t`Gateway API routes synced with sync.toHost.gatewayApi need none.`
  // Deployed etcd needs a host cluster.
  if (deploymentMode && isBackingStore(feature))
    return t`SQLite needs none, but allows only one control-plane machine.`
  const advice = translate(feature.freeAlternative ?? '')
  if (!featuresReplacedByCommand.has(feature.name)) return advice
  // The vCluster CLI neither pauses nor deletes a Standalone machine.
  if (deploymentMode === 'standalone') return ''
  const toolId = cluster.previous?.installer?.tool ?? cluster.tool
  if (!toolId || !installerTraitsById[toolId].isGitOps) return advice
  return `${advice} ${t`Stop ${installerTraitsById[toolId].title} from syncing this release first, or it may undo that.`}`
}

function describeLicenceNeed(context: RuleContext, feature: FeatureInUse): string {
  const requirement = t`${translate(feature.name)}: a vCluster Platform licence is required (${feature.tier}).`
  const advice = describeFreeAlternative(context, feature)
  return advice === '' ? requirement : `${requirement} ${advice}`
}

/** Builds a fix that replaces the feature by one that needs no licence, if there is one. */
function buildFreeAlternativeFix(context: RuleContext, feature: FeatureInUse): Fix | undefined {
  const { path } = feature
  const key = path.join('.')
  if (key === 'controlPlane.coredns.embedded')
    return fix.toConfirm(t`Run CoreDNS in its own pods`, editValue.unset(path))
  if (!isBackingStore(feature)) return undefined
  const storePath = key.includes('database') ? paths.externalDatabase : path
  if (context.deploymentMode) return buildSqliteFix(context, storePath)
  const memberEdits = context.topology.controlPlaneReplicas > 1 ? [editValue.set(paths.etcdReplicas, 3)] : []
  return fix.toConfirm(
    t`Use deployed etcd`,
    editValue.unset(storePath),
    editValue.set(paths.deployedEtcdEnabled, true),
    ...memberEdits,
  )
}
