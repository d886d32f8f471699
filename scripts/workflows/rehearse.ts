import { ok } from 'node:assert/strict'
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { devNull, tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { parseArgs } from 'node:util'
import { small } from '../../src/core/chart/package/charts.fixture.ts'
import { buildRepository } from '../generate/charts/repository.fixture.ts'
import { runGit, runWorkflow, type Stage } from './rehearsal/run-workflow.ts'
import { type Files, serveFiles } from './rehearsal/serve-files.ts'

/**
 * `npm run test:workflows`: rehearses the first days of a repository on GitHub, with the last commit.
 *
 *   --skip-tests   leaves out the test commands of the workflows
 *   --site FOLDER  keeps the site of the first deployment
 */

const { values: options } = parseArgs({
  options: { 'skip-tests': { type: 'boolean', default: false }, site: { type: 'string' } },
})
if (options.site && existsSync(options.site) && readdirSync(options.site).length > 0)
  throw new Error(`${options.site} is not empty`)

const folder = mkdtempSync(join(tmpdir(), 'vcluster-wizard-workflows-'))
const [origin, site, calls] = [join(folder, 'origin'), join(folder, 'site'), join(folder, 'calls')]
const files: Files = { '/repository/index.yaml': 503 }
const address = await serveFiles(files)
// The clones must not find the programs of this checkout.
const path = (process.env['PATH'] ?? '')
  .split(delimiter)
  .filter((item) => !item.endsWith('node_modules/.bin'))
const stage: Stage = {
  folder,
  skipsTests: options['skip-tests'],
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
    GH_SITE: `${address}/vcluster-wizard/`,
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

try {
  const main = 'refs/heads/main'
  runGit(folder, 'init', '--bare', origin)
  runGit(origin, 'fetch', '--depth=1', '--no-tags', join(import.meta.dirname, '../..'), `HEAD:${main}`)

  await rehearse('The first push, while the chart repository is down', 'deploy.yml', 'push', main)
  ok(existsSync(join(site, 'index.html')), 'The site was not published')
  if (options.site) cpSync(site, options.site, { recursive: true })

  Object.assign(files, await buildRepository({ '0.99.0': small() }, new Date().toISOString()))
  const daily = await rehearse('The daily run, with a new chart', 'deploy.yml', 'schedule', main)
  ok(!daily.includes('npm test'), 'Unchanged sources were tested again')
  ok(existsSync(join(site, 'charts/vcluster-0.99.0.tgz')), 'The new chart was not published')
  ok(readFileSync(calls, 'utf8').includes('pr create'), 'No pull request was opened')
  const proposed = runGit(origin, 'diff', '--name-only', main, 'new-charts-0.99.0')
  ok(proposed.includes('template-digests.json'), 'The pull request lacks the digests of the templates')

  runGit(origin, 'update-ref', 'refs/tags/v0.0.0', main)
  await rehearse('A tag', 'release.yml', 'push', 'refs/tags/v0.0.0')
  ok(readFileSync(calls, 'utf8').includes('release create v0.0.0'), 'No release was created')
  report.push(
    `\nPassed with Node ${process.version}${stage.skipsTests ? ', but the tests were skipped' : ''}.`,
  )
} finally {
  console.log(report.join('\n'))
  rmSync(folder, { recursive: true })
}
