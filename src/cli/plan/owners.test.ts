import { expect, test } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'

type Files = Readonly<Record<string, string>>

const object = (api: string, kind: string, name: string, spec: string): string =>
  `---\napiVersion: ${api}\nkind: ${kind}\nmetadata: {name: ${name}}\nspec: {${spec}}\n`
const argo = (kind: string, name: string, spec: string): string =>
  object('argoproj.io/v1alpha1', kind, name, spec)
const chart =
  'destination: {namespace: vc}, source: {chart: vcluster, targetRevision: 0.34.7, helm: {valuesObject: {controlPlane: {backingStore: {etcd: {deploy: {enabled: true}}}}}}}'
const finalizer = 'finalizers: [resources-finalizer.argocd.argoproj.io]'
const pruning = 'automated: {prune: true}'

const set =
  (policy: string, metadata = '', own = pruning) =>
  (names: readonly string[]): Files => ({
    'set.yaml': argo(
      'ApplicationSet',
      'all, namespace: cd',
      `syncPolicy: {${policy}}, generators: [{list: {elements: [${names.map((name) => `{id: ${name}}`).join()}]}}], template: {metadata: {name: '{{id}}', ${metadata}}, spec: {syncPolicy: {${own}}, ${chart}}}`,
    ),
  })
const root = (policy: string): string =>
  argo('Application', 'root', `source: {path: apps}, syncPolicy: {${policy}}`)
const apps =
  (policy: string, metadata = '') =>
  (names: readonly string[]): Files => ({
    'root.yaml': root(policy),
    'apps/all.yaml': names.map((name) => argo('Application', `${name}, ${metadata}`, chart)).join(''),
  })
/** Each Application is installed by a parent of its own, which is removed with it. */
const appsWithParents =
  (syncOptions: string) =>
  (names: readonly string[]): Files => ({
    'root.yaml': root(pruning),
    'apps/all.yaml': names
      .map((name) => argo('Application', `parent-${name}, ${finalizer}`, `source: {path: ${name}}`))
      .join(''),
    ...Object.fromEntries(
      names.map((name) => [
        `${name}/app.yaml`,
        argo(
          'Application',
          `${name}, ${finalizer}, annotations: {argocd.argoproj.io/sync-options: ${syncOptions}}`,
          chart,
        ),
      ]),
    ),
  })
const kustomization = (name: string, spec: string): string =>
  object(
    'kustomize.toolkit.fluxcd.io/v1',
    'Kustomization',
    `${name}, namespace: vc`,
    `path: ${name}, ${spec}`,
  )
const release = (name: string): string =>
  object(
    'helm.toolkit.fluxcd.io/v2',
    'HelmRelease',
    `${name}, namespace: vc`,
    'chart: {spec: {chart: vcluster, version: 0.34.7}}',
  )
const flux =
  (spec: string, metadata = '') =>
  (names: readonly string[]): Files => ({
    'eu/sync.yaml': kustomization('eu', spec),
    'eu/all.yaml': names.map((name) => release(name + metadata)).join(''),
  })
const nested =
  (spec: string) =>
  (names: readonly string[]): Files => ({
    'eu/sync.yaml':
      kustomization('eu', 'prune: true') + names.map((name) => kustomization(name, spec)).join(''),
    ...Object.fromEntries(names.map((name) => [`${name}/release.yaml`, release(name)])),
  })
const rendered = (names: readonly string[]): Files => ({
  'root.yaml': root(pruning),
  'apps/kustomization.yaml': `helmCharts: [${names.map((name) => `{name: vcluster, repo: 'https://charts.loft.sh', version: 0.34.7, namespace: vc, releaseName: ${name}}`).join()}]`,
})
const guarded = (names: readonly string[]): Files => ({
  'main.tf': names
    .map(
      (name) =>
        `resource "helm_release" "${name}" {\n name = "${name}"\n chart = "vcluster"\n lifecycle {\n prevent_destroy = true\n }\n}\n`,
    )
    .join(''),
})
const below = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]))

test.each([
  ['Argo CD will uninstall', set('')],
  ['ApplicationSet all has preserveResourcesOnDeletion', set('preserveResourcesOnDeletion: true')],
  ['Argo CD will uninstall', set('preserveResourcesOnDeletion: true', finalizer)],
  ['overrides applicationsSync: create-update', set('applicationsSync: create-update')],
  ['Argo CD will uninstall', apps(pruning, finalizer)],
  ['Application b has no resources-finalizer', apps(pruning)],
  ['someone prunes the Application root', apps('', finalizer)],
  [
    'has Prune=false',
    apps(pruning, `${finalizer}, annotations: {argocd.argoproj.io/sync-options: Prune=false}`),
  ],
  ['Argo CD will uninstall', appsWithParents('Prune=false')],
  ['has Delete=false', appsWithParents('Delete=false')],
  ['Argo CD will uninstall', rendered],
  ['Flux will uninstall', flux('prune: true')],
  ['Kustomization eu has prune: false', flux('prune: false')],
  ['prune: disabled', flux('prune: true', ', annotations: {kustomize.toolkit.fluxcd.io/prune: disabled}')],
  ['Flux will uninstall', nested('prune: false, deletionPolicy: Delete')],
  ['deletionPolicy: Orphan', nested('prune: true, deletionPolicy: Orphan')],
  ['Terraform refuses', guarded],
])('removal %# follows the owner: %s', async (words, files) => {
  const { out, code } = await tryRun(['plan', '--from', 'old', '--to', 'new'], {
    ...below('old', files(['a', 'b'])),
    ...below('new', files(['a'])),
  })
  expect(out).toContain(words)
  expect(code).toBe(1)
})

test('pruning counts as it is after the change', async () => {
  const files = { ...below('old', flux('prune: false')(['a'])), ...below('new', flux('prune: true')([])) }
  expect((await tryRun(['plan', '--from', 'old', '--to', 'new'], files)).out).toContain('Flux will uninstall')
})

const upgrade = async (file: string, files: Files): Promise<string> =>
  (await tryRun(['plan', '--from', file, '--to', file, '--chart', '0.36'], files)).out

test('the ApplicationSet runs between the pause and its proof', async () => {
  expect(await upgrade('set.yaml', set('')(['a']))).toMatch(
    /ignoreApplicationDifferences[^]*kubectl patch[^]*applicationset.argoproj.io\/all[^]*test -z "\$found"[^]*app sync/,
  )
})

test('a file without automatic syncs is checked against the cluster', async () => {
  const out = await upgrade('set.yaml', set('', '', '')(['a']))
  expect(out).toContain('test -z "$found"')
  expect(out).not.toMatch(/kubectl patch (?!pv |deployment\/|statefulset\/)/)
})

test('a chart that Kustomize renders gets no command that needs a Helm release', async () => {
  const out = await upgrade('apps/kustomization.yaml', rendered(['a']))
  expect(out).toContain('Deploy it as you usually do')
  expect(out).not.toMatch(/helm (?:upgrade|history|get|rollback)|vcluster snapshot create/)
})
