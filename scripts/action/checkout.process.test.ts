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
  readonly event?: string
}

function planCheckout({
  ref,
  depth,
  head = 'topic',
  base = 'base',
  branch = head,
  event = 'pull_request',
}: Checkout) {
  const folder = mkdtempSync(join(scratch, 'checkout-'))
  const history = depth > 0 ? [`--depth=${depth}`] : []
  git('clone', '--quiet', `--branch=${ref}`, ...history, pathToFileURL(repository).href, folder)
  const inputs = {
    files: '.',
    'github.event_name': event,
    'github.event.pull_request.head.sha': git('rev-parse', head),
    'github.event.pull_request.base.sha': git('rev-parse', base),
  }
  return runStep('Plan and render', inputs, { GITHUB_HEAD_REF: branch }, folder)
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
  { what: 'the base in pull_request_target', ref: 'base', depth: 2, event: 'pull_request_target' },
  { what: 'the merge in pull_request_target', ref: 'merge', depth: 2, event: 'pull_request_target' },
])('$what with fetch-depth $depth fails, says how to check out, and keeps the comment', (checkout) => {
  const comments = [...others, { id: 200, user: workflowUser, body: '<!-- vcluster-wizard -->\nRemoved' }]
  write(comments)
  expect(planCheckout(checkout)).toEqual({
    code: 2,
    out: expect.stringMatching(/^::error::.*"fetch-depth: 2"/),
  })
  expect(written()).toEqual(comments)
})
