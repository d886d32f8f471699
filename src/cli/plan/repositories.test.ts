import { describe, expect, test } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'

const overlay = (name: string, extra = ''): string =>
  `namespace: vc-${name}\nnamePrefix: ${name}-\nresources: [../base]\n${extra}`
const pinned = `patches:
  - target: {kind: HelmRelease}
    patch: '[{"op": "replace", "path": "/spec/chart/spec/version", "value": "0.33.1"}]'
`
const folder = (name: string, size: string, version = '0.34.2'): Readonly<Record<string, string>> => ({
  [`${name}/base/kustomization.yaml`]: 'resources: [release.yaml]\n',
  [`${name}/base/release.yaml`]: `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: vcluster}
spec:
  chart:
    spec:
      chart: vcluster
      version: ${version}
  values: {controlPlane: {statefulSet: {persistence: {volumeClaim: {size: ${size}}}}}}
`,
  [`${name}/blue/kustomization.yaml`]: overlay('blue'),
  [`${name}/green/kustomization.yaml`]: overlay('green'),
  [`${name}/red/kustomization.yaml`]: overlay('red', pinned),
})
const namesIn = (out: string): readonly string[] =>
  (JSON.parse(out) as { clusters: { name: string }[] }).clusters.map(({ name }) => name)

test('the version of a wrapper chart is not taken for that of vCluster', async () => {
  const wrapper = (version: string): string => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop, namespace: team}
spec:
  chart: {spec: {chart: our-wrapper, version: ${version}}}
  values: {vcluster: {sync: {toHost: {ingresses: {enabled: true}}}}}
`
  const files = { 'old/shop.yaml': wrapper('0.30.0'), 'new/shop.yaml': wrapper('0.33.0') }
  const { out } = await tryRun(['plan', '--from', 'old', '--to', 'new'], files)
  expect(out).toContain('Unknown: its chart version is not known here')
})

test('a change in a shared base affects every virtual cluster that uses it', async () => {
  const files = { ...folder('old', '5Gi'), ...folder('new', '5Gi', '0.35.3') }
  const asked = ['plan', '--from', 'old', '--to', 'new']
  const { out, code } = await tryRun(asked, files)
  expect(out).toMatch(/^2 of 3 virtual clusters are affected/)
  expect(code).toBe(0)
  expect(namesIn((await tryRun([...asked, '-o', 'json'], files)).out)).toEqual([
    'blue-vcluster',
    'green-vcluster',
  ])
  expect((await tryRun([...asked, '-o', 'markdown'], files)).out).toContain('| blue-vcluster | vc-blue |')
})

test('the worst effect comes first, and the exit code tells', async () => {
  const { 'new/green/kustomization.yaml': _, ...files } = { ...folder('old', '5Gi'), ...folder('new', '9Gi') }
  const { out, code } = await tryRun(['plan', '--from', 'old', '--to', 'new'], files)
  expect([out.includes('green-vcluster  vc-green   0.34.2  Removed'), code]).toEqual([true, 1])
})

test('warnings are for the name and namespace of the release', async () => {
  const files = { ...folder('old', '5Gi'), ...folder('new', '5Gi') }
  const path = 'new/base/release.yaml'
  const server = 'values: {exportKubeConfig: {server: "https://blue-vcluster.vc-blue:443"}, '
  const changedFiles = { ...files, [path]: files[path]?.replace('values: {', server) ?? '' }
  const { out } = await tryRun(['plan', '--from', 'old', '--to', 'new'], changedFiles)
  expect(out).toMatch(/^green-vcluster.*export-server-san/m)
  expect(out).not.toMatch(/^blue-vcluster.*export-server-san/m)
})

test('a folder is not compared with a file, or with options for one cluster', async () => {
  const files = folder('old', '5Gi')
  const file = 'old/base/release.yaml'
  expect((await tryRun(['plan', '--from', 'old', '--to', file], files)).code).toBe(2)
  expect((await tryRun(['plan', '--from', 'old', '--to', 'old', '--name', 'blue'], files)).code).toBe(2)
})

test('the next step names the clusters that share the version', async () => {
  const { out } = await tryRun(['plan', 'old'], folder('old', '5Gi'))
  expect(out).toContain('blue-vcluster: The line with its version is also that of green-vcluster.')
})

const release = (name: string, chart: string) => ({
  name,
  namespace: `vc-${name.split('-')[0]}`,
  revision: '1',
  status: 'deployed',
  chart,
})

test('a list of Helm says what runs, and each virtual cluster is listed once', async () => {
  const list = [
    release('blue-vcluster', 'vcluster-0.33.1'),
    release('green-vcluster', 'vcluster-0.34.2'),
    release('grafana', 'grafana-8.5.1'),
  ]
  const files = { ...folder('old', '5Gi'), 'helm.json': JSON.stringify(list) }
  expect(namesIn((await tryRun(['plan', 'helm.json', '-o', 'json'], files)).out)).toEqual([
    'blue-vcluster',
    'green-vcluster',
  ])
  const { out } = await tryRun(['plan', 'old', 'helm.json'], files)
  expect(out).toMatch(/^2 of 3 virtual clusters/)
  expect(out).toMatch(/^blue-vcluster .*0\.34\.2 .*0\.33\.1 runs instead/m)
})

test('values of other software are not checked, whatever their folder is called', async () => {
  const files = { ...folder('old', '5Gi'), 'old/vcluster/presets/values.yaml': 'codec: av1\nreplicas: 12\n' }
  expect((await tryRun(['lint', 'old'], files)).code).toBe(0)
})

test('the file for the last version is printed, too, without what its chart rejects', async () => {
  const files = { 'a.yaml': 'controlPlane: {distro: {k3s: {enabled: true}}}\ntelemetry: {enabled: false}\n' }
  const asked = ['plan', '--from', 'a.yaml', '--to', 'a.yaml', '--from-chart', '0.31', '--chart', '0.34']
  const { out, code } = await tryRun([...asked, '--values', '0.34'], files)
  expect([code, out.includes('k3s'), out.includes('telemetry')]).toEqual([0, false, true])
})

const on = (host: string, size: string) =>
  Object.entries(folder('', size)).flatMap(([path, text]) =>
    path.includes('/base/') ? [[`${host}${path.replace('/base', '')}`, text]] : [],
  )

test('a removed virtual cluster is distinguished from one of the same name on another host cluster', async () => {
  const files = Object.fromEntries([
    ...on('old/eu', '5Gi'),
    ...on('old/us', '9Gi'),
    ...on('new/us', '9Gi'),
    ['new/README.yaml', ''],
  ])
  const { out } = await tryRun(['plan', '--from', 'old', '--to', 'new', '-o', 'json'], files)
  expect(JSON.parse(out)).toMatchObject({
    clusters: [{ change: 'removed', file: 'old/eu/release.yaml' }],
    unchanged: 1,
  })
})

const script = (name: string): string => `helm install ${name} loft/vcluster --version 0.36.1 -n ${name}\n`
const resource = (name: string): string =>
  `resource "helm_release" "${name}" {\n  name = "${name}"\n  chart = "vcluster"\n  version = "0.36.1"\n}\n`

test.each([
  ['install.sh', script, 'Removed from the repository'],
  ['main.tf', resource, 'Removed: Terraform will uninstall it'],
])('a release that leaves %s is only uninstalled if its tool does that', async (file, text, title) => {
  const files = { [`old/${file}`]: text('blue') + text('green'), [`new/${file}`]: text('blue') }
  expect((await tryRun(['plan', '--from', 'old', '--to', 'new'], files)).out).toContain(title)
})

describe('a Namespace that leaves Git', () => {
  const file =
    folder('a', '5Gi')['a/base/release.yaml']?.replace('name: vcluster', 'name: a, namespace: shop') ?? ''
  const namespace = (more = '') => `apiVersion: v1\nkind: Namespace\nmetadata: {name: shop${more}}\n---\n`
  const sync = (prune: boolean) =>
    `apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: apps}\nspec: {path: ./apps, prune: ${prune}, sourceRef: {kind: GitRepository, name: flux-system}}\n`
  const guard = ', annotations: {kustomize.toolkit.fluxcd.io/prune: disabled}'

  test.each([
    ['is reported', sync(true), '', '', 1],
    ['is reported if no file shows what applies it', '', '', '', 1],
    ['is harmless without pruning', sync(false), '', '', 0],
    ['is harmless if it is protected', sync(true), guard, '', 0],
    ['may move to another file', sync(true), '', namespace(), 0],
  ])('%s', async (_, owner, annotation, moved, code) => {
    const files = {
      'old/sync.yaml': owner,
      'old/apps/a.yaml': namespace(annotation) + file,
      'new/sync.yaml': owner,
      'new/apps/a.yaml': file,
      'new/apps/b.yaml': moved,
    }
    expect(await tryRun(['plan', '--from=old', '--to=new'], files)).toMatchObject({ code })
  })

  test('stops the plan for two files', async () => {
    const { code, out } = await tryRun(['plan', '--from=a.yaml', '--to=b.yaml'], {
      'a.yaml': namespace() + file,
      'b.yaml': file,
    })
    expect([code, out]).toEqual([1, expect.stringContaining('The namespace would be deleted')])
  })
})

test('a patch release that is newer than our templates is kept', async () => {
  const { out } = await tryRun(
    ['plan', '--from=a', '--to=a', '--from-chart=0.36.94', '--chart=0.36', '-o', 'json'],
    { a: 'sync: {}' },
  )
  expect(JSON.parse(out).to).toBe('0.36.94')
})
