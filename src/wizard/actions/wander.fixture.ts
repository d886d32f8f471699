import { loadChartOfMinor } from '../../core/chart/load-version.ts'
import { derive, type LoadedChart, deriveManifests } from '../../core/derive.ts'
import {
  defaultConfig,
  resolveDeploymentMode,
  type Json,
  type JsonObject,
  minimiseOverrides,
  chartMinorsNewestFirst,
  type DerivedView,
  type Config,
} from '../../core/index.ts'
import { buildSetOrUnsetEdit, getDottedValue } from '../form/conditions.ts'
import { allFieldSets } from '../steps/field-index.ts'
import { generateStartingPointFile } from '../steps/start/write.ts'
import type { FormState, StepEntry, MultiSettingTextInput } from '../form/step.ts'
import { questions } from '../questions/index.ts'
import { defineEntryQuestion, type QuestionDisplay } from '../questions/question.ts'
import { setUps } from '../set-ups/index.ts'
import { buildSyncedKindQuestion, listSyncedKinds } from '../steps/workloads/synced-kinds.ts'
import type { Action, AnswerAction } from './action.ts'
import { type ActionEnvironment, buildFormState as choiceInputOf, type Question } from './question-input.ts'
import { performAction } from './perform.ts'

const loaded = new Map<string, LoadedChart | null>()
for (const minor of chartMinorsNewestFirst) loaded.set(minor, await loadChartOfMinor(minor))

function chartOf(minor: string): LoadedChart {
  const chart = loaded.get(minor)
  if (!chart) throw new Error(`No chart ${minor}`)
  return chart
}

const rendered = new WeakMap<Config, DerivedView['manifests']>()

export const environment: ActionEnvironment = {
  getCatalog: (chart) => chartOf(chart).catalog,
  renderManifests: (config) => {
    if (!rendered.has(config)) rendered.set(config, deriveManifests(config, chartOf(config.chart)))
    return rendered.get(config) ?? []
  },
}

/** Applies actions with `perform`, as the page does. */
export const acted = (config: Config, ...actions: readonly Action[]): Config =>
  actions.reduce((at, action) => performAction(at, action, environment), config)

/** Types into the field of a setting; undefined empties it. */
export const typed = (config: Config, path: string, value: Json | undefined): Config =>
  acted(config, { type: 'field', edits: () => [buildSetOrUnsetEdit(path, value)] })

export const typedText = (config: Config, entry: MultiSettingTextInput, text: string): Config =>
  acted(config, { type: 'field', edits: (input) => entry.write(input, text) })

const views = new WeakMap<Config, DerivedView>()

export function viewOf(config: Config): DerivedView {
  const view = views.get(config) ?? derive(config, chartOf(config.chart), { setUps })
  views.set(config, view)
  return view
}

export const inputOf = (config: Config): FormState => choiceInputOf(config, environment)

const syncedEntries = new Map(
  chartMinorsNewestFirst.map((minor) => [
    minor,
    listSyncedKinds(environment.getCatalog(minor)).map(buildSyncedKindQuestion),
  ]),
)

/** The chart version and the values that Helm would receive, without chart defaults. */
export const resultOf = ({ chart, overrides }: Config): JsonObject => ({
  chart,
  values: minimiseOverrides(environment.getCatalog(chart).defaults, overrides),
})

/** The config that a new visitor starts with. */
export function firstVisit(): Config {
  const start = { presetId: 'ha', presetOptions: [], isGiven: true }
  const { text, values } = generateStartingPointFile(start, defaultConfig)
  return { ...defaultConfig, overrides: values, text, start: { ...start, text } }
}

/** A control of the page, as it is shown for one config. */
export interface Control {
  readonly name: string
  readonly answers: readonly string[]
  readonly chosen: string | null
  readonly click: (config: Config, answer: string) => Config
}

const controlFor = (
  question: Question & QuestionDisplay,
  input: FormState,
  control: AnswerAction['question'] = question.id,
): Control => ({
  name: question.id,
  answers: question.isAsked(input) ? question.answers(input).map(({ value }) => value) : [],
  chosen: question.read(input),
  click: (config, answer) => acted(config, { type: 'answer', question: control, answer }),
})

export function shownEntries({ config, view }: FormState): readonly StepEntry[] {
  return allFieldSets
    .filter(({ conditions }) => conditions.every((holds) => holds?.(config, view) !== false))
    .flatMap(({ entries }) => entries)
    .filter(({ when }) => when?.(config, view) !== false)
}

/** Types into the field with this title. The field must have a lens. */
export function filled(config: Config, title: string, text: string): Config {
  const entry = shownEntries(inputOf(config)).find((stepEntry) => stepEntry.title === title)
  if (!entry || !('lens' in entry)) throw new Error(`No field ${title}`)
  const whole = entry.lens.write(getDottedValue(config.overrides, entry.path), text)
  return acted(config, { type: 'field', edits: () => [buildSetOrUnsetEdit(entry.path, whole)] })
}

/** Clicks answers by the name of their control: `clicked(config, 'store: sqlite', 'quota: on')`. */
export const clicked = (config: Config, ...clicks: readonly string[]): Config =>
  clicks.reduce((at, words) => {
    const [name, answer = ''] = words.split(': ')
    const control = controlsOf(at).find((other) => other.name === name)
    if (!control?.answers.includes(answer)) throw new Error(`Not offered: ${words}`)
    return control.click(at, answer)
  }, config)

/** The questions and the synced kinds, as they are offered for a config with a host cluster. */
export function controlsOf(config: Config): readonly Control[] {
  const input = inputOf(config)
  const synced = syncedEntries.get(config.chart) ?? []
  return [
    ...questions.map((question) => controlFor(question, input)),
    ...synced.map((entry) => controlFor(defineEntryQuestion({ step: 'workloads', entry }), input, entry)),
  ].filter(({ answers }) => answers.length > 1 && resolveDeploymentMode(config) === null)
}

/** The rule IDs of all errors and warnings, except findings that only ask the user to fill in a value. */
export const faultsOf = (config: Config): readonly string[] =>
  viewOf(config).findings.flatMap(({ severity, isValueToFill, rule }) =>
    // No value can make the host cluster enforce network policies, or the Ingress controller of GKE pass TLS
    // through.
    severity === 'info' ||
    isValueToFill ||
    rule === 'netpol-cni' ||
    // This finding is caused by the chart version itself.
    rule === 'certificates-not-renewed' ||
    (rule === 'ingress-passthrough' && config.cluster.platform === 'gke')
      ? []
      : rule,
  )
