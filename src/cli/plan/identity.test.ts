import { describe, expect, test } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'
import { answerPlanBatch } from './batch.ts'

const flux = (spec: string, metadata = 'name: a, namespace: flux-system', values = '{}'): string =>
  `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {${metadata}}
spec: {chart: {spec: {chart: vcluster, version: 0.36.1}}, values: ${values}, ${spec}}
`
const argo = (name: string, helm: string, destination = 'name: in-cluster, namespace: team'): string =>
  `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: ${name}, namespace: argocd}
spec:
  destination: {${destination}}
  source: {repoURL: 'https://charts.loft.sh', chart: vcluster, targetRevision: 0.36.1, helm: {valuesObject: {}, ${helm}}}
`
const terraform = (name: string): string =>
  `resource "helm_release" "vcluster" {\n  name = "${name}"\n  namespace = "team"\n  chart = "vcluster"\n  version = "0.36.1"\n  values = [yamlencode({ telemetry = { enabled = false } })]\n}\n`
const helmfile = (namespace: string): string =>
  `releases:\n  - {name: a, namespace: ${namespace}, chart: loft/vcluster, version: 0.36.1, values: [{telemetry: {enabled: false}}]}\n`
const helm = (name: string): string =>
  `helm upgrade --install ${name} vcluster --repo https://charts.loft.sh -n team --version 0.36.1 --set telemetry.enabled=false\n`

const plan = (from: string, to: string, ...options: readonly string[]) =>
  tryRun(['plan', '--from', 'a.yaml', '--to', 'b.yaml', ...options], { 'a.yaml': from, 'b.yaml': to })
const planFolders = (from: string, to: string, ...options: readonly string[]) =>
  tryRun(['plan', '--from', 'a', '--to', 'b', ...options], { 'a/r.yaml': from, 'b/r.yaml': to })

const named = 'releaseName: a'

describe.each([
  ['files', plan],
  ['folders', planFolders],
])('with two %s', (_, run) => {
  test.each([
    ['Release name: a -> b', flux(named), flux('releaseName: b')],
    ['Release name: a -> flux-system-a', flux(''), flux('targetNamespace: flux-system')],
    ['Namespace: flux-system -> team', flux(named), flux(`${named}, targetNamespace: team`)],
    ['storageNamespace: flux-system -> team', flux(''), flux('storageNamespace: team')],
    ['storageNamespace: not set -> team', flux('', 'name: a'), flux('storageNamespace: team', 'name: a')],
    ['Application: a -> b', flux(named), flux(named, 'name: b, namespace: flux-system')],
    ['Release name: a -> b', argo('a', ''), argo('a', 'releaseName: b')],
    ['Application: a -> b', argo('a', named), argo('b', named)],
    ['Namespace: team -> web', argo('a', ''), argo('a', '', 'name: in-cluster, namespace: web')],
    ['cluster: in-cluster -> prod', argo('a', ''), argo('a', '', 'name: prod, namespace: team')],
    ['Namespace: team -> web', helmfile('team'), helmfile('web')],
  ])('a new identity is a removal: %s', async (line, from, to) => {
    const { out, code } = await run(from, to)
    expect(out).toContain(line)
    expect(out).toContain('Keep the old identity')
    expect(out).not.toMatch(/restart|helm upgrade|flux reconcile/)
    expect(code).toBe(1)
  })

  test.each([
    [flux('targetNamespace: team'), flux('targetNamespace: team, releaseName: team-a')],
    [flux(named), flux(`${named}, targetNamespace: flux-system, storageNamespace: flux-system`)],
    [argo('a', ''), argo('a', named, "server: 'https://kubernetes.default.svc', namespace: team")],
  ])('writing out a default is no change (%#)', async (from, to) => {
    expect((await run(from, to)).code).toBe(0)
  })

  test.each([
    ['{}', 'releaseName: b', 'The old volume stays'],
    ['{}', 'storageNamespace: team', 'is kept and used again'],
    [
      '{controlPlane: {statefulSet: {persistence: {volumeClaim: {retentionPolicy: Delete}}}}}',
      'storageNamespace: team',
      'The data is deleted',
    ],
    [
      '{controlPlane: {backingStore: {database: {external: {enabled: true, dataSource: "mysql://db"}}}}}',
      'releaseName: b',
      'The external store is kept, but may lose',
    ],
  ])('it says what happens to the data of %s after %s', async (values, spec, expected) => {
    const { out } = await run(flux('', undefined, values), flux(spec, undefined, values), '-o', 'markdown')
    expect(out).toContain(expected)
  })
})

test.each([
  [terraform, 'Terraform uninstalls'],
  [helm, 'installs a second virtual cluster'],
])('another name is a new installation with other tools (%#)', async (text, expected) => {
  const { out, code } = await plan(text('a'), text('b'))
  expect([out, code]).toEqual([expect.stringContaining(expected), 1])
})

test('machines get the effect and the differences', async () => {
  const texts = [flux(named), flux('releaseName: b'), '-o', 'json'] as const
  const replaced = {
    effects: [{ effect: 'release-replaced', severity: 'error' }],
    identity: [{ field: 'name', before: 'a', after: 'b' }],
  }
  expect(JSON.parse((await plan(...texts)).out)).toMatchObject({ ...replaced, plan: [{ commands: [] }] })
  expect(JSON.parse((await planFolders(...texts)).out)).toMatchObject({
    clusters: [
      { name: 'a', change: 'removed', ...replaced },
      { name: 'b', change: 'added' },
    ],
    unchanged: 0,
  })
  const line = { id: 1, from: { chart: '0.36', name: 'a' }, to: { chart: '0.36', name: 'b' } }
  expect(JSON.parse(await answerPlanBatch([JSON.stringify(line)]))).toMatchObject({
    effects: replaced.effects,
  })
  const unnamed = JSON.stringify({ ...line, to: { chart: '0.36' } })
  expect(await answerPlanBatch([unnamed])).toContain('no-restart')
})

const [on, off] = ['telemetry: {enabled: true}\n', 'telemetry: {enabled: false}\n']

test('what is not known about the running release is said, not filled in', async () => {
  const { out, code } = await plan(on, off, '--chart', '0.36')
  expect(out).toMatch(/This plan assumes 0\.36\.\d+.*--from-chart/)
  expect(out).toContain('Replace NAME and NAMESPACE')
  expect(out.split('\nPlan\n')[1]).not.toContain('my-vcluster')
  expect(code).toBe(0)
  const stated = await plan(on, off, '--from-chart', '0.36.1', '--name', 'a', '--namespace', 'team')
  expect(stated.out).not.toMatch(/assumes|Replace NAME/)
  const ofMinor = await plan(
    on,
    off,
    '--from-chart',
    '0.36',
    '--name',
    'a',
    '--namespace',
    'team',
    '-o',
    'json',
  )
  expect(JSON.parse(ofMinor.out).assumed).toEqual(['version'])
  expect(JSON.parse((await plan(on, flux(''), '-o', 'json')).out)).toMatchObject({ assumed: ['version'] })
})

test('only the warnings that the change introduces are shown', async () => {
  const pinned = 'controlPlane: {statefulSet: {image: {tag: 0.33.1}}}\n'
  const warningsOf = async (from: string, to: string): Promise<unknown> =>
    (JSON.parse((await plan(from, to, '--from-chart', '0.36', '-o', 'json')).out) as { warnings: unknown })
      .warnings
  expect(await warningsOf(pinned, pinned + off)).toEqual([])
  expect(await warningsOf(on, pinned)).toMatchObject([
    { path: ['controlPlane', 'statefulSet', 'image', 'tag'] },
  ])
  expect((await plan(on, pinned, '--from-chart', '0.36')).out).toMatch(/^Warning for 0\.36\.\d+: .*0\.33/m)
})

test('a defect is shown if the change introduces it', async () => {
  const values = 'sync: {fromHost: {runtimeClasses: {enabled: true}}}\n'
  const defectsIn = async (running: string, from: string, to: string) => {
    const { out } = await plan(running, values, '--from-chart', from, '--chart', to)
    return out.match(/(?<=^Warning for )0\.\d+(?=.*version-defect)/gm)
  }
  expect(await defectsIn('', '0.21', '0.23')).toEqual(['0.23'])
  expect(await defectsIn(values, '0.21', '0.22')).toBeNull()
})
