import { expect, test } from 'vitest'
import { applyPatch, setAtPath } from '../../core/index.ts'
import { hideValuesFromSecrets } from './report/markdown.ts'
import { afterGitApply, changeInFiles } from './file-change.setup.ts'
import { filesOf, release, type Texts } from './files.fixture.ts'
import { findFilesToEdit } from './find-source.ts'
import { listClustersInFiles } from './write-back.ts'

const setValue = (texts: Texts, path: string, value: string, label = 'oak') =>
  changeInFiles(filesOf(texts), label, (config) =>
    applyPatch(config, { overrides: setAtPath(config.overrides, path.split('.'), value) }),
  )

const values = 'logging: {encoding: json}\ncontrolPlane: {statefulSet: {annotations: {a: Kanari_1}}}\n'
const indentValues = (width: number): string => values.replaceAll(/^(?=.)/gm, ' '.repeat(width))
const oak = release('oak', '  valuesFrom: [{kind: Secret, name: private}]\n')
const secret = `apiVersion: v1
kind: Secret
metadata: {name: private, namespace: oak}
stringData:
  values.yaml: |
${indentValues(4)}`
const generated = {
  'a/oak.yaml': oak,
  'a/private.yaml': values,
  'a/kustomization.yaml': `namespace: oak
resources: [oak.yaml]
generatorOptions: {disableNameSuffixHash: true}
secretGenerator: [{name: private, files: [values.yaml=./private.yaml]}]`,
}

test.each([
  { layout: 'a generated Secret', texts: generated },
  { layout: 'a Secret in the same file', texts: { 'oak.yaml': `${oak}---\n${secret}` } },
])('no patch shows the data of $layout', async ({ texts }) => {
  const inSecret = await setValue(texts, 'logging.encoding', 'console')
  expect(inSecret.patches).toEqual([])
  expect(inSecret.manualInstructions[0]).toContain('Set logging.encoding to "console"')

  const { patches } = await setValue(texts, 'controlPlane.statefulSet.resources.limits.memory', '6Gi')
  expect(patches[0]?.text).toContain('6Gi')
  expect(patches[0]?.text).not.toContain('Kanari')
})

test('a change beside a password in a HelmRelease gets instructions, and a distant one a patch', async () => {
  const password = '    controlPlane: {statefulSet: {env: [{name: DB_PASSWORD, value: Kanari7}]}}\n'
  const changeAfter = (lineCount: number) => {
    const fields = `  values:\n${password}${'\n'.repeat(lineCount)}    logging: {encoding: json}\n`
    return setValue({ 'oak.yaml': release('oak', fields) }, 'logging.encoding', 'console')
  }
  expect((await changeAfter(2)).manualInstructions.at(-1)).toContain('it would show a secret')
  expect((await changeAfter(3)).patches[0]?.text).not.toContain('Kanari')
})

test('the text for a pull request hides values from a Secret', async () => {
  const releases = (await listClustersInFiles(filesOf(generated))).map((cluster) => cluster.importedRelease)
  expect(hideValuesFromSecrets('| Kanari\\_1 | json |', releases)).toBe('| REPLACE-ME | json |')
})

test('an unused copy of the values does not stand in for the opened release', async () => {
  const texts = {
    'notes/oak/vcluster-values.yaml': values,
    'profile.yaml': `apiVersion: config.projectsveltos.io/v1beta1
kind: ClusterProfile
metadata: {name: oak}
spec:
  helmCharts:
    - chartName: loft/vcluster
      chartVersion: 0.36.1
      releaseName: oak
      releaseNamespace: team
      values: |
${indentValues(8)}`,
  }
  const label = 'oak (team)'
  const { config } = await setValue(texts, 'logging.encoding', 'console', label)
  const previous = config.cluster.previous && { ...config.cluster.previous, label }
  const source = await findFilesToEdit(filesOf(texts), applyPatch(config, { cluster: { previous } }))
  expect(source?.label).toBe(label)
})

test('an exception goes into the JSON patch of its virtual cluster', async () => {
  const writeOverlay = (name: string): string => `namespace: ${name}
resources: [../base]
patches:
  - target: {kind: HelmRelease}
    patch: |
      # Ours
      - op: add
        path: /spec/values
        value:
          exportKubeConfig: {context: ${name}}
`
  const texts = {
    'base/kustomization.yaml': 'resources: [oak.yaml]',
    'base/oak.yaml': release('oak'),
    'red/kustomization.yaml': writeOverlay('red'),
    'blue/kustomization.yaml': writeOverlay('blue'),
  }
  const { patches } = await setValue(texts, 'logging.encoding', 'json', 'oak (red)')
  const red = `${writeOverlay('red')}          logging:\n            encoding: json\n`
  expect(afterGitApply(filesOf(texts), patches)).toEqual(filesOf({ ...texts, 'red/kustomization.yaml': red }))
})
