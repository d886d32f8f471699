import { isLaterPatchOfSameMinor, toMinor } from '../../text/formats/minor.ts'
import { chartMinorsNewestFirst } from '../catalog/catalog.ts'
import { getListedCharts } from './chart-source.ts'
import type { ListedChart } from './listed-chart.ts'

/** Repeats the version of each stored catalog, because versions are chosen before any catalog is loaded. */
const builtInPatchByMinor: Readonly<Record<string, number>> = {
  '0.20': 6,
  '0.21': 6,
  '0.22': 6,
  '0.23': 3,
  '0.24': 2,
  '0.25': 2,
  '0.26': 5,
  '0.27': 3,
  '0.28': 2,
  '0.29': 3,
  '0.30': 5,
  '0.31': 3,
  '0.32': 3,
  '0.33': 4,
  '0.34': 7,
  '0.35': 3,
  '0.36': 1,
  '0.37': 7,
  '0.38': 0,
}

/** Returns `0.36.1` for `0.36`, and undefined for anything but a built-in minor version. */
export const findBuiltInVersion = (minor: string): string | undefined =>
  chartMinorsNewestFirst.includes(minor) ? `${minor}.${builtInPatchByMinor[minor] ?? 0}` : undefined

/** Lists the verified releases of a minor version without its release candidates, newest first. */
export const listFinalReleases = (minor: string, listed = getListedCharts()): ListedChart[] =>
  listed.filter(({ version, verified }) => verified && toMinor(version) === minor && !version.includes('-'))

/**
 * Returns the version that the wizard chooses for a minor version: its newest release, built in or listed,
 * that is not held back.
 */
export function findNewestPatch(minor: string, listed = getListedCharts()): string | undefined {
  const builtInVersion = findBuiltInVersion(minor)
  const releases = listFinalReleases(minor, listed)
  const listedVersion = releases.find(({ heldBack }) => !heldBack)?.version
  if (releases.some(({ version, heldBack }) => heldBack && version === builtInVersion)) return listedVersion
  if (builtInVersion === undefined || listedVersion === undefined) return builtInVersion ?? listedVersion
  return isLaterPatchOfSameMinor(listedVersion, builtInVersion) ? listedVersion : builtInVersion
}
