import {
  connectionParameterNames,
  isCredentialParameterName,
  isHarmlessParameter,
  isHarmlessParameterName,
  looksLikeSecretParameter,
} from './judge-parameter.ts'
import { doesNameSuggestPassword, doesNameSuggestSecret } from '../names.ts'
import { createAddressSecretSpan, type SecretSpan } from '../spans.ts'

// Finds the positions of secrets among the parameters of a URL (`?token=abc`) or of a connection string
// (`Server=db;Pwd=abc`), so that they can be redacted. Both kinds of text count as an "address".

/** The format decides how parameters are separated, and how readily they count as secrets. */
type ParameterFormat =
  /** In `?a=1&b=2` of a database URL, each parameter is a secret unless it is known to be harmless. */
  | 'query'
  /** In `?a=1&b=2` of a web URL, the name or the shape of the value must also suggest a secret. */
  | 'web-query'
  /** In `Server=db;Pwd=abc`, each parameter is a secret unless it is known to be harmless. */
  | 'semicolon-separated'
  /** Log lines resemble the `host=db password=abc` of libpq, so the name must also suggest a secret. */
  | 'space-separated'

/** One `name=value` with its offsets in the text. */
interface Parameter {
  readonly name: string
  /** The offset of the separator before the name, if there is one. */
  readonly start: number
  readonly valueStart: number
  readonly valueEnd: number
  /**
   * The quoted text at the start of the value, with its quotes or braces. It is empty if the value starts
   * with neither.
   */
  readonly quotedValue: string
}

// The upper bounds in the following patterns limit the backtracking in long texts.
const quotedValueRegexSource = [
  '"(?:[^"]|""){0,9000}"', // "a ""b"" c"
  String.raw`'(?:[^'\\]|\\.|''){0,9000}'`, // 'a \'b'' c'
  String.raw`\{(?!\{)(?:[^}]|\}\}){0,9000}\}`, // {a;b}, as in ODBC
].join('|')

const queryParameterPattern = /[?&#;](?<name>[\w.%-]{1,60})=/g

/** Each pattern matches a separator and `name=`. In connection strings, it includes a quoted value. */
const parameterPatternsByFormat: Readonly<Record<ParameterFormat, RegExp>> = {
  query: queryParameterPattern,
  'web-query': queryParameterPattern,
  'semicolon-separated': new RegExp(
    String.raw`(?:^|; {0,9})(?<name>[a-z][\w .-]{0,60})= {0,9}(?<quotedValue>${quotedValueRegexSource})?`,
    'gi',
  ),
  'space-separated': new RegExp(
    String.raw`(?:^|\s)(?<name>\w{1,60}) {0,9}= {0,9}(?<quotedValue>${quotedValueRegexSource})?`,
    'gi',
  ),
}

/**
 * Finds the parameter values that may be secrets. A password may contain the separator, so an unquoted one
 * extends to the next harmless parameter: in `Pwd=a;b=c;Server=db`, the secret is `a;b=c`.
 */
export function findParameterSecrets(text: string, format: ParameterFormat): SecretSpan[] {
  const parameters = parseParameters(text, format)
  const spans: SecretSpan[] = []
  // What looks like a parameter, such as `b=c` above, can turn out to be the rest of a password.
  const parametersInsideSecrets = new Set<Parameter>()
  for (const [index, parameter] of parameters.entries()) {
    if (parametersInsideSecrets.has(parameter) || !isSecretParameter(text, parameter, format)) continue
    if (isValueFullyQuoted(parameter)) {
      // The quotes are not part of the secret.
      spans.push(createAddressSecretSpan(parameter.valueStart + 1, parameter.valueEnd - 1))
      continue
    }
    // In a web URL, `&` really ends a token, as in `?token=abc&page=2`. Only a password may contain it there.
    const mayContainSeparator = format !== 'web-query' || doesNameSuggestPassword(parameter.name)
    const restOfSecret = mayContainSeparator ? takeUntilHarmlessName(parameters, index + 1) : []
    for (const part of restOfSecret) parametersInsideSecrets.add(part)
    spans.push(createUnquotedSecretSpan(text, parameter, restOfSecret))
  }
  return spans
}

function parseParameters(text: string, format: ParameterFormat): readonly Parameter[] {
  const matches = [...text.matchAll(parameterPatternsByFormat[format])]
  return matches.map((match, index) => {
    const { name = '', quotedValue = '' } = match.groups ?? {}
    const matchEnd = match.index + match[0].length
    const nextMatch = matches[index + 1]
    return {
      name: name.trim(),
      start: match.index,
      valueStart: matchEnd - quotedValue.length,
      valueEnd: nextMatch ? nextMatch.index : findLastValueEnd(text),
      quotedValue,
    }
  })
}

/** The last value ends before trailing spaces and a final semicolon. */
function findLastValueEnd(text: string): number {
  return text.trimEnd().replace(/;$/, '').length
}

function isSecretParameter(text: string, parameter: Parameter, format: ParameterFormat): boolean {
  const { name } = parameter
  if (format === 'space-separated') {
    const isNamedLikeSecret = doesNameSuggestSecret(name) || name.endsWith('_key')
    if (!isNamedLikeSecret) return false
  }
  const value = text.slice(parameter.valueStart, parameter.valueEnd).trim()
  if (isHarmlessParameter(name, value)) return false
  return format === 'web-query' ? looksLikeSecretParameter(name, value) : true
}

/**
 * Checks for a value such as `"abc"`, but not `"abc"def`. The braces of `{abc}` do not count as quotes, so
 * they are redacted with the secret.
 */
function isValueFullyQuoted({ valueStart, valueEnd, quotedValue }: Parameter): boolean {
  const startsWithQuote = quotedValue.startsWith('"') || quotedValue.startsWith("'")
  const endsWithClosingQuote = valueStart + quotedValue.length === valueEnd
  return startsWithQuote && endsWithClosingQuote
}

function takeUntilHarmlessName(parameters: readonly Parameter[], firstIndex: number): readonly Parameter[] {
  const takenParameters: Parameter[] = []
  for (let index = firstIndex; index < parameters.length; index++) {
    const parameter = parameters[index]
    if (!parameter || isHarmlessParameterName(parameter.name)) break
    takenParameters.push(parameter)
  }
  return takenParameters
}

/**
 * Creates one span for a secret that starts with the value of `first`. The span is only a guess unless one of
 * the parameter names means a credential.
 */
function createUnquotedSecretSpan(
  text: string,
  first: Parameter,
  restOfSecret: readonly Parameter[],
): SecretSpan {
  const last = restOfSecret.at(-1) ?? first
  const span = createAddressSecretSpan(first.valueStart, last.valueEnd)
  const isCertain = [first, ...restOfSecret].some(({ name }) => isCredentialParameterName(name))
  if (isCertain) return span
  // For a guessed secret such as `abc` in `&magic=abc`, other occurrences of `abc` are redacted only if they
  // also follow `&magic=`.
  const separatorAndName = text.slice(first.start, first.valueStart)
  return { ...span, prefixOfGuessedSecret: separatorAndName }
}

const webSchemePattern = /^(?:http|ws)s?:\/\//i

export function isWebAddress(text: string): boolean {
  return webSchemePattern.test(text)
}

/** Matches `name=` or `scheme://` at the start of a text. */
const connectionStringStartPattern = /^[\w .-]{1,60}=|^[\w:]{1,60}:\/\//

/** Finds the secrets of `Server=db;Pwd=abc` and `host=db password=abc`. Any other text has none. */
export function findConnectionStringSecrets(text: string): SecretSpan[] {
  if (!connectionStringStartPattern.test(text) || isWebAddress(text)) return []
  const semicolonSpans = isSemicolonSeparated(text) ? findParameterSecrets(text, 'semicolon-separated') : []
  const spaceSpans = isSpaceSeparated(text) ? findParameterSecrets(text, 'space-separated') : []
  return [...semicolonSpans, ...spaceSpans]
}

/** Matches a semicolon in the first word (`Server=db;`) or after the first value (`Data Source=my db;`). */
const earlySemicolonPattern = /^\S*;|^[\w .-]+=[^=]*;/

/**
 * Matches a well-known name, such as `server`. The list spells names as one word (`datasource`), but a text
 * may split them (`Data Source`, `data_source`). So a space or underscore may follow any letter but the last.
 */
const connectionNameRegexSource = connectionParameterNames
  .map((name) => name.split('').join('[ _]?'))
  .join('|')

/** Matches any of three signs that a text with semicolons is about a connection. */
const connectionSignPattern = new RegExp(
  [
    `(?:^|;) ?(?:${connectionNameRegexSource}) ?=`, // Server=
    String.raw`^[\w:]+://[^\s;]*;\w`, // jdbc:sqlserver://db;encrypt
    String.raw`\w; ?pwd ?=`, // app;Pwd=
  ].join('|'),
  'i',
)

/**
 * Checks for a text such as `Server=db;Pwd=abc`. Other texts have semicolons too, so it also needs a sign.
 */
function isSemicolonSeparated(text: string): boolean {
  return earlySemicolonPattern.test(text) && connectionSignPattern.test(text)
}

/** Matches a well-known parameter of libpq, the client library of PostgreSQL, such as `host=`. */
const libpqParameterPattern = /(?:^|\s)(?:host|hostaddr|dbname|user|port|sslmode) ?=/
const parameterAfterSpacePattern = /\s\w+ ?=/

/** Checks for a text such as `host=db password=abc`. */
function isSpaceSeparated(text: string): boolean {
  return libpqParameterPattern.test(text) && parameterAfterSpacePattern.test(text)
}
