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

/** The edits that lead to other values. */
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
  /** What switching on writes. The switch is hidden if the chart lacks one of these settings. */
  readonly on: Readonly<Record<string, Json>>
  /** Dotted paths of settings that have no effect while it is off, and are set aside with it. */
  readonly options?: readonly string[]
  /** By default, the first of its values decides. */
  readonly isActive?: ConfigTest
  /** Values that depend on other settings. */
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
