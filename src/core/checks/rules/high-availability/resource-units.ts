import { t } from '../../../../i18n/index.ts'
import { readResourceAmount, listContainersWithResources } from '../../../cluster/topology/resources.ts'
import { quantityToNumber, bytesPerMebibyte } from '../../../text/formats/quantity.ts'
import type { JsonObject, Json } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { formatComponentName, formatValueForMessage } from '../../engine/wording.ts'

// These rules check the format and the units of the CPU and memory quantities in requests and limits.

const quantityDocs = 'https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/quantity/'

const controlPlaneExample = (resources: JsonObject): RuleExample => ruleExample.statefulSet({ resources })
const etcdExample = (resources: JsonObject): RuleExample => ruleExample.etcdStatefulSet({ resources })

/**
 * Lists the requests and limits of every container, both as written (`configured`) and as a number
 * (`amount`).
 */
function listConfiguredQuantities(context: RuleContext) {
  return listContainersWithResources(context).flatMap((container) =>
    (['requests', 'limits'] as const).flatMap((kind) =>
      Object.keys(read.object(context.values, [...container.path, kind])).map((resource) => ({
        container,
        kind,
        resource,
        ...readResourceAmount(context, container, kind, resource),
      })),
    ),
  )
}

/**
 * Corrects a malformed quantity: `512MB` and `512 mi` become `512Mi`. Returns null if its meaning is unclear.
 */
function repairQuantity(resource: string, text: string): string | null {
  if (resource !== 'cpu') return repairByteQuantity(text)
  // `500 m` becomes `500m`, and `2 cores` becomes `2`.
  const [, amount, milli] = /^\s*(\d+(?:\.\d+)?)\s*(?:(m)|cores?|cpus?)\s*$/i.exec(text) ?? []
  return amount === undefined ? null : `${amount}${milli ? 'm' : ''}`
}

/** Corrects `10 GB`, `10gb` and `10 g` to `10Gi`. Returns null without a known unit. */
export function repairByteQuantity(text: string): string | null {
  const [, amount, unitLetter = ''] = /^\s*(\d+(?:\.\d+)?)\s*([kmgt])i?b?\s*$/i.exec(text) ?? []
  return amount === undefined ? null : `${amount}${unitLetter.toUpperCase()}i`
}

export const resourceUnitRules: readonly Rule[] = [
  {
    id: 'resources-quantity',
    severity: 'error',
    title: 'Invalid resource quantity',
    why: 'A quantity is a number with a unit such as m, Mi or Gi, without a space.',
    docs: [quantityDocs],
    check: (context) =>
      listConfiguredQuantities(context)
        .filter(({ rawValue: text, amount }) => text !== undefined && (amount === null || amount < 0))
        .map(({ path, rawValue: text, container, resource }) => {
          const correction = repairQuantity(resource, formatValueForMessage(text))
          const message = t`${formatValueForMessage(text)} is not a valid ${resource} quantity for ${formatComponentName(container)}.`
          return {
            paths: [path],
            message,
            ...(correction === null
              ? {}
              : { fix: fix.safe(t`Use ${correction}`, editValue.set(path, correction)) }),
          }
        }),
    examples: {
      bad: [
        controlPlaneExample({ limits: { memory: '4096MB' } }),
        controlPlaneExample({ requests: { cpu: '1 core' } }),
        etcdExample({ limits: { memory: '2gi' } }),
        controlPlaneExample({ requests: { cpu: '500 m' } }),
        controlPlaneExample({ limits: { memory: '2 cores' } }),
        controlPlaneExample({ requests: { cpu: -1 } }),
      ],
      good: [
        controlPlaneExample({ limits: { memory: '4Gi', cpu: 2 } }),
        {},
        controlPlaneExample({ requests: { cpu: 0 } }),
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
      const suspects = listConfiguredQuantities(context).filter(({ resource, rawValue: text, amount }) =>
        isSuspicious(resource, text, amount),
      )
      return suspects.map(({ path, rawValue: text, kind, resource, container }) => {
        const describeFault = (): string => {
          if (resource !== 'cpu')
            return t`${formatValueForMessage(text)} is less than 16Mi of memory, far too little for ${formatComponentName(container)}. Check the unit.`
          if (isPlainNumber(text))
            return t`Without a unit, ${kind}.cpu gives ${formatComponentName(container)} ${formatValueForMessage(text)} whole cores.`
          return t`No node has ${formatValueForMessage(text)} CPU cores, so the pod stays Pending.`
        }
        const message = describeFault()
        // Request and limit must change together, or the limit could end up below the request.
        const relatedSuspects = suspects.filter(
          (other) => other.container === container && other.resource === resource,
        )
        const edits = relatedSuspects.flatMap((other) => {
          const correction = guessIntendedQuantity(other.resource, formatValueForMessage(other.rawValue))
          return correction === null ? [] : [editValue.set(other.path, correction)]
        })
        const correction = guessIntendedQuantity(resource, formatValueForMessage(text))
        // There is no fix if it would still leave the request above the limit.
        const getAmountAfterFix = (bound: 'requests' | 'limits') => {
          const quantity = readResourceAmount(context, container, bound, resource)
          const isChanged = relatedSuspects.some((other) => other.kind === bound)
          return isChanged
            ? quantityToNumber(guessIntendedQuantity(resource, formatValueForMessage(quantity.rawValue)))
            : quantity.amount
        }
        const request = getAmountAfterFix('requests')
        const limit = getAmountAfterFix('limits')
        return {
          paths: [path],
          message,
          ...(correction === null || (request ?? 0) > (limit ?? Infinity)
            ? {}
            : { fix: fix.safe(t`Use ${correction}`, ...edits) }),
        }
      })
    },
    examples: {
      bad: [
        controlPlaneExample({ requests: { memory: '512m' } }),
        controlPlaneExample({ requests: { memory: 512 } }),
        controlPlaneExample({ requests: { cpu: 500 }, limits: { cpu: 500 } }),
        controlPlaneExample({ requests: { cpu: '500M' } }),
        controlPlaneExample({ requests: { cpu: '2Gi' } }),
        ...[65_536, 65_537].map((memory) =>
          controlPlaneExample({ requests: { memory }, limits: { memory: '128Gi' } }),
        ),
        ...['16383Ki', 0, 15, 16].map((memory) => controlPlaneExample({ requests: { memory } })),
        ...[64, '1k'].map((cpu) => controlPlaneExample({ requests: { cpu } })),
      ],
      good: [
        controlPlaneExample({ requests: { memory: '512Mi', cpu: '500m' } }),
        controlPlaneExample({ requests: { memory: '16Mi', cpu: 63 } }),
        controlPlaneExample({ requests: { cpu: '999.5' } }),
      ],
    },
  },
]

/** Checks whether a valid quantity is so small (memory) or so large (CPU) that its unit is probably wrong. */
function isSuspicious(resource: string, text: Json | undefined, amount: number | null): boolean {
  if (amount === null || amount < 0) return false
  if (resource === 'memory') return amount < 16 * bytesPerMebibyte
  // A whole number from 64 on probably lacks an `m`. Any other form is suspicious from 1000 cores on, such as
  // `500M`.
  return resource === 'cpu' && amount >= (isPlainNumber(text) ? 64 : 1000)
}

const isPlainNumber = (text: Json | undefined): boolean => /^\d+$/.test(formatValueForMessage(text))

/** Adds the unit that was probably meant: 500 CPUs become `500m`. Returns null if it is unclear. */
function guessIntendedQuantity(resource: string, text: string): string | null {
  if (resource === 'cpu') return /^\d+M?$/.test(text) ? `${Number.parseInt(text)}m` : null
  const [, digits] = /^(\d+)m?$/.exec(text) ?? []
  // 4 probably means 4Gi, and 1000000 is a number of bytes: only the usual range of mebibytes is clear.
  return digits !== undefined && Number(digits) >= 16 && Number(digits) <= 65_536 ? `${digits}Mi` : null
}
