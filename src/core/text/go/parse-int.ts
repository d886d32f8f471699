// Ports Go's `strconv.ParseInt` with base 0, which YAML scalars, template literals and conversions share.

const hexInteger = '0[xX](?<hex>[0-9a-fA-F_]+)'
const binaryInteger = '0[bB](?<binary>[01_]+)'
const octalInteger = '0[oO](?<octal>[0-7_]+)'
const leadingZeroInteger = '0(?<octalAfterZero>_?[0-7][0-7_]*)'
const decimalInteger = '(?<decimal>0|[1-9][0-9_]*)'
/** Matches `0xff`, `0b11`, `0o644`, `0644` and `1_000`, each with an optional sign. */
const integerPattern = new RegExp(
  `^[-+]?(?:${hexInteger}|${binaryInteger}|${octalInteger}|${leadingZeroInteger}|${decimalInteger})$`,
)
const misplacedUnderscorePattern = /__|_$/

/**
 * Returns null if the text is not an integer. A leading zero means octal, so `0644` is 420.
 * @param allowsUnderscores whether single underscores may separate digits
 */
export function parseGoInt(text: string, allowsUnderscores: boolean): bigint | null {
  const digitsByBase = integerPattern.exec(text)?.groups
  if (!digitsByBase) return null
  if (!allowsUnderscores && text.includes('_')) return null
  if (misplacedUnderscorePattern.test(text)) return null
  const magnitude = BigInt(toJavaScriptLiteral(digitsByBase).replaceAll('_', ''))
  return text.startsWith('-') ? -magnitude : magnitude
}

function toJavaScriptLiteral(digitsByBase: Readonly<Record<string, string>>): string {
  const { hex, binary, octal, octalAfterZero, decimal = '0' } = digitsByBase
  if (hex) return `0x${hex}`
  if (binary) return `0b${binary}`
  const octalDigits = octal ?? octalAfterZero
  return octalDigits ? `0o${octalDigits}` : decimal
}
