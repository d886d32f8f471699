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
