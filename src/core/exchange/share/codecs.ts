import { deflateSync, strFromU8, strToU8 } from 'fflate'
import type { Config } from '../../config.ts'
import { type Json, isObject, type JsonObject, type Path, parseJson } from '../../text/json.ts'
import { crc24, fromBase64url, inflate, toBase64url } from './bytes.ts'
import pieces from './dictionary-2.json'
import wizardTexts from './passages-5.json'
import { type PassageCoder, passageCoder } from './passages.ts'

/** Limits of a link: characters of the fragment, and bytes after decompression. */
export const linkLimits = { fragment: 65_536, inflated: 1_048_576 } as const

/** Raw deflate of the JSON, in base64url. Used by the first links; no longer written. */
const codec1: LinkCodec = {
  version: '1',
  write: (sparse) => toBase64url(deflateSync(strToU8(JSON.stringify(sparse)), { level: 9 })),
  read: (payload) => {
    const bytes = fromBase64url(payload)
    const inflated = bytes && inflate(bytes, linkLimits.inflated)
    return inflated ? parseJson(strFromU8(inflated)) : undefined
  },
}

const dictionary = strToU8(pieces.join(''))
const checkBytes = 3

/** The parts in order, as JSON; empty parts are omitted at the end and 0 elsewhere. */
function toParts({ c, r, k, v, m, p, n, x, s }: SparseConfig): readonly Json[] {
  const minor = /^0\.([1-9]\d*)$/.exec(c)?.[1]
  const parts = [
    v ?? {},
    minor === undefined ? c : Number(minor),
    r ?? 0,
    k ?? 0,
    m ?? 0,
    p ?? 0,
    n ?? 0,
    x ?? 0,
    s ?? 0,
  ]
  return parts.slice(0, parts.findLastIndex((part) => part !== 0) + 1)
}

/** The reverse, for input of any shape: anything but a list of parts is returned as it is and fails the schema check. */
function fromParts(parts: Json | undefined, most: number): Json | undefined {
  if (!Array.isArray(parts) || parts.length > most) return parts
  const [v, chart, ...others] = parts as readonly Json[]
  const c = typeof chart === 'number' ? `0.${chart}` : (chart ?? null)
  const named = others.flatMap((part, index) => (part === 0 ? [] : [['rkmpnxs'[index] ?? '', part] as const]))
  return {
    c,
    ...(isObject(v) && Object.keys(v).length === 0 ? {} : { v: v ?? null }),
    ...Object.fromEntries(named),
  }
}

const noPassages: PassageCoder = { shorten: (json) => json, expand: (text) => text }

/**
 * 3 bytes of CRC-24 over the following data: the list `[values, chart, release, cluster, mutes, place]` as JSON without its brackets,
 * compressed with raw deflate and the frozen dictionary. A chart `0.n` is the number n. The values come first, because the dictionary
 * contains their usual start. `most`: the number of parts.
 */
const codecOfParts = (version: string, most: number, passages = () => noPassages): LinkCodec => ({
  version,
  write: (sparse) => {
    const text = passages().shorten(JSON.stringify(toParts(sparse)).slice(1, -1))
    const packed = deflateSync(strToU8(text), { level: 9, dictionary })
    const check = crc24(packed)
    const bytes = new Uint8Array(checkBytes + packed.length)
    bytes.set([check >> 16, (check >> 8) & 255, check & 255])
    bytes.set(packed, checkBytes)
    return toBase64url(bytes)
  },
  read: (payload) => {
    const bytes = fromBase64url(payload)
    if (!bytes || bytes.length <= checkBytes) return undefined
    const [a = 0, b = 0, c = 0] = bytes
    const packed = bytes.subarray(checkBytes)
    if (crc24(packed) !== ((a << 16) | (b << 8) | c)) return undefined
    const inflated = inflate(packed, linkLimits.inflated, dictionary)
    const text = inflated && passages().expand(strFromU8(inflated), linkLimits.inflated)
    return text === null ? undefined : fromParts(parseJson(`[${text}]`), most)
  },
})

const codec2 = codecOfParts('2', 6)
/** Adds the notes of the sender as the last part. Only for links that have some, so that older versions can open all others. */
const codec3 = codecOfParts('3', 7)
/** Adds what an address lacks. Older versions reject such an address, and so cannot show it as complete. */
const codec4 = codecOfParts('4', 8)
let passages5: PassageCoder | undefined
/**
 * Adds which values are not secrets, and refers to a frozen copy of what the answers of 1.3.0 write. If an answer changes, its new lines
 * only make the link longer.
 */
const codec5 = codecOfParts('5', 9, () => (passages5 ??= passageCoder(wizardTexts.join(''))))

/** All codecs ever used for links. Never remove one. */
export const linkCodecs: readonly LinkCodec[] = [codec5, codec4, codec3, codec2, codec1]

/** Chats cut or fold longer links. */
const chatLength = 600

/** The fragment of a new link. It has the oldest codec that can hold it, which older versions can open too, unless that is too long. */
export function writeFragment(sparse: SparseConfig): string {
  const write = (codec: LinkCodec): string => `${codec.version}.${codec.write(sparse)}`
  const { n, x, s } = sparse
  if (s || n?.['file']) return write(codec5)
  const compatible = write(x ? codec4 : n ? codec3 : codec2)
  if (compatible.length <= chatLength) return compatible
  const short = write(codec5)
  return short.length < compatible.length / 2 ? short : compatible
}

/** The place in the wizard that a link opens: IDs of a step and an output tab. */
export interface LinkPlace {
  readonly step?: string
  readonly tab?: string
}

/** The content of a link: the chart, and all differences from a new visitor's configuration. Codecs encode and decode this. */
export interface SparseConfig {
  readonly c: string
  readonly r?: JsonObject
  readonly k?: JsonObject
  readonly v?: JsonObject
  readonly m?: JsonObject
  readonly p?: JsonObject
  /** The notes of the sender: `note`, and the values `file` with its comments, which replaces `v`. */
  readonly n?: JsonObject
  /** What an address lacks: `settings` and other `parts`. */
  readonly x?: JsonObject
  /** The paths of the values that the sender marked as "Not a secret". */
  readonly s?: readonly Path[]
}

/** An encoding of link contents. After links with it exist, decoding must never change; an improved encoding gets the next number. */
export interface LinkCodec {
  readonly version: string
  write(sparse: SparseConfig): string
  /** The decoded payload, of any shape; undefined if it is damaged. Never throws. */
  read(payload: string): Json | undefined
}

/** The configuration that fills in what a link omits. */
export type Base = Pick<Config, 'release' | 'cluster'>
