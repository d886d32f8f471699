import {
  apply,
  type DeploymentMode,
  resolveDeploymentMode,
  type JsonObject,
  emptyStartingPoint,
  platformIds,
  deriveTopology,
} from '../../../core/index.ts'
import { listEarlierAnswers } from '../../actions/aside.ts'
import {
  type LoadedCharts,
  buildFormState,
  type Question,
  applyEditsToConfig,
} from '../../actions/question-input.ts'
import { changeAnswer } from '../../actions/choose.ts'
import { backingStoreQuestion } from '../backing-store/choice.ts'
import { readStoreId } from '../backing-store/stores.ts'
import { zoneSwitch } from '../high-availability/zones.ts'
import { applyPatchAndAdapt } from './adapt-to-cluster.ts'
import { withDefaultPreset, withPreset, withPresetOption, withTeamValues } from './follow.ts'
import { allPresets, platformByDeploymentMode } from './presets.ts'
import { getPresetIdOfAnswer, readStartAnswer } from './promises.ts'
import { buildStartingValues } from './write.ts'
import type { Config } from '../../../core/config.ts'
import type { Platform } from '../../../core/chart/facts/platform.ts'

// The questions of the Start step: the host platform, the deployment mode (host cluster, Standalone or
// Docker), the starting point and its options. A starting point, or preset, is a ready-made configuration
// such as "Highly available".

/** Returns the preset that suits a platform. */
const getDefaultPresetId = (platform: Platform | null): string => (platform === 'kind' ? 'try-out' : 'ha')

/** Returns `docker` or `standalone`, or null for a preset that runs on a host cluster. */
const getPresetMode = (answer: string): DeploymentMode | null =>
  allPresets.find(({ id }) => id === getPresetIdOfAnswer(answer))?.deploymentMode ?? null

/** The empty answer stands for an unknown platform. */
export const platformQuestion: Question = {
  id: 'platform',
  read: ({ config }) => config.cluster.platform ?? '',
  applyAnswer: ({ config }, answer) => {
    const platform = platformIds.find((id) => id === answer) ?? null
    const configWithPlatform = applyPatchAndAdapt(config, { cluster: { platform } })
    return resolveDeploymentMode(configWithPlatform)
      ? configWithPlatform
      : withDefaultPreset(configWithPlatform, getDefaultPresetId(platform))
  },
}

export const presetQuestion: Question = {
  id: 'preset',
  read: readStartAnswer,
  applyAnswer: ({ config }, answer, charts) => {
    const presetId = getPresetIdOfAnswer(answer)
    // Null stands for the user's own values that came from a file.
    if (presetId === null) return apply(config, { start: emptyStartingPoint })
    // Node count, zones and tool do not carry over between a host cluster, Standalone and Docker.
    const clusterReset =
      getPresetMode(answer) === resolveDeploymentMode(config)
        ? {}
        : { nodes: null, zones: null, tool: undefined }
    // Switch the store with `changeAnswer` first, which saves the old store's settings for when the user
    // selects it again.
    const store = readStoreId(buildStartingValues({ presetId, presetOptions: [] }, config))
    const applyPreset = (baseConfig: Config): Config =>
      withPreset(
        changeAnswer(apply(baseConfig, { cluster: clusterReset }), backingStoreQuestion, store, charts),
        presetId,
      )
    // With one replica, the zone switch is disabled. Turn it off first, or the user could not remove the
    // required zone spread.
    const input = buildFormState(config, charts)
    const newInput = buildFormState(applyPreset(config), charts)
    const disablesZoneSwitch =
      zoneSwitch.read(input) === 'on' &&
      deriveTopology(newInput.view.effective, config.chart).controlPlaneReplicas <= 1
    return disablesZoneSwitch
      ? applyPreset(applyEditsToConfig(input, zoneSwitch.applyAnswer(input, 'off')))
      : newInput.config
  },
}

/**
 * Extends `presetQuestion` by the answer `team`, for a team's starting point. `read` never returns it: the
 * values count as the user's own.
 */
export const buildTeamQuestion = (teamStart: {
  readonly title: string
  readonly values: JsonObject
}): Question => ({
  ...presetQuestion,
  applyAnswer: (input, answer, charts) =>
    answer === 'team'
      ? withTeamValues(input.config, teamStart)
      : presetQuestion.applyAnswer(input, answer, charts),
})

/** Builds the question for an option, such as `option.offline`, with the answers `on` and `off`. */
export function buildOptionQuestion(id: string): Question {
  const option = id.replace('option.', '')
  return {
    id,
    read: ({ config }) => (config.start.presetOptions.includes(option) ? 'on' : 'off'),
    applyAnswer: ({ config }, answer) => withPresetOption(config, option, answer === 'on'),
  }
}

/**
 * Switches the deployment mode, with the starting point last used in that mode or its default. An empty
 * answer means a host cluster.
 */
export function switchDeploymentMode(config: Config, answer: string, charts: LoadedCharts): Config {
  const mode = answer === 'docker' || answer === 'standalone' ? answer : null
  if (mode === resolveDeploymentMode(config)) return config
  const platform = mode ? platformByDeploymentMode[mode] : config.cluster.platform
  const lastAnswerInMode = listEarlierAnswers(config, presetQuestion.id).find(
    (saved) => getPresetMode(saved.answer) === mode,
  )
  // The default preset of Docker and of Standalone has the name of its mode as its ID.
  const configWithPreset = changeAnswer(
    config,
    presetQuestion,
    lastAnswerInMode?.answer ?? mode ?? getDefaultPresetId(platform),
    charts,
  )
  // Switching the mode does not count as choosing a starting point, so keep `isGiven`, which marks it as the
  // wizard's default.
  const newConfig = config.start.isGiven
    ? apply(configWithPreset, { start: { ...configWithPreset.start, isGiven: true } })
    : configWithPreset
  return changeAnswer(newConfig, platformQuestion, platform ?? '', charts)
}

/** Selects a platform. That implies a host cluster, so Standalone or Docker is left first. */
export const switchPlatform = (config: Config, answer: string, charts: LoadedCharts): Config =>
  changeAnswer(switchDeploymentMode(config, '', charts), platformQuestion, answer, charts)
