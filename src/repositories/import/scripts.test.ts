import { describe, expect, it } from 'vitest'
import { encodeUtf8 } from '../../core/text/go/encodings.ts'
import { appSet } from '../trace/find-clusters.fixture.ts'
import { readRelevantEntries } from '../trace/files/read-entries.ts'
import { assessClusters } from '../assess/assess-clusters.ts'
import { describeUncertainInstallation } from '../assess/table-texts.ts'

type Files = Readonly<Record<string, string>>

const values = 'controlPlane:\n  coredns:\n    enabled: true\n'

async function survey(files: Files) {
  const entries = Object.entries(files).map(([name, text]) => ({
    name,
    readerOrUnreadReason: () => Promise.resolve(encodeUtf8(text)),
  }))
  return assessClusters(await readRelevantEntries(entries), { today: '2026-12-22' })
}

/** The clusters with their versions, then the files that are only named. */
async function outline(files: Files): Promise<readonly string[]> {
  const { clusters, importProblems } = await survey(files)
  return [
    ...clusters.map(({ uniqueLabel, version }) => `${uniqueLabel} ${version ?? '?'}`).toSorted(),
    ...importProblems.map(({ file, isGap }) => `${isGap ? 'named' : 'broken'} ${file.name}`),
  ]
}

describe('the values file of a command', () => {
  const create = 'vcluster create shop --chart-version 0.35.1 -f'

  it.each([
    ['env/up.sh', `${create} "$(dirname "$0")/values.yaml"`],
    ['env/up.sh', `MINE="$(cd "$(dirname "$0")" && pwd)"\n${create} "$MINE/values.yaml"`],
    ['up.sh', `cd env\n${create} values.yaml`],
    ['up.sh', `find_it() { echo env/values.yaml; }\nfile="$(find_it)"\n_run_it -- ${create} "$file"`],
    ['Earthfile', `up:\n  COPY env/values.yaml .\n  RUN --secret a ${create} values.yaml`],
    ['bin/up', `#!/bin/sh\n${create} env/values.yaml`],
    ['up.sh', 'helm template shop loft/vcluster --version 0.35.1 -f env/values.yaml | kubectl apply -f -'],
  ])('is found from %s: %s', async (path, text) => {
    expect(await outline({ [path]: text, 'env/values.yaml': values })).toEqual(['shop 0.35.1'])
  })

  it('is each file that fits a path with a variable, with a note', async () => {
    const files = {
      'up.sh': 'helm install "$1" loft/vcluster --version 0.35.1 -f "teams/$1.yaml"',
      'teams/a.yaml': values,
      'teams/b.yaml': values,
      'other/c.yaml': values,
    }
    expect(await outline(files)).toEqual(['a 0.35.1', 'b 0.35.1', 'c ?'])
    const notes = (await survey(files)).clusters.flatMap(({ importedRelease }) => importedRelease.notes)
    expect(notes.map(({ message }) => message)).toContain('teams/${1}.yaml is assumed to be teams/a.yaml.')
  })
})

describe('names', () => {
  it.each([
    ['for t in a b; do\n  n="vc-$t"\n  vcluster create "$n"\ndone', ['vc-a ?', 'vc-b ?']],
    ['ALL=(a b)\nfor t in "${ALL[@]}"; do vcluster create $t; done', ['a ?', 'b ?']],
    ['for i in $(seq 1 2); do\n  vcluster create vc$i\ndone\nvcluster create z', ['vc1 ?', 'vc2 ?', 'z ?']],
    ['for i in {1..9999}; do\n  vcluster create vc$i\ndone', ['vc* ?']],
    ['ID="${1:-}"\nvcluster create "pr-$ID"', ['pr-* ?']],
    ['ID=""\n[ -z "$ID" ] && exit 1\nvcluster create $FLAGS "pr-$ID"', ['pr-* ?']],
  ])('in %s', async (script, expected) => {
    expect(await outline({ 'up.sh': script })).toEqual(expected)
  })

  it('skip folders that every repository has', async () => {
    expect(await outline({ 'shop/scripts/etc/vcluster/values.yaml': values })).toEqual(['shop ?'])
  })

  it('are not taken for certain from a wrapper chart', async () => {
    const chart = 'name: tenant\ndependencies:\n  - {name: vcluster, version: 0.35.1}'
    const { clusters } = await survey({ 'Chart.yaml': chart })
    expect(clusters.map(describeUncertainInstallation)).toEqual([
      expect.stringContaining('called after its chart'),
    ])
  })
})

it('takes no version from the CLI for a template of the Platform, and notes only the template', async () => {
  const script = [
    'curl -LO https://github.com/loft-sh/vcluster/releases/download/v0.35.1/vcluster-linux-amd64',
    'vcluster platform create vcluster a --template small --set-param a=1 --set-param b=2',
  ].join('\n')
  const [cluster] = (await survey({ 'up.sh': script })).clusters
  expect(cluster?.blockers.map(({ title }) => title)).toEqual(['Version unknown', 'Values elsewhere'])
})

it('reads the values of a Platform resource from a local', async () => {
  const text = `locals {\n  values = <<EOF\n${values}EOF\n}\nresource "loft_virtual_cluster" "a" {\n  name = "a"\n  values = local.values\n}\n`
  const [cluster] = (await survey({ 'main.tf': text })).clusters
  expect(cluster?.importedRelease.values).toEqual({ controlPlane: { coredns: { enabled: true } } })
})

describe('what is only named', () => {
  it.each<[string, string, Files?]>([
    ['main.libsonnet', "container.new('a', 'loftsh/vcluster:0.15.0')"],
    ['infra/index.ts', 'new Release("a", { chart: "vcluster" })', { 'infra/Pulumi.yaml': 'name: a' }],
    ['vcluster.go', 'args := []string{"create", name}\nexec.Command("vcluster", args...)'],
    ['up.sh', 'clusterctl generate cluster a \\\n  --infrastructure vcluster'],
    ['a.yaml', 'apiVersion: apps/v1\nkind: StatefulSet\nspec: {image: "loftsh/vcluster:0.15.0"}'],
    [
      'templates/job.yaml',
      'kind: ConfigMap\ndata:\n  up: |\n    vcluster create a',
      { 'Chart.yaml': 'name: a' },
    ],
    ['vcluster.yaml', `${values}__NODES__\npro: true\n`],
    ['helm-values.yaml', 'syncer:\n  extraArgs: [--tls-san=a]'],
  ])('%s: %s', async (path, text, others = {}) => {
    const { fileOutcomes } = await survey({ [path]: text, ...others })
    expect(fileOutcomes.map(({ file, state }) => [file.name, state])).toEqual([[path, 'unchecked']])
  })

  it.each([
    ['up.sh', 'clusterctl init --infrastructure vcluster'],
    ['src/index.ts', 'const a = { chart: "vcluster" }'],
    ['kustomization.yaml', 'resources: [https://example.com/a.yaml]\nnamePrefix: vclusteradder'],
    ['vcluster/s.yaml', 'apiVersion: v1\nkind: Secret\nstringData:\n  values.yaml: |\n    api:\n      a: 1'],
  ])('is not %s: %s', async (path, text) => {
    expect(await outline({ [path]: text })).toEqual([])
  })

  it('is not a command whose output is in the repository', async () => {
    const script = 'clusterctl generate cluster a --infrastructure vcluster > a.yaml'
    expect(await outline({ 'up.sh': script })).toEqual(['named up.sh'])
    expect(await outline({ 'up.sh': script, 'a.yaml': 'kind: Cluster' })).toEqual([])
  })

  it('is not an ApplicationSet of a local wrapper chart, whose own values are not those of vCluster', async () => {
    const source = 'path: vcluster-app, helm: {valuesObject: {own: 1, controlPlane: {advanced: {}}}}'
    const { clusters } = await survey({
      'set.yaml': appSet('pullRequest: {}', source),
      'vcluster-app/Chart.yaml': 'name: a\ndependencies:\n  - {name: vcluster, version: 0.35.1}',
    })
    expect(clusters.map(({ version, importedRelease }) => [version, importedRelease.values])).toEqual([
      ['0.35.1', {}],
    ])
  })
})

const kustomization = (chart: string, more: string): string =>
  `helmGlobals: {chartHome: ../charts}\nhelmCharts:\n  - {name: ${chart}, ${more}}`

describe('a copy of a chart before 0.20', () => {
  const copy = {
    'charts/vcluster/Chart.yaml': 'name: vcluster\nversion: 0.15.0',
    'charts/vcluster/values.yaml': 'syncer: {}\nrbac: {}',
  }

  it('gives its version to a release, and does not concern the charts beside it', async () => {
    const files = {
      ...copy,
      'a/kustomization.yaml': kustomization('vcluster', 'releaseName: a'),
      'b/kustomization.yaml': kustomization('other', 'valuesFile: gone.yaml'),
    }
    expect(await outline(files)).toEqual(['a 0.15.0'])
  })

  it('is named if no release uses it', async () => {
    expect(await outline(copy)).toEqual(['named charts/vcluster/Chart.yaml'])
    expect((await survey(copy)).importProblems[0]?.hidesNoCluster).toBeUndefined()
  })
})

it.each([
  'apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1\nkind: VCluster\nmetadata:\n  name: {name}\n',
  'apiVersion: example.com/v1\nkind: Bundle\nchart:\n  name: vcluster\n  version: 0.35.1\n  from: https://charts.loft.sh\n',
])('a manifest that no reader knows is checked or named: %s', async (text) => {
  expect(await outline({ 'a.yaml': text })).toHaveLength(1)
})

it('a variable in a list of --set is a placeholder', async () => {
  const command = 'helm install shop loft/vcluster --set "controlPlane.proxy.extraSANs={${ip}}"'
  const { clusters } = await survey({ 'up.sh': command })
  expect(clusters[0]?.importedRelease.values).toEqual({ controlPlane: { proxy: { extraSANs: ['${ip}'] } } })
})

it('a repository whose name ends with vcluster is not the chart', async () => {
  const other = `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: { name: tools }
spec:
  generators: [{ clusters: {} }]
  template:
    spec:
      source:
        repoURL: https://example.com/fun-with-vcluster
        path: tools
`
  expect(await outline({ 'set.yaml': other, 'tools/a.yaml': 'kind: ConfigMap\n' })).toEqual([])
})

const devSpaceChart =
  'helm: { chart: { name: vcluster, repo: "https://charts.loft.sh", version: 0.35.1 }, values: {} }'

it.each<[Files, string]>([
  [{ 'devspace.yaml': `deployments:\n  shop:\n    ${devSpaceChart}\n` }, 'shop 0.35.1'],
  [{ 'devspace.yaml': `deployments:\n  - name: shop\n    ${devSpaceChart}\n` }, 'shop 0.35.1'],
  [{ 'demo.sh': '. demo-magic.sh\npe "vcluster create shop"\n' }, 'shop ?'],
  [{ 'ha.yaml': 'enableHA: true\nsyncer:\n  replicas: 3\n' }, 'ha'],
  [{ 'values.yaml.tmpl': '{{end}}vcluster:\n  controlPlane:\n    ingress: {}\n' }, 'named values.yaml.tmpl'],
  [{ 'shop/values.yaml.example': values }, 'shop ?'],
  [{ 'shop/plugin.yaml': 'plugin:\n  hooks:\n    image: example.com/vcluster-hooks:1\n' }, 'plugin'],
  [
    {
      'own/Chart.yaml': 'name: own\nversion: 1.0.0\n',
      'own/templates/a.yaml': 'apiVersion: helm.cattle.io/v1\nkind: HelmChart\nspec:\n  chart: vcluster\n',
    },
    'named own/templates/a.yaml',
  ],
])('lists or names %j', async (files, expected) => {
  expect(await outline(files)).toEqual([expect.stringContaining(expected)])
})
