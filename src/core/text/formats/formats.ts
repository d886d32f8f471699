import { t } from '../../../i18n/index.ts'
import { parseDuration } from './duration.ts'
import {
  parsePort,
  parseLabelKey,
  parseLabelValue,
  parseDns1035Label,
  parseDnsLabel,
  parseDnsSubdomain,
} from './names.ts'
import {
  createParseSuccess,
  createParseFailure,
  type Parsed,
  parseNatural,
  parsePositive,
} from './numbers.ts'
import { parseIntOrPercent, parseQuantity } from './quantity.ts'

// Lists the parsers for text fields by format name, and implements those for container images. Each returns
// the parsed value or a sentence for the user. The grammar of image names is that of Docker's registry (the
// project `distribution`, reference/regexp.go).

/** Each parser receives the text as typed. */
export const parsersByFormat = {
  'dns-1035-label': parseDns1035Label,
  'dns-label': parseDnsLabel,
  'dns-subdomain': parseDnsSubdomain,
  'go-duration': parseDuration,
  'image-registry': parseRegistryWithPath,
  'image-repository': parseImageRepository,
  'image-tag': parseImageTag,
  'int-or-percent': parseIntOrPercent,
  'label-key': parseLabelKey,
  'label-value': parseLabelValue,
  natural: parseNatural,
  port: parsePort,
  positive: parsePositive,
  // The wrapper hides the second parameter of `parseQuantity`, which has its options.
  quantity: (text: string) => parseQuantity(text),
  'registry-host': parseRegistryHost,
} satisfies Readonly<Record<string, (text: string) => Parsed<unknown>>>

export type FormatName = keyof typeof parsersByFormat

const maxImageNameLength = 255
const maxTagLength = 128

/**
 * Splits `example.com:5000` or `[::1]:5000` at its port, if it has one. A colon inside the brackets does not
 * count.
 */
const hostAndPortPattern = /^(?<host>.*?)(?::(?<port>[^:\]]*))?$/
/** Matches an IPv6 address in brackets, or a name such as `registry.example.com`. */
const hostPattern = /^(?:\[[0-9A-Fa-f:]+\]|[A-Za-z0-9-]+(?:\.[A-Za-z0-9-]+)*)$/
/** Matches what only a host can contain: a dot, a colon, a capital letter, or the `[` of an IPv6 address. */
const hostOnlyCharacterPattern = /[.:A-Z[]/
/** Matches a part of an image name between slashes, such as `loft-sh` or `my_app.v2`. */
const pathPartPattern = /^[a-z0-9]+(?:(?:\.|__?|-+)[a-z0-9]+)*$/
/** Matches `v1@sha256:` with 64 hexadecimal digits. */
const tagWithDigestPattern = /^\w[\w.-]{0,127}@sha256:[\da-f]{64}$/

/** Parses a registry host with an optional port: `registry.example.com:5000`. */
function parseRegistryHost(text: string): Parsed<string> {
  if (text === '') return createParseFailure(t`Enter a registry, such as registry.example.com.`)
  if (text.includes('://')) return createParseFailure(t`Omit the scheme: a registry is only a host.`)
  const { host = text, port } = hostAndPortPattern.exec(text)?.groups ?? {}
  if (port !== undefined) {
    const parsedPort = parsePort(port)
    if (!parsedPort.ok)
      return createParseFailure(t`The part after the colon must be a port. ${parsedPort.reason}`)
  }
  if (!hostPattern.test(host)) {
    return createParseFailure(t`A host can contain only letters, digits and hyphens between dots.`)
  }
  const hasOuterHyphen = host.split('.').some((part) => part.startsWith('-') || part.endsWith('-'))
  if (hasOuterHyphen)
    return createParseFailure(t`Each part of a host must start and end with a letter or digit.`)
  return createParseSuccess(text)
}

/**
 * Parses an image name without tag, with or without a registry: `loft-sh/vcluster-pro`,
 * `ghcr.io/loft-sh/vcluster-pro`.
 */
function parseImageRepository(text: string): Parsed<string> {
  if (text === '') return createParseFailure(t`Enter an image, such as loft-sh/vcluster-pro.`)
  if (text.length > maxImageNameLength) {
    return createParseFailure(t`An image name can have at most 255 characters; this one has ${text.length}.`)
  }
  if (text.includes('://')) return createParseFailure(t`Omit the scheme.`)
  if (text.includes('@')) return createParseFailure(t`Enter the image without digest.`)
  const slashIndex = text.indexOf('/')
  const textBeforeSlash = slashIndex < 0 ? '' : text.slice(0, slashIndex)
  const startsWithHost = textBeforeSlash === 'localhost' || hostOnlyCharacterPattern.test(textBeforeSlash)
  return startsWithHost ? parseHostAndPath(text) : parseImagePath(text)
}

/** Parses a text that has a slash, with a registry host before the first one. */
function parseHostAndPath(text: string): Parsed<string> {
  const slashIndex = text.indexOf('/')
  const parsedHost = parseRegistryHost(text.slice(0, slashIndex))
  if (!parsedHost.ok) return parsedHost
  const parsedPath = parseImagePath(text.slice(slashIndex + 1))
  return parsedPath.ok ? createParseSuccess(text) : parsedPath
}

/** Parses the parts of an image name after the registry. */
function parseImagePath(text: string): Parsed<string> {
  if (text.includes(':'))
    return createParseFailure(t`Enter the image without tag; the tag has its own field.`)
  if (/[A-Z]/.test(text)) return createParseFailure(t`An image name cannot contain capital letters.`)
  const parts = text.split('/')
  if (parts.includes(''))
    return createParseFailure(t`An image name cannot have an empty part between slashes.`)
  if (!parts.every((part) => pathPartPattern.test(part))) {
    return createParseFailure(
      t`Each part of an image name can contain lowercase letters and digits, separated by single dots, underscores or hyphens.`,
    )
  }
  return createParseSuccess(text)
}

/**
 * Parses the prefix of an image name: a registry host and, for mirrors and projects, a path,
 * `registry.example.com/mirror`. The charts append a slash, so it must not end with one.
 */
function parseRegistryWithPath(text: string): Parsed<string> {
  // A text that ends in two slashes, such as `https://`, has another mistake, which the later checks report.
  const endsWithSingleSlash = text.endsWith('/') && !text.endsWith('//')
  if (endsWithSingleSlash) return createParseFailure(t`Remove the slash at the end.`)
  // In a text with a scheme, the slashes do not mean that there is a path. `parseRegistryHost` reports the
  // scheme.
  const hasPath = text.includes('/') && !text.includes('://')
  return hasPath ? parseHostAndPath(text) : parseRegistryHost(text)
}

function parseImageTag(text: string): Parsed<string> {
  if (hasDigest(text)) return createParseSuccess(text)
  if (text === '') return createParseFailure(t`Enter a tag, such as 1.2.3.`)
  if (text.length > maxTagLength) {
    return createParseFailure(t`A tag can have at most 128 characters; this one has ${text.length}.`)
  }
  if (/[:@/]/.test(text)) return createParseFailure(t`Enter only the tag, without the name of the image.`)
  if (!/^[A-Za-z0-9_.-]*$/.test(text)) {
    return createParseFailure(t`A tag can contain only letters, digits, underscores, dots and hyphens.`)
  }
  if (/^[.-]/.test(text)) return createParseFailure(t`A tag must start with a letter, digit or underscore.`)
  return createParseSuccess(text)
}

/** Checks whether a tag is pinned, as in `v1@sha256:…`. The registry is then asked only for the digest. */
export function hasDigest(tag: string): boolean {
  return tagWithDigestPattern.test(tag)
}
