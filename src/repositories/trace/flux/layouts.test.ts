import { expect, test } from 'vitest'
import { hasExternalPlaceholder } from '../../../core/text/values/placeholders.ts'
import { importFileText } from '../../../import/index.ts'
import {
  evaluate,
  fluxEntryPoint,
  fluxKustomization,
  holder,
  object,
  release,
} from '../find-clusters.fixture.ts'

const operator = 'fluxcd.controlplane.io/v1'
const source = (kind: string, name: string, spec: string): string =>
  object('source.toolkit.fluxcd.io/v1', kind, name, `spec: {${spec}}`)
const git = (name: string, url: string): string => source('GitRepository', name, `url: '${url}'`)
const from = (name: string): string => `sourceRef: {kind: GitRepository, name: ${name}}`
const tenant = `=== a/r.yaml\n${release('a')}`

test('the components of a FluxInstance are no folders', () => {
  const spec = 'spec: {components: [helm-controller], sync: {path: eu}}'
  const found = evaluate('=== eu/flux.yaml', object(operator, 'FluxInstance', 'flux', spec), release('a'))
  expect(found).toMatchObject({ names: ['a'], named: [] })
})

test('an entry point that its folder does not list runs once', () => {
  const found = evaluate(fluxEntryPoint, '=== eu/kustomization.yaml\nresources: [../a/r.yaml]', tenant)
  expect(found).toMatchObject({ names: ['a'], named: [] })
})

test('the root of another repository is not this one', () => {
  const other = fluxKustomization('demo', '', `targetNamespace: demo, ${from('demo')}`)
  const found = evaluate('=== unused/demo.yaml', other, tenant)
  expect(found).toMatchObject({ titles: ['vc/a 0.34.2'], named: ['unused/demo.yaml'] })
})

test.each([
  ['https://git.example.org/team/fleet', ['a']],
  ['https://git.example.org/team/other', []],
])('a folder of %s', (url, names) => {
  const own = git('flux-system', 'ssh://git@git.example.org/team/fleet.git')
  const found = evaluate(fluxEntryPoint, own, git('b', url), fluxKustomization('a', 'a', from('b')), tenant)
  expect(found.names).toEqual(names)
})

test.each([
  ['{from: "@own/a/**", to: "@artifact/"}', '', ['a']],
  ['{from: "@own/b/**", to: "@artifact/base/"}, {from: "@own/a/**", to: "@artifact/prod/"}', 'prod', ['a']],
  ['{from: "@own/a/**", to: "@artifact/"}, {from: "@own/b/**", to: "@artifact/"}', '', []],
])('follows an artifact with the copies %s', (copies, path, names) => {
  const spec = `spec: {sources: [{alias: own, name: flux-system}], artifacts: [{name: apps, copy: [${copies}]}]}`
  const found = evaluate(
    fluxEntryPoint,
    object('source.extensions.fluxcd.io/v1beta1', 'ArtifactGenerator', 'all', spec),
    fluxKustomization('a', path, 'sourceRef: {kind: ExternalArtifact, name: apps}'),
    tenant,
  )
  expect(found.names).toEqual(names)
  expect(found.named.includes('eu/sync.yaml')).toBe(names.length === 0)
})

const [single, file] = [
  '{kind: ConfigMap, name: v, valuesKey: one, targetPath: sync.a}',
  '{kind: ConfigMap, name: v}',
]

test.each([
  [`valuesFrom: [${single}, ${file}]`, 'file'],
  [`valuesFrom: [${file}, ${single}]`, 'single'],
  [`valuesFrom: [${single}], values: {sync: {a: own}}`, 'single'],
])('merges %s in order, in a folder and in one file', async (spec, a) => {
  const text = release('a', spec) + holder('ConfigMap', 'v', '{one: single, values.yaml: "sync: {a: file}"}')
  expect(evaluate('=== r.yaml', text).values).toEqual([{ sync: { a } }])
  expect(await importFileText(text)).toMatchObject({ values: { sync: { a } } })
})

test('an OCIRepository adds its digest, unless a feature gate is enabled', async () => {
  const text =
    release('a', '', 'chartRef: {kind: OCIRepository, name: c, namespace: charts}') +
    source('OCIRepository', 'c, namespace: charts', 'url: oci://example.org/vcluster, ref: {tag: 0.34.2}')
  const tracks = (other: string) =>
    evaluate('=== r.yaml', text, '=== patch.yaml', other).clusters.map(
      (cluster) => cluster.installerObject?.tracksDigest,
    )
  const gate = '- --feature-gates=DisableChartDigestTracking=true'
  expect([tracks(`# ${gate}`), tracks(gate)]).toEqual([[true], [undefined]])
  expect(await importFileText(text)).toMatchObject({ installer: { tracksDigest: true } })
})

test('keeps post renderers', () => {
  const { clusters } = evaluate('=== r.yaml', release('a', 'postRenderers: [{kustomize: {}}]'), release('b'))
  expect(clusters.map(({ postRenderers }) => postRenderers?.kind)).toEqual(['list', undefined])
})

test('Flux drops unknown fields only in the folder that it applies', () => {
  const typo = '=== a/kustomization.yaml\n{resources: [r.yaml], patch: []}'
  const applying = (path: string) =>
    evaluate(
      fluxEntryPoint,
      fluxKustomization('a', path),
      tenant,
      typo,
      '=== b/kustomization.yaml\nresources: [../a]',
    )
  expect(applying('a').names).toEqual(['a'])
  expect(applying('b').named).toContain('b/kustomization.yaml')
})

const templated = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: << inputs.name >>
  namespace: vc-<< inputs.name >>
spec:
  chart:
    spec:
      chart: vcluster
      version: << inputs.version | quote >>
  values:
    size: << get inputs "size" | default 1 >>
    text: a {{ .b }} << inputs.name >>`.replaceAll('\n', '\n      ')
const inputs = 'inputs: [{name: a, version: 0.34.2, size: 3}, {name: b, version: 0.35.0}]'
const resourceSet = (...fields: readonly string[]): string =>
  object(operator, 'ResourceSet', 'tenants', ['spec:', ...fields].join('\n  '))

test.each([`resources:\n    - ${templated}`, `resourcesTemplate: |\n      ${templated}`])(
  'a ResourceSet creates objects for each input: %#',
  (resources) => {
    expect(evaluate(fluxEntryPoint, resourceSet(inputs, resources))).toMatchObject({
      titles: ['vc-a/a 0.34.2', 'vc-b/b 0.35.0'],
      values: [
        { size: 3, text: 'a {{ .b }} a' },
        { size: 1, text: 'a {{ .b }} b' },
      ],
      named: [],
    })
  },
)

test.each(['inputsFrom: [{name: pulls}]', 'inputs: [{name: a}]'])('names a ResourceSet with %s', (field) => {
  const found = evaluate(fluxEntryPoint, resourceSet(field, `resources:\n    - ${templated}`))
  expect(found).toMatchObject({ names: [], named: ['eu/sync.yaml'] })
})

test('an input is a placeholder in a single file', () => {
  const texts = ['<< inputs.size | int >>', 'cat << EOF >> log']
  expect(texts.map((text) => hasExternalPlaceholder(text))).toEqual([true, false])
})

test('a component and variables apply beside a remote base', () => {
  const found = evaluate(
    fluxEntryPoint,
    fluxKustomization('a', 'a', 'components: [../ha], postBuild: {substitute: {count: "3"}}'),
    tenant,
    '=== a/kustomization.yaml\nresources: [r.yaml, "github.com/team/bases//quota?ref=v1"]',
    '=== ha/kustomization.yaml\nkind: Component\npatches: [{path: p.yaml}]',
    '=== ha/p.yaml',
    release('a', 'values: {a: "${count}"}'),
  )
  expect(found).toMatchObject({ values: [{ a: 3 }], named: ['a/kustomization.yaml'] })
})
