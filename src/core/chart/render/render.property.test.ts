import {
  type Arbitrary,
  array,
  assert,
  boolean,
  constant,
  constantFrom,
  dictionary,
  double,
  integer,
  oneof,
  property,
  tuple,
} from 'fast-check'
import { describe, expect, test } from 'vitest'
import { chartMinorsNewestFirst } from '../catalog/catalog.ts'
import type { ChartSetting, ChartSettingType } from '../catalog/schema.ts'
import type { Json, JsonObject, Path } from '../../text/json.ts'
import { loadChartOfMinor } from '../load-version.ts'
import { renderValues, type RenderValuesResult } from '../render-values.ts'
import { computeEffectiveValues, minimiseOverrides } from '../../text/values/coalesce.ts'
import { dumpValuesYaml } from '../../text/values/write-yaml.ts'
import { readValues } from '../../text/values/yaml.ts'
import { endsOf, runsOf } from '../../../testing/test-depth.setup.ts'
import { listChartSettings } from '../catalog/list-settings.ts'

/** Valid names, and strings that YAML, Go or the templates could misread. */
const text = constantFrom(
  'name',
  'a.b/c-d',
  '10Gi',
  '100m',
  'auto',
  'true',
  'Always',
  '',
  ' ',
  'yes',
  '0755',
  '1e3',
  '1:30',
  '~',
  '<<',
  'x # y',
  'a: b',
  '- a',
  "it's",
  '"',
  'two\nlines\n',
  'été 🚀',
  '{{ .Release.Name }}',
  '{{ .Values.nothing.there }}',
  '{{',
  '{{ fail "no" }}',
  '---',
  'kind: Secret\napiVersion: v1\nmetadata: {name: a}',
)
const freeKey = constantFrom(
  'a',
  'app.kubernetes.io/name',
  'default/a',
  '0',
  '__proto__',
  'constructor',
  'A b',
)
const number = oneof(
  integer(),
  constantFrom(0, 1, 3, 65535, 2 ** 53),
  double({ noNaN: true, noDefaultInfinity: true }).map((value) => value + 0),
)
const scalar = oneof(text, number, boolean())
const anything: Arbitrary<Json> = oneof(
  scalar,
  array(scalar, { maxLength: 2 }),
  dictionary(freeKey, scalar, { maxKeys: 2 }),
  constantFrom<Json>({ name: 'a', value: 'b' }, [{ name: 'a' }], { requests: { cpu: '1' } }),
)

const byType: Readonly<Record<ChartSettingType, Arbitrary<Json>>> = {
  boolean: boolean(),
  string: text,
  integer: integer(),
  number,
  object: dictionary(freeKey, anything, { maxKeys: 2 }),
  array: array(anything, { maxLength: 2 }),
  any: anything,
  'string|boolean': oneof(boolean(), text),
}

/** Usually a valid value; sometimes a null, which deletes the default. */
function valueOf({ type, itemType }: ChartSetting): Arbitrary<Json> {
  const inner = itemType && byType[itemType]
  let fitting = byType[type]
  if (inner && type === 'array') fitting = array(inner, { maxLength: 2 })
  else if (inner && type === 'object') fitting = dictionary(freeKey, inner, { maxKeys: 2 })
  return oneof({ weight: 20, arbitrary: fitting }, { weight: 1, arbitrary: constant(null) })
}

/** A tree with only this value; a list item is the only one. */
function nest(path: Path, key: string, value: Json): Json {
  const [segment, ...rest] = path
  if (segment === undefined) return value
  const below = nest(rest, key, value)
  return segment === '[]' ? [below] : { [segment === '*' ? key : segment]: below }
}

/** Overrides that set a field. */
const write = (field: ChartSetting, given: Arbitrary<Json>): Arbitrary<JsonObject> =>
  tuple(freeKey, given).map(([key, value]) => nest(field.path, key, value) as JsonObject)

const isPlain = (result: RenderValuesResult): boolean =>
  result.ok
    ? result.manifests.every(({ source }) => source.startsWith('templates/')) && result.config !== ''
    : result.kind !== 'values' && result.message !== ''

describe.each(endsOf(chartMinorsNewestFirst))('%s with any values', async (minor) => {
  const version = await loadChartOfMinor(minor)
  if (!version) throw new Error(`no chart ${minor}`)
  const { catalog } = version
  const { defaults } = catalog
  const fields = listChartSettings(catalog)
  const edit = constantFrom(...fields).chain((field) => write(field, valueOf(field)))
  // Most settings have no effect until something is enabled.
  const switches = fields.filter(({ path, default: given }) => path.at(-1) === 'enabled' && given === false)
  const switchOn = constantFrom(...switches).chain((field) => write(field, constant(true)))
  const overrides = array(oneof(edit, edit, switchOn), { minLength: 1, maxLength: 12 }).map((edits) =>
    edits.reduce((all, object) => computeEffectiveValues(all, object)),
  )
  const release = { name: 'a', namespace: 'b', isUpgrade: false }

  test('renders, or returns a reason', async () => {
    let rendered = 0
    await assert(
      property(overrides, constantFrom('1.26', 'v1.31.1', '1.35'), (given, kubeVersion) => {
        const result = renderValues(version, { textOrValues: JSON.stringify(given), release, kubeVersion })
        expect(isPlain(result)).toBe(true)
        if (result.ok) rendered++
      }),
      { numRuns: runsOf(40) },
    )
    expect(rendered).toBeGreaterThan(0)
  })

  test('has the same result after minimising and writing the values', async () => {
    await assert(
      property(overrides, (input) => {
        const effective = computeEffectiveValues(defaults, input)
        const least = minimiseOverrides(defaults, input)
        expect(computeEffectiveValues(defaults, least)).toEqual(effective)
        const read = readValues(dumpValuesYaml(catalog, least))
        expect(read.ok && computeEffectiveValues(defaults, read.values)).toEqual(effective)
      }),
      { numRuns: runsOf(60) },
    )
  })
})
