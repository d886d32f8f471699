import {
  type Config,
  describe,
  diff,
  type Edit,
  type Json,
  type JsonObject,
  toEdit,
  type View,
} from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { editAt, isOn, valueAt } from './conditions.ts'
import type { ChoiceAnswer, QuestionEntry, ChoiceInput, ConfigTest } from './step.ts'

/** Values by dotted path; undefined removes one. */
type Values = Readonly<Record<string, Json | undefined>>

export const editsFor = (values: Values): readonly Edit[] =>
  Object.entries(values).map(([path, value]) => editAt(path, value))

/** The edits that turn the current overrides into `values`. */
export const editsTo = ({ config }: ChoiceInput, values: JsonObject): readonly Edit[] =>
  diff(config.overrides, values).map(toEdit)

type SwitchTexts = Pick<
  QuestionEntry,
  'choice' | 'paths' | 'title' | 'help' | 'needs' | 'when' | 'dependsOn' | 'brief' | 'obstacle' | 'summary'
>

export interface SwitchEntry extends QuestionEntry {
  readonly isActive: ConfigTest
}

export const onOrOff = (): readonly ChoiceAnswer[] => [
  { value: 'on', title: t`On` },
  { value: 'off', title: t`Off` },
]

/** A question with the answers `on` and `off`. */
export const switchEntry = (
  texts: SwitchTexts,
  isActive: ConfigTest,
  turn: (input: ChoiceInput, isOn: boolean) => readonly Edit[],
): SwitchEntry => ({
  ...texts,
  isSwitch: true,
  isActive,
  answers: onOrOff,
  read: ({ config, view }) => (isActive(config, view) ? 'on' : 'off'),
  write: (input, answer) => turn(input, answer === 'on'),
})

interface Feature extends Omit<SwitchTexts, 'paths'> {
  /** The values to write when the switch is turned on, by dotted path. The switch is hidden if the chart lacks one of these settings. */
  readonly on: Readonly<Record<string, Json>>
  /** Dotted paths of settings that have no effect while the feature is off. Turning it off removes them; `choose` restores them later. */
  readonly options?: readonly string[]
  /** Whether the feature is on. By default, it is on if the first setting in `on` is true. */
  readonly isActive?: ConfigTest
  /** Further values to write when the switch is toggled, if they depend on other settings. `isWanted` is the new state. */
  readonly also?: (isWanted: boolean, config: Config, view: View) => Values
}

/** A switch that writes all the values of a feature, and removes them again. */
export function featureSwitch({ on, options = [], also, isActive, ...texts }: Feature): SwitchEntry {
  const paths = Object.keys(on)
  const off = Object.fromEntries([...paths, ...options].map((path) => [path, undefined]))
  const entry = switchEntry(
    { ...texts, paths },
    isActive ?? isOn(paths[0] ?? ''),
    ({ config, view }, isWanted) => editsFor({ ...(isWanted ? on : off), ...also?.(isWanted, config, view) }),
  )
  const exists = ({ catalog }: ChoiceInput): boolean =>
    paths.map((path) => describe(catalog, path.split('.'))).every((facts) => facts && !facts.rejected)
  return { ...entry, answers: (input) => (exists(input) ? entry.answers(input) : []) }
}

/** Holds if the values file has the setting. */
export const isInFile =
  (path: string): ConfigTest =>
  (_, { minimal }) =>
    valueAt(minimal, path) !== undefined
