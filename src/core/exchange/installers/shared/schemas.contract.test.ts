import { type Schema, Validator } from '@cfworker/json-schema'
import { loadAll } from 'js-yaml'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { chartMinorsNewestFirst } from '../../../chart/catalog/catalog.ts'
import { helmYamlOptions } from '../../../text/go/yaml-schema.ts'
import type { JsonObject } from '../../../text/json.ts'
import { argoCdInstaller } from '../argo-cd/index.ts'
import { clusterApiInstaller } from '../cluster-api/index.ts'
import { fluxInstaller } from '../flux/index.ts'
import { terraformInstaller } from '../terraform/index.ts'
import { madeFiles } from './made-files.fixture.ts'
import { kustomizeFormat } from './manifests.ts'
import { targetInput } from './target-input.fixture.ts'
import { endsOf } from '../../../../testing/test-depth.setup.ts'

const read = (file: string): unknown =>
  JSON.parse(readFileSync(join(import.meta.dirname, 'schemas', file), 'utf8'))
const validator = (file: string): Validator => new Validator(read(file) as Schema, { shortCircuit: false })

/** By kind, the strict schema with the fields that the tool documents. */
const validators: Readonly<Record<string, Validator>> = {
  Application: validator('argocd-application.json'),
  HelmRelease: validator('flux-helm-release.json'),
  HelmRepository: validator('flux-helm-repository.json'),
  Cluster: validator('cluster-api-cluster.json'),
  VCluster: validator('cluster-api-vcluster.json'),
  Kustomization: validator('kustomization.json'),
}

/** Reads documents like Kubernetes, and returns the kind and the schema violations of each object. */
function judge(text: string): [string, string[]][] {
  const objects = loadAll(text, helmYamlOptions) as JsonObject[]
  return objects.map((object) => {
    const kind = object['kind'] as string
    const errors = validators[kind]?.validate(object).errors ?? []
    return [kind, errors.map(({ instanceLocation, error }) => `${instanceLocation} ${error}`)]
  })
}

const overrides: JsonObject = {
  sync: { toHost: { ingresses: { enabled: true } } },
  controlPlane: {
    statefulSet: { highAvailability: { replicas: 3 } },
    backingStore: { etcd: { embedded: { enabled: true } } },
  },
}
const withNull: JsonObject = { ...overrides, logging: null }
const withSecret: JsonObject = {
  ...overrides,
  controlPlane: {
    backingStore: {
      database: { external: { enabled: true, dataSource: 'postgres://user:s3cret@db:5432/vc' } },
    },
  },
}

describe.each(endsOf(chartMinorsNewestFirst))('chart %s', (chart) => {
  test.each([{}, overrides, withNull])('Argo CD', async (values) => {
    const files = madeFiles(argoCdInstaller, await targetInput({ chart, overrides: values }))
    expect(judge(files['my-vcluster.yaml'] ?? '')).toEqual([['Application', []]])
  })
  test.each([{}, overrides, withNull])('Cluster API', async (values) => {
    const files = madeFiles(clusterApiInstaller, await targetInput({ chart, overrides: values }))
    expect(judge(files['my-vcluster.yaml'] ?? '')).toEqual([
      ['Namespace', []],
      ['Cluster', []],
      ['VCluster', []],
    ])
  })
})

describe('Flux', () => {
  test.each([
    [overrides, false, ['Namespace', 'HelmRepository', 'HelmRelease']],
    [overrides, true, ['Namespace', 'HelmRepository', 'HelmRelease']],
    [withNull, true, ['Namespace', 'HelmRepository', 'ConfigMap', 'HelmRelease']],
  ])('%j, upgrade %s', async (values, isUpgrade, kinds) => {
    const files = madeFiles(fluxInstaller, await targetInput({ overrides: values, release: { isUpgrade } }))
    expect(judge(files['my-vcluster.yaml'] ?? '')).toEqual(kinds.map((kind) => [kind, []]))
  })

  test('a chart in an OCI registry', async () => {
    const input = await targetInput({ overrides, ociChart: 'oci://registry.example/charts/vcluster' })
    const text = madeFiles(fluxInstaller, input)['my-vcluster.yaml'] ?? ''
    expect(judge(text)).toEqual([
      ['Namespace', []],
      ['HelmRepository', []],
      ['HelmRelease', []],
    ])
    expect(text).toContain('url: oci://registry.example/charts\n')
  })

  test('variables of a Kustomization do not replace parts of a value', async () => {
    const values = { controlPlane: { statefulSet: { env: [{ name: 'A', value: 'a${b}$$c' }] } } }
    const text = madeFiles(fluxInstaller, await targetInput({ overrides: values }))['my-vcluster.yaml'] ?? ''
    expect(text.match(/kustomize\.toolkit\.fluxcd\.io\/substitute: disabled/g)).toHaveLength(1)
  })

  test('separate secrets', async () => {
    const files = madeFiles(fluxInstaller, await targetInput({ overrides: withSecret, split: true }))
    expect(judge(files['my-vcluster.yaml'] ?? '').flatMap(([, errors]) => errors)).toEqual([])
    expect(files['my-vcluster.yaml']).not.toContain('s3cret')
    expect(judge(files['do-not-commit/secrets.yaml'] ?? '')).toEqual([
      ['Namespace', []],
      ['Secret', []],
    ])
  })
})

test('Kustomize', async () => {
  const files = madeFiles(kustomizeFormat, await targetInput({ overrides }))
  expect(judge(files['kustomization.yaml'] ?? '')).toEqual([['Kustomization', []]])
})

function guessHclType(firstCharacter: string): string {
  if (firstCharacter === '"') return 'string'
  if (firstCharacter === '[') return 'list'
  return /\d/.test(firstCharacter) ? 'number' : 'bool'
}

test('Terraform uses only arguments that providers 2 and 3 document identically, with valid types', async () => {
  const facts = read('terraform-helm-release.json') as {
    required: string[]
    arguments: Record<string, string>
  }
  const text =
    madeFiles(terraformInstaller, await targetInput({ overrides: withSecret, split: true }))['main.tf'] ?? ''
  const body = /resource "helm_release" "vcluster" \{\n([\s\S]*)\n\}\n$/.exec(text)?.[1] ?? ''
  const given = [...body.matchAll(/^ {2}(\w+) += (\S)/gm)].map(([, name = '', first = '']) => [
    name,
    guessHclType(first),
  ])
  expect(given.length).toBeGreaterThan(5)
  expect(given).toEqual(given.map(([name = '']) => [name, facts.arguments[name]]))
  expect(given.map(([name]) => name)).toEqual(expect.arrayContaining(facts.required))
})

test('the schemas reject what the tools reject', async () => {
  const text = madeFiles(argoCdInstaller, await targetInput())['my-vcluster.yaml'] ?? ''
  expect(judge(text.replace('targetRevision', 'revision'))[0]?.[1]).not.toEqual([])
  const named = madeFiles(argoCdInstaller, await targetInput({ release: { name: 'My Name' } }))
  expect(judge(named['My-Name.yaml'] ?? '')[0]?.[1]).not.toEqual([])
})
