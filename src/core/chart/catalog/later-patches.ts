import type { Catalog } from './catalog.ts'
import { findNewestPatch, listFinalReleases } from '../releases/newest-patch.ts'
import { isLaterPatchOfSameMinor, toMinor } from '../../text/formats/minor.ts'

/**
 * For some minor versions of the chart, our templates come from a patch version that is not the latest. This
 * table has the latest patch version of each such minor version.
 * Source: a user's notes, which name these charts with their digests.
 * @checked 2026-12-29
 */
const latestPatchVersionsByMinor: Readonly<Record<string, string>> = {
  '0.34': '0.34.9',
  '0.35': '0.35.5',
  '0.36': '0.36.4',
}

/** Unlike `findNewestPatch`, this also counts a release of which we only know that it exists. */
export function getLatestPatchVersion({ chartVersion }: Pick<Catalog, 'chartVersion'>): string {
  const minor = toMinor(chartVersion)
  const newestVersion = findNewestPatch(minor) ?? chartVersion
  const reportedVersion = latestPatchVersionsByMinor[minor] ?? chartVersion
  const isHeldBack = listFinalReleases(minor).some(
    ({ version, heldBack }) => heldBack && version === reportedVersion,
  )
  return [newestVersion, ...(isHeldBack ? [] : [reportedVersion])].reduce(
    (latest, version) => (isLaterPatchOfSameMinor(version, latest) ? version : latest),
    chartVersion,
  )
}
