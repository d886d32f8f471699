import { createHash } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { loadCatalog, chartMinorsNewestFirst } from '../../../src/core/chart/catalog/catalog.ts'
import { fromYaml } from '../../../src/core/text/go/read-yaml.ts'
import { compareVersions, parseVersion } from '../../../src/core/text/go/semver.ts'
import { isObject, type Json } from '../../../src/core/text/json.ts'
import { openChartPackage } from '../../../src/core/chart/package/open-package.ts'
import { download, downloadChart } from './download.ts'

/** A package stored with the site, as `index.json` lists it for the page. */
export interface StoredChart {
  readonly version: string
  /** Its ID in configs and links. */
  readonly id: string
  readonly file: string
}

interface Release {
  readonly version: string
  /** Empty if the repository lists none. */
  readonly digest: string
  /** As in the repository: it may be relative, or no address at all. */
  readonly url: string
}

const largest = { index: 50 * 1024 ** 2, chart: 5 * 1024 ** 2 }
/** A longer list would not be useful. */
const most = 40

const list = (value: Json | undefined): readonly Json[] =>
  Array.isArray(value) ? (value as readonly Json[]) : []
const text = (value: Json | undefined): string => (typeof value === 'string' ? value : '')

/**
 * The releases of the vCluster chart in a repository's `index.yaml`, without release candidates, newest
 * first.
 */
function releasesIn(index: Json): Release[] {
  const entries = isObject(index) && isObject(index['entries']) ? list(index['entries']['vcluster']) : []
  return entries
    .filter(isObject)
    .map((entry) => ({
      version: text(entry['version']).replace(/^v/, ''),
      digest: text(entry['digest']).replace(/^sha256:/, ''),
      url: text(list(entry['urls'])[0]),
    }))
    .filter(({ version }) => /^\d+\.\d+\.\d+$/.test(version))
    .toSorted((a, b) => compareVersions(parseVersion(b.version), parseVersion(a.version)))
}

const minorOfVersion = (version: string): string => version.replace(/\.\d+$/, '')

/** Whether a release is newer than the built-in one of its minor version. */
async function isNews({ version }: Release): Promise<boolean> {
  const minor = minorOfVersion(version)
  const known = await loadCatalog(minor)
  const oldest = parseVersion(`${chartMinorsNewestFirst.at(-1)}.0`)
  const than = known ? parseVersion(known.chartVersion) : oldest
  return compareVersions(parseVersion(version), than) > 0
}

/**
 * Stores the packages of a Helm repository that are newer than the built-in versions, and an `index.json`, in
 * a folder of the site. Each must be a readable chart, with the digest from the repository if there is one,
 * as in Helm; others are reported and skipped.
 * @throws if the repository cannot be reached or read
 */
export async function storeCharts(
  repo: string,
  folder: string,
  log: (line: string) => void,
): Promise<readonly StoredChart[]> {
  const index = await download(`${repo.replace(/\/$/, '')}/index.yaml`, largest.index)
  const releases = releasesIn(fromYaml(new TextDecoder().decode(index)))
  if (releases.length === 0) throw new Error(`${repo} has no chart vcluster`)
  const news: Release[] = []
  for (const release of releases) if (news.length < most && (await isNews(release))) news.push(release)
  mkdirSync(folder, { recursive: true })
  const stored: StoredChart[] = []
  for (const release of news)
    try {
      stored.push(await storeOne(release, repo, folder))
    } catch (error) {
      log(`${release.version}: skipped: ${error instanceof Error ? error.message : String(error)}`)
    }
  writeFileSync(join(folder, 'index.json'), `${JSON.stringify(stored)}\n`)
  return stored
}

async function storeOne(
  { version, digest, url }: Release,
  repo: string,
  folder: string,
): Promise<StoredChart> {
  const address = new URL(url, `${repo.replace(/\/$/, '')}/`).href
  const { data, digest: promised } = await downloadChart(address, version, largest.chart)
  const found = createHash('sha256').update(data).digest('hex')
  const wrong = [digest, promised].find((item) => item && item !== found)
  if (wrong) throw new Error(`the digest is ${found}, but the repository lists ${wrong}`)
  const opened = await openChartPackage(data, 0)
  if (opened.version !== version) throw new Error(`the package has version ${opened.version}`)
  const file = `vcluster-${version}.tgz`
  writeFileSync(join(folder, file), data)
  return { version, id: opened.catalog.minor, file }
}

/** The latest of the stored releases of each minor version, oldest first. */
export function latestPatches(stored: readonly StoredChart[]): readonly StoredChart[] {
  const latest = new Map<string, StoredChart>()
  for (const chart of stored) {
    const minor = minorOfVersion(chart.version)
    if (!latest.has(minor)) latest.set(minor, chart)
  }
  return [...latest.values()].toReversed()
}
