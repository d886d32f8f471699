import { t } from '../../../i18n/index.ts'
import { binarySuffixes, decimalSuffixExponents } from '../formats/quantity.ts'

// Parses Kubernetes quantities, such as `500m` or `4Gi`, into whole numbers of billionths. That lets checks
// compare 100m with 0.1 without rounding.

/** Parsed quantities by the name of their resource: `{ cpu: '500m' }` becomes `{ cpu: 500_000_000n }`. */
export type BillionthsByResource = Readonly<Record<string, bigint>>

/** The factor for which a suffix stands, as a power of 1024 and a power of 10. */
interface SuffixFactor {
  readonly binaryExponent: number
  readonly decimalExponent: number
}

export const billionthsPerUnit = 1_000_000_000n
const billionthsPerThousandth = 1_000_000n
const billionthsExponent = 9

// These limits keep absurd exponents from using up memory.
const maxMultiplierExponent = 60
const maxDivisorExponent = 400

/** Matches a sign that only zeros follow, such as `+` or `-00`. Kubernetes reads it as zero. */
const signedZeroPattern = /^[+-]0*$/
/** Matches a quantity such as `-1.5Gi` or `2e3`. The suffix may still be invalid. */
const quantityPattern =
  /^(?<sign>[+-]?)(?<integerPart>\d*)(?:\.(?<fraction>\d*))?(?<suffix>[eEinumkKMGTP]*[-+]?\d*)$/
/** Matches a suffix such as `e3` or `E-2`. */
const exponentSuffixPattern = /^[eE][-+]?\d+$/

/**
 * Reads a quantity as apimachinery pkg/api/resource does: `1.5k` gives 1500 billion. It ignores surrounding
 * spaces, and returns null for an invalid quantity.
 */
export function parseQuantityToBillionths(quantity: string | number): bigint | null {
  const text = String(quantity).trim()
  if (signedZeroPattern.test(text)) return 0n
  const parts = quantityPattern.exec(text)?.groups
  if (!parts || text === '') return null
  const { sign, integerPart = '', fraction = '', suffix = '' } = parts
  const factor = parseSuffix(suffix)
  if (!factor) return null
  const digits = integerPart + fraction
  // A suffix without digits is zero, except that Kubernetes rejects a bare Pi or Ei.
  if (digits === '') return suffix === 'Pi' || suffix === 'Ei' ? null : 0n
  const mantissa = BigInt(digits) * 1024n ** BigInt(factor.binaryExponent)
  // `digits` lacks the decimal point: `1.25` became 125. Subtracting the length of the fraction makes up for
  // that.
  const billionths = scaleByPowerOfTen(
    mantissa,
    billionthsExponent + factor.decimalExponent - fraction.length,
  )
  return sign === '-' ? -billionths : billionths
}

function parseSuffix(suffix: string): SuffixFactor | null {
  if (binarySuffixes.includes(suffix)) {
    // The list starts with Ki, which is 1024 to the power of 1.
    return { binaryExponent: binarySuffixes.indexOf(suffix) + 1, decimalExponent: 0 }
  }
  if (Object.hasOwn(decimalSuffixExponents, suffix)) {
    return { binaryExponent: 0, decimalExponent: decimalSuffixExponents[suffix] ?? 0 }
  }
  if (exponentSuffixPattern.test(suffix))
    return { binaryExponent: 0, decimalExponent: Number(suffix.slice(1)) }
  return null
}

/** Multiplies by 10 to the power of `exponent`, and rounds up. */
function scaleByPowerOfTen(mantissa: bigint, exponent: number): bigint {
  if (exponent >= 0) return mantissa * 10n ** BigInt(Math.min(exponent, maxMultiplierExponent))
  return divideRoundingUp(mantissa, 10n ** BigInt(Math.min(-exponent, maxDivisorExponent)))
}

function divideRoundingUp(dividend: bigint, divisor: bigint): bigint {
  return (dividend + divisor - 1n) / divisor
}

/** Converts billionths to thousandths, the unit of `500m`, and rounds up. */
export const convertToThousandths = (billionths: bigint): bigint =>
  divideRoundingUp(billionths, billionthsPerThousandth)

/** Converts billionths to an ordinary number: 500 million gives 0.5. */
export const convertBillionthsToNumber = (billionths: bigint): number =>
  Number(`${billionths}e-${billionthsExponent}`)

export const explainQuantityFormat = (): string => t`use a quantity such as 500m, 2 or 4Gi`

/**
 * Checks the `divisor` with which a resource, such as `limits.cpu`, is exposed in an environment variable or
 * file. It must be exactly one unit, such as `1m` or `1Gi`.
 */
export function isValidResourceDivisor(divisorBillionths: bigint, resourceName: string): boolean {
  const suffixes = resourceName.endsWith('.cpu')
    ? ['m', '']
    : ['', 'k', 'M', 'G', 'T', 'P', 'E', ...binarySuffixes]
  return suffixes.some((suffix) => parseQuantityToBillionths(`1${suffix}`) === divisorBillionths)
}

/** Writes an amount of a resource or quota key without rounding it: `500m`, `2` or `1536Mi`. */
export function formatExactQuantity(resource: string, billionths: bigint): string {
  if (billionths % billionthsPerUnit !== 0n) return `${convertToThousandths(billionths)}m`
  const units = billionths / billionthsPerUnit
  if (units === 0n || !/(memory|storage)$/.test(resource)) return String(units)
  const factors = [
    ['Gi', 2n ** 30n],
    ['Mi', 2n ** 20n],
    ['G', 10n ** 9n],
    ['M', 10n ** 6n],
    ['Ki', 1024n],
  ] as const
  const [suffix, factor] = factors.find(([, size]) => units % size === 0n) ?? ['', 1n]
  return `${units / factor}${suffix}`
}
