import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, test } from 'vitest'
import { chartMinorsNewestFirst } from '../core/index.ts'
import { tryRun } from './try-run.fixture.ts'

const cases = join(import.meta.dirname, '../import/cases')
const file = (name: string): string => readFileSync(join(cases, name), 'utf8')

const convert = (args: readonly string[], files: Readonly<Record<string, string>> = {}) =>
  tryRun(['convert', ...args], files)

describe('convert', () => {
  it('keeps a values file unchanged', async () => {
    const text = file('values-plain.yaml')
    const { code, out, err } = await convert(['v.yaml'], { 'v.yaml': text })
    expect({ code, out }).toEqual({ code: 0, out: text })
    expect(err).toBe(
      `v.yaml: Values file\nv.yaml: for chart 0.38; charts 0.20 to ${chartMinorsNewestFirst[0]} have all of these settings\n`,
    )
  })

  it('removes and names the settings that the target chart rejects', async () => {
    const kept = 'telemetry:\n  enabled: false # ours\n'
    const old = 'deploy:\n  volumeSnapshotController:\n    enabled: true\n'
    const { out, err } = await convert(['v.yaml', '--chart', '0.38'], { 'v.yaml': kept + old })
    expect(out).toBe(kept)
    expect(err).toContain('not-converted: deploy.volumeSnapshotController: Chart 0.38 no longer has')
  })

  it.each([
    { distro: 'k0s', chart: '0.26', isChanged: true },
    { distro: 'k3s', chart: '0.38', isChanged: true },
    { distro: 'k3s', chart: '0.32', isChanged: false },
  ])('says whether $distro becomes k8s in $chart', async ({ distro, chart, isChanged }) => {
    const text = `controlPlane: {distro: {${distro}: {enabled: true}}}`
    const { err } = await convert(['v.yaml', '--chart', chart], { 'v.yaml': text })
    expect(err.includes(`changes from ${distro} to k8s`)).toBe(isChanged)
  })

  it('describes a HelmRelease and what it does not include', async () => {
    const { code, out, err } = await convert(['-'], { '-': file('flux-v2.yaml') })
    expect(code).toBe(0)
    expect(out).toMatch(/^# Two control planes are enough here\.\ncontrolPlane:\n/)
    expect(err).toContain('stdin: chart 0.30: ')
    expect(err).toContain('stdin: release team-a\nstdin: namespace vcluster-team-a\n')
    expect(err).toContain('stdin: not-included: spec.valuesFrom[0]: ')
  })

  it('prints the differences from the defaults, in the order of the chart', async () => {
    const { out } = await convert(['m.yaml'], { 'm.yaml': file('manifests.yaml') })
    expect(out).toBe(`sync:
  toHost:
    ingresses:
      enabled: true
controlPlane:
  ingress:
    enabled: true
    host: a.example.com
  statefulSet:
    highAvailability:
      replicas: 2
telemetry: null
`)
  })

  it('moves settings to where the given chart has them, and keeps comments', async () => {
    const text = '# Ours\ncontrolPlane:\n  statefulSet:\n    persistence:\n      size: 10Gi\n'
    const { out, err } = await convert(['v.yaml', '--chart', '0.34'], { 'v.yaml': text })
    expect(out).toBe(
      '# Ours\ncontrolPlane:\n  statefulSet:\n    persistence:\n      volumeClaim:\n        size: 10Gi\n',
    )
    expect(err).toContain('The setting is now controlPlane.statefulSet.persistence.volumeClaim.size.')
  })

  it('converts old values for the given chart', async () => {
    const { code, out } = await convert(['v.yaml', '--distro', 'k0s', '--chart', 'v0.25'], {
      'v.yaml': file('legacy-ambiguous.yaml'),
    })
    expect(code).toBe(0)
    expect(out).toContain('k0s:\n      enabled: true\n')
  })

  test.each([
    ['legacy-ambiguous.yaml', /^v:1:1: .* --distro k3s\|k8s\|k0s\|eks\.\n$/],
    ['bad-tab.yaml', /^v:3:1: .*tabs/],
    ['bad-deployment.yaml', /^v:1:1: This is a Deployment/],
  ])('rejects %s', async (name, message) => {
    const { code, out, err } = await convert(['v'], { v: file(name) })
    expect({ code, out }).toEqual({ code: 1, out: '' })
    expect(err).toMatch(message)
  })

  it('removes control characters from messages', async () => {
    const { err } = await convert(['v'], { v: '"controlPlane": {"\\e[2J": 1}' })
    expect(err).toContain('unknown')
    // oxlint-disable-next-line no-control-regex
    expect(err).not.toMatch(/[\u0000-\u0009\u000b-\u001f]/)
  })

  test.each([
    [[], 'no file given'],
    [['a', 'b'], 'one file at a time'],
    [['none'], 'no such file'],
    [['-', '--chart', '0.19'], '"0.19"'],
    [['-', '--distro', 'k9s'], '"k9s"'],
    [['-', '--colour'], "Unknown option '--colour'"],
  ])('%j is a usage error', async (args, text) => {
    const { code, out, err } = await convert(args)
    expect({ code, out }).toEqual({ code: 2, out: '' })
    expect(err).toContain(text)
    expect(err).toMatch(/\nTry: vcluster-wizard convert --help\n$/)
  })
})

test.each([
  [
    'of the old chart',
    'ingress: {host: vcluster.local}\nvcluster: {image: "rancher/k3s:v1.29.0-k3s1"}\n',
    ['--distro', 'k3s'],
    'host: vcluster.local\n',
  ],
  ['of the new chart', 'helm install a loft/vcluster --set telemetry.enabled=true\n', [], 'enabled: true\n'],
])('keeps values that equal a default %s', async (_, text, args, kept) => {
  expect((await convert(['f', ...args], { f: text })).out).toContain(kept)
})

it('asks once which virtual cluster is meant', async () => {
  const { err } = await convert(['f'], { f: 'vcluster create a\nvcluster create b\n' })
  expect(err).toMatch(/: a, b\. Choose one with --name a\|b\.\n$/)
})

test('values with old keys keep the distribution and the store of their current keys', async () => {
  const files = {
    'v.yaml':
      'vcluster: {image: a/b}\nsyncer: {replicas: 1}\ncontrolPlane: {distro: {k8s: {enabled: true}}}\n',
  }
  const { code, out } = await convert(['v.yaml', '--chart', '0.24'], files)
  expect(code).toBe(0)
  expect(out).not.toMatch(/k3s|etcd|OrderedReady/)
  expect((await convert(['v.yaml', '--distro', 'k3s'], files)).err).toContain('These values enable k8s')
})
