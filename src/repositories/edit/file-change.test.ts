import { expect, test } from 'vitest'
import { applyPatch, type Config } from '../../core/index.ts'
import { changeInFiles } from './file-change.setup.ts'
import { application, filesOf, helmCommand, release, type Texts } from './files.fixture.ts'

const logText = (config: Config): Config =>
  applyPatch(config, { edits: [{ op: 'set', path: ['logging', 'encoding'], value: 'text' }] })
const upgrade = (config: Config): Config => applyPatch(config, { chart: '0.36' })

const changeRed = (texts: Texts, change = logText, isForAll = false) =>
  changeInFiles(filesOf(texts), 'red', change, isForAll)

const comment = '# Nothing yet.\n'
const [asJson, asText] = ['logging:\n  encoding: json\n', 'logging:\n  encoding: text\n']
const chart =
  'apiVersion: v2\nname: red\ndependencies:\n  - {name: vcluster, alias: inner, version: 0.35.3}\n'
const withFiles = (name: string, files: string): string =>
  application(name, `    helm: {valueFiles: [${files}]}\n`)

test.each<[string, Texts]>([
  ['Argo CD', { 'a.yaml': withFiles('red', '/own.yaml') }],
  [
    'Flux',
    {
      'a.yaml': release('red', '  valuesFrom: [{kind: ConfigMap, name: own}]\n'),
      'kustomization.yaml':
        'namespace: red\nresources: [a.yaml]\nconfigMapGenerator:\n  - {name: own, files: [values.yaml=own.yaml], options: {disableNameSuffixHash: true}}\n',
    },
  ],
  [
    'Kustomize',
    {
      'kustomization.yaml':
        'helmCharts:\n  - name: vcluster\n    repo: https://charts.loft.sh\n    releaseName: red\n    version: 0.35.3\n    valuesFile: own.yaml\n',
    },
  ],
])('%s gets a new setting in its empty values file', async (_, texts) => {
  const { files } = await changeRed({ ...texts, 'own.yaml': comment })
  expect(files).toMatchObject([{ name: 'own.yaml', after: comment + asText }])
})

test("a wrapper chart's values go below its key, also in instructions", async () => {
  const { files } = await changeRed({ 'red/Chart.yaml': chart, 'red/values.yaml': comment })
  expect(files[0]?.after).toBe(`${comment}inner:\n  logging:\n    encoding: text\n`)
  const withGlobal = await changeRed({ 'red/Chart.yaml': chart, 'red/values.yaml': 'global: {team: a}\n' })
  expect(withGlobal.files[0]?.after).toContain('inner:')
  const { manualInstructions } = await changeRed({ 'red/Chart.yaml': chart })
  expect(manualInstructions).toEqual(['red/values.yaml: Set inner.logging.encoding to "text".'])
})

test('a release without an installer does not block a patch, which warns about it', async () => {
  const texts = {
    'apps/top.yaml': application('top').replace('chart: vcluster', 'path: apps'),
    'apps/red.yaml': withFiles('red', '/common.yaml'),
    'apps/blue.yaml': withFiles('blue', '/common.yaml'),
    'notes/draft.yaml': withFiles('draft', '/common.yaml'),
    'common.yaml': asJson,
  }
  const { files, steps } = await changeRed(texts, logText, true)
  expect(files).toMatchObject([{ name: 'common.yaml', after: asText }])
  expect(JSON.stringify(steps)).toContain('This patch also changes draft')
})

test('all can change although their namespaces are unknown, and no command guesses one', async () => {
  const texts = {
    'i.sh': `for name in red blue; do\n${helmCommand('$name').replace('-n $name', '-n "$(pick)"')}done\n`,
  }
  expect((await changeRed(texts, upgrade)).manualInstructions.at(-1)).toContain('choose All')
  const { files, steps, config } = await changeRed(texts, upgrade, true)
  expect(files[0]?.after).toContain('--version 0.36')
  const stepsText = JSON.stringify(steps)
  expect(stepsText).toContain('helm history blue --max=1 --namespace=NAMESPACE')
  expect(stepsText).not.toContain(`${config.release.namespace}/blue`)
})

test('instructions name the line that decides the version, or say that we know none', async () => {
  const helmfile = (version: string): Texts => ({
    'helmfile.yaml.gotmpl': `environments:\n  default:\n    values:\n      - wanted: 0.35.3\n---\nreleases:\n  - name: red\n    chart: loft/vcluster\n${version}    values: [red.yaml]\n`,
    'red.yaml': asJson,
  })
  const computed = await changeRed(helmfile('    version: {{ .Values.wanted }}\n'), upgrade)
  expect(computed.manualInstructions[0]).toMatch(/^helmfile.yaml.gotmpl:4: Set the chart version/)
  const absent = await changeRed(helmfile(''), upgrade)
  expect(absent.manualInstructions[0]).toMatch(/^Set the chart version .* We did not find the line/)
})

test('a file with `yes` gets a patch, whose command works in a subfolder of a repository', async () => {
  const text = release('red', '  values:\n    sync: {toHost: {ingresses: {enabled: yes}}}\n')
  const { files, steps } = await changeRed({ 'vcluster/a.yaml': text })
  expect(files[0]?.after).toContain('encoding: text')
  expect(JSON.stringify(steps)).toContain('git apply red.patch -p1')
})

const withBlueAt = (version: string): Texts => ({
  'i.sh': helmCommand('red', '-f all.yaml') + helmCommand('blue', '-f all.yaml', version),
  'all.yaml': asJson,
})

test.each([
  { version: '0.34.7', change: upgrade, reason: 'different versions' },
  { version: '"$(pick)"', change: logText, reason: 'do not have the version' },
])('a relative at $version is left out, because of: $reason', async ({ version, change, reason }) => {
  const result = await changeRed(withBlueAt(version), change, true)
  expect(result.reasonAgainstChangingAll).toContain(reason)
  expect([result.otherClusterLabels, result.clusterPlans.length]).toEqual([['blue'], 1])
  expect(result.manualInstructions.join()).not.toContain('choose All')
})

test('a change of values for all keeps the version of each, and has the short plan', async () => {
  const { clusterPlans, patches, steps, isPasted } = await changeRed(withBlueAt('0.34.2'), logText, true)
  expect(clusterPlans.map(({ plan }) => plan.to.catalog.chartVersion)).toEqual(['0.35.3', '0.34.2'])
  expect(clusterPlans[1]?.planInput.config).toMatchObject({
    text: '',
    cluster: { previous: { chart: '0.34' } },
  })
  expect(patches).toMatchObject([{ name: 'vclusters.patch', files: [{ name: 'all.yaml', after: asText }] }])
  expect(steps.map(({ id }) => id)).toContain('verify')
  expect(isPasted).toBe(false)
})

test.each([
  ['a short plan', '', false],
  [
    'another plan',
    '        controlPlane: {statefulSet: {persistence: {volumeClaim: {enabled: false}}}}\n',
    true,
  ],
])('beside a relative with %s, the file is paused as the steps say', async (_, values, isPaused) => {
  const automated = '  syncPolicy:\n    automated: {selfHeal: true}\n'
  const own = (name: string, start: string) =>
    application(
      name,
      `    helm:\n      valuesObject:\n        logging: {encoding: json}\n${start}${automated}`,
    )
  const texts = { 'a.yaml': `${own('red', '')}---\n${own('blue', values)}` }
  const { steps, patches } = await changeRed(texts, logText, true)
  expect(JSON.stringify(steps).includes('automation-off')).toBe(isPaused)
  expect(patches[0]?.files?.map(({ after }) => after.split('---')[0]?.includes('automated'))).toEqual([
    !isPaused,
  ])
})
