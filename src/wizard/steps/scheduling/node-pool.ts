import {
  asMap,
  buildToleration,
  formatTaint,
  canBePoolLabel,
  parsersByFormat,
  isObject,
  type Json,
  type JsonObject,
  asList,
  getPoolLabel,
  poolLabels,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { Lens } from '../../form/step.ts'
import { toNonEmptyTextOr } from '../../form/format-values.ts'

// Lets form fields edit the node pool on which a component runs. The pool is one label in the node selector,
// and optionally one toleration for its taint. A `Lens` reads and writes such a part of a setting.

/** A node pool as an entry of a node selector: `karpenter.sh/nodepool: vclusters`. */
export interface NodePool {
  readonly labelKey: string
  readonly name: Json
}

interface LabelOrTaint {
  readonly key: string
  readonly value: string | undefined
  readonly effect: string
}

const unknownPlatform = null
const defaultPoolLabel = getPoolLabel(unknownPlatform)

/** Matches `dedicated=system:NoSchedule`, of which only the key is required. */
const labelOrTaintPattern =
  /^(?<key>[^=:]+)(?:=(?<value>[^:]+))?(?::(?<effect>NoSchedule|PreferNoSchedule|NoExecute))?$/

/** Matches a key such as `dedicated`, but not an empty one or `node.kubernetes.io/not-ready`. */
const poolTaintKeyPattern = /^(?!node\.kubernetes\.io\/)./

/** Finds the label in a node selector that names a pool. A well-known pool label wins over others. */
export function findNodePool(selector: Json | undefined): NodePool | undefined {
  const candidates = Object.entries(asMap(selector)).map(([labelKey, name]) => ({ labelKey, name }))
  const wellKnownPool = candidates.find(({ labelKey }) => poolLabels.includes(labelKey))
  return wellKnownPool ?? candidates.find(({ labelKey }) => canBePoolLabel(labelKey))
}

/**
 * Replaces the pool in a node selector. If `pool` is undefined, it removes every label that could name a
 * pool.
 */
export function withNodePool(selector: Json | undefined, pool: NodePool | undefined): Json | undefined {
  const labels = Object.entries(asMap(selector))
  if (!pool) {
    const remainingLabels = labels.filter(([key]) => !canBePoolLabel(key))
    return remainingLabels.length > 0 ? Object.fromEntries(remainingLabels) : undefined
  }
  const oldLabelKey = findNodePool(selector)?.labelKey
  const otherLabels = labels.filter(([key]) => key !== oldLabelKey)
  return { [pool.labelKey]: pool.name, ...Object.fromEntries(otherLabels) }
}

/** Splits `key=value:effect`. Returns null if Kubernetes would reject one of the parts. */
export function parseLabelOrTaint(text: string): LabelOrTaint | null {
  const { key = '', value, effect = '' } = labelOrTaintPattern.exec(text)?.groups ?? {}
  const isValid = parsersByFormat['label-key'](key).ok && parsersByFormat['label-value'](value ?? '').ok
  return isValid ? { key, value, effect } : null
}

/** Reads and writes the name of the pool in a node selector. */
export const poolNameLens: Lens = {
  partName: 'POOL',
  type: 'string',
  read: (selector) => findNodePool(selector)?.name || undefined,
  write: (selector, name = '') => {
    const labelKey = findNodePool(selector)?.labelKey ?? defaultPoolLabel
    return withNodePool(selector, { labelKey, name })
  },
  findValidationError: (text) => {
    const isValidName = text !== '' && parsersByFormat['label-value'](text).ok
    return isValidName ? null : t`Enter only the name of the pool, such as vclusters.`
  },
}

/**
 * Reads and writes the key of the pool's label in a node selector. The default key leaves the field empty.
 */
export const poolLabelLens: Lens = {
  partName: 'LABEL',
  type: 'string',
  defaultValue: defaultPoolLabel,
  read: (selector) => {
    const labelKey = findNodePool(selector)?.labelKey
    return labelKey === defaultPoolLabel ? undefined : labelKey
  },
  write: (selector, enteredKey) => {
    const name = findNodePool(selector)?.name ?? ''
    return withNodePool(selector, { labelKey: toNonEmptyTextOr(enteredKey, defaultPoolLabel), name })
  },
  findValidationError: (text) =>
    parsersByFormat['label-key'](text).ok ? null : t`Enter the key of a label, such as example.com/pool.`,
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
    return isObject(poolToleration) ? formatAsTaint(poolToleration) : undefined
  },
  write: (oldTolerations, text) => {
    const taint = parseLabelOrTaint(toNonEmptyTextOr(text, ''))
    // Without a valid taint, this list is empty, so the old toleration is only removed.
    const poolTolerations = taint ? [buildToleration(taint)] : []
    const tolerations = [...asList(oldTolerations)]
    const oldIndex = tolerations.findIndex(isPoolToleration)
    if (oldIndex === -1) tolerations.push(...poolTolerations)
    else tolerations.splice(oldIndex, 1, ...poolTolerations)
    return tolerations.length > 0 ? tolerations : undefined
  },
  findValidationError: (text) =>
    parseLabelOrTaint(text) ? null : t`Enter a taint such as dedicated=system:NoSchedule.`,
}

/** Checks whether a toleration may be for a pool: it has a key, which is not that of a node condition. */
function isPoolToleration(toleration: Json): boolean {
  const key = toNonEmptyTextOr(asMap(toleration)['key'], '')
  return poolTaintKeyPattern.test(key)
}

function formatAsTaint(toleration: JsonObject): string {
  const readText = (field: string): string => toNonEmptyTextOr(toleration[field], '')
  return formatTaint({ key: readText('key'), value: readText('value'), effect: readText('effect') })
}
