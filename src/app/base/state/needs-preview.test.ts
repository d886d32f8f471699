import { expect, test } from 'vitest'
import { defaultConfig, type Json, type Edit, type Config } from '../../../core/index.ts'
import { needsPreview } from './needs-preview.ts'

const component = { class: 'high', enabled: true }
const overrides = {
  count: 4,
  flags: ['--a'],
  text: 'kind: A\n',
  a: component,
  b: component,
  feature: { enabled: true },
}
const config: Config = { ...defaultConfig, overrides }
const unset = (...path: readonly string[]): Edit => ({ op: 'unset', path })
const set = (key: string, value: Json): Edit => ({ op: 'set', path: [key], value })
const asks = (edits: readonly Edit[], at = config): boolean =>
  needsPreview({ kind: 'confirm', title: 'Fix', patch: { edits } }, at)

test.each<[string, readonly Edit[], boolean]>([
  ['adds settings', [set('one', { a: 1 }), set('other', true)], false],
  ['adds an item and lines', [set('flags', ['--a', '--b']), set('text', 'kind: A\n---\nkind: B\n')], false],
  ['replaces one number', [set('count', 3)], false],
  ['replaces a number and adds a setting', [set('count', 3), set('other', true)], true],
  ['replaces an item', [set('flags', ['--b'])], false],
  ['resets one setting', [unset('count')], false],
  ['resets one setting of two components', [unset('a', 'class'), unset('b', 'class')], false],
  ['removes a feature', [unset('feature')], true],
  ['resets two settings', [unset('count'), unset('text')], true],
  ['resets two switches', [unset('a', 'enabled'), unset('b', 'enabled')], true],
])('a fix that %s', (_, edits, expected) => expect(asks(edits)).toBe(expected))

test('in a running cluster, replacing one number needs a preview', () => {
  const previous = { chart: config.chart, values: {} }
  expect(asks([set('count', 3)], { ...config, cluster: { ...config.cluster, previous } })).toBe(true)
})
