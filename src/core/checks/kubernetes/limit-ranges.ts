import type * as Core from 'kubernetes-types/core/v1'
import { t } from '../../../i18n/index.ts'
import { billionthsPerUnit, convertBillionthsToNumber } from '../../text/kubernetes/exact-quantities.ts'
import { resolveLimitRangeDefaults } from '../../text/kubernetes/pod-usage.ts'
import { type ChecksByKubernetesType, hasDuplicateKeys } from './checks.ts'
import type { ApiServerDecoded } from './decode.ts'
import type { FaultReporter } from './fault-reporter.ts'
import { checkLabelKeyFormat } from './formats.ts'
import {
  explainMaximum,
  explainDuplicateValue,
  explainAlsoRequired,
  explainNotAllowedWith,
  explainAllowedValues,
} from './reasons.ts'
import { canOvercommitResource, checkContainerResourceName } from './resources.ts'

// Repeats the Kubernetes API server's validation of LimitRanges. Amounts and ratios are whole numbers of
// billionths.

type LimitRangeItem = ApiServerDecoded<Core.LimitRangeItem>

const builtInItemTypes = ['Pod', 'Container', 'PersistentVolumeClaim']

/** The fields of an item that map resource names to amounts. */
const amountFields = ['max', 'min', 'default', 'defaultRequest', 'maxLimitRequestRatio'] as const

/** For each resource, the amount in the lower field must not be larger than that in the upper field. */
const orderedFieldPairs = [
  { lowerField: 'min', upperField: 'max' },
  { lowerField: 'min', upperField: 'defaultRequest' },
  { lowerField: 'defaultRequest', upperField: 'max' },
  { lowerField: 'defaultRequest', upperField: 'default' },
  { lowerField: 'min', upperField: 'default' },
  { lowerField: 'default', upperField: 'max' },
] as const

export const limitRangeChecksByType: ChecksByKubernetesType = { LimitRangeSpec: validateLimitRangeSpec }

function validateLimitRangeSpec(
  { limits: items = [] }: ApiServerDecoded<Core.LimitRangeSpec>,
  reporter: FaultReporter,
): void {
  if (hasDuplicateKeys(items, ({ type }) => type)) reporter.reject(explainDuplicateValue(), 'limits')
  for (const [index, item] of items.entries()) {
    const itemReporter = reporter.forField('limits', index)
    validateItemType(item, itemReporter)
    validateFieldsForType(item, itemReporter)
    validateItemAmounts(item, itemReporter)
  }
}

function validateItemType({ type = '' }: LimitRangeItem, reporter: FaultReporter): void {
  const hasDomain = type.includes('/')
  if (hasDomain) {
    reporter.rejectIfInvalid(checkLabelKeyFormat(type), 'type')
  } else if (!builtInItemTypes.includes(type)) {
    reporter.reject(explainAllowedValues(builtInItemTypes), 'type')
  }
}

/** An item for pods cannot have defaults, and one for volume claims must limit their size. */
function validateFieldsForType(item: LimitRangeItem, reporter: FaultReporter): void {
  if (item.type === 'Pod') {
    for (const field of ['default', 'defaultRequest'] as const) {
      const hasDefaults = Object.keys(item[field] ?? {}).length > 0
      if (hasDefaults) reporter.reject(explainNotAllowedWith('type: Pod'), field)
    }
  }
  if (item.type === 'PersistentVolumeClaim') {
    const limitsStorage = 'storage' in { ...item.min, ...item.max }
    if (!limitsStorage) reporter.reject(explainAlsoRequired('min.storage'))
  }
}

function validateItemAmounts(item: LimitRangeItem, reporter: FaultReporter): void {
  const { defaultLimits, defaultRequests } = resolveLimitRangeDefaults(item)
  const itemWithDefaults: LimitRangeItem = {
    ...item,
    default: defaultLimits,
    defaultRequest: defaultRequests,
  }
  const resourceNames = new Set(amountFields.flatMap((field) => Object.keys(itemWithDefaults[field] ?? {})))
  for (const resourceName of resourceNames) {
    // Derived defaults add amounts to compare, but no names or ratios. So those are checked as written.
    validateResourceName(item, resourceName, reporter)
    validateOvercommit(itemWithDefaults, resourceName, reporter)
    validateAmountOrder(itemWithDefaults, resourceName, reporter)
    validateRatio(item, resourceName, reporter)
  }
}

/** An invalid name is reported once, in the first field that contains it. */
function validateResourceName(item: LimitRangeItem, resourceName: string, reporter: FaultReporter): void {
  if (item.type !== 'Pod' && item.type !== 'Container') return
  const firstField = amountFields.find((field) => item[field]?.[resourceName] !== undefined) ?? 'max'
  reporter.rejectIfInvalid(checkContainerResourceName(resourceName), firstField, resourceName)
}

function validateOvercommit(item: LimitRangeItem, resourceName: string, reporter: FaultReporter): void {
  const defaultLimit = item.default?.[resourceName]
  const defaultRequest = item.defaultRequest?.[resourceName]
  if (defaultLimit === undefined || defaultRequest === undefined) return
  if (defaultRequest !== defaultLimit && !canOvercommitResource(resourceName)) {
    reporter.reject(t`request and limit must be equal`, 'defaultRequest', resourceName)
  }
}

function validateAmountOrder(item: LimitRangeItem, resourceName: string, reporter: FaultReporter): void {
  for (const { lowerField, upperField } of orderedFieldPairs) {
    const lowerAmount = item[lowerField]?.[resourceName]
    const upperAmount = item[upperField]?.[resourceName]
    if (lowerAmount === undefined || upperAmount === undefined) continue
    if (lowerAmount > upperAmount) {
      reporter.reject(
        t`${lowerField} of ${resourceName} is larger than ${upperField}`,
        lowerField,
        resourceName,
      )
    }
  }
}

/** The ratio of limit to request must lie between 1 and the ratio of `max` to `min`. */
function validateRatio(item: LimitRangeItem, resourceName: string, reporter: FaultReporter): void {
  const ratioBillionths = item.maxLimitRequestRatio?.[resourceName]
  if (ratioBillionths === undefined) return
  if (ratioBillionths < billionthsPerUnit) {
    reporter.reject(t`the ratio must be at least 1`, 'maxLimitRequestRatio', resourceName)
    return
  }
  const minAmount = item.min?.[resourceName]
  const maxAmount = item.max?.[resourceName]
  if (!minAmount || !maxAmount) return
  const largestPossibleRatio = Number(maxAmount) / Number(minAmount)
  if (convertBillionthsToNumber(ratioBillionths) > largestPossibleRatio) {
    reporter.reject(explainMaximum('max / min'), 'maxLimitRequestRatio', resourceName)
  }
}
