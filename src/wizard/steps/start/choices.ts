import {
  apply,
  type Config,
  type DeploymentMode,
  deploymentModeOf,
  type JsonObject,
  noStart,
  type Platform,
  platformIds,
  topologyOf,
} from '../../../core/index.ts'
import { earlierAnswers } from '../../actions/aside.ts'
import { type Charts, inputOf, type Question, withEdits } from '../../actions/choice.ts'
import { choose } from '../../actions/choose.ts'
import { backingStoreChoice } from '../backing-store/choice.ts'
import { storeIn } from '../backing-store/stores.ts'
import { zoneSwitch } from '../high-availability/zones.ts'
import { withCircumstances } from './circumstances.ts'
import { withDefaultPreset, withPreset, withPresetOption, withTeamValues } from './follow.ts'
import { allPresets, platformOfMode } from './presets.ts'
import { presetBehind, startAnswer } from './promises.ts'
import { startingValues } from './write.ts'

/** The preset that a platform suggests. */
const usualPreset = (platform: Platform | null): string => (platform === 'kind' ? 'try-out' : 'ha')

const modeOf = (answer: string): DeploymentMode | null =>
  allPresets.find(({ id }) => id === presetBehind(answer))?.deploymentMode ?? null

/** The empty answer stands for an unknown platform. */
export const platformChoice: Question = {
  id: 'platform',
  read: ({ config }) => config.cluster.platform ?? '',
  write: ({ config }, answer) => {
    const platform = platformIds.find((id) => id === answer) ?? null
    const placed = withCircumstances(config, { cluster: { platform } })
    return deploymentModeOf(placed) ? placed : withDefaultPreset(placed, usualPreset(platform))
  },
}

export const presetChoice: Question = {
  id: 'preset',
  read: startAnswer,
  write: ({ config }, answer, charts) => {
    const presetId = presetBehind(answer)
    if (presetId === null) return apply(config, { start: noStart })
    // Node count, zones and tool do not carry over between a host cluster, Standalone and Docker.
    const facts =
      modeOf(answer) === deploymentModeOf(config) ? {} : { nodes: null, zones: null, tool: undefined }
    // Switch the store with `choose` first, which saves the old store's settings for when the user selects it again.
    const store = storeIn(startingValues({ presetId, presetOptions: [] }, config))
    const startFrom = (from: Config): Config =>
      withPreset(choose(apply(from, { cluster: facts }), backingStoreChoice, store, charts), presetId)
    // With one replica, the zone switch is disabled. Turn it off first, or the user could not remove the required zone spread.
    const [input, next] = [inputOf(config, charts), inputOf(startFrom(config), charts)]
    const losesSwitch =
      zoneSwitch.read(input) === 'on' && topologyOf(next.view.effective, config.chart).replicas <= 1
    return losesSwitch ? startFrom(withEdits(input, zoneSwitch.write(input, 'off'))) : next.config
  },
}

/** `presetChoice` with the extra answer `team`, for a team's starting point. `read` never returns it: the values count as the user's own. */
export const teamChoice = (point: { readonly title: string; readonly values: JsonObject }): Question => ({
  ...presetChoice,
  write: (input, answer, charts) =>
    answer === 'team' ? withTeamValues(input.config, point) : presetChoice.write(input, answer, charts),
})

/** A restriction on Start, such as `option.offline`, with the answers `on` and `off`. */
export function optionChoice(id: string): Question {
  const option = id.replace('option.', '')
  return {
    id,
    read: ({ config }) => (config.start.presetOptions.includes(option) ? 'on' : 'off'),
    write: ({ config }, answer) => withPresetOption(config, option, answer === 'on'),
  }
}

/** Switches the deployment mode, with the starting point last used in that mode or its default. An empty answer means a host cluster. */
export function toMode(config: Config, answer: string, charts: Charts): Config {
  const mode = answer === 'docker' || answer === 'standalone' ? answer : null
  if (mode === deploymentModeOf(config)) return config
  const platform = mode ? platformOfMode[mode] : config.cluster.platform
  const earlier = earlierAnswers(config, presetChoice.id).find((saved) => modeOf(saved.answer) === mode)
  const next = choose(config, presetChoice, earlier?.answer ?? mode ?? usualPreset(platform), charts)
  // Switching the mode does not count as choosing a starting point, so keep `isGiven`.
  const given = config.start.isGiven ? apply(next, { start: { ...next.start, isGiven: true } }) : next
  return choose(given, platformChoice, platform ?? '', charts)
}

/** Selects a platform. That implies a host cluster, so Standalone or Docker is left first. */
export const toPlatform = (config: Config, answer: string, charts: Charts): Config =>
  choose(toMode(config, '', charts), platformChoice, answer, charts)
