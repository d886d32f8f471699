import { sha1 } from '@noble/hashes/legacy.js'
import { sha256, sha512 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import type { Json, JsonObject } from '../../../json.ts'
import { base64Of, bytesOf, decodeBase64 } from '../../encodings.ts'
import { sortedKeys, goJsonString, toJson } from '../../print.ts'
import { fromYaml } from '../../read-yaml.ts'
import { TemplateError } from '../../template-error.ts'
import { toYaml } from '../../to-yaml.ts'
import { define, withMust, type Functions, variadic } from '../function.ts'
import { deepCopy, isList, isMap, goError, toPlain, type GoValue, GoInt, type GoFunction } from '../value.ts'

/** Go's indented JSON: 2 spaces, with empty lists and maps on one line. */
function prettyJson(value: Json, pad = ''): string {
  if (typeof value !== 'object' || value === null) return toJson(value)
  const deeper = `${pad}  `
  const list = Array.isArray(value)
  const lines = list
    ? (value as readonly Json[]).map((item) => deeper + prettyJson(item, deeper))
    : sortedKeys(value as JsonObject).map(
        (key) => `${deeper}${goJsonString(key)}: ${prettyJson((value as JsonObject)[key] ?? null, deeper)}`,
      )
  const [open, close] = list ? '[]' : '{}'
  return lines.length === 0 ? `${open}${close}` : `${open}\n${lines.join(',\n')}\n${pad}${close}`
}

/** Parses a string. Helm passes parser errors to the template; the messages here differ, but templates only check whether there is one. */
function read(text: string, parse: (text: string) => Json, failed: (message: string) => GoValue): GoValue {
  try {
    return deepCopy(parse(text))
  } catch (error) {
    if (error instanceof TemplateError || error instanceof SyntaxError) return failed(error.message)
    throw error
  }
}

const failedMap = (message: string): GoValue => ({ Error: message })
const failedList = (message: string): GoValue => [message]

function asMap(text: string, parse: (text: string) => Json): GoValue {
  const value = read(text, parse, failedMap) ?? {}
  return isMap(value) ? value : failedMap('cannot unmarshal into Go value of type map[string]interface {}')
}

function asList(text: string, parse: (text: string) => Json): GoValue {
  const value = read(text, parse, failedList) ?? []
  return isList(value) ? value : failedList('cannot unmarshal into Go value of type []interface {}')
}

const wrongJson = (message: string): never => {
  throw goError(message)
}
const parseJson = (text: string): Json => JSON.parse(text) as Json

/** Restores the HTML characters that `toJson` escapes. */
const raw = (json: string): string =>
  json.replace(/\\u00(3c|3e|26)/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)))

function adler32(text: string): string {
  let [a, b] = [1, 0]
  for (const byte of bytesOf(text)) {
    a = (a + byte) % 65521
    b = (b + a) % 65521
  }
  return String(b * 65536 + a)
}

/** Functions for other formats. */
export const encodings: Functions = withMust(
  {
    toYaml: define(['any'], ([value]) => toYaml(toPlain(value))),
    toJson: define(['any'], ([value]) => toJson(toPlain(value))),
    toPrettyJson: define(['any'], ([value]) => prettyJson(toPlain(value))),
    toRawJson: define(['any'], ([value]) => raw(toJson(toPlain(value)))),
    fromYaml: define(['string'], ([text]) => asMap(text, fromYaml)),
    fromYamlArray: define(['string'], ([text]) => asList(text, fromYaml)),
    fromJson: define(['string'], ([text]) => asMap(text, parseJson)),
    fromJsonArray: define(['string'], ([text]) => asList(text, parseJson)),
    mustFromJson: define(['string'], ([text]) => read(text, parseJson, wrongJson)),
    b64enc: define(['string'], ([text]) => base64Of(bytesOf(text))),
    b64dec: define(['string'], ([text]) => decodeBase64(text) ?? 'illegal base64 data at input byte 0'),
    sha1sum: define(['string'], ([text]) => bytesToHex(sha1(bytesOf(text)))),
    sha256sum: define(['string'], ([text]) => bytesToHex(sha256(bytesOf(text)))),
    sha512sum: define(['string'], ([text]) => bytesToHex(sha512(bytesOf(text)))),
    adler32sum: define(['string'], ([text]) => adler32(text)),
  },
  ['toYaml', 'toJson', 'toPrettyJson', 'toRawJson'],
)

/** Go's `path.Clean`: removes `.`, `..` and duplicate slashes. */
function clean(path: string): string {
  const rooted = path.startsWith('/')
  const kept: string[] = []
  for (const part of path.split('/')) {
    if (part === '' || part === '.') continue
    if (part !== '..') kept.push(part)
    else if (kept.length > 0 && kept.at(-1) !== '..') kept.pop()
    else if (!rooted) kept.push(part)
  }
  return (rooted ? '/' : '') + kept.join('/') || '.'
}

/** Go's `path.Base`: the last element. */
function base(path: string): string {
  if (path === '') return '.'
  const parts = path.split('/').filter(Boolean)
  return parts.at(-1) ?? '/'
}

const dir = (path: string): string => clean(path.slice(0, path.lastIndexOf('/') + 1))
const ext = (path: string): string => /\.[^./]*$/.exec(path)?.[0] ?? ''

const onPaths: Functions = {
  Base: define(['string'], ([path]) => base(path)),
  Dir: define(['string'], ([path]) => dir(path)),
  Clean: define(['string'], ([path]) => clean(path)),
  Ext: define(['string'], ([path]) => ext(path)),
  IsAbs: define(['string'], ([path]) => path.startsWith('/')),
}

/** Functions for slash-separated paths: `base`, and `osBase` for system paths, which use slashes here as well. */
export const pathFunctions: Functions = Object.fromEntries(
  Object.entries(onPaths).flatMap(([name, call]) => [
    [name.charAt(0).toLowerCase() + name.slice(1), call],
    [`os${name}`, call],
  ]),
)

/**
 * Helm generates new random values in every run. Here they are constant, so that manifests can be compared and nobody mistakes them for
 * working secrets.
 */
const random = (alphabet: string): GoFunction =>
  define(['int'], ([count], { budget }) => {
    if (count < 0) throw goError('negative length')
    budget.text(count)
    return alphabet.repeat(Math.ceil(count / alphabet.length)).slice(0, count)
  })

const pem = (what: string): string =>
  `-----BEGIN ${what}-----\nTWFkZSBieSBIZWxtIGF0IGluc3RhbGxhdGlvbg==\n-----END ${what}-----\n`

const certificate = (): GoValue => ({ Cert: pem('CERTIFICATE'), Key: pem('RSA PRIVATE KEY') })
const made = variadic([], 'any', certificate)

/** Random strings, keys and certificates: placeholders in the same format. */
export const secrets: Functions = {
  randAlphaNum: random('generated0'),
  randAlpha: random('generated'),
  randAscii: random('generated'),
  randNumeric: random('1234567890'),
  randBytes: random('R2Vu'),
  randInt: define(['int', 'int'], ([least]) => new GoInt(least, 'int')),
  shuffle: define(['string'], ([text]) => text),
  uuidv4: define([], () => '00000000-0000-4000-8000-000000000000'),
  genPrivateKey: define(['string'], () => pem('PRIVATE KEY')),
  genCA: made,
  genCAWithKey: made,
  genSelfSignedCert: made,
  genSelfSignedCertWithKey: made,
  genSignedCert: made,
  genSignedCertWithKey: made,
  buildCustomCert: define(['string', 'string'], () => certificate()),
  derivePassword: variadic([], 'any', () => 'generated'),
  bcrypt: define(['string'], () => '$2a$10$generated'),
  htpasswd: define(['string', 'string'], ([user]) => `${user}:$2a$10$generated`),
  getHostByName: define(['string'], () => ''),
}
