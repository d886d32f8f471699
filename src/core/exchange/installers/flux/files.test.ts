import { expect, test } from 'vitest'
import { parse, parseAllDocuments } from 'yaml'
import { applyPatch } from '../../../apply.ts'
import type { InstallerDetails } from '../../../config.ts'
import { madeFiles } from '../shared/made-files.fixture.ts'
import { offlineValues, targetInput } from '../shared/target-input.fixture.ts'
import type { DownloadInput } from '../shared/target.ts'
import { buildFluxFiles } from './files.ts'

const usual = await targetInput({ release: { name: 'shop', namespace: 'team' } })
const inRegistry = (ociChart: string): DownloadInput => ({ ...usual, options: { ociChart } })

type ParsedObject = { kind: string; metadata: { annotations?: Record<string, string> } }

/** The objects of all files, by kind. */
const objectsOf = (input: DownloadInput) =>
  Object.fromEntries(
    Object.values(madeFiles({ buildFiles: buildFluxFiles }, input))
      .flatMap((text) => parseAllDocuments(text).map((document) => document.toJS()))
      .map((object) => [object.kind, object]),
  )

function notesOf(input: DownloadInput): readonly string[] {
  const result = buildFluxFiles(input)
  return result.ok ? result.notes : []
}

const noteWith = (...words: readonly string[]) => words.map((word) => expect.stringContaining(word))

test('a new release gets its source and its HelmRelease in its own namespace', () => {
  const { HelmRepository, HelmRelease } = objectsOf(usual)
  expect(HelmRepository).toEqual({
    apiVersion: 'source.toolkit.fluxcd.io/v1',
    kind: 'HelmRepository',
    metadata: { name: 'vcluster', namespace: 'team' },
    spec: { interval: '1h', url: 'https://charts.loft.sh' },
  })
  const sourceRef = { kind: 'HelmRepository', name: 'vcluster' }
  expect(HelmRelease).toEqual({
    apiVersion: 'helm.toolkit.fluxcd.io/v2',
    kind: 'HelmRelease',
    metadata: { name: 'shop', namespace: 'team' },
    spec: {
      interval: '10m',
      timeout: '10m',
      releaseName: 'shop',
      chart: { spec: { chart: 'vcluster', version: usual.catalog.chartVersion, sourceRef } },
    },
  })
  expect(buildFluxFiles(usual)).toMatchObject({
    files: [{ name: 'shop.yaml', language: 'yaml' }],
    notes: noteWith('creates the namespace'),
  })
})

function running(installer?: InstallerDetails): DownloadInput {
  const previous = { chart: usual.config.chart, values: {}, installer }
  return {
    ...usual,
    config: applyPatch(usual.config, { release: { isUpgrade: true }, cluster: { previous } }),
  }
}

test('an existing HelmRelease keeps its name and its namespaces', () => {
  const owner = { name: 'tenant', namespace: 'flux-system' }
  const input = running({ tool: 'flux', ...owner, storageNamespace: 'records' })
  expect(objectsOf(input)).toMatchObject({
    Namespace: { metadata: { name: 'team' } },
    HelmRepository: { metadata: { namespace: 'flux-system' } },
    HelmRelease: {
      metadata: owner,
      spec: { releaseName: 'shop', targetNamespace: 'team', storageNamespace: 'records' },
    },
  })
})

test('Flux adopts a release of Helm with the objects of a new one', () => {
  expect(objectsOf(running())).toEqual(objectsOf(usual))
  expect(notesOf(running())).toEqual(noteWith('adopts the release', 'Keep the Namespace'))
})

test.each([
  ['oci://registry.example/ours', 'oci://registry.example'],
  ['oci://registry.example:5000/team/charts/ours/', 'oci://registry.example:5000/team/charts'],
])('the chart %s is in the repository %s', (address, url) => {
  const { HelmRepository, HelmRelease } = objectsOf(inRegistry(address))
  expect(HelmRepository.spec).toEqual({ type: 'oci', url })
  expect(HelmRelease.spec.chart.spec.chart).toBe('ours')
})

test.each(['oci://registry.example', 'https://registry.example/ours', 'helm pull oci://a/b', 'oci://a/b//c'])(
  'rejects the chart address %s',
  (address) =>
    expect(buildFluxFiles(inRegistry(address))).toEqual({
      ok: false,
      message: expect.stringContaining('oci://'),
    }),
)

test("without internet access, the chart comes from the user's registry", async () => {
  const { HelmRepository, HelmRelease } = objectsOf(await targetInput({ overrides: offlineValues }))
  expect(HelmRepository.spec).toEqual({ type: 'oci', url: 'oci://registry.example/charts' })
  expect(HelmRelease.spec.chart.spec.chart).toBe('vcluster')
  expect(HelmRelease.spec.values).toEqual(offlineValues)
})

const withSecret = (plain: object, token: string) =>
  targetInput({ overrides: { ...plain, plugin: { ours: { config: { token } } } }, split: true })

test('a null is kept in a ConfigMap, and Flux merges the Secret over it', async () => {
  const input = await withSecret({ logging: null }, 'Zq7hunter2x')
  const { HelmRelease, ConfigMap, Secret } = objectsOf(input)
  const [plain, secret] = HelmRelease.spec.valuesFrom
  for (const [{ kind, name, valuesKey }, object] of [
    [plain, ConfigMap],
    [secret, Secret],
  ]) {
    const metadata = { name, namespace: HelmRelease.metadata.namespace }
    expect(object).toMatchObject({ apiVersion: 'v1', kind, metadata })
    expect([name, valuesKey]).toEqual([expect.stringMatching(/^my-vcluster-\w/), 'values.yaml'])
  }
  expect(parse(ConfigMap.data['values.yaml'])).toEqual({ logging: null })
  expect(parse(Secret.stringData['values.yaml'])).toEqual({
    plugin: { ours: { config: { token: 'Zq7hunter2x' } } },
  })
  expect(HelmRelease.spec).not.toHaveProperty('values')
  expect(notesOf(input)).toEqual(noteWith('ConfigMap', 'creates the namespace'))
})

test.each([
  ['${HOME}', 'Zq7hunter2x', ['HelmRelease']],
  ['plain', 'Zq7$$hunter2x', ['Secret']],
  ['$HOME', 'Zq7$(hunter2x)', []],
])('with %s and the secret %s, Flux must not replace variables in %j', async (label, token, kinds) => {
  const input = await withSecret({ controlPlane: { statefulSet: { annotations: { label } } } }, token)
  const exempt = Object.values<ParsedObject>(objectsOf(input)).filter(
    ({ metadata }) => metadata.annotations?.['kustomize.toolkit.fluxcd.io/substitute'] === 'disabled',
  )
  expect(exempt.map(({ kind }) => kind)).toEqual(kinds)
  expect(notesOf(input)).toEqual(noteWith(...kinds.map(() => 'postBuild'), 'creates the namespace'))
})
