import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { expect, test } from 'vitest'
import { importText } from '../../import/index.ts'
import { app, chartFields, holder, object, release } from './find-clusters.fixture.ts'
import { evaluateRepository, toPlainJson } from './index.ts'

const folder = join(import.meta.dirname, '../../import/cases')
const label = 'controlPlane.statefulSet.labels.a'
const labels = (value: string): string => `{controlPlane: {statefulSet: {labels: {a: ${value}}}}}`
const parameters = (list: string): string => app('team', `${chartFields}, helm: {parameters: [${list}]}`)
const [file, target] = [
  '{kind: ConfigMap, name: shared}',
  `{kind: ConfigMap, name: shared, valuesKey: one, targetPath: ${label}}`,
]
const shared = holder('ConfigMap', 'shared', `{values.yaml: '${labels('file')}', one: '"7"'}`)
const oci = (ref: string): string =>
  release('team', '', 'chartRef: {kind: OCIRepository, name: loft}') +
  object(
    'source.toolkit.fluxcd.io/v1',
    'OCIRepository',
    'loft, namespace: vc',
    `spec: {url: 'oci://ghcr.io/loft-sh/charts/vcluster', ref: {${ref}}}`,
  )

const samples: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    readdirSync(folder)
      .filter((name) => /flux|argo/.test(name))
      .map((name) => [name, readFileSync(join(folder, name), 'utf8')]),
  ),
  'a long name': release(
    'payments-integration-environment',
    'targetNamespace: vcluster-payments-integration',
  ),
  'a long releaseName': release('team', `releaseName: ${'a'.repeat(60)}`),
  'a file after a target': release('team', `valuesFrom: [${target}, ${file}]`) + shared,
  'a target after a file': release('team', `valuesFrom: [${file}, ${target}]`) + shared,
  'own values and a file': release('team', `valuesFrom: [${file}], values: ${labels('own')}`) + shared,
  'own values and a target':
    release('team', `valuesFrom: [${target}, ${file}], values: ${labels('own')}`) + shared,
  'a missing target': release('team', `valuesFrom: [${target}]`),
  'a missing optional target': release('team', `valuesFrom: [${target.replace('}', ', optional: true}')}]`),
  'a tag': oci('tag: 0.34.2'),
  'a digest and a tag': oci("tag: 0.34.2, digest: 'sha256:0123'"),
  'build variables': parameters(
    `{name: ${label}, value: '$ARGOCD_APP_NAME-\${ARGOCD_APP_NAMESPACE}-$ARGOCD_APP_REVISION'}`,
  ),
  'dollar signs': parameters(`{name: ${label}, value: 'a$$b$c'}`),
  'another variable': parameters(`{name: ${label}, value: 'a-\${TEAM}'}`),
  'strings win': parameters(`{name: ${label}, value: '1', forceString: true}, {name: ${label}, value: '2'}`),
  'both kinds of values': app(
    'team',
    `${chartFields}, helm: {values: 'telemetry: {enabled: false}', valuesObject: ${labels('own')}}`,
  ),
}

const allFields = ['name', 'namespace', 'version', 'values']

/** The intended differences: the fields that differ, and why. */
const differences: Readonly<Record<string, readonly [fields: readonly string[], why: string]>> = {
  'argo-application-set.yaml': [allFields, 'only a folder runs the generators'],
  'argo-templated.yaml': [allFields, 'only a file alone is read with its templates unfilled'],
  'argo-parameters.yaml': [
    allFields,
    'a parameter that Helm rejects stops the evaluation; alone, it is left out',
  ],
  'argo-sources.yaml': [
    allFields,
    'a missing file of a parameter stops the evaluation; alone, it is a placeholder',
  ],
  'flux-values-only-from.yaml': [allFields, 'alone, a release with an unknown chart is taken for vCluster'],
  'flux-legacy.yaml': [['values'], 'the values of a folder are converted after the evaluation'],
  'a missing optional target': [['values'], 'alone, the ConfigMap may be in another file'],
  'another variable': [['values'], 'alone, another tool may fill it in before Argo CD makes it empty'],
}

async function readAlone(text: string, name?: string): Promise<readonly Record<string, unknown>[]> {
  const read = await importText(text, { release: name })
  if (read.ok) return [{ ...read.release, version: read.exactChartVersion ?? undefined, values: read.values }]
  return read.reason === 'several'
    ? (await Promise.all(read.options.map((option) => readAlone(text, option)))).flat()
    : []
}

function readAsFolder(text: string): readonly Record<string, unknown>[] {
  const { clusters, unreferencedClusters } = evaluateRepository(new Map([['sample.yaml', text]]))
  return [...clusters, ...unreferencedClusters].map(({ name, namespace, version, values }) => ({
    name: name.value,
    namespace: namespace?.value,
    version: version?.value.replace(/^v/, ''),
    values: toPlainJson(values),
  }))
}

test.each(Object.entries(samples))('%s is the same alone and as a folder', async (name, text) => {
  const [alone, inFolder] = [await readAlone(text), readAsFolder(text)]
  const different = allFields.filter(
    (field) =>
      !isDeepStrictEqual(
        alone.map((item) => item[field]),
        inFolder.map((item) => item[field]),
      ),
  )
  expect(different).toEqual(differences[name]?.[0] ?? [])
  expect(alone.length === 0).toBe(/bad-|other-chart|broken/.test(name))
})
