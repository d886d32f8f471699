import { expect, test } from 'vitest'
import { clusterSummary } from './argo/repository.fixture.ts'
import { expandFluxVariables } from './flux/expand-variables.ts'
import { evaluateRepository, findRepositoryRoot } from './index.ts'

const sync = `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: flux-system, namespace: flux-system}
spec: {path: ./clusters/eu}
`
const tenant = (name: string, variables: string): string => `---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: ${name}, namespace: flux-system}
spec:
  path: ./tenants
  postBuild:
    substitute: {tenant: ${name}${variables}}
    substituteFrom:
      - {kind: ConfigMap, name: shared}
      - {kind: Secret, name: keys}
`
const release = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: \${tenant}
  namespace: flux-system
spec:
  targetNamespace: vc-\${tenant}
  chartRef: {kind: OCIRepository, name: chart}
  valuesFrom:
    - {kind: ConfigMap, name: shared, valuesKey: size, targetPath: 'sizes[1].of'}
    - {kind: Secret, name: absent}
  values:
    replicas: \${replicas:=1}
    key: \${key}
`
const repository = {
  'clusters/eu/sync.yaml': sync,
  'clusters/eu/tenants.yaml': tenant('one', '') + tenant('two', ', replicas: "3"'),
  'clusters/eu/shared.yaml': `apiVersion: v1
kind: ConfigMap
metadata: {name: shared, namespace: flux-system}
data: {size: "12"}
---
apiVersion: v1
kind: Secret
metadata: {name: keys, namespace: flux-system}
stringData: {key: 'ENC[AES256_GCM,data:YQ==]'}
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: OCIRepository
metadata: {name: chart, namespace: flux-system}
spec:
  url: oci://registry.example.com/vcluster
  ref: {tag: 0.34.2}
`,
  'tenants/release.yaml': release,
  'old/release.yaml': release
    .replaceAll('${tenant}', 'old')
    .replace(
      'chartRef: {kind: OCIRepository, name: chart}',
      'chart: {spec: {chart: vcluster, version: 0.30.1}}',
    ),
}

const evaluate = (files: Readonly<Record<string, string>>) =>
  evaluateRepository(new Map(Object.entries(files)))

test('applies one folder with the variables of each Kustomization, as Flux does', () => {
  const { clusters, unreferencedClusters, relevantGaps } = evaluate(repository)
  const found = clusters.map(clusterSummary)
  expect(found.map(({ title }) => title)).toEqual(['vc-one/vc-one-one 0.34.2', 'vc-two/vc-two-two 0.34.2'])
  expect(clusters[0]?.comparisonKey).toBe('clusters/eu/sync.yaml')
  expect(found[1]?.values).toEqual({
    replicas: 3,
    key: '${Secret keys, key key}',
    sizes: [null, { of: 12 }],
  })
  expect(found[1]?.lines).toMatchObject({
    version: 'clusters/eu/shared.yaml:16',
    replicas: 'clusters/eu/tenants.yaml:19',
    key: 'tenants/release.yaml:14',
    'sizes[1].of': 'clusters/eu/shared.yaml:4',
  })
  expect(clusters[0]?.unreadableValues).toEqual([
    { name: 'Secret absent, key values.yaml', encryptedText: null },
  ])
  // The repository installs others, so this one does not run.
  expect([unreferencedClusters.map(({ file }) => file), relevantGaps]).toEqual([['old/release.yaml'], []])
})

test('lists whatever is there if nothing says what is installed', () => {
  const { clusters } = evaluate({ 'old/release.yaml': repository['old/release.yaml'] })
  expect(clusters.map(({ name }) => name.value)).toEqual(['vc-old-old'])
})

test.each([
  ['${a}-${b}', 'x-'],
  ['$${a}', '${a}'],
  ['${b:=y}${b:-z}${a:=y}', 'yzx'],
  ['${b:=${a}1}', 'x1'],
  ['${a^^} ${#long} ${long:1:2} ${long#ab} ${long%cd} ${long//b/-}', 'X 4 bc cd ab a-cd'],
  ['pa$$word $$${a} ${b:?c}', 'pa$word $x c'],
  ['${long#*b} ${long%c*} ${long##*}', 'cd ab '],
  ['$a ${open', '$a ${open'],
])('replaces the variables in %s', (text, expected) => {
  const variables = new Map(
    Object.entries({ a: 'x', long: 'abcd' }).map(([name, value]) => [
      name,
      { value, location: { file: '', line: 1 } },
    ]),
  )
  expect(expandFluxVariables(text, variables).text).toBe(expected)
})

const rootWithin = (folder: string): string =>
  findRepositoryRoot(new Map(Object.entries(repository).map(([path, text]) => [folder + path, text])))

test('finds the folder to which paths refer', () => {
  expect(['', 'repository-main/', '../a/b/'].map(rootWithin)).toEqual(['', 'repository-main', '../a/b'])
})

test('finds the root from the path of a values file', () => {
  const text = 'apiVersion: argoproj.io/v1alpha1\nvalueFiles: [$values/my apps/a.yaml]'
  expect(findRepositoryRoot(new Map([['main/my apps/a.yaml', text]]))).toBe('main')
})

test('leaves files that only have an annotation of Argo CD to others', () => {
  const files = { 'a.yaml': 'controlPlane: {a: {argocd.argoproj.io/sync-wave: "1"}}' }
  expect(evaluate(files).isFileCoveredByEvaluation('a.yaml')).toBe(false)
})

test('covers files that would look like virtual clusters by themselves', () => {
  const parameters = 'chart: vcluster\nversion: 0.34.2\n'
  const parts = {
    'teams/excluded/config.yaml': parameters,
  }
  const others = { 'helmfile.yaml': parameters, 'other.yaml': parameters, 'k3s.yaml': `kind: HelmChart\n` }
  const { isFileCoveredByEvaluation } = evaluate({
    ...repository,
    ...parts,
    ...others,
    'apps/Chart.yaml': 'name: apps',
    'apps/templates/set.yaml': `kind: ApplicationSet\nfiles: [{path: '{{ .Values.folder }}/*/config.yaml'}]`,
  })
  expect(Object.keys({ ...parts, ...others }).filter(isFileCoveredByEvaluation)).toEqual(Object.keys(parts))
})

test('a HelmRelease installs the vCluster in a chart of the repository', () => {
  const chart = 'chart: {spec: {chart: ./charts/team, sourceRef: {kind: GitRepository, name: flux-system}}}'
  const { clusters, relevantGaps } = evaluate({
    'clusters/eu/sync.yaml': sync,
    'clusters/eu/release.yaml': `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: team, namespace: team}
spec:
  ${chart}
  values: {vcluster: {a: 1}}
`,
    'charts/team/Chart.yaml':
      'name: team\nversion: 1.0.0\ndependencies: [{name: vcluster, version: 0.34.2, repository: "https://charts.loft.sh"}]\n',
    'charts/team/values.yaml': 'vcluster: {a: 0, b: 2}\n',
  })
  expect(clusters.map(clusterSummary)).toMatchObject([{ title: 'team/team 0.34.2', values: { a: 1, b: 2 } }])
  expect(relevantGaps).toEqual([])
})
