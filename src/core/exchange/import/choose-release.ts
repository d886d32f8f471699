import { t } from '../../../i18n/index.ts'
import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { isObject } from '../../text/json.ts'
import { hasExternalPlaceholder } from '../../text/values/placeholders.ts'
import { isSameJson } from '../../text/values/tree.ts'
import type { FoundRelease } from './found-release.ts'
import { resolveChartOfArchive, isLoftChartRepository, isVclusterChart } from './vcluster-chart-name.ts'
import { createImportFailure, type ImportFailure, type ImportOptions } from './result.ts'
import { findVclusterSubchartValues } from './subchart-values.ts'
import { detectValuesFormat } from './values-format.ts'

// An imported text can install several Helm releases, of any chart. This file selects the one to import.

/** A label tells the user which release is meant, such as `team-a/dev`. */
type ReleasesByLabel = ReadonlyMap<string, FoundRelease>

/** How sure we are that a release installs vCluster. */
const certainty = { none: 0, likely: 1, certain: 2 } as const

/** Another chart may share some keys with vCluster, but only a copy of vCluster's chart has these maps. */
const vclusterOnlySections = ['controlPlane', 'sync']

const maxShownLabels = 20
const maxShownChartNames = 5

/**
 * Selects the release that most certainly installs vCluster. If there are several, the option `release` must
 * name exactly one of them; otherwise the failure lists their labels.
 */
export function chooseRelease(
  candidates: readonly FoundRelease[],
  knownSettings: KnownSettingsTree,
  options: ImportOptions,
): FoundRelease | ImportFailure {
  const ratings = candidates.map((release) => ({ release, rating: rateCertainty(release, knownSettings) }))
  const bestRating = Math.max(...ratings.map(({ rating }) => rating))
  if (bestRating === certainty.none) return createOtherChartFailure(candidates)

  const bestReleases = ratings.filter(({ rating }) => rating === bestRating).map(({ release }) => release)
  const releasesByLabel = labelDistinctReleases(bestReleases)
  const soleRelease = findSoleRelease([...releasesByLabel.values()])
  const selectedRelease = soleRelease ?? findRequestedRelease(releasesByLabel, options.release)
  if (!selectedRelease) return createSeveralReleasesFailure(releasesByLabel)
  // The chart may be named by its archive, whose file name contains both the chart's name and its version.
  return resolveChartOfArchive(selectedRelease)
}

function rateCertainty(release: FoundRelease, knownSettings: KnownSettingsTree): number {
  const { chart, kind } = release
  // A release from vCluster's config Secret or from an install command is only ever read if it is vCluster.
  if (kind === 'config-secret' || kind === 'command') return certainty.certain
  if (chart.name !== null && isVclusterChart(chart.name)) return certainty.certain
  return isLikelyVcluster(release, knownSettings) ? certainty.likely : certainty.none
}

/**
 * Judges a release by its values and repository, if the name of its chart does not show that it is vCluster.
 */
function isLikelyVcluster({ chart, values }: FoundRelease, knownSettings: KnownSettingsTree): boolean {
  const hasVclusterSubchart = findVclusterSubchartValues(values, knownSettings) !== null
  if (hasVclusterSubchart) return true
  const isUnknownLoftChart =
    hasExternalPlaceholder(chart.name ?? '') && isLoftChartRepository(chart.repository ?? '')
  if (isUnknownLoftChart) return true

  // The format is `unrelated` if no key is a vCluster setting, and `current` for the settings since 0.20.
  const format = detectValuesFormat(values, knownSettings)
  if (chart.name === null) return format !== 'unrelated'
  return format === 'current' && vclusterOnlySections.some((key) => isObject(values[key]))
}

/**
 * Labels the releases, and keeps only the newest revision of each. If two different releases have the same
 * label, the later one gets its position in the list as a suffix: `dev`, `prod`, `dev (3)`.
 */
function labelDistinctReleases(releases: readonly FoundRelease[]): ReleasesByLabel {
  const releasesByLabel = new Map<string, FoundRelease>()
  for (const release of releases) {
    const label = formatLabel(release)
    const earlierRelease = releasesByLabel.get(label)
    if (!earlierRelease || hasNewerRevision(release, earlierRelease)) {
      releasesByLabel.set(label, release)
    } else if (isDistinctRelease(release, earlierRelease)) {
      releasesByLabel.set(`${label} (${releasesByLabel.size + 1})`, release)
    }
  }
  return releasesByLabel
}

function formatLabel({ release: { name, namespace }, title }: FoundRelease): string {
  if (name === undefined) return title
  return namespace === undefined ? name : `${namespace}/${name}`
}

function hasNewerRevision(release: FoundRelease, earlierRelease: FoundRelease): boolean {
  return (release.revision ?? 0) > (earlierRelease.revision ?? 0)
}

/**
 * Checks whether two releases with the same label really differ, and are not two descriptions or revisions of
 * one.
 */
function isDistinctRelease(release: FoundRelease, earlierRelease: FoundRelease): boolean {
  // Releases of different kinds, such as an install command and a config Secret, count as descriptions of one
  // release, even if their values differ.
  if (release.kind !== earlierRelease.kind) return false
  const hasRevisions = release.revision !== undefined || earlierRelease.revision !== undefined
  return !hasRevisions && !isSameJson(release.values, earlierRelease.values)
}

function findSoleRelease(releases: readonly FoundRelease[]): FoundRelease | undefined {
  return releases.length === 1 ? releases[0] : undefined
}

/** Returns the only release that has the requested text as its label, name or title. */
function findRequestedRelease(
  releasesByLabel: ReleasesByLabel,
  requestedName: string | undefined,
): FoundRelease | undefined {
  if (requestedName === undefined) return undefined
  const matchingReleases: FoundRelease[] = []
  for (const [label, candidate] of releasesByLabel) {
    const { name } = candidate.release
    const acceptedNames = [label, name, candidate.title]
    if (acceptedNames.includes(requestedName)) matchingReleases.push(candidate)
  }
  return findSoleRelease(matchingReleases)
}

function createSeveralReleasesFailure(releasesByLabel: ReleasesByLabel): ImportFailure {
  const labels = [...releasesByLabel.keys()]
  const [firstRelease] = releasesByLabel.values()
  const shownLabels = labels.slice(0, maxShownLabels).join(', ')
  return {
    ok: false,
    reason: 'several',
    options: labels,
    message: t`This text installs ${labels.length} virtual clusters: ${shownLabels}. Choose one.`,
    line: getDocumentLineNumber(firstRelease),
    column: 1,
  }
}

function createOtherChartFailure(releases: readonly FoundRelease[]): ImportFailure {
  const [firstRelease] = releases
  const title = firstRelease?.title ?? ''
  const chartNames = new Set(releases.map(({ chart }) => chart.name ?? '?'))
  const shownNames = [...chartNames].slice(0, maxShownChartNames).join(', ')
  const hasPlaceholderName = releases.some(({ chart }) => hasExternalPlaceholder(chart.name ?? ''))
  const message = hasPlaceholderName
    ? t`${title} installs ${shownNames}. Another tool fills in this name, so it may not be vCluster.`
    : t`${title} installs ${shownNames}, not vCluster.`
  return createImportFailure('unrecognised', message, getDocumentLineNumber(firstRelease))
}

/** Returns the line, from 1, in which the YAML document of a release starts. */
function getDocumentLineNumber(release: FoundRelease | undefined): number {
  return (release?.document.linesBefore ?? 0) + 1
}
