import {
  asList,
  buildToleration,
  type Config,
  type Edit,
  findTaintToTolerate,
  formatTaint,
  type HostPool,
  isObject,
  isSameJson,
  isSpotNode,
  isTolerated,
  type Json,
  listHostPools,
  listLastingTaints,
  type Taint,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { getDottedValue } from '../../form/conditions.ts'
import type { FormState, Suggestion } from '../../form/step.ts'
import { diffOverridesToEdits } from '../../form/switch.ts'
import { findNodePool, poolTaintLens, withNodePool } from './node-pool.ts'
import { listActiveSchedulingPaths, schedulingPathByComponent, updateDottedValue } from './nodes-answer.ts'

// Offers the pools of a checked host cluster in the field "Node pool".

const getPoolId = ({ labelKey, name }: HostPool): string => `${labelKey}=${name}`

/** Pools of spot nodes come last. */
export function suggestHostPools({ host }: Config): readonly Suggestion[] {
  return listHostPools(host)
    .toSorted((a, b) => Number(a.nodes.every(isSpotNode)) - Number(b.nodes.every(isSpotNode)))
    .map((pool) => ({ id: getPoolId(pool), value: pool.name, note: describePool(pool) }))
}

/** Returns a text such as `3 nodes · 3 zones · tainted`. */
function describePool({ nodes }: HostPool): string {
  const zoneCount = new Set(nodes.flatMap(({ zone }) => zone ?? [])).size
  const taintedCount = nodes.filter((node) => listLastingTaints(node).length > 0).length
  const spotCount = nodes.filter(isSpotNode).length
  return [
    nodes.length === 1 ? t`1 node` : t`${nodes.length} nodes`,
    zoneCount > 0 && (zoneCount === 1 ? t`1 zone` : t`${zoneCount} zones`),
    taintedCount > 0 && (taintedCount === nodes.length ? t`tainted` : t`partly tainted`),
    nodes.some(({ taints }) => taints === null) && t`taints not checked`,
    spotCount > 0 && (spotCount === nodes.length ? t`spot` : t`partly spot`),
  ]
    .filter(Boolean)
    .join(' · ')
}

/** Writes the label, name and taint of a pool for all components, in place of those of the earlier pool. */
export function chooseHostPool(
  state: FormState,
  { id }: Suggestion,
  oldName: Json | undefined,
): readonly Edit[] {
  const { config } = state
  const pools = listHostPools(config.host)
  const pool = pools.find((candidate) => getPoolId(candidate) === id)
  if (!pool) return []
  const selectorPath = `${schedulingPathByComponent.controlPlane}.nodeSelector`
  const oldLabelKey = findNodePool(getDottedValue(config.overrides, selectorPath))?.labelKey
  const oldPool =
    pools.find(({ labelKey, name }) => labelKey === oldLabelKey && name === oldName) ??
    (oldName ? findPoolOfShownTaint(config, pool) : undefined)

  // The label decides whether CoreDNS follows the answer.
  const overrides = updateDottedValue(config.overrides, selectorPath, (selector) =>
    withNodePool(selector, pool),
  )
  const oldPaths = listActiveSchedulingPaths(state)
  const newPaths = listActiveSchedulingPaths({ ...state, config: { ...config, overrides } })
  let values = overrides
  for (const path of new Set([...oldPaths, ...newPaths])) {
    const newPool = newPaths.includes(path) ? pool : undefined
    values = updateDottedValue(values, `${path}.nodeSelector`, (selector) => withNodePool(selector, newPool))
    values = updateDottedValue(values, `${path}.tolerations`, (list) =>
      swapToleration(list, oldPool, newPool),
    )
  }
  return diffOverridesToEdits(state, values)
}

/** After a mistyped name, only "Taint of the pool" still tells which pool was chosen before. */
function findPoolOfShownTaint({ host, overrides }: Config, newPool: HostPool): HostPool | undefined {
  const tolerations = getDottedValue(overrides, `${schedulingPathByComponent.controlPlane}.tolerations`)
  const isShown = (taint: Taint | null): boolean =>
    taint !== null && formatTaint(taint) === poolTaintLens.read(tolerations)
  if (newPool.nodes.flatMap(listLastingTaints).some(isShown)) return undefined
  return listHostPools(host).find(({ nodes }) => isShown(findTaintToTolerate(nodes)))
}

/** Every other toleration is the user's, and stays. The form shows the first one as the taint of the pool. */
function swapToleration(list: Json | undefined, oldPool?: HostPool, newPool?: HostPool): Json | undefined {
  const [oldTaint, newTaint] = [oldPool, newPool].map((pool) => pool && findTaintToTolerate(pool.nodes))
  const kept = asList(list).filter((item) => !oldTaint || !isSameJson(item, buildToleration(oldTaint)))
  const isMissing = newTaint && !isTolerated(newTaint, kept.filter(isObject))
  const tolerations = isMissing ? [buildToleration(newTaint), ...kept] : kept
  if (isSameJson(tolerations, asList(list))) return list
  return tolerations.length > 0 ? tolerations : undefined
}
