import { applyPatch, type Config, type DeploymentMode, resolveDeploymentMode } from '../../../core/index.ts'
import { changeAnswer } from '../../actions/change-answer.ts'
import { type ActionEnvironment, applyEditsToConfig, buildFormState } from '../../actions/question-input.ts'
import { backingStoreQuestion } from '../backing-store/choice.ts'
import { readStoreId } from '../backing-store/stores.ts'
import { zoneSwitch } from '../high-availability/zones.ts'
import { allPresets } from './presets.ts'
import { withPreset } from './switch-preset.ts'
import { generateStartingPointValues } from './write.ts'

// Applies a preset that the user has picked, and adapts the rest of the config to that preset.

/** Returns `docker` or `standalone`, or null for a preset that runs on a host cluster. */
export function getPresetMode(presetId: string | null): DeploymentMode | null {
  return allPresets.find(({ id }) => id === presetId)?.deploymentMode ?? null
}

/** What we must know about a preset before we apply it. */
interface PresetChange {
  readonly presetId: string
  readonly backingStoreId: ReturnType<typeof readStoreId>
  readonly keepsDeploymentMode: boolean
}

/**
 * Applies a preset. If the preset has only one replica, this also turns off the switch that spreads replicas
 * over zones. The form disables that switch for one replica, so the user could no longer turn it off.
 */
export function applyPickedPreset(config: Config, presetId: string, environment: ActionEnvironment): Config {
  const presetChange: PresetChange = {
    presetId,
    keepsDeploymentMode: getPresetMode(presetId) === resolveDeploymentMode(config),
    backingStoreId: readStoreId(generateStartingPointValues({ presetId, presetOptions: [] }, config)),
  }
  const oldState = buildFormState(config, environment)
  // Only a trial shows how many replicas are left. Usually, the trial is also the result.
  const trialState = buildFormState(applyPresetChange(config, presetChange, environment), environment)
  if (!leavesZoneSwitchStuck(oldState, trialState)) return trialState.config

  // The switch must be turned off first, while it is still enabled. So we start over from the old state.
  const editsToTurnOffSwitch = zoneSwitch.applyAnswer(oldState, 'off')
  const configWithoutZoneSpread = applyEditsToConfig(oldState, editsToTurnOffSwitch)
  return applyPresetChange(configWithoutZoneSpread, presetChange, environment)
}

function applyPresetChange(config: Config, change: PresetChange, environment: ActionEnvironment): Config {
  // Node count, zones and installer (`tool`) do not carry over between a host cluster, Standalone and Docker.
  const clusterReset = change.keepsDeploymentMode ? {} : { nodes: null, zones: null, tool: undefined }
  const resetConfig = applyPatch(config, { cluster: clusterReset })
  // We switch the backing store as the user would. That saves the settings of the old store for later.
  const configWithStore = changeAnswer(resetConfig, backingStoreQuestion, change.backingStoreId, environment)
  return withPreset(configWithStore, change.presetId)
}

type FormState = ReturnType<typeof buildFormState>

/** Checks whether the zone switch was on, and the preset has left only one replica of the control plane. */
function leavesZoneSwitchStuck(oldState: FormState, newState: FormState): boolean {
  if (zoneSwitch.read(oldState) !== 'on') return false
  const { controlPlaneReplicas } = newState.view.topology
  return controlPlaneReplicas <= 1
}
