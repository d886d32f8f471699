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

const unknownPlatformAnswer = ''
const hostClusterModeAnswer = ''

export const platformQuestion: Question = {
  id: 'platform',
  read: ({ config }) => config.cluster.platform ?? unknownPlatformAnswer,
  applyAnswer: ({ config }, answer) => {
    const platform = platformIds.find((id) => id === answer) ?? null
    const configWithPlatform = applyPatchAndAdapt(config, { cluster: { platform } })
    const hasHostCluster = !resolveDeploymentMode(configWithPlatform)
    if (!hasHostCluster) return configWithPlatform
    return replaceUntouchedDefaultPreset(configWithPlatform, getDefaultPresetId(platform))
  },
}

/**
 * An answer is a preset's ID, such as `ha`, or stands for the user's own values: `own:ha` if they began as
 * that preset, and `own:` if they came from a file.
 */
export const presetQuestion: Question = {
  id: 'preset',
  read: readSelectedPresetAnswer,
  applyAnswer: ({ config }, answer, charts) => {
    const presetId = getPresetIdOfAnswer(answer)
    const isFromFile = presetId === null
    if (isFromFile) return applyPatch(config, { start: emptyStartingPoint })
    return selectPreset(config, presetId, charts)
  },
}

/**
 * Extends `presetQuestion` by the answer `team`, for the values that a team provides to start from. `read`
 * never returns that answer, because the values then count as the user's own.
 */
export const buildTeamQuestion = (teamPreset: {
  readonly title: string
  readonly values: JsonObject
}): Question => ({
  ...presetQuestion,
  applyAnswer: (state, answer, charts) =>
    answer === 'team'
      ? withTeamValues(state.config, teamPreset)
      : presetQuestion.applyAnswer(state, answer, charts),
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
 * Switches to Docker, to Standalone or, for any other answer, to a host cluster. It selects the preset that
 * was last used in that mode, or else the mode's default.
 */
export function switchDeploymentMode(config: Config, answer: string, charts: ActionEnvironment): Config {
  const mode = answer === 'docker' || answer === 'standalone' ? answer : null
  if (mode === resolveDeploymentMode(config)) return config
  const platform = mode ? platformByDeploymentMode[mode] : config.cluster.platform
  // The default preset of Docker and of Standalone has the name of its mode as its ID.
  const defaultPresetId = mode ?? getDefaultPresetId(platform)
  const presetAnswer = findLastPresetAnswer(config, mode) ?? defaultPresetId
  let newConfig = changeAnswer(config, presetQuestion, presetAnswer, charts)
  // `start.isGiven` marks a preset that the wizard chose as a default. Switching the mode does not count as
  // the user choosing a preset, so the mark is kept.
  const wasPresetChosenByWizard = config.start.isGiven
  if (wasPresetChosenByWizard)
    newConfig = applyPatch(newConfig, { start: { ...newConfig.start, isGiven: true } })
  return changeAnswer(newConfig, platformQuestion, platform ?? unknownPlatformAnswer, charts)
}

/** Selects a platform. That implies a host cluster, so Standalone or Docker is left first. */
export function switchPlatform(config: Config, answer: string, charts: ActionEnvironment): Config {
  const configOnHost = switchDeploymentMode(config, hostClusterModeAnswer, charts)
  return changeAnswer(configOnHost, platformQuestion, answer, charts)
}

/**
 * Applies a preset. With a preset of only one replica, the form disables the switch for spreading over zones,
 * so the user could no longer turn it off. In that case, the switch is turned off before the preset is
 * applied.
 */
function selectPreset(config: Config, presetId: string, charts: ActionEnvironment): Config {
  const presetChange = planPresetChange(config, presetId)
  const oldState = buildFormState(config, charts)
  const newState = buildFormState(applyPresetChange(config, presetChange, charts), charts)
  const isSpreadOverZones = zoneSwitch.read(oldState) === 'on'
  if (!isSpreadOverZones) return newState.config
  const { controlPlaneReplicas } = deriveTopology(newState.view.effectiveValues, config.chart)
  const disablesZoneSwitch = controlPlaneReplicas <= 1
  if (!disablesZoneSwitch) return newState.config
  const configWithoutZoneSpread = applyEditsToConfig(oldState, zoneSwitch.applyAnswer(oldState, 'off'))
  return applyPresetChange(configWithoutZoneSpread, presetChange, charts)
}

interface PresetChange {
  readonly presetId: string
  readonly backingStoreId: ReturnType<typeof readStoreId>
  readonly keepsDeploymentMode: boolean
}

function planPresetChange(config: Config, presetId: string): PresetChange {
  return {
    presetId,
    keepsDeploymentMode: getPresetMode(presetId) === resolveDeploymentMode(config),
    backingStoreId: readStoreId(generateStartingPointValues({ presetId, presetOptions: [] }, config)),
  }
}

function applyPresetChange(config: Config, change: PresetChange, charts: ActionEnvironment): Config {
  // Node count, zones and installer (`tool`) do not carry over between a host cluster, Standalone and Docker.
  const clusterReset = change.keepsDeploymentMode ? {} : { nodes: null, zones: null, tool: undefined }
  const resetConfig = applyPatch(config, { cluster: clusterReset })
  // `changeAnswer` saves the settings of the old backing store, for when the user selects it again.
  const configWithStore = changeAnswer(resetConfig, backingStoreQuestion, change.backingStoreId, charts)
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
