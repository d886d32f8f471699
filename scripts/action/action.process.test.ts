import { copyFileSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { load } from 'js-yaml'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { builtFolder } from '../../src/cli/built-program.fixture.ts'
import { writeHelmRelease } from '../../src/cli/plan/installers.fixture.ts'
import { execFileSync, spawnSync } from '../../src/testing/child-process.setup.ts'

const root = join(import.meta.dirname, '../..')
const scratch = mkdtempSync(join(tmpdir(), 'vcluster-wizard-action-'))
const action = join(scratch, 'action')
const repository = join(scratch, 'repository')
const comments = join(scratch, 'comments.json')
const requests = join(scratch, 'requests.txt')

interface Comment {
  readonly id: number
  readonly user: { readonly type: string }
  readonly body: string
}

interface Step {
  readonly name: string
  readonly run: string
  readonly env: Readonly<Record<string, string>>
}

/**
 * Stands in for GitHub: keeps the comments on pull request 12 in a file, in pages, and rejects long ones.
 * Records the host and token that gh would use.
 */
const gh = `#!${process.execPath}
const { appendFileSync, readFileSync, writeFileSync } = require('node:fs')
const { GH_HOST: host = 'github.com', GH_TOKEN, GH_ENTERPRISE_TOKEN } = process.env
const token = host === 'github.com' || host.endsWith('.ghe.com') ? GH_TOKEN : GH_ENTERPRISE_TOKEN
appendFileSync(${JSON.stringify(requests)}, host + ' ' + token + '\\n')
const [command, flag, method, path, ...input] = process.argv.slice(2)
const all = JSON.parse(readFileSync(${JSON.stringify(comments)}, 'utf8'))
const { pathname, searchParams } = new URL(path, 'http://localhost/')
const one = /^\\/repos\\/team\\/clusters\\/issues\\/comments\\/(\\d+)$/.exec(pathname)
const isList = pathname === '/repos/team/clusters/issues/12/comments'
const fail = (message) => { console.error('gh: ' + message); process.exit(1) }
if (pathname.endsWith('/pulls/12')) { console.log('{"head": {"sha": "latest"}}'); process.exit() }
if (command !== 'api' || flag !== '--method' || (!one && !isList)) fail('Not Found (HTTP 404)')
const save = (list) => writeFileSync(${JSON.stringify(comments)}, JSON.stringify(list))
const body = input.join(' ') === '--input -' ? JSON.parse(readFileSync(0, 'utf8')).body : ''
if (body.length > 65536) fail('Body is too long (maximum is 65536 characters) (HTTP 422)')
const id = one ? Number(one[1]) : all.reduce((last, { id }) => Math.max(last, id), 0) + 1
const size = Number(searchParams.get('per_page') ?? 30)
const start = (Number(searchParams.get('page') ?? 1) - 1) * size
if (method === 'GET' && isList) console.log(JSON.stringify(all.slice(start, start + size)))
else if (method === 'POST' && isList) save([...all, { id, user: { type: 'Bot' }, body }])
else if (method === 'PATCH' && one) save(all.map((each) => (each.id === id ? { ...each, body } : each)))
else if (method === 'DELETE' && one) save(all.filter((each) => each.id !== id))
else fail('Not Found (HTTP 404)')
`

const git = (...args: readonly string[]): string =>
  execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@localhost', ...args], {
    cwd: repository,
    encoding: 'utf8',
  })

/** Commits files to the repository; null removes one. */
function commit(files: Readonly<Record<string, string | null>>): void {
  for (const [name, text] of Object.entries(files)) {
    const path = join(repository, name)
    mkdirSync(dirname(path), { recursive: true })
    if (text === null) rmSync(path)
    else writeFileSync(path, text)
  }
  git('add', '.')
  git('commit', '--quiet', '--allow-empty', '-m', 'Change')
}

/** Runs a program in the repository, with what GitHub tells every step. */
function run(
  program: string,
  args: readonly string[],
  env: Readonly<Record<string, string>>,
): { readonly code: number | null; readonly out: string } {
  const { status, stdout, stderr } = spawnSync(program, args, {
    cwd: repository,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {
      PATH: `${join(scratch, 'bin')}:${dirname(process.execPath)}:${process.env['PATH']}`,
      GITHUB_ACTION_PATH: action,
      GITHUB_STEP_SUMMARY: join(scratch, 'summary.md'),
      GITHUB_SERVER_URL: 'https://github.com',
      GITHUB_RUN_ID: '7',
      RUNNER_TEMP: scratch,
      ...env,
    },
  })
  return { code: status, out: stdout + stderr }
}

/** Runs a step of action.yml with these inputs, which may also replace facts of GitHub. */
function runStep(name: string, inputs: Readonly<Record<string, string>>): ReturnType<typeof run> {
  const { runs } = load(readFileSync(join(root, 'action.yml'), 'utf8')) as {
    readonly runs: { readonly steps: readonly Step[] }
  }
  const step = runs.steps.find((candidate) => candidate.name === name)
  const facts: Readonly<Record<string, string>> = {
    'github.event.number': '12',
    'github.repository': 'team/clusters',
    'github.server_url': 'https://github.com',
    'github.token': 'issued',
  }
  const env = Object.entries(step?.env ?? {}).map(([key, value]) => [
    key,
    value.replaceAll(
      /\$\{\{ (?:inputs\.)?(\S+) \}\}/g,
      (_, word: string) => inputs[word] ?? facts[word] ?? '',
    ),
  ])
  return run('bash', ['-eo', 'pipefail', '-c', step?.run ?? 'exit 9'], Object.fromEntries(env))
}

const written = (): readonly Comment[] => JSON.parse(readFileSync(comments, 'utf8')) as Comment[]
const write = (list: readonly Comment[]): void => writeFileSync(comments, JSON.stringify(list))

/** More comments than GitHub returns at once, the last one by another workflow. */
const others: readonly Comment[] = Array.from({ length: 130 }, (_, index) => ({
  id: index + 1,
  user: { type: index === 129 ? 'Bot' : 'User' },
  body: index === 50 ? '<!-- vcluster-wizard -->\nFrom a person' : `Comment ${index}`,
}))

const values = (host: string): string =>
  `controlPlane:\n  ingress:\n    enabled: true\n    host: ${host}.example.com\n`

beforeAll(() => {
  cpSync(builtFolder, join(action, 'release'), { recursive: true })
  for (const folder of ['scripts/action', '.github']) mkdirSync(join(action, folder), { recursive: true })
  for (const name of [
    'describe-change.sh',
    'action/action.sh',
    'action/comment-change.mjs',
    'action/changed-first.mjs',
  ])
    copyFileSync(join(root, 'scripts', name), join(action, 'scripts', name))
  mkdirSync(join(scratch, 'bin'))
  writeFileSync(join(scratch, 'bin/gh'), gh, { mode: 0o755 })
  mkdirSync(repository)
  git('init', '--quiet')
})
beforeEach(() => write(others))
afterAll(() => rmSync(scratch, { recursive: true }))

test('a pull request has one comment, which goes when the change is taken back', () => {
  const name = 'my clusters/vcluster.yaml'
  const inputs = { files: 'my clusters' }
  commit({ [name]: values('a') })
  commit({ [name]: values('b') })
  expect(runStep('Plan and render', inputs)).toEqual({ code: 0, out: '' })
  const [comment, ...more] = written().slice(others.length)
  expect(comment?.body).toContain('b.example.com')
  expect(more).toEqual([])

  commit({ [name]: values('c') })
  runStep('Plan and render', inputs)
  expect(written().slice(0, others.length)).toEqual(others)
  expect(written().slice(others.length)).toEqual([
    { ...comment, body: expect.stringContaining('c.example.com') },
  ])

  commit({ [name]: null })
  expect(runStep('Plan and render', inputs).code).toBe(1)
  expect(written().at(-1)?.body).toContain('Removed')

  commit({ 'README.md': 'Clusters\n' })
  runStep('Plan and render', inputs)
  expect(written()).toEqual(others)
})

test.each(['github.com', 'team.ghe.com', 'git.example.com'])('the token of %s goes only there', (host) => {
  commit({ 'hosted/vcluster.yaml': values('a') })
  commit({ 'hosted/vcluster.yaml': values('b') })
  writeFileSync(requests, '')
  runStep('Plan and render', { files: 'hosted', 'github.server_url': `https://${host}` })
  expect(new Set(readFileSync(requests, 'utf8').trim().split('\n'))).toEqual(new Set([`${host} issued`]))
})

test('findings in changed files come first, each with its fix', () => {
  commit({ 'order/a/vcluster.yaml': 'telemetry: {enabled: maybe}\n' })
  commit({ 'order/ü b/vcluster.yaml': 'sync: {toHots: {}}\n' })
  const { code, out } = runStep('Lint', { files: './order', options: '--verbose' })
  expect(code).toBe(1)
  expect(out).toMatch(/ü b\/vcluster\.yaml:1:\d+ error .*\n +fix .*\n[^]*a\/vcluster\.yaml:1:\d+ error /)
})

const withPassword = (password: string): string =>
  `${values(password.slice(0, 3))}  statefulSet:\n    env: [{name: DB_PASSWORD, value: ${password}}]\n`

test('the comment has no password, also not in the manifests', () => {
  commit({ 'secret/vcluster.yaml': withPassword('old-Tr0ub4dor') })
  commit({ 'secret/vcluster.yaml': withPassword('new-Tr0ub4dor') })
  runStep('Plan and render', { files: 'secret' })
  const body = written().at(-1)?.body
  expect(body).toContain('Changes to the manifests')
  expect(body).not.toMatch(/Tr0ub4dor|config\.yaml: [\w+/]{20}/)
})

test('a long comment ends between two blocks', () => {
  const block = `### team\n\n<details><summary>Changes</summary>\n\n~~~~diff\n${'+ </details>\n'.repeat(900)}~~~~\n\n</details>\n\n`
  writeFileSync(join(scratch, 'long.md'), block.repeat(9))
  const env = { GH_REPO: 'team/clusters', PULL_REQUEST: '12' }
  expect(run('node', [join(action, 'scripts/action/comment-change.mjs'), '../long.md'], env)).toEqual({
    code: 0,
    out: '',
  })
  const { body = '' } = written().at(-1) ?? {}
  const [, kept, rest] =
    /^<!-- vcluster-wizard -->\n(.*?)\n\n(This comment is too long .*)\n$/s.exec(body) ?? []
  expect(kept).toBe(`${block.repeat(5)}### team`)
  expect(rest).toContain('(https://github.com/team/clusters/actions/runs/7)')
})

test('files are separated by spaces or lines, and options may be quoted', () => {
  commit({ 'a b/vcluster.yaml': 'telemetry: {enabled: maybe}\n', 'c/vcluster.yaml': 'sync: {toHots: {}}\n' })
  for (const files of ['a b\nc\n', 'a?b/*.yaml c']) {
    const { code, out } = runStep('Lint', { files, options: `--platform 'bare-metal' --name "x y"` })
    expect(code).toBe(1)
    expect(out).toMatch(/^a b\/vcluster\.yaml:1:\d+ error /m)
    expect(out).toMatch(/^c\/vcluster\.yaml:1:\d+ error /m)
    expect(out).not.toContain('--platform')
  }
})

const etcd = (replicas: number): string =>
  `controlPlane: {backingStore: {etcd: {deploy: {enabled: true, statefulSet: {highAvailability: {replicas: ${replicas}}}}}}}\n`
const overlay = (name: string): string => `namespace: ${name}\nnameSuffix: -${name}\nresources: [../base]\n`

test('a change in a shared ConfigMap names the clusters that lose their quorum, and no file by itself', () => {
  commit({
    'fleet/base/kustomization.yaml': `resources: [release.yaml]
configMapGenerator: [{name: shared, files: [values.yaml], options: {disableNameSuffixHash: true}}]
configurations: [references.yaml]\n`,
    'fleet/base/references.yaml':
      'nameReference: [{kind: ConfigMap, fieldSpecs: [{kind: HelmRelease, path: spec/valuesFrom/name}]}]\n',
    'fleet/base/release.yaml': `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: vc}
spec:
  chart: {spec: {chart: vcluster, version: 0.36.1}}
  valuesFrom: [{kind: ConfigMap, name: shared}]\n`,
    'fleet/base/values.yaml': etcd(3),
    'fleet/a/kustomization.yaml': overlay('a'),
    'fleet/b/kustomization.yaml': overlay('b'),
  })
  commit({ 'fleet/base/values.yaml': etcd(1) })
  expect(runStep('Plan and render', { files: 'fleet' }).code).toBe(1)
  const { body = '' } = written().at(-1) ?? {}
  expect(body).toMatch(/vc-a, vc-b: .*quorum/)
  expect(body).not.toContain('values.yaml')
})

/** Checks out what GitHub does: a commit that merges the last one into `base`. Returns the label's event. */
function checkOutPullRequest(base: string): Readonly<Record<string, string>> {
  const head = git('rev-parse', 'HEAD').trim()
  git('reset', '--quiet', git('commit-tree', 'HEAD^{tree}', '-p', base, '-p', head, '-m', 'Merge').trim())
  return {
    files: 'shop',
    'accept-label': 'accept plan',
    'github.event.action': 'labeled',
    'github.event.label.name': 'Accept plan',
    'github.event.sender.login': 'ada',
    'github.event.pull_request.head.sha': head,
  }
}

function openPullRequest(newRelease: string | null) {
  commit({ 'shop/release.yaml': writeHelmRelease() })
  const base = git('rev-parse', 'HEAD').trim()
  commit({ 'shop/release.yaml': newRelease })
  return { base, labeled: checkOutPullRequest(base) }
}

function runPlanStep(inputs: Readonly<Record<string, string>>) {
  const { code } = runStep('Plan and render', inputs)
  const [verdict, ...rest] = (written().at(-1)?.body ?? '').split('\n\n')
  return { code, verdict, plan: rest.join('\n\n') }
}

const otherStore = writeHelmRelease(`values: {${etcd(1).trim()}}`)

test.each([
  { what: 'a removed cluster', newRelease: null, planned: 'Removed' },
  { what: 'another store', newRelease: otherStore, planned: '### `shop/release.yaml`' },
])('$what passes only in the run of the label, until the next push', ({ newRelease, planned }) => {
  const { base, labeled } = openPullRequest(newRelease)
  const opened = runPlanStep({ ...labeled, 'github.event.action': 'opened' })
  expect(opened).toEqual({
    code: 1,
    verdict: expect.stringContaining('add the label `accept plan`'),
    plan: expect.stringContaining(planned),
  })
  const acceptance = `by \`ada\` for commit ${labeled['github.event.pull_request.head.sha']}`
  expect(runPlanStep(labeled)).toEqual({
    code: 0,
    verdict: expect.stringContaining(acceptance),
    plan: opened.plan,
  })

  commit({})
  expect(runPlanStep({ ...checkOutPullRequest(base), 'github.event.action': 'synchronize' }).code).toBe(1)
  // A re-run has the old event, but may check out the new commit.
  expect(runPlanStep(labeled).code).toBe(1)
})

test('only the named label accepts, and its name stays text', () => {
  const { labeled } = openPullRequest(null)
  expect(runPlanStep({ ...labeled, 'accept-label': '', 'github.event.label.name': '' }).code).toBe(1)
  expect(runPlanStep({ ...labeled, 'github.event.label.name': '*' }).code).toBe(1)
  expect(runPlanStep({ ...labeled, 'accept-label': '`$(id)\n<b>' }).verdict).toContain('` $(id) <b>`')
})

test('the label does not accept a comparison that could not run', () => {
  const { labeled } = openPullRequest(otherStore)
  expect(runPlanStep({ ...labeled, charts: 'missing' }).code).toBe(2)
  // Only the second plan reads the working tree.
  rmSync(join(repository, 'shop/release.yaml'))
  expect(runPlanStep(labeled)).toMatchObject({ code: 2, verdict: expect.stringContaining('could not run') })
})

test.each([
  { sha: 'earlier', added: 0 },
  { sha: 'latest', added: 1 },
])('a re-run comments only for the latest commit: $sha', ({ sha, added }) => {
  writeFileSync(join(scratch, 'again.md'), 'Plan')
  const env = { GH_REPO: 'team/clusters', PULL_REQUEST: '12', GITHUB_RUN_ATTEMPT: '2', EVENT_COMMIT: sha }
  run('node', [join(action, 'scripts/action/comment-change.mjs'), '../again.md'], env)
  expect(written()).toHaveLength(others.length + added)
})
