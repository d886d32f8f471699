import {
  apply,
  confirmFacts,
  isSameJson,
  isObject,
  type Json,
  type JsonObject,
  renameRelease,
  buildDefaultInstaller,
} from '../../../core/index.ts'
import { rewriteSavedValues } from '../../actions/aside.ts'
import { setUps } from '../../set-ups/index.ts'
import { regenerateStartingPoint } from './follow.ts'
import { buildPresetInput } from './write.ts'
import type { ConfigPatch, Config } from '../../../core/config.ts'

// Adapts the values when the user renames the virtual cluster or changes a fact about the host cluster, such
// as its platform. `cluster.previous` is set if the virtual cluster is already installed.

/** Replaces the release name in all label selectors for its pods. */
function renameInSelectors(value: Json, oldName: string, newName: string): Json {
  if (Array.isArray(value)) return value.map((item: Json) => renameInSelectors(item, oldName, newName))
  if (!isObject(value)) return value
  const { app, release } = value
  const selectsRelease = release === oldName && (app === 'vcluster' || app === 'vcluster-etcd')
  return selectsRelease
    ? { ...value, release: newName }
    : Object.fromEntries(
        Object.entries(value).map(([key, child]) => [key, renameInSelectors(child, oldName, newName)]),
      )
}

/**
 * Applies a patch. If it changes the name or the host cluster, this also adapts the values of the starting
 * point, the label selectors, the set-ups (features that take several settings) and the values saved for
 * earlier answers.
 *
 * For an installed release, a new name only corrects the name that we had assumed, so the selectors keep the
 * old one.
 */
export function applyPatchAndAdapt(
  config: Config,
  { release, cluster, host, ...otherChanges }: ConfigPatch,
): Config {
  const before = apply(config, otherChanges)
  const patch = {
    ...(release && { release }),
    ...(cluster && { cluster }),
    ...(host !== undefined && { host }),
  }
  const after = apply(before, patch)
  // Nothing needs adapting if the facts from which values are generated are the same.
  if (isSameJson({ ...buildPresetInput(before) }, { ...buildPresetInput(after) })) return after
  const oldPlatform = before.cluster.platform
  const newPlatform = after.cluster.platform
  const selectorName = before.cluster.previous ? before.release.name : after.release.name
  const adaptValues = (values: JsonObject): JsonObject => {
    let adaptedValues = renameInSelectors(values, before.release.name, selectorName) as JsonObject
    if (oldPlatform === newPlatform) return adaptedValues
    // `move` adapts a set-up to another platform.
    for (const { adaptToPlatform } of setUps)
      if (adaptToPlatform) adaptedValues = adaptToPlatform(adaptedValues, oldPlatform, newPlatform)
    return adaptedValues
  }
  const newConfig = selectorName === after.release.name ? regenerateStartingPoint(before, patch) : after
  return rewriteSavedValues(apply(newConfig, { overrides: adaptValues(newConfig.overrides) }), adaptValues)
}

/**
 * Builds the patch for a new name. The namespace changes with it, unless the user has chosen one. For an
 * installed release, the name is not marked as confirmed, because the namespace may still be a guess.
 */
export function buildRenamePatch(config: Config, name: string): ConfigPatch {
  const release = { ...config.release, ...renameRelease(config.release, name) }
  const { previous } = config.cluster
  if (!previous) return confirmFacts(config, ['name'], { release })
  // An installer that was named after the release gets the new name, too.
  const { installer } = previous
  return installer?.name === config.release.name
    ? {
        release,
        cluster: { previous: { ...previous, installer: buildDefaultInstaller(installer.tool, release) } },
      }
    : { release }
}
