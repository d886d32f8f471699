import { expect, test } from 'vitest'
import { findRepositoryClusters } from '../find-clusters.ts'
import { application, repositoryOf, clusterSummary } from './repository.fixture.ts'
import { findClustersOfAllWrapperCharts } from './wrapper-charts.ts'
import { getFolderPath } from '../../../core/text/basics.ts'

const clustersIn = (text: string) => findRepositoryClusters(repositoryOf(text)).clusters.map(clusterSummary)
const titlesIn = (text: string) => clustersIn(text).map(({ title }) => title)

/** An ApplicationSet whose generators and template are given. */
const applicationSet = (spec: string, name = '{{ .name }}'): string => `=== set.yaml
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: { name: set }
spec:
  template:
    metadata: { name: '${name}' }
    spec:
      destination: { namespace: '${name}' }
      source: { chart: vcluster, targetRevision: 0.34.2 }
${spec}`

test('merges files, own values and parameters in the order of Argo CD', () => {
  const source = `    helm:
      valueFiles: [values/*.yaml, values/a.yaml]
      values: "{ ignored: true }"
      valuesObject: { b: object, c: object }
      parameters:
        - { name: c, value: "1", forceString: true }
        - { name: 'list[1]', value: 'x,y' }
        - { name: c, value: "2" }
        - { name: d, value: '$ARGOCD_APP_NAME' }
`
  const [cluster] = clustersIn(`=== app.yaml
${application('one', source).replace('chart: vcluster', 'path: chart')}
=== chart/Chart.yaml
{ name: vcluster, version: 0.34.2 }
=== chart/values.yaml
controlPlane: {}
=== chart/values/a.yaml
a: a
b: a
=== chart/values/b.yaml
a: b
`)
  expect(cluster?.values).toEqual({ a: 'a', b: 'object', c: '1', list: [null, 'x,y'], d: 'one' })
  expect(cluster?.lines).toMatchObject({ a: 'chart/values/a.yaml:1', b: 'app.yaml:12', c: 'app.yaml:14' })
})

test('takes values from the source that a reference names', () => {
  const [cluster] = clustersIn(`=== app.yaml
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: { name: one }
spec:
  destination: { namespace: one }
  sources:
    - { repoURL: 'https://git.example.com/a.git', ref: config }
    - chart: vcluster
      targetRevision: 0.34.x
      helm: { releaseName: first, ignoreMissingValueFiles: true, valueFiles: [$config/a.yaml, $config/b.yaml] }
=== a.yaml
a: 1
`)
  expect(cluster).toMatchObject({ title: 'one/first 0.34.x', values: { a: 1 }, lines: { a: 'a.yaml:1' } })
})

test.each([
  ['a list', 'generators: [{ list: { elements: [{ name: a }, { name: b }] } }]', ['a', 'b']],
  ['a list as text', `generators: [{ list: { elementsYaml: '[{ name: a }]' } }]`, ['a']],
  [
    'a selector',
    `generators:
    - list: { elements: [{ name: a, at: { stage: dev } }, { name: b }, { name: c, at: { stage: prod } }] }
      selector: { matchExpressions: [{ key: at.stage, operator: NotIn, values: [dev] }] }`,
    ['b', 'c'],
  ],
  [
    'a merge, which keeps the items of the first generator',
    `generators:
    - merge:
        mergeKeys: [id]
        generators:
          - list: { elements: [{ id: 1, name: a }, { id: 2, name: b }] }
          - list: { elements: [{ id: 2, name: c }, { id: 3, name: d }] }`,
    ['a', 'c'],
  ],
  [
    'a matrix, whose second generator uses parameters of the first',
    `generators:
    - matrix:
        generators:
          - list: { elements: [{ folder: x }, { folder: w }] }
          - git: { files: [{ path: '{{ .folder }}/*.json' }] }`,
    ['x1', 'x2', 'w1'],
  ],
  [
    'files, whose patterns also match slashes',
    `generators: [{ git: { files: [{ path: 'x/*.json' }, { path: '*2.json', exclude: true }] } }]`,
    ['x1', 'deep'],
  ],
])('generates from %s', (_, generators, names) => {
  const files = `
=== x/1.json
{ "name": "x1" }
=== x/2.json
{ "name": "x2" }
=== x/a/3.json
[{ "name": "deep" }]
=== w/1.json
{ "name": "w1" }
`
  const spec = `  goTemplate: true\n  ${generators}`
  const text =
    applicationSet(spec) + (generators.includes('matrix') ? files.replace(/=== x\/a[^=]*/, '') : files)
  expect(titlesIn(text)).toEqual(names.map((name) => `${name}/${name} 0.34.2`))
})

test('replaces only known names without Go templates', () => {
  const generators = `  generators:
    - git: { directories: [{ path: '*/*' }, { path: '*/old', exclude: true }], values: { team: '{{path[0]}}' } }`
  const name = '{{ path.basename }}-{{values.team}}-{{unknown}}'
  expect(
    titlesIn(`${applicationSet(generators, name)}
=== web/new/a.txt
=== web/old/a.txt
=== web/new/deep/a.txt
`),
  ).toEqual(['new-web-{{unknown}}/new-web-{{unknown}} 0.34.2'])
})

test('patches generated Applications, with the line of each value', () => {
  const [cluster] = clustersIn(
    applicationSet(`  goTemplate: true
  generators:
    - list:
        elements:
          - name: a
            nodes: [x, z]
            memory: 1Gi
  templatePatch: |
    spec:
      source:
        helm:
          valuesObject:
            {{- range $node := .nodes }}
            {{ $node }}: true
            {{- end }}
            memory: {{ .memory }}
            fixed: 1
`),
  )
  expect(cluster?.values).toEqual({ x: true, z: true, memory: '1Gi', fixed: 1 })
  expect(cluster?.lines).toMatchObject({ x: 'set.yaml:23', memory: 'set.yaml:16', fixed: 'set.yaml:26' })
})

const chartOfApps = `=== root.yaml
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: { name: root }
spec:
  source:
    path: apps
    helm: { valueFiles: [prod.yaml] }
=== apps/Chart.yaml
{ name: apps, version: 1.0.0 }
=== apps/values.yaml
base:
  a: 1
  b: [true]
clusters: {}
=== apps/prod.yaml
clusters:
  red:
    size: 5Gi
  blue: {}
=== apps/templates/_helpers.tpl
{{- define "name" }}{{ printf "vc-%s" . | trunc 63 }}{{ end }}
{{- define "size" }}
size: {{ .size | default "1Gi" }}
{{- end }}
=== apps/templates/clusters.yaml
{{- range $name := keys .Values.clusters | sortAlpha }}
{{- $cluster := get $.Values.clusters $name }}
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: {{ include "name" $name }}
spec:
  destination:
    namespace: {{ $name | quote }}
  source:
    chart: vcluster
    targetRevision: 0.34.2
    helm:
      values: |
        {{- include "size" $cluster | nindent 8 }}
        {{- mustMergeOverwrite (deepCopy $.Values.base) (dict "c" $name) | toYaml | nindent 8 }}
{{- end }}
`

test('follows values through the templates of a chart', () => {
  const [blue, red] = clustersIn(chartOfApps)
  expect(blue).toEqual({
    title: 'blue/vc-blue 0.34.2',
    values: { a: 1, b: [true], c: 'blue', size: '1Gi' },
    lines: {
      name: 'apps/prod.yaml:4',
      version: 'apps/templates/clusters.yaml:13',
      size: 'apps/templates/_helpers.tpl:3',
      a: 'apps/values.yaml:2',
      'b[0]': 'apps/values.yaml:3',
      c: 'apps/prod.yaml:4',
    },
  })
  expect(red).toMatchObject({
    values: { size: '5Gi' },
    lines: { name: 'apps/prod.yaml:2', size: 'apps/prod.yaml:3' },
  })
})

const wrapper = `
=== charts/team/Chart.yaml
name: team
version: 1.0.0
dependencies:
  - { name: base, version: 1.0.0, repository: 'file://../base' }
=== charts/team/values.yaml
base: { cluster: { a: 1 } }
=== charts/base/Chart.yaml
name: base
version: 1.0.0
dependencies:
  - { name: vcluster, alias: cluster, version: ~0.34.0, condition: 'enabled,cluster.on' }
=== charts/base/Chart.lock
dependencies: [{ name: vcluster, version: 0.34.2 }]
=== charts/base/values.yaml
cluster: { a: 0, b: 2 }
`

test('finds the vCluster chart in other charts', () => {
  const repository = repositoryOf(wrapper)
  expect(findClustersOfAllWrapperCharts(repository).map(clusterSummary)).toEqual([
    {
      title: '-/team 0.34.2',
      values: { a: 1, b: 2 },
      lines: {
        name: 'charts/team/Chart.yaml:1',
        version: 'charts/base/Chart.lock:1',
        a: 'charts/team/values.yaml:1',
        b: 'charts/base/values.yaml:1',
      },
    },
  ])
  expect(findClustersOfAllWrapperCharts(repository, new Set(['charts/team']))).toEqual([])
})

const installedWith = (parameter: string): readonly string[] =>
  titlesIn(`=== app.yaml
${application('one', `    helm: { parameters: [{ name: ${parameter}, value: 'false' }] }`).replace('chart: vcluster', 'path: charts/team')}
${wrapper}`)

test('leaves out virtual clusters that a condition switches off', () => {
  expect(installedWith('base.enabled')).toEqual([])
  expect(installedWith('enabled')).toEqual(['one/one 0.34.2'])
})

test('reports Applications that nothing installs, if others are installed', () => {
  const repository = repositoryOf(`=== root.yaml
${application('root').replace('chart: vcluster', 'path: apps')}
---
${application('beside')}
=== apps/one.yaml
${application('one')}
=== apps/below/two.yaml
${application('two')}
`)
  const { clusters, unreferencedClusters } = findRepositoryClusters(repository)
  expect(clusters.map(({ name }) => name.value)).toEqual(['beside', 'one'])
  expect(unreferencedClusters.map(({ name }) => name.value)).toEqual(['two'])
})

test.each([
  [
    'a generator that asks other systems',
    applicationSet('  generators: [{ clusters: {} }]'),
    'depend on the clusters that Argo CD knows',
  ],
  [
    'a missing parameter',
    applicationSet(
      '  goTemplate: true\n  goTemplateOptions: [missingkey=error]\n  generators: [{ list: { elements: [{ a: 1 }] } }]',
    ),
    'no entry for key "name"',
  ],
  [
    'a folder elsewhere',
    `=== a.yaml\n${application('a').replace('chart: vcluster', 'path: b')}`,
    'not in this folder',
  ],
  [
    'a plugin',
    `=== a.yaml\n${application('a').replace('chart: vcluster', 'path: .\n    plugin: {}')}`,
    'plugin',
  ],
  [
    'a values file that does not exist',
    `=== a.yaml\n${application('a', '    helm: { valueFiles: [/b.yaml] }')}`,
    'b.yaml does not exist',
  ],
  [
    'a template that fails',
    chartOfApps.replace('{{ $name | quote }}', '{{ fail "no namespace" }}'),
    'no namespace',
  ],
])('reports %s', (_, text, reason) => {
  const repository = repositoryOf(text)
  expect(findRepositoryClusters(repository).clusters).toEqual([])
  expect(repository.gaps.map((problem) => problem.reason).join('\n')).toContain(reason)
})

test('tells values on one line apart', () => {
  const [cluster] = clustersIn(
    chartOfApps.replace(
      /values: \|[^]*?\n\{\{- end/,
      'valuesObject: {{ merge (dict "c" 1) $cluster $.Values.base | toJson }}\n{{- end',
    ),
  )
  expect(cluster).toMatchObject({
    values: { a: 1, b: [true], c: 1 },
    lines: { a: 'apps/values.yaml:2', 'b[0]': 'apps/values.yaml:3', c: 'apps/templates/clusters.yaml:15' },
  })
})

test.each([
  ['', ['a/a 0.34.2']],
  ['missingkey=invalid', ['a/a 0.34.2']],
  ['missingkey=error, missingkey=default', ['a/a 0.34.2']],
  ['missingkey=zero', []],
  ['missingkey=error', []],
])('reads a field of an absent section with the options [%s]', (options, titles) => {
  const spec = `  goTemplate: true\n  goTemplateOptions: [${options}]\n  generators: [{ list: { elements: [{ name: a }] } }]`
  expect(titlesIn(applicationSet(spec, '{{ default .name .team.name }}'))).toEqual(titles)
})

const overridden = `=== app.yaml
${application('one', '    helm: { parameters: [{ name: base.cluster.gone, value: x }] }').replace('chart: vcluster', 'path: charts/team')}
${wrapper}
=== charts/team/.argocd-source.yaml
path: elsewhere
helm: { releaseName: all, parameters: [{ name: base.cluster.a, value: '5' }] }
=== charts/team/.argocd-source-two.yaml
helm: { releaseName: second }
=== charts/team/.argocd-source-one.yaml
`

test('merges the override files of a folder into the source', () => {
  const [cluster] = clustersIn(`${overridden}helm: { releaseName: first }`)
  expect(cluster?.title).toBe('one/first 0.34.2')
  expect(cluster?.values).toEqual({ a: 5, b: 2 })
  expect(cluster?.lines).toMatchObject({ a: 'charts/team/.argocd-source.yaml:2' })
})

test('reports an override file that Argo CD rejects', () => {
  const repository = repositoryOf(`${overridden}[a]`)
  findRepositoryClusters(repository)
  expect(repository.gaps.map(({ file }) => file)).toContain('charts/team/.argocd-source-one.yaml')
})

test('reports a lock file that the chart does not allow, and takes the version of the chart', () => {
  const repository = repositoryOf(wrapper.replace('~0.34.0', '0.35.1'))
  expect(findClustersOfAllWrapperCharts(repository).map(({ version }) => version?.value)).toEqual(['0.35.1'])
  expect(repository.gaps).toMatchObject([
    { file: 'charts/base/Chart.yaml', line: 4, reason: expect.stringContaining('Chart.lock has 0.34.2') },
  ])
})

const rootChart = chartOfApps.slice(chartOfApps.indexOf('=== apps/Chart.yaml'))

test('renders a chart that nothing installs with its own values', () => {
  const repository = repositoryOf(rootChart.replace('clusters: {}', 'clusters: { green: {} }'))
  expect(findRepositoryClusters(repository).clusters.map(({ name }) => name.value)).toEqual(['vc-green'])
  expect(repository.gaps).toEqual([])
})

test('does not use the own values of a chart that is installed with others', () => {
  const text = chartOfApps.replace('clusters: {}', 'clusters: { red: { size: 2Gi } }')
  expect(clustersIn(text).map(({ values }) => values.size)).toEqual(['1Gi', '5Gi'])
})

test.each([
  ['has no virtual cluster in its own values', rootChart],
  [
    'has other values files',
    rootChart.replace('clusters: {}', 'clusters: { green: {} }').replace('prod.yaml', 'values-prod.yaml'),
  ],
  ['fails with its own values', rootChart.replace('clusters: {}', 'clusters: 1')],
])('reports a chart that nothing installs and that %s', (_, text) => {
  const repository = repositoryOf(text)
  findRepositoryClusters(repository)
  expect(repository.gaps).toMatchObject([
    { file: 'apps/Chart.yaml', usedFiles: expect.arrayContaining(['apps/values.yaml']) },
  ])
})

const onEachHost = (source: string, generator = 'clusters: {}'): string => `=== set.yaml
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: { name: set }
spec:
  generators: [{ ${generator} }]
  template:
    metadata: { name: 'edge-{{name}}' }
    spec:
      destination: { server: '{{server}}', namespace: edge }
      sources: [{ ref: git }, { ${source} }]
=== hosts/eu/values.yaml
a: 1
=== hosts/us/values.yaml
a: 2
=== other/values.yaml
a: 3
${wrapper}`

const withFile = (file: string): string =>
  `chart: vcluster, targetRevision: 0.34.2, helm: { releaseName: edge, valueFiles: ['$git/${file}'] }`

test('evaluates a release that is the same for all results of an unknown generator', () => {
  const repository = repositoryOf(onEachHost(withFile('hosts/eu/values.yaml')))
  expect(findRepositoryClusters(repository).clusters.map(clusterSummary)).toContainEqual(
    expect.objectContaining({ title: 'edge/edge 0.34.2', values: { a: 1 } }),
  )
  expect(repository.gaps).toContainEqual(
    expect.objectContaining({ file: 'set.yaml', usedFiles: ['set.yaml', 'hosts/eu/values.yaml'] }),
  )
})

test('evaluates no release of an unknown generator if a key of its values is a template', () => {
  const source = `chart: vcluster, helm: { releaseName: edge, valuesObject: { a: { '{{name}}': 1 } } }`
  const { clusters } = findRepositoryClusters(repositoryOf(onEachHost(source)))
  expect(clusters.filter(({ file }) => file === 'set.yaml')).toEqual([])
})

test.each([
  ['values files', onEachHost(withFile('hosts/{{name}}/values.yaml')), ['hosts/eu', 'hosts/us']],
  [
    'a chart and those that it contains',
    onEachHost(`path: charts/team, helm: { values: '{{values}}' }`),
    ['charts/team', 'charts/base'],
  ],
  [
    'the folders of a generator',
    onEachHost(
      `path: '{{path}}'`,
      `matrix: { generators: [{ clusters: {} }, { git: { directories: [{ path: 'hosts/*' }] } }] }`,
    ),
    ['hosts/eu', 'hosts/us'],
  ],
  ['nothing else for another chart', onEachHost('chart: reloader'), []],
])('names %s for an unknown generator', (_, text, folders) => {
  const repository = repositoryOf(text)
  expect(findRepositoryClusters(repository).clusters.filter(({ tool }) => tool === 'argo-cd')).toEqual([])
  const files = repository.gaps.find(({ file }) => file === 'set.yaml')?.usedFiles ?? []
  expect([...new Set(files.map(getFolderPath))]).toEqual(['', ...folders])
})
