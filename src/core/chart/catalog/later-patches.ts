import type { Catalog } from './catalog.ts'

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

/** Returns the latest patch version that is known to exist in the minor version of a chart. */
export const getLatestPatchVersion = ({
  minor,
  chartVersion,
}: Pick<Catalog, 'minor' | 'chartVersion'>): string => latestPatchVersionsByMinor[minor] ?? chartVersion
