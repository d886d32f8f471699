import { expect, test } from 'vitest'
import { defaultConfig, type NotSecretMark } from '../../config.ts'
import { redact, redactConfig, createSecretsAtPathLookup } from './redact.ts'
import { createNotSecretMark, redactNotSecretMarks } from './marks.ts'
import { completeNotSecretMarks } from './stored-marks.ts'

const command = 'a --token=Abcd1234 --password=Efgh5678 --secret=Ijkl9012'
const values = { list: ['plain', command], password: 'Mnop3456', copy: 'see Mnop3456' }
const inList = (part: string): NotSecretMark => ({ path: ['list', '1'], value: command, part })
const password: NotSecretMark = { path: ['password'], value: values.password }
const hiddenWith = (...marks: readonly NotSecretMark[]) =>
  redact(values, marks).redactedSecrets.map(({ path }) => path.join('.'))

test('each mark releases its part of an item in a list', () => {
  const marks = [inList('Abcd1234'), inList('Ijkl9012')]
  expect(redact(values, marks).values['list']).toEqual(['plain', command.replace('Efgh5678', 'REPLACE-ME')])
  expect(createSecretsAtPathLookup(values, marks)(['list', '1'])).toEqual(['Efgh5678'])
})

test('a mark releases a value with its copies, but not after the value has changed or moved', () => {
  const stale = [
    { ...password, value: 'earlier' },
    { ...password, path: ['gone', 'a', 'password'] },
  ]
  expect([hiddenWith(password), hiddenWith(...stale)]).toEqual([['list.1'], ['list.1', 'password', 'copy']])
})

test('a copy can be released by itself', () => {
  expect(hiddenWith({ path: ['copy'], value: values.copy, part: 'Mnop3456' })).toEqual(['list.1', 'password'])
})

test('only a secret is offered for a mark', () => {
  const partsAt = createSecretsAtPathLookup({
    ...values,
    hidden: 'http://a:REPLACE-ME@b?token=REPLACE-ME',
    env: 'token="" a',
  })
  expect([['copy'], ['list', '0'], ['list'], ['gone'], ['hidden'], ['env']].map(partsAt)).toEqual([
    ['Mnop3456'],
    [],
    [],
    [],
    [],
    [],
  ])
})

test('a marked value stays in the text and the running release, and its mark with it', () => {
  const overrides = { password: values.password }
  const config = {
    ...defaultConfig,
    overrides,
    text: `password: ${values.password}\n`,
    notSecret: [password],
    cluster: { ...defaultConfig.cluster, previous: { chart: '0.36', values: overrides } },
  }
  expect(redactConfig(config)).toStrictEqual({ config, redactedSecrets: [] })
})

test('a text that is in conflict with the values is not rewritten without a reason', () => {
  const config = { ...defaultConfig, overrides: { a: 1 }, text: 'a: 2 # token=abc\n' }
  expect(redactConfig(config).config).toStrictEqual({ ...config, text: 'a: 2 # token=REPLACE-ME\n' })
})

test.each([
  ['Abcd1234', true],
  ['ab-cd-1234X', true],
  ['Xab-cd-1234', true],
  ['abcd1234', true],
  ['ab--cd/1234', false],
])('the copies of the password %s are hidden: %s', (secret, isHidden) => {
  expect(redact({ password: secret, copy: secret }).redactedSecrets).toHaveLength(isHidden ? 2 : 1)
})

test('a number is a secret under a name that ends with "token"', () => {
  expect(redact({ myToken: 5, tokenCount: 5 }).values).toEqual({ myToken: 'REPLACE-ME', tokenCount: 5 })
})

const stored = { path: ['list', '1'], value: command }

test.each([
  {
    kind: 'all secrets of a value',
    marks: [stored, password, stored, stored],
    loaded: [...['Abcd1234', 'Efgh5678', 'Ijkl9012'].map(inList), password],
  },
  { kind: 'some secrets of a value', marks: [stored, stored], loaded: undefined },
  { kind: 'a known part', marks: [inList('Abcd1234'), password], loaded: [inList('Abcd1234'), password] },
])('stored marks for $kind are loaded only if their parts are certain', ({ marks, loaded }) => {
  expect(completeNotSecretMarks({ ...defaultConfig, overrides: values, notSecret: marks }).notSecret).toEqual(
    loaded,
  )
})

test('a mark needs a text or a number, and is dropped when its part is redacted', () => {
  expect([1, true].map((a) => createNotSecretMark({ a }, ['a']))).toEqual([{ path: ['a'], value: 1 }, null])
  expect(redactNotSecretMarks([password, inList('kept'), inList('gone')], { list: ['', 'kept'] })).toEqual([
    { ...inList('kept'), value: 'kept' },
  ])
})
