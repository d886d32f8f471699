import {
  isFilePath,
  looksLikeEncodedBytes,
  isSmallNumberOrDuration,
  doNameAndValueSuggestSecret,
  doesNameSuggestPassword,
  doesNameSuggestSecret,
  looksLikeObjectName,
  looksLikeRandomPassword,
  mayNameHoldGeneratedKey,
} from './names.ts'
import type { SecretSpan } from './spans.ts'

// Finds secrets that follow a name in plain text. All of these count as "assignments": `--token abc`,
// `TOKEN=abc`, `"token": "abc"`, `the token is abc`. A `SecretSpan` is the position of a secret in the text.
//
// The search has three steps: find a name that suggests a secret, read the value after the name, and judge
// whether that value is a secret.

/** Combines patterns into alternatives, of which the first that matches wins. The keys only describe them. */
function matchAnyPattern(patterns: Readonly<Record<string, RegExp>>): RegExp {
  const sources = Object.values(patterns).map(({ source }) => source)
  return new RegExp(sources.join('|'))
}

const separatorPattern = matchAnyPattern({
  /** The operators `==`, `=~` and `=>` assign nothing. */
  equalsSign: / {0,20}=(?![=~>]) ?/,
  /** The colon of `https://` assigns nothing. */
  colon: /:(?!\/\/)[ \t]*/,
  verb: / (?:is|was):? /,
  /** A command may continue on the next line, after a backslash. */
  spaces: / +(?:\\\n *)?/,
})
/** Matches `token` and `--token` at the start of a word. */
const namePattern = /(?<![\w.-])(?<dashes>--?)?(?<name>[a-z_][\w.-]*)/
/**
 * Matches what may close a name: a quote, which nested JSON escapes with backslashes, or the `**` of bold
 * Markdown.
 */
const closingMarkPattern = /(?:\\{0,3}["'`]|\*\*)?/
/** Matches everything before the value: `--token `, `TOKEN=`, `token": `. */
const nameAndSeparatorPattern = new RegExp(
  `${namePattern.source}${closingMarkPattern.source}(?<separator>${separatorPattern.source})`,
  'gi',
)

/**
 * Matches what ends an unquoted value, besides a space: the next parameter (`&user=`), `\n`, `\"`, or a
 * closing quote.
 */
const wordEndPattern = /[&;,][\w.-]{1,60}=|\\[n"]|["'`](?!\w)/
/** No match includes the closing quote. The limit of 9000 characters only bounds the work on huge texts. */
const anyValuePattern = matchAnyPattern({
  /**
   * JSON inside a JSON string: `\"abc\"`. The value ends at the same escaped quote, or at the end of the
   * line.
   */
  escapedQuotes: /(?<escapedQuote>\\{1,3}")(?<inEscapedQuotes>.*?)(?=\k<escapedQuote>|$)/,
  doubleQuotes: /"(?<inDoubleQuotes>(?:[^"\\\n]|\\.){0,9000})/,
  singleQuotes: /'(?<inSingleQuotes>(?:[^'\n]|''){0,9000})/,
  backticks: /`(?<inBackticks>[^`\n]*)/,
  commandSubstitution: /\$\([^\n)]*\)?/,
  template: /\$?\{\{[^\n}]*\}*/,
  /** `<your token>` */
  placeholder: /<[a-z _-]{1,60}>/,
  word: new RegExp(String.raw`(?:(?!${wordEndPattern.source})\S){1,9000}`),
})
const stickyValuePattern = new RegExp(anyValuePattern, 'imy')

interface Assignment {
  readonly name: string
  readonly isFlag: boolean
  readonly separator: string
  readonly value: AssignedValue
}

interface AssignedValue {
  /** The value without quotes, and without punctuation after it: `abc` for both `"abc"` and `abc;`. */
  readonly content: string
  /** `start` and `end` are the position of `content`. */
  readonly start: number
  readonly end: number
  /** Where reading has stopped. For `abc;`, that is after the `;`. For a quoted value, it equals `end`. */
  readonly matchEnd: number
  readonly isQuoted: boolean
  /** Whether the value is the last thing on its line, or in its map entry. */
  readonly endsEntry: boolean
}

const longValueLength = 500

/** Returns the positions of all secrets that are assigned to a name. */
export function findAssignedSecrets(text: string): SecretSpan[] {
  const spans: SecretSpan[] = []
  let lastSecretEnd = 0
  for (const nameMatch of text.matchAll(nameAndSeparatorPattern)) {
    const isInsideLastSecret = nameMatch.index < lastSecretEnd
    if (isInsideLastSecret) continue
    const { dashes, name = '', separator = '' } = nameMatch.groups ?? {}
    if (!isSuspiciousName(name)) continue

    const valueStart = nameMatch.index + nameMatch[0].length
    const value = readValue(text, valueStart)
    if (!value) continue

    // A long value always counts as a secret, so that the names inside it are skipped. Otherwise, a text such
    // as `token=token=token=…` would be read again for each of its names, which takes quadratic time.
    const isLongValue = value.matchEnd - valueStart >= longValueLength
    const isFlag = dashes !== undefined
    if (isLongValue || assignsSecret({ name, isFlag, separator, value })) {
      spans.push({ start: value.start, end: value.end, reason: isFlag ? 'flag' : 'name says secret' })
      lastSecretEnd = value.matchEnd
    }
  }
  return spans
}

/**
 * Matches the names whose value can be a login with a password: `auth` in a Docker config, and
 * `ETCDCTL_USER=root:abc`.
 */
const loginNamePattern = /^auth$|[-_]user$/i

/** Checks whether the value after a name is worth reading. */
function isSuspiciousName(name: string): boolean {
  return (
    loginNamePattern.test(name) ||
    // Names that clearly stand for a secret, such as `DB_PASSWORD` or `apiKey`.
    doesNameSuggestSecret(name) ||
    // Ambiguous names, such as `routing_key` or `salt`. Their value is a secret only if it looks generated.
    mayNameHoldGeneratedKey(name)
  )
}

/**
 * Matches what follows the last value of an entry: a comma, a closing brace, a comment or the end of the
 * line.
 */
const entryEndPattern = /^(?:[,}]|\s*(?:[\n#]|$))/
/** How many characters after a value are tested against `entryEndPattern`. */
const entryEndLookaheadLength = 20

/** Reads the value that starts exactly at `offset`. Returns null if no value starts there. */
function readValue(text: string, offset: number): AssignedValue | null {
  stickyValuePattern.lastIndex = offset
  const match = stickyValuePattern.exec(text)
  if (!match) return null
  const matchEnd = stickyValuePattern.lastIndex
  const { inEscapedQuotes, inDoubleQuotes, inSingleQuotes, inBackticks } = match.groups ?? {}
  const quotedContent = inEscapedQuotes ?? inDoubleQuotes ?? inSingleQuotes ?? inBackticks
  const isQuoted = quotedContent !== undefined
  const content = isQuoted ? quotedContent : trimPunctuation(match[0])
  // The match includes an opening quote, but no closing quote. So quoted content ends where the match ends.
  const start = isQuoted ? matchEnd - content.length : offset
  const end = start + content.length
  const endsEntry = entryEndPattern.test(text.slice(end, end + entryEndLookaheadLength))
  return { content, start, end, matchEnd, isQuoted, endsEntry }
}

/** Removes the punctuation of the surrounding sentence or command from the end of a word. */
function trimPunctuation(word: string): string {
  const hasOpeningBracket = /[({[<]/.test(word)
  const punctuation = hasOpeningBracket ? ',;' : ',;)}]'
  let end = word.length
  while (end > 0 && punctuation.includes(word[end - 1] ?? '')) end--
  return word.slice(0, end)
}

/**
 * Matches a word that often follows a flag in prose, as in `--token is required` or the help text
 * `--token string`.
 */
const commonWordPattern =
  /^(?:is|are|was|the|a|an|to|of|for|from|in|or|and|not|must|can|has|with|flag|string)$/i

/**
 * Whether the value is a secret. `token=abc` is clearly an assignment, but `token abc` may be prose, so its
 * value must also look like a secret.
 */
function assignsSecret(assignment: Assignment): boolean {
  const { name, isFlag, separator, value } = assignment
  if (isHarmlessValue(name, value.content)) return false
  const isEqualsWithoutSpaces = separator === '='
  if (isEqualsWithoutSpaces) return true
  // A flag without a value is followed by the next flag, or by the rest of a sentence.
  if (isFlag) return !value.content.startsWith('-') && !commonWordPattern.test(value.content)
  const isEqualsWithSpaces = separator.includes('=')
  if (isEqualsWithSpaces) {
    return value.isQuoted || value.endsEntry || looksLikeRandomPassword(value.content)
  }
  return separator.startsWith(':') ? hasSecretAfterColon(assignment) : hasSecretAfterSpace(assignment)
}

/** Matches the start of something that is not a plain value. */
const shellOrYamlSyntaxPattern = matchAnyPattern({
  /** `$(cat token.txt)` */
  commandSubstitution: /^\$\(/,
  /** `|` or `>-`, with which YAML starts a text of several lines. */
  blockScalarHeader: /^[|>][-+]?$/,
  /** `[`, `{`, `[]` or `{}` */
  onlyBrackets: /^[[{][\]}]?$/,
  /** `{"user":…` */
  mapWithQuotedKey: /^\{["'\\]/,
})

/** Checks whether a value is harmless, whatever separates it from its name. */
function isHarmlessValue(name: string, content: string): boolean {
  if (shellOrYamlSyntaxPattern.test(content)) return true
  // So far, only the name was judged. The value can reveal a harmless meaning of the name, as in
  // `auth: basic`.
  if (!doNameAndValueSuggestSecret(name, content)) return true
  if (isFilePath(content)) return true
  // A password is the one kind of secret that people choose themselves, so even `1234` can be one.
  return isSmallNumberOrDuration(content) && !doesNameSuggestPassword(name)
}

/** Judges `token: abc`. */
function hasSecretAfterColon({ name, separator, value }: Assignment): boolean {
  if (value.isQuoted) return true
  if (doesNameSuggestPassword(name)) return value.endsEntry || looksLikeRandomPassword(value.content)
  // Without a space, the colon may be part of one longer word, such as the image name `token:v1a2b3`.
  const hasSpaceAfterColon = separator !== ':'
  return hasSpaceAfterColon && !mentionsObject(name, value.content) && looksLikeRandomPassword(value.content)
}

/** Matches a name with an underscore or hyphen between two words, such as `Splunk_Token`. */
const compoundNamePattern = /\w[_-]\w/
const secretWordAtEndPattern = /(?:password|passwd|passphrase|requirepass|token|key)$/i
/** Matches `a=b`, `a/b` and `v1.2`. */
const assignmentPathOrVersionPattern = /[=/]|^v\d/

/** Judges `token abc` and `the token is abc`. */
function hasSecretAfterSpace({ name, separator, value }: Assignment): boolean {
  const { content, endsEntry } = value
  // A configuration line, such as `Splunk_Token abc123`, differs from prose by the underscore or hyphen in
  // the name.
  const isConfigurationLine = separator.trim() === '' && endsEntry && compoundNamePattern.test(name)
  if (isConfigurationLine && looksLikeEncodedBytes(content)) return true
  if (!doesNameSuggestPassword(name) && mentionsObject(name, content)) return false
  const endsInSecretWord = secretWordAtEndPattern.test(name)
  const isAssignmentOrPathOrVersion = assignmentPathOrVersionPattern.test(content)
  return endsInSecretWord && !isAssignmentOrPathOrVersion && looksLikeRandomPassword(content)
}

/**
 * Checks for the name of a Kubernetes object, as in the log message `secret: vc-team-a`. Such a name is not a
 * secret.
 */
function mentionsObject(name: string, content: string): boolean {
  if (!looksLikeObjectName(content)) return false
  const followsWordSecret = /secret$/i.test(name)
  const hasHyphenOrSlash = /[-/]/.test(content)
  return followsWordSecret || hasHyphenOrSlash
}
