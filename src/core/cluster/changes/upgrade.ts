import { compareSeverity } from '../topology/severity.ts'
import type { Path } from '../../text/json.ts'
import { type ChangeEffect, createEffect, getEffectGroup } from './effect.ts'
import type { EffectName } from './effect-kinds.ts'
import { listChangeEffects, sortEffectsWorstFirst } from './effects.ts'
import type { RenderedRelease } from './rendered-release.ts'

/** One upgrade of a plan: from one state of the release to the next. */
export interface Upgrade {
  readonly from: RenderedRelease
  readonly to: RenderedRelease
  readonly effects: readonly ChangeEffect[]
}

/**
 * Turns the warning about etcd 3.6 into a note. No chart has a later etcd 3.5 than 3.5.25, and vCluster's
 * manual goes to 3.6 from there.
 */
const softenEtcdWarning = (change: ChangeEffect): ChangeEffect =>
  change.name === 'etcd-too-old-for-36' && change.severity !== 'error'
    ? createEffect('etcd-minor', change.paths, { affectedComponent: 'etcd' })
    : change

/** Lists the effects of one upgrade. `invalidPaths` are the new settings that the rules report as errors. */
export const analyseUpgrade = (
  from: RenderedRelease,
  to: RenderedRelease,
  invalidPaths: readonly Path[] = [],
): Upgrade => ({
  from,
  to,
  effects: listChangeEffects(from, to, invalidPaths).map(softenEtcdWarning),
})

/**
 * Combines the effects of several upgrades in a row, without duplicates. If the last chart rejects its
 * values, that is the only effect.
 */
export function sumEffects(upgrades: readonly Upgrade[]): readonly ChangeEffect[] {
  const last = upgrades.at(-1)
  if (!last || upgrades.length === 1 || last.to.helmRejections.length > 0) return last?.effects ?? []
  const allEffects = upgrades.flatMap(({ effects }) => effects).toSorted(compareSeverity)
  const kubernetesUpgradeCount = allEffects.filter((change) => change.name === 'kubernetes-minor').length
  const uniqueEffects = new Map<string, ChangeEffect>()
  for (const change of allEffects) {
    if (change.name === 'no-restart') continue
    // Several Kubernetes upgrades are shown as one path from the first version to the last instead.
    if (change.name === 'kubernetes-minor' && kubernetesUpgradeCount > 1) continue
    const key = JSON.stringify([change.name, change.affectedComponent, change.paths])
    if (!uniqueEffects.has(key)) uniqueEffects.set(key, change)
  }
  return sortEffectsWorstFirst([...uniqueEffects.values()])
}

/** How to undo an upgrade. */
export interface WayBack {
  /**
   * `roll-back`: the previous chart and values. `restore`: those and the previous data. `reinstall`: only in
   * a new virtual cluster.
   */
  readonly kind: 'roll-back' | 'restore' | 'reinstall'
  /** What a rollback alone would break or delete. */
  readonly effects: readonly ChangeEffect[]
}

/** The control plane remembers its store and distribution, whatever data is restored. */
const irreversibleEffects: ReadonlySet<EffectName> = new Set([
  'store-refused',
  'store-unchecked',
  'store-perhaps-unchecked',
  'distro-refused',
  'distro-unchecked',
])

/** Works out how an upgrade can be undone, by analysing the reverse change. */
export function analyseRollback({ from, to }: Pick<Upgrade, 'from' | 'to'>): WayBack {
  const effects = listChangeEffects(to, from).filter(
    (change) => irreversibleEffects.has(change.name) || getEffectGroup(change.name) === 'take-back',
  )
  if (effects.some((change) => irreversibleEffects.has(change.name))) return { kind: 'reinstall', effects }
  return { kind: effects.some(({ severity }) => severity === 'error') ? 'restore' : 'roll-back', effects }
}
