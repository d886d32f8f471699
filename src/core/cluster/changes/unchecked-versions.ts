import { t } from '../../../i18n/index.ts'
import { chartMinorsNewestFirst } from '../../chart/catalog/catalog.ts'
import { getListedCharts } from '../../chart/releases/chart-source.ts'
import { getReleaseNotesUrl, isNewerThanRules } from '../../chart/releases/resolve-version.ts'
import { compareMinors, toMinor } from '../../text/formats/minor.ts'
import { type ChangeEffect, createEffect } from './effect.ts'
import { getChartMinor, type RenderedRelease } from './rendered-release.ts'
import { listUncheckedValuePaths } from './unchecked-values.ts'

// The package of a newer minor version gives us its manifests, but not what its program does.

/** The part of a change that only the release notes can answer. */
export interface UncheckedVersions {
  readonly text: string
  /** Oldest first. */
  readonly releaseNotes: readonly { readonly version: string; readonly url: string }[]
}

/** Checks whether the chart version changes to or from one for which we have no upgrade notes. */
export function isUpgradeUnchecked(from: RenderedRelease, to: RenderedRelease): boolean {
  const changesVersion = from.catalog.chartVersion !== to.catalog.chartVersion
  return changesVersion && [from, to].map(getChartMinor).some(isNewerThanRules)
}

/** Checks whether a change can do more than its effects say. */
export function mayEffectsBeIncomplete(from: RenderedRelease, to: RenderedRelease): boolean {
  return (
    from.rejectedOriginal !== undefined ||
    isUpgradeUnchecked(from, to) ||
    listUncheckedValuePaths(from, to).length > 0
  )
}

export function listUncheckedUpgradeEffects(
  from: RenderedRelease,
  to: RenderedRelease,
): readonly ChangeEffect[] {
  return isUpgradeUnchecked(from, to) ? [createEffect('upgrade-not-checked')] : []
}

/** Returns null if our rules cover both releases. */
export function findUncheckedVersions(from: RenderedRelease, to: RenderedRelease): UncheckedVersions | null {
  const [oldest = '', newest = ''] = [from, to].map(getChartMinor).toSorted(compareMinors)
  if (!isNewerThanRules(newest)) return null
  const [lastKnownMinor = ''] = chartMinorsNewestFirst
  const isUpgrade = isUpgradeUnchecked(from, to)
  const text = isUpgrade
    ? t`Our rules and upgrade notes end at vCluster ${lastKnownMinor}. The effects follow from the manifests: later data migrations, renamed settings, changed behaviour, known bugs and the rollback are not checked.`
    : t`Our rules end at vCluster ${lastKnownMinor}. The effects follow from the manifests: newer settings and changed behaviour are not checked.`
  if (isUpgrade && oldest === newest) {
    const version = to.catalog.chartVersion
    return { text, releaseNotes: [{ version, url: getExactReleaseNotesUrl(version) }] }
  }
  const minorsOnTheWay = getListedCharts()
    .map(({ version }) => toMinor(version))
    .filter((minor) => compareMinors(minor, oldest) > 0 && compareMinors(minor, newest) < 0)
  const minors = [...new Set([...minorsOnTheWay, newest])].filter(isNewerThanRules).toSorted(compareMinors)
  return { text, releaseNotes: minors.map((version) => ({ version, url: getReleaseNotesUrl(version) })) }
}

export const getExactReleaseNotesUrl = (version: string): string =>
  `https://github.com/loft-sh/vcluster/releases/tag/v${encodeURIComponent(version)}`

/** Returns the lines for "Not checked" in a report. */
export function describeUncheckedVersions(from: RenderedRelease, to: RenderedRelease): readonly string[] {
  const unchecked = findUncheckedVersions(from, to)
  if (!unchecked) return []
  return [unchecked.text, ...unchecked.releaseNotes.map(({ url }) => `${t`Release notes:`} ${url}`)]
}
