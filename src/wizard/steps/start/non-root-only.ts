import { applyPatch, type Config, resolveDeploymentMode } from '../../../core/index.ts'
import { writeAnswer } from '../../actions/change-answer.ts'
import {
  type ActionEnvironment,
  buildFormState,
  buildQuestionFromEntry,
  type Question,
} from '../../actions/question-input.ts'
import { buildSetOrUnsetEdit } from '../../form/conditions.ts'
import { podSecurityPath } from '../isolation/policies.ts'
import { nonRootSwitch } from '../pods/non-root.ts'
import { listActiveOptions } from './active-options.ts'
import { withPresetOption } from './switch-preset.ts'

// "Non-root pods only" is a shortcut for the switch "Run without root and privileges" plus the level
// Restricted. Drafts and headers up to 1.10.0 store it as an option of the starting point.

const optionId = 'rootless'

const isOptionStored = ({ start }: Config): boolean => start.presetOptions.includes(optionId)

export const nonRootOnlyQuestion: Question = {
  id: `option.${optionId}`,
  read: (state) => (listActiveOptions(state).some(({ id }) => id === optionId) ? 'on' : 'off'),
  applyAnswer: ({ config }, answer, environment) => {
    const plainConfig = isOptionStored(config) ? withPresetOption(config, optionId, false) : config
    const switchQuestion = buildQuestionFromEntry(nonRootSwitch)
    const edits = [buildSetOrUnsetEdit(podSecurityPath, answer === 'on' ? 'restricted' : undefined)]
    // In older charts, the switch would add a level of its own whenever there is none.
    return answer === 'on'
      ? writeAnswer(applyPatch(plainConfig, { edits }), switchQuestion, answer, environment)
      : applyPatch(writeAnswer(plainConfig, switchQuestion, answer, environment), { edits })
  },
}

/** Clears the stored option once the values contradict it, and leaves them as they are. */
export function forgetUnmetOption(config: Config, environment: ActionEnvironment): Config {
  // Standalone and Docker only set the options aside.
  if (!isOptionStored(config) || resolveDeploymentMode(config)) return config
  if (nonRootOnlyQuestion.read(buildFormState(config, environment)) === 'on') return config
  return applyPatch(withPresetOption(config, optionId, false), { overrides: config.overrides })
}
