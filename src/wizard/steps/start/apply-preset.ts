import { applyPatch, type Config, type DeploymentMode, resolveDeploymentMode } from '../../../core/index.ts'
import { changeAnswer } from '../../actions/change-answer.ts'
import { type ActionEnvironment, buildFormState } from '../../actions/question-input.ts'
import { backingStoreQuestion } from '../backing-store/choice.ts'
import { readStoreId } from '../backing-store/stores.ts'
import { allPresets } from './presets.ts'
import { withPreset } from './switch-preset.ts'
import { generateStartingPointValues } from './write.ts'
import { dropDecisions, keepDecidedValues, listChangedPaths } from '../../actions/decisions.ts'
import { isDataClaimSetting } from '../backing-store/with-store.ts'
import { keepZoneAnswer, resetZoneRules, setZoneRulesAside } from '../high-availability/zone-rules.ts'
import { getPresetBaseline } from './regenerate-preset.ts'

// Applies a preset that the user has picked, and adapts the rest of the config to that preset.

/** Returns `docker` or `standalone`, or null for a preset that runs on a host cluster. */
export function getPresetMode(presetId: string | null): DeploymentMode | null {
  return allPresets.find(({ id }) => id === presetId)?.deploymentMode ?? null
}

/** Applies a preset. The user's storage class and the answer about zones fit any preset, so they stay. */
export function applyPickedPreset(config: Config, presetId: string, environment: ActionEnvironment): Config {
  // Node count, zones and installer (`tool`) do not carry over between a host cluster, Standalone and Docker.
  const keepsDeploymentMode = getPresetMode(presetId) === resolveDeploymentMode(config)
  const clusterReset = keepsDeploymentMode ? {} : { nodes: null, zones: null, tool: undefined }
  const resetConfig = applyPatch(config, { cluster: clusterReset })
  // We switch the backing store as the user would. That saves the settings of the old store for later.
  const store = readStoreId(generateStartingPointValues({ presetId, presetOptions: [] }, config))
  const configWithStore = changeAnswer(resetConfig, backingStoreQuestion, store, environment)
  const overrides = resetZoneRules(configWithStore.overrides, getPresetBaseline(configWithStore))
  const presetConfig = withPreset(applyPatch(configWithStore, { overrides }), presetId)
  if (!keepsDeploymentMode) return presetConfig

  const changedPaths = listChangedPaths(configWithStore, presetConfig)
  const configWithClass = keepDecidedValues(
    configWithStore,
    presetConfig,
    changedPaths.filter(isDataClaimSetting),
  )
  const newConfig = keepZoneAnswer(
    buildFormState(config, environment),
    buildFormState(setZoneRulesAside(configWithClass), environment),
  )
  return dropDecisions(newConfig, listChangedPaths(configWithStore, newConfig))
}
