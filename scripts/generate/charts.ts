import { parseArgs } from 'node:util'
import { helmVersion, renderWithHelm } from '../test/helm-check/renderings.ts'
import { attempt, type Job, toLine } from './charts/job.ts'
import { writeNews } from './charts/news.ts'
import { copyPublishedCharts } from './charts/published-charts.ts'
import { storeCharts } from './charts/store-charts.ts'

/**
 * `npm run charts -- --out FOLDER [options]`: adds vCluster charts to a folder of the site, so that the page
 * can offer them. Never removes one. Exits with 1 if anything failed.
 *
 *   --site URL     first copies the charts of the published site
 *   --repo URL     adds the releases of this repository that we render like `helm` from the PATH (or HELM)
 *   --sources URL  has the files of vCluster's repositories, for images and support dates
 *   --news FILE    adds the new versions to the checkout, and writes the text of a pull request to the file
 */

const { site, repo, out, news, sources } = parseArgs({
  options: {
    site: { type: 'string' },
    repo: { type: 'string' },
    out: { type: 'string' },
    news: { type: 'string' },
    sources: { type: 'string', default: 'https://raw.githubusercontent.com/loft-sh' },
  },
}).values
if (!out || !(repo ?? site))
  throw new Error('usage: charts --out FOLDER [--site URL] [--repo URL] [--sources URL] [--news FILE]')

/** Leaves time for `--news` within the limit of the step in deploy.yml. */
const checkingMs = 5 * 60_000

if (site) console.log(`${await copyPublishedCharts(site, out)} charts kept from ${site}`)
if (repo) {
  const job: Job = {
    repo,
    sources: sources.replace(/\/$/, ''),
    folder: out,
    today: new Date().toISOString().slice(0, 10),
    hasTime: () => performance.now() < checkingMs,
    renderWithHelm,
    log: (text) => console.log(toLine(text)),
    warn(text) {
      console.error(`${process.env['GITHUB_ACTIONS'] ? '::warning::' : ''}${toLine(text)}`)
      process.exitCode = 1
    },
  }
  const helm = await attempt(job, 'No chart was checked. Install Helm, or set HELM to its path', () => {
    const version = helmVersion()
    if (!version) throw new Error('`helm version` failed')
    return version
  })
  if (helm) {
    const result = await storeCharts(job)
    const { charts } = result
    const offered = charts.filter(({ verified }) => verified).map(({ version }) => version)
    console.log(`${charts.length} charts stored. Offered: ${offered.join(', ') || 'none'}`)
    if (news) await writeNews(job, result, news)
  }
}
