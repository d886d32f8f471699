import { t } from '../../../../i18n/index.ts'
import { hasHostBudget } from '../../../cluster/topology/host-manifests.ts'
import { readArgs } from '../../../cluster/topology/args.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { buildDisruptionBudgetManifest } from '../../../chart/generators/disruption-budget.ts'
import { hasDigest } from '../../../text/formats/formats.ts'
import { bytesPerGibibyte, quantityToNumber } from '../../../text/formats/quantity.ts'
import type { JsonObject } from '../../../text/json.ts'
import { splitDottedPath, read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { buildEtcdBudgetEdits } from '../scheduling/keep-apart.ts'
import { formatValueForMessage } from '../../engine/wording.ts'
import { readEtcdQuotaBytes } from '../../../cluster/topology/etcd-quota.ts'

// These rules check "deployed etcd": the etcd StatefulSet that the chart can install next to the control
// plane as its backing store.

const serviceEnabledPath = splitDottedPath('controlPlane.backingStore.etcd.deploy.service.enabled')
const statefulSetEnabledPath = [...paths.etcdStatefulSet, 'enabled']
const extraArgsPath = [...paths.etcdStatefulSet, 'extraArgs']
const volumeSizePath = [...paths.etcdVolumeClaim, 'size']
const resourcesPath = [...paths.etcdStatefulSet, 'resources']
const etcdTemplate = 'loft-sh/vcluster chart/templates/etcd-statefulset.yaml@v0.36.1'

/**
 * The quota must stay below this share of the volume, as the write-ahead log and snapshots need space too.
 */
const maxQuotaShare = 0.8
const defaultQuotaBytes = 2 * bytesPerGibibyte

/** Suggests a volume of 2.5 times the quota, and at least 5Gi. */
const suggestVolumeSize = (quotaBytes: number): string =>
  `${Math.max(5, Math.ceil((2.5 * quotaBytes) / bytesPerGibibyte))}Gi`

const etcdExample = (statefulSet: JsonObject, deploySettings: JsonObject = {}): RuleExample =>
  ruleExample.storeAndStatefulSet({ etcd: { deploy: { enabled: true, statefulSet, ...deploySettings } } })

/** Settings of deployed etcd. */
export const etcdDeploymentRules: readonly Rule[] = [
  {
    id: 'etcd-persistence-off',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    title: 'etcd has no persistent storage',
    why: 'A single member loses everything. In a larger cluster, a replaced member starts empty and cannot rejoin.',
    docs: [etcdTemplate],
    check({ topology, values }) {
      if (
        topology.store !== 'deployed-etcd' ||
        read.switchAsString(values, paths.etcdVolumeClaimEnabled) !== 'false'
      )
        return []
      if (read.list(values, paths.etcdVolumeClaimTemplates).length > 0) return []
      const message = t`etcd has no persistent volumes, so its data is lost with its pods.`
      return [
        {
          paths: [paths.etcdVolumeClaimEnabled],
          message,
          fix: fix.safe(t`Use one volume per member`, editValue.set(paths.etcdVolumeClaimEnabled, true)),
        },
      ]
    },
    examples: {
      bad: [etcdExample({ persistence: { volumeClaim: { enabled: false } } })],
      good: [etcdExample({})],
    },
  },
  {
    id: 'etcd-quota-over-volume',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    title: 'etcd may fill its volume and crash',
    why: 'The quota must stop the database before the volume is full, and the WAL and snapshots need space too.',
    docs: ['etcd-io/website content/en/docs/v3.6/dev-guide/limit.md'],
    check({ topology, values, runningCluster }) {
      const volumeBytes = quantityToNumber(getAtPath(values, volumeSizePath))
      const usesChartClaim =
        read.switchAsString(values, paths.etcdVolumeClaimEnabled) === 'true' &&
        read.list(values, paths.etcdVolumeClaimTemplates).length === 0
      if (topology.store !== 'deployed-etcd' || !usesChartClaim || volumeBytes === null || volumeBytes <= 0)
        return []
      const quotaBytes = readEtcdQuotaBytes(values)
      if (quotaBytes < maxQuotaShare * volumeBytes) return []
      const isUnlimited = quotaBytes === Infinity

      // A flag takes one or two `items` of the list: `--name=value`, or the name and then the value.
      const flags = read.list(values, extraArgsPath)
      const flagsWithoutQuota = readArgs(flags).flatMap(({ flag, items }) =>
        formatValueForMessage(flag).startsWith('--quota-backend-bytes=') ? [] : items,
      )
      const hasQuotaFlag = flagsWithoutQuota.length < flags.length
      const volume = formatValueForMessage(getAtPath(values, volumeSizePath))
      const message = isUnlimited
        ? t`A volume of ${volume} is too small for an etcd database without a quota.`
        : t`A volume of ${volume} is too small for an etcd quota of ${Number((quotaBytes / bytesPerGibibyte).toFixed(2))} GiB.`

      // The fixes enlarge the volume, which is offered only before the first installation, or lower the
      // quota.
      const largerSize = suggestVolumeSize(quotaBytes)
      const fixes = [
        ...(isUnlimited || runningCluster
          ? []
          : [fix.toConfirm(t`Use a volume of ${largerSize}`, editValue.set(volumeSizePath, largerSize))]),
        ...(hasQuotaFlag && defaultQuotaBytes < maxQuotaShare * volumeBytes
          ? [
              fix.toConfirm(
                t`Use the default quota of 2 GiB`,
                editValue.set(extraArgsPath, flagsWithoutQuota),
              ),
            ]
          : []),
      ]
      const [mainFix, ...otherFixes] = fixes
      return [
        {
          paths: hasQuotaFlag ? [extraArgsPath, volumeSizePath] : [volumeSizePath],
          message,
          ...(mainFix ? { fix: mainFix } : {}),
          alternatives: otherFixes,
        },
      ]
    },
    examples: {
      bad: [
        etcdExample({ persistence: { volumeClaim: { size: '2Gi' } } }),
        etcdExample({ extraArgs: ['--quota-backend-bytes=8589934592'] }),
        etcdExample({ extraArgs: ['--quota-backend-bytes', '-1'] }),
        etcdExample({ persistence: { volumeClaim: { size: '2560Mi' } } }),
        ...['2560Mi', '2561Mi'].map((volume) =>
          etcdExample({
            extraArgs: ['--quota-backend-bytes=3000000000'],
            persistence: { volumeClaim: { size: volume } },
          }),
        ),
      ],
      good: [
        etcdExample({}),
        etcdExample({
          extraArgs: ['--quota-backend-bytes=8589934592'],
          persistence: { volumeClaim: { size: '20Gi' } },
        }),
        etcdExample({ persistence: { volumeClaim: { size: '2561Mi' } } }),
      ],
    },
  },
  {
    id: 'etcd-resources-tiny',
    severity: 'info',
    skipIfAmbiguous: 'store',
    title: 'Low resource requests for etcd',
    why: 'The chart requests 20m CPU and 150Mi, which is enough to start. On a busy node, such a pod is slow and among the first to be evicted.',
    docs: ['loft-sh/vcluster chart/values.yaml@v0.36.1'],
    check({ topology, overrides, cluster }) {
      const isDefault = getAtPath(overrides, resourcesPath) === undefined
      if (topology.store !== 'deployed-etcd' || cluster.intent === 'development' || !isDefault) return []
      const recommendedResources = {
        requests: { cpu: '200m', memory: '512Mi' },
        limits: { cpu: '1000m', memory: '2Gi' },
      }
      const message = t`etcd is guaranteed no more than 20m CPU and 150Mi of memory.`
      return [
        {
          paths: [resourcesPath],
          message,
          fix: fix.safe(
            t`Request 200m CPU and 512Mi, limit to 1 CPU and 2Gi`,
            editValue.set(resourcesPath, recommendedResources),
          ),
        },
      ]
    },
    examples: {
      bad: [{ ...etcdExample({}), cluster: { intent: 'production' } }],
      good: [
        etcdExample({}),
        { ...etcdExample({ resources: { requests: { cpu: '200m' } } }), cluster: { intent: 'production' } },
      ],
    },
  },
  {
    id: 'etcd-service-disabled',
    severity: 'info',
    skipIfAmbiguous: 'store',
    title: 'API server may use etcd members that are not ready',
    why: 'It connects through the headless Service instead, which also lists members that are not ready.',
    docs: ['loft-sh/vcluster pkg/k8s/k8s.go@v0.36.1'],
    check: ({ topology, values }) =>
      topology.store === 'deployed-etcd' && read.switchAsString(values, serviceEnabledPath) === 'false'
        ? [
            {
              paths: [serviceEnabledPath],
              message: t`The etcd client Service is disabled, so the API server may use members that are not ready.`,
              fix: fix.safe(t`Enable the Service`, editValue.unset(serviceEnabledPath)),
            },
          ]
        : [],
    examples: { bad: [etcdExample({}, { service: { enabled: false } })], good: [etcdExample({})] },
  },
  {
    id: 'etcd-statefulset-disabled',
    severity: 'info',
    skipIfAmbiguous: 'store',
    title: 'The chart deploys no etcd',
    why: 'It creates only the Services. You must deploy etcd pods with the labels and certificates that it expects.',
    docs: [etcdTemplate, 'loft-sh/vcluster chart/templates/etcd-service.yaml@v0.24.2'],
    check: ({ topology, values }) =>
      topology.store === 'deployed-etcd' && read.switchAsString(values, statefulSetEnabledPath) === 'false'
        ? [
            {
              paths: [statefulSetEnabledPath],
              message: t`The chart creates Services for etcd, but no etcd pods.`,
              fix: fix.toConfirm(t`Deploy the etcd pods`, editValue.unset(statefulSetEnabledPath)),
            },
          ]
        : [],
    examples: { bad: [etcdExample({ enabled: false })], good: [etcdExample({})] },
  },
]

const imagePath = [...paths.etcdStatefulSet, 'image']
const tagPath = [...imagePath, 'tag']

/** Returns the minor and patch number of an etcd 3 tag, or null for any other text. */
function parseEtcdVersion(text: string): readonly [minor: number, patch: number] | null {
  const match = /^v?3\.(\d+)\.(\d+)/.exec(text)
  return match ? [Number(match[1]), Number(match[2])] : null
}

/** Returns `3.6.4` for the tags `v3.6.4` and `3.6.4-0`. */
const extractVersion = (text: string): string | null => /3\.\d+\.\d+/.exec(text)?.[0] ?? null

/** etcd got /livez and /readyz in 3.5.11 and 3.4.29. Source: its changelogs. */
const hasHealthEndpoints = ([minor, patch]: readonly [minor: number, patch: number]): boolean =>
  minor > 5 || (minor === 5 && patch >= 11) || (minor === 4 && patch >= 29)

const imageExample = (settings: JsonObject): RuleExample => ruleExample.etcdStatefulSet({ image: settings })

/** The image of deployed etcd. */
export const etcdImageRules: readonly Rule[] = [
  {
    id: 'etcd-image-tag-format',
    severity: 'error',
    skipIfAmbiguous: 'store',
    title: 'etcd image cannot be pulled',
    why: 'registry.k8s.io tags etcd as 3.6.4-0, quay.io/coreos/etcd as v3.6.4.',
    docs: ['loft-sh/vcluster-docs _fragments/safely-upgrade-etcd.mdx'],
    check({ topology, values, catalog }) {
      if (!topology.hasEtcdStatefulSet) return []
      const defaultTag = read.string(catalog.defaults, tagPath)
      const registry = read.string(values, [...imagePath, 'registry'])
      const configuredTag = read.string(values, tagPath)
      if (hasDigest(configuredTag)) return []
      const isKubernetesRegistry = registry === 'registry.k8s.io'
      const isQuay =
        registry === 'quay.io' && read.string(values, [...imagePath, 'repository']) === 'coreos/etcd'
      if (!isKubernetesRegistry && !isQuay) return []
      const isValidTag = isKubernetesRegistry
        ? /^3\.\d+\.\d+-\d+$/.test(configuredTag)
        : configuredTag.startsWith('v')
      if (isValidTag) return []
      const suggestedTag = isQuay
        ? `v${extractVersion(configuredTag) ?? extractVersion(defaultTag) ?? ''}`
        : defaultTag
      const message = isQuay
        ? t`quay.io tags etcd with a leading v: use ${suggestedTag} instead of ${configuredTag || t`nothing`}.`
        : t`registry.k8s.io has no etcd "${configuredTag}": its tags look like ${defaultTag}.`
      const fixEdit = isQuay ? editValue.set(tagPath, suggestedTag) : editValue.unset(tagPath)
      return [
        {
          paths: [tagPath, [...imagePath, 'registry']],
          message,
          fix: fix.safe(t`Use ${suggestedTag}`, fixEdit),
        },
      ]
    },
    examples: {
      bad: [
        imageExample({ tag: 'v3.6.4' }),
        imageExample({ registry: 'quay.io', repository: 'coreos/etcd', tag: '3.6.4-0' }),
      ],
      good: [
        imageExample({ tag: `3.6.4-0@sha256:${'a'.repeat(64)}` }),
        imageExample({ tag: '3.6.4-0' }),
        imageExample({ registry: 'registry.example.com', tag: 'my-etcd' }),
      ],
    },
  },
  {
    id: 'etcd-image-too-old',
    severity: 'error',
    versions: { from: '0.28' },
    skipIfAmbiguous: 'store',
    title: 'etcd keeps restarting',
    why: 'Since 0.28, the probes call /livez and /readyz, which etcd introduced in 3.5.11.',
    docs: [
      'loft-sh/vcluster chart/templates/etcd-statefulset.yaml@v0.28.0',
      'etcd-io/website content/en/docs/v3.5/op-guide/monitoring.md',
    ],
    check({ topology, values }) {
      const version = topology.hasEtcdStatefulSet ? parseEtcdVersion(read.string(values, tagPath)) : null
      if (!version || hasHealthEndpoints(version)) return []
      const message = t`etcd 3.${version.join('.')} has no /livez and /readyz, so its startup probe always fails.`
      return [{ paths: [tagPath], message, fix: fix.safe(t`Use the default tag`, editValue.unset(tagPath)) }]
    },
    examples: {
      bad: [imageExample({ tag: '3.5.10-0' }), imageExample({ tag: '3.4.28-0' })],
      good: [
        imageExample({ tag: '3.5.11-0' }),
        imageExample({ tag: '3.4.29-0' }),
        {},
        imageExample({ tag: '3.6.0-0' }),
      ],
    },
  },
]

const threeMemberSettings = {
  backingStore: { etcd: { deploy: { enabled: true, statefulSet: { highAvailability: { replicas: 3 } } } } },
}

export const etcdBudgetMissingRule: Rule = {
  id: 'etcd-no-pdb',
  severity: 'warning',
  skipIfAmbiguous: 'store',
  title: 'Node drains can evict several etcd members at once',
  why: 'Without a quorum of members, the API is down. The chart has no disruption budget for etcd, and the one for the control plane does not cover it.',
  docs: ['loft-sh/vcluster chart/templates/pod-disruption-budget.yaml@v0.36.1'],
  check(context) {
    const { topology, values } = context
    const members = topology.etcdReplicas
    if (topology.store !== 'deployed-etcd' || members < 3 || hasHostBudget(values, 'vcluster-etcd')) return []
    const message = t`The ${members} etcd members have no disruption budget, so etcd may lose its quorum during maintenance.`
    const [budgetEdit] = buildEtcdBudgetEdits(context)
    const fixPart = budgetEdit && { fix: fix.safe(t`Add a disruption budget for etcd`, budgetEdit) }
    return [{ paths: [paths.etcdReplicas], message, ...fixPart }]
  },
  examples: {
    bad: [
      ruleExample.controlPlane(threeMemberSettings),
      {
        overrides: {
          controlPlane: threeMemberSettings,
          experimental: {
            deploy: { host: { manifestsTemplate: buildDisruptionBudgetManifest('vcluster') } },
          },
        },
      },
    ],
    good: [
      {},
      {
        overrides: {
          controlPlane: threeMemberSettings,
          experimental: {
            deploy: { host: { manifestsTemplate: buildDisruptionBudgetManifest('vcluster-etcd') } },
          },
        },
      },
    ],
  },
}
