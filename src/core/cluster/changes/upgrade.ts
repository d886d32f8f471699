import { compareSeverity } from '../topology/severity.ts'
import type { Path } from '../../text/json.ts'
import { type ChangeEffect, createEffect, getEffectGroup, isRejectedByHost } from './effect.ts'
import type { EffectId } from './effect-kinds.ts'
import { listChangeEffects, sortEffectsWorstFirst } from './effects.ts'
import type { RenderedRelease } from './rendered-release.ts'

// Analyses the upgrades in an upgrade plan: what each one does to the running virtual cluster, what they do
// together, and whether they can be rolled back.

/** One upgrade of a plan, from the running release to the next one. */
export interface Upgrade {
  readonly from: RenderedRelease
  readonly to: RenderedRelease
  readonly effects: readonly ChangeEffect[]
}

/** What it takes to roll an upgrade back. */
export interface RollbackAnalysis {
  /**
   * - `roll-back`: Installing the previous chart and values is enough.
   * - `restore`: The previous data must be restored, too.
   * - `reinstall`: The previous chart and values work only in a new virtual cluster.
   */
  readonly kind: 'roll-back' | 'restore' | 'reinstall'
  /** What installing the previous chart and values alone would break or delete. */
  readonly effects: readonly ChangeEffect[]
}

/**
 * The effects of selecting another store or distribution, whether or not vCluster rejects that. Restoring the
 * data does not help, because the control plane remembers its store and distribution.
 */
const irreversibleEffectIds: ReadonlySet<EffectId> = new Set([
  'store-refused',
  'store-unchecked',
  'store-perhaps-unchecked',
  'distro-refused',
  'distro-unchecked',
])

/** Lists the effects of one upgrade. `invalidPaths` are the new settings that the rules report as errors. */
export function analyseUpgrade(
  from: RenderedRelease,
  to: RenderedRelease,
  invalidPaths: readonly Path[] = [],
): Upgrade {
  const effects = listChangeEffects(from, to, invalidPaths).map(downgradeEtcdPatchWarning)
  return { from, to, effects }
}

/**
 * Turns a warning about the upgrade of etcd from 3.5 to 3.6 into a note.
 *
 * The warning says that etcd should first get a newer 3.5 patch release. No plan can follow that advice,
 * because the newest etcd 3.5 in any chart is 3.5.25. vCluster's manual also goes from 3.5.25 to 3.6.
 *
 * If the running etcd is so old that the upgrade is unsafe, the effect is an error, and stays one.
 */
function downgradeEtcdPatchWarning(effect: ChangeEffect): ChangeEffect {
  const isEtcdPatchWarning = effect.name === 'etcd-too-old-for-36' && effect.severity !== 'error'
  return isEtcdPatchWarning ? createEffect('etcd-minor', effect.paths, { affectedComponent: 'etcd' }) : effect
}

/** Combines the effects of several upgrades in a row, without duplicates. */
export function combineUpgradeEffects(upgrades: readonly Upgrade[]): readonly ChangeEffect[] {
  const lastUpgrade = upgrades.at(-1)
  if (!lastUpgrade) return []
  if (upgrades.length === 1) return lastUpgrade.effects
  // If Helm rejects the final values, the change cannot be completed, so the rejection is all that matters.
  const isRejectedByHelm = lastUpgrade.to.helmRejections.length > 0
  if (isRejectedByHelm) return lastUpgrade.effects

  const allEffects = upgrades.flatMap(({ effects }) => effects)
  const relevantEffects = dropEffectsOfSingleUpgrades(allEffects)
  return sortEffectsWorstFirst(keepMostSevereOfDuplicates(relevantEffects))
}

/**
 * Drops the effects that are true of one upgrade, but not of the whole series:
 * - `no-restart` says that nothing restarts.
 * - `kubernetes-minor` says that Kubernetes goes up by one minor version. It is dropped only if it occurs
 *   several times. The plan shows the whole range of Kubernetes versions separately.
 */
function dropEffectsOfSingleUpgrades(effects: readonly ChangeEffect[]): readonly ChangeEffect[] {
  const droppedEffectIds = new Set<EffectId>(['no-restart'])
  const kubernetesUpgradeCount = effects.filter((effect) => effect.name === 'kubernetes-minor').length
  if (kubernetesUpgradeCount > 1) droppedEffectIds.add('kubernetes-minor')
  return effects.filter((effect) => !droppedEffectIds.has(effect.name))
}

function keepMostSevereOfDuplicates(effects: readonly ChangeEffect[]): ChangeEffect[] {
  const effectsByIdentity = new Map<string, ChangeEffect>()
  const effectsMostSevereFirst = effects.toSorted(compareSeverity)
  for (const effect of effectsMostSevereFirst) {
    const identity = JSON.stringify([effect.name, effect.affectedComponent, effect.paths])
    if (!effectsByIdentity.has(identity)) effectsByIdentity.set(identity, effect)
  }
  return [...effectsByIdentity.values()]
}

/** Works out how an upgrade can be rolled back, by analysing the reverse change. */
export function analyseRollback({ from, to }: Pick<Upgrade, 'from' | 'to'>): RollbackAnalysis {
  // A way back that may do harm must not be offered as a plain rollback.
  const reverseEffects = listChangeEffects(to, from, [], { keepsUnproven: true }).filter(
    (effect) => !isRejectedByHost(effect),
  )
  const effects = reverseEffects.filter((effect) => isIrreversible(effect) || isAcceptedButDamaging(effect))
  if (effects.some(isIrreversible)) return { kind: 'reinstall', effects }
  const mustRestoreData = effects.some(({ severity }) => severity === 'error')
  return { kind: mustRestoreData ? 'restore' : 'roll-back', effects }
}

function isIrreversible(effect: ChangeEffect): boolean {
  return irreversibleEffectIds.has(effect.name)
}

/** Checks whether nothing rejects a change, although it causes damage. */
function isAcceptedButDamaging(effect: ChangeEffect): boolean {
  // The group `take-back` holds exactly these effects. It has that name because the user should take the
  // change back.
  return getEffectGroup(effect.name) === 'take-back'
}
