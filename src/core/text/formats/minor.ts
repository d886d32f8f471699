// Reads and compares chart versions (`0.36`), Kubernetes versions (`1.35`, `v1.35.2`, `1.35+`) and chart IDs.
// The ID of a built-in chart is its minor version. A chart package that the user loaded has an ID with a hash
// of its files, such as `0.99.0@<hash>`, or `0.36+5.1.0@<hash>` for a fork with the version 5.1.0.

/**
 * Returns the second number of a version: 36 for `0.36`, 35 for `v1.35.2` or `1.35+`, or null if there is
 * none.
 */
export function parseMinorNumber(version: string | null | undefined): number | null {
  const minorText = /^v?\d+\.(?<minor>\d+)/.exec(version ?? '')?.groups?.['minor']
  return minorText === undefined ? null : Number(minorText)
}

/** Matches `0.35.3` or `0.36.0-rc.1`. */
export const exactVersionPattern = /^\d{1,3}\.\d{1,4}\.\d{1,4}[\w.+-]{0,64}$/

/** Returns `0.39` for `v0.39.1` and for `0.39.1@<hash>`; empty if the text starts with no version. */
export const toMinor = (version: string): string => /^v?(\d+\.\d+)/.exec(version)?.[1] ?? ''

/** Returns the patch release of a version: 7 for `0.37.7`, or null if there is none. */
export function parsePatchNumber(version: string): number | null {
  const patchText = /^v?\d+\.\d+\.(?<patch>\d+)/.exec(version)?.groups?.['patch']
  return patchText === undefined ? null : Number(patchText)
}

/**
 * Checks whether a chart ID stands for a chart package that the user loaded, instead of a built-in version.
 */
export const isChartPackageId = (chartId: string): boolean => chartId.includes('@')

/** Returns the version to show for a chart ID: `0.36` for `0.36`, and `5.1.0` for `0.36+5.1.0@<hash>`. */
export function formatChartVersion(chartId: string): string {
  // Only the ID of a fork has a `+`, which its own version follows.
  const versionAndHash = chartId.replace(/^[^@]*\+/, '')
  return versionAndHash.replace(/@.*$/, '')
}

/**
 * Returns a negative number if the minor version `a` (`0.24`) is older than `b`, 0 if they are equal, else a
 * positive one.
 */
export function compareMinors(a: string, b: string): number {
  // `parseInt` stops at the first dot, so it reads the major number.
  const majorDifference = Number.parseInt(a) - Number.parseInt(b)
  if (majorDifference) return majorDifference
  // A version without a minor number comes before all that have one.
  return (parseMinorNumber(a) ?? -1) - (parseMinorNumber(b) ?? -1)
}

export const isMinorAtLeast = (minor: string, minimum: string): boolean => compareMinors(minor, minimum) >= 0

/** Returns the next chart minor version: `0.33` for `0.32`. */
export const getNextMinor = (minor: string): string => `0.${(parseMinorNumber(minor) ?? 0) + 1}`

/** For example, `0.36.4` is a later patch release than the base version `0.36.1`, but `0.37.4` is not. */
export function isLaterPatchOfSameMinor(version: string, baseVersion: string): boolean {
  if (parseMinorNumber(version) !== parseMinorNumber(baseVersion)) return false
  return (parsePatchNumber(version) ?? 0) > (parsePatchNumber(baseVersion) ?? 0)
}

/** Both `0.36.4` and `0.37.0` are later than `0.36.1`. A minor version counts as its first release. */
export const isLaterRelease = (version: string, baseVersion: string): boolean =>
  compareMinors(toMinor(version), baseVersion) > 0 || isLaterPatchOfSameMinor(version, baseVersion)
