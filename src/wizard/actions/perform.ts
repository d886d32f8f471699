import { apply, getAtPath } from '../../core/index.ts'
import { affectsQuestions, getQuestionById } from '../questions/index.ts'
import { chooseStoreForFix } from '../steps/backing-store/prepare-fix.ts'
import { presetQuestion, buildTeamQuestion } from '../steps/start/choices.ts'
import { buildRenamePatch, applyPatchAndAdapt } from '../steps/start/adapt-to-cluster.ts'
import { keepPurpose, withStatedPurpose } from '../steps/start/purpose.ts'
import type { Action, AnswerAction } from './action.ts'
import {
  type LoadedCharts,
  buildQuestionFromEntry,
  type Question,
  buildFormState,
  applyEditsToConfig,
} from './question-input.ts'
import { changeAnswer } from './choose.ts'
import { updateSetUps } from './update-set-ups.ts'
import { answerQuestion, buildSettingQuestion } from './rebase.ts'
import type { ConfigPatch, Config } from '../../core/config.ts'

// The entry point of the wizard: `perform` takes a config and a user action, and returns the new config.
//
// Most actions also update the set-ups, which are features that take several settings, such as a proxy or an
// audit log. The purpose of a config is development, staging or production.

export { setUps } from '../set-ups/index.ts'
export { editFile } from '../steps/start/open-file.ts'
export { isStartingPointEdited, getCustomVolumeSizeGi } from '../steps/start/follow.ts'
export { readStartAnswers } from '../steps/start/promises.ts'

/**
 * Returns the config after a user action, including the resulting updates to set-ups and purpose. The page,
 * `lint --fix` and the random-walk tests all apply their actions here.
 */
export function perform(config: Config, action: Action, charts: LoadedCharts): Config {
  // A patch that is a function is called only once, here.
  const patch = 'patch' in action ? resolvePatch(action, config) : {}
  const resolvedAction = 'patch' in action ? { ...action, patch } : action
  const newConfig = applyAction(config, resolvedAction, charts)

  // An opened file, a team's values and the Purpose field state the purpose themselves.
  if (patch.start || patch.cluster?.intent || action.type === 'team') return withStatedPurpose(newConfig)

  const hasNewStartingPoint =
    (action.type === 'answer' && action.control === presetQuestion.id) ||
    newConfig.start.presetId !== config.start.presetId
  return keepPurpose(config, newConfig, hasNewStartingPoint)
}

function applyAction(config: Config, action: Action, charts: LoadedCharts): Config {
  switch (action.type) {
    case 'answer':
      return giveAnswer(config, action.control, action.answer, charts)
    case 'team':
      return changeAnswer(config, buildTeamQuestion(action), 'team', charts)
    case 'name':
      return applyPatchWithFollowUps(config, buildRenamePatch(config, action.name), charts)
    case 'fix': {
      const [configWithStore, remainingPatch] = chooseStoreForFix(config, action.patch, charts)
      return applyPatchWithFollowUps(configWithStore, remainingPatch, charts)
    }
    case 'edit':
      return applyPatchWithFollowUps(config, resolvePatch(action, config), charts)
    case 'verbatim':
      return apply(config, resolvePatch(action, config))
    case 'field':
      return applyFieldInput(config, action, charts)
  }
}

/**
 * Returns the question that stores an answer, and the answer's ID there: `distro` with `k3s` becomes
 * `version` with `k3s@0.32`.
 */
function resolveAnswer(
  config: Config,
  control: AnswerAction['control'],
  answer: string,
): readonly [Question, string] {
  if (typeof control !== 'string') return [buildQuestionFromEntry(control), answer]
  const question = getQuestionById(control)
  const { delegation } = question
  // `delegation.choice` is the other question, if one stores the answers of this one.
  return delegation
    ? [delegation.targetQuestion, delegation.toTargetAnswer(config, answer)]
    : [question, answer]
}

/** Answers a question. `control` is the question's ID, or its entry in a wizard step. */
function giveAnswer(
  config: Config,
  control: AnswerAction['control'],
  answer: string,
  charts: LoadedCharts,
): Config {
  // Some questions handle the click themselves, because it answers several questions at once.
  const handleClick = typeof control === 'string' ? getQuestionById(control).applyCombinedAnswer : undefined
  if (handleClick) return handleClick(config, answer, charts)

  const [question, storedAnswer] = resolveAnswer(config, control, answer)
  const input = buildFormState(config, charts)
  // If later edits have broken the current answer, giving it again writes it again.
  if (question.isAnswerOutdated?.(input) && question.read(input) === storedAnswer)
    return updateSetUps(config, question.applyAnswer(input, storedAnswer, charts), charts)
  return answerQuestion(config, question, storedAnswer, charts)
}

/**
 * Applies a patch and updates the set-ups. A new `chart` is applied as an answer, which also migrates renamed
 * settings.
 */
function applyPatchWithFollowUps(
  config: Config,
  { chart, ...patch }: ConfigPatch,
  charts: LoadedCharts,
): Config {
  const newConfig = updateSetUps(config, applyPatchAndAdapt(config, patch), charts)
  return chart === undefined ? newConfig : giveAnswer(newConfig, 'chart', chart, charts)
}

/**
 * Applies the edits of a form field. Toggling a boolean that a question depends on is treated as an answer,
 * so that "All settings" gives the same result as the steps.
 */
function applyFieldInput(
  config: Config,
  action: Extract<Action, { type: 'field' }>,
  charts: LoadedCharts,
): Config {
  const input = buildFormState(config, charts)
  const edits = action.edits(input)
  const [edit] = edits
  if (edit && edits.length === 1 && affectsQuestions(edit.path.join('.'))) {
    const defaultValue = getAtPath(input.catalog.defaults, edit.path)
    const newValue = edit.op === 'set' ? edit.value : defaultValue
    const isToggled =
      typeof defaultValue === 'boolean' &&
      typeof newValue === 'boolean' &&
      getAtPath(input.view.effective, edit.path) === !newValue
    if (isToggled) return answerQuestion(config, buildSettingQuestion(edit.path), String(newValue), charts)
  }

  // Rendering the manifests is too slow for a keystroke, so the set-ups get none.
  const chartsWithoutManifests = { ...charts, renderManifests: () => [] }
  const newConfig = updateSetUps(config, applyEditsToConfig(input, edits), chartsWithoutManifests)
  // Apply the removals again, so that no set-up refills a field that the user has emptied to retype it.
  return apply(newConfig, { edits: edits.filter(({ op }) => op === 'unset') })
}

const resolvePatch = ({ patch }: Extract<Action, { patch: unknown }>, config: Config): ConfigPatch =>
  typeof patch === 'function' ? patch(config) : patch

/** Lists the charts that must be loaded before an action is performed. */
export function listRequiredCharts(config: Config, action: Action): readonly string[] {
  if (action.type === 'answer') {
    const [question, answer] = resolveAnswer(config, action.control, action.answer)
    return question.listRequiredCharts?.(config, answer) ?? []
  }
  const { chart } = action.type === 'edit' || action.type === 'fix' ? resolvePatch(action, config) : {}
  return chart === undefined
    ? []
    : listRequiredCharts(config, { type: 'answer', control: 'chart', answer: chart })
}
