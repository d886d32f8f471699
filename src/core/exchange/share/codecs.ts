import { deflateSync, strFromU8, strToU8 } from 'fflate'
import type { Config } from '../../config.ts'
import { type Json, isObject, type JsonObject, type Path, parseJson } from '../../text/json.ts'
import { crc24, fromBase64url, inflate, toBase64url } from './bytes.ts'
import dictionaryLines from './dictionary-2.json'
import knownTextLines from './passages-5.json'
import hostTagLines from './passages-6.json'
import highlyAvailableLines from './passages-7.json'
import { type KnownTextShortener, createKnownTextShortener } from './passages.ts'

// Encodes the content of a shared link as the URL fragment `VERSION.PAYLOAD`, and decodes it. VERSION is the
// number of a codec. Every codec must stay, so that old links still open.

/**
 * The chart version, and everything that differs from the default configuration. The keys are part of the
 * link format, and have one letter to keep links short.
 */
export interface LinkContent {
  /** The chart version. */
  readonly c: string
  /** The exact patch release, if one was stated. */
  readonly e?: string
  /** The release. */
  readonly r?: JsonObject
  /** The host cluster. */
  readonly k?: JsonObject
  /** The values. */
  readonly v?: JsonObject
  /** The accepted findings, with their reasons. */
  readonly m?: JsonObject
  /** The step and tab of the wizard that the link opens. */
  readonly p?: JsonObject
  /**
   * The texts of the sender: a message (`note`), and the values `file` with its comments, which replaces `v`.
   */
  readonly n?: JsonObject
  /** What the link lacks. The URL in the address bar omits free text, because free text could be a secret. */
  readonly x?: JsonObject
  /** The paths of the values that the sender marked as "Not a secret". */
  readonly s?: readonly Path[]
  /** What the sender has held back, beside the values that have a placeholder. */
  readonly h?: readonly string[]
}

/** The place in the wizard that a link opens: IDs of a step and an output tab. */
export interface LinkPlace {
  readonly step?: string
  readonly tab?: string
}

/** The configuration that fills in what a link omits. */
export type LinkBase = Pick<Config, 'release' | 'cluster'>

/**
 * An encoding of link contents. After links with it exist, decoding must never change; an improved encoding
 * gets the next number.
 */
export interface LinkCodec {
  readonly version: string
  write(content: LinkContent): string
  /** Returns the decoded payload, of any shape; undefined if it is damaged. Never throws. */
  read(payload: string): Json | undefined
}

interface ListCodecOptions {
  readonly version: string
  /** The last of `optionalKeys` that the codec knows. The codec rejects a link that has later fields. */
  readonly lastKey: OptionalKey
  readonly getTextShortener?: () => KnownTextShortener
}

/** Limits of a link: characters of the fragment, and bytes after decompression. */
export const linkLimits = { fragment: 65_536, inflated: 1_048_576 } as const

/** Chats cut or fold longer links. */
const maxChatLinkLength = 600

/** Since codec 2, a link stores a list: the values, the chart, and then these fields in this order. */
const optionalKeys = ['r', 'k', 'm', 'p', 'n', 'x', 's', 'h', 'e'] as const
type OptionalKey = (typeof optionalKeys)[number]
/** Stands in the list for a field that is not set. */
const unsetField = 0

/** Matches a chart version such as `0.36`, which the list stores as the number 36. */
const chartMinorPattern = /^0\.(?<minor>[1-9]\d*)$/

/** Text that is typical of links. Deflate refers to it instead of repeating it, so it must never change. */
const dictionary = strToU8(dictionaryLines.join(''))
const checksumByteCount = 3

const noShortening: KnownTextShortener = { shorten: (json) => json, expand: (text) => text }

/** Raw deflate of the JSON, in base64url. Used by the first links; no longer written. */
const codec1: LinkCodec = {
  version: '1',
  write: (content) => toBase64url(deflateSync(strToU8(JSON.stringify(content)), { level: 9 })),
  read: (payload) => {
    const bytes = fromBase64url(payload)
    if (!bytes) return undefined
    const inflatedBytes = inflate(bytes, linkLimits.inflated)
    return inflatedBytes ? parseJson(strFromU8(inflatedBytes)) : undefined
  },
}
/** Holds the values, chart, release, host cluster, accepted findings, and the step and tab to open. */
const codec2 = createListCodec({ version: '2', lastKey: 'p' })
/** Adds the texts of the sender. */
const codec3 = createListCodec({ version: '3', lastKey: 'n' })
/**
 * Adds the record of what was left out of the link. An older wizard rejects such a link, and so cannot show
 * it as complete.
 */
const codec4 = createListCodec({ version: '4', lastKey: 'x' })
/** Adds which values are not secrets, and shortens known texts: long texts that the wizard itself writes. */
const codec5 = createListCodec({
  version: '5',
  lastKey: 's',
  getTextShortener: shortenLazily(knownTextLines),
})
/** Also knows the lines with which the backup job tags its backups in S3. */
const codec6 = createListCodec({
  version: '6',
  lastKey: 's',
  getTextShortener: shortenLazily([...knownTextLines, ...hostTagLines]),
})
const getShortenerOfCodec7 = shortenLazily([...knownTextLines, ...hostTagLines, ...highlyAvailableLines])
/** Adds what is held back, and knows Highly available with its sysctls and its selectors for any release. */
const codec7 = createListCodec({ version: '7', lastKey: 'h', getTextShortener: getShortenerOfCodec7 })
/** Adds the stated patch release. */
const codec8 = createListCodec({ version: '8', lastKey: 'e', getTextShortener: getShortenerOfCodec7 })

/** All codecs ever used for links. Never remove one. */
export const linkCodecs: readonly LinkCodec[] = [
  codec8,
  codec7,
  codec6,
  codec5,
  codec4,
  codec3,
  codec2,
  codec1,
]

/**
 * Returns the fragment of a new link. It uses the oldest suitable codec, so that an older wizard can open the
 * link too, unless that makes it too long.
 */
export function writeFragment(content: LinkContent): string {
  const encode = (codec: LinkCodec): string => `${codec.version}.${codec.write(content)}`
  const oldestCodec = chooseOldestCodec(content)
  const compatibleFragment = encode(oldestCodec)
  const knowsAllTexts = oldestCodec === codec7 || oldestCodec === codec8
  if (knowsAllTexts || compatibleFragment.length <= maxChatLinkLength) return compatibleFragment
  const [fragment5, fragment7] = [encode(codec5), encode(codec7)]
  const shortFragment = fragment7.length < fragment5.length ? fragment7 : fragment5
  if (oldestCodec === codec5) return shortFragment
  // An older wizard cannot open these codecs, so they are used only if they halve the length.
  return shortFragment.length < compatibleFragment.length / 2 ? shortFragment : compatibleFragment
}

function chooseOldestCodec(content: LinkContent): LinkCodec {
  const { n: senderTexts, x: omittedContent, s: notSecretPaths, h: heldBackParts, e: version } = content
  if (version) return codec8
  if (heldBackParts) return codec7
  // A whole values file always gets the codec that can shorten the known texts in the file.
  const hasValuesFile = Boolean(senderTexts?.['file'])
  if (notSecretPaths || hasValuesFile) return codec5
  if (omittedContent) return codec4
  return senderTexts ? codec3 : codec2
}

/**
 * Returns a getter for the shortener that replaces known texts with references to `frozenLines`, a copy of
 * what the wizard wrote when the codec was added. A line that has changed since is stored in full, so the
 * link is longer but still correct.
 */
function shortenLazily(frozenLines: readonly string[]): () => KnownTextShortener {
  let shortener: KnownTextShortener | undefined
  return () => (shortener ??= createKnownTextShortener(frozenLines.join('')))
}

/**
 * Creates a codec that stores the content as a JSON list without its brackets. The list is compressed with
 * raw deflate and the frozen dictionary, and a checksum precedes it.
 */
function createListCodec({
  version,
  lastKey,
  getTextShortener = () => noShortening,
}: ListCodecOptions): LinkCodec {
  const knownKeys = optionalKeys.slice(0, optionalKeys.indexOf(lastKey) + 1)
  return {
    version,
    write: (content) => {
      const jsonWithoutBrackets = JSON.stringify(convertContentToList(content)).slice(1, -1)
      const text = getTextShortener().shorten(jsonWithoutBrackets)
      const compressedBytes = deflateSync(strToU8(text), { level: 9, dictionary })
      return toBase64url(prependChecksum(compressedBytes))
    },
    read: (payload) => {
      const compressedBytes = readVerifiedBytes(payload)
      if (!compressedBytes) return undefined
      const inflatedBytes = inflate(compressedBytes, linkLimits.inflated, dictionary)
      if (!inflatedBytes) return undefined
      const jsonWithoutBrackets = getTextShortener().expand(strFromU8(inflatedBytes), linkLimits.inflated)
      if (jsonWithoutBrackets === null) return undefined
      return convertListToContent(parseJson(`[${jsonWithoutBrackets}]`), knownKeys)
    },
  }
}

/**
 * For example, `{ c: '0.36', k: { zones: 3 } }` becomes `[{}, 36, 0, { zones: 3 }]`. Unset fields at the end
 * are omitted. The values come first, because the dictionary contains their usual start.
 */
function convertContentToList(content: LinkContent): readonly Json[] {
  const { v: values, c: chart } = content
  const chartMinor = chartMinorPattern.exec(chart)?.groups?.['minor']
  const storedChart = chartMinor === undefined ? chart : Number(chartMinor)
  const optionalFields = optionalKeys.map((key) => content[key] ?? unsetField)
  while (optionalFields.at(-1) === unsetField) optionalFields.pop()
  return [values ?? {}, storedChart, ...optionalFields]
}

/**
 * Reverses `convertContentToList`. Input that is no list, or too long, is returned as it is, and fails the
 * schema check later.
 */
function convertListToContent(list: Json | undefined, knownKeys: readonly OptionalKey[]): Json | undefined {
  if (!Array.isArray(list)) return list
  const [values = null, storedChart = null, ...optionalFields] = list as readonly Json[]
  if (optionalFields.length > knownKeys.length) return list

  const chart = typeof storedChart === 'number' ? `0.${storedChart}` : storedChart
  const content: Record<string, Json> = { c: chart }
  const areValuesEmpty = isObject(values) && Object.keys(values).length === 0
  if (!areValuesEmpty) content['v'] = values
  for (const [index, key] of knownKeys.entries()) {
    const field = optionalFields[index]
    if (field !== undefined && field !== unsetField) content[key] = field
  }
  return content
}

/** Puts the CRC-24 of the data before it, with the highest byte first. */
function prependChecksum(data: Uint8Array): Uint8Array {
  const checksum = crc24(data)
  const bytes = new Uint8Array(checksumByteCount + data.length)
  bytes.set([checksum >> 16, (checksum >> 8) & 255, checksum & 255])
  bytes.set(data, checksumByteCount)
  return bytes
}

/** Decodes a payload and returns the data after its checksum; null if the payload is damaged. */
function readVerifiedBytes(payload: string): Uint8Array | null {
  const bytes = fromBase64url(payload)
  if (!bytes || bytes.length <= checksumByteCount) return null
  const [highByte = 0, middleByte = 0, lowByte = 0] = bytes
  const checksum = (highByte << 16) | (middleByte << 8) | lowByte
  const data = bytes.subarray(checksumByteCount)
  return crc24(data) === checksum ? data : null
}
