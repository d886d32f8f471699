import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { parse } from 'yaml'
import { scanTextForAddressSecrets, searchWholeAddress } from './addresses/addresses.ts'
import { findArgumentSecrets } from './arguments.ts'
import {
  readSchemeWithSlashes,
  findSecretsInSingleUrl,
  maskVariablesKeepingLength,
} from './addresses/logins.ts'
import { findConnectionStringSecrets, findParameterSecrets } from './addresses/parameters.ts'
import { findSecretsInPlainText } from './plain-text.ts'
import { redactSpans, type SecretSpan } from './spans.ts'
import { findDatabaseConnectionSecrets } from './addresses/data-sources.ts'

const marked = parse(readFileSync(new URL('marked-parts.yaml', import.meta.url), 'utf8'))

const searches: Record<string, (text: string) => readonly SecretSpan[]> = {
  address: (text) => findSecretsInSingleUrl(text),
  query: (text) => findParameterSecrets(text, 'query'),
  web: (text) => findParameterSecrets(text, 'web-query'),
  keywords: findConnectionStringSecrets,
  value: searchWholeAddress,
  'text with addresses': scanTextForAddressSecrets,
  'data source': findDatabaseConnectionSecrets,
  argument: (text) => findArgumentSecrets('extraArgs', text),
  text: findSecretsInPlainText,
}

describe.each(Object.entries(searches))('%s', (name, search) => {
  test.each(Object.entries<readonly string[]>(marked[name]))(
    'has exactly the marked secrets: %s',
    (_, texts) => {
      for (const text of texts) {
        const plain = text.replaceAll(/[«»]/g, '')
        expect
          .soft(redactSpans(plain, search(plain))?.text ?? plain, text)
          .toBe(text.replaceAll(/«[^»]*»/g, 'REPLACE-ME'))
      }
    },
  )
})

test('only a list of arguments has flags, and only a user has a login', () => {
  const placesOf = (text: string) =>
    ['args', 'command', 'argsFile', 'commands', 'subcommand', 'user'].filter(
      (place) => findArgumentSecrets(place, text).length > 0,
    )
  expect([placesOf('--token=a'), placesOf('bob:abc')]).toEqual([['args', 'command'], ['user']])
})

test('a variable becomes as many digits, so that it fits any part of an address', () => {
  const variables = [
    '${a.b}',
    '${PORT:-5432}',
    '${Secret db, key url}',
    '$(HOST)',
    '$DB_HOST',
    '{{ .a }}',
    '{{}}',
    '<db-host>',
  ]
  const others = ['${A:-default}', '$A1', '{{ a:b }}', '<a b>']
  expect(maskVariablesKeepingLength([...variables, ...others].join('/'))).toBe(
    [...variables.map(({ length }) => '0'.repeat(length)), ...others].join('/'),
  )
})

test('a scheme stands at the start, and may follow jdbc', () => {
  const schemes = ['jdbc:mysql://', 'git+ssh://', 'h://']
  expect([...schemes, ' http://', '1://'].map((start) => readSchemeWithSlashes(`${start}db`))).toEqual([
    ...schemes,
    '',
    '',
  ])
})

test.each([
  ['?a=b', '?a='],
  ['?user=bob&a=b&c=d', '&a='],
  ['?a=b&password=c', undefined],
  ['?a=b&user=bob&password=c', '?a='],
  ['?password=b&user=bob&c=d', undefined],
  ['?key=b', undefined],
])('the first secret of %s is a guess after %s', (text, before) => {
  expect(findParameterSecrets(text, 'query')[0]?.prefixOfGuessedSecret).toBe(before)
})

test('a data source that is too long to parse is a secret as a whole', () => {
  const ofLength = (start: string, length: number) =>
    findDatabaseConnectionSecrets(start.padEnd(length, 'a')).length
  expect(
    ['postgres://db/', 'host='].flatMap((start) => [ofLength(start, 10_000), ofLength(start, 10_001)]),
  ).toEqual([0, 1, 0, 1])
})

test.each([
  ['password in an address', ['invalid port ":abc" after host', 'parse "http://a:1,b": invalid port']],
  [
    'token',
    [
      'Authorization=token abc',
      'Bearer abcdefghijk1',
      'hooks.slack.com/services/a',
      'abcdef.0123456789abcdef',
      `K10${'a'.repeat(64)}::b`,
      `ghp_${'a'.repeat(20)}`,
    ],
  ],
  [
    'flag',
    ['-u a:b', 'login -p a', 'mysql -pa', 'redis-cli -a b', 'echo a | b --password-stdin', '--token b'],
  ],
  ['data of a Secret', ['create secret --from-literal=a=b']],
  ['name says secret', ['HTTP_Passwd a', '<password>a</password>', 'token=a']],
])('the reason for a known format is "%s"', (reason, texts) => {
  expect(texts.map((text) => findSecretsInPlainText(text).map((span) => span.reason))).toEqual(
    texts.map(() => [reason]),
  )
})

test('a long value after a name is hidden without a further search', () => {
  const countFor = (length: number) => findSecretsInPlainText(`token ${'a'.repeat(length)}`).length
  expect([countFor(499), countFor(500)]).toEqual([0, 1])
})
