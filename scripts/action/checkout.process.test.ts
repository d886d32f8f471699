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
  { ref, depth, commits }: Checkout,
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

function lintTarget(folder: string, inputs: Readonly<Record<string, string>>) {
  const event = {
    'github.event_name': 'pull_request_target',
    'github.event.pull_request.head.sha': git('rev-parse', 'topic'),
  }
  return runStep('Lint', { files: 'kept', comment: 'true', ...event, ...inputs }, {}, folder)
}

const linted = { code: 0, out: expect.stringMatching(/^::warning::No plan was made[^]*^0 errors/m) }
const refused = { code: 2, out: expect.stringMatching(/^::error::The pull request was not checked/m) }

test.each<Checkout>([
  { what: 'the head commit', ref: 'topic', depth: 1 },
  { what: 'the merge commit', ref: 'merge', depth: 1 },
  { what: 'a commit on top of the head', ref: 'topic', depth: 1, commits: 'Format' },
  { what: 'a commit on top of the merge', ref: 'merge', depth: 1, commits: 'Format' },
])('pull_request_target lints $what, and warns that no plan was made', (checkout) => {
  expect(lintTarget(checkOut(checkout), {})).toEqual(linted)
})

test('pull_request_target fails unless all files are in the pull request, whatever comment says', () => {
  const folder = checkOut({ what: 'the base', ref: 'base', depth: 0 })
  checkOut({ what: 'the head commit', ref: 'topic', depth: 1 }, join(folder, 'proposed'))
  expect(lintTarget(folder, { files: 'proposed/kept/vcluster.yaml' })).toEqual(linted)
  expect(lintTarget(folder, { files: 'proposed/kept kept' })).toEqual(refused)
  expect(lintTarget(folder, { comment: 'false' })).toEqual(refused)
  expect(lintTarget(folder, { 'github.event_name': 'push' }).code).toBe(0)

  const message = `Change\n\nparent ${git('rev-parse', 'topic')}`
  git('-C', folder, 'reset', '--quiet', git('-C', folder, 'commit-tree', 'HEAD^{tree}', '-m', message))
  expect(lintTarget(folder, {})).toEqual(refused)
})
