import { expect, test } from 'vitest'
import {
  fluxEntryPoint,
  evaluate,
  fluxKustomization,
  holder,
  object,
  release,
  wrapper,
} from '../find-clusters.fixture.ts'
import { getTracedValue } from '../traced.ts'

const from = (kind: string, name: string, more = ''): string => `{kind: ${kind}, name: ${name}, ${more}}`
const variables = (...sources: readonly string[]): string =>
  `postBuild: {substituteFrom: [${sources.join(',')}]}`
const usesVariable = `=== a/r.yaml\n${release('a', 'values: {a: "${x:=default}"}')}`

test('an entry point patches itself, and takes variables from its own folder', () => {
  const patch = `- {op: add, path: /spec/postBuild, value: {substituteFrom: [${from('ConfigMap', 'v')}]}}`
  const found = evaluate(
    fluxEntryPoint,
    holder('ConfigMap', 'v', '{x: own}'),
    release('a', 'values: {a: "${x}"}'),
    `=== eu/kustomization.yaml\n{resources: [sync.yaml], patches: [{target: {kind: Kustomization}, patch: '${patch}'}]}`,
  )
  expect(found).toMatchObject({ values: [{ a: 'own' }], named: [] })
})

test('waits for variables, although another source never comes', () => {
  const absent = from('Secret', 'never', 'optional: true')
  const found = evaluate(
    fluxEntryPoint,
    fluxKustomization('a', 'a', variables(absent, from('ConfigMap', 'v'))),
    fluxKustomization('b', 'b', variables(absent)),
    usesVariable,
    '=== b/v.yaml',
    holder('ConfigMap', 'v', '{x: late}'),
  )
  expect(found).toMatchObject({ values: [{ a: 'late' }], named: [] })
})

test('an empty text overrides a variable, and is no missing file', () => {
  const found = evaluate(
    fluxEntryPoint,
    fluxKustomization('a', 'a', variables(from('ConfigMap', 'v'), from('ConfigMap', 'w'))),
    holder('ConfigMap', 'v', '{x: first}'),
    holder('ConfigMap', 'w', `{x: '', values.yaml: ''}`),
    usesVariable.replace('values:', `valuesFrom: [${from('ConfigMap', 'w')}], values:`),
  )
  expect(found).toMatchObject({ values: [{ a: 'default' }], missing: [] })
})

test('later valuesFrom win over earlier ones, and the values of the release over both', () => {
  const found = evaluate(
    fluxEntryPoint,
    release('a', `valuesFrom: [${from('ConfigMap', 'v')}, ${from('ConfigMap', 'w')}], values: {c: own}`),
    holder('ConfigMap', 'v', '{values.yaml: "{a: first, b: first, c: first}"}'),
    holder('ConfigMap', 'w', '{values.yaml: "{b: second, c: second}"}'),
  )
  expect(found.values).toEqual([{ a: 'first', b: 'second', c: 'own' }])
})

test('an encrypted variable hides only its own value in a ConfigMap', () => {
  const { clusters, values, missing } = evaluate(
    fluxEntryPoint,
    fluxKustomization('a', 'a', variables(from('Secret', 's'))),
    holder('Secret', 's', `{x: 'ENC[a]'}`),
    '=== a/r.yaml',
    release('a', `valuesFrom: [${from('ConfigMap', 'v')}]`),
    holder('ConfigMap', 'v', '{values.yaml: "a: ${x}\\nb: 1"}'),
  )
  expect({ values, missing }).toEqual({ values: [{ a: '${Secret s, key x}', b: 1 }], missing: [] })
  expect(getTracedValue(clusters[0]?.values, ['a'])).toMatchObject({ encryptedText: 'ENC[a]' })
})

test('does not replace variables in a generated Secret', () => {
  const found = evaluate(
    fluxEntryPoint,
    fluxKustomization('a', 'a', 'postBuild: {substitute: {x: b}}'),
    '=== a/r.yaml',
    release('a', `valuesFrom: [${from('Secret', 's')}]`),
    '=== a/kustomization.yaml\n{resources: [r.yaml], secretGenerator: [{name: s, files: [values.yaml], options: {disableNameSuffixHash: true}}]}',
    '=== a/values.yaml\n\na: ${x}',
  )
  expect(found).toMatchObject({ values: [{ a: '${x}' }], lines: [{ a: 'a/values.yaml:2' }] })
})

test('Secrets that a controller creates are missing, even if they are optional', () => {
  const found = evaluate(
    fluxEntryPoint,
    release(
      'a',
      `valuesFrom: [${['s', 'e', 'absent'].map((name) => from('Secret', name, 'optional: true')).join(',')}], values: {a: 'ENC[b]'}`,
    ),
    object('bitnami.com/v1alpha1', 'SealedSecret', 's', 'spec: {encryptedData: {values.yaml: AgB}}'),
    object('external-secrets.io/v1', 'ExternalSecret', 'other', 'spec: {target: {name: e}}'),
  )
  expect(found.missing).toEqual([
    { name: 'Secret s, key values.yaml', encryptedText: 'AgB' },
    { name: 'Secret e, key values.yaml', encryptedText: null },
  ])
  expect(found.values).toEqual([{ a: '${Secret in eu/sync.yaml}' }])
})

test('a chart of a Helm repository is not the folder with its name, and is the newest by default', () => {
  const chart = 'chart: {spec: {chart: vcluster, sourceRef: {kind: HelmRepository}}}'
  expect(evaluate(fluxEntryPoint, release('a', '', chart), wrapper('vcluster')).titles).toEqual(['vc/a *'])
})

test('takes the valuesFiles of a HelmChart for a copy of the chart', () => {
  const found = evaluate(
    fluxEntryPoint,
    release('a', '', 'chartRef: {kind: HelmChart, name: c}'),
    object(
      'source.toolkit.fluxcd.io/v1',
      'HelmChart',
      'c',
      'spec: {chart: ./c, valuesFiles: [c/values.yaml, own.yaml]}',
    ),
    '=== c/Chart.yaml\n{name: vcluster, version: 0.34.2}',
    '=== c/values.yaml\ncontrolPlane: {}',
    '=== own.yaml\na: 1',
  )
  expect(found.values).toEqual([{ a: 1 }])
  expect(found).toMatchObject({ titles: ['vc/a 0.34.2'], named: [] })
})
