import {
  asMap,
  canNamePool,
  formatValidators,
  isObject,
  type Json,
  asList,
  getPoolLabel,
  poolLabels,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { Lens } from '../../form/step.ts'
import { toTextOrFallback } from '../../form/words.ts'

// Lets form fields edit the node pool on which a component runs. The pool is one label in the node selector,
// and optionally one toleration for its taint. A `Lens` reads and writes such a part of a setting.

export type NodePool = readonly [label: string, name: Json]

/** The label for a pool if the platform is not known. */
const defaultPoolLabel = getPoolLabel(null)

const listLabels = (selector: Json | undefined) => Object.entries(asMap(selector))

/** Finds the label in a node selector that names a pool. A well-known pool label wins over others. */
export function findNodePool(selector: Json | undefined): NodePool | undefined {
  const labels = listLabels(selector)
  return labels.find(([label]) => poolLabels.includes(label)) ?? labels.find(([label]) => canNamePool(label))
}

/** Replaces the pool in a node selector. Without a new pool, it removes every label that could name one. */
export function withNodePool(selector: Json | undefined, pool: NodePool | undefined): Json | undefined {
  const [oldLabel] = findNodePool(selector) ?? []
  const otherLabels = listLabels(selector).filter(([label]) =>
    pool ? label !== oldLabel : !canNamePool(label),
  )
  const labels = pool ? [pool, ...otherLabels] : otherLabels
  return labels.length > 0 ? Object.fromEntries(labels) : undefined
}

/**
 * Splits `key=value:effect`, of which only the key is required. Returns no parts if Kubernetes would reject
 * one of them.
 */
export function parseLabelOrTaint(text: string): readonly (string | undefined)[] {
  const [, key = '', value, effect] =
    /^([^=:]+)(?:=([^:]+))?(?::(NoSchedule|PreferNoSchedule|NoExecute))?$/.exec(text) ?? []
  return formatValidators['label-key'](key).ok && formatValidators['label-value'](value ?? '').ok
    ? [key, value, effect]
    : []
}

export const poolNameLens: Lens = {
  partName: 'POOL',
  type: 'string',
  read: (selector) => {
    const [, name] = findNodePool(selector) ?? []
    return name || undefined
  },
  write: (selector, name = '') => {
    const [label = defaultPoolLabel] = findNodePool(selector) ?? []
    return withNodePool(selector, [label, name])
  },
  findValidationError: (text) =>
    text !== '' && formatValidators['label-value'](text).ok
      ? null
      : t`Enter only the name of the pool, such as vclusters.`,
}

export const poolLabelLens: Lens = {
  partName: 'LABEL',
  type: 'string',
  defaultValue: defaultPoolLabel,
  read: (selector) => {
    const [label] = findNodePool(selector) ?? []
    return label === defaultPoolLabel ? undefined : label
  },
  write: (selector, label) => {
    const [, name] = findNodePool(selector) ?? []
    return withNodePool(selector, [toTextOrFallback(label, defaultPoolLabel), name ?? ''])
  },
  findValidationError: (text) =>
    formatValidators['label-key'](text).ok ? null : t`Enter the key of a label, such as example.com/pool.`,
}

/**
 * Checks whether a toleration may be for a pool. Those for the taints that Kubernetes sets for node
 * conditions are not.
 */
function isPoolToleration(toleration: Json): boolean {
  const key = isObject(toleration) ? toTextOrFallback(toleration['key'], '') : ''
  return /^(?!node\.kubernetes\.io\/)./.test(key)
}

/**
 * Reads and writes the first toleration for a pool, in the syntax of `kubectl taint`:
 * `dedicated=system:NoSchedule`.
 */
export const poolTaintLens: Lens = {
  partName: 'TAINT',
  type: 'string',
  read: (tolerations) => {
    const poolToleration = asList(tolerations).find(isPoolToleration)
    if (!isObject(poolToleration)) return undefined
    const [key, value, effect] = ['key', 'value', 'effect'].map((part) =>
      toTextOrFallback(poolToleration[part], ''),
    )
    const valuePart = value ? `=${value}` : ''
    const effectPart = effect ? `:${effect}` : ''
    return `${key}${valuePart}${effectPart}`
  },
  write: (tolerations, text) => {
    const [key, value, effect] = parseLabelOrTaint(toTextOrFallback(text, ''))
    const newTolerations = key
      ? [{ key, ...(value ? { value } : { operator: 'Exists' }), ...(effect && { effect }) }]
      : []
    const index = asList(tolerations).findIndex(isPoolToleration)
    const result =
      index < 0
        ? [...asList(tolerations), ...newTolerations]
        : asList(tolerations).toSpliced(index, 1, ...newTolerations)
    return result.length > 0 ? result : undefined
  },
  findValidationError: (text) =>
    parseLabelOrTaint(text).length > 0 ? null : t`Enter a taint such as dedicated=system:NoSchedule.`,
}
