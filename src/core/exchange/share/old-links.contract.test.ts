import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { defaultConfig } from '../../config.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { linkCodecs } from './codecs.ts'
import pieces from './dictionary-2.json'
import { decodeLink } from './index.ts'
import passages from './passages-5.json'
import hostTagPassages from './passages-6.json'
import highlyAvailablePassages from './passages-7.json'

interface Line {
  readonly id: string
  readonly fragment: string
  readonly meaning: { readonly chart: string; readonly values: JsonObject } & Readonly<Record<string, Json>>
}

const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex')
const linesOf = (codec: string): readonly string[] =>
  readFileSync(join(import.meta.dirname, `links/codec-${codec}.jsonl`), 'utf8')
    .trimEnd()
    .split('\n')

/**
 * The links recorded when a codec was released. Lines may be added at the end; existing lines and their
 * meaning never change.
 */
const frozen = [
  { codec: '8', lines: 19, hash: '99a9077f474e21a3b40c5ccaac39421130d7ef83953df2a8662a84dc33628157' },
  { codec: '7', lines: 20, hash: '0aceffbc0ccb005362f8fe125c4a51ffb3eebda8a7fcb13968af6c9589fe844c' },
  { codec: '6', lines: 20, hash: '86b71c1cb6050dbeba9e42c73e5fb0a5bbbf589fd091fc1d59816edbbdace385' },
  { codec: '5', lines: 18, hash: 'dccbfef9f41a02db8ca85eeab825747edb1350dfe2514dfeb2fe9dff0264da0f' },
  { codec: '4', lines: 17, hash: 'fc4b45783ce1c6b0bd791a1ae1a278ec6fa884f4e7c31600939d00a160844a14' },
  { codec: '3', lines: 34, hash: '79d7ccd43fdfb823ad80fd5b6f48c27d9eb0dd8c9edf625dfb4b8dab889d85f2' },
  { codec: '2', lines: 215, hash: '846fa70e232d05e31b4f34a7779cc03388b5c3361a90b3ab55e7079004f71687' },
  { codec: '1', lines: 215, hash: '5f5cc885fc4fcfbfe8a934a0b9265db913616e393458e723a663d2df6a4fdbfa' },
]

test('the dictionary of codec 2 never changes', () =>
  expect(sha256(pieces.join(''))).toBe('017581c461cae9c0768563c4107c80f2dc7b3d23399315dc4328a85a2058adff'))

test('the passages of codec 5 never change', () =>
  expect(sha256(passages.join(''))).toBe('311f29fbdb70b49dba9c4cdf70e5310222b642d4a364b0d69f6d4c4c50daf5b4'))

test('the passages of codec 6 never change', () =>
  expect(sha256(hostTagPassages.join(''))).toBe(
    '972ba3553aebb0c5f8a964627116ed6c6bc738a0c8ae4ecbdfd64482e0a0f35c',
  ))

test('the passages of codec 7 never change', () =>
  expect(sha256(highlyAvailablePassages.join(''))).toBe(
    'eab69175a29c089bd08c38a22c4884680237f4d03cda567026f53c4fc112e2e2',
  ))

test('every codec has recorded links', () =>
  expect(linkCodecs.map(({ version }) => version)).toEqual(frozen.map(({ codec }) => codec)))

describe.each(frozen)('links of codec $codec', ({ codec, lines, hash }) => {
  const texts = linesOf(codec)
  const links = texts.map((text) => JSON.parse(text) as Line)

  test('are unchanged', () => expect(sha256(texts.slice(0, lines).join('\n'))).toBe(hash))

  test.each([
    { damage: 'a full stop', apply: (link: string) => `${link}.` },
    { damage: 'a bracket and an encoded quote', apply: (link: string) => `${link})%E2%80%9D%` },
    { damage: 'wrapping', apply: (link: string) => link.replace(/(.{4})(.{4})/, '$1%20$2\r\n ') },
    { damage: 'an encoded dot', apply: (link: string) => link.replace('.', '%2e') },
  ])('survive $damage, unless they are cut off', ({ apply }) => {
    const fragment = links[0]?.fragment ?? ''
    expect(decodeLink(apply(fragment), defaultConfig)).toEqual(decodeLink(fragment, defaultConfig))
    expect(decodeLink(apply(fragment.slice(0, -6)), defaultConfig)).toMatchObject({ problem: 'damaged' })
  })

  test('cover at least 17 chart versions', () =>
    expect(new Set(links.map(({ meaning }) => meaning.chart)).size).toBeGreaterThanOrEqual(17))

  // The meaning includes the whole release and host cluster: new defaults for new visitors must not affect
  // old links.
  test('keep their meaning', () => {
    const charts = [...new Set(links.map(({ meaning }) => meaning.chart))]
    const wrong = links.filter(({ fragment, meaning }) => {
      const decoded = decodeLink(fragment, defaultConfig, charts)
      if (!decoded.ok) return true
      const { chart, version, release, cluster, overrides: values, mutes, notSecret } = decoded.config
      const { place, senderNote, omittedContent } = decoded
      const notes = 'file' in meaning ? { note: senderNote, file: decoded.config.text } : {}
      const opened = {
        chart,
        version: version ?? undefined,
        release,
        cluster,
        values,
        mutes,
        notSecret,
        place,
        missing: omittedContent,
        heldBack: decoded.heldBackParts,
        ...notes,
      }
      return sorted(opened) !== sorted(meaning)
    })
    expect(wrong.map(({ id }) => id)).toEqual([])
  })
})

/** JSON with sorted keys. */
const sorted = (value: unknown): string =>
  JSON.stringify(value, (_, part: unknown) =>
    typeof part === 'object' && part !== null && !Array.isArray(part)
      ? Object.fromEntries(Object.entries(part).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : part,
  )
