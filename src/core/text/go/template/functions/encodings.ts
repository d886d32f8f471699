import { sha1 } from '@noble/hashes/legacy.js'
import { sha256, sha512 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import type { Json, JsonObject } from '../../../json.ts'
import { encodeBase64Bytes, goStringToBytes, decodeBase64 } from '../../encodings.ts'
import { sortGoKeys, toGoJsonString, marshalGoJson } from '../../print.ts'
import { fromYaml } from '../../read-yaml.ts'
import { HelmError } from '../../helm-error.ts'
import { toYaml } from '../../to-yaml.ts'
import {
  defineGoFunction,
  addMustPrefixedAliases,
  type GoFunctionTable,
  defineGoFunctionWithRestArgs,
} from '../function.ts'
import {
  deepCopyGoValue,
  isGoList,
  isGoMap,
  createGoError,
  goValueToJson,
  type GoValue,
  GoInt,
  type GoFunction,
} from '../value.ts'

// Three groups of Helm's template functions: conversions (JSON, YAML, base64 and hashes), paths, and
// stand-ins for random secrets.

/** Go's indented JSON: 2 spaces, with empty lists and maps on one line. */
function formatPrettyJson(value: Json, pad = ''): string {
  if (typeof value !== 'object' || value === null) return marshalGoJson(value)
  const childPad = `${pad}  `
  const isArray = Array.isArray(value)
  const lines = isArray
    ? (value as readonly Json[]).map((item) => childPad + formatPrettyJson(item, childPad))
    : sortGoKeys(value as JsonObject).map(
        (key) =>
          `${childPad}${toGoJsonString(key)}: ${formatPrettyJson((value as JsonObject)[key] ?? null, childPad)}`,
      )
  const [open, close] = isArray ? ['[', ']'] : ['{', '}']
  return lines.length === 0 ? `${open}${close}` : `${open}\n${lines.join(',\n')}\n${pad}${close}`
}

/**
 * Parses a string. Helm passes parser errors to the template; the messages here differ, but templates only
 * check whether there is one.
 */
function parseOrHandleError(
  text: string,
  parse: (text: string) => Json,
  onError: (message: string) => GoValue,
): GoValue {
  try {
    return deepCopyGoValue(parse(text))
  } catch (error) {
    if (error instanceof HelmError || error instanceof SyntaxError) return onError(error.message)
    throw error
  }
}

const createErrorMap = (message: string): GoValue => ({ Error: message })
const createErrorList = (message: string): GoValue => [message]

function parseAsMap(text: string, parse: (text: string) => Json): GoValue {
  const value = parseOrHandleError(text, parse, createErrorMap) ?? {}
  return isGoMap(value)
    ? value
    : createErrorMap('cannot unmarshal into Go value of type map[string]interface {}')
}

function parseAsList(text: string, parse: (text: string) => Json): GoValue {
  const value = parseOrHandleError(text, parse, createErrorList) ?? []
  return isGoList(value) ? value : createErrorList('cannot unmarshal into Go value of type []interface {}')
}

const throwJsonError = (message: string): never => {
  throw createGoError(message)
}
const parseJson = (text: string): Json => JSON.parse(text) as Json

/** Restores the HTML characters that `toJson` escapes. */
const unescapeHtml = (json: string): string =>
  json.replace(/\\u00(3c|3e|26)/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)))

/** The Adler-32 checksum of RFC 1950. 65521 is the largest prime below 2 ** 16. */
function adler32(text: string): string {
  let [a, b] = [1, 0]
  for (const byte of goStringToBytes(text)) {
    a = (a + byte) % 65521
    b = (b + a) % 65521
  }
  return String(b * 65536 + a)
}

/** Functions for other formats. */
export const encodingFunctions: GoFunctionTable = addMustPrefixedAliases(
  {
    toYaml: defineGoFunction(['any'], ([value]) => toYaml(goValueToJson(value))),
    toJson: defineGoFunction(['any'], ([value]) => marshalGoJson(goValueToJson(value))),
    toPrettyJson: defineGoFunction(['any'], ([value]) => formatPrettyJson(goValueToJson(value))),
    toRawJson: defineGoFunction(['any'], ([value]) => unescapeHtml(marshalGoJson(goValueToJson(value)))),
    fromYaml: defineGoFunction(['string'], ([text]) => parseAsMap(text, fromYaml)),
    fromYamlArray: defineGoFunction(['string'], ([text]) => parseAsList(text, fromYaml)),
    fromJson: defineGoFunction(['string'], ([text]) => parseAsMap(text, parseJson)),
    fromJsonArray: defineGoFunction(['string'], ([text]) => parseAsList(text, parseJson)),
    mustFromJson: defineGoFunction(['string'], ([text]) =>
      parseOrHandleError(text, parseJson, throwJsonError),
    ),
    b64enc: defineGoFunction(['string'], ([text]) => encodeBase64Bytes(goStringToBytes(text))),
    b64dec: defineGoFunction(
      ['string'],
      ([text]) => decodeBase64(text) ?? 'illegal base64 data at input byte 0',
    ),
    sha1sum: defineGoFunction(['string'], ([text]) => bytesToHex(sha1(goStringToBytes(text)))),
    sha256sum: defineGoFunction(['string'], ([text]) => bytesToHex(sha256(goStringToBytes(text)))),
    sha512sum: defineGoFunction(['string'], ([text]) => bytesToHex(sha512(goStringToBytes(text)))),
    adler32sum: defineGoFunction(['string'], ([text]) => adler32(text)),
  },
  ['toYaml', 'toJson', 'toPrettyJson', 'toRawJson'],
)

/** Go's `path.Clean`: removes `.`, `..` and duplicate slashes. */
function cleanPath(path: string): string {
  const isAbsolute = path.startsWith('/')
  const parts: string[] = []
  for (const part of path.split('/')) {
    if (part === '' || part === '.') continue
    if (part !== '..') parts.push(part)
    else if (parts.length > 0 && parts.at(-1) !== '..') parts.pop()
    else if (!isAbsolute) parts.push(part)
  }
  const cleaned = (isAbsolute ? '/' : '') + parts.join('/')
  return cleaned === '' ? '.' : cleaned
}

/** Go's `path.Base`: the last element. */
function getBase(path: string): string {
  if (path === '') return '.'
  const parts = path.split('/').filter(Boolean)
  return parts.at(-1) ?? '/'
}

const getDir = (path: string): string => cleanPath(path.slice(0, path.lastIndexOf('/') + 1))
const getExtension = (path: string): string => /\.[^./]*$/.exec(path)?.[0] ?? ''

const pathOperations: GoFunctionTable = {
  Base: defineGoFunction(['string'], ([path]) => getBase(path)),
  Dir: defineGoFunction(['string'], ([path]) => getDir(path)),
  Clean: defineGoFunction(['string'], ([path]) => cleanPath(path)),
  Ext: defineGoFunction(['string'], ([path]) => getExtension(path)),
  IsAbs: defineGoFunction(['string'], ([path]) => path.startsWith('/')),
}

/**
 * Functions for slash-separated paths: `base`, and `osBase` for system paths, which use slashes here as well.
 */
export const pathFunctions: GoFunctionTable = Object.fromEntries(
  Object.entries(pathOperations).flatMap(([name, call]) => [
    [name.charAt(0).toLowerCase() + name.slice(1), call],
    [`os${name}`, call],
  ]),
)

/**
 * Helm generates new random values in every run. Here they are constant, so that manifests can be compared
 * and nobody mistakes them for working secrets.
 */
const defineRandomString = (alphabet: string): GoFunction =>
  defineGoFunction(['int'], ([count], { budget }) => {
    if (count < 0) throw createGoError('negative length')
    budget.chargeForString(count)
    return alphabet.repeat(Math.ceil(count / alphabet.length)).slice(0, count)
  })

/** The base64 text says "Made by Helm at installation". */
const formatPlaceholderPem = (label: string): string =>
  `-----BEGIN ${label}-----\nTWFkZSBieSBIZWxtIGF0IGluc3RhbGxhdGlvbg==\n-----END ${label}-----\n`

const createPlaceholderCertificate = (): GoValue => ({
  Cert: formatPlaceholderPem('CERTIFICATE'),
  Key: formatPlaceholderPem('RSA PRIVATE KEY'),
})
const generateCertificate = defineGoFunctionWithRestArgs([], 'any', createPlaceholderCertificate)

/** Random strings, keys and certificates: placeholders in the same format. */
export const secretFunctions: GoFunctionTable = {
  randAlphaNum: defineRandomString('generated0'),
  randAlpha: defineRandomString('generated'),
  randAscii: defineRandomString('generated'),
  randNumeric: defineRandomString('1234567890'),
  randBytes: defineRandomString('R2Vu'),
  randInt: defineGoFunction(['int', 'int'], ([least]) => new GoInt(least, 'int')),
  shuffle: defineGoFunction(['string'], ([text]) => text),
  uuidv4: defineGoFunction([], () => '00000000-0000-4000-8000-000000000000'),
  genPrivateKey: defineGoFunction(['string'], () => formatPlaceholderPem('PRIVATE KEY')),
  genCA: generateCertificate,
  genCAWithKey: generateCertificate,
  genSelfSignedCert: generateCertificate,
  genSelfSignedCertWithKey: generateCertificate,
  genSignedCert: generateCertificate,
  genSignedCertWithKey: generateCertificate,
  buildCustomCert: defineGoFunction(['string', 'string'], () => createPlaceholderCertificate()),
  derivePassword: defineGoFunctionWithRestArgs([], 'any', () => 'generated'),
  bcrypt: defineGoFunction(['string'], () => '$2a$10$generated'),
  htpasswd: defineGoFunction(['string', 'string'], ([user]) => `${user}:$2a$10$generated`),
  getHostByName: defineGoFunction(['string'], () => ''),
}
