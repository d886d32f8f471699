import { t } from '../../../../i18n/index.ts'
import { type VolumeClaimSettings, listVolumeClaimSettings } from '../../../cluster/topology/volumes.ts'
import { bytesPerGibibyte, quantityToNumber } from '../../../text/formats/quantity.ts'
import type { Json, Path } from '../../../text/json.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { repairByteQuantity } from '../high-availability/resource-units.ts'
import type { Fix, RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { formatComponentName, toShortText } from '../../engine/wording.ts'

// These rules check the sizes of the volume claims of the control plane and of etcd.

interface ClaimSize {
  readonly claim: VolumeClaimSettings
  readonly path: Path
  /** The size as the values give it, such as `10Gi`. */
  readonly value: Json
  /** The size as a short text for messages. */
  readonly text: string
  /** This is 0 if the size is not a valid quantity. */
  readonly bytes: number
}

const recommendedSize = '10Gi'
const chartDefaultGibibytes = 5
const minEtcdGibibytes = { development: 2, production: 10 }
const minSqliteGibibytes = 5

/** With up to four digits, such as `10`, the user forgot the unit. A longer number is meant as bytes. */
const forgottenUnitPattern = /^\d{1,4}$/
const maxShownValueLength = 40

/** The part of an example that states the purpose production. */
const forProduction = { cluster: { intent: 'production' } } as const

export const claimSizeRules: readonly Rule[] = [
  {
    id: 'etcd-size-small',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    hidesSameSettingFindingsOf: ['etcd-quota-over-volume'],
    title: 'The etcd volume is too small',
    why: 'The etcd database can grow to 2 GiB, and its WAL and snapshots need space too. Small cloud disks are also slower.',
    docs: ['etcd-io/website content/en/docs/v3.6/dev-guide/limit.md'],
    check: checkEtcdSize,
    examples: {
      bad: [etcdSizeExample('1Gi'), { ...etcdSizeExample('5Gi'), ...forProduction }],
      good: [etcdSizeExample('2Gi'), { ...etcdSizeExample('10Gi'), ...forProduction }],
    },
  },
  {
    id: 'size-invalid',
    severity: 'error',
    hiddenIfSeveralEnabled: 'backing-stores',
    stops: 'its-pod',
    title: 'Invalid volume size',
    why: 'A size is a number with a unit and no space, such as 10Gi.',
    docs: ['https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/quantity/'],
    check: (context) => listClaimSizes(context).filter(isInvalidSize).map(reportInvalidSize),
    examples: {
      bad: [sizeExample('10 GB'), sizeExample('10gb'), etcdSizeExample('ten'), sizeExample('0')],
      good: [sizeExample('10Gi'), sizeExample('10G'), sizeExample('1')],
    },
  },
  {
    id: 'size-no-unit',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    hidesSameSettingFindingsOf: ['etcd-size-small', 'etcd-quota-over-volume'],
    title: 'Volume is far too small',
    why: 'Storage providers reject volumes below 1Gi or round them up, and the store soon fills them. A number without a unit means bytes.',
    docs: ['https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/quantity/'],
    check: (context) => findSizesBelow(context, { gibibytes: 1 }).map(reportTinySize),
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
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'The volume may fill up in production',
    why: 'The default is 5Gi. Embedded etcd alone can use 2 GiB plus its WAL, and small cloud disks are often slow.',
    docs: [
      'etcd-io/website content/en/docs/v3.6/dev-guide/limit.md',
      'loft-sh/vcluster chart/values.yaml@v0.36.1',
    ],
    check: checkControlPlaneSize,
    examples: {
      bad: [
        { ...sizeExample('2Gi'), ...forProduction },
        { ...embeddedEtcdSizeExample('5Gi'), ...forProduction },
      ],
      good: [
        sizeExample('2Gi'),
        { ...sizeExample('5Gi'), ...forProduction },
        { ...embeddedEtcdSizeExample('10Gi'), ...forProduction },
      ],
    },
  },
]

function checkEtcdSize(context: RuleContext): readonly RawFinding[] {
  const findSmallEtcdSizes = (gibibytes: number) =>
    findSizesBelow(context, { gibibytes }).filter(({ claim }) => claim.componentName === 'etcd')

  if (context.cluster.intent === 'development') {
    return findSmallEtcdSizes(minEtcdGibibytes.development).map(({ path, text }) => ({
      paths: [path],
      severity: 'info',
      message: t`${text} is too small for etcd: use ${minEtcdGibibytes.development}Gi or more.`,
      fix: buildSizeFix(path, recommendedSize),
    }))
  }
  return findSmallEtcdSizes(minEtcdGibibytes.production).map((size) => {
    const message = t`${size.text} is too small for etcd: use ${minEtcdGibibytes.production}Gi or more in production.`
    return reportSmallForProduction(size, message)
  })
}

function checkControlPlaneSize(context: RuleContext): readonly RawFinding[] {
  const { store } = context.topology
  const isStoreOnVolume = store === 'embedded-etcd' || store === 'sqlite'
  if (context.cluster.intent === 'development' || !isStoreOnVolume) return []
  const minGibibytes = store === 'embedded-etcd' ? minEtcdGibibytes.production : minSqliteGibibytes
  return findSizesBelow(context, { gibibytes: minGibibytes })
    .filter(({ claim }) => claim.componentName === 'control plane')
    .map((size) => {
      const message = t`${size.text} is too small for production: use ${minGibibytes}Gi or more.`
      return reportSmallForProduction(size, message)
    })
}

function reportSmallForProduction({ path, bytes }: ClaimSize, message: string): RawFinding {
  const finding = { paths: [path], message, fix: buildSizeFix(path, recommendedSize) }
  // The chart's default of 5Gi has room for the largest etcd database and its write-ahead log. From that size
  // on, the finding is only advice.
  const isAtLeastDefault = bytes >= chartDefaultGibibytes * bytesPerGibibyte
  return isAtLeastDefault ? { ...finding, severity: 'info' } : finding
}

function reportInvalidSize({ claim, path, value }: ClaimSize): RawFinding {
  const shownJson = JSON.stringify(value).slice(0, maxShownValueLength)
  const message = t`${shownJson} is not a valid volume size for ${formatComponentName(claim)}.`
  const repairedSize = repairByteQuantity(typeof value === 'string' ? value : '')
  if (repairedSize !== null) return { paths: [path], message, fix: buildSizeFix(path, repairedSize) }
  // We cannot tell which size the user meant.
  const guessingFix = fix.toConfirm(t`Use ${recommendedSize}`, editValue.set(path, recommendedSize))
  return { paths: [path], message, fix: guessingFix }
}

/** Reports a size below 1Gi, whether the unit is missing (`10`) or too small (`500Mi`). */
function reportTinySize({ claim, path, text }: ClaimSize): RawFinding {
  const componentName = formatComponentName(claim)
  if (forgottenUnitPattern.test(text)) {
    const message = t`${text} without a unit requests ${text} bytes for ${componentName}.`
    return { paths: [path], message, fix: buildSizeFix(path, `${text}Gi`) }
  }
  // With 1Gi, etcd would fill its volume before it reaches its quota.
  const suggestedSize = claim.componentName === 'etcd' ? recommendedSize : '1Gi'
  const message = t`A volume of ${text} is too small for ${componentName}: use 1Gi or more.`
  return { paths: [path], message, fix: buildSizeFix(path, suggestedSize) }
}

function buildSizeFix(path: Path, size: string): Fix {
  return fix.safe(t`Use ${size}`, editValue.set(path, size))
}

/** A size must be a quantity above 0. */
function isInvalidSize({ bytes }: ClaimSize): boolean {
  return bytes <= 0
}

/** Finds the valid sizes that are smaller than a limit. */
function findSizesBelow(context: RuleContext, limit: { gibibytes: number }): readonly ClaimSize[] {
  const limitBytes = limit.gibibytes * bytesPerGibibyte
  return listClaimSizes(context).filter((size) => !isInvalidSize(size) && size.bytes < limitBytes)
}

/** Lists the sizes of the claims that the chart renders from `volumeClaim`. */
function listClaimSizes(context: RuleContext): readonly ClaimSize[] {
  const sizes: ClaimSize[] = []
  for (const claim of listVolumeClaimSettings(context)) {
    const path = [...claim.volumeClaimPath, 'size']
    const value = getAtPath(context.values, path)
    if (!claim.usesVolumeClaimSetting || value === undefined) continue
    sizes.push({
      claim,
      path,
      value,
      text: toShortText(value),
      bytes: quantityToNumber(value) ?? 0,
    })
  }
  return sizes
}

function sizeExample(size: string): RuleExample {
  return ruleExample.volumeClaim({ size })
}

function embeddedEtcdSizeExample(size: string): RuleExample {
  return ruleExample.controlPlane({
    backingStore: { etcd: { embedded: { enabled: true } } },
    statefulSet: { persistence: { volumeClaim: { size } } },
  })
}

function etcdSizeExample(size: string): RuleExample {
  return ruleExample.etcdVolumeClaim({ size })
}
