import { t } from '../../../i18n/index.ts'
import { compareMinors } from '../../text/formats/minor.ts'
import { parseVersion, compareVersions } from '../../text/go/semver.ts'
import { type ImportedRelease, createCautionNote } from './result.ts'

// A values file that is downloaded from the wizard starts with a comment that names its chart version. The
// comment is not updated by `helm upgrade`, so any other source of a version wins, and output that relies on
// it says so. A release's `fits` lists the minor versions that have all its settings, and `target` is the one
// in use.

/** Returns the chart version if the header comment is its only source. */
export const getHeaderVersion = ({ declaredChart, exactChartVersion }: ImportedRelease): string | undefined =>
  declaredChart?.isFromHeader && exactChartVersion !== null ? exactChartVersion : undefined

export const describeHeaderVersion = (version: string): string =>
  t`Chart ${version} is taken from the header comment, which may be outdated.`

export const dropHeaderVersion = <Release extends ImportedRelease>(release: Release): Release =>
  release.declaredChart?.isFromHeader
    ? {
        ...release,
        exactChartVersion: null,
        declaredChart: null,
        targetMinor: release.compatibleMinors[0] ?? release.targetMinor,
      }
    : release

/** Marks the version as coming from the header comment, or drops it if the values need a later chart. */
export function acceptHeaderVersion(release: ImportedRelease): ImportedRelease {
  const { declaredChart, exactChartVersion, compatibleMinors, notes } = release
  if (!declaredChart || exactChartVersion === null) return release
  const markedRelease: ImportedRelease = {
    ...release,
    declaredChart: {
      minor: declaredChart.minor,
      versionSource: t`the header comment of the file`,
      isFromHeader: true,
    },
  }
  const isOutdated =
    compatibleMinors.length > 0 &&
    compatibleMinors.every((minor) => compareMinors(minor, declaredChart.minor) > 0)
  if (!isOutdated) return markedRelease
  const note = t`Chart ${exactChartVersion} from the header comment is ignored, because some settings need a later one.`
  return { ...dropHeaderVersion(markedRelease), notes: [...notes, createCautionNote(note)] }
}

/** Checks whether a header comment would downgrade the running version, or cannot be compared with it. */
export function isHeaderBehind(release: ImportedRelease, running: string): boolean {
  const version = getHeaderVersion(release)
  if (version === undefined || !isVersion(version) || !isVersion(running)) return version !== undefined
  return compareVersions(parseVersion(version), parseVersion(running)) < 0
}

const isVersion = (text: string): boolean => /^v?\d{1,4}\.\d{1,4}(?:\.\d{1,4}(?:-rc\.[1-9]\d?)?)?$/.test(text)
