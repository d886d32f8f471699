import {
  applyPatch,
  buildConfirmingPatch,
  isSameJson,
  isObject,
  type Json,
  type JsonObject,
  buildReleaseRenamePatch,
  buildDefaultInstaller,
  type ConfigPatch,
  type Config,
  type Platform,
} from '../../../core/index.ts'
import { rewriteSavedValues } from '../../actions/saved-answers.ts'
import { setUps } from '../../set-ups/index.ts'
import { patchAndRegeneratePreset } from './regenerate-preset.ts'
import { buildStartingPointInput } from './write.ts'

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
 * point, the label selectors and the settings that depend on the platform. Values that the wizard has saved,
 * in case the user returns to an earlier answer, are adapted too.
 */
export function applyPatchAndAdapt(
  config: Config,
  { release, cluster, host, ...otherChanges }: ConfigPatch,
): Config {
  const factsPatch: { -readonly [Key in keyof ConfigPatch]: ConfigPatch[Key] } = {}
  if (release) factsPatch.release = release
  if (cluster) factsPatch.cluster = cluster
  if (host !== undefined) factsPatch.host = host
  const configWithOldFacts = applyPatch(config, otherChanges)
  const configWithNewFacts = applyPatch(configWithOldFacts, factsPatch)
  if (haveSameStartingPointInput(configWithOldFacts, configWithNewFacts)) return configWithNewFacts

  // For an installed release, a new name only corrects the name that we had assumed. Its values must then
  // stay as they are: no selector is renamed, and the starting point (or "preset") is not generated again.
  const isInstalled = Boolean(configWithOldFacts.cluster.previous)
  const oldName = configWithOldFacts.release.name
  const newName = configWithNewFacts.release.name
  const nameInSelectors = isInstalled ? oldName : newName
  const adaptValues = (values: JsonObject): JsonObject => {
    const renamedValues = renameInSelectors(values, oldName, nameInSelectors) as JsonObject
    return adaptSetUpsToPlatform(
      renamedValues,
      configWithOldFacts.cluster.platform,
      configWithNewFacts.cluster.platform,
    )
  }
  const isInstalledReleaseRenamed = isInstalled && newName !== oldName
  const regeneratedConfig = isInstalledReleaseRenamed
    ? configWithNewFacts
    : patchAndRegeneratePreset(configWithOldFacts, factsPatch)
  const adaptedConfig = applyPatch(regeneratedConfig, { overrides: adaptValues(regeneratedConfig.overrides) })
  return rewriteSavedValues(adaptedConfig, adaptValues)
}

/** Checks whether two configs agree in all facts from which a starting point is generated. */
function haveSameStartingPointInput(oldConfig: Config, newConfig: Config): boolean {
  // The copies are for TypeScript, which does not accept an interface as JSON.
  return isSameJson({ ...buildStartingPointInput(oldConfig) }, { ...buildStartingPointInput(newConfig) })
}

/** Lets each set-up (a feature that takes several settings, such as a node pool) adapt its own values. */
function adaptSetUpsToPlatform(
  values: JsonObject,
  oldPlatform: Platform | null,
  newPlatform: Platform | null,
): JsonObject {
  if (oldPlatform === newPlatform) return values
  let adaptedValues = values
  for (const { adaptToPlatform } of setUps) {
    if (adaptToPlatform) adaptedValues = adaptToPlatform(adaptedValues, oldPlatform, newPlatform)
  }
  return adaptedValues
}

/**
 * Builds the patch for a new name. The namespace changes with it, unless the user has chosen one. For an
 * installed release, the name is not marked as confirmed, because the namespace may still be a guess.
 */
export function buildRenamePatch(config: Config, name: string): ConfigPatch {
  const release = { ...config.release, ...buildReleaseRenamePatch(config.release, name) }
  const { previous } = config.cluster
  if (!previous) return buildConfirmingPatch(config, ['name'], { release })
  const { installer } = previous
  const isInstallerNamedAfterRelease = installer?.name === config.release.name
  if (!isInstallerNamedAfterRelease) return { release }
  const renamedInstaller = buildDefaultInstaller(installer.tool, release)
  return { release, cluster: { previous: { ...previous, installer: renamedInstaller } } }
}
