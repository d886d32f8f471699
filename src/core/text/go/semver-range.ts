import { compareVersions, parseVersion, prereleaseAndBuildSource, type SemanticVersion } from './semver.ts'
import { createGoError } from './template/value.ts'

// Checks versions against ranges like Masterminds/semver 3.4, the Go library that Helm uses. A range such as
// `>=1.20 <2 || ^3.1` has alternatives, separated by `||`. Each consists of comparisons that must all hold.

/** One comparison of a range, such as `>=1.20` or `1.x`. */
interface Comparison {
  /** It is empty if the comparison has only a version. */
  readonly operator: string
  /** The version to compare with. Its missing numbers and wildcards are 0. */
  readonly target: SemanticVersion
  /** The last number that is given: `major` for `1` and `1.x`, `patch` for `1.2.3`, and `none` for `x`. */
  readonly precision: 'none' | 'major' | 'minor' | 'patch'
}

const optionalOperatorSource = '(?<operator>!=|>=|=>|<=|=<|~>|[=<>~^])?'
const numberOrWildcardSource = String.raw`\d+|[xX*]`
const versionWithWildcardsSource = String.raw`v?(?<major>${numberOrWildcardSource})(?:\.(?<minor>${numberOrWildcardSource}))?(?:\.(?<patch>${numberOrWildcardSource}))?`
const separatorOrEndSource = String.raw`(?:\s*,\s*|\s+|$)`
/** Matches the first comparison of a text with the separator after it, such as `>= 1.20-0, `. */
const firstComparisonPattern = new RegExp(
  String.raw`^${optionalOperatorSource}\s*${versionWithWildcardsSource}${prereleaseAndBuildSource}${separatorOrEndSource}`,
)
/** Matches `1.2 - 1.4`. */
const hyphenRangePattern = /(?<lowest>\S+)\s+-\s+(?<highest>\S+)/g

/**
 * Checks whether a version is within a range such as `>=1.20-0 <2 || ^3.1`.
 * @throws HelmError if the range is invalid
 */
export function satisfiesVersionRange(range: string, version: SemanticVersion): boolean {
  const rangeWithoutHyphens = range.replace(hyphenRangePattern, '>=$<lowest> <=$<highest> ')
  const alternatives = rangeWithoutHyphens.split('||').map(parseComparisons)
  return alternatives.some((comparisons) => satisfiesAlternative(version, comparisons))
}

function parseComparisons(alternative: string): readonly Comparison[] {
  const comparisons: Comparison[] = []
  let remainingText = alternative.trim()
  do {
    const match = firstComparisonPattern.exec(remainingText)
    if (!match?.groups) throw createGoError(`improper constraint: ${alternative}`)
    comparisons.push(createComparison(match.groups))
    remainingText = remainingText.slice(match[0].length)
  } while (remainingText !== '')
  return comparisons
}

/** Everything after the first wildcard is ignored, so `1.x.3` is the same as `1`. */
function createComparison(groups: Readonly<Record<string, string>>): Comparison {
  const { operator = '', major, minor, patch, prerelease } = groups
  const parseTarget = (numbers: string) => parseVersion(prerelease ? `${numbers}-${prerelease}` : numbers)
  if (!isNumber(major)) return { operator, target: parseTarget('0.0.0'), precision: 'none' }
  if (!isNumber(minor)) return { operator, target: parseTarget(`${major}.0.0`), precision: 'major' }
  if (!isNumber(patch)) return { operator, target: parseTarget(`${major}.${minor}.0`), precision: 'minor' }
  return { operator, target: parseTarget(`${major}.${minor}.${patch}`), precision: 'patch' }
}

function isNumber(text: string | undefined): boolean {
  return text !== undefined && /^\d+$/.test(text)
}

/** A prerelease only matches an alternative that mentions a prerelease. */
function satisfiesAlternative(version: SemanticVersion, comparisons: readonly Comparison[]): boolean {
  const allowsPrereleases = comparisons.some(({ target }) => target.prerelease !== '')
  if (version.prerelease !== '' && !allowsPrereleases) return false
  return comparisons.every((comparison) => satisfiesComparison(version, comparison))
}

function satisfiesComparison(version: SemanticVersion, comparison: Comparison): boolean {
  const { operator, target, precision } = comparison
  // A lone wildcard, as in `x` or `>=*`, has the target 0.0.0.
  const isLoneWildcard = precision === 'none'
  const order = compareVersions(version, target)
  // A "series" is all versions of one major or minor version, such as `1.x` or `1.2`.
  const targetsSeries = precision === 'major' || precision === 'minor'
  const isInSeries = targetsSeries && isInTargetSeries(version, comparison)
  switch (operator) {
    case '!=':
      return targetsSeries ? differsFromSeries(version, comparison) : order !== 0
    case '>':
      // `>1.2` starts at 1.3.0, not at 1.2.1.
      return order > 0 && !isInSeries
    case '<':
      return order < 0
    case '>=':
    case '=>':
      return order >= 0
    case '<=':
    case '=<':
      // For `<=*`, the Go library accepts every patch release of 0.0.
      if (isLoneWildcard) return version.major === 0 && version.minor === 0
      // `<=1.2` includes 1.2.9.
      return order <= 0 || isInSeries
    case '^':
      return order >= 0 && isWithinCaretLimit(version, comparison)
    case '':
    case '=':
      if (isLoneWildcard) return order >= 0
      return targetsSeries ? order >= 0 && isInSeries : order === 0
    default:
      // The remaining operators are `~` and `~>`. For a series, they mean the same as `=`.
      return order >= 0 && (targetsSeries ? isInSeries : isWithinTildeLimit(version, target))
  }
}

/** Checks a version against a target such as `1.x` or `1.2.x`. */
function isInTargetSeries(version: SemanticVersion, { target, precision }: Comparison): boolean {
  if (version.major !== target.major) return false
  return precision === 'major' || version.minor === target.minor
}

/**
 * As in the Go library, `!=1.2.x` also accepts a version of that series whose prerelease differs from the
 * target's, but `!=1.x` does not.
 */
function differsFromSeries(version: SemanticVersion, comparison: Comparison): boolean {
  if (!isInTargetSeries(version, comparison)) return true
  return comparison.precision === 'minor' && version.prerelease !== comparison.target.prerelease
}

/** `~1.2.3` ends before 1.3.0. As an exception, `~0.0.0` has no upper limit. */
function isWithinTildeLimit(version: SemanticVersion, target: SemanticVersion): boolean {
  const isTargetZero = target.major === 0 && target.minor === 0 && target.patch === 0
  return isTargetZero || (version.major === target.major && version.minor === target.minor)
}

/**
 * The numbers up to the first that is not 0 must be equal: `^1.2.3` ends before 2.0.0, and `^0.2.3` before
 * 0.3.0.
 */
function isWithinCaretLimit(version: SemanticVersion, { target, precision }: Comparison): boolean {
  if (version.major !== target.major) return false
  if (target.major > 0 || precision === 'major') return true
  if (version.minor !== target.minor) return false
  if (target.minor > 0 || precision === 'minor') return true
  return version.patch === target.patch
}
