import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { parseArgs } from 'node:util'
import { download } from './charts/download.ts'
import { latestPatches, storeCharts } from './charts/store-charts.ts'

/**
 * `npm run charts -- --repo URL --out FOLDER [--news FILE]`: adds vCluster charts that are newer than the
 * built-in ones to the site's files, so that the page can offer them. Exits with 1 if a chart was skipped.
 *
 *   --news FILE    adds the new versions to the checkout, and writes the output of `add-version` to the file
 *   --sources URL  where `--news` finds the files of vCluster's repositories, for images and support dates
 */

const { repo, out, news, sources } = parseArgs({
  options: {
    repo: { type: 'string' },
    out: { type: 'string' },
    news: { type: 'string' },
    sources: { type: 'string', default: 'https://raw.githubusercontent.com/loft-sh' },
  },
}).values
if (!repo || !out) throw new Error('usage: charts --repo URL --out FOLDER [--news FILE]')

const stored = await storeCharts(repo, out, (skipped) => {
  console.error(skipped)
  process.exitCode = 1
})
console.log(
  `${stored.length} charts stored: ${stored.map(({ version }) => version).join(', ') || 'none are new'}`,
)

const supportDates = `${sources}/vcluster-docs/main/docs/_partials/vcluster_supported_versions.mdx`
const images = (version: string): string => `${sources}/vcluster/v${version}/config/default_extra_values.go`

/**
 * Downloads a source of facts for an option; without the source, `add-version` keeps the facts that it has.
 */
async function sourceOf(option: string, url: string, folder: string): Promise<readonly string[]> {
  try {
    const file = join(folder, option)
    writeFileSync(file, await download(url, 1024 ** 2))
    return [`--${option}`, file]
  } catch (error) {
    console.error(error instanceof Error ? error.message : error)
    return []
  }
}

/**
 * The output of `add-version` for a package. Minor versions are added one by one, because each builds on the
 * previous one.
 */
async function port(file: string, version: string): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'facts-'))
  const facts = [
    ...(await sourceOf('kubernetes', images(version), folder)),
    ...(await sourceOf('support', supportDates, folder)),
  ]
  const script = join(import.meta.dirname, 'add-version.ts')
  const args = ['--import', 'tsx', script, join(out ?? '', file), ...facts]
  const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' })
  return `## ${version}\n\n\`\`\`\n${(stdout + stderr).slice(0, 20_000)}\n\`\`\`\n`
}

if (news) {
  const reports: string[] = []
  for (const { file, version } of latestPatches(stored)) reports.push(await port(file, version))
  mkdirSync(dirname(news), { recursive: true })
  if (reports.length > 0)
    writeFileSync(news, `${reports.join('\n')}\nCONTRIBUTING.md describes the next steps.\n`)
}
