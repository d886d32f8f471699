import { t } from '../../i18n/index.ts'
import { compareMinors } from '../../core/text/formats/minor.ts'
import { parseVersion, compareVersions } from '../../core/text/go/semver.ts'
import { type ImportedRelease, createCautionNote } from '../result.ts'
import { describeMissingChart, parseExactChartVersion } from './chart-version-in-text.ts'

// A values file that is downloaded from the wizard starts with a comment that names its chart version.
// `helm upgrade` does not update that header, so any other source of a version wins, and output that relies
// on the header says so.

/** Matches the versions that we can compare: `0.36`, `v0.36.1` or `0.36.1-rc.2`. */
const comparableVersionPattern = /^v?\d{1,4}\.\d{1,4}(?:\.\d{1,4}(?:-rc\.[1-9]\d?)?)?$/

/**
 * Takes a release whose chart version was read from the header, and records that source. If the values need a
 * later chart, the version is dropped with a note instead.
 */
export function keepHeaderVersionUnlessOutdated(release: ImportedRelease): ImportedRelease {
  const { declaredChart, exactChartVersion, compatibleMinors } = release
  if (!declaredChart || exactChartVersion === null) return release
  const headerMinor = declaredChart.minor
  const isHeaderOutdated =
    compatibleMinors.length > 0 && compatibleMinors.every((minor) => compareMinors(minor, headerMinor) > 0)
  if (isHeaderOutdated) {
    const message = t`Chart ${exactChartVersion} from the header comment is ignored, because some settings need a later one.`
    return { ...removeChartVersion(release), notes: [...release.notes, createCautionNote(message)] }
  }
  const versionSource = t`the header comment of the file`
  return { ...release, declaredChart: { minor: headerMinor, versionSource, isFromHeader: true } }
}

/** Removes the chart version if it comes from the header. */
export function dropHeaderVersion<Release extends ImportedRelease>(release: Release): Release {
  // Any other source of a missing version gives a range, or sets `exactChartVersion` too.
  const { missingChartVersion = null, exactChartVersion } = release
  const headerVersion = exactChartVersion === null ? parseExactChartVersion(missingChartVersion) : null
  if (headerVersion !== null) {
    const notes = release.notes.filter(({ message }) => message !== describeMissingChart(headerVersion))
    return { ...release, missingChartVersion: undefined, notes }
  }
  return release.declaredChart?.isFromHeader ? removeChartVersion(release) : release
}

/** Without a declared version, the values are read for the newest chart that has all of their settings. */
function removeChartVersion<Release extends ImportedRelease>(release: Release): Release {
  // `compatibleMinors` is sorted with the newest first.
  const [newestCompatibleMinor] = release.compatibleMinors
  const targetMinor = newestCompatibleMinor ?? release.targetMinor
  return { ...release, exactChartVersion: null, declaredChart: null, targetMinor }
}

/** Returns the chart version if it comes from the header, and otherwise undefined. */
export function getVersionKnownOnlyFromHeader(release: ImportedRelease): string | undefined {
  if (!release.declaredChart?.isFromHeader) return undefined
  return release.exactChartVersion ?? undefined
}

export function describeVersionFromHeader(version: string): string {
  return t`Chart ${version} is taken from the header comment, which may be outdated.`
}

/** Checks whether the version in the header is older than the running one, or cannot be compared with it. */
export function canHeaderVersionCauseDowngrade(release: ImportedRelease, runningVersion: string): boolean {
  const headerVersion = getVersionKnownOnlyFromHeader(release)
  if (headerVersion === undefined) return false
  const canCompare =
    comparableVersionPattern.test(headerVersion) && comparableVersionPattern.test(runningVersion)
  if (!canCompare) return true
  return compareVersions(parseVersion(headerVersion), parseVersion(runningVersion)) < 0
}
