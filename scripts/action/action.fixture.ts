import { copyFileSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { load } from 'js-yaml'
import { afterAll, beforeAll, beforeEach } from 'vitest'
import { builtFolder } from '../../src/cli/built-program.fixture.ts'
import { execFileSync, spawnSync } from '../../src/testing/child-process.setup.ts'

const root = join(import.meta.dirname, '../..')
export const scratch = mkdtempSync(join(tmpdir(), 'vcluster-wizard-action-'))
export const action = join(scratch, 'action')
export const repository = join(scratch, 'repository')
const comments = join(scratch, 'comments.json')
export const requests = join(scratch, 'requests.txt')

interface Comment {
  readonly id: number
  readonly user: { readonly type: string; readonly login: string }
  readonly updated_at?: string
  readonly body: string
}

export const workflowUser = { type: 'Bot', login: 'github-actions[bot]' }

interface Step {
  readonly name: string
  readonly run: string
  readonly env: Readonly<Record<string, string>>
}

/**
 * Stands in for GitHub: keeps the comments on pull request 12 in a file, in pages, and rejects long ones.
 * Records the host and token that gh would use. Requests with a method in FAILING_METHODS get FAILURE.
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
if (process.env.FAILING_METHODS?.includes(method)) fail(process.env.FAILURE)
if (pathname.endsWith('/pulls/12')) { console.log('{"head": {"sha": "latest"}}'); process.exit() }
if (command !== 'api' || flag !== '--method' || (!one && !isList)) fail('Not Found (HTTP 404)')
const save = (list) => writeFileSync(${JSON.stringify(comments)}, JSON.stringify(list))
const body = input.join(' ') === '--input -' ? JSON.parse(readFileSync(0, 'utf8')).body : ''
if (body.length > 65536) fail('Body is too long (maximum is 65536 characters) (HTTP 422)')
const id = one ? Number(one[1]) : all.reduce((last, { id }) => Math.max(last, id), 0) + 1
const size = Number(searchParams.get('per_page') ?? 30)
const start = (Number(searchParams.get('page') ?? 1) - 1) * size
const updated_at = new Date().toISOString()
if (method === 'GET' && isList) console.log(JSON.stringify(all.slice(start, start + size)))
else if (method === 'POST' && isList) save([...all, { id, user: ${JSON.stringify(workflowUser)}, body, updated_at }])
else if (method === 'PATCH' && one) save(all.map((each) => (each.id === id ? { ...each, body, updated_at } : each)))
else if (method === 'DELETE' && one) save(all.filter((each) => each.id !== id))
else fail('Not Found (HTTP 404)')
`

export const git = (...args: readonly string[]): string =>
  execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@localhost', ...args], {
    cwd: repository,
    encoding: 'utf8',
  }).trim()

/** Commits files to the repository; null removes one. */
export function commit(files: Readonly<Record<string, string | null>>): void {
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
export function run(
  program: string,
  args: readonly string[],
  env: Readonly<Record<string, string>>,
  cwd = repository,
): { readonly code: number | null; readonly out: string } {
  const { status, stdout, stderr } = spawnSync(program, args, {
    cwd,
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

/**
 * Runs a step of action.yml with these inputs, which may also replace facts of GitHub. By default, the pull
 * request is the last commit.
 */
export function runStep(
  name: string,
  inputs: Readonly<Record<string, string>>,
  runnerEnv: Readonly<Record<string, string>> = {},
  cwd = repository,
): ReturnType<typeof run> {
  const { runs } = load(readFileSync(join(root, 'action.yml'), 'utf8')) as {
    readonly runs: { readonly steps: readonly Step[] }
  }
  const step = runs.steps.find((candidate) => candidate.name === name)
  const facts: Readonly<Record<string, string>> = {
    'github.event_name': 'pull_request',
    'github.event.pull_request.head.sha': git('rev-parse', 'HEAD'),
    'github.event.pull_request.base.sha': git('rev-parse', 'HEAD^'),
    'github.event.pull_request.updated_at': '2100-01-01T00:00:00Z',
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
  return run(
    'bash',
    ['-eo', 'pipefail', '-c', step?.run ?? 'exit 9'],
    { ...Object.fromEntries(env), ...runnerEnv },
    cwd,
  )
}

export const written = (): readonly Comment[] => JSON.parse(readFileSync(comments, 'utf8')) as Comment[]
export const write = (list: readonly Comment[]): void => writeFileSync(comments, JSON.stringify(list))

/** More comments than GitHub returns at once, the last one by another workflow. */
export const others: readonly Comment[] = Array.from({ length: 130 }, (_, index) => ({
  id: index + 1,
  user: index === 129 ? workflowUser : { type: 'User', login: 'ada' },
  body: index === 50 ? '<!-- vcluster-wizard -->\nFrom a person' : `Comment ${index}`,
}))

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
  commit({})
})
beforeEach(() => write(others))
afterAll(() => rmSync(scratch, { recursive: true }))
