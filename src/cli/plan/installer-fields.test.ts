import { describe, expect, test } from 'vitest'
import { nestedValues } from '../../core/cluster/changes/rendered-release.fixture.ts'
import {
  dataSource,
  previews,
  twoTeams,
  written,
} from '../../core/exchange/installers/fleet/written.fixture.ts'
import { getDownloadFormat } from '../../core/exchange/installers/targets.ts'
import { madeFiles } from '../../core/exchange/installers/shared/made-files.fixture.ts'
import { targetInput } from '../../core/exchange/installers/shared/target-input.fixture.ts'
import { compareInstallers } from '../../repositories/fields/compare-installers.ts'
import { findInstallerInRepository } from '../../repositories/fields/find-definition.ts'
import { listClustersInFiles } from '../../repositories/index.ts'
import { tryRun } from '../try-run.fixture.ts'
import {
  type Files,
  fluxRepository,
  helmRepository,
  runJsonPlan,
  runPlan,
  writeApplication,
  writeHelmfile,
  writeHelmRelease,
  writeKustomization,
  writeTerraform,
} from './installers.fixture.ts'

/** The exit code, and each named field with its effect. */
async function summarisePlan(old: Files, next: Files, file = ''): Promise<readonly (string | number)[]> {
  const { code, plan } = await runJsonPlan(old, next, file)
  const changes = plan?.installerChanges ?? []
  return [
    code,
    ...changes.map(
      ({ field, effect, isUnknown }) => `${field} ${effect ?? (isUnknown ? 'unknown' : 'named')}`,
    ),
  ]
}

const writeProvider = (context: string, alias = ''): string =>
  `provider "helm" {\n  ${alias}\n  kubernetes {\n    config_context = ${context}\n  }\n}\n`
const writeVariable = (value: string): string => `variable "choice" {\n  default = ${value}\n}\n`
const uninstalls = 'upgrade: {remediation: {retries: 3, strategy: uninstall}}'
const preserves = 'upgrade: {preserveValues: true}'
const oldChart = writeHelmRelease('', '0.19.5').replace('chart: vcluster', 'chart: vcluster-k8s')
const convertedValues = `values: {controlPlane: {distro: {k8s: {enabled: true}}, backingStore: {etcd: {deploy: {enabled: true}}}, statefulSet: {scheduling: {podManagementPolicy: OrderedReady}}}}`

describe.each([
  ['two folders', false],
  ['two files', true],
])('with %s', (_, isSingleFile) => {
  const compare = (file: string, old: string, next: string) =>
    summarisePlan({ [file]: old }, { [file]: next }, isSingleFile ? file : '')

  test.each([
    [
      writeHelmRelease(),
      writeHelmRelease('kubeConfig: {secretRef: {name: b}}'),
      [1, 'spec.kubeConfig host-changed'],
    ],
    [
      writeHelmRelease(uninstalls, '0.35.3'),
      writeHelmRelease(uninstalls),
      [0, 'spec.upgrade.remediation.strategy failure-uninstalls'],
    ],
    [writeHelmRelease(uninstalls), writeHelmRelease(`${uninstalls}\n  interval: 1h`), [0]],
    [
      writeHelmRelease(preserves, '0.35.3'),
      writeHelmRelease(preserves),
      [1, 'spec.upgrade.preserveValues unknown'],
    ],
    [
      writeHelmRelease(),
      writeHelmRelease().replace('version: 0.36.1, ', ''),
      [1, 'spec.chart.spec.version unknown'],
    ],
    [writeHelmRelease(), writeHelmRelease('upgrade: {force: false}'), [0]],
    [
      `${helmRepository}---\n${writeHelmRelease()}`,
      `${helmRepository}---\n${writeHelmRelease()}`.replaceAll('name: loft', 'name: charts'),
      [0],
    ],
    [`${helmRepository}---\n${writeHelmRelease()}`, writeHelmRelease(), [1, 'source unknown']],
    [writeHelmRelease(), writeApplication(), [1, 'kind unknown']],
    [
      writeApplication(),
      writeApplication().replace(/source: (.*)/, 'sources: [{repoURL: a, chart: redis}, $1]'),
      [0],
    ],
    [
      writeApplication(),
      writeApplication('syncPolicy: {automated: {}}'),
      [0, 'spec.syncPolicy.automated named'],
    ],
  ])('Flux and Argo CD: case %#', async (old, next, expected) => {
    expect(await compare('shop.yaml', old, next)).toEqual(expected)
  })

  test('Flux uninstalls a release whose chart is renamed, unless it updates in place', async () => {
    const plan = (fields: string) =>
      compare('shop.yaml', oldChart, writeHelmRelease(`${convertedValues}\n  ${fields}`, '0.20.6'))
    expect(await plan('')).toEqual([1, 'spec.chart.spec.chart chart-renamed'])
    expect(await plan('upgrade: {chartNameChangeStrategy: InPlaceUpdate}')).toContain(
      'spec.chart.spec.chart named',
    )
  })

  test('the slash after the folder of a chart is no part of its name', async () => {
    const inFolder = writeHelmRelease().replace('chart: vcluster', 'chart: ./charts/vcluster/')
    expect((await compare('shop.yaml', writeHelmRelease(), inFolder)).join()).not.toContain('chart-renamed')
    const oldInFolder = inFolder.replace('charts/vcluster/', 'charts/vcluster-pro/')
    expect(await compare('shop.yaml', oldInFolder, inFolder)).toContain('spec.chart.spec.chart chart-renamed')
  })

  test('a setting that preserveValues keeps is not reported as removed', async () => {
    const old = {
      'shop.yaml': writeHelmRelease(`${preserves}\n  values: {controlPlane: {ingress: {enabled: true}}}`),
    }
    const { code, out } = await runPlan(
      old,
      { 'shop.yaml': writeHelmRelease(preserves) },
      { file: isSingleFile ? 'shop.yaml' : '' },
    )
    expect(code).toBe(1)
    expect(out).toMatch(/Removed settings stay in effect[^]*This concerns controlPlane/)
    expect(out).not.toMatch(/true -> false|Nothing restarts/)
  })

  const release = writeTerraform()
  const moved = 'moved {\n  from = helm_release.shop\n  to = helm_release.store\n}\n'
  test.each([
    [
      release + writeProvider('var.choice') + writeVariable('"a"'),
      release + writeProvider('var.choice') + writeVariable('"b"'),
      [1, 'kubernetes.config_context host-changed'],
    ],
    [
      release + writeProvider('"a"'),
      writeTerraform('provider = helm.a') +
        writeProvider('"a"', 'alias = "a"').replace('kubernetes {', 'kubernetes = {'),
      [0],
    ],
    [
      writeTerraform('force_update = var.choice') + writeVariable('false'),
      writeTerraform('force_update = var.choice') + writeVariable('true'),
      [1, 'force_update unknown'],
    ],
    [release, writeTerraform('', 'store'), [1, 'address unknown']],
    [release, writeTerraform('', 'store') + moved, [0]],
    [
      release,
      release + writeTerraform('force_update = true', 'other').replaceAll(/"(?:shop|vcluster)"/g, '"redis"'),
      [0],
    ],
  ])('Terraform: case %#', async (old, next, expected) => {
    expect(await compare('main.tf', old, next)).toEqual(expected)
  })

  const withState = (shop: boolean, redis: boolean): string =>
    writeHelmfile(
      'condition: shop.enabled',
      `values: [{shop: {enabled: ${shop}}, redis: {enabled: ${redis}}}]`,
    )
  test.each([
    [writeHelmfile(), writeHelmfile('installed: false'), [1, 'installed release-uninstalled']],
    [
      writeHelmfile(),
      writeHelmfile('inherit: [{template: t}]', 'templates: {t: {kubeContext: b}}'),
      [1, 'kubeContext host-changed'],
    ],
    [writeHelmfile('kubeContext: a'), writeHelmfile('', 'helmDefaults: {kubeContext: a}'), [0]],
    [writeHelmfile('kubeContext: a'), writeHelmfile('kubeContext: a', 'helmDefaults: {kubeContext: b}'), [0]],
    [withState(true, true), withState(false, true), [1, 'condition unknown']],
    [withState(true, true), withState(true, false), [0]],
  ])('Helmfile: case %#', async (old, next, expected) => {
    expect(await compare('helmfile.yaml', old, next)).toEqual(expected)
  })

  test.each(['text', 'markdown', 'json'])(
    '%s lists unchanged fields without their secrets, and passes',
    async (output) => {
      const fields = 'syncPolicy: {syncOptions: [Replace=true, Pin=4711-x]}\n\n\n\n  unlock: 4711-y'
      const [old, next] = [
        { 'a.yaml': writeApplication(fields, '0.35.3') },
        { 'a.yaml': writeApplication(fields) },
      ]
      const { code, out } = await runPlan(old, next, { file: isSingleFile ? 'a.yaml' : '', output })
      expect(code).toBe(0)
      expect(out).toMatch(/Not ?checked[^]*Replace=true[^]*new\/a\.yaml[^]*spec\.unlock/i)
      expect(out.replace(/<pre[^]*<\/pre>/, '')).not.toContain('4711')
    },
  )
})

describe('the Kustomization of a release', () => {
  const withApps = (name: string, fields?: string): Files => ({
    ...fluxRepository,
    'cluster/apps.yaml': writeKustomization(name, './apps', fields),
  })
  const withTenants = (fields: string, folder: string): Files => {
    const { 'apps/shop.yaml': release = '', ...others } = withApps('apps', fields)
    const tenants = {
      'cluster/tenants.yaml': writeKustomization('tenants', './tenants'),
      'tenants/a.yaml': '',
    }
    return { ...others, ...tenants, [`${folder}/shop.yaml`]: release }
  }

  test.each([
    ['is renamed', withApps('apps'), withApps('teams'), [1, 'owner owner-changed']],
    [
      'shares it with a new one',
      withApps('apps'),
      { ...withApps('apps'), 'cluster/teams.yaml': writeKustomization('teams', './apps') },
      [0],
    ],
    ['is renamed without pruning', withApps('apps', 'prune: false'), withApps('teams'), [0, 'owner named']],
    [
      'loses it',
      withTenants('prune: true', 'apps'),
      withTenants('prune: true', 'tenants'),
      [1, 'owner owner-changed'],
    ],
    [
      'stops pruning too late',
      withTenants('prune: true', 'apps'),
      withTenants('prune: false', 'tenants'),
      [1, 'owner owner-changed'],
    ],
    [
      'loses it without pruning',
      withTenants('prune: false', 'apps'),
      withTenants('prune: false', 'tenants'),
      [0, 'owner named'],
    ],
  ])('%s', async (_, old, next, expected) => {
    expect(await summarisePlan(old, next)).toEqual(expected)
  })

  test('damages a script when it gets postBuild, but not when a neighbour gets a variable', async () => {
    const script = {
      'apps/shop.yaml': writeHelmRelease(
        'values: {controlPlane: {statefulSet: {args: ["a=1\\necho ${a}"]}}}',
      ),
    }
    const substituting = (name: string): Files =>
      withApps('apps', `prune: true, postBuild: {substitute: {${name}: b}}`)
    expect(
      await summarisePlan({ ...withApps('apps'), ...script }, { ...substituting('c'), ...script }),
    ).toEqual([1, 'spec.postBuild variables-replaced'])
    expect(await summarisePlan(substituting('c'), substituting('d'))).toEqual([0])
  })
})

test('the provider that a module call passes selects the host cluster', async () => {
  const writeFiles = (alias: string): Files => ({
    'tenant/main.tf': writeTerraform(),
    'providers.tf': writeProvider('"a"', 'alias = "a"') + writeProvider('"b"', 'alias = "b"'),
    'main.tf': `module "shop" {\n  source = "./tenant"\n  providers = { helm = helm.${alias} }\n}\n`,
  })
  expect(await summarisePlan(writeFiles('a'), writeFiles('b'))).toEqual([
    1,
    'kubernetes.config_context host-changed',
  ])
})

test('a script that takes over from Flux has an unknown effect', async () => {
  const script = 'helm install shop loft/vcluster --namespace shop --version 0.36.1\n'
  expect(await summarisePlan({ 'shop.yaml': writeHelmRelease() }, { 'install.sh': script })).toEqual([
    1,
    'kind unknown',
  ])
})

test('the table of upgrades asks for a decision if a failure would uninstall', async () => {
  const { code, out } = await tryRun(['plan', 'repo'], {
    'repo/a.yaml': writeHelmRelease(`${uninstalls}\n  suspend: true`, '0.35.3'),
  })
  expect(code).toBe(1)
  expect(out).toMatch(/Flux uninstalls the release[^]*Not checked: spec\.suspend: true/)
})

describe('our own downloads have nothing under "Not checked"', () => {
  const values = {
    'controlPlane.service.spec.type': 'LoadBalancer',
    'controlPlane.tlsRoute.enabled': true,
    'controlPlane.statefulSet.annotations.note': '${literal}',
  }

  async function listUnchecked(texts: Files): Promise<readonly unknown[]> {
    const files = Object.entries(texts).map(([name, text]) => ({ name, text }))
    const definitions = (await listClustersInFiles(files)).flatMap(
      (cluster) => findInstallerInRepository(cluster, files) ?? [],
    )
    expect(definitions).not.toEqual([])
    return definitions.flatMap((definition) => {
      const side = { definition, version: null, values: {} }
      return compareInstallers(side, side).uncheckedFields
    })
  }

  describe.each(['flux', 'argo-cd', 'terraform'] as const)('%s', (tool) => {
    test.each([false, true])('one virtual cluster, with secrets apart: %s', async (split) => {
      const overrides = nestedValues({ ...values, ...dataSource('a') })
      expect(
        await listUnchecked(madeFiles(getDownloadFormat(tool), await targetInput({ overrides, split }))),
      ).toEqual([])
    })

    test.each([{}, dataSource('a')])('several, with the secrets %j', async (secrets) => {
      expect(await listUnchecked(written(tool, twoTeams, values, secrets).texts)).toEqual([])
    })
  })

  test('one for each pull request', async () => {
    expect(await listUnchecked(written('argo-cd', previews, values).texts)).toEqual([])
  })
})
