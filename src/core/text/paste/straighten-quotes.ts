// Replaces the curly quotes around the key and the value of a YAML line with straight ones. Curly quotes
// within a text stay as they are.

interface QuoteFamily {
  readonly straight: string
  /** The curly quotes that can open a text. */
  readonly opening: string
  /** The curly quotes that can close a text. Some do both: `“` opens in English, and closes in German. */
  readonly closing: string
}

const doubleQuotes: QuoteFamily = { straight: '"', opening: '“„‟″', closing: '”“‟″' }
const singleQuotes: QuoteFamily = { straight: "'", opening: '‘‚‛′', closing: '’‘‛′' }

const listAllQuotes = ({ straight, opening, closing }: QuoteFamily): string => straight + opening + closing

/**
 * Splits `  - name: value # comment` into the indentation with list dashes, the key, the colon and the rest.
 */
const linePartsPattern =
  /^(?<prefix>[ \t]*(?:- +)*)(?:(?<key>[^\s:#'"][^:#'"]*|"[^"]*"|'[^']*')(?<colon>:[ \t]+|:$))?(?<rest>.*)$/s
const valueAndCommentPattern = /^(?<value>.*?)(?<comment>[ \t]+#.*)?$/s

/** Turns `name: “a” # “b”` into `name: "a" # “b”`. */
export function straightenQuotesInLine(line: string): string {
  const { prefix = '', key = '', colon = '', rest = '' } = linePartsPattern.exec(line)?.groups ?? {}
  const { value = '', comment = '' } = valueAndCommentPattern.exec(rest)?.groups ?? {}
  return prefix + straightenScalar(key) + colon + straightenValue(value) + comment
}

/**
 * An item must start with an opening quote, so that the `”, “` between two items is not taken for an item.
 */
function buildQuotedItemSource(family: QuoteFamily): string {
  return `[${family.opening}][^${listAllQuotes(family)}]*[${family.closing}]`
}

/** Matches each item of `[“a”, ‘b’]`. */
const quotedItemPattern = new RegExp([doubleQuotes, singleQuotes].map(buildQuotedItemSource).join('|'), 'g')

function straightenValue(value: string): string {
  const isInBrackets = value.startsWith('[') || value.startsWith('{')
  // Next to straight quotes, the curly ones may be the content of a string.
  const hasStraightQuotes = /["']/.test(value)
  if (isInBrackets && !hasStraightQuotes) return value.replaceAll(quotedItemPattern, straightenOuterQuotes)
  return straightenScalar(value)
}

/** A scalar may start with any quote of the family, and end with a closing or a straight one. */
function buildQuotedScalarSource(family: QuoteFamily): string {
  const allQuotes = listAllQuotes(family)
  return `^[${allQuotes}][^${allQuotes}]*[${family.closing}${family.straight}]$`
}

/** Matches a whole key or value in quotes, such as `“text”` or `“text"`. */
const quotedScalarPattern = new RegExp([doubleQuotes, singleQuotes].map(buildQuotedScalarSource).join('|'))

function straightenScalar(scalar: string): string {
  return quotedScalarPattern.test(scalar) ? straightenOuterQuotes(scalar) : scalar
}

/** Converts `“text”` to `"text"`, and `‘text’` to `'text'`. */
function straightenOuterQuotes(quotedText: string): string {
  const hasDoubleQuotes = listAllQuotes(doubleQuotes).includes(quotedText.charAt(0))
  const { straight } = hasDoubleQuotes ? doubleQuotes : singleQuotes
  return straight + quotedText.slice(1, -1) + straight
}
