import {
  applyPatch,
  type DeploymentMode,
  resolveDeploymentMode,
  type JsonObject,
  emptyStartingPoint,
  platformIds,
  type Config,
  type Platform,
} from '../../../core/index.ts'
import { listSavedAnswers } from '../../actions/saved-answers.ts'
import type { ActionEnvironment, Question } from '../../actions/question-input.ts'
import { changeAnswer } from '../../actions/change-answer.ts'
import { applyPatchAndAdapt } from './adapt-to-cluster.ts'
import { applyPickedPreset, getPresetMode } from './apply-preset.ts'
import { replaceUntouchedDefaultPreset, withPresetOption, withTeamValues } from './switch-preset.ts'
import { platformByDeploymentMode } from './presets.ts'
import { getPresetIdOfAnswer, readSelectedPresetAnswer } from './preset-guarantees.ts'

// Reads and applies the answers of the form's Start step: the host platform, the deployment mode (host
// cluster, Standalone or Docker), the preset and its options. A preset is a ready-made configuration such as
// "Highly available", which users know as a starting point.
//
// The platform and the deployment mode depend on each other. A platform that the user picks, such as EKS, is
// that of a host cluster. Standalone and Docker have no host cluster, so the wizard assumes a platform for
// them, such as kind for Docker.
//
// The wizard answers a question through `changeAnswer`. That function saves the settings of the old answer,
// calls the question's `applyAnswer`, and brings back any settings that it has saved for the new answer.

const unknownPlatformAnswer = ''
const hostClusterModeAnswer = ''

/** Sets the platform, whether the user has picked it or the wizard assumes it. */
export const platformQuestion: Question = {
  id: 'platform',
  read: ({ config }) => config.cluster.platform ?? unknownPlatformAnswer,
  applyAnswer: ({ config }, answer) => {
    const platform = platformIds.find((id) => id === answer) ?? null
    // This also adapts the values to the new platform.
    const configWithPlatform = applyPatchAndAdapt(config, { cluster: { platform } })
    const hasHostCluster = resolveDeploymentMode(configWithPlatform) === null
    if (!hasHostCluster) return configWithPlatform
    // A user who has not chosen a preset yet gets the default preset of the new platform.
    return replaceUntouchedDefaultPreset(configWithPlatform, getDefaultPresetId(platform))
  },
}

function getDefaultPresetId(platform: Platform | null): string {
  return platform === 'kind' ? 'try-out' : 'ha'
}

/**
 * Selects the preset. An answer has one of three forms:
 * - `ha` is the preset with this ID.
 * - `own:ha` is the user's edited version of that preset. It is applied like `ha`. The user's edits are saved
 *   settings, so `changeAnswer` brings them back afterwards.
 * - `own:` stands for values from the user's file, which have no preset.
 */
export const presetQuestion: Question = {
  id: 'preset',
  read: readSelectedPresetAnswer,
  applyAnswer: ({ config }, answer, environment) => {
    const presetId = getPresetIdOfAnswer(answer)
    const isFromFile = presetId === null
    // The values stay, and only the record of a preset is cleared.
    if (isFromFile) return applyPatch(config, { start: emptyStartingPoint })
    return applyPickedPreset(config, presetId, environment)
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
 * Switches to Docker, to Standalone or, for any other answer, to a host cluster. Each preset belongs to one
 * mode, so this selects a preset of the new mode.
 */
export function switchDeploymentMode(config: Config, answer: string, environment: ActionEnvironment): Config {
  const mode = answer === 'docker' || answer === 'standalone' ? answer : null
  if (mode === resolveDeploymentMode(config)) return config
  const configWithPreset = selectPresetOfMode(config, mode, environment)
  // Docker and Standalone get their assumed platform. A host cluster keeps the platform from before the
  // switch.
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

function findLastPresetAnswer(config: Config, mode: DeploymentMode | null): string | undefined {
  // The newest answer comes first.
  const earlierAnswers = listSavedAnswers(config, presetQuestion.id)
  return earlierAnswers.find(({ answer }) => getPresetMode(getPresetIdOfAnswer(answer)) === mode)?.answer
}

function isPresetChosenByWizard({ start }: Config): boolean {
  return start.isGiven === true
}

function markPresetAsChosenByWizard(config: Config): Config {
  return applyPatch(config, { start: { ...config.start, isGiven: true } })
}

/**
 * Applies a platform that the user has picked, such as EKS. This takes two steps: leave Standalone or Docker
 * if one of them is selected, and then replace the old platform by the picked one.
 */
export function switchPlatform(config: Config, answer: string, environment: ActionEnvironment): Config {
  const configOnHost = switchDeploymentMode(config, hostClusterModeAnswer, environment)
  return changeAnswer(configOnHost, platformQuestion, answer, environment)
}
