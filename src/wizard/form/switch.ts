import { type Config, describe, type Edit, type Json, type View } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { isOn, valueAt } from './conditions.ts'
import type { ChoiceEntry, ChoiceInput, ConfigTest } from './step.ts'

/** Values by dotted path; undefined removes one. */
type Values = Readonly<Record<string, Json | undefined>>

export const editsFor = (values: Values): readonly Edit[] =>
  Object.entries(values).map(([dotted, value]): Edit => {
    const path = dotted.split('.')
    return value === undefined ? { op: 'unset', path } : { op: 'set', path, value }
  })

interface Feature extends Pick<ChoiceEntry, 'choice' | 'title' | 'help' | 'needs' | 'when'> {
  /** What switching on writes. The switch is hidden if the chart lacks one of these settings. */
  readonly on: Readonly<Record<string, Json>>
  /** Dotted paths of settings that have no effect while it is off, and are set aside with it. */
  readonly options?: readonly string[]
  /** By default, the first of its values decides. */
  readonly isActive?: ConfigTest
  /** Values that depend on other settings. */
  readonly also?: (isWanted: boolean, config: Config, view: View) => Values
}

export interface FeatureSwitch extends ChoiceEntry {
  readonly isActive: ConfigTest
}

/** A switch that writes all the values of a feature, and removes them again. */
export function featureSwitch({ on, options = [], also, isActive, ...texts }: Feature): FeatureSwitch {
  const paths = Object.keys(on)
  const holds = isActive ?? isOn(paths[0] ?? '')
  const off = Object.fromEntries([...paths, ...options].map((path) => [path, undefined]))
  const exists = ({ catalog }: ChoiceInput): boolean =>
    paths.map((path) => describe(catalog, path.split('.'))).every((facts) => facts && !facts.rejected)
  return {
    ...texts,
    paths,
    isSwitch: true,
    isActive: holds,
    answers: (input) =>
      exists(input)
        ? [
            { value: 'on', title: t`On` },
            { value: 'off', title: t`Off` },
          ]
        : [],
    read: ({ config, view }) => (holds(config, view) ? 'on' : 'off'),
    write: (input, answer) =>
      editsFor({
        ...(answer === 'on' ? on : off),
        ...also?.(answer === 'on', input.config, input.view),
      }),
  }
}

/** Holds if the values file has the setting. */
export const isInFile =
  (path: string): ConfigTest =>
  (_, { minimal }) =>
    valueAt(minimal, path) !== undefined
