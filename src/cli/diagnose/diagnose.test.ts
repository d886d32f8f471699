import { describe, expect, test } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'

const text = `Error: UPGRADE FAILED: execution error at (vcluster/templates/x.yaml:4:9): you can only enable one backingStore at the same time`
const release = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: blue, namespace: tenants }
spec:
  chart: { spec: { chart: vcluster, version: 0.36.1, sourceRef: { kind: HelmRepository, name: loft } } }
  values:
    controlPlane:
      backingStore:
        etcd: { embedded: { enabled: true }, deploy: { enabled: true } }
`

const diagnose = (args: readonly string[], input = '') =>
  tryRun(['diagnose', ...args], { 'error.txt': text, 'release.yaml': release, '-': input })

test('prints cause, place, check and steps for the release in the file', async () => {
  const { code, out } = await diagnose(['error.txt', '-f', 'release.yaml'])
  expect(code).toBe(1)
  expect(out).toMatch(/^Two backing stores are enabled, and the chart accepts only one\.\n/)
  expect(out).toContain('Probably: More than one backing store is enabled')
  expect(out).toContain('error.txt:1: ')
  expect(out).toContain('controlPlane.backingStore (release.yaml:8)')
  expect(out).toContain('secret/vc-config-blue')
  expect(out).toContain('flux reconcile helmrelease blue --with-source --timeout=15m')
})

test.each([
  ['failed', 'deployed', 0],
  ['superseded', 'failed', 1],
])('the last revision decides: %s, then %s', async (first, last, expected) => {
  const rows = [first, last].map(
    (status, index) =>
      `${index + 1}\ttoday\t${status}\tvcluster-0.36.1\t0.36.1\t${status === 'failed' ? 'Upgrade "blue" failed: context canceled' : 'Upgrade complete'}`,
  )
  const heading = 'REVISION\tUPDATED\tSTATUS\tCHART\tAPP VERSION\tDESCRIPTION'
  const { code, out } = await diagnose([], [heading, ...rows].join('\n'))
  expect(code).toBe(expected)
  expect(out.includes('The failure is over')).toBe(expected === 0)
  expect(out).not.toContain('Healthy')
})

test('reads standard input, and answers in JSON', async () => {
  const { code, out } = await diagnose(
    ['-o', 'json', '--name', 'green'],
    'green-0  0/1  CrashLoopBackOff  3  2m',
  )
  expect(code).toBe(1)
  expect(JSON.parse(out)).toMatchObject({
    kind: 'unclear',
    answer: 'unknown',
    symptom: 'crash-loop',
    next: expect.stringContaining('kubectl logs green-0'),
    answers: [{ check: { command: expect.stringContaining('kubectl logs green-0') } }],
  })
})

test('says why a cluster is healthy', async () => {
  const healthy = 'vcluster-blue   blue-0   1/1   Running   0   12d'
  expect(await diagnose([], healthy)).toMatchObject({
    code: 0,
    out: `Healthy, because:
  Control plane of blue: 1 of 1 ready (blue-0)

The nodes were not checked. Pods on a dead node still look ready for minutes.

Run this, and diagnose its output together with this text:
  kubectl get nodes
`,
  })
  const { out } = await diagnose(['-o', 'json'], healthy)
  expect(JSON.parse(out)).toMatchObject({ kind: 'nothing', answer: 'healthy', symptoms: expect.any(Array) })
})

test('names an unknown message, its setting and what lint finds there', async () => {
  const message = 'sync.toHost.pods.enabled failed to impress us'
  const { code, out } = await tryRun(['diagnose', '-f', 'values.yaml'], {
    '-': message,
    'values.yaml': 'sync:\n  toHost:\n    pods:\n      enabled: 1\n',
  })
  expect(code).toBe(1)
  expect(out).toMatch(/^The cause is not known yet\.\n/)
  expect(out).toContain(`stdin:1: ${message}`)
  expect(out).toContain('sync.toHost.pods.enabled: 1 (values.yaml:4)')
  expect(out).toMatch(/Found by "lint": .+/)
})

test('names no cause and no repair for a consequence', async () => {
  const { out } = await diagnose([], 'vcluster.service: Main process exited, code=exited, status=1/FAILURE')
  expect(out).toMatch(/^The cause is not known yet\.\n\n {2}stdin:1: .*\n {2}This only shows: /)
  expect(out).toContain('journalctl')
  expect(out).not.toMatch(/rejects a setting|Steps:/)
})

test('takes the commands of a restore from the runbook of the file', async () => {
  const { out } = await tryRun(
    ['diagnose', '-f', 'values.yaml', '--name', 'blue', '--namespace', 'tenants'],
    {
      '-': '$ kubectl logs blue-0 -n tenants\n{"component": "vcluster"} walpb: crc mismatch\n10.0.0.1:2379 is healthy',
      'values.yaml': 'controlPlane:\n  backingStore:\n    etcd:\n      embedded:\n        enabled: true\n',
    },
  )
  expect(out).toMatch(/vcluster restore blue "\$BACKUP"/)
})

test.each(['my namespace was deleted', 'we lost our data'])(
  'names the recovery for %j, and prints no command that changes something',
  async (description) => {
    const { out } = await tryRun(
      ['diagnose', '-f', 'values.yaml', '--name', 'blue', '--namespace', 'tenants'],
      { '-': description, 'values.yaml': '{}' },
    )
    expect(out).toContain('(section "The namespace is gone" of the runbook; see docs/backups.md)')
    expect(out).not.toContain('[changes the cluster]')
  },
)

describe('usage errors', () => {
  test.each([
    [['one', 'two'], 'takes one file'],
    [['-f', '-'], 'not both'],
    [['missing.txt'], 'missing.txt: no such file'],
    [['-o', 'yaml'], '--output takes text, json'],
  ])('%j', async (args, message) => {
    const { code, err } = await diagnose(args)
    expect(code).toBe(2)
    expect(err).toContain(message)
  })

  test('a text over the limit', async () => {
    expect(await diagnose([], 'x'.repeat(20 * 2 ** 20 + 1))).toMatchObject({
      code: 2,
      err: expect.stringContaining('20 MiB'),
    })
  })
})

test('the expected output does not read as an order', async () => {
  const { out } = await diagnose(['--name', 'blue'], "you are trying to use a vCluster pro feature 'x'")
  expect(out).toMatch(/^To confirm, run:\n[^]+^ {2}Expected: The answer is "not found"\.$/m)
})

test('the name in a selector is not taken for that of the release', async () => {
  const { out } = await tryRun(['diagnose', '-f', 'values.yaml'], {
    '-': "you are trying to use a vCluster pro feature 'x'",
    'values.yaml': `controlPlane:
  statefulSet:
    scheduling:
      topologySpreadConstraints: [{ labelSelector: { matchLabels: { release: copied } } }]
`,
  })
  expect(out).toContain('helm upgrade NAME ')
})
