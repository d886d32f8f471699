import type { Path } from '../../text/json.ts'
import { isPathPrefix, splitDottedPath } from '../../text/values/tree.ts'
import type { ChangeEffect } from './effect.ts'
import type { RenderedRelease } from './rendered-release.ts'
import { findCauseOfEffect, listUserChangedPaths } from './changed-settings.ts'

// Sorts the effects of a change to a running virtual cluster by the setting that causes them.

/** A changed setting, and the effects that its change causes. */
export interface SettingEffects {
  /**
   * Null in the one entry that is about no setting. That entry stands for the chart version, and has the
   * effects for which we find no causing setting.
   */
  readonly path: Path | null
  readonly effects: readonly ChangeEffect[]
}

const noSetting = null

/**
 * Assigns each effect to the setting that causes it. Changed settings without an effect, and a new chart
 * version, get an entry too.
 */
export function groupEffectsPerSetting(
  oldRelease: RenderedRelease,
  newRelease: RenderedRelease,
  effectsToAssign: readonly ChangeEffect[],
): readonly SettingEffects[] {
  const entriesByPath = new Map<string, { path: Path | null; effects: ChangeEffect[] }>()
  const addToEntry = (path: Path | null, effects: readonly ChangeEffect[]): void => {
    const key = path?.join('\n') ?? ''
    const entry = entriesByPath.get(key) ?? { path, effects: [] }
    entry.effects.push(...effects)
    entriesByPath.set(key, entry)
  }

  const changedPaths = listUserChangedPaths(oldRelease, newRelease)
  const isNewChart = oldRelease.catalog.chartVersion !== newRelease.catalog.chartVersion
  // If the chart version changes, we blame it for each effect whose cause is unknown.
  const fallbackPath = isNewChart ? noSetting : guessCausingSetting(changedPaths)
  for (const effect of effectsToAssign) {
    // These effects arise if the user removes an object from Git, so no setting causes them.
    if (effect.name === 'namespace-pruned' || effect.name === 'claim-pruned') addToEntry(noSetting, [effect])
    else addToEntry(findCauseOfEffect(effect, oldRelease, newRelease, changedPaths) ?? fallbackPath, [effect])
  }

  // Each effect lists the settings or sections that it concerns. A changed setting outside all of them gets
  // an entry without effects.
  // The rules of `placement-changed` are separate changes, and each keeps its entry.
  const pathsOfEffects = effectsToAssign.flatMap(({ name, paths }) =>
    name === 'placement-changed' ? [] : paths,
  )
  for (const path of changedPaths) {
    const isCoveredByEffect = pathsOfEffects.some((effectPath) => isPathPrefix(effectPath, path))
    if (!isCoveredByEffect) addToEntry(path, [])
  }
  if (isNewChart) addToEntry(noSetting, [])
  return [...entriesByPath.values()]
}

const distroPath = splitDottedPath('controlPlane.distro')

/**
 * Picks a changed setting for effects whose cause is not known. While the chart stays the same, the usual
 * cause is the Kubernetes version, which is set below `controlPlane.distro`.
 */
function guessCausingSetting(changedPaths: readonly Path[]): Path | null {
  return changedPaths.find((path) => isPathPrefix(distroPath, path)) ?? changedPaths[0] ?? noSetting
}
