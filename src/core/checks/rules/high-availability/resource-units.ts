import { t } from '../../../../i18n/index.ts'
import {
  type ContainerWithResources,
  readResourceAmount,
  listContainersWithResources,
} from '../../../cluster/topology/resources/resources.ts'
import { quantityToNumber, bytesPerMebibyte } from '../../../text/formats/quantity.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Edit } from '../../../config.ts'
import type { Fix, RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { formatComponentName, toShortText } from '../../engine/wording.ts'

// These rules check the format and the units of the CPU and memory quantities in requests and limits.

/** One request or limit that the values set for a container. */
interface Quantity {
  readonly container: ContainerWithResources
  readonly kind: 'requests' | 'limits'
  /** The name of the resource, such as `cpu` or `memory`. */
  readonly resource: string
  readonly path: Path
  /** The quantity as the user wrote it, such as `512Mi`. A very long text is cut off. */
  readonly text: string
  /** The quantity in bytes or cores, or null if it is malformed. */
  readonly amount: number | null
}

const quantityDocs = 'https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/quantity/'

export const resourceUnitRules: readonly Rule[] = [
  {
    id: 'resources-quantity',
    severity: 'error',
    stops: 'its-pod',
    title: 'Invalid resource quantity',
    why: 'A quantity is a number with a unit such as m, Mi or Gi, without a space.',
    docs: [quantityDocs],
    check: (context) => listQuantities(context).filter(isInvalid).map(reportInvalidQuantity),
    examples: {
      bad: [
        buildControlPlaneExample({ limits: { memory: '4096MB' } }),
        buildControlPlaneExample({ requests: { cpu: '1 core' } }),
        buildEtcdExample({ limits: { memory: '2gi' } }),
        buildControlPlaneExample({ requests: { cpu: '500 m' } }),
        buildControlPlaneExample({ limits: { memory: '2 cores' } }),
        buildControlPlaneExample({ requests: { cpu: -1 } }),
      ],
      good: [
        buildControlPlaneExample({ limits: { memory: '4Gi', cpu: 2 } }),
        {},
        buildControlPlaneExample({ requests: { cpu: 0 } }),
      ],
    },
  },
  {
    id: 'resources-suspicious',
    severity: 'warning',
    hidesSameSettingFindingsOf: ['resources-below-default', 'resources-limit-low'],
    title: 'Wrong unit in a resource quantity',
    why: 'For memory, m means thousandths of a byte. For CPU, a number without a unit means whole cores, and M means millions of them.',
    docs: [quantityDocs],
    check(context) {
      return listQuantities(context)
        .filter(hasSuspiciousUnit)
        .map((quantity) => reportSuspiciousUnit(context, quantity))
    },
    examples: {
      bad: [
        buildControlPlaneExample({ requests: { memory: '512m' } }),
        buildControlPlaneExample({ requests: { memory: 512 } }),
        buildControlPlaneExample({ requests: { cpu: 500 }, limits: { cpu: 500 } }),
        buildControlPlaneExample({ requests: { cpu: '500M' } }),
        buildControlPlaneExample({ requests: { cpu: '2Gi' } }),
        ...[65_536, 65_537].map((memory) =>
          buildControlPlaneExample({ requests: { memory }, limits: { memory: '128Gi' } }),
        ),
        ...['16383Ki', 0, 15, 16].map((memory) => buildControlPlaneExample({ requests: { memory } })),
        ...[64, '1k'].map((cpu) => buildControlPlaneExample({ requests: { cpu } })),
      ],
      good: [
        buildControlPlaneExample({ requests: { memory: '512Mi', cpu: '500m' } }),
        buildControlPlaneExample({ requests: { memory: '16Mi', cpu: 63 } }),
        buildControlPlaneExample({ requests: { cpu: '999.5' } }),
      ],
    },
  },
]

/** Lists the requests and limits of all containers, without those that are set to null. */
function listQuantities(context: RuleContext): readonly Quantity[] {
  const quantities: Quantity[] = []
  for (const container of listContainersWithResources(context)) {
    for (const kind of ['requests', 'limits'] as const) {
      for (const resource of Object.keys(read.object(context.values, [...container.path, kind]))) {
        const { rawValue } = readResourceAmount(context, container, kind, resource)
        if (rawValue === undefined) continue
        quantities.push(readQuantity(context, { container, kind, resource }))
      }
    }
  }
  return quantities
}

function readQuantity(
  context: RuleContext,
  { container, kind, resource }: Pick<Quantity, 'container' | 'kind' | 'resource'>,
): Quantity {
  const { path, rawValue, amount } = readResourceAmount(context, container, kind, resource)
  return { container, kind, resource, path, text: toShortText(rawValue), amount }
}

function isInvalid({ amount }: Quantity): boolean {
  return amount === null || amount < 0
}

function reportInvalidQuantity({ container, resource, path, text }: Quantity): RawFinding {
  const message = t`${text} is not a valid ${resource} quantity for ${formatComponentName(container)}.`
  const repairedText = resource === 'cpu' ? repairCpuQuantity(text) : repairByteQuantity(text)
  if (repairedText === null) return { paths: [path], message }
  return { paths: [path], message, fix: fix.safe(t`Use ${repairedText}`, editValue.set(path, repairedText)) }
}

/** Matches `500 m`, `2 cores` and `1.5 CPU`. */
const misspeltCpuPattern = /^\s*(?<amount>\d+(?:\.\d+)?)\s*(?:(?<milli>m)|cores?|cpus?)\s*$/i

/** Repairs `500 m` to `500m`, and `2 cores` to `2`. Returns null without a known unit. */
function repairCpuQuantity(text: string): string | null {
  const { amount, milli } = misspeltCpuPattern.exec(text)?.groups ?? {}
  if (amount === undefined) return null
  return milli ? `${amount}m` : amount
}

/** Matches `512MB`, `512 mi` and `10 g`. */
const misspeltBytesPattern = /^\s*(?<amount>\d+(?:\.\d+)?)\s*(?<unitLetter>[kmgt])i?b?\s*$/i

/** Repairs `10 GB`, `10gb` and `10 g` to `10Gi`. Returns null without a known unit. */
export function repairByteQuantity(text: string): string | null {
  const { amount, unitLetter = '' } = misspeltBytesPattern.exec(text)?.groups ?? {}
  return amount === undefined ? null : `${amount}${unitLetter.toUpperCase()}i`
}

const minPlausibleMemoryBytes = 16 * bytesPerMebibyte
/** A whole number of at least this many CPUs probably lacks an `m`. */
const minSuspiciousWholeCores = 64
/** Any other form of a CPU quantity, such as `500M`, is suspicious if it means at least this many cores. */
const minSuspiciousCores = 1000
const wholeNumberPattern = /^\d+$/

/** Checks whether a valid quantity is so small (memory) or so large (CPU) that its unit is probably wrong. */
function hasSuspiciousUnit({ resource, text, amount }: Quantity): boolean {
  if (amount === null || amount < 0) return false
  if (resource === 'memory') return amount < minPlausibleMemoryBytes
  if (resource !== 'cpu') return false
  return amount >= (wholeNumberPattern.test(text) ? minSuspiciousWholeCores : minSuspiciousCores)
}

function reportSuspiciousUnit(context: RuleContext, quantity: Quantity): RawFinding {
  const { path, kind, resource, text } = quantity
  const fitsNoNode = kind === 'requests' && resource === 'cpu' && !wholeNumberPattern.test(text)
  const finding: RawFinding = {
    paths: [path],
    message: describeSuspiciousUnit(quantity),
    ...(fitsNoNode && { stops: 'its-pod' }),
  }
  const unitFix = buildIntendedUnitFix(context, quantity)
  return unitFix ? { ...finding, fix: unitFix } : finding
}

function describeSuspiciousUnit({ container, kind, resource, text }: Quantity): string {
  if (resource !== 'cpu') {
    return t`${text} is less than 16Mi of memory, far too little for ${formatComponentName(container)}. Check the unit.`
  }
  if (wholeNumberPattern.test(text)) {
    return t`Without a unit, ${kind}.cpu gives ${formatComponentName(container)} ${text} whole cores.`
  }
  return t`No node has ${text} CPU cores, so the pod stays Pending.`
}

/**
 * Builds a fix that adds the intended unit. Returns null if the unit is unclear, or if the request would then
 * exceed the limit.
 *
 * The fix repairs the request and the limit together. For example, if both are 500 CPUs, changing only the
 * limit to `500m` would put it below the request.
 */
function buildIntendedUnitFix(context: RuleContext, quantity: Quantity): Fix | null {
  const intendedText = guessIntendedText(quantity)
  if (intendedText === null) return null

  const request = readQuantity(context, { ...quantity, kind: 'requests' })
  const limit = readQuantity(context, { ...quantity, kind: 'limits' })
  const newRequest = computeAmountAfterFix(request)
  const newLimit = computeAmountAfterFix(limit)
  const wouldRequestExceedLimit = newLimit !== null && (newRequest ?? 0) > newLimit
  if (wouldRequestExceedLimit) return null
  return fix.safe(
    t`Use ${intendedText}`,
    ...buildIntendedUnitEdits(request),
    ...buildIntendedUnitEdits(limit),
  )
}

function computeAmountAfterFix(quantity: Quantity): number | null {
  return hasSuspiciousUnit(quantity) ? quantityToNumber(guessIntendedText(quantity)) : quantity.amount
}

function buildIntendedUnitEdits(quantity: Quantity): readonly Edit[] {
  const intendedText = hasSuspiciousUnit(quantity) ? guessIntendedText(quantity) : null
  return intendedText === null ? [] : [editValue.set(quantity.path, intendedText)]
}

/** Matches `500` and `500M`. */
const probableMillicoresPattern = /^\d+M?$/
/** Matches `512` and `512m`. */
const probableMebibytesPattern = /^(?<digits>\d+)m?$/
/**
 * For memory, a number in this range probably means mebibytes. Outside the range, we do not guess. For
 * example, 4 may mean 4Gi, and 1000000 may really mean bytes.
 */
const usualMebibytes = { min: 16, max: 65_536 }

/** Adds the unit that was probably meant: 500 CPUs become `500m`. Returns null if the unit is unclear. */
function guessIntendedText({ resource, text }: Quantity): string | null {
  if (resource === 'cpu') return probableMillicoresPattern.test(text) ? `${Number.parseInt(text)}m` : null
  const digits = probableMebibytesPattern.exec(text)?.groups?.['digits']
  if (digits === undefined) return null
  const isUsualSize = Number(digits) >= usualMebibytes.min && Number(digits) <= usualMebibytes.max
  return isUsualSize ? `${digits}Mi` : null
}

function buildControlPlaneExample(resources: JsonObject): RuleExample {
  return ruleExample.statefulSet({ resources })
}

function buildEtcdExample(resources: JsonObject): RuleExample {
  return ruleExample.etcdStatefulSet({ resources })
}
