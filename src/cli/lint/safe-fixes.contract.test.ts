import { expect, test } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'

const etcd =
  'controlPlane: {backingStore: {etcd: {deploy: {enabled: true, statefulSet: {highAvailability: {replicas: 3}}}}}}'
const release = (more = '') => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop, namespace: shop}
spec:
  chart: {spec: {chart: vcluster, version: 0.36.1}}
${more}  values:
    ${etcd}
`
const budget = (name: string) => `apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: keep-quorum}
spec:
  selector:
    matchLabels:
      app: vcluster-etcd
      release: ${name}
`

test.each([
  ['nothing else', { 'a/release.yaml': release() }, true],
  ['the budget of another release', { 'a/release.yaml': release(), 'a/budget.yaml': budget('other') }, true],
  ['its own budget', { 'a/release.yaml': release(), 'a/budget.yaml': budget('shop') }, false],
  [
    'a template of one',
    { 'a/release.yaml': release(), 'a/budget.yaml': budget('{{ .Release.Name }}') },
    false,
  ],
  [
    'values in a Secret',
    { 'a/release.yaml': release('  valuesFrom: [{kind: Secret, name: more}]\n') },
    false,
  ],
])('--fix adds a budget for etcd, or not, beside %s', async (_, files, isAdded) => {
  let written = ''
  await tryRun(['lint', 'a', '--fix', '--write'], files, {
    writeFile: async (__, text) => void (written += text),
  })
  expect(written.includes('kind: PodDisruptionBudget')).toBe(isAdded)
})

test.each([['lint', '--fix'], ['convert']])(
  '%s does not move a mistyped section to etcd',
  async (...command) => {
    const file =
      'controlPlane:\n  backingStore: {etcd: {deploy: {enabled: true}}}\n  statefulset:\n    labels: {team: a}\n'
    const { out } = await tryRun([...command, 'a.yaml', '--chart=0.36'], { 'a.yaml': file })
    expect(out).toContain('backingStore: {etcd: {deploy: {enabled: true}}}')
  },
)
