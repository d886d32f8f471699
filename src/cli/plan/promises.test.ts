import { expect, test } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'

const embedded = (policy: string) => `controlPlane:
  backingStore: {etcd: {embedded: {enabled: true}}}
  statefulSet: {highAvailability: {replicas: 3}, scheduling: {podManagementPolicy: ${policy}}}
`

test.each([
  { from: '0.21.6', to: '0.22.6', policy: 'OrderedReady', stops: true, warns: true },
  { from: '0.21.6', to: '0.22.6', policy: 'Parallel', stops: true, warns: false },
  { from: '0.35.3', to: '0.36.1', policy: 'OrderedReady', stops: false, warns: false },
])('the backup on $from with $policy stops the API: $stops', async ({ from, to, policy, stops, warns }) => {
  const line = `plan --from v.yaml --to v.yaml --from-chart ${from} --chart ${to} --kube-version 1.30.4`
  const { code, out } = await tryRun(line.split(' '), { 'v.yaml': embedded(policy) })
  expect({
    code,
    promise: out.includes('the API stays available'),
    window: out.includes('Choose a maintenance window'),
    warning: out.includes('may not start again after this backup'),
  }).toEqual({ code: 0, promise: !stops, window: stops, warning: warns })
})

const application = (helm: string) => `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: ash, namespace: argocd}
spec:
  destination: {server: "https://kubernetes.default.svc", namespace: ash}
  source:
    repoURL: https://charts.loft.sh
    chart: vcluster
    targetRevision: 0.31.3
    helm:
${helm}`
const upgrade = 'plan --from a.yaml --to a.yaml --chart 0.34.7'.split(' ')

test('a plan and --values name the parameters to edit, and call no values an Application', async () => {
  const files = {
    'a.yaml': application('      parameters: [{name: controlPlane.distro.k3s.enabled, value: "true"}]\n'),
  }
  const edit = /edit its parameters.*\n?.*remove controlPlane\.distro\.k3s\.enabled/
  const { out } = await tryRun(upgrade, files)
  expect(out).toMatch(edit)
  expect(out).not.toMatch(/application-0|in place of/)
  expect(await tryRun([...upgrade, '--values=0.32'], files)).toMatchObject({
    code: 0,
    err: expect.stringMatching(edit),
  })
})

test('an Application whose parameters stay is still rewritten', async () => {
  const helm = `      parameters: [{name: logging.encoding, value: json}]
      valuesObject:
        controlPlane:
          distro:
            k3s:
              enabled: true
`
  const { out } = await tryRun(upgrade, { 'a.yaml': application(helm) })
  expect(out).toContain('--values=0.32 > application-0.32.yaml')
  expect(out).not.toContain('by hand')
})

test('a parameter that returns to its default is to be removed', async () => {
  const withEncoding = (value: string) =>
    application(`      parameters: [{name: logging.encoding, value: ${value}}]\n`)
  const files = { 'a.yaml': withEncoding('json'), 'b.yaml': withEncoding('console') }
  const { err } = await tryRun('plan --from a.yaml --to b.yaml --values=0.31'.split(' '), files)
  expect(err).toContain('by hand: remove logging.encoding, remove logging.')
})

test('a section stays while it has a default that the user has written', async () => {
  const kept = '{name: sync.toHost.pods.enabled, value: "true"}'
  const files = {
    'a.yaml': application(
      `      parameters: [${kept}, {name: sync.toHost.ingresses.enabled, value: "true"}]\n`,
    ),
    'b.yaml': application(`      parameters: [${kept}]\n`),
  }
  const { err } = await tryRun('plan --from a.yaml --to b.yaml --values=0.31'.split(' '), files)
  expect(err).toContain('by hand: remove sync.toHost.ingresses.enabled, remove sync.toHost.ingresses.')
})

test.each([
  { distro: 'k8s', file: '/data/state.db?_busy_timeout=90000', code: 0 },
  { distro: 'k8s', file: '/data/other.db', code: 1 },
  { distro: 'k3s', file: '/data/state.db', code: 1 },
])('naming $file as the SQLite file of $distro exits with $code', async ({ distro, file, code }) => {
  const withStore = (store: string) =>
    `controlPlane: {distro: {${distro}: {enabled: true}}, backingStore: {database: {embedded: {${store}}}}}`
  const files = {
    'a.yaml': withStore('enabled: true'),
    'b.yaml': withStore(`enabled: true, dataSource: "sqlite://${file}"`),
  }
  const result = await tryRun('plan --from a.yaml --to b.yaml --from-chart 0.31.3'.split(' '), files)
  expect([result.code, result.out.includes('store address changes')]).toEqual([code, code === 1])
})

test.each([
  ['0.37.1', true],
  ['0.37.6', true],
  ['0.37.7', false],
])('a plan from %s with an own Role names leases: %s', async (version, namesLeases) => {
  const line = `plan --from v.yaml --to v.yaml --from-chart ${version} --chart 0.38`
  const { out } = await tryRun(line.split(' '), { 'v.yaml': 'rbac: {role: {enabled: false}}' })
  expect(out.includes('leases.coordination.k8s.io')).toBe(namesLeases)
})
