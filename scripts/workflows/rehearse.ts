import { deepEqual, match, ok } from 'node:assert/strict'
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { devNull, tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { parseArgs } from 'node:util'
import { serveFolder } from '../../e2e/serve-folder.ts'
import { chartMinorsNewestFirst } from '../../src/core/chart/catalog/catalog.ts'
import { builtInFactsByMinor, supportFactsDate } from '../../src/core/chart/facts/support.ts'
import { readList } from '../generate/charts/chart-list.ts'
import { buildNextChart, nextVersion, renameKey } from '../generate/charts/next-minor.fixture.ts'
import { buildRepository, supportTablePath } from '../generate/charts/repository.fixture.ts'
import { runGit, runWorkflow, type Stage } from './rehearsal/run-workflow.ts'
import { type Files, serveFiles } from './rehearsal/serve-files.ts'
import { visitSite } from './rehearsal/visit-site.ts'

/**
 * `npm run test:workflows`: rehearses the first days of a repository on GitHub, with the last commit.
 *
 *   --with-tests   also runs the test commands of the workflows
 *   --skip-tests   leaves them out, which is the default
 *   --site FOLDER  keeps the site of the first deployment
 */

const { values: options } = parseArgs({
  options: { 'with-tests': { type: 'boolean' }, 'skip-tests': { type: 'boolean' }, site: { type: 'string' } },
})
if (options.site && existsSync(options.site) && readdirSync(options.site).length > 0)
  throw new Error(`${options.site} is not empty`)

const folder = mkdtempSync(join(tmpdir(), 'vcluster-wizard-workflows-'))
const [origin, site, calls] = [join(folder, 'origin'), join(folder, 'site'), join(folder, 'calls')]
const files: Files = { '/repository/index.yaml': 503 }
const address = await serveFiles(files)
const pages = await serveFolder(site, '/vcluster-wizard/', { showsOwnerFiles: true })
// The clones must not find the programs of this checkout.
const path = (process.env['PATH'] ?? '')
  .split(delimiter)
  .filter((item) => !item.endsWith('node_modules/.bin'))
const stage: Stage = {
  folder,
  skipsTests: options['skip-tests'] ?? !options['with-tests'],
  variables: {
    'vars.KEEP_CHARTS': '',
    'vars.CHART_REPOSITORY': `${address}/repository`,
    'vars.CHART_SOURCES': `${address}/sources`,
  },
  env: {
    ...process.env,
    PATH: [join(import.meta.dirname, 'rehearsal/bin'), ...path].join(delimiter),
    CI: 'true',
    GIT_CONFIG_GLOBAL: devNull,
    GITHUB_REPOSITORY: 'owner/vcluster-wizard',
    GH_TOKEN: undefined,
    GH_CALLS: calls,
    GH_SITE: pages.url,
  },
}
const report: string[] = []

/** Returns the commands that the workflow reached. */
async function rehearse(title: string, file: string, event: string, ref: string): Promise<readonly string[]> {
  console.log(`\n${title}`)
  const results = await runWorkflow(stage, file, event, ref)
  report.push(
    `\n${title}`,
    ...results.map(({ job, command, outcome }) => `  ${outcome}: [${job}] ${command}`),
  )
  ok(
    results.every(({ outcome }) => outcome !== 'failed'),
    `${file} failed`,
  )
  return results.map(({ command }) => command)
}

const main = 'refs/heads/main'

/** Commits the first example of the manual, as an owner would. */
function commitTeamRules(): void {
  const checkout = join(folder, 'owner')
  runGit(folder, 'clone', '--branch=main', origin, checkout)
  const rules = /```yaml\n([^`]+)/.exec(readFileSync(join(checkout, 'docs/team-rules.md'), 'utf8'))?.[1]
  ok(rules, 'The manual has no team rules')
  writeFileSync(join(checkout, 'public/standard.yaml'), rules)
  const author = ['-c', 'user.name=Owner', '-c', 'user.email=owner@example.com', '-c', 'commit.gpgSign=false']
  runGit(checkout, ...author, 'commit', '--all', '--allow-empty', '--message=Add team rules')
  runGit(checkout, 'push', 'origin', 'main')
}

async function rehearseNewReleases(): Promise<void> {
  const [minor = '', longTermMinor = ''] = chartMinorsNewestFirst
  const [patch, unchangedPatch, longTermPatch] = [`${minor}.98`, `${minor}.99`, `${longTermMinor}.99`]
  const charts = {
    ...Object.fromEntries(
      [longTermPatch, patch, unchangedPatch, '1.0.0'].map((version) => [version, buildNextChart(version)]),
    ),
    [nextVersion]: renameKey(buildNextChart(), 'highAvailability'),
  }
  // From this day on, the wizard looks for a default among the listed releases.
  const today = builtInFactsByMinor[minor]?.endOfSupport ?? supportFactsDate
  Object.assign(files, await buildRepository(charts, today))
  files[supportTablePath] = String(files[supportTablePath]).replace(`v${longTermMinor}`, '$& (LTS)')

  const daily = await rehearse('The daily run, with new releases', 'daily.yml', 'schedule', main)
  ok(!daily.some((command) => /^npm (?:run )?test/.test(command)), 'Unchanged sources were tested again')
  const listed = readList(join(site, 'charts'))
  const findEntry = (version: string) => listed.find((chart) => chart.verified && chart.version === version)
  ok(findEntry(nextVersion)?.heldBack, `${nextVersion} was not held back`)
  deepEqual(findEntry(longTermPatch)?.support, builtInFactsByMinor[longTermMinor])

  const branch = /^pr create --head (\S+)/m.exec(readFileSync(calls, 'utf8'))?.[1]
  ok(branch, 'No pull request was opened')
  const proposed = runGit(origin, 'diff', '--name-only', main, branch)
  ok(proposed.includes('template-digests.json'), 'The pull request lacks the digests of the templates')
  const text = readFileSync(`${calls}.body`, 'utf8')
  console.log(text)
  match(text, /^\*\*What you must do\*\*\s+- 1\.0\.0 was rejected.*\n- \S+ was held back/)

  await visitSite(pages.url, today, unchangedPatch)
  report.push(`  passed: a new visitor starts on ${unchangedPatch}`)
}

try {
  runGit(folder, 'init', '--bare', origin)
  runGit(origin, 'fetch', '--depth=1', '--no-tags', join(import.meta.dirname, '../..'), `HEAD:${main}`)
  commitTeamRules()

  await rehearse('The first push, while the chart repository is down', 'deploy.yml', 'push', main)
  ok(existsSync(join(site, 'index.html')), 'The site was not published')
  if (options.site) cpSync(site, options.site, { recursive: true })

  await rehearseNewReleases()

  runGit(origin, 'update-ref', 'refs/tags/v0.0.0', main)
  await rehearse('A tag', 'release.yml', 'push', 'refs/tags/v0.0.0')
  ok(readFileSync(calls, 'utf8').includes('release create v0.0.0'), 'No release was created')
  report.push(
    `\nPassed with Node ${process.version}${stage.skipsTests ? ', but the tests were skipped' : ''}.`,
  )
} finally {
  console.log(report.join('\n'))
  await pages.stop()
  rmSync(folder, { recursive: true })
}
