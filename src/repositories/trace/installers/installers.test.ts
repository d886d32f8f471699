import { describe, expect, it } from 'vitest'
import { app, appSet, fluxKustomization, release } from '../find-clusters.fixture.ts'
import { evaluateRepository, walkTracedLeaves, formatFileLine } from '../index.ts'
import { addScriptAndModuleClusters } from './installers.ts'
import { assessClusters } from '../../assess/assess-clusters.ts'

const values = 'controlPlane:\n  coredns:\n    enabled: true\n'

const clustersIn = (files: Record<string, string>) =>
  addScriptAndModuleClusters(evaluateRepository(new Map()), new Map(Object.entries(files))).clusters

const summary = (files: Record<string, string>): readonly string[] =>
  clustersIn(files).map(({ name, namespace, version, versionRange, values: traced, importNotes = [] }) => {
    const chart = version ?? versionRange
    return [
      `${namespace?.value ?? '?'}/${name.value}`,
      chart ? `${chart.value}@${formatFileLine(chart.location)}` : '?',
      ...[...walkTracedLeaves(traced)].map(([, { location }]) => formatFileLine(location)),
      ...importNotes.filter(({ mayHideAnySetting }) => mayHideAnySetting).map(() => 'open'),
    ].join(' ')
  })

const survey = (files: Record<string, string>) =>
  assessClusters(
    Object.entries(files).map(([name, text]) => ({ name, text })),
    { today: '2026-12-22' },
  )

describe('scripts', () => {
  it('joins each command with its file, and finds the line of a variable', () => {
    const script = [
      'VERSION=${VERSION:-0.35.1}',
      'DIR="$(cd "$(dirname "$0")" && pwd)"',
      'helm install a loft/vcluster -n one --version "$VERSION" -f "$DIR/../v/values.yaml"',
      'vcluster create b -n two --chart-version 0.34.0 -f v/values.yaml --set telemetry.enabled=false',
      '# helm install c loft/vcluster',
      'helm template d loft/vcluster -f v/values.yaml',
    ].join('\n')
    expect(summary({ 'bin/up.sh': script, 'v/values.yaml': values })).toEqual([
      'one/a 0.35.1@bin/up.sh:1 v/values.yaml:3',
      'two/b 0.34.0@bin/up.sh:4 v/values.yaml:3 bin/up.sh:4',
    ])
  })

  it('leaves variables unknown', () => {
    const script = 'helm install $NAME loft/vcluster -n $NS --version $V -f $STAGE/values.yaml'
    expect(summary({ 'up.sh': script, 'values.yaml': values })).toEqual(['?/${NAME} ? up.sh:1 open'])
  })

  it('lists a cluster once that a Makefile and a workflow install', async () => {
    const command = 'helm upgrade --install a loft/vcluster -n a --version 0.35.1 -f vcluster.yaml'
    const { clusters } = await survey({
      Makefile: `up:\n\t${command}\n`,
      '.github/workflows/up.yml': `jobs:\n  up:\n    steps:\n      - run: ${command}\n`,
      'vcluster.yaml': values,
    })
    expect(clusters.map(({ name, version }) => [name, version])).toEqual([['a', '0.35.1']])
  })

  it('keeps the file of a release that a later command changes', () => {
    const script =
      'helm install a loft/vcluster -f a.yaml\nhelm upgrade a loft/vcluster --reuse-values --set pro=true'
    expect(summary({ 'up.sh': script, 'a.yaml': values })).toEqual(['?/a ? a.yaml:3 up.sh:2'])
  })

  it('lists a cluster whose only setting is unknown', async () => {
    const { clusters, importProblems } = await survey({ 'up.sh': 'vcluster create a --set foo.bar=1' })
    expect([clusters.map(({ name }) => name), importProblems]).toEqual([['a'], []])
  })

  it('takes an old range as a version', async () => {
    const { clusters } = await survey({ 'up.sh': 'helm install a loft/vcluster --version "0.19.*"' })
    expect(clusters.map(({ version }) => version)).toEqual(['0.19'])
  })
})

it('merges the values of a Helmfile in their order', () => {
  const helmfile = [
    'releases:',
    '  - name: a',
    '    namespace: {{ .Environment.Name }}',
    '    chart: loft/vcluster',
    '    version: 0.35.x',
    '    values:',
    '      - controlPlane: { coredns: { enabled: false } }',
    '      - a.yaml.gotmpl',
  ].join('\n')
  expect(summary({ 'h/helmfile.yaml.gotmpl': helmfile, 'h/a.yaml.gotmpl': values })).toEqual([
    '?/a 0.35.x@h/helmfile.yaml.gotmpl:5 h/a.yaml.gotmpl:3',
  ])
})

describe('Terraform', () => {
  const module = `resource "helm_release" "this" {
  name    = var.name
  chart   = "vcluster"
  version = var.chart_version
  values  = [templatefile("\${path.module}/base.yaml", { a = 1 }), file(var.extra)]
}
variable "chart_version" {
  default = "0.33.0"
}`
  const files = { 'modules/v/main.tf': module, 'modules/v/base.yaml': values, 'live/b.yaml': 'pro: true' }

  it('makes a cluster of each call of a module', () => {
    const calls = `module "a" {
  source        = "../modules/v"
  name          = "a"
  chart_version = "0.35.1"
  extra         = "\${path.module}/b.yaml"
}
module "b" {
  source        = "../modules/v"
  name          = "b"
  chart_version = var.chart_version
}`
    expect(summary({ ...files, 'live/main.tf': calls })).toEqual([
      '?/a 0.35.1@live/main.tf:4 modules/v/base.yaml:3 live/b.yaml:1',
      '?/b ? modules/v/base.yaml:3 open',
    ])
  })

  it('passes the inputs of Terragrunt to a module', () => {
    const call = 'terraform {\n  source = "../modules//v"\n}\ninputs = {\n  name = "a"\n  extra = "b.yaml"\n}'
    expect(summary({ ...files, 'live/terragrunt.hcl': call })).toEqual([
      '?/a 0.33.0@modules/v/main.tf:8 modules/v/base.yaml:3 live/b.yaml:1',
    ])
  })

  it('names a file that may have the version', async () => {
    const call = 'module "a" {\n  source = "x/y/z"\n  app_version = "1"\n  config = file("vcluster.yaml")\n}'
    const all = { 'a/main.tf': call, 'a/vcluster.yaml': values }
    expect((await survey(all)).clusters[0]?.blockers[0]?.text).toContain('a/main.tf')
  })
})

it.each([
  ['values.yaml', 'vcluster'],
  ['shop/helm/values.yaml.gotmpl', 'shop'],
  ['values.stage.yaml', 'stage'],
  ['a/stage-values.yaml', 'stage'],
])('calls %s without an installer %s', async (path, name) => {
  expect((await survey({ [path]: values })).clusters.map((cluster) => cluster.name)).toEqual([name])
})

describe('guides', () => {
  const guide = '```sh\nvcluster create shop -n web -f a.yaml\nvcluster create example\n```\n'

  it('names a values file after the command in a README', () => {
    expect(summary({ 'README.md': guide, 'a.yaml': values })).toEqual(['web/shop ? a.yaml:3'])
  })

  it('prefers a script', () => {
    const files = { 'README.md': guide, 'a.yaml': values, 'up.sh': 'vcluster create real -n web -f a.yaml' }
    expect(summary(files)).toEqual(['web/real ? a.yaml:3'])
  })
})

describe('for_each', () => {
  const module =
    'resource "helm_release" "this" {\n name = var.name\n repository = "https://charts.loft.sh"\n chart = "vcluster"\n}\n'

  it.each([
    ['toset(["a", "b"])', ['vc-a', 'vc-b']],
    ['var.teams', ['vc-c', 'vc-d']],
    ['data.teams.all', ['${name}']],
  ])('lists the instances of %s', (each, names) => {
    const clusters = clustersIn({
      'main.tf': `module "m" {\n source = "./m"\n for_each = ${each}\n name = "vc-\${each.key}"\n}\n`,
      'dev.tfvars': 'teams = { c = 1, d = 2 }',
      'm/main.tf': module,
    })
    expect(clusters.map(({ name }) => name.value)).toEqual(names)
  })
})

describe('whole repositories', () => {
  it('applies an entry point once that its own folder does not list', async () => {
    const files = {
      'eu/kustomization.yaml': 'resources: [a.yaml]',
      'eu/a.yaml': release('a'),
      'eu/flux/kustomization.yaml': 'resources: [sync.yaml]',
      'eu/flux/sync.yaml': fluxKustomization('flux-system', 'eu'),
    }
    expect((await survey(files)).clusters.map(({ uniqueLabel }) => uniqueLabel)).toEqual(['a'])
  })

  it('names a template of Jinja, and is silent about those of other programs', async () => {
    const { clusters, importProblems } = await survey({
      'a.yaml.j2': '{% if a %}\nsync:\n  toHost: {{ b }}\n{% endif %}',
      'proxy.yaml.j2': '# for vcluster\nsyncer: {{ c }}',
    })
    expect(clusters).toEqual([])
    expect(importProblems.map(({ file }) => file.name)).toEqual(['a.yaml.j2'])
  })

  it('follows the local addresses of idpBuilder', () => {
    const files = {
      'stack/root.yaml': app('root', 'repoURL: "cnoe://", path: apps'),
      'stack/apps/a.yaml': app('a'),
    }
    expect(evaluateRepository(new Map(Object.entries(files)))).toMatchObject({
      relevantGaps: [],
      unrelatedGapCount: 0,
    })
  })

  it.each([
    ['dex', 0],
    ['elsewhere', 1],
  ])('takes the name of a repository as a sign only if the folder %s is not here', (path, count) => {
    const set = appSet('clusters: {}', `repoURL: "https://example.com/vcluster-demo.git", path: ${path}`)
    const files = { 'set.yaml': set, 'dex/values.yaml': 'replicas: 1' }
    expect(evaluateRepository(new Map(Object.entries(files))).relevantGaps).toHaveLength(count)
  })

  it('is silent about a kustomization that only has a label of vCluster', () => {
    const text = 'resources: [gone.yaml]\ncommonLabels: {vcluster.loft.sh/managed-by: a}'
    expect(evaluateRepository(new Map([['net/kustomization.yaml', text]])).relevantGaps).toEqual([])
  })
})
