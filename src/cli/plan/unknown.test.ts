import { expect, test } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'

type Files = Readonly<Record<string, string>>

const release = (extra = '', version = '0.36.1'): string => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: oak, namespace: oak}
spec:
  chart: {spec: {chart: vcluster, version: ${version}}}
${extra}`

const set = (version: string): string => `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: edge}
spec:
  generators: [{clusters: {}}]
  template:
    metadata: {name: 'edge-{{name}}'}
    spec:
      destination: {server: '{{server}}', namespace: edge}
      source: {repoURL: 'https://charts.loft.sh', chart: vcluster, targetRevision: ${version}}
`

const below = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]))

const compare = (old: Files, next: Files) =>
  tryRun(['plan', '--from', 'old', '--to', 'new'], { ...below('old', old), ...below('new', next) })

test('a change to what cannot be evaluated is unknown, and one next to it is not', async () => {
  const changed = await compare({ 'set.yaml': set('0.35.3') }, { 'set.yaml': set('0.36.1') })
  expect(changed.code).toBe(1)
  expect(changed.out).toMatch(/^[^\n]* unknown\n.*Changed: set\.yaml/s)
  const files = { 'set.yaml': set('0.36.1') }
  const beside = await compare({ ...files, 'web.yaml': 'a: 1\n' }, { ...files, 'web.yaml': 'a: 2\n' })
  expect(beside.code).toBe(0)
})

test('a file that cannot be read neither removes nor adds its virtual cluster', async () => {
  const [good, broken] = [{ 'oak.yaml': release() }, { 'oak.yaml': release('  values: [\n') }]
  for (const { out, code } of [await compare(good, broken), await compare(broken, good)]) {
    expect(code).toBe(1)
    expect(out).toMatch(/^oak .*Unknown: the (?:old|new) state/m)
  }
})

test.each([
  ['postRenderers', release('  postRenderers: [{kustomize: {images: [{name: a, newTag: b}]}}]\n')],
  ['other values', release('  valuesFrom: [{kind: Secret, name: more}]\n')],
  ['chart version', release('', '0.99.0')],
])('the effect is unknown with a change of %s', async (words, text) => {
  const { out, code } = await compare({ 'oak.yaml': release() }, { 'oak.yaml': text })
  expect(out).toMatch(new RegExp(`^oak .*Unknown: .*${words}`, 'm'))
  expect(code).toBe(1)
})

const quota = (count: string): Files => ({
  'oak.yaml': release(`  values: {policies: {resourceQuota: {quota: {count/pods: ${count}}}}}\n`),
})

test('a number that is put in quotes shows both values', async () => {
  expect((await compare(quota('30'), quota("'30'"))).out).toContain('30 -> "30"')
})

test('namesakes have labels, and their shared version is named once', async () => {
  const overlays = Array.from({ length: 3 }, (_, index) => [
    `t${index}/kustomization.yaml`,
    `namespace: t${index}\nresources: [../base]\n`,
  ])
  const files = below('repo', {
    'base/kustomization.yaml': 'resources: [oak.yaml]\n',
    'base/oak.yaml': release('', '0.34.2'),
    ...Object.fromEntries(overlays),
  })
  const { out } = await tryRun(['plan', 'repo'], files)
  expect(out.match(/^.*also that of.*$/gm)).toEqual([
    'oak (t0): The line with its version is also that of oak (t1), oak (t2).',
  ])
  expect(out).toMatch(/Files about vCluster: \d checked, 0 not checked/)
})
