import type { Path } from '../../text/json.ts'
import { isSameJson } from '../../text/values/tree.ts'
import type { ChangeEffect } from './effect.ts'
import { listChangeEffects } from './effects.ts'
import { combineEffectsOfUpgradePath, type IntermediateUpgrade } from './intermediate.ts'
import type { RenderedRelease } from './rendered-release.ts'

// The assessment of a change that two files, two folders, a batch and the page share.

/** The part of a rule's finding that matters here. */
interface AddedError {
  readonly paths: readonly Path[]
  readonly teamName?: string | undefined
}

interface ChangeToAssess {
  /** The result of `estimateRunningRelease`. */
  readonly runningRelease: RenderedRelease
  readonly newRelease: RenderedRelease
  /** A merged commit upgrades directly. A plan goes through these upgrades first. */
  readonly route: 'direct' | readonly IntermediateUpgrade[]
  /**
   * The errors that only the new values have, under the team's rules if those apply. The page passes none,
   * because its rules run afterwards, and it lists their findings beside the effects.
   */
  readonly addedErrors?: readonly AddedError[]
  /** The effects of a Namespace or claim that leaves Git, which only the user's files show. */
  readonly pruningEffects?: readonly ChangeEffect[]
}

/** Lists the effects of a change, the worst first. */
export function assessChange(change: ChangeToAssess): readonly ChangeEffect[] {
  const { runningRelease, newRelease, route, addedErrors = [], pruningEffects = [] } = change
  // The first path of a finding is its most relevant one.
  const invalidPaths = addedErrors.flatMap(({ paths }) => paths.slice(0, 1))
  const effects =
    route === 'direct'
      ? listChangeEffects(runningRelease, newRelease, invalidPaths)
      : combineEffectsOfUpgradePath(runningRelease, route, newRelease, invalidPaths)
  return [...pruningEffects, ...effects.map((effect) => markTeamRule(effect, addedErrors))]
}

function markTeamRule(effect: ChangeEffect, errors: readonly AddedError[]): ChangeEffect {
  if (effect.name !== 'value-invalid') return effect
  const causes = errors.filter(({ paths }) => isSameJson(paths[0], effect.paths[0]))
  return causes.every(({ teamName }) => teamName !== undefined) ? { ...effect, isTeamRule: true } : effect
}
