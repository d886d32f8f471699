import { describe, expect, test } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'

const indent = (text: string): string => text.replaceAll(/^(?=.)/gm, '    ')
const release = (name: string, fields: string): string => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: ${name}, namespace: ${name}}
spec:
  chart:
    spec: {chart: vcluster, version: 0.38.0}
${fields}`
const inline = (values: string, name = 'shop'): string => release(name, `  values:\n${indent(values)}`)
const inConfigMap = (values: string): string => `apiVersion: v1
kind: ConfigMap
metadata: {name: values, namespace: shop}
data:
  values.yaml: |
${indent(values)}---
${release('shop', '  valuesFrom: [{kind: ConfigMap, name: values}]\n')}`

const factsLine = '# vCluster Wizard: on Google GKE, for production.\n'
const claim = (comment = ''): string => `controlPlane:
  statefulSet:
    persistence:
      volumeClaim:
        ${comment}
        storageClass: gp3
`

async function listRules(text: string, ...args: readonly string[]): Promise<readonly string[]> {
  const { out } = await tryRun(['lint', ...args], { 'repo/shop.yaml': text })
  return out.match(/storageclass-other-cloud|store-sqlite-production|accept-unused/g)?.toSorted() ?? []
}

describe.each([
  { place: 'a HelmRelease', embed: inline, target: 'repo/shop.yaml' },
  { place: 'a HelmRelease', embed: inline, target: 'repo' },
  { place: 'a ConfigMap', embed: inConfigMap, target: 'repo/shop.yaml' },
  { place: 'a ConfigMap', embed: inConfigMap, target: 'repo' },
])('lint $target with values in $place', ({ embed, target }) => {
  test('reads the platform and the purpose, unless options state them', async () => {
    const text = embed(factsLine + claim())
    expect(await listRules(text, target)).toEqual(['storageclass-other-cloud', 'store-sqlite-production'])
    expect(await listRules(text, target, '--platform', 'eks', '--purpose', 'development')).toEqual([])
  })

  test('honours an accept comment at a setting', async () => {
    const text = embed(factsLine + claim('# vcluster-wizard: accept storageclass-other-cloud: our own'))
    expect(await listRules(text, target)).toEqual(['store-sqlite-production'])
  })

  test('honours an accept comment above the values, for a finding about a default', async () => {
    const values = `${factsLine}# vcluster-wizard: accept store-sqlite-production: small\nsync: {}\n`
    expect(await listRules(embed(values), target)).toEqual([])
  })
})

test.each(['repo/shop.yaml', 'repo'])(
  'lint %s gives no cluster the facts of its neighbour',
  async (target) => {
    const text = `${inline(`${factsLine}sync: {}\n`)}---\n${inline(claim(), 'other')}`
    expect(await listRules(text, target)).toEqual(['store-sqlite-production'])
  },
)

test.each(['repo/shop.yaml', 'repo'])('lint %s --fix leaves the link of an old download', async (target) => {
  const link =
    '# Made with vCluster Wizard. Open this configuration again:\n# https://wizard.example/#2.abc\n'
  const text = link + inline('sync:\n  toHost:\n    ingreses:\n      enabled: true\n')
  const written: string[] = []
  const writeFile = async (_: string, newText: unknown) => void written.push(String(newText))
  await tryRun(['lint', target, '--fix', '--write'], { 'repo/shop.yaml': text }, { writeFile })
  expect(written).toEqual([text.replace('ingreses', 'ingresses')])
})
