import * as fc from 'fast-check'
import { deflateSync, strToU8 } from 'fflate'
import { describe, expect, test } from 'vitest'
import { defaultConfig } from '../../config.ts'
import { crc24, toBase64url } from './bytes.ts'
import pieces from './dictionary-2.json'
import { decodeLink, encodeLink } from './index.ts'
import { anySecretTree } from '../../cluster/secrets/secret-tree.arbitrary.ts'
import { runsOf } from '../../../testing/test-depth.setup.ts'

const runs = (count: number) => ({ numRuns: runsOf(count) })

const dictionary = strToU8(pieces.join(''))
const open = (fragment: string): ReturnType<typeof decodeLink> => decodeLink(fragment, defaultConfig)

/** A link with the given compressed bytes and a correct checksum. */
function checked(packed: Uint8Array, version = 2): string {
  const crc = crc24(packed)
  return `${version}.${toBase64url(new Uint8Array([crc >> 16, (crc >> 8) & 255, crc & 255, ...packed]))}`
}
const first = (text: string): string => `1.${toBase64url(deflateSync(strToU8(text)))}`
const second = (text: string, version = 2): string =>
  checked(deflateSync(strToU8(text), { dictionary }), version)
/** A codec 3 link with these notes of the sender. */
const withNotes = (notes: string): string => second(`{},36,0,0,0,0,${notes}`, 3)
const { fragment: valid } = encodeLink(
  { ...defaultConfig, chart: '0.30', overrides: { sync: { toHost: { ingresses: { enabled: true } } } } },
  defaultConfig,
  { step: 'review' },
)
const deep = `${'{"a":'.repeat(60)}1${'}'.repeat(60)}`
/** Each line contains the one before it 9 times. */
const laughs = Array.from({ length: 9 }, (_, index) => {
  const item = index === 0 ? 'x' : `*a${index - 1}`
  return `a${index}: &a${index} [${Array.from({ length: 9 }, () => item).join(', ')}]`
}).join('\n')
const bomb = deflateSync(new Uint8Array(3e7))

describe('hostile links are rejected with a reason', () => {
  test.each<[string, string, string]>([
    ['no link', 'backing-store', 'not-a-link'],
    ['empty', '', 'not-a-link'],
    ['unknown codec', '9.AAAA', 'unknown-codec'],
    ['name of an inherited thing', '0.AAAA', 'unknown-codec'],
    ['too long', `1.${'A'.repeat(70_000)}`, 'too-long'],
    ['too long a number', '1'.repeat(70_000), 'too-long'],
    ['foreign characters, 1', '1.<script>', 'damaged'],
    ['foreign characters, 2', '2.<script>', 'damaged'],
    ['nothing, 1', '1.', 'damaged'],
    ['nothing, 2', '2.', 'damaged'],
    ['only a check', checked(new Uint8Array()), 'damaged'],
    ['cut off', valid.slice(0, -4), 'damaged'],
    ['continued', `${valid}AAAA`, 'damaged'],
    ['inflates to 30 MB, 1', `1.${toBase64url(bomb)}`, 'damaged'],
    ['inflates to 30 MB, 2', checked(bomb), 'damaged'],
    ['no JSON, 1', first('{'), 'damaged'],
    ['no JSON, 2', second('{'), 'damaged'],
    ['brackets in brackets', second('['.repeat(100_000)), 'damaged'],
    ['two lists', second('],['), 'damaged'],
    ['a list, 1', first('[]'), 'invalid'],
    ['an empty list, 2', second(''), 'invalid'],
    ['too many parts', second('{},36,0,0,0,0,0'), 'invalid'],
    ['no chart', second('{}'), 'invalid'],
    ['negative chart', second('{},-1'), 'invalid'],
    ['huge chart', second('{},1e300'), 'invalid'],
    ['unknown key', first('{"c":"0.36","x":1}'), 'invalid'],
    ['values are text, 1', first('{"c":"0.36","v":"x"}'), 'invalid'],
    ['values are text, 2', second('"x",36'), 'invalid'],
    ['wrong type, 1', first('{"c":"0.36","r":{"name":1}}'), 'invalid'],
    ['wrong type, 2', second('{},36,{"name":1}'), 'invalid'],
    ['unknown platform', second('{},36,0,{"platform":"mars"}'), 'invalid'],
    [
      'a file to install from',
      second('{},36,0,{"previous":{"chart":"0.35","values":{},"file":"kind: HelmRelease"}}'),
      'invalid',
    ],
    ['mute with a strange id', second('{},36,0,0,{"A B":""}'), 'invalid'],
    ['place that is no id', second('{},36,0,0,0,{"step":"<b>"}'), 'invalid'],
    ['place with more', second('{},36,0,0,0,{"step":"a","x":1}'), 'invalid'],
    ['too deep, 1', first(`{"c":"0.36","v":${deep}}`), 'invalid'],
    ['too deep, 2', second(`${deep},36`), 'invalid'],
    ['too many values', second(`{"a":[${'0,'.repeat(30_000)}0]},36`), 'invalid'],
    ['infinite number', second('{"a":1e999},36'), 'invalid'],
    ['prototype key, 1', first('{"c":"0.36","v":{"__proto__":{"polluted":1}}}'), 'invalid'],
    ['prototype key, 2', second('{"a":{"__proto__":{"polluted":1}}},36'), 'invalid'],
    ['prototype as release', second('{},36,{"__proto__":{"polluted":1}}'), 'invalid'],
    ['prototype as mute', second('{},36,0,0,{"__proto__":"polluted"}'), 'invalid'],
    ['notes in codec 2', second('{},36,0,0,0,0,{"note":"a"}'), 'invalid'],
    ['a long note', withNotes(`{"note":"${'x'.repeat(501)}"}`), 'invalid'],
    ['a note that is not text', withNotes('{"note":{"a":1}}'), 'invalid'],
    ['more notes', withNotes('{"note":"a","html":"b"}'), 'invalid'],
    ['a long file', withNotes(`{"file":"#${'x'.repeat(140_000)}"}`), 'invalid'],
    ['a file that is a list', withNotes('{"file":"- a"}'), 'invalid'],
    ['an unreadable file', withNotes('{"file":"a: ["}'), 'invalid'],
    ['a prototype key in the file', withNotes('{"file":"__proto__: {polluted: 1}"}'), 'invalid'],
    ['a deep file', withNotes(`{"file":"a: ${'['.repeat(60)}${']'.repeat(60)}"}`), 'invalid'],
    ['a file that expands', withNotes(JSON.stringify({ file: laughs })), 'invalid'],
    ['prototype at the top', first('{"c":"0.36","__proto__":{"polluted":1}}'), 'invalid'],
  ])('%s', (_, fragment, problem) => {
    const decoded = open(fragment)
    expect(decoded).toMatchObject({
      ok: false,
      problem,
      message: expect.stringMatching(/^[A-Z].*\.$/) as unknown,
    })
    expect(decoded.ok ? '' : decoded.message).not.toMatch(/polluted|<b>|mars|A B/)
  })

  test('the invalid part is named', () =>
    expect(open(second('{},36,0,{"platform":"mars"}'))).toMatchObject({
      message: expect.stringContaining('host cluster (platform)') as unknown,
    }))

  test('prototypes are not polluted', () =>
    expect(({} as Record<string, unknown>)['polluted']).toBeUndefined())
})

/** Whether decoding returns a result, with a message if it is rejected. */
function isAnswered(fragment: string): boolean {
  const decoded = open(fragment)
  return decoded.ok ? decoded.warnings.length <= 2 : /^[A-Z].{10,300}\.$/.test(decoded.message)
}
const codec = fc.constantFrom('1', '2', '3', '4', '')
const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_'
const digit = fc.constantFrom(...alphabet.split(''))

describe('any input returns a result and never throws', { timeout: 60_000 }, () => {
  test.each<[string, fc.Arbitrary<string>]>([
    ['any text', fc.string({ unit: 'binary', maxLength: 200 })],
    ['any payload', fc.tuple(codec, fc.string()).map(([version, text]) => `${version}.${text}`)],
    [
      'any digits',
      fc.tuple(codec, fc.string({ unit: digit })).map(([version, text]) => `${version}.${text}`),
    ],
    ['any bytes, 1', fc.uint8Array().map((bytes) => `1.${toBase64url(bytes)}`)],
    ['any bytes with the right check', fc.uint8Array({ minLength: 1 }).map(checked)],
    ['any packed text, 1', fc.string().map(first)],
    ['any packed text, 2', fc.string().map(second)],
    ['any JSON, 1', fc.json().map((text) => first(`{"c":"0.36","v":${text}}`))],
    ['any JSON, 2', fc.array(fc.json(), { maxLength: 8 }).map((parts) => second(parts.join(',')))],
    ['any notes', fc.json().map(withNotes)],
    ['any file', fc.string().map((file) => withNotes(JSON.stringify({ file })))],
    [
      'any JSON in the place of each part',
      fc
        .tuple(fc.nat(4), fc.json())
        .map(([index, text]) => second(['{}', '36', '0', '0', '0', '0'].with(index + 1, text).join(','))),
    ],
  ])('%s', async (_, fragments) => {
    await fc.assert(
      fc.property(fragments, (fragment) => {
        expect(isAnswered(fragment)).toBe(true)
      }),
      runs(1500),
    )
  })
})

/** Any valid codec 2 link. */
const anyLink = anySecretTree.map(
  (overrides) => encodeLink({ ...defaultConfig, overrides }, defaultConfig).fragment,
)

describe('a damaged link', { timeout: 60_000 }, () => {
  test('with one changed character is rejected', async () => {
    await fc.assert(
      fc.property(anyLink, fc.nat(), digit, (fragment, where, other) => {
        const at = 2 + (where % (fragment.length - 2))
        const changed = fragment.slice(0, at) + other + fragment.slice(at + 1)
        // Some bits of the last character are unused.
        const mayOpen = changed === fragment || at === fragment.length - 1
        expect(mayOpen ? isAnswered(changed) : !open(changed).ok).toBe(true)
      }),
      runs(3000),
    )
  })

  test('truncated anywhere is rejected', async () => {
    await fc.assert(
      fc.property(anyLink, fc.nat(), (fragment, where) => {
        const cut = fragment.slice(0, 2 + (where % (fragment.length - 2)))
        expect(open(cut).ok).toBe(false)
      }),
      runs(2000),
    )
  })

  test('recompressed after a flipped bit returns a result', async () => {
    const packed = deflateSync(strToU8('{"sync":{"toHost":{"pods":{"enabled":true}}}},36'), { dictionary })
    await fc.assert(
      fc.property(fc.nat(packed.length * 8 - 1), fc.nat(packed.length * 8 - 1), (count, two) => {
        const flipped = packed.slice()
        for (const bit of [count, two]) flipped[bit >> 3] = (flipped[bit >> 3] ?? 0) ^ (1 << (bit & 7))
        expect([checked(flipped), `1.${toBase64url(flipped)}`].map(isAnswered)).toEqual([true, true])
      }),
      runs(3000),
    )
  })
})
