import { canNamePool, isObject, type Json, listOf, poolLabelOf, poolLabels } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { Lens } from '../../form/step.ts'
import { textWords } from '../../form/words.ts'

export type Pool = readonly [label: string, name: Json]

const labelsIn = (selector: Json | undefined) => Object.entries(isObject(selector) ? selector : {})

/** The label of a node selector that stands for a pool. */
export function poolIn(selector: Json | undefined): Pool | undefined {
  const labels = labelsIn(selector)
  return labels.find(([label]) => poolLabels.includes(label)) ?? labels.find(([label]) => canNamePool(label))
}

/** The node selector with another pool; without one, with no label that could name a pool. */
export function withPool(selector: Json | undefined, pool: Pool | undefined): Json | undefined {
  const [old] = poolIn(selector) ?? []
  const others = labelsIn(selector).filter(([label]) => (pool ? label !== old : !canNamePool(label)))
  const labels = pool ? [pool, ...others] : others
  return labels.length > 0 ? Object.fromEntries(labels) : undefined
}

const word = String.raw`[A-Za-z\d](?:[\w.-]{0,61}[A-Za-z\d])?`
const labelKey = String.raw`(?:[a-z\d.-]{1,253}/)?${word}`
export const labelPattern = new RegExp(`^(${labelKey})=(${word})$`)
const taintPattern = new RegExp(`^(${labelKey})(?:=(${word}))?(?::(NoSchedule|PreferNoSchedule|NoExecute))?$`)

export const poolName: Lens = {
  name: 'POOL',
  type: 'string',
  read: (selector) => poolIn(selector)?.[1] || undefined,
  write: (selector, name = '') => withPool(selector, [poolIn(selector)?.[0] ?? poolLabelOf(null), name]),
  rejection: (text) =>
    labelPattern.test(`a=${text}`) ? null : t`Enter only the name of the pool, such as system.`,
}

export const poolLabel: Lens = {
  name: 'LABEL',
  type: 'string',
  usual: poolLabelOf(null),
  read: (selector) => (poolIn(selector)?.[0] === poolLabelOf(null) ? undefined : poolIn(selector)?.[0]),
  write: (selector, label) =>
    withPool(selector, [textWords(label, poolLabelOf(null)), poolIn(selector)?.[1] ?? '']),
  rejection: (text) =>
    labelPattern.test(`${text}=a`) ? null : t`Enter the key of a label, such as example.com/pool.`,
}

/** Kubernetes sets taints of its own for the conditions of a node. */
const isForPool = (toleration: Json): boolean =>
  isObject(toleration) && /^(?!node\.kubernetes\.io\/)./.test(textWords(toleration['key'], ''))

/** The first toleration for a pool, written as `kubectl taint` takes it: `dedicated=system:NoSchedule`. */
export const poolTaint: Lens = {
  name: 'TAINT',
  type: 'string',
  read: (list) => {
    const found = listOf(list).find(isForPool)
    if (!isObject(found)) return undefined
    const [key, value, effect] = ['key', 'value', 'effect'].map((part) => textWords(found[part], ''))
    return `${key}${value && `=${value}`}${effect && `:${effect}`}`
  },
  write: (list, text) => {
    const [, key, value, effect] = taintPattern.exec(textWords(text, '')) ?? []
    const added = key
      ? [{ key, ...(value ? { value } : { operator: 'Exists' }), ...(effect && { effect }) }]
      : []
    const index = listOf(list).findIndex(isForPool)
    const next = index < 0 ? [...listOf(list), ...added] : listOf(list).toSpliced(index, 1, ...added)
    return next.length > 0 ? next : undefined
  },
  rejection: (text) =>
    taintPattern.test(text) ? null : t`Enter a taint such as dedicated=system:NoSchedule.`,
}
