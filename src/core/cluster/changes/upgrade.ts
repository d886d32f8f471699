import { bySeverity } from '../topology/severity.ts'
import type { Path } from '../../text/json.ts'
import { type ChangeEffect, effect, effectGroupOf } from './effect.ts'
import type { EffectName } from './effect-kinds.ts'
import { effectsOf, worstFirst } from './effects.ts'
import type { State } from './state.ts'

/** One upgrade of a plan: from one state of the release to the next. */
export interface Upgrade {
  readonly from: State
  readonly to: State
  readonly effects: readonly ChangeEffect[]
}

/** No chart has a later etcd 3.5 than 3.5.25, and vCluster's manual goes to 3.6 from there. */
const asPlanned = (one: ChangeEffect): ChangeEffect =>
  one.effect === 'etcd-too-old-for-36' && one.severity !== 'error'
    ? effect('etcd-minor', one.paths, { part: 'etcd' })
    : one

/** @param invalid new settings that the rules report as errors */
export const upgradeOf = (from: State, to: State, invalid: readonly Path[] = []): Upgrade => ({
  from,
  to,
  effects: effectsOf(from, to, invalid).map(asPlanned),
})

/** The effects of several upgrades in a row, each once. If the last chart rejects its values, that is the only one. */
export function sumEffects(upgrades: readonly Upgrade[]): readonly ChangeEffect[] {
  const last = upgrades.at(-1)
  if (!last || upgrades.length === 1 || last.to.rejections.length > 0) return last?.effects ?? []
  const all = upgrades.flatMap(({ effects }) => effects).toSorted(bySeverity)
  const count = (name: EffectName): number => all.filter((one) => one.effect === name).length
  const keys = all.map((one) => JSON.stringify([one.effect, one.part, one.paths]))
  return worstFirst(
    all.filter(
      (one, index) =>
        keys.indexOf(keys[index] ?? '') === index &&
        one.effect !== 'no-restart' &&
        // Several of them are shown as the way from the first Kubernetes version to the last.
        (one.effect !== 'kubernetes-minor' || count(one.effect) === 1),
    ),
  )
}

/** How to undo an upgrade. */
export interface WayBack {
  /** `roll-back`: the previous chart and values. `restore`: those and the previous data. `reinstall`: only in a new virtual cluster. */
  readonly kind: 'roll-back' | 'restore' | 'reinstall'
  /** What a rollback alone would break or delete. */
  readonly effects: readonly ChangeEffect[]
}

/** The control plane remembers its store and distribution, whatever data is restored. */
const recorded: ReadonlySet<EffectName> = new Set([
  'store-refused',
  'store-unchecked',
  'store-perhaps-unchecked',
  'distro-refused',
  'distro-unchecked',
])

/** Judges the way back as a change of its own. */
export function wayBackOf({ from, to }: Pick<Upgrade, 'from' | 'to'>): WayBack {
  const effects = effectsOf(to, from).filter(
    (one) => recorded.has(one.effect) || effectGroupOf(one.effect) === 'take-back',
  )
  if (effects.some((one) => recorded.has(one.effect))) return { kind: 'reinstall', effects }
  return { kind: effects.some(({ severity }) => severity === 'error') ? 'restore' : 'roll-back', effects }
}
