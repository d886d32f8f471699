import { expect, test } from 'vitest'
import { type Config, defaultConfig, type Edit, type Json } from '../../../core/index.ts'
import { needsPreview } from './needs-preview.ts'

const config: Config = { ...defaultConfig, overrides: { count: 4, flags: ['--a'], text: 'kind: A\n' } }
const set = (key: string, value: Json): Edit => ({ op: 'set', path: [key], value })
const asks = (edits: readonly Edit[], at = config): boolean =>
  needsPreview({ kind: 'confirm', title: 'Fix', patch: { edits } }, at)

test.each<[string, readonly Edit[], boolean]>([
  ['adds settings', [set('one', { a: 1 }), set('other', true)], false],
  ['adds an item and lines', [set('flags', ['--a', '--b']), set('text', 'kind: A\n---\nkind: B\n')], false],
  ['replaces one number', [set('count', 3)], false],
  ['replaces a number and adds a setting', [set('count', 3), set('other', true)], true],
  ['replaces an item', [set('flags', ['--b'])], true],
  ['removes a setting', [{ op: 'unset', path: ['count'] }], true],
])('a fix that %s', (_, edits, expected) => expect(asks(edits)).toBe(expected))

test('in a running cluster, replacing one number needs a preview', () => {
  const previous = { chart: config.chart, values: {} }
  expect(asks([set('count', 3)], { ...config, cluster: { ...config.cluster, previous } })).toBe(true)
})
