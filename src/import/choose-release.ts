import { t } from '../i18n/index.ts'
import type { KnownSettingsTree } from '../core/chart/catalog/lifetimes.ts'
import { isObject } from '../core/text/json.ts'
import { hasExternalPlaceholder } from '../core/text/values/placeholders.ts'
import { isSameJson } from '../core/text/values/tree.ts'
import type { FoundRelease } from './found-release.ts'
import { resolveChartAddress, isLoftChartRepository, isVclusterChart } from './vcluster-chart-name.ts'
import { createImportFailure, type ImportFailure, type ImportOptions } from './result.ts'
import { findVclusterSubchartValues } from './subchart-values.ts'
import { detectValuesFormat } from './versions/values-format.ts'

// An imported text can install several Helm releases, of any chart. This file selects the one to import.
//
// Every found release has a `title`, which says where it was found, such as "Argo CD Application dev". Its
// field `release` holds the name and the namespace, as far as the text states them.

/**
 * When the user must choose a release, each one is listed under a label. The label is the namespace and name,
 * such as `team-a/dev`. A release without a name has its title as its label.
 */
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
  return resolveChartAddress(selectedRelease)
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
  // If the chart's name is a placeholder such as `${CHART}`, another tool fills it in. In the repository of
  // Loft, the maker of vCluster, that name probably stands for vCluster.
  const hasPlaceholderName = hasExternalPlaceholder(chart.name ?? '')
  if (hasPlaceholderName && isLoftChartRepository(chart.repository ?? '')) return true

  // The format is `unrelated` if no key is a vCluster setting, and `current` for the settings since 0.20.
  const format = detectValuesFormat(values, knownSettings)
  if (chart.name === null) return format !== 'unrelated'
  return format === 'current' && vclusterOnlySections.some((key) => isObject(values[key]))
}

/** Labels the releases. A release that the text describes several times gets only one entry. */
function labelDistinctReleases(releases: readonly FoundRelease[]): ReleasesByLabel {
  const releasesByLabel = new Map<string, FoundRelease>()
  for (const release of releases) {
    const label = formatLabel(release)
    const earlierRelease = releasesByLabel.get(label)
    if (!earlierRelease) {
      releasesByLabel.set(label, release)
    } else if (isSameRelease(release, earlierRelease)) {
      releasesByLabel.set(label, pickNewerRevision(release, earlierRelease))
    } else {
      // Another release has this label already, so add the position in the list: `dev`, `prod`, `dev (3)`.
      releasesByLabel.set(`${label} (${releasesByLabel.size + 1})`, release)
    }
  }
  return releasesByLabel
}

function formatLabel({ release: { name, namespace }, title }: FoundRelease): string {
  if (name === undefined) return title
  return namespace === undefined ? name : `${namespace}/${name}`
}

/** Checks whether two entries with the same label are just two descriptions or revisions of one release. */
function isSameRelease(release: FoundRelease, earlierRelease: FoundRelease): boolean {
  // Entries of different kinds, such as an install command and a config Secret, count as descriptions of one
  // release, even if their values differ.
  if (release.kind !== earlierRelease.kind) return true
  const hasRevisions = release.revision !== undefined || earlierRelease.revision !== undefined
  return hasRevisions || isSameJson(release.values, earlierRelease.values)
}

/** Returns the entry with the higher Helm revision. In a tie, the entry that is earlier in the text wins. */
function pickNewerRevision(release: FoundRelease, earlierRelease: FoundRelease): FoundRelease {
  return (release.revision ?? 0) > (earlierRelease.revision ?? 0) ? release : earlierRelease
}

function findSoleRelease(releases: readonly FoundRelease[]): FoundRelease | undefined {
  return releases.length === 1 ? releases[0] : undefined
}

/** Returns the only release that the user's choice fits. The user may give a label, a name or a title. */
function findRequestedRelease(
  releasesByLabel: ReleasesByLabel,
  userChoice: string | undefined,
): FoundRelease | undefined {
  if (userChoice === undefined) return undefined
  const matchingEntries = [...releasesByLabel].filter(([label, { release, title }]) =>
    [label, release.name, title].includes(userChoice),
  )
  return findSoleRelease(matchingEntries.map(([, foundRelease]) => foundRelease))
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
