import { expect, test } from 'vitest'
import {
  type Files,
  fluxRepository,
  runPlan,
  writeApplication,
  writeHelmRelease,
  writeKustomization,
} from './installers.fixture.ts'

const writeObject = (kind: string, metadata: string): string =>
  `apiVersion: v1\nkind: ${kind}\nmetadata: {${metadata}}\n`
const namespace = writeObject('Namespace', 'name: shop')
const claim = writeObject('PersistentVolumeClaim', 'name: db, namespace: shop')
const dataVolume =
  '{controlPlane: {statefulSet: {persistence: {volumeClaim: {enabled: false}, dataVolume: [{name: data, persistentVolumeClaim: {claimName: db}}]}}}}'
const release = writeHelmRelease(`values: ${dataVolume}`)
const writeFolderApplication = (name: string, path: string): string =>
  writeApplication()
    .replace('name: shop', `name: ${name}`)
    .replace(/source: .*/, `source: {path: ${path}}`)

const list = (resources: string, folder = 'apps'): Files => ({
  [`${folder}/kustomization.yaml`]: `resources: [${resources}]`,
})
const loose = { 'apps/shop.yaml': release, 'apps/ns.yaml': namespace, 'apps/db.yaml': claim }
const listed = { ...loose, ...list('shop.yaml, ns.yaml, db.yaml') }
const flux = { ...fluxRepository, ...loose }
const overlay = { ...listed, ...list('../apps', 'prod') }
const argo = {
  'argo/shop.yaml': writeApplication(),
  'argo/base.yaml': writeFolderApplication('base', 'base'),
  'base/a.yaml': claim,
}
const chart = {
  'charts/shop/Chart.yaml': 'name: shop\nversion: 1.0.0\ndependencies: [{name: vcluster, version: 0.36.1}]',
  'charts/shop/values.yaml': `vcluster: ${dataVolume}`,
}
const template = 'charts/shop/templates/a.yaml'
const wrap = (text: string): Files => ({
  ...chart,
  'shop.yaml': writeFolderApplication('shop', 'charts/shop'),
  [template]: text,
})
const setValues = (text: string): Files => ({ 'charts/shop/values.yaml': `vcluster: ${dataVolume}\n${text}` })
const generated = {
  ...chart,
  'charts/base/ns.yaml': namespace,
  'charts/base/db.yaml': claim,
  'charts/base/web.yaml': writeObject('PersistentVolumeClaim', 'name: web'),
  ...list('ns.yaml, db.yaml, web.yaml', 'charts/base'),
  'set.yaml': `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: all}
spec:
  generators: [{matrix: {generators: [{clusters: {}}, {git: {directories: [{path: 'charts/*'}]}}]}}]
  template:
    metadata: {name: '{{name}}-{{path.basename}}'}
    spec:
      destination: {server: '{{server}}', namespace: '{{path.basename}}'}
      source: {path: '{{path}}'}
`,
}

/** Null removes a file. */
type Change = Readonly<Record<string, string | null>>

const move = (files: Files, from: string, to: string): Change =>
  Object.fromEntries(
    Object.entries(files).flatMap(([path, text]) => [
      [path, null],
      [path.replace(from, to), text],
    ]),
  )

function planChange(files: Files, change: Change) {
  const entries = Object.entries({ ...files, ...change }).filter(([, text]) => text !== null)
  return runPlan(files, Object.fromEntries(entries) as Files)
}

test.each<[what: string, files: Files, change: Change, named: string]>([
  [
    'an unlisted HelmRelease',
    listed,
    list('ns.yaml, db.yaml'),
    'HelmRelease shop leaves apps/kustomization.yaml',
  ],
  [
    'an unlisted Application',
    { ...listed, 'apps/shop.yaml': writeApplication() },
    list('ns.yaml'),
    'Application shop leaves',
  ],
  ['an unlisted folder', overlay, list('', 'prod'), 'HelmRelease shop leaves prod/'],
  ['a deleted overlay', overlay, { 'prod/kustomization.yaml': null }, 'HelmRelease shop leaves prod/'],
  [
    'a new kustomization without the release',
    loose,
    list('ns.yaml, db.yaml'),
    'HelmRelease shop is not listed',
  ],
  ['an archived release', loose, move(loose, 'apps/shop', 'archive/shop'), 'applies archive/shop.yaml'],
  ['an unlisted Namespace', listed, list('shop.yaml, db.yaml'), 'Namespace shop of apps/ns.yaml'],
  ['a deleted claim', flux, { 'apps/db.yaml': null }, 'PersistentVolumeClaim db of apps/db.yaml'],
  [
    'a claim that moves to another namespace',
    loose,
    { 'apps/db.yaml': claim.replace('shop', 'web') },
    'The volume claim would be deleted',
  ],
  [
    'a Namespace that another folder has too',
    { ...loose, 'us/ns.yaml': namespace },
    { 'apps/ns.yaml': null },
    'Namespace shop of apps/',
  ],
  [
    'a claim that leaves the values',
    {
      'shop.yaml': release.replace(
        'values: {',
        `$&experimental: {deploy: {host: {manifests: ${JSON.stringify(claim)}}}}, `,
      ),
    },
    { 'shop.yaml': release },
    'so Helm deletes it',
  ],
  [
    'an adopted claim',
    { ...fluxRepository, 'apps/db.yaml': claim.replace('db', 'data-shop-0') },
    { 'apps/db.yaml': null },
    'data-shop-0',
  ],
  [
    'the Namespace of another Application',
    { ...argo, 'base/ns.yaml': namespace },
    { 'base/ns.yaml': null, 'notes/ns.yaml': namespace },
    'Namespace shop of base/',
  ],
  [
    'the Namespace of another chart',
    {
      ...argo,
      'base/Chart.yaml': 'name: base\nversion: 1.0.0',
      'base/templates/ns.yaml': `{{ if not .Values.skip }}\n${namespace}{{ end }}`,
    },
    { 'base/values.yaml': 'skip: true' },
    'Namespace shop of base/templates/ns.yaml',
  ],
  [
    'a Namespace below an ApplicationSet',
    generated,
    list('db.yaml, web.yaml', 'charts/base'),
    'Namespace shop of',
  ],
  [
    'a claim below an ApplicationSet',
    generated,
    list('ns.yaml, web.yaml', 'charts/base'),
    'PersistentVolumeClaim db of',
  ],
  [
    'the claim of a wrapper that we cannot render',
    wrap(`${claim}{{ include "common.spec" . }}`),
    { [template]: null },
    'PersistentVolumeClaim db of',
  ],
  [
    'a changed template of a wrapper',
    wrap('a: 1'),
    { [template]: 'a: 2' },
    `${template} of the wrapper chart changes`,
  ],
  [
    'a value that a wrapper reads',
    wrap('a: {{ index $.Values "quota" "cpu" }}'),
    setValues('quota: {cpu: 1}'),
    'quota.cpu changes',
  ],
  [
    'a value that a remote library may read',
    wrap('{{ include "common.quota" . }}'),
    setValues('quota: 1'),
    'quota changes',
  ],
  [
    'a value that tpl reads',
    { ...wrap('{{ tpl .Values.a . }}'), ...setValues('a: "{{ .Values.b }}"') },
    setValues('a: "{{ .Values.b }}"\nb: 1'),
    'b changes',
  ],
  [
    'a further values file of a wrapper',
    { ...wrap('a: {{ .Values.b }}'), 'charts/shop/values-prod.yaml': `vcluster: ${dataVolume}` },
    { 'charts/shop/values-prod.yaml': `vcluster: ${dataVolume}\nb: 1` },
    'b changes',
  ],
  [
    'a file that a wrapper reads',
    wrap('{{ .Files.Get "quota.yaml" }}'),
    { 'charts/shop/quota.yaml': 'a: 1' },
    'quota.yaml is added',
  ],
])('a plan of folders fails for %s, and names it', async (_, files, change, named) => {
  expect(await planChange(files, change)).toMatchObject({ code: 1, out: expect.stringContaining(named) })
})

test.each<[what: string, files: Files, change: Change]>([
  ['a renamed folder', listed, move(listed, 'apps', 'tenants')],
  ['moved files', loose, move(loose, 'apps/', 'apps/shop/')],
  ['a new overlay', listed, overlay],
  ['a first kustomization', loose, listed],
  ['a deleted kustomization', listed, { 'apps/kustomization.yaml': null }],
  ['a file that is split', { 'apps/shop.yaml': Object.values(loose).join('---\n') }, loose],
  ['a new label', flux, { 'apps/ns.yaml': writeObject('Namespace', 'name: shop, labels: {a: b}') }],
  [
    'a claim that is not pruned',
    { ...flux, 'cluster/apps.yaml': writeKustomization('apps', './apps', 'prune: false') },
    { 'apps/db.yaml': null },
  ],
  [
    'a Namespace of another host cluster',
    { ...fluxRepository, 'us/sync.yaml': writeKustomization('flux-system', './us'), 'us/ns.yaml': namespace },
    { 'us/ns.yaml': null },
  ],
  ['the claim of another application', generated, list('ns.yaml, db.yaml', 'charts/base')],
  [
    'a renamed template with a new comment',
    wrap(namespace),
    { [template]: null, 'charts/shop/templates/b.yaml': `# Ours\n{{- /* Keep */}}\n${namespace}` },
  ],
  ['a value that a wrapper does not read', wrap('a: {{ .Values.quota.cpu }}'), setValues('quota: {note: 1}')],
])('a plan of folders passes for %s', async (_, files, change) => {
  expect(await planChange(files, change)).toMatchObject({ code: 0 })
})

test('a plan of two files fails if the claim leaves the file of the release', async () => {
  const result = await runPlan(
    { 'a.yaml': `${release}---\n${claim}` },
    { 'a.yaml': release },
    { file: 'a.yaml' },
  )
  expect(result).toMatchObject({ code: 1, out: expect.stringContaining('The volume claim would be deleted') })
})
