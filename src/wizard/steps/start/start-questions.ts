import {
  applyPatch,
  type DeploymentMode,
  resolveDeploymentMode,
  type JsonObject,
  emptyStartingPoint,
  platformIds,
  deriveTopology,
  type Config,
  type Platform,
} from '../../../core/index.ts'
import { listSavedAnswers } from '../../actions/saved-answers.ts'
import {
  type ActionEnvironment,
  buildFormState,
  type Question,
  applyEditsToConfig,
} from '../../actions/question-input.ts'
import { changeAnswer } from '../../actions/change-answer.ts'
import { backingStoreQuestion } from '../backing-store/choice.ts'
import { readStoreId } from '../backing-store/stores.ts'
import { zoneSwitch } from '../high-availability/zones.ts'
import { applyPatchAndAdapt } from './adapt-to-cluster.ts'
import {
  replaceUntouchedDefaultPreset,
  withPreset,
  withPresetOption,
  withTeamValues,
} from './switch-preset.ts'
import { allPresets, platformByDeploymentMode } from './presets.ts'
import { getPresetIdOfAnswer, readSelectedPresetAnswer } from './preset-guarantees.ts'
import { generateStartingPointValues } from './write.ts'

// Reads and applies the answers of the form's Start step: the host platform, the deployment mode (host
// cluster, Standalone or Docker), the preset and its options. A preset is a ready-made configuration such as
// "Highly available", which users know as a starting point.
//
// The platform and the deployment mode depend on each other. A platform that the user picks, such as EKS, is
// that of a host cluster. Standalone and Docker have no host cluster, so the wizard assumes a platform for
// them, such as kind for Docker.
//
// This file changes the config in two ways:
// - `changeAnswer` answers a question as the user would. It also saves the settings of the old answer, which
//   come back if the user returns to that answer.
// - `applyPatch` and `applyEditsToConfig` only write the given fields or settings.

const unknownPlatformAnswer = ''
const hostClusterModeAnswer = ''

/** Sets the platform, whether picked or assumed, and leaves the deployment mode as it is. */
export const platformQuestion: Question = {
  id: 'platform',
  read: ({ config }) => config.cluster.platform ?? unknownPlatformAnswer,
  applyAnswer: ({ config }, answer) => {
    const platform = platformIds.find((id) => id === answer) ?? null
    // This also adapts the preset and the other values to the new platform.
    const configWithPlatform = applyPatchAndAdapt(config, { cluster: { platform } })
    const hasHostCluster = resolveDeploymentMode(configWithPlatform) === null
    if (!hasHostCluster) return configWithPlatform
    return replaceUntouchedDefaultPreset(configWithPlatform, getDefaultPresetId(platform))
  },
}

/**
 * An answer has one of three forms:
 * - `ha`: the preset with this ID.
 * - `own:ha`: the preset `ha`, after the user has changed it into values of their own. Applying this answer
 *   writes only the preset. The user's changes are then brought back by `changeAnswer`, which has saved them.
 * - `own:`: the user's own values from a file. Applying this answer keeps the values, and forgets the preset.
 */
export const presetQuestion: Question = {
  id: 'preset',
  read: readSelectedPresetAnswer,
  applyAnswer: ({ config }, answer, environment) => {
    const presetId = getPresetIdOfAnswer(answer)
    const isFromFile = presetId === null
    if (isFromFile) return applyPatch(config, { start: emptyStartingPoint })
    return selectPreset(config, presetId, environment)
  },
}

/**
 * Extends `presetQuestion` by the answer `team`, which starts from the values that a team provides. Once
 * applied, those values count as the user's own, so `read` never returns `team`.
 */
export const buildTeamQuestion = (teamPreset: {
  readonly title: string
  readonly values: JsonObject
}): Question => ({
  ...presetQuestion,
  applyAnswer: (state, answer, environment) =>
    answer === 'team'
      ? withTeamValues(state.config, teamPreset)
      : presetQuestion.applyAnswer(state, answer, environment),
})

/** Builds the question for an option, such as `option.offline`, with the answers `on` and `off`. */
export function buildOptionQuestion(questionId: string): Question {
  const optionId = questionId.replace('option.', '')
  return {
    id: questionId,
    read: ({ config }) => (config.start.presetOptions.includes(optionId) ? 'on' : 'off'),
    applyAnswer: ({ config }, answer) => withPresetOption(config, optionId, answer === 'on'),
  }
}

/**
 * Applies a platform that the user has picked. If Standalone or Docker is selected, it first switches to a
 * host cluster.
 */
export function switchPlatform(config: Config, answer: string, environment: ActionEnvironment): Config {
  const configOnHost = switchDeploymentMode(config, hostClusterModeAnswer, environment)
  return changeAnswer(configOnHost, platformQuestion, answer, environment)
}

/**
 * Switches to Docker, to Standalone or, for any other answer, to a host cluster. Each preset belongs to one
 * mode, so this selects a preset of the new mode. For Docker and Standalone, it also sets the assumed
 * platform.
 */
export function switchDeploymentMode(config: Config, answer: string, environment: ActionEnvironment): Config {
  const mode = answer === 'docker' || answer === 'standalone' ? answer : null
  if (mode === resolveDeploymentMode(config)) return config
  const configWithPreset = selectPresetOfMode(config, mode, environment)
  const platform = mode ? platformByDeploymentMode[mode] : config.cluster.platform
  return changeAnswer(configWithPreset, platformQuestion, platform ?? unknownPlatformAnswer, environment)
}

/** Selects the preset that was last used in a mode, or else the mode's default. */
function selectPresetOfMode(
  config: Config,
  mode: DeploymentMode | null,
  environment: ActionEnvironment,
): Config {
  // The default presets of Docker and Standalone have the IDs `docker` and `standalone`.
  const defaultPresetId = mode ?? getDefaultPresetId(config.cluster.platform)
  const presetAnswer = findLastPresetAnswer(config, mode) ?? defaultPresetId
  const newConfig = changeAnswer(config, presetQuestion, presetAnswer, environment)

  // `changeAnswer` records the new preset as the user's choice, although the user has chosen only a mode. So
  // if the wizard had chosen the old preset, we record that it has chosen the new one too.
  return isPresetChosenByWizard(config) ? markPresetAsChosenByWizard(newConfig) : newConfig
}

function isPresetChosenByWizard({ start }: Config): boolean {
  return start.isGiven === true
}

function markPresetAsChosenByWizard(config: Config): Config {
  return applyPatch(config, { start: { ...config.start, isGiven: true } })
}

/** What we must know about a preset before we apply it. */
interface PresetChange {
  readonly presetId: string
  readonly backingStoreId: ReturnType<typeof readStoreId>
  readonly keepsDeploymentMode: boolean
}

/**
 * Applies a preset. If the preset has only one replica, this also turns off spreading over zones. The form
 * disables that switch for one replica, so the user could no longer turn it off.
 */
function selectPreset(config: Config, presetId: string, environment: ActionEnvironment): Config {
  const presetChange: PresetChange = {
    presetId,
    keepsDeploymentMode: getPresetMode(presetId) === resolveDeploymentMode(config),
    backingStoreId: readStoreId(generateStartingPointValues({ presetId, presetOptions: [] }, config)),
  }
  const oldState = buildFormState(config, environment)
  const newState = buildFormState(applyPresetChange(config, presetChange, environment), environment)
  if (!leavesZoneSwitchStuck(oldState, newState)) return newState.config

  // The switch can be turned off only in the old state, where it is still enabled. So we discard the new
  // state, turn the switch off, and apply the preset again.
  const configWithoutZoneSpread = applyEditsToConfig(oldState, zoneSwitch.applyAnswer(oldState, 'off'))
  return applyPresetChange(configWithoutZoneSpread, presetChange, environment)
}

type FormState = ReturnType<typeof buildFormState>

/** Checks whether the zone switch was on, and the preset has left only one replica of the control plane. */
function leavesZoneSwitchStuck(oldState: FormState, newState: FormState): boolean {
  if (zoneSwitch.read(oldState) !== 'on') return false
  const { controlPlaneReplicas } = deriveTopology(newState.view.effectiveValues, oldState.config.chart)
  return controlPlaneReplicas <= 1
}

function applyPresetChange(config: Config, change: PresetChange, environment: ActionEnvironment): Config {
  // Node count, zones and installer (`tool`) do not carry over between a host cluster, Standalone and Docker.
  const clusterReset = change.keepsDeploymentMode ? {} : { nodes: null, zones: null, tool: undefined }
  const resetConfig = applyPatch(config, { cluster: clusterReset })
  // We switch the backing store in a step of its own, so that the settings of the old store are saved.
  const configWithStore = changeAnswer(resetConfig, backingStoreQuestion, change.backingStoreId, environment)
  return withPreset(configWithStore, change.presetId)
}

function findLastPresetAnswer(config: Config, mode: DeploymentMode | null): string | undefined {
  const earlierAnswers = listSavedAnswers(config, presetQuestion.id)
  return earlierAnswers.find(({ answer }) => getPresetMode(getPresetIdOfAnswer(answer)) === mode)?.answer
}

function getDefaultPresetId(platform: Platform | null): string {
  return platform === 'kind' ? 'try-out' : 'ha'
}

/** Returns `docker` or `standalone`, or null for a preset that runs on a host cluster. */
function getPresetMode(presetId: string | null): DeploymentMode | null {
  return allPresets.find(({ id }) => id === presetId)?.deploymentMode ?? null
}
