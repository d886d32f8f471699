import {
  asMap,
  canNamePool,
  formats,
  isObject,
  type Json,
  listOf,
  poolLabelOf,
  poolLabels,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { Lens } from '../../form/step.ts'
import { textWords } from '../../form/words.ts'

export type Pool = readonly [label: string, name: Json]

const labelsIn = (selector: Json | undefined) => Object.entries(asMap(selector))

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

/** The parts of `key=value:effect`, of which only the key is required; none if Kubernetes would reject one. */
export function labelParts(text: string): readonly (string | undefined)[] {
  const [, key = '', value, effect] =
    /^([^=:]+)(?:=([^:]+))?(?::(NoSchedule|PreferNoSchedule|NoExecute))?$/.exec(text) ?? []
  return formats['label-key'](key).ok && formats['label-value'](value ?? '').ok ? [key, value, effect] : []
}

export const poolName: Lens = {
  name: 'POOL',
  type: 'string',
  read: (selector) => poolIn(selector)?.[1] || undefined,
  write: (selector, name = '') => withPool(selector, [poolIn(selector)?.[0] ?? poolLabelOf(null), name]),
  rejection: (text) =>
    text !== '' && formats['label-value'](text).ok
      ? null
      : t`Enter only the name of the pool, such as system.`,
}

export const poolLabel: Lens = {
  name: 'LABEL',
  type: 'string',
  usual: poolLabelOf(null),
  read: (selector) => (poolIn(selector)?.[0] === poolLabelOf(null) ? undefined : poolIn(selector)?.[0]),
  write: (selector, label) =>
    withPool(selector, [textWords(label, poolLabelOf(null)), poolIn(selector)?.[1] ?? '']),
  rejection: (text) =>
    formats['label-key'](text).ok ? null : t`Enter the key of a label, such as example.com/pool.`,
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
    const [key, value, effect] = labelParts(textWords(text, ''))
    const added = key
      ? [{ key, ...(value ? { value } : { operator: 'Exists' }), ...(effect && { effect }) }]
      : []
    const index = listOf(list).findIndex(isForPool)
    const next = index < 0 ? [...listOf(list), ...added] : listOf(list).toSpliced(index, 1, ...added)
    return next.length > 0 ? next : undefined
  },
  rejection: (text) =>
    labelParts(text).length > 0 ? null : t`Enter a taint such as dedicated=system:NoSchedule.`,
}
