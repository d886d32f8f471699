import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { runGit, runWorkflow } from './rehearsal/run-workflow.ts'
import { serveFiles } from './rehearsal/serve-files.ts'

// Runs the real deploy.yml and its shell scripts, with an npm that only leaves files.
const npm = `#!/bin/sh
case $* in
  test) exit "\${SIZE_EXIT:-\${TEST_EXIT:-0}}" ;;
  'test -- --no-size') exit "\${TEST_EXIT:-0}" ;;
  'run test:rest') exit "\${REST_EXIT:-0}" ;;
  *--project=page) exit "\${PAGE_EXIT:-0}" ;;
  'run build') mkdir -p dist/charts && echo [] > dist/charts/index.json ;;
  'run build:release') mkdir -p release && touch release/built && eval "$MEANWHILE" ;;
  'run charts -- --site '*) exit "\${SITE_EXIT:-0}" ;;
  'run charts '*) mkdir news && echo "## \${NEWS:-0.99.0}" > news/news.md && echo {} > scripts/template-digests.json ;;
esac
`
const author = ['-c', 'user.name=a', '-c', 'user.email=a@example.com', '-c', 'commit.gpgSign=false']
let folder = ''
const askOrigin = (...args: readonly string[]): string => runGit(join(folder, 'origin'), ...args)

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'vcluster-wizard-deploy-'))
  const source = join(folder, 'source')
  for (const path of ['.gitignore', '.github/workflows', 'scripts/workflows'])
    cpSync(join(import.meta.dirname, '../..', path), join(source, path), { recursive: true })
  runGit(source, 'init', '--initial-branch=main')
  runGit(source, 'add', '.')
  runGit(source, ...author, 'commit', '--message=First')
  runGit(folder, 'clone', '--bare', source, 'origin')
  mkdirSync(join(folder, 'bin'))
  writeFileSync(join(folder, 'bin/npm'), npm, { mode: 0o755 })
  writeFileSync(join(folder, 'bin/sleep'), '#!/bin/sh\n', { mode: 0o755 })
  writeFileSync(join(folder, 'bin/gh'), readFileSync(join(import.meta.dirname, 'rehearsal/bin/gh')), {
    mode: 0o755,
  })
  writeFileSync(join(folder, 'quiet.sh'), `[ -n "$QUIET" ] || exec > /dev/null 2>&1; export QUIET=1`)
})
afterEach(() => rmSync(folder, { recursive: true }))

async function deploy(event: string, more: NodeJS.ProcessEnv = {}): Promise<object> {
  rmSync(join(folder, 'site'), { recursive: true, force: true })
  const env = {
    PATH: [join(folder, 'bin'), process.env['PATH']].join(delimiter),
    BASH_ENV: join(folder, 'quiet.sh'),
    GITHUB_REPOSITORY: 'owner/name',
    GH_CALLS: join(folder, 'calls'),
    GH_SITE: pathToFileURL(join(folder, 'site')).href,
    HELM: 'unused',
    ...more,
  }
  const variables = {
    'vars.KEEP_CHARTS': more['KEEP_CHARTS'] ?? '',
    'vars.CHART_REPOSITORY': 'unused',
    'vars.CHART_SOURCES': 'unused',
  }
  const results = await runWorkflow(
    { folder, env, variables, skipsTests: false },
    event === 'schedule' ? 'daily.yml' : 'deploy.yml',
    event,
    'refs/heads/main',
  )
  return {
    tested: results.some(({ command }) => /^npm (?:run )?test/.test(command)),
    published: existsSync(join(folder, 'site')),
    failed: results.filter(({ outcome }) => outcome === 'failed').map(({ job }) => job),
  }
}

test('the daily run publishes the release commit of a tested push without testing again', async () => {
  expect(await deploy('push')).toEqual({ tested: true, published: true, failed: [] })
  expect(askOrigin('diff', '--name-only', 'main~', 'main')).toBe('release/built')
  expect(await deploy('schedule')).toEqual({ tested: false, published: true, failed: [] })
})

test.each([
  { tests: 'npm test', env: { TEST_EXIT: '1' } },
  { tests: 'test:rest', env: { REST_EXIT: '1' } },
  { tests: 'the tests of the page', env: { PAGE_EXIT: '1' } },
])('neither a push nor the daily run publishes a commit that fails $tests', async ({ env }) => {
  for (const event of ['push', 'schedule'])
    expect(await deploy(event, env)).toEqual({
      tested: true,
      published: false,
      failed: ['test'],
    })
})

test('a commit that only exceeds a size budget is published', async () => {
  expect(await deploy('push', { SIZE_EXIT: '1' })).toEqual({ tested: true, published: true, failed: [] })
})

test('without commit statuses, the daily run tests and publishes', async () => {
  expect(await deploy('schedule', { GH_REFUSES: 'api */status' })).toEqual({
    tested: true,
    published: true,
    failed: [],
  })
})

test('only a manual run publishes without the charts of the published site', async () => {
  expect(await deploy('schedule', { SITE_EXIT: '1' })).toMatchObject({ published: false, failed: ['build'] })
  expect(await deploy('workflow_dispatch', { SITE_EXIT: '1' })).toMatchObject({ published: true })
})

test('a release commit gives way to a later push, which still needs its own tests', async () => {
  const push = `cd ../source && git ${author.join(' ')} commit --allow-empty -m Later && git push ../origin main`
  expect(await deploy('push', { MEANWHILE: push })).toMatchObject({ failed: [] })
  expect(askOrigin('log', '--format=%s', 'main')).toBe('Later\nFirst')
  expect(await deploy('schedule', { TEST_EXIT: '1' })).toMatchObject({ published: false })
})

test('a protected main fails the release job, and the site is published', async () => {
  writeFileSync(join(folder, 'origin/hooks/pre-receive'), '#!/bin/sh\nexit 1\n', { mode: 0o755 })
  expect(await deploy('push')).toMatchObject({ published: true, failed: ['release'] })
})

test('a refused pull request follows the next day, only once, and with files outside src', async () => {
  expect(await deploy('schedule', { GH_REFUSES: 'pr create' })).toMatchObject({
    published: true,
    failed: ['news'],
  })
  await deploy('schedule')
  await deploy('schedule')
  expect(readFileSync(join(folder, 'calls'), 'utf8').match(/^(?:pr create|workflow run)/gm)).toEqual([
    'pr create',
    'workflow run',
  ])
  expect(askOrigin('diff', '--name-only', 'main...new-charts-0.99.0')).toBe('scripts/template-digests.json')
})

test('each rejected release gets one pull request, which changes no files', async () => {
  for (const version of ['1.0.0', '1.0.0', '1.0.1'])
    expect(await deploy('schedule', { NEWS: `${version} was rejected` })).toMatchObject({ failed: [] })
  const branches = readFileSync(join(folder, 'calls'), 'utf8').match(/(?<=^pr create --head )\S+/gm)
  expect(branches?.map((branch) => askOrigin('diff', `main...${branch}`))).toEqual(['', ''])
})

test.each([
  { state: 'stale', list: '[{}]' },
  { state: 'unreadable', list: 403 },
])('a site that is $state fails the run, unless KEEP_CHARTS is false', async ({ list }) => {
  const site = { GH_SITE: await serveFiles({ '/charts/index.json': list }) }
  expect(await deploy('schedule', site)).toMatchObject({ failed: ['check-site'] })
  expect(await deploy('schedule', { ...site, KEEP_CHARTS: 'false' })).toMatchObject({ failed: [] })
})
