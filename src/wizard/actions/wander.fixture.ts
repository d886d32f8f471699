import fc from 'fast-check'
import { loadVersion } from '../../core/chart/load-version.ts'
import { derive, type LoadedChart } from '../../core/derive.ts'
import {
  apply,
  type Config,
  defaultConfig,
  deploymentModeOf,
  describe,
  isAtLeast,
  type Json,
  type JsonObject,
  minimise,
  minors,
  patchOfText,
  readConfig,
  readFragment,
  renderConfig,
  toStoredConfig,
  type View,
} from '../../core/index.ts'
import { accessMethodIn } from '../steps/access/methods.ts'
import { distros } from '../form/conditions.ts'
import { hasSchemes } from '../steps/access/load-balancer.ts'
import { pages, questionsOf } from '../steps/pages.ts'
import { writeStartingPoint } from '../steps/start/write.ts'
import { allPresets } from '../steps/start/presets.ts'
import type { ChoiceInput, FieldEntry, StepEntry } from '../form/step.ts'
import { stores } from '../steps/backing-store/stores.ts'
import { syncedEntry, syncedKinds } from '../steps/workloads/synced-kinds.ts'
import { type Charts, type FormChoice, inputOf as choiceInputOf } from './choice.ts'
import { choose } from './choose.ts'
import {
  answersOf,
  entryChoice,
  optionChoice,
  platformChoice,
  presetChoice,
  schemeChoice,
  backingStoreChoice,
} from './choices.ts'
import { answerForChart, answerForDistro, versionChoice } from '../steps/distro/version.ts'

const loaded = new Map<string, LoadedChart | null>()
for (const minor of minors) loaded.set(minor, await loadVersion(minor))

function chartOf(minor: string): LoadedChart {
  const chart = loaded.get(minor)
  if (!chart) throw new Error(`No chart ${minor}`)
  return chart
}

export const charts: Charts = {
  catalogOf: (chart) => chartOf(chart).catalog,
  manifestsOf: (config) => {
    const { result } = renderConfig(config, chartOf(config.chart))
    return result?.ok ? result.manifests : []
  },
}

const views = new WeakMap<Config, View>()

export function viewOf(config: Config): View {
  const view = views.get(config) ?? derive(config, chartOf(config.chart))
  views.set(config, view)
  return view
}

export const inputOf = (config: Config): ChoiceInput => choiceInputOf(config, charts)

const syncedEntries = new Map(
  minors.map((minor) => [minor, syncedKinds(charts.catalogOf(minor)).map(syncedEntry)]),
)

/** What Helm is given. */
export const resultOf = ({ chart, overrides }: Config): JsonObject => ({
  chart,
  values: minimise(charts.catalogOf(chart).defaults, overrides),
})

/** What a new visitor sees. */
export function firstVisit(): Config {
  const start = { presetId: 'ha', presetOptions: [], isGiven: true }
  const { text, values } = writeStartingPoint(start, defaultConfig)
  return { ...defaultConfig, overrides: values, text, start: { ...start, text } }
}

/** A control of the page, as it is shown for one config. */
export interface Control {
  readonly name: string
  readonly answers: readonly string[]
  readonly chosen: string | null
  readonly click: (config: Config, answer: string) => Config
}

const control = (input: ChoiceInput, choice: FormChoice, answers: readonly string[]): Control => ({
  name: choice.id,
  answers,
  chosen: choice.read(input),
  click: (config, answer) => choose(config, choice, answer, charts),
})

function shownEntries({ config, view }: ChoiceInput): readonly StepEntry[] {
  return pages
    .flatMap(({ groups }) => groups.flatMap((group) => [...questionsOf(group)]))
    .filter(({ when }) => when.every((holds) => holds?.(config, view) !== false))
    .flatMap(({ entries }) => entries)
    .filter(({ when }) => when?.(config, view) !== false)
}

const clickWith =
  (answerFor: typeof answerForChart): Control['click'] =>
  (config, answer) =>
    choose(config, versionChoice, answerFor(config, answer), charts)

function versionControls(input: ChoiceInput): readonly Control[] {
  const [distro = null, chart = null] = versionChoice.read(input)?.split('@') ?? []
  const { from = '0.20' } = allPresets.find(({ id }) => id === input.config.start.presetId) ?? {}
  return [
    {
      name: 'distro',
      answers: distros.map(({ id }) => id),
      chosen: distro,
      click: clickWith(answerForDistro),
    },
    {
      name: 'chart',
      answers: minors.filter((one) => isAtLeast(one, from)),
      chosen: chart,
      click: clickWith(answerForChart),
    },
  ]
}

/** Clicks answers by the name of their control: `clicked(config, 'store: sqlite', 'quota: on')`. */
export const clicked = (config: Config, ...clicks: readonly string[]): Config =>
  clicks.reduce((at, words) => {
    const [name, answer = ''] = words.split(': ')
    const one = controlsOf(at).find((other) => other.name === name)
    if (!one?.answers.includes(answer)) throw new Error(`Not offered: ${words}`)
    return one.click(at, answer)
  }, config)

/** Every choice that the steps offer for a config with a host cluster. A new entry of a step is among them by itself. */
export function controlsOf(config: Config): readonly Control[] {
  const input = inputOf(config)
  const exists = ({ from = '0.20' }: { readonly from?: string }): boolean => isAtLeast(config.chart, from)
  const idsOf = (list: readonly { readonly id: string; readonly from?: string }[]) =>
    list.filter(exists).map(({ id }) => id)
  const hasScheme =
    accessMethodIn(input.view.effective)?.id === 'load-balancer' && hasSchemes(config.cluster.platform)
  const entries = shownEntries(input).flatMap((entry) =>
    'choice' in entry && entry.choice !== 'distribution' ? entry : [],
  )
  const synced = (syncedEntries.get(config.chart) ?? []).filter(({ when }) => when?.(config, input.view))
  return [
    control(input, platformChoice, ['kind', 'eks', 'gke', 'aks', 'openshift', 'bare-metal', 'other']),
    control(input, presetChoice, idsOf(allPresets.filter(({ deploymentMode }) => !deploymentMode))),
    ...['offline', 'rootless'].map((id) => control(input, optionChoice(id), ['on', 'off'])),
    ...versionControls(input),
    control(input, backingStoreChoice, idsOf(stores)),
    ...(hasScheme ? [control(input, schemeChoice, ['public', 'internal'])] : []),
    ...[...entries, ...synced].map((entry) =>
      control(
        input,
        entryChoice(entry),
        answersOf(entry, input).map(({ value }) => value),
      ),
    ),
  ].filter(({ answers }) => answers.length > 1 && deploymentModeOf(config) === null)
}

const samples: Readonly<Record<string, Json>> = {
  quantity: '750m',
  'go-duration': '90s',
  'dns-label': 'mine',
  'dns-subdomain': 'fast-ssd',
  'image-registry': 'registry.example.com',
  natural: 5,
  positive: 5,
  port: 31443,
}

/** A value that somebody could type into a field; undefined if the tables give no hint. */
function sampleFor(
  { path, format, example, options }: FieldEntry,
  { catalog }: ChoiceInput,
): Json | undefined {
  const facts = describe(catalog, path.split('.'))
  if (!facts || facts.rejected) return undefined
  if (facts.type === 'boolean') return facts.default !== true
  if (format === 'quantity' && !path.endsWith('cpu')) return '50Gi'
  if (format && format in samples) return samples[format]
  if (options && facts.type === 'string') return options.at(-1)
  const read = example === undefined ? null : readFragment(example)
  return facts.type === 'string' ? example : read?.ok ? read.value : undefined
}

/** Something that a user does. The numbers select among what the page offers at that moment. */
export interface Action {
  readonly kind: 'choose' | 'type' | 'half-type' | 'fix' | 'undo' | 'reload'
  readonly which: number
  readonly answer: number
}

const kinds = [
  'choose',
  'choose',
  'choose',
  'choose',
  'type',
  'type',
  'type',
  'half-type',
  'fix',
  'undo',
  'reload',
] as const
const number = fc.noBias(fc.nat(9999))

export const action: fc.Arbitrary<Action> = fc.record({
  kind: fc.constantFrom(...kinds),
  which: number,
  answer: number,
})
export const click: fc.Arbitrary<Action> = fc.record({
  kind: fc.constant('choose'),
  which: number,
  answer: number,
})

export const pick = <Item>(list: readonly Item[], index: number): Item | undefined =>
  list[index % list.length]

/** Controls that rewrite most are chosen more often than the many switches. */
export function clickOf(config: Config, { which, answer }: Action): readonly [Control, string] | null {
  const controls = controlsOf(config)
  const main = controls.filter(({ answers, name }) => answers.length > 2 && !name.startsWith('synced'))
  const policies = controls.filter(({ name }) => /quota|limits|isolation|option|scheme/.test(name))
  const one = pick([main, main, policies, controls][which % 4] ?? [], which >> 2) ?? pick(controls, which)
  const next =
    one &&
    pick(
      one.answers.filter((other) => other !== one.chosen),
      answer,
    )
  return one && next !== undefined ? [one, next] : null
}

/** The configs so far, the current one first, and what was done in words. */
export interface Walk {
  readonly history: readonly [Config, ...Config[]]
  readonly said: readonly string[]
}

function typeInField(config: Config, { which }: Action): readonly [Config, string] {
  const input = inputOf(config)
  const fields = shownEntries(input).flatMap((entry) =>
    'path' in entry && !entry.lens && !entry.rare ? entry : [],
  )
  const usual = fields.filter(({ path }) =>
    /volumeClaim\.s|replicas|backingStore|ingress|resources/.test(path),
  )
  const field = pick(which % 2 ? fields : usual, which >> 1)
  const value = field && sampleFor(field, input)
  if (!field || value === undefined) return [config, '']
  return [apply(config, { edits: [{ op: 'set', path: field.path.split('.'), value }] }), `type ${field.path}`]
}

/** Cuts one line of the file, as if it were being typed. */
function halfType(config: Config, { which, answer }: Action): readonly [Config, string] {
  const shown = viewOf(config).valuesYaml
  const lines = shown.split('\n')
  const line = pick(lines, which) ?? ''
  const half = line.slice(0, line.length - (answer % 4) - 1)
  const typed = lines.with(which % lines.length, half).join('\n')
  return [apply(config, patchOfText(config, typed, shown)), `half-type ${half.trim()}`]
}

/** The config as a new tab reads it from a draft. */
export const reloaded = (config: Config): Config | null =>
  readConfig(JSON.parse(JSON.stringify(toStoredConfig(config))))

function perform(config: Config, step: Action): readonly [Config, string] {
  if (step.kind === 'type') return typeInField(config, step)
  if (step.kind === 'half-type') return halfType(config, step)
  if (step.kind === 'reload') return [reloaded(config) ?? config, 'reload']
  if (step.kind === 'fix') {
    const fix = pick(
      viewOf(config).findings.flatMap((finding) => finding.fix ?? []),
      step.which,
    )
    return fix ? [apply(config, fix.patch), `fix ${fix.title}`] : [config, '']
  }
  const [one, answer] = clickOf(config, step) ?? []
  return one && answer !== undefined ? [one.click(config, answer), `${one.name}: ${answer}`] : [config, '']
}

/** Takes one more step of a walk. */
export function walkOn({ history, said }: Walk, step: Action): Walk {
  const [config, previous, ...earlier] = history
  if (step.kind === 'undo')
    return previous ? { history: [previous, ...earlier], said: [...said, 'undo'] } : { history, said }
  const [next, words] = perform(config, step)
  return next === config ? { history, said } : { history: [next, ...history], said: [...said, words] }
}
