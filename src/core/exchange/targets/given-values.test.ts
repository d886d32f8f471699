import { expect, test } from 'vitest'
import type { JsonObject } from '../../text/json.ts'
import { expanded, inputFile } from '../../text/shell/command.ts'
import { dumpYaml } from '../../text/values/write-yaml.ts'
import { giveValues } from './given-values.ts'

const give = (target: 'helm' | 'vcluster', whole: JsonObject, hasSecrets = false) =>
  giveValues(
    target === 'helm' ? 'input' : 'argument',
    { whole, files: [{ name: 'values.yaml', text: dumpYaml(whole), language: 'yaml' }] },
    hasSecrets,
  )

test.each(['helm', 'vcluster'] as const)('%s gets no values if nothing is changed', (target) =>
  expect(give(target, {})).toEqual({ options: [], input: '', inFile: null }),
)

test('Helm reads them from its input', () =>
  expect(give('helm', { a: 1 })).toEqual({ options: [['--values', '-']], input: 'a: 1\n', inFile: null }))

test('secrets stay in a file', () =>
  expect(give('helm', { a: 'b' }, true)).toEqual({
    options: [['--values', inputFile('values.yaml')]],
    input: '',
    inFile: 'secret',
  }))

test('the vCluster CLI gets up to three plain values as settings', () =>
  expect(give('vcluster', { a: { b: true, c: 3 }, d: 'v1.36.6' }).options).toEqual([
    ['--set', 'a.b=true'],
    ['--set', 'a.c=3'],
    ['--set', 'd=v1.36.6'],
  ]))

test.each<[string, JsonObject]>([
  ['a fourth value', { a: 1, b: 2, c: 3, d: 4 }],
  ['a text that Helm would read as a number', { a: '3' }],
  ['a text that Helm would read as a boolean', { a: 'True' }],
  ['a number that Helm would read as a text', { a: 1.5 }],
  ['a comma, which separates settings', { a: 'b,c' }],
  ['a key with a dot', { 'a.b': 1 }],
  ['a list', { a: ['b'] }],
  ['an empty map', { a: {} }],
])('the vCluster CLI gets base64 for %s', (_, whole) => {
  const { options, input } = give('vcluster', whole)
  expect(options).toEqual([['--values', expanded('$values')]])
  expect(input).toBe(dumpYaml(whole))
})

test('a text that would not fit into an argument stays in a file', () => {
  const long = { a: 'b'.repeat(30_000) }
  expect(give('vcluster', long).inFile).toBe('unsuitable')
  expect(give('helm', long).inFile).toBe(null)
})
