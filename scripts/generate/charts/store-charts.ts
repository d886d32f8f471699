import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { getCatalogOfExactVersion, loadCatalog } from '../../../src/core/chart/catalog/catalog.ts'
import { canRenderChartExactly } from '../../../src/core/chart/catalog/seen-releases.ts'
import { openChartPackage } from '../../../src/core/chart/package/open-package.ts'
import { toMinor } from '../../../src/core/text/formats/minor.ts'
import { compareVersions, parseVersion } from '../../../src/core/text/go/semver.ts'
import { addChart, computeDigest, readList, type StoredChart, writeList } from './chart-list.ts'
import { attempt, type Job } from './job.ts'
import { addReleaseFacts } from './release-facts.ts'
import { downloadRelease, listReleases, type Release } from './repository.ts'
import { compareWithBuiltIn, compareWithHelm, identifyEngine } from './verify.ts'

/** From here on, a built-in chart may be a reconstruction, or a port that was never compared with Helm. */
const firstUnrecordedVersion = parseVersion('0.37.0')

/**
 * Brings the packages and the `index.json` of a folder up to date with a Helm repository. Links name packages
 * by their content, so none is ever removed. Each is checked once, and again after our rendering has changed.
 */
export async function storeCharts(job: Job): Promise<readonly StoredChart[]> {
  const engine = identifyEngine()
  const verified = readList(job.folder).filter((chart) => chart.verified)
  const releases = (await attempt(job, `${job.repo} cannot be read`, () => listReleases(job.repo))) ?? []
  const unverified: Release[] = []
  // Without a digest in the repository, only a download tells whether a release was republished.
  const maybeRepublished: Release[] = []
  for (const release of releases) {
    const stored = verified.find(({ version }) => version === release.version)
    if (stored ? stored.digest === release.digest : !(await isWanted(job, release))) continue
    if (stored && !release.digest) maybeRepublished.push(release)
    else unverified.push(release)
  }

  const postponed = new Set<string>()
  async function check(version: string, load: () => Uint8Array | Promise<Uint8Array>): Promise<void> {
    if (job.hasTime())
      await attempt(job, `${version}: skipped`, async () => storePackage(job, engine, version, await load()))
    else postponed.add(version)
  }
  for (const release of unverified) await check(release.version, () => downloadRelease(job.repo, release))
  for (const chart of readList(job.folder))
    if (chart.verified && chart.engine !== engine)
      await check(chart.version, () => readFileSync(join(job.folder, chart.file)))
  for (const release of maybeRepublished)
    await check(release.version, () => downloadRelease(job.repo, release))
  if (postponed.size > 0) job.log(`Out of time. The next run checks ${[...postponed].join(', ')}`)

  writeList(job.folder, await addReleaseFacts(job, readList(job.folder)))
  return readList(job.folder)
}

async function isWanted({ folder }: Job, { version }: Release): Promise<boolean> {
  if (compareVersions(parseVersion(version), firstUnrecordedVersion) >= 0) return true
  const builtIn = await loadCatalog(toMinor(version))
  if (!builtIn) return false
  return (
    !canRenderChartExactly(getCatalogOfExactVersion(builtIn, version)) ||
    readList(folder).some((chart) => chart.version === version)
  )
}

async function storePackage(job: Job, engine: string, version: string, data: Uint8Array): Promise<void> {
  const charts = readList(job.folder)
  const digest = computeDigest(data)
  const earlier = charts.filter((chart) => chart.version === version)
  if (earlier.some((chart) => chart.verified && chart.digest === digest && chart.engine === engine)) return

  const opened = await openChartPackage(data, Date.now())
  const id = opened.catalog.minor
  if (opened.version !== version) throw new Error(`the package has version ${opened.version}`)
  if (!id.startsWith(`${version}@`) || opened.valuesPrefix.length > 0)
    throw new Error('the wizard cannot use the package as a release of vCluster')
  const fault = await compareWithHelm(job, opened, data)
  const difference = fault ? null : await compareWithBuiltIn(opened)

  // Helm installs only this package now, so what we knew about the version no longer holds.
  writeList(
    job.folder,
    charts.map((chart) => (chart.version === version ? withdraw(chart) : chart)),
  )
  if (fault) {
    // It gets no new entry, because pages up to 1.5 offer every entry.
    job.warn(`${version}: not offered: ${fault}`)
    return
  }
  const file = earlier.find((chart) => chart.id === id)?.file ?? `vcluster-${version}.tgz`
  const entry = withdraw({ ...earlier[0], version, id, file, digest, engine })
  addChart(job.folder, { ...entry, verified: job.today, ...(difference && { replacesBuiltIn: true }) }, data)
  job.log(`${version}: verified${difference ? `, and replaces the built-in chart: ${difference}` : ''}`)
}

function withdraw({ verified: _date, replacesBuiltIn: _replaces, ...chart }: StoredChart): StoredChart {
  return chart
}
