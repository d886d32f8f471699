import { gzipSync } from 'fflate'
import { describe, expect, test } from 'vitest'
import { findChartSetting } from '../catalog/fields.ts'
import { validateValues } from '../catalog/validate.ts'
import { defaultConfig } from '../../config.ts'
import { derive } from '../../derive.ts'
import { formatChartVersion } from '../../text/formats/minor.ts'
import type { JsonObject } from '../../text/json.ts'
import { getAtPath } from '../../text/values/tree.ts'
import { readValues } from '../../text/values/yaml.ts'
import { type ChartTexts, around, packedFiles, packed, small } from './charts.fixture.ts'
import { openChartPackage, extractVclusterSection } from './open-package.ts'

const open = (texts: ChartTexts) => openChartPackage(packedFiles(texts), 0)

const show = async (texts: ChartTexts, overrides: JsonObject = {}, outer: JsonObject = {}) =>
  derive({ ...defaultConfig, overrides }, (await open(texts)).withWrapperValues(outer))

const names = (view: Awaited<ReturnType<typeof show>>) =>
  view.manifests.map(({ source, object }) => [source, getAtPath(object, ['metadata', 'name'])])

test('a package and its folder are read as the same chart', async () => {
  const [folder, file] = [await open(small()), await openChartPackage(packed(small()), 0)]
  expect(file.catalog.minor).toBe(folder.catalog.minor)
  expect(file.catalog.minor).toMatch(/^0\.99\.0@[0-9a-f]{16}$/)
  expect((await open(small({ 'templates/x.yaml': '' }))).catalog.minor).not.toBe(folder.catalog.minor)
  expect(formatChartVersion(file.catalog.minor)).toBe('0.99.0')
  const fork = await open(small({}, '5.1.0'))
  expect(fork.catalog.minor).toMatch(/^0\.\d+\+5\.1\.0@/)
  expect(formatChartVersion(fork.catalog.minor)).toBe('5.1.0')
})

test('a setting that only the package has is known, can be set and is rendered', async () => {
  const { catalog } = await open(small())
  expect(findChartSetting(catalog, ['courage', 'level'])).toMatchObject({ type: 'integer', default: 3 })
  const view = await show(small(), { courage: { enabled: true, level: 7 } })
  expect(names(view)).toEqual([
    ['templates/statefulset.yaml', 'courage'],
    ['templates/statefulset.yaml', 'my-vcluster'],
  ])
  expect(view.manifests[0]?.object?.['data']).toEqual({ level: '7' })
  expect(view.valuesYaml).toContain('level: 7')
})

test.each<[string, JsonObject, string, readonly string[]]>([
  ['a wrong key', { courage: { levle: 1 } }, 'Did you mean "level"?', ['courage', 'levle']],
  ['a bound', { courage: { level: 0 } }, 'courage.level', ['courage', 'level']],
  ['a pattern', { courage: { name: 'A1' } }, '"^[a-z]+$"', ['courage', 'name']],
])("the package's schema rejects %s", async (_, overrides, message, path) => {
  const { helmRejections } = await show(small(), overrides)
  expect(helmRejections).toMatchObject([{ kind: 'schema', message: expect.stringContaining(message), path }])
})

describe('a chart that contains vCluster', () => {
  test('is edited below its key, with its own defaults and objects', async () => {
    const chart = await open(around())
    expect([chart.name, chart.version, chart.valuesPrefix]).toEqual(['acme', '1.2.3', ['tenant']])
    expect(chart.catalog.defaults['courage']).toEqual({ enabled: false, level: 5 })
    const view = await show(around(), { courage: { enabled: true } }, { team: 'blue' })
    expect(names(view)).toEqual([
      ['templates/statefulset.yaml', 'courage'],
      ['acme/templates/team.yaml', 'team'],
      ['templates/statefulset.yaml', 'my-vcluster'],
    ])
    expect(view.manifests.map(({ object }) => object?.['data'])).toEqual([
      { level: '5' },
      { team: 'blue' },
      undefined,
    ])
  })

  test('reports its own messages', async () => {
    const { helmRejections } = await show(around(), {}, { team: '' })
    expect(helmRejections).toEqual([{ kind: 'fail', message: 'name a team' }])
  })

  test('reports rejections relative to the vCluster part', async () => {
    const { helmRejections } = await show(around(), { courage: { lvl: 1 } })
    expect(helmRejections).toMatchObject([{ path: ['courage', 'lvl'] }])
  })
})

const zeros = (size: number): Uint8Array => gzipSync(new Uint8Array(size), { level: 1 })

describe('invalid or malicious packages', () => {
  test('the limit of an archive is exactly 50 MiB, so a bomb is not unpacked', async () => {
    await expect(openChartPackage(zeros(50 * 1024 ** 2), 0)).rejects.toThrow('no Chart.yaml')
    await expect(openChartPackage(zeros(50 * 1024 ** 2 + 1), 0)).rejects.toThrow('more than 50 MiB')
  })

  test.each<[string, () => Promise<unknown>, string]>([
    ['no archive', () => openChartPackage(new Uint8Array(100), 0), 'gzip'],
    ['an archive of nothing', () => openChartPackage(packed({}), 0), 'no Chart.yaml'],
    ['another chart', () => open({ 'Chart.yaml': 'name: nginx\nversion: 1.0.0' }), 'nginx'],
    ['a file from outside', () => openChartPackage(packed({ '../x': '' }), 0), '../x'],
    ['a file of 5 MiB', () => openChartPackage(packed({ a: 'x'.repeat(5 * 1024 ** 2) }), 0), 'no Chart.yaml'],
    [
      'a longer file',
      () => openChartPackage(packed({ a: 'x'.repeat(5 * 1024 ** 2 + 1) }), 0),
      'larger than 5 MiB',
    ],
    ['charts without end', () => open({ 'Chart.yaml': 'a: [' }), 'Chart.yaml'],
  ])('%s', async (_, run, message) => {
    await expect(run()).rejects.toThrow(message)
  })

  test.each([
    [
      'loops in loops',
      '{{ range until 9999 }}{{ range until 9999 }}{{ range until 9999 }}{{ end }}{{ end }}{{ end }}',
    ],
    ['a text that doubles', '{{ $x := "a" }}{{ range until 60 }}{{ $x = print $x $x }}{{ end }}{{ $x }}'],
    ['random texts without end', '{{ range until 99 }}{{ randAlphaNum 900000000 }}{{ end }}'],
    ['output without end', '{{ $x := repeat 1000000 "a" }}{{ range until 9999 }}{{ $x }}{{ end }}'],
    ['a template that includes itself', '{{ define "a" }}{{ include "a" . }}{{ end }}{{ include "a" . }}'],
    ['a regular expression of many parts', '{{ regexMatch "((a{1,100}){1,100}){1,100}" "aaa" }}'],
    ['a map within itself', '{{ $d := dict }}{{ $_ := set $d "d" $d }}{{ toYaml $d }}'],
    ['a template in a template', '{{ $t := "{{ tpl . (dict) }}" }}{{ tpl $t $t }}{{ fail "end" }}'],
    [
      'YAML that grows',
      `a0: &a0 [x,x,x,x,x,x,x,x,x]\n${Array.from({ length: 12 }, (_, i) => `a${i + 1}: &a${i + 1} [${Array.from({ length: 9 }, () => `*a${i}`).join()}]`).join('\n')}`,
    ],
    ['brackets without end', `a: ${'['.repeat(200_000)}`],
    ['parentheses without end', `{{ ${'('.repeat(100_000)} }}`],
  ])('stops %s with a message', async (_, text) => {
    const { helmRejections, manifests } = await show(small({ 'templates/x.yaml': text }))
    expect(manifests).toEqual([])
    expect(helmRejections).toHaveLength(1)
    expect(helmRejections[0]?.message.length).toBeLessThan(400)
  })

  test('schema patterns take time proportional to the text', async () => {
    const [slow, text] = ['^(a+)+$', `${'a'.repeat(5000)}b`]
    const schema = {
      properties: {
        bad: { pattern: slow },
        keys: { patternProperties: { [slow]: { type: 'number' }, '^ok/': { type: 'number' } } },
      },
    }
    const chart = small({ 'values.schema.json': JSON.stringify(schema) })
    const { helmRejections } = await show(chart, { bad: text, keys: { [text]: 'x', aaa: 'x', 'ok/': 'x' } })
    expect(helmRejections.map(({ path, message }) => [path, message])).toEqual([
      [['bad'], expect.stringContaining('"^(a+)+$"')],
      [['keys', 'aaa'], expect.stringContaining('a number')],
      [['keys', 'ok/'], expect.stringContaining('a number')],
    ])
    const { catalog } = await open(chart)
    expect(validateValues(catalog, { bad: text })).toHaveLength(1)
  })

  test('patterns take time proportional to the text', async () => {
    const text = '{{ regexMatch "^(a+)+$" (print (repeat 20000 "a") "b") }}'
    const { manifests } = await show(small({ 'templates/x.yaml': `kind: ${text}` }))
    expect(manifests.at(-1)?.object).toEqual({ kind: false })
  })
})

const file = `# Ours
team: red

vcluster:
    # three members
    sync:
        toHost:
            pods:
                enabled: true # all

    controlPlane:
        statefulSet: {}
# the last word
region: eu
`

const values = (text: string): unknown => {
  const read = readValues(text)
  return read.ok ? read.values : read.message
}

describe('a part of the values', () => {
  test('the part keeps its line numbers and can be put back', () => {
    const part = extractVclusterSection(file, ['vcluster'])
    expect(part.wrapperValues).toEqual({ team: 'red', region: 'eu' })
    expect(part.text.split('\n')[4]).toBe('# three members')
    expect(part.text.split('\n')[8]).toBe('            enabled: true # all')
    expect(values(part.text)).toEqual({
      sync: { toHost: { pods: { enabled: true } } },
      controlPlane: { statefulSet: {} },
    })
    expect(part.replaceInWholeFile(part.text)).toBe(file)
    const changed = part.replaceInWholeFile(`${part.text.trimEnd()}\nsleep:\n  auto: {}\n`)
    const added = '        statefulSet: {}\n    sleep:\n        auto: {}\n'
    expect(changed).toBe(file.replace('        statefulSet: {}\n', added))
  })

  test.each([
    ['no file', '', ['vcluster'], {}, {}],
    ['no such key', 'team: red\n', ['vcluster'], {}, { team: 'red' }],
    ['flow', 'vcluster: {sync: {a: 1}}\nteam: red', ['vcluster'], { sync: { a: 1 } }, { team: 'red' }],
    ['nothing', 'vcluster:\nteam: red', ['vcluster'], {}, { team: 'red' }],
    [
      'two levels',
      'base:\n  x: 1\n  vcluster:\n    sync: {}\n',
      ['base', 'vcluster'],
      { sync: {} },
      { base: { x: 1 } },
    ],
    ['no level', 'sync: {}', [], { sync: {} }, {}],
  ])('%s', (_, text, below, inner, outer) => {
    const part = extractVclusterSection(text, below)
    expect([values(part.text), part.wrapperValues]).toEqual([inner, outer])
    const set = part.replaceInWholeFile('sync:\n  b: 2\n')
    const wanted = below.reduceRight<object>((value, key) => ({ [key]: value }), { sync: { b: 2 } })
    expect(values(set)).toMatchObject({ ...wanted })
    expect(extractVclusterSection(set, below).wrapperValues).toEqual(outer)
  })
})
