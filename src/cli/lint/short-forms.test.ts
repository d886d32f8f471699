import { expect, test } from 'vitest'
import type { Io } from '../command.ts'
import { applyFixToText, lintDocument } from '../lsp/check-text.ts'
import { tryRun } from '../try-run.fixture.ts'

const highlyAvailable = `controlPlane:
  backingStore:
    etcd:
      deploy: true
  statefulSet:
    highAvailability: 3
`

test.each([
  { values: 'sync: {toHost: {ingresses: true}}', fix: 'Use enabled: true' },
  { values: 'sync: {toHost: {services: "false"}}', fix: 'Use enabled: false' },
  { values: 'sync: {fromHost: {storageClasses: auto}}', fix: 'Use enabled: auto' },
  { values: 'controlPlane: {statefulSet: {highAvailability: 3}}', fix: 'Use replicas: 3' },
  { values: 'controlPlane: {statefulSet: {persistence: true}}', fix: 'Use volumeClaim.enabled: true' },
  { values: 'controlPlane: {backingStore: {etcd: deploy}}', fix: 'Use deploy.enabled: true' },
  { values: 'sync: {toHost: {ingreses: true}}', fix: 'Rename to ingresses' },
  { values: 'sync: {ingresses: true}', fix: 'Move it to sync.toHost.ingresses' },
  { values: 'controlPlane: {backingStore: {etcd: true}}', fix: 'Remove controlPlane.backingStore.etcd' },
  { values: 'sync: {toHost: {ingresses: 3}}', fix: 'Remove sync.toHost.ingresses' },
])('$values is one error with the fix "$fix", on old and new charts', async ({ values, fix }) => {
  for (const chart of ['0.21', '0.38']) {
    const { out } = await tryRun(['lint', 'v.yaml', '--verbose', '--chart', chart], { 'v.yaml': values })
    expect(out.match(/:\d+ error .*\n.*/g)).toEqual([expect.stringContaining(`fix (confirm): ${fix}`)])
  }
})

test('other rules judge what short forms mean, and --fix leaves them alone', async () => {
  const files = { 'v.yaml': highlyAvailable }
  const { out } = await tryRun(['lint', 'v.yaml', '--all', '--purpose', 'production'], files)
  expect(out.match(/(?<=:\d+ error )\S+/g)).toEqual(['value-refused', 'value-refused'])
  expect(out).not.toMatch(/sqlite|keep a pod from its volume/i)
  const fixed = await tryRun(['lint', 'v.yaml', '--fix', '--fail-on', 'info'], files)
  expect(fixed.out).toMatch(/deploy: true\n[^]*highAvailability: 3\n/)
})

test('the language server expands a short form of a store, in a file that may be running', async () => {
  const io: Partial<Io> = { readFile: () => Promise.reject(new Error('no such file')) }
  const { findings } = await lintDocument(io as Io, 'vcluster.yaml', highlyAvailable)
  const found = findings.find(({ finding }) => finding.paths[0]?.at(-1) === 'deploy')
  const fixedText = found?.finding.fix && (await applyFixToText(found, found.finding.fix))
  expect(fixedText).toBe(highlyAvailable.replace('deploy: true', 'deploy:\n        enabled: true'))
})
