import { describe, expect, it } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'

const broken = 'controlPlane:\n  statefulSet:\n    highAvailability:\n      leaseDuratoin: 60\n'
const release = (name: string, namespace = 'team'): string =>
  `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: ${name}, namespace: ${namespace}}
spec:
  chart: {spec: {chart: vcluster, version: 0.36.0}}
  values: {telemetry: {enabled: maybe}}
`
const files = {
  'a.yaml': broken,
  'b.yaml': 'telemetry: {enabled: false}\n',
  'apps/values.yaml': broken,
  'apps/flux.yaml': `${release('blue')}---\n${release('green', 'other')}`,
  'apps/vcluster/values.yaml': 'telemetry: {enabled: maybe}\n',
  'apps/nginx/values.yaml': '# next to vcluster\nreplicas: 2\nservice: {type: ClusterIP}\n',
  'apps/nginx/templates/service.yaml': '{{- if .Values.vcluster }}\nkind: Service\n{{ end }}\n',
  'other/deployment.yaml': 'apiVersion: apps/v1\nkind: Deployment\n',
}

const places = (out: string): readonly string[] =>
  out.split('\n').flatMap((line) => /^(\S+?):\d+:\d+ error/.exec(line)?.[1] ?? [])

describe('lint', () => {
  it('checks each file by itself, and reports all together', async () => {
    const { code, out } = await tryRun(['lint', 'a.yaml', 'b.yaml'], files)
    expect(code).toBe(1)
    expect(places(out)).toEqual(['a.yaml'])
    expect(out).toMatch(/\n1 error, .*\n$/)
    expect((await tryRun(['lint', 'b.yaml'], files)).code).toBe(0)
  })

  it('finds the virtual clusters in a folder', async () => {
    const seen: string[] = []
    const { out } = await tryRun(['lint', 'apps'], files, { progress: (text) => void seen.push(text) })
    expect(places(out)).toEqual([
      'apps/values.yaml',
      'apps/flux.yaml',
      'apps/flux.yaml',
      'apps/vcluster/values.yaml',
    ])
    expect(seen).toContain('4 of 4 configurations checked')
    expect(await tryRun(['lint', 'other'], files)).toMatchObject({ code: 2, out: '' })
  })

  it('checks a release together with the values that Kustomize gives it', async () => {
    const { out } = await tryRun(['lint', 'team'], {
      'team/release.yaml': `${release('blue').replace('maybe', 'false')}  valuesFrom: [{kind: ConfigMap, name: shared}]\n`,
      'team/kustomization.yaml':
        'resources: [release.yaml]\ngeneratorOptions: {disableNameSuffixHash: true}\nconfigMapGenerator:\n  - {name: shared, files: [values.yaml=vcluster.yaml]}\n',
      'team/vcluster.yaml': 'controlPlane:\n  distro:\n    k3s: {enabled: true}\n',
    })
    // Chart 0.36, which only the release names, has no k3s.
    expect(out).toMatch(/^team\/vcluster\.yaml:3:5 error distro-k3s/)
    expect(out).toMatch(/\n1 error, /)
  })

  it('counts what is not a problem, and passes next to vCluster Platform', async () => {
    const platform = 'admin: {create: true}\ningress: {enabled: true}\n'
    const all = {
      'team/release.yaml': release('blue').replace('maybe', 'false'),
      'team/vcluster/platform-values.yaml': platform,
      'team/platform.yaml': release('platform').replace('chart: vcluster,', 'chart: vcluster-platform,'),
    }
    const { code, out } = await tryRun(['lint', 'team'], all)
    expect(code).toBe(0)
    expect(out).toMatch(/\n0 errors, 0 warnings, [1-9]\d* info \(--all prints them\).*\n$/)
    expect(out).not.toMatch(/:\d+:\d+ info /)
    for (const option of ['--all', '--fail-on=info'])
      expect((await tryRun(['lint', 'team', option], all)).out).toMatch(/^team\/release\.yaml:\d+:\d+ info /m)
    expect(JSON.parse((await tryRun(['lint', 'team', '-o', 'json'], all)).out)).not.toEqual([])
  })

  it('skips other files in a hook, but none that may be a broken configuration', async () => {
    const named = {
      'vcluster-rbac.yaml': 'apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole\nrules: []\n',
      'vcluster-chart.yaml': '{{- if .Values.vcluster }}\nkind: Service\n{{ end }}\n',
      'vcluster-platform.yaml': 'ingress: {enabled: true}\nadmin: {create: true}\n',
      'vcluster.yaml': 'sync:\n  toHost: {\n',
      'vcluster-b.yaml': 'sync: {toHots: {}}\n',
    }
    const [rbac, chart, platform, ...ours] = Object.keys(named) as [string, string, string, ...string[]]
    const skips = ['lint', '--skip-other-files']
    expect(await tryRun([...skips, rbac, chart, platform], named)).toMatchObject({ code: 0, err: '' })
    expect(places((await tryRun([...skips, rbac, ...ours], named)).out)).toEqual(ours)
    expect((await tryRun(['lint', rbac], named)).code).toBe(1)
  })

  it('uses colours only where they are wanted', async () => {
    expect((await tryRun(['lint', 'a.yaml'], files, { colours: true })).out).toContain(
      '\u001b[31merror\u001b[0m',
    )
    expect((await tryRun(['lint', 'a.yaml'], files)).out).not.toContain('\u001b')
  })
})
