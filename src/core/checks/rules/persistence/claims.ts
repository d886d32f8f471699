import { t } from '../../../../i18n/index.ts'
import { type VolumeClaimSettings, listVolumeClaimSettings } from '../../../cluster/topology/volumes.ts'
import { bytesPerGibibyte, quantityToNumber } from '../../../text/formats/quantity.ts'
import type { Json, JsonArray, Path } from '../../../text/json.ts'
import { read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { repairByteQuantity } from '../high-availability/resource-units.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { formatComponentName, formatValueForMessage } from '../../engine/wording.ts'

// These rules check the access modes and the sizes of the volume claims of the control plane and of etcd.

const docs = [
  'loft-sh/vcluster chart/templates/_persistence.tpl@v0.36.1',
  'loft-sh/vcluster chart/templates/etcd-statefulset.yaml@v0.36.1',
]
const usableAccessModes: readonly Json[] = ['ReadWriteOnce', 'ReadWriteOncePod', 'ReadWriteMany']
const maxShownValueLength = 40

/**
 * Checks the access modes of each claim that the chart renders from `volumeClaim`. `describeFault` returns
 * null for modes that are fine.
 */
function checkAccessModes(
  context: RuleContext,
  describeFault: (modes: JsonArray, claim: VolumeClaimSettings) => string | null,
): readonly RawFinding[] {
  return listVolumeClaimSettings(context)
    .filter(({ usesVolumeClaimSetting }) => usesVolumeClaimSetting)
    .flatMap((claim) => {
      const path = [...claim.volumeClaimPath, 'accessModes']
      if (!Array.isArray(getAtPath(context.values, path))) return []
      const text = describeFault(read.list(context.values, path), claim)
      if (text === null) return []
      return [
        {
          paths: [path],
          message: text,
          fix: fix.safe(t`Use ReadWriteOnce`, editValue.set(path, ['ReadWriteOnce'])),
        },
      ]
    })
}

const accessModeExample = (...accessModes: JsonArray): RuleExample => ruleExample.volumeClaim({ accessModes })
const etcdAccessModeExample = (...accessModes: JsonArray): RuleExample =>
  ruleExample.etcdVolumeClaim({ accessModes })

export const accessModeRules: readonly Rule[] = [
  {
    id: 'accessmodes-invalid',
    severity: 'error',
    skipIfAmbiguous: 'store',
    title: 'Unusable access mode',
    why: 'Kubernetes accepts ReadWriteOnce, ReadWriteOncePod, ReadWriteMany and ReadOnlyMany, but a read-only volume cannot store data.',
    docs: ['https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes'],
    check: (context) =>
      checkAccessModes(context, (modes) => {
        const unusableModes = modes.filter((mode) => !usableAccessModes.includes(mode))
        return unusableModes.length === 0
          ? null
          : t`The access mode ${JSON.stringify(unusableModes[0])} does not work here: use ReadWriteOnce.`
      }),
    examples: {
      bad: [accessModeExample('RWO'), etcdAccessModeExample('ReadOnlyMany')],
      good: [accessModeExample('ReadWriteOncePod'), {}],
    },
  },
  {
    id: 'accessmodes-multiple',
    severity: 'error',
    skipIfAmbiguous: 'store',
    title: 'Only one access mode is supported here',
    why: 'The chart renders the list without commas, so Kubernetes reads the unknown mode "ReadWriteOnce ReadWriteMany". Use volumeClaimTemplates to set several.',
    docs,
    check: (context) =>
      checkAccessModes(context, (modes, { componentName }) => {
        if (modes.length <= 1) return null
        return componentName === 'etcd'
          ? t`The chart merges the ${modes.length} access modes of etcd into one invalid value.`
          : t`The chart merges the ${modes.length} access modes of the control plane into one invalid value.`
      }),
    examples: {
      bad: [
        accessModeExample('ReadWriteOnce', 'ReadWriteMany'),
        etcdAccessModeExample('ReadWriteOnce', 'ReadWriteOncePod'),
      ],
      good: [accessModeExample('ReadWriteOnce'), {}],
    },
  },
  {
    id: 'accessmodes-rwx',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    title: 'ReadWriteMany volumes are slow and risky for databases',
    why: 'They are usually NFS, SMB or CephFS: slow to write, with file locks that SQLite and etcd cannot rely on. Each pod has its own volume, so none needs to be shared.',
    docs: ['etcd-io/website content/en/docs/v3.6/op-guide/hardware.md'],
    check: (context) =>
      checkAccessModes(context, (modes, { componentName }) => {
        if (modes.length !== 1 || modes[0] !== 'ReadWriteMany') return null
        return componentName === 'etcd'
          ? t`ReadWriteMany usually means a network file system, which can corrupt the data of etcd.`
          : t`ReadWriteMany usually means a network file system, which can corrupt the data of the control plane.`
      }),
    examples: {
      bad: [accessModeExample('ReadWriteMany'), etcdAccessModeExample('ReadWriteMany')],
      good: [accessModeExample('ReadWriteOnce'), {}],
    },
  },
]

interface ClaimSize {
  readonly claim: VolumeClaimSettings
  readonly path: Path
  /** The size as the values give it, such as `10Gi`. */
  readonly configured: Json
  /** Null if it is not a valid quantity. */
  readonly bytes: number | null
}

/** Lists the sizes of the claims that the chart renders from `volumeClaim`. */
function listClaimSizes(context: RuleContext): readonly ClaimSize[] {
  return listVolumeClaimSettings(context)
    .filter(({ usesVolumeClaimSetting }) => usesVolumeClaimSetting)
    .flatMap((claim) => {
      const path = [...claim.volumeClaimPath, 'size']
      const configured = getAtPath(context.values, path)
      return configured === undefined
        ? []
        : [{ claim, path, configured, bytes: quantityToNumber(configured) }]
    })
}

/**
 * The default size of 5Gi holds the largest etcd database with its write-ahead log, so asking for more is
 * only advice.
 */
const lowerSeverityIfLarge = (bytes: number | null): Pick<RawFinding, 'severity'> =>
  (bytes ?? 0) >= 5 * bytesPerGibibyte ? { severity: 'info' } : {}

const buildSizeFix = (path: Path, size: string) => fix.safe(t`Use ${size}`, editValue.set(path, size))

const sizeExample = (size: Json, etcd: 'deploy' | 'embedded' | null = null): RuleExample =>
  ruleExample.controlPlane({
    ...(etcd ? { backingStore: { etcd: { [etcd]: { enabled: true } } } } : {}),
    statefulSet: { persistence: { volumeClaim: { size } } },
  })
const etcdSizeExample = (size: Json): RuleExample => ruleExample.etcdVolumeClaim({ size })
const forProduction = { cluster: { intent: 'production' } } as const

export const claimSizeRules: readonly Rule[] = [
  {
    id: 'etcd-size-small',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    hidesSameSettingFindingsOf: ['etcd-quota-over-volume'],
    title: 'The etcd volume is too small',
    why: 'The etcd database can grow to 2 GiB, and its WAL and snapshots need space too. Small cloud disks are also slower.',
    docs: ['etcd-io/website content/en/docs/v3.6/dev-guide/limit.md'],
    check(context) {
      const minGibibytes = context.cluster.intent !== 'development' ? 10 : 2
      return listClaimSizes(context)
        .filter(
          ({ claim, bytes }) =>
            claim.componentName === 'etcd' &&
            bytes !== null &&
            bytes > 0 &&
            bytes < minGibibytes * bytesPerGibibyte,
        )
        .map(({ path, configured, bytes }) => ({
          paths: [path],
          ...(context.cluster.intent === 'development' ? { severity: 'info' } : lowerSeverityIfLarge(bytes)),
          message:
            context.cluster.intent !== 'development'
              ? t`${formatValueForMessage(configured)} is too small for etcd: use ${minGibibytes}Gi or more in production.`
              : t`${formatValueForMessage(configured)} is too small for etcd: use ${minGibibytes}Gi or more.`,
          fix: buildSizeFix(path, '10Gi'),
        }))
    },
    examples: {
      bad: [etcdSizeExample('1Gi'), { ...etcdSizeExample('5Gi'), ...forProduction }],
      good: [etcdSizeExample('2Gi'), { ...etcdSizeExample('10Gi'), ...forProduction }],
    },
  },
  {
    id: 'size-invalid',
    severity: 'error',
    skipIfAmbiguous: 'store',
    title: 'Invalid volume size',
    why: 'A size is a number with a unit and no space, such as 10Gi.',
    docs: ['https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/quantity/'],
    check: (context) =>
      listClaimSizes(context)
        .filter(({ bytes }) => bytes === null || bytes <= 0)
        .map(({ claim, path, configured }) => {
          const repairedSize = repairByteQuantity(read.string(configured, []))
          return {
            paths: [path],
            message: t`${JSON.stringify(configured).slice(0, maxShownValueLength)} is not a valid volume size for ${formatComponentName(claim)}.`,
            fix:
              repairedSize === null
                ? { ...buildSizeFix(path, '10Gi'), kind: 'confirm' }
                : buildSizeFix(path, repairedSize),
          }
        }),
    examples: {
      bad: [sizeExample('10 GB'), sizeExample('10gb'), etcdSizeExample('ten'), sizeExample('0')],
      good: [sizeExample('10Gi'), sizeExample('10G'), sizeExample('1')],
    },
  },
  {
    id: 'size-no-unit',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    hidesSameSettingFindingsOf: ['etcd-size-small', 'etcd-quota-over-volume'],
    title: 'Volume is far too small',
    why: 'Storage providers reject volumes below 1Gi or round them up, and the store soon fills them. A number without a unit means bytes.',
    docs: ['https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/quantity/'],
    check: (context) =>
      listClaimSizes(context)
        .filter(({ bytes }) => bytes !== null && bytes > 0 && bytes < bytesPerGibibyte)
        .map(({ claim, path, configured }) => {
          // Up to four digits, the user forgot the unit. A longer number is meant as bytes.
          const lacksUnit = /^\d{1,4}$/.test(formatValueForMessage(configured))
          // With 1Gi, etcd would fill its volume before it reaches its quota.
          const suggestedSize = claim.componentName === 'etcd' ? '10Gi' : '1Gi'
          return {
            paths: [path],
            message: lacksUnit
              ? t`${formatValueForMessage(configured)} without a unit requests ${formatValueForMessage(configured)} bytes for ${formatComponentName(claim)}.`
              : t`A volume of ${formatValueForMessage(configured)} is too small for ${formatComponentName(claim)}: use 1Gi or more.`,
            fix: buildSizeFix(path, lacksUnit ? `${formatValueForMessage(configured)}Gi` : suggestedSize),
          }
        }),
    examples: {
      bad: [
        sizeExample('10'),
        etcdSizeExample('500Mi'),
        sizeExample('524288000'),
        sizeExample('1'),
        sizeExample('1023Mi'),
      ],
      good: [sizeExample('10Gi'), {}, sizeExample('1Gi')],
    },
  },
  {
    id: 'size-small',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    title: 'The volume may fill up in production',
    why: 'The default is 5Gi. Embedded etcd alone can use 2 GiB plus its WAL, and small cloud disks are often slow.',
    docs: [
      'etcd-io/website content/en/docs/v3.6/dev-guide/limit.md',
      'loft-sh/vcluster chart/values.yaml@v0.36.1',
    ],
    check(context) {
      const { cluster, topology } = context
      if (cluster.intent === 'development') return []
      if (topology.store !== 'embedded-etcd' && topology.store !== 'sqlite') return []
      const minGibibytes = topology.store === 'embedded-etcd' ? 10 : 5
      return listClaimSizes(context)
        .filter(
          ({ claim, bytes }) =>
            claim.componentName === 'control plane' &&
            bytes !== null &&
            bytes > 0 &&
            bytes < minGibibytes * bytesPerGibibyte,
        )
        .map(({ path, configured, bytes }) => ({
          paths: [path],
          ...lowerSeverityIfLarge(bytes),
          message: t`${formatValueForMessage(configured)} is too small for production: use ${minGibibytes}Gi or more.`,
          fix: buildSizeFix(path, '10Gi'),
        }))
    },
    examples: {
      bad: [
        { ...sizeExample('2Gi'), ...forProduction },
        { ...sizeExample('5Gi', 'embedded'), ...forProduction },
      ],
      good: [
        sizeExample('2Gi'),
        { ...sizeExample('5Gi'), ...forProduction },
        { ...sizeExample('10Gi', 'embedded'), ...forProduction },
      ],
    },
  },
]
