import {
  applyPatch,
  type Catalog,
  isSameJson,
  getAtPath,
  getCatalogToInstall,
  type Manifest,
  deriveValuesView,
  type Edit,
  type FormView,
  type Config,
} from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import type { AnswerOption, QuestionEntry, FormState } from '../form/step.ts'
import { listSavedAnswers, hasSavedValues } from './saved-answers.ts'
import { buildInstallationModel } from '../../core/cluster/failures/index.ts'

// Defines a question of the wizard, such as "Which backing store?", for the actions that edit the config. A
// `Question` is mainly a pair of functions: one reads the answer from the config, and one applies a new
// answer.
//
// A new answer may discard values. So when the user picks another answer, the wizard saves the values of the
// old answer in the config, and restores them when the user switches back. These are the "saved values" of an
// answer.

/** What an action needs besides the config: access to the loaded charts, and an option for how it runs. */
export interface ActionEnvironment {
  readonly getCatalog: (chartMinor: string) => Catalog
  /**
   * Renders the manifests. Returns none if the values cannot be rendered, or the templates are not loaded
   * yet.
   */
  readonly renderManifests: (config: Config) => readonly Manifest[]
  /**
   * Set while an answer is only tried out, to see which values it would give. The saved values of other
   * answers are then not updated. Updating them would try out further answers, and the cost would multiply.
   */
  readonly skipsSavedAnswerRefresh?: boolean
}

/**
 * Builds the state that the functions of a question receive. To keep clicks fast, the chart is rendered only
 * if they read the manifests or the installation.
 */
export function buildFormState(
  config: Config,
  { getCatalog, renderManifests }: ActionEnvironment,
): FormState {
  const catalog = getCatalogToInstall(config, getCatalog(config.chart))
  let installation: FormView['installation'] = null
  const view: FormView = {
    ...deriveValuesView(config, catalog),
    get manifests() {
      return renderManifests(config)
    },
    get installation() {
      installation ??= buildInstallationModel(config, view)
      return installation
    },
  }
  return { config, catalog, view }
}

/** A question whose answers rewrite the config. */
export interface Question {
  /** Saved drafts contain this ID and the IDs of the answers, so neither may be renamed. */
  readonly id: string
  /** Returns the current answer; null if the values match none. */
  readonly read: (formState: FormState) => string | null
  readonly applyAnswer: (formState: FormState, answer: string, environment: ActionEnvironment) => Config
  /**
   * Checks whether later edits have changed the settings of the current answer. Picking the current answer
   * again normally does nothing. If the answer is outdated, it writes its settings again.
   */
  readonly areAnswerSettingsEdited?: (formState: FormState) => boolean
  /** Lists the charts that must be loaded for an answer, if the current chart is not enough. */
  readonly listRequiredCharts?: (config: Config, answer: string) => readonly string[]
  /**
   * Set if this question passes its answers on to another question, which writes and saves them. For example,
   * the distribution `k3s` is passed to the version question as `k3s@0.32`.
   */
  readonly delegation?: {
    readonly targetQuestion: Question
    readonly toTargetAnswer: (config: Config, answer: string) => string
  }
  /**
   * Set if one answer also answers other questions. The wizard then calls only this function when the user
   * picks an answer. For example, choosing a platform such as EKS also switches from Standalone to a host
   * cluster.
   */
  readonly applyCombinedAnswer?: (config: Config, answer: string, environment: ActionEnvironment) => Config
}

/** Applies edits. A value that equals its default has no effect, so it is removed. */
export function applyEditsToConfig({ config, catalog }: FormState, edits: readonly Edit[]): Config {
  const unsetIfDefault = (edit: Edit): Edit => {
    const setsDefault = edit.op === 'set' && isSameJson(edit.value, getAtPath(catalog.defaults, edit.path))
    return setsDefault ? { op: 'unset', path: edit.path } : edit
  }
  return applyPatch(config, { edits: edits.map(unsetIfDefault) })
}

/**
 * The answer for values that match none of the declared answers. With it, the user's own settings can be
 * saved and restored like any other answer.
 */
const customAnswer = 'custom'

/** Converts a `QuestionEntry`, which is how a step of the form declares a question, to a `Question`. */
export const buildQuestionFromEntry = (entry: QuestionEntry): Question => ({
  id: entry.questionId,
  areAnswerSettingsEdited: (formState) => entry.areAnswerSettingsEdited?.(formState) ?? false,
  read: (formState) => entry.read(formState) ?? customAnswer,
  applyAnswer: (formState, answer) =>
    applyEditsToConfig(formState, answer === customAnswer ? [] : entry.applyAnswer(formState, answer)),
})

/**
 * Lists the answers to offer. An answer that stands for the user's own settings, such as "Custom", is offered
 * only while it is selected or has saved values to restore.
 */
export function listOfferedAnswers(entry: QuestionEntry, formState: FormState): readonly AnswerOption[] {
  const currentAnswer = buildQuestionFromEntry(entry).read(formState)
  const isInUse = (answer: string): boolean =>
    answer === currentAnswer ||
    listSavedAnswers(formState.config, entry.questionId).some(
      (saved) => saved.answer === answer && hasSavedValues(saved),
    )
  const customOption: AnswerOption = { value: customAnswer, title: t`Custom`, isUserDefined: true }
  return [...entry.answers(formState), customOption].filter(
    ({ value, isUserDefined }) => !isUserDefined || isInUse(value),
  )
}
