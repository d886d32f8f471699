import {
  findChartSetting,
  diffValues,
  type Json,
  type JsonObject,
  toSetOrUnsetEdit,
  type FormView,
  type Edit,
  type Config,
} from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { buildSetOrUnsetEdit, whenSettingIsTrue, getDottedValue } from './conditions.ts'
import type { AnswerOption, QuestionEntry, FormState, ConfigCondition } from './step.ts'

// Helpers for declaring the on/off switches of the wizard. A switch is a question with the answers `on` and
// `off`.

/** Values by dotted path. The value undefined removes a setting. */
type ValuesByPath = Readonly<Record<string, Json | undefined>>

/**
 * Returns one edit for each dotted path. The edit sets the value, or unsets the path if the value is
 * undefined.
 */
export const buildSetOrUnsetEdits = (values: ValuesByPath): readonly Edit[] =>
  Object.entries(values).map(([path, value]) => buildSetOrUnsetEdit(path, value))

/** Returns the edits that turn the current overrides into `values`. */
export const diffOverridesToEdits = ({ config }: FormState, values: JsonObject): readonly Edit[] =>
  diffValues(config.overrides, values).map(toSetOrUnsetEdit)

type SwitchDeclaration = Pick<
  QuestionEntry,
  | 'questionId'
  | 'paths'
  | 'title'
  | 'help'
  | 'hostRequirementText'
  | 'when'
  | 'dependsOnPaths'
  | 'describeForStepList'
  | 'explainUnavailable'
  | 'areAnswerSettingsEdited'
  | 'summary'
>

export interface SwitchEntry extends QuestionEntry {
  readonly isActive: ConfigCondition
}

export const listOnOffAnswers = (): readonly AnswerOption[] => [
  { value: 'on', title: t`On` },
  { value: 'off', title: t`Off` },
]

/**
 * Declares a switch. `isActive` reads its state, and `writeState` returns the edits that turn it on or off.
 */
export const defineSwitch = (
  declaration: SwitchDeclaration,
  isActive: ConfigCondition,
  writeState: (input: FormState, isOn: boolean) => readonly Edit[],
): SwitchEntry => ({
  ...declaration,
  isSwitch: true,
  isActive,
  answers: listOnOffAnswers,
  read: ({ config, view }) => (isActive(config, view) ? 'on' : 'off'),
  applyAnswer: (input, answer) => writeState(input, answer === 'on'),
})

interface FeatureDeclaration extends Omit<SwitchDeclaration, 'paths'> {
  /**
   * The values to write when the switch is turned on, by dotted path. The switch is hidden if the chart lacks
   * one of these settings.
   */
  readonly valuesWhenOn: Readonly<Record<string, Json>>
  /**
   * Dotted paths of settings that have no effect while the feature is off. Turning it off removes them. As
   * for any question, the wizard saves removed values and restores them when the user switches back.
   */
  readonly pathsRemovedWhenOff?: readonly string[]
  /** Whether the feature is on. By default, it is on if the first setting in `valuesWhenOn` is true. */
  readonly isActive?: ConfigCondition
  /**
   * Returns further values to write when the switch is toggled, if they depend on other settings. `isOn` is
   * the new state.
   */
  readonly getExtraValues?: (isOn: boolean, config: Config, view: FormView) => ValuesByPath
}

/**
 * Declares a switch that writes all the values of a feature when it is turned on, and removes them when it is
 * turned off.
 */
export function defineFeatureSwitch({
  valuesWhenOn,
  pathsRemovedWhenOff = [],
  getExtraValues,
  isActive,
  ...declaration
}: FeatureDeclaration): SwitchEntry {
  const paths = Object.keys(valuesWhenOn)
  const [firstPath = ''] = paths
  const valuesWhenOff = Object.fromEntries(
    [...paths, ...pathsRemovedWhenOff].map((path) => [path, undefined]),
  )
  const buildToggleEdits = ({ config, view }: FormState, isOn: boolean): readonly Edit[] => {
    const featureValues = isOn ? valuesWhenOn : valuesWhenOff
    const extraValues = getExtraValues?.(isOn, config, view)
    return buildSetOrUnsetEdits({ ...featureValues, ...extraValues })
  }
  const entry = defineSwitch(
    { ...declaration, paths },
    isActive ?? whenSettingIsTrue(firstPath),
    buildToggleEdits,
  )
  const isSupportedByChart = ({ catalog }: FormState): boolean =>
    paths
      .map((path) => findChartSetting(catalog, path.split('.')))
      .every((setting) => setting && !setting.isRejectedByChart)
  // The form hides a question that has no answers.
  return { ...entry, answers: (input) => (isSupportedByChart(input) ? entry.answers(input) : []) }
}

/**
 * Builds the condition that the values file has a setting, which means that it differs from the chart
 * default.
 */
export const whenInValuesFile =
  (path: string): ConfigCondition =>
  (_, view) =>
    getDottedValue(view.minimalOverrides, path) !== undefined
