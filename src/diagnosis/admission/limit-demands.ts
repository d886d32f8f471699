import { findQuotaSetting } from '../../core/cluster/topology/resources/host-rejections.ts'
import {
  findClaimSetting,
  findContainerSetting,
} from '../../core/cluster/topology/resources/part-settings.ts'
import { normaliseQuotaKey } from '../../core/cluster/topology/resources/quota-usage.ts'
import { quantityToNumber } from '../../core/text/formats/quantity.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { t } from '../../i18n/index.ts'
import { type Demand, type RuleRemedy, type Violation, remedyContainers } from './violation.ts'

// What LimitRanges and quotas demand. Kubernetes words these messages, so they can be read exactly.

const boundPattern =
  /(?<bound>max|min)imum (?<resource>\S{1,30}) usage per (?<scope>\w+) is (?<amount>\d+(?:\.\d+)?\w*)(?:, but (?<field>limit|request)|\. No|$)/
const ratioPattern =
  /(?<resource>cpu|memory|ephemeral-storage) max limit to request ratio per (?<scope>\w+) is (?<amount>\w+)/
const requestAboveLimitPattern =
  /must be less than or equal to (?<resource>\S{1,30}) limit(?: of (?<amount>\w+))?/
const missingAmountPattern = /(?:must specify |^)(?<keys>(?:(?:limits\.|requests\.)?(?:cpu|memory),?)+)/

const readAmount = (container: JsonObject, field: string, resource: string): number | null =>
  quantityToNumber(getAtPath(container, ['resources', field, resource]))

interface AmountChange {
  readonly keys: readonly string[]
  readonly content: string
  readonly isMet: (container: JsonObject) => boolean
}

const changeAmounts = (violation: Violation, { keys, content, isMet }: AmountChange): readonly RuleRemedy[] =>
  remedyContainers(violation, isMet, (name) => ({
    path: findContainerSetting(violation.values, violation.part, name, 'resources', ...keys),
    content:
      violation.part === 'backup' || violation.part === 'other' ? `${keys.join('.')}: ${content}` : content,
  }))

function meetBound(violation: Violation): readonly RuleRemedy[] {
  const { text, part, values, workload } = violation
  const {
    bound,
    resource = '',
    scope,
    amount = '',
    field: namedField,
  } = boundPattern.exec(text)?.groups ?? {}
  const isMaximum = bound === 'max'
  const content = isMaximum ? t`at most ${amount}` : t`at least ${amount}`
  if (scope === 'PersistentVolumeClaim') return [{ path: findClaimSetting(values, part, 'size'), content }]
  const field = `${namedField ?? (isMaximum ? 'limit' : 'request')}s`
  const limit = quantityToNumber(amount) ?? 0
  const remedies = changeAmounts(violation, {
    keys: [field, resource],
    content: scope === 'Pod' ? t`${content} for the whole pod` : content,
    isMet(container) {
      const own = readAmount(container, field, resource)
      // The LimitRange gives a container without an amount its default.
      return scope !== 'Pod' && (own === null || (isMaximum ? own <= limit : own >= limit))
    },
  })
  // By default, the init container requests least.
  return workload || isMaximum ? remedies : remedies.toReversed()
}

export const limitDemands: readonly Demand[] = [
  { pattern: boundPattern, listRemedies: meetBound },
  {
    pattern: ratioPattern,
    listRemedies(violation) {
      const { resource = '', amount, scope } = ratioPattern.exec(violation.text)?.groups ?? {}
      const ratio = quantityToNumber(amount) ?? 1
      return changeAmounts(violation, {
        keys: ['limits', resource],
        content: t`at most ${ratio} times the request`,
        isMet: (container) =>
          scope !== 'Pod' &&
          (readAmount(container, 'limits', resource) ?? Infinity) <=
            ratio * (readAmount(container, 'requests', resource) ?? 0),
      })
    },
  },
  {
    pattern: requestAboveLimitPattern,
    listRemedies(violation) {
      const { resource = '', amount } = requestAboveLimitPattern.exec(violation.text)?.groups ?? {}
      return changeAmounts(violation, {
        keys: ['limits', resource],
        content: t`at least the request, which you can also lower`,
        isMet: (container) =>
          (readAmount(container, 'requests', resource) ?? 0) <=
          (readAmount(container, 'limits', resource) ?? quantityToNumber(amount) ?? 0),
      })
    },
  },
]

export const quotaDemands: readonly Demand[] = [
  {
    pattern: missingAmountPattern,
    listRemedies: (violation) =>
      (missingAmountPattern.exec(violation.text)?.groups?.['keys'] ?? '').split(',').flatMap((key) => {
        const keys = normaliseQuotaKey(key).split('.')
        const isMet = (container: JsonObject): boolean =>
          Boolean(getAtPath(container, ['resources', ...keys]))
        return changeAmounts(violation, { keys, content: t`an amount`, isMet })
      }),
  },
  {
    pattern: /exceeded quota: /,
    listRemedies: ({ text, part, values }) =>
      (/requested: (\S+),/.exec(text)?.[1] ?? 'pods').split(',').map((entry) => {
        const key = normaliseQuotaKey(entry.replace(/=.*/, ''))
        // No setting helps if not even one object fits.
        return key.startsWith('count/')
          ? { text: t`No value helps: ask an administrator for a larger quota.` }
          : {
              path: findQuotaSetting(values, part, key),
              content: t`a value that fits the quota`,
              note: t`Or ask an administrator for a larger quota.`,
            }
      }),
  },
]
