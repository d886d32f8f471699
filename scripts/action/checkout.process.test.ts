import { mkdtempSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { beforeAll, expect, test } from 'vitest'
import {
  commit,
  git,
  others,
  repository,
  runStep,
  scratch,
  workflowUser,
  write,
  written,
} from './action.fixture.ts'

// The pull request removes a cluster, and then adds a README. Meanwhile, its base branch gains a cluster.
beforeAll(() => {
  const values = 'sync: {toHost: {ingresses: {enabled: true}}}\n'
  git('checkout', '--quiet', '-b', 'base')
  commit({ 'shop/vcluster.yaml': values, 'kept/vcluster.yaml': values })
  git('checkout', '--quiet', '-b', 'topic')
  commit({ 'shop/vcluster.yaml': null })
  commit({ 'README.md': 'Clusters\n' })
  git('checkout', '--quiet', 'base')
  commit({ 'later/vcluster.yaml': 'telemetry: {enabled: false}\n' })
  for (const { name, into, from } of [
    { name: 'merge', into: 'base', from: 'topic' },
    { name: 'updated', into: 'topic', from: 'base' },
    { name: 'pulled', into: 'topic~', from: 'topic' },
  ]) {
    git('checkout', '--quiet', '-b', name, into)
    git('merge', '--quiet', '--no-ff', '--no-edit', from)
  }
  git('checkout', '--quiet', '-b', 'misspelt', 'base')
  commit({ 'kept/vcluster.yaml': values.replace('ingresses', 'ingreses') })
})

interface Checkout {
  readonly what: string
  readonly ref: string
  readonly depth: number
  readonly head?: string
  readonly base?: string
  readonly branch?: string
  /** The message of a commit that an earlier step of the workflow makes. */
  readonly commits?: string
}

function checkOut(
  { ref, depth, commits }: Omit<Checkout, 'what'>,
  folder = mkdtempSync(join(scratch, 'checkout-')),
): string {
  const history = depth > 0 ? [`--depth=${depth}`] : []
  git('clone', '--quiet', `--branch=${ref}`, ...history, pathToFileURL(repository).href, folder)
  if (commits) git('-C', folder, 'commit', '--quiet', '--allow-empty', '--message', commits)
  return folder
}

function planCheckout(checkout: Checkout) {
  const { head = 'topic', base = 'base', branch = head } = checkout
  const inputs = {
    files: '.',
    'github.event.pull_request.head.sha': git('rev-parse', head),
    'github.event.pull_request.base.sha': git('rev-parse', base),
  }
  return runStep('Plan and render', inputs, { GITHUB_HEAD_REF: branch }, checkOut(checkout))
}

test.each<Checkout>([
  { what: 'the merge commit', ref: 'merge', depth: 2 },
  { what: 'a merge into a newer base', ref: 'merge', depth: 2, base: 'base~' },
  { what: 'the head commit', ref: 'topic', depth: 0 },
  { what: 'a head that merges the base', ref: 'updated', depth: 0, head: 'updated' },
])('$what with fetch-depth $depth plans the whole pull request, and nothing else', (checkout) => {
  expect(planCheckout(checkout)).toEqual({ code: 1, out: '' })
  const body = written().at(-1)?.body
  expect(body).toMatch(/shop.*Removed/)
  expect(body).not.toContain('later')
})

test.each<Checkout>([
  { what: 'the merge commit', ref: 'merge', depth: 1 },
  { what: 'the head commit', ref: 'topic', depth: 2 },
  { what: 'a head that merges the base', ref: 'updated', depth: 2, head: 'updated' },
  { what: 'a later merge on the branch', ref: 'pulled', depth: 2, branch: 'pulled' },
  { what: 'the base', ref: 'base', depth: 0 },
])('$what with fetch-depth $depth fails, says how to check out, and keeps the comment', (checkout) => {
  const comments = [...others, { id: 200, user: workflowUser, body: '<!-- vcluster-wizard -->\nRemoved' }]
  write(comments)
  expect(planCheckout(checkout)).toEqual({
    code: 2,
    out: expect.stringMatching(/^::error::.*"fetch-depth: 2"/),
  })
  expect(written()).toEqual(comments)
})

test.each<Checkout>([
  { what: 'the head commit', ref: 'topic', depth: 0 },
  { what: 'the merge commit', ref: 'merge', depth: 2 },
])('a commit of the workflow on top of $what is named as the cause', (checkout) => {
  const { code, out } = planCheckout({ ...checkout, commits: 'Format' })
  expect(code).toBe(2)
  expect(out).toContain('before any step that commits')
  expect(out).not.toContain('fetch-depth: 0')
})

function lintTarget(
  folder: string,
  inputs: Readonly<Record<string, string>>,
  runnerEnv: Readonly<Record<string, string>> = {},
) {
  const event = {
    'github.event_name': 'pull_request_target',
    'github.event.pull_request.head.sha': git('rev-parse', 'topic'),
  }
  const { code, out } = runStep(
    'Lint',
    { files: '.', comment: 'false', ...event, ...inputs },
    runnerEnv,
    folder,
  )
  return {
    code,
    errors: /^\d+ errors?/m.exec(out)?.[0],
    notices: out.match(/^::(?:warning|error)::.*/gm) ?? [],
  }
}

const passed = { code: 0, errors: '0 errors' }
const noPlan = expect.stringMatching(/^::warning::No plan was made/)
const unread = expect.stringMatching(
  /^::warning::The pull request may not have been read.* Use the event "pull_request"/,
)

test.each<Checkout>([
  { what: 'the head commit', ref: 'topic', depth: 1 },
  { what: 'the merge commit', ref: 'merge', depth: 1 },
  { what: 'a commit on top of the head', ref: 'topic', depth: 1, commits: 'Format' },
  { what: 'a commit on top of the merge', ref: 'merge', depth: 1, commits: 'Format' },
])('pull_request_target lints $what, and warns that no plan was made', (checkout) => {
  expect(lintTarget(checkOut(checkout), { comment: 'true' })).toEqual({ ...passed, notices: [noPlan] })
})

test('pull_request_target lints the default checkout with a warning, whatever comment says', () => {
  const folder = checkOut({ ref: 'base', depth: 1 })
  expect(lintTarget(folder, { comment: 'false' })).toEqual({ ...passed, notices: [unread] })
  expect(lintTarget(folder, { comment: 'true' })).toEqual({ ...passed, notices: [unread, noPlan] })
  expect(lintTarget(folder, { 'github.event_name': 'push' })).toEqual({ ...passed, notices: [] })
})

test.each([
  {
    what: 'a head in a subfolder',
    addHead: (folder: string) => checkOut({ ref: 'misspelt', depth: 1 }, join(folder, 'proposed')),
  },
  {
    what: 'one folder of the head over the base',
    addHead: (folder: string) => git('-C', folder, 'checkout', '--quiet', 'origin/misspelt', '--', 'kept'),
  },
  {
    what: 'a checkout that has another owner',
    addHead: (folder: string) => git('-C', folder, 'checkout', '--quiet', 'misspelt'),
    // The system's Git configuration may trust every folder, as on GitHub's runners.
    runnerEnv: { GIT_TEST_ASSUME_DIFFERENT_OWNER: '1', GIT_CONFIG_NOSYSTEM: '1' },
  },
])('pull_request_target finds the error in $what, and exits as lint does', ({ addHead, runnerEnv }) => {
  const folder = checkOut({ ref: 'base', depth: 0 })
  addHead(folder)
  const event = { 'github.event.pull_request.head.sha': git('rev-parse', 'misspelt') }
  expect(lintTarget(folder, event, runnerEnv)).toEqual({ code: 1, errors: '1 error', notices: [unread] })
  expect(lintTarget(folder, { ...event, 'fail-on': 'never' }, runnerEnv).code).toBe(0)
})

test('pull_request_target warns once unless all files are in the pull request', () => {
  const folder = checkOut({ ref: 'base', depth: 0 })
  checkOut({ ref: 'topic', depth: 1 }, join(folder, 'proposed'))
  expect(lintTarget(folder, { files: 'proposed/kept/vcluster.yaml' }).notices).toEqual([])
  expect(lintTarget(folder, { files: 'proposed/kept kept shop' }).notices).toEqual([unread])

  const message = `Change\n\nparent ${git('rev-parse', 'topic')}`
  git('-C', folder, 'reset', '--quiet', git('-C', folder, 'commit-tree', 'HEAD^{tree}', '-m', message))
  expect(lintTarget(folder, { files: 'kept' }).notices).toEqual([unread])
})
