import { describe, expect, it, test } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'

const flux = `apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: loft}
spec: {url: https://charts.loft.sh}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: blue
  namespace: sky
spec:
  chart:
    spec: {chart: vcluster, version: 0.35.1}
  values:
    controlPlane:
      statefulSet:
        highAvailability:
          replicas: 3 # as agreed
          leaseDuratoin: 60
`
const argo = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: blue, namespace: argocd}
spec:
  source:
    chart: vcluster
    targetRevision: 0.35.1
    helm:
      values: |
        # Ours
        controlPlane:
          statefulSet:
            highAvailability:
              leaseDuratoin: 60
  destination: {namespace: sky}
`
const wrapper = `gateway: {enabled: true}
vcluster:
  controlPlane:
    statefulSet:
      highAvailability:
        leaseDuratoin: 60
`
const terraform = `resource "helm_release" "blue" {
  name      = "blue"
  chart     = "vcluster"
  version   = "0.35.1"
  namespace = "sky"
  values = [<<-YAML
    controlPlane:
      statefulSet:
        highAvailability:
          leaseDuratoin: 60
  YAML
  ]
}
`

describe('findings in other files than values', () => {
  test.each([
    ['a HelmRelease', flux, '19:11'],
    ['an Application with a text', argo, '14:15'],
    ['values of a wrapper chart', wrapper, '6:9'],
    ['Terraform', terraform, '10:11'],
  ])('%s', async (_, text, place) => {
    const { out, code } = await tryRun(['lint', '-f', 'f'], { f: text })
    expect(code).toBe(1)
    expect(out).toContain(`f:${place} error value-key-unknown `)
  })

  test.each([
    ['a HelmRelease', flux],
    ['an Application with a text', argo],
    ['values of a wrapper chart', wrapper],
    ['Terraform', terraform],
  ])('fixed in place: %s', async (_, text) => {
    const { out } = await tryRun(['lint', '-f', 'f', '--fix'], { f: text })
    expect(out.split('\n')).toEqual(
      expect.arrayContaining(text.replace('leaseDuratoin', 'leaseDuration').split('\n')),
    )
  })
})

describe('chart version, name and namespace', () => {
  it('come from the file', async () => {
    const good = flux.replace('leaseDuratoin', 'leaseDuration')
    const { out } = await tryRun(['render', '-f', 'f'], { f: good })
    expect(out).toContain('chart: vcluster-0.35')
    expect(out).toContain('name: vc-blue\n  namespace: sky')
    const link = await tryRun(['link', '-f', 'f'], { f: good })
    const opened = await tryRun(['link', '--decode', link.out.trim()])
    expect(JSON.parse(opened.out)).toMatchObject({
      chart: '0.35',
      release: { name: 'blue', namespace: 'sky' },
    })
    expect((await tryRun(['values', '-f', 'f'], { f: good })).out).toContain('replicas: 3\n')
  })

  it('can be overridden by options', async () => {
    const good = flux.replace('leaseDuratoin', 'leaseDuration')
    const { out } = await tryRun(['render', '-f', 'f', '--chart', '0.36', '--namespace', 'sea'], { f: good })
    expect(out).toContain('chart: vcluster-0.36')
    expect(out).toContain('name: vc-blue\n  namespace: sea')
  })
})

it('mentions placeholders, which it does not check', async () => {
  const text = 'controlPlane: {statefulSet: {persistence: {volumeClaim: {size: "${SIZE}"}}}}\n'
  expect((await tryRun(['lint', '-f', 'f'], { f: text })).err).toMatch(/^f: .*placeholder/)
})

test('a file with several virtual clusters needs --name', async () => {
  const text = `${flux}---\n${flux.replaceAll('blue', 'green').split('---\n')[1]}`
  const asked = await tryRun(['values', '-f', 'f'], { f: text })
  expect(asked.code).toBe(1)
  expect(asked.err).toContain('sky/blue, sky/green')
  const { out } = await tryRun(['render', '-f', 'f', '--name', 'green'], {
    f: text.replaceAll('leaseDuratoin', 'leaseDuration'),
  })
  expect(out).toContain('name: vc-green')
})

describe('several files', () => {
  const files = {
    base: 'controlPlane:\n  statefulSet:\n    highAvailability:\n      replicas: 3\n',
    prod: 'telemetry: {enabled: false}\ncontrolPlane:\n  coredns: {enabled: maybe}\n',
  }

  it('are merged, and later ones win', async () => {
    const second = 'controlPlane: {statefulSet: {highAvailability: {replicas: 1}, labels: {team: x}}}'
    const { out } = await tryRun(['values', '-f', 'base', '-f', 'b'], { ...files, b: second })
    expect(out).toBe('controlPlane:\n  statefulSet:\n    labels:\n      team: x\n')
  })

  it('keep their names and lines in findings', async () => {
    const { out } = await tryRun(['lint', '-f', 'base', '-f', 'prod'], files)
    expect(out).toMatch(/^base:4:7 error ha-sqlite-replicas/m)
    expect(out).toMatch(/^prod:3:13 error value-refused/m)
    expect((await tryRun(['render', '-f', 'base', '-f', 'prod'], files)).err).toMatch(/^prod:3:13: /m)
  })

  it('cannot be fixed at once', async () => {
    expect((await tryRun(['lint', '--fix', '-f', 'base', '-f', 'prod'], files)).code).toBe(2)
  })
})

const commands = [
  ['lint', '-f'],
  ['render', '-f'],
  ['values', '-f'],
  ['whatif', '-f'],
  ['link', '-f'],
  ['convert'],
]

describe('every command', () => {
  test.each([
    ['the output of helm get values', 'USER-SUPPLIED VALUES:\ntelemetry:\n  enabled: false\n'],
    ['a pipeline', 'deploy:\n  script:\n    - helm install a loft/vcluster --set telemetry.enabled=false\n'],
    ['an empty file', '# nothing yet\n'],
    ['settings that only older charts have', 'experimental: {multiNamespaceMode: {enabled: false}}\n'],
  ])('reads %s', async (_, text) => {
    for (const command of commands)
      expect(await tryRun([...command, 'f'], { f: text })).toMatchObject({ code: 0 })
  })

  test.each([
    ['broken YAML', 'sync: [\n', /never closed/],
    ['a broken second document', 'sync: {}\n---\nsync: [\n', /f:3:.*never closed/],
    ['the file of another tool', 'services: {}\nversion: 3\n', /No chart version has/],
    ['a file that is not text', '\0\0\0', /not a text file/],
  ])('exits with 1 for %s', async (_, text, message) => {
    for (const command of [...commands, ['plan', '--to', 'f', '--from']]) {
      const { code, out, err } = await tryRun([...command, 'f'], { f: text })
      expect(code).toBe(1)
      expect(out + err).toMatch(message)
      expect(err).not.toContain('--help')
    }
  })
})

it('checks a file for the newest chart with all of its settings, and says which', async () => {
  const text = 'experimental: {multiNamespaceMode: {enabled: false}}\n'
  const { code, err } = await tryRun(['lint', '-f', 'f'], { f: text })
  expect(code).toBe(0)
  expect(err).toMatch(/Chart 0\.\d+ is used, the newest one with all of these settings/)
  expect((await tryRun(['lint', '-f', 'f', '--chart', '0.36'], { f: text })).code).toBe(1)
})

test.each([
  ['a tab on a blank line', 'telemetry: {enabled: false}\n\t\nsync: {}\n', 'f:2:1 error values-unreadable'],
  ['a document beside its marker', 'sync: {}\n--- {telemetry: {}}\n', 'f:2:1 error values-unreadable'],
  ['a key twice', 'sync: {}\ntelemetry: {}\nsync: {}\n', 'f:3:1 warning value-key-twice'],
])('lint reports %s, and --fix removes what Helm rejects', async (_, text, finding) => {
  expect((await tryRun(['lint', '-f', 'f'], { f: text })).out).toContain(finding)
  const { out, err } = await tryRun(['lint', '--fix', '-f', 'f'], { f: text })
  expect(err).not.toContain('values-unreadable')
  expect((await tryRun(['lint', '-f', 'f'], { f: out })).out).not.toContain('values-unreadable')
})

const dependency = (version: string): string =>
  `apiVersion: v2\nname: a\nversion: 1.0.0\ndependencies:\n  - {name: vcluster, version: '${version}', repository: 'https://charts.loft.sh'}\n`

describe('a values file beside a Chart.yaml', () => {
  const values = {
    'a/values.yaml':
      'vcluster:\n  experimental:\n    genericSync:\n      export: [{apiVersion: a.org/v1, kind: A}]\n',
  }

  test.each([
    ['an exact version', { 'a/Chart.yaml': dependency('0.29.0') }, 1],
    ['a range', { 'a/Chart.yaml': dependency('~0.29.0') }, 1],
    ['a lock file', { 'a/Chart.yaml': dependency('>=0.27.0'), 'a/Chart.lock': dependency('0.27.0') }, 0],
  ])('has the version of its folder: %s', async (_, chart, code) => {
    for (const path of ['a/values.yaml', 'a'])
      expect((await tryRun(['lint', path], { ...values, ...chart })).code).toBe(code)
  })

  it('has the version of --chart instead', async () => {
    const files = { ...values, 'a/Chart.yaml': dependency('0.29.0') }
    expect((await tryRun(['lint', 'a/values.yaml', '--chart', '0.27'], files)).code).toBe(0)
  })
})

test('the table of upgrades rejects a file with more than 200 virtual clusters', async () => {
  const text = Array.from({ length: 201 }, (_, index) => flux.replace('blue', `a${index}`)).join('---\n')
  const { code, err } = await tryRun(['plan', 'all.yaml'], { 'all.yaml': text })
  expect([code, err]).toEqual([2, expect.stringContaining('the limit for one file is 200')])
})
