import { describe, expect, test } from 'vitest'
import type { Json, JsonObject } from '../../text/json.ts'
import { computeEffectiveValues } from '../../text/values/coalesce.ts'
import { read } from '../../text/values/tree.ts'
import type { LoadedChart } from '../render-config.ts'
import type { Chart, RenderInput } from '../render/chart.ts'
import { maxJointTrials } from './joint-causes.ts'
import { createTraceFinder } from './origins.ts'
import { tracingLimits, streamTraceProgress, traceSettings } from './trace.ts'

/** One object for each template file, or false if the file renders nothing. Null rejects the values. */
type Templates = (values: JsonObject, input: RenderInput) => readonly (JsonObject | false)[] | null

function chartOf(defaults: JsonObject, templates: Templates, own = true): LoadedChart {
  const chart: Pick<Chart, 'mergeWithDefaults' | 'render'> = {
    mergeWithDefaults: (overrides) => computeEffectiveValues(defaults, overrides),
    render(input) {
      const manifests = templates(input.values, input)?.flatMap((object, file) =>
        object ? [{ source: String(file), object }] : [],
      )
      return manifests ? { ok: true, manifests } : { ok: false, kind: 'fail', message: 'rejected' }
    },
  }
  return { chart, catalog: { userChart: own, chartVersion: '9.9.9' } } as unknown as LoadedChart
}

const target = { release: { name: 'shop', namespace: 'team', isUpgrade: false }, kubeVersion: '1.35' }

/** Each trace as `source setting: role path`. */
function allTraces(defaults: JsonObject, overrides: JsonObject, templates: Templates): string[] {
  const steps = traceSettings(chartOf(defaults, templates), { ...target, overrides })
  if (!steps) throw new Error('too large')
  return [...steps.yours, ...steps.defaults]
    .flat()
    .map(
      ({ source, settingPath, role, manifestPath }) =>
        `${source} ${settingPath.join('.')}: ${role} ${manifestPath.join('.')}`,
    )
}

const traces: typeof allTraces = (...given) => [...new Set(allTraces(...given))]

describe('a chart default', () => {
  test.each<[string, Json, (a: Json) => JsonObject | null, string[]]>([
    ['that is copied', 1, (a) => ({ a }), ['default a: value 0.a']],
    ['that is not used', 1, () => ({ b: 1 }), []],
    ['that adds a block', true, (a) => (a ? { block: {} } : {}), ['default a: presence 0.block']],
    ['that is off and copied', false, (a) => ({ a }), ['unset a: value 0.a']],
    ['that is off, and would remove a block', false, (a) => (a ? {} : { block: {} }), []],
    ['that is off, and would add a block', false, (a) => (a ? { block: {} } : {}), ['unset a: absence 0']],
    ['that is an empty list', [], (a) => ({ list: [1, a].flat() }), ['unset a: extension 0.list']],
    [
      'that is a list',
      ['x', 'y'],
      (a) => ({ last: read.list(a, []).at(-1) ?? '' }),
      ['default a.1: value 0.last'],
    ],
    ['whose next value is rejected', 1, (a) => (a === 2 ? null : { a }), ['default a: value 0.a']],
    ['whose other values are all rejected', 1, (a) => (a === 1 ? { a } : null), []],
    ['whose marked items are rejected', [1], (a) => (read.number(a, ['0']) === 1 ? { a } : null), []],
    ['whose item becomes a key', ['x'], (a) => ({ [read.string(a, ['0'])]: 1 }), []],
    [
      'beside a number that looks like a mark',
      ['x'],
      (a) => ({ b: `700000 ${JSON.stringify(a).length}` }),
      [],
    ],
  ])('%s', (_, value, template, expected) => {
    const templates: Templates = ({ a = null }) => {
      const object = template(a)
      return object && [object]
    }
    expect(allTraces({ a: value }, {}, templates)).toEqual(expected)
  })

  test('auto is tried both on and off', () =>
    expect(traces({ a: 'auto' }, {}, ({ a }) => [{ isOn: a === true, isOff: a === false }])).toEqual([
      'default a: value 0.isOn',
      'default a: value 0.isOff',
    ]))
})

describe('a setting of the user', () => {
  test.each<[string, Json, Json, (a: Json) => JsonObject, string[]]>([
    ['that repeats the default', 1, 1, (a) => ({ a }), ['default a: value 0.a']],
    ['that passes a threshold', 1, 5, (a) => (a === 1 ? {} : { lease: {} }), ['yours a: presence 0.lease']],
    ['that removes a block', 1, 5, (a) => (a === 1 ? { block: {} } : {}), ['yours a: absence 0']],
    ['that is a copied block', null, { b: true }, (a) => (a ? { a } : {}), ['yours a: value 0.a']],
    ['that is a document', '', 'b: 1\n', (a) => (a ? { b: 1 } : {}), ['yours a: value 0.b']],
    ['that is a document in place of a block', '', 'b\n', (a) => (a ? {} : { c: 1 }), ['yours a: absence 0']],
    ['that replaces auto', 'auto', false, (a) => ({ b: a === 'auto' }), ['yours a: value 0.b']],
    ['that replaces false with a word', false, 'on', (a) => (a ? { b: 1 } : {}), ['yours a: presence 0.b']],
  ])('%s', (_, usual, value, template, expected) =>
    expect(traces({ a: usual }, { a: value }, ({ a = null }) => [template(a)])).toEqual(expected),
  )

  test('is tried once if it is a switch', () =>
    expect(allTraces({ a: false }, { a: true }, ({ a }) => [{ a: a === true }])).toEqual([
      'yours a: value 0.a',
    ]))

  test('is traced even if the chart requires it', () =>
    expect(traces({ a: '' }, { a: 'x' }, ({ a }) => (a ? [{ a }] : null))).toEqual(['yours a: value 0.a']))
})

test('values that the chart rejects have no traces', () =>
  expect(traces({ a: 1 }, { a: 2 }, ({ a = null }) => (a === 2 ? null : [{ a }]))).toEqual([]))

test('a checksum of all values has no origin, but its object has', () =>
  expect(
    traces({ a: 1, on: true }, {}, (values) => [values['on'] === true && { sum: JSON.stringify(values) }]),
  ).toEqual(['default on: presence 0']))

test('a chart that rejects unknown keys is traced', () =>
  expect(traces({ a: 1 }, {}, (values) => (Object.keys(values).length > 1 ? null : [values]))).toEqual([
    'default a: value 0.a',
  ]))

describe('switches that hide each other', () => {
  const off = { a: false, b: false, c: false }
  const on = { a: true, b: true, c: true }
  const presences = (overrides: JsonObject, templates: Templates): string[] =>
    traces(off, overrides, templates).filter((trace) => trace.includes('presence'))

  test('an object is due to each switch that creates it, and a rule only to those that add it', () => {
    const role: Templates = ({ a, b, c }) => [
      [a, b, c].includes(true) && {
        rules: [...(a || b ? [{ name: 'ab' }] : []), ...(c ? [{ name: 'c' }] : [])],
      },
    ]
    expect(presences(on, role).toSorted()).toEqual([
      'yours a: presence 0',
      'yours a: presence 0.rules.0',
      'yours b: presence 0',
      'yours b: presence 0.rules.0',
      'yours c: presence 0',
      'yours c: presence 0.rules.1',
    ])
  })

  test('a block is due to each switch that keeps it, whatever it then contains', () => {
    const templates: Templates = ({ a, b, c }) => {
      if (a || b) return [{ block: { n: 1 } }]
      return [c ? { block: { n: 2 } } : {}]
    }
    expect(presences(on, templates)).toEqual(['a', 'b', 'c'].map((name) => `yours ${name}: presence 0.block`))
  })

  test('a switch counts even if it adds more to the block when it is alone', () => {
    const templates: Templates = ({ a, b }) => {
      if (!a && !b) return [{}]
      return [{ block: a && b ? {} : { alone: true } }]
    }
    expect(presences(on, templates)).toEqual(['yours a: presence 0.block', 'yours b: presence 0.block'])
  })

  test('a cause need not be a switch', () =>
    expect(
      traces({ a: false, n: 1 }, { a: true, n: 3 }, ({ a, n }) => [{ isShared: a === true || n !== 1 }]),
    ).toEqual(['yours a: value 0.isShared', 'yours n: value 0.isShared']))

  test('a switch does not count if another value of the user takes its effect away', () => {
    const templates: Templates = ({ a, part, b, c }) => [Boolean((a && part) || b || c) && {}]
    expect(traces({ a: false, b: false, c: false, part: true }, { ...on, part: false }, templates)).toEqual([
      'yours b: presence 0',
      'yours c: presence 0',
    ])
  })

  test('a switch is not why an item exists that another switch replaces', () => {
    const templates: Templates = ({ a, b }) => [{ list: [{ n: a ? 1 : 2 }, ...(a || b ? ['shared'] : [])] }]
    expect(presences(on, templates)).toEqual(['yours a: presence 0.list.1', 'yours b: presence 0.list.1'])
  })

  test('none is named if the chart rejects the values that would confirm one', () => {
    const templates: Templates = ({ a, b, c }) => (b && !a ? null : [Boolean(a || c) && {}])
    expect(presences(on, templates)).toEqual([])
  })

  test.each([
    [8, 8],
    [maxJointTrials / 2, 0],
  ])('of %i causes, %i are named: all, or none if the search is too long', (count, expected) => {
    const setAll = (value: boolean) =>
      Object.fromEntries(Array.from({ length: count }, (_, key) => [key, value]))
    const chart = chartOf(setAll(false), (values) => [Object.values(values).includes(true) && {}])
    const steps = traceSettings(chart, { ...target, overrides: setAll(true) })
    expect(createTraceFinder([...(steps?.yours ?? [])].flat())(['0'])).toHaveLength(expected)
  })

  test('a block that another setting explains is not examined again', () => {
    const templates: Templates = ({ a, b, c }) => [(c ? a : a || b) ? { block: {} } : {}]
    expect(presences(on, templates)).toEqual(['yours a: presence 0.block'])
  })

  test('a block that the switches only remove is due to none', () =>
    expect(presences(on, ({ a, b }) => [a || b ? {} : { block: {} }])).toEqual([]))
})

test('equal items from two lists keep their own origins', () => {
  const templates: Templates = ({ a, b }) => [{ list: [read.list(a, []), read.list(b, [])].flat() }]
  expect(traces({ a: [], b: [] }, { a: ['x'], b: ['x'] }, templates)).toEqual([
    'yours a.0: value 0.list.0',
    'yours a: presence 0.list.0',
    'yours b.0: value 0.list.1',
    'yours b: presence 0.list.1',
  ])
})

test('equal items that cannot be told apart have no origin', () => {
  const templates: Templates = ({ a = false, b = false }) => [{ list: [a, b].filter(Boolean) }]
  expect(traces({ a: false, b: false }, { a: true, b: true }, templates)).toEqual([])
})

test.each([
  [false, '9.9.9'],
  [true, undefined],
])('a package keeps its own version (%s), and all renders are trials', (own, chartVersion) => {
  const inputs: RenderInput[] = []
  const templates: Templates = (_, input) => {
    inputs.push(input)
    return []
  }
  traceSettings(chartOf({}, templates, own), { ...target, overrides: {} })
  expect(inputs[0]).toEqual({ ...target, chartVersion, values: {}, canSkipConfigYaml: true })
})

const stepsOf = (defaults: JsonObject, overrides: JsonObject) =>
  streamTraceProgress(
    chartOf(defaults, ({ a = null, b = null }) => [{ a, b }]),
    { ...target, overrides },
  )

test("the steps begin with an empty one, and the user's settings come before the defaults", () => {
  const steps = [...stepsOf({ a: 1, b: false }, { b: true })]
  expect(
    steps.map((step) => (typeof step === 'string' ? step : step.map(({ settingPath }) => settingPath[0]))),
  ).toEqual([[], ['b'], 'yours', ['a'], 'all'])
})

test.each<[string, (excess: number) => JsonObject]>([
  ['characters', (excess) => ({ a: 'x'.repeat(tracingLimits.characters - '{"a":""}'.length + excess) })],
  [
    'settings',
    (excess) =>
      Object.fromEntries(Array.from({ length: tracingLimits.settings + excess }, (_, key) => [key, 1])),
  ],
])('values are traced up to the limit of %s', (_, valuesWith) => {
  expect(stepsOf({}, valuesWith(0)).next().value).toEqual([])
  expect([...stepsOf({}, valuesWith(1))]).toEqual(['too-large'])
})
