import * as fc from 'fast-check'
import { load, loadAll } from 'js-yaml'
import { describe, expect, test } from 'vitest'
import { helmYamlOptions } from '../../../text/go/yaml-schema.ts'
import type { JsonObject } from '../../../text/json.ts'
import { dumpManifests } from '../../../text/values/write-yaml.ts'
import { hostileText } from './hostile-text.arbitrary.ts'
import { madeFiles } from './made-files.fixture.ts'
import { kustomizeFormat, filePerObjectFormat, singleManifestFileFormat } from './manifests.ts'
import { targetInput } from './target-input.fixture.ts'
import type { DownloadFormat, DownloadInput } from './target.ts'

const all: readonly DownloadFormat[] = [singleManifestFileFormat, filePerObjectFormat, kustomizeFormat]

const notes = (target: Pick<DownloadFormat, 'buildFiles'>, input: DownloadInput): string => {
  const result = target.buildFiles(input)
  return result.ok ? result.notes.join('\n') : result.message
}

/** A user's own host object, which the chart passes through. */
const extra = (object: JsonObject): JsonObject => ({
  experimental: { deploy: { host: { manifests: JSON.stringify(object) } } },
})

const configMap = (metadata: JsonObject): JsonObject =>
  extra({ apiVersion: 'v1', kind: 'ConfigMap', metadata })

const budget: JsonObject = {
  controlPlane: {
    statefulSet: { highAvailability: { replicas: 2 } },
    advanced: { podDisruptionBudget: { enabled: true } },
  },
}

test('a single file is equal to the output of helm template', async () => {
  const input = await targetInput()
  expect(madeFiles(singleManifestFileFormat, input)['my-vcluster.yaml']).toBe(
    dumpManifests(input.view.manifests),
  )
})

test('separate files have the same objects in the same order', async () => {
  const input = await targetInput()
  const files = Object.entries(madeFiles(filePerObjectFormat, input))
  expect(files.map(([, text]) => load(text, helmYamlOptions))).toEqual(
    loadAll(madeFiles(singleManifestFileFormat, input)['my-vcluster.yaml'] ?? '', helmYamlOptions),
  )
  expect(files.map(([name]) => name)).toEqual(files.map(([name]) => name).toSorted())
  expect(files[0]?.[0]).toBe('manifests/01-serviceaccount-vc-my-vcluster.yaml')
})

test.each(all)('$title: creates nothing if the chart rejects the values', async (target) => {
  const input = await targetInput({ overrides: { nonsense: true } })
  const result = target.buildFiles(input)
  expect(result).toMatchObject({ ok: false })
  expect(notes(target, input)).toContain('nonsense')
})

test.each(all)('$title: creates nothing before rendering', async (target) => {
  const input = await targetInput()
  expect(target.buildFiles({ ...input, view: { ...input.view, manifests: [] } })).toMatchObject({ ok: false })
})

test.each(all)('$title: mentions hooks', async (target) => {
  const hook = configMap({ name: 'a', annotations: { 'helm.sh/hook': 'post-install' } })
  expect(notes(target, await targetInput({ overrides: hook }))).toContain('Helm hooks')
  expect(notes(target, await targetInput())).not.toContain('Helm hooks')
})

const kustomization = async (overrides: JsonObject): Promise<JsonObject> =>
  load(madeFiles(kustomizeFormat, await targetInput({ overrides }))['kustomization.yaml'] ?? '') as JsonObject

describe('namespaces', () => {
  test('the kustomization sets the namespace of objects without one', async () =>
    expect((await kustomization(configMap({ name: 'a' })))['namespace']).toBe('vcluster-my-vcluster'))

  test.each([
    ['another namespace', { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', namespace: 'b' } }],
    ['a namespace', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'a' } }],
  ])('but not if that would move an object: %s', async (_, object) =>
    expect(await kustomization(extra(object))).not.toHaveProperty('namespace'),
  )

  test('kubectl gets --namespace only if no object conflicts with it', async () => {
    const alone = await targetInput({ overrides: budget })
    expect(notes(singleManifestFileFormat, alone)).toContain(
      'kubectl apply --filename=my-vcluster.yaml --namespace=vcluster-my-vcluster',
    )
    const overrides = { ...budget, ...configMap({ name: 'a', namespace: 'b' }) }
    const mixed = notes(singleManifestFileFormat, await targetInput({ overrides }))
    expect(mixed).toMatch(/kubectl apply --filename=my-vcluster\.yaml$/m)
    expect(mixed).toContain('PodDisruptionBudget')
  })

  test('a numeric namespace is recognised, although the chart prints a number', async () => {
    const input = await targetInput({ release: { namespace: '123' } })
    expect(notes(singleManifestFileFormat, input)).toContain(
      'kubectl apply --filename=my-vcluster.yaml --namespace=123',
    )
  })
})

const object = (kind: string, name: string): { kind: string; metadata: { name: string } } => ({
  kind,
  metadata: { name },
})

describe('file names of objects', async () => {
  const input = await targetInput()
  const objectFileNames = (objects: readonly JsonObject[]): readonly string[] => {
    const rendered = objects.map((candidate) => ({ source: 'templates/a.yaml', object: candidate }))
    return Object.keys(
      madeFiles(filePerObjectFormat, { ...input, view: { ...input.view, manifests: rendered } }),
    )
  }

  test('names contain number, kind and name', () =>
    expect(objectFileNames([object('Service', 'a'), object('StatefulSet', 'my.app'), {}])).toEqual([
      'manifests/01-service-a.yaml',
      'manifests/02-statefulset-my-app.yaml',
      'manifests/03-object-unnamed.yaml',
    ]))

  test('a hundred objects still sort by number', () => {
    const names = objectFileNames(Array.from({ length: 120 }, () => object('Role', 'a')))
    expect(names.toSorted()).toEqual(names)
  })

  test('names are unique and safe for any object name', async () =>
    await fc.assert(
      fc.property(fc.array(fc.tuple(hostileText, hostileText), { minLength: 1 }), (pairs) => {
        const names = objectFileNames(pairs.map(([kind, name]) => object(kind, name)))
        expect(new Set(names).size).toBe(pairs.length)
        for (const name of names) expect(name).toMatch(/^manifests\/[a-z0-9][a-z0-9-]{0,180}\.yaml$/)
      }),
    ))
})
