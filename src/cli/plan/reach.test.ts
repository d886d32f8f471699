import { expect, test } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'

type Files = Readonly<Record<string, string>>

const dependency =
  'dependencies: [{ name: vcluster, version: 0.35.1, repository: "https://charts.loft.sh" }]\n'
const webChart = 'name: web\nversion: 1.0.0\n'
const charts = {
  'charts/tenant/Chart.yaml': `name: tenant\nversion: 1.0.0\n${dependency}`,
  'charts/tenant/values.yaml': 'vcluster:\n  sync: { toHost: { ingresses: { enabled: true } } }\n',
  'charts/web/Chart.yaml': webChart,
  'charts/web/values.yaml': 'replicas: 1\n',
}
const createSet = (source: string, generator = '{ clusters: {} }'): Files => ({
  'set.yaml': `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: { name: all }
spec:
  generators: [${generator}]
  template:
    metadata: { name: '{{name}}-shop' }
    spec:
      destination: { server: '{{server}}', namespace: shop }
      source: { ${source} }
`,
})
const anyChart = createSet(`path: 'charts/{{name}}', helm: { valueFiles: [values.yaml] }`)
const eachFolder = `{ matrix: { generators: [{ clusters: {} }, { git: { directories: [{ path: 'charts/*' }] } }] } }`
const webValues = { 'charts/web/values.yaml': 'replicas: 2\n' }
const readme = { 'charts/tenant/README.md': 'Ask us.\n' }
const moveTo = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]))

test.each<{ what: string; files: Files; change: Files; code: number }>([
  { what: 'the values of another chart', files: anyChart, change: webValues, code: 0 },
  {
    what: 'another generated application',
    files: createSet(`path: '{{path}}'`, eachFolder),
    change: webValues,
    code: 0,
  },
  {
    what: 'an empty list of releases of a wrapper',
    files: createSet('path: charts/tenant', '{ list: { elements: [] } }'),
    change: createSet('path: charts/tenant', '{ list: { elements: [{ name: a, server: b }] } }'),
    code: 0,
  },
  { what: 'a README', files: anyChart, change: readme, code: 0 },
  {
    what: 'a README that a template reads',
    files: { ...anyChart, 'charts/tenant/templates/a.yaml': 'a: {{ .Files.Get "README.md" }}' },
    change: readme,
    code: 1,
  },
  {
    what: 'a chart into a wrapper',
    files: anyChart,
    change: { 'charts/web/Chart.yaml': webChart + dependency },
    code: 1,
  },
  {
    what: 'a folder that generates a virtual cluster',
    files: createSet('path: charts/tenant', eachFolder),
    change: webValues,
    code: 1,
  },
  {
    what: 'values that all charts get',
    files: createSet(`path: 'charts/{{name}}', helm: { valueFiles: [../web/values.yaml] }`),
    change: webValues,
    code: 1,
  },
])('below an ApplicationSet, changing $what exits with $code', async ({ files, change, code }) => {
  const old = { ...charts, ...files }
  const both = { ...moveTo('old', old), ...moveTo('new', { ...old, ...change }) }
  expect((await tryRun(['plan', '--from', 'old', '--to', 'new'], both)).code).toBe(code)
})

test.each<{ installer: string; files: Files; name?: string }>([
  {
    installer: 'a script',
    files: { 'up.sh': 'helm install shop ./charts/tenant\nhelm install web ./charts/web' },
  },
  {
    installer: 'a Makefile in the chart',
    files: { 'charts/tenant/Makefile': 'up:\n\thelm install shop . -n shop' },
  },
  {
    installer: 'Helmfile',
    files: { 'helmfile.yaml': 'releases:\n  - { name: shop, chart: charts/tenant }' },
  },
  {
    installer: 'Terraform',
    files: {
      'tf/main.tf':
        'resource "helm_release" "a" {\n name = "shop"\n chart = "${path.module}/../charts/tenant"\n}',
    },
  },
  { installer: 'a cluster generator', files: createSet('path: charts/tenant'), name: '*-shop' },
  {
    installer: 'a generator with unknown values',
    files: createSet(`path: charts/tenant, helm: { valueFiles: ['{{name}}.yaml'] }`),
    name: 'tenant',
  },
])(
  'a wrapper chart that $installer installs counts once, with its version',
  async ({ files, name = 'shop' }) => {
    const { out } = await tryRun(['plan', 'repo', '-o', 'json'], moveTo('repo', { ...charts, ...files }))
    expect(JSON.parse(out)).toMatchObject({ clusters: [{ label: name, version: '0.35.1', blockers: [] }] })
  },
)
