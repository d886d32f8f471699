import * as fc from 'fast-check'
import { load, loadAll } from 'js-yaml'
import { readFileSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { describe, expect, test } from 'vitest'
import { loadCatalog } from '../../../chart/catalog/load-catalog.ts'
import { defaultConfig } from '../../../config.ts'
import { helmYamlOptions } from '../../../text/go/yaml-schema.ts'
import type { Json, JsonObject } from '../../../text/json.ts'
import { deriveValuesOnly } from '../../../derive-values.ts'
import { anyTree } from '../../../text/values/tree.arbitrary.ts'
import { getAtPath, read, unsetAtPath } from '../../../text/values/tree.ts'
import { dumpValuesYaml } from '../../../text/values/write-yaml.ts'
import { readValues } from '../../../text/values/yaml.ts'
import { argoCdInstaller } from '../argo-cd/index.ts'
import { clusterApiInstaller } from '../cluster-api/index.ts'
import { fluxInstaller } from '../flux/index.ts'
import { getDownloadFormat } from '../targets.ts'
import { madeFiles } from './made-files.fixture.ts'
import { targetInput } from './target-input.fixture.ts'
import type { DownloadInput } from './target.ts'
import { endsOf, runsOf } from '../../../../testing/test-depth.setup.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'

const asHelm = (text: string | undefined): JsonObject => {
  const result = readValues(text ?? '')
  if (!result.ok) throw new Error(result.message)
  return result.values
}

/** Reads documents like Kubernetes. */
const documents = (text: string | undefined): JsonObject[] =>
  loadAll(text ?? '', helmYamlOptions) as JsonObject[]

const ofKind = (text: string | undefined, kind: string): JsonObject | undefined =>
  documents(text).find((object) => object['kind'] === kind)

/** The values passed to Helm by Argo CD, Flux or Cluster API. */
function delivered(input: DownloadInput): Record<string, Json> {
  const application = load(
    madeFiles(argoCdInstaller, input)['my-vcluster.yaml'] ?? '',
    helmYamlOptions,
  ) as JsonObject
  const source = getAtPath(application, ['spec', 'source', 'helm'])
  const text = (value: Json | undefined): JsonObject | null =>
    typeof value === 'string' ? asHelm(value) : null
  const release = madeFiles(fluxInstaller, input)['my-vcluster.yaml']
  const configMap = ofKind(release, 'ConfigMap')
  const vcluster = ofKind(madeFiles(clusterApiInstaller, input)['my-vcluster.yaml'], 'VCluster')
  return {
    file: asHelm(madeFiles(getDownloadFormat('values'), input)['values.yaml']),
    argocd: getAtPath(source ?? {}, ['valuesObject']) ?? text(getAtPath(source ?? {}, ['values'])) ?? {},
    flux: configMap
      ? text(getAtPath(configMap, ['data', 'values.yaml']))
      : (getAtPath(ofKind(release, 'HelmRelease') ?? {}, ['spec', 'values']) ?? {}),
    clusterApiTool: text(getAtPath(vcluster ?? {}, ['spec', 'helmRelease', 'values'])) ?? {},
  }
}

const classPath = valuePaths.controlPlanePriorityClass

const same = (values: JsonObject): Record<string, Json> => ({
  file: values,
  argocd: values,
  // A patch sets the class.
  flux: read.string(values, classPath) ? unsetAtPath(values, classPath) : values,
  // The provider keeps the old values if there are none.
  clusterApiTool: Object.keys(values).length > 0 ? values : { sync: {} },
})

const folder = join(import.meta.dirname, '../../../chart/corpus/cases')

describe.each(endsOf(readdirSync(folder)))('recorded cases of %s', async (file) => {
  const chart = file.replace('.jsonl.gz', '')
  const catalog = await loadCatalog(chart)
  const lines = gunzipSync(readFileSync(join(folder, file)))
    .toString('utf8')
    .split('\n')
    .filter(Boolean)
  const all = lines.map((line) => readValues((JSON.parse(line) as { values: string }).values))

  test('all targets pass the same values', () => {
    if (!catalog) throw new Error(chart)
    for (const result of all) {
      if (!result.ok) continue
      const config = { ...defaultConfig, chart, overrides: result.values }
      const view = deriveValuesOnly(config, catalog)
      const shown = { ...view, valuesYaml: dumpValuesYaml(catalog, view.minimalOverrides) }
      const input = { config, catalog, view: shown, secrets: null, options: { ociChart: null } }
      expect(delivered(input)).toEqual(same(view.minimalOverrides))
    }
  })
})

test('any tree is passed unchanged, including nulls', async () => {
  const input = await targetInput()
  await fc.assert(
    fc.property(anyTree, (tree) => {
      const view = { ...input.view, minimalOverrides: tree, valuesYaml: dumpValuesYaml(input.catalog, tree) }
      expect(delivered({ ...input, view })).toEqual(same(tree))
    }),
    { numRuns: runsOf(60) },
  )
})

test('a null is never where Argo CD or Flux would drop it', async () => {
  const input = await targetInput({
    overrides: { logging: null, sync: { toHost: { pods: { enabled: null } } } },
  })
  expect(madeFiles(argoCdInstaller, input)['my-vcluster.yaml']).not.toContain('valuesObject')
  const release = ofKind(madeFiles(fluxInstaller, input)['my-vcluster.yaml'], 'HelmRelease')
  expect(getAtPath(release ?? {}, ['spec', 'values'])).toBeUndefined()
  const plain = await targetInput({ overrides: { logging: { encoding: 'json' } } })
  expect(madeFiles(argoCdInstaller, plain)['my-vcluster.yaml']).toContain('valuesObject')
})

describe('the text of the values file', () => {
  test("is the user's own where there is one", async () => {
    const valuesText = '# mine\nlogging:\n  encoding: json # loud\n'
    const input = await targetInput({ overrides: { logging: { encoding: 'json' } } })
    const view = { ...input.view, valuesYaml: valuesText }
    expect(madeFiles(getDownloadFormat('values'), { ...input, view })['values.yaml']).toBe(valuesText)
  })

  test('without values is a comment that Helm reads as empty', async () => {
    const text = madeFiles(getDownloadFormat('values'), await targetInput())['values.yaml']
    expect(text).toMatch(/^# /)
    expect(asHelm(text)).toEqual({})
  })
})
