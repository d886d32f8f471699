import { assert, expect, test } from 'vitest'
import { parse } from 'yaml'
import { applyEditToValues, getAtPath, type JsonObject } from '../../core/index.ts'
import { dumpYaml } from '../../core/text/values/write-yaml.ts'
import { importFileText } from '../../import/index.ts'
import {
  buildRunningValues,
  changes,
  filesByInstaller,
  password,
  stepFileCases,
} from '../../testing/step-files.fixture.ts'
import { sampleOf, seed } from '../../testing/test-depth.setup.ts'
import { tryRun } from '../try-run.fixture.ts'

// Follows the text of `plan` as a user does, and reads back each file that it has them save.

const names = ['--name', 'shop', '--namespace', 'shop']

async function readBack(text: string) {
  const release = await importFileText(text)
  assert(release.ok)
  const { values, exactChartVersion: version, installer } = release
  return { values, version, isAutomatic: installer?.isAutomatic === true }
}

async function renderHash(text: string, version: string): Promise<string | undefined> {
  const { out } = await tryRun(['render', '-f', 'file', '--chart', version, ...names], { file: text })
  return /vClusterConfigHash: "?(\w{8})/.exec(out)?.[1]
}

type StepFileCase = (typeof stepFileCases)[number]

const isRebuild = ({ change, installer }: StepFileCase) =>
  change.startsWith('rebuild') && installer !== 'flux'
const sample = (matches: (request: StepFileCase) => boolean) =>
  sampleOf(stepFileCases.filter(matches), 3, seed)

async function startPlan(request: StepFileCase) {
  const { installer, change, secret } = request
  const isJump = change === 'minors'
  const version = isJump ? '0.31.0' : '0.37.7'
  const running = buildRunningValues(secret === 'secret', change)
  const wanted = changes[change].edits.reduce(applyEditToValues, running)
  const toText = (values: JsonObject) => filesByInstaller[installer](dumpYaml(values), version).text
  const files = { old: toText(running), new: toText(wanted) }
  const options = [...(isJump ? ['--chart', '0.34'] : []), ...(isRebuild(request) ? ['--rebuild-etcd'] : [])]
  const command = ['plan', '--from', 'old', '--to', 'new', '--from-chart', version, ...names, ...options]
  const run = async (...ending: string[]) => (await tryRun([...command, ...ending], files)).out
  const plan = await run()
  expect(plan).not.toContain(password)
  expect(/^\d+\. Turn off automatic/m.test(plan)).toBe(installer !== 'helm' && (isJump || isRebuild(request)))
  return { plan, run, running, wanted, version }
}

test.each(sample(({ change }) => change === 'minors'))(
  'each saved file is that of its row: $installer, $secret',
  async (request) => {
    const { plan, run, running, wanted } = await startPlan(request)
    const saved = [...plan.matchAll(/- (--(?:only-)?values=\S+) > (\S+)/g)]
    expect(saved).toHaveLength(2)
    for (const [index, [, ending = '', name = '']] of saved.entries()) {
      // The first row that names the file deploys it.
      const row = plan.split('\n').find((line) => line.includes(name) && line.includes('VERSION='))
      const { sleepMode: _, ...values } = index === 0 ? running : wanted
      expect(await readBack(await run(ending))).toEqual({
        values,
        version: request.installer === 'helm' ? null : /VERSION=(\S+)/.exec(row ?? '')?.[1],
        isAutomatic: false,
      })
    }
  },
)

test.each(sample(isRebuild))(
  'a rebuild expects its paused file: $installer, $change, $secret',
  async (request) => {
    const { plan, run, wanted, version } = await startPlan(request)
    const text = await run('--values', '0.37')
    expect(await readBack(text)).toMatchObject({ values: wanted, isAutomatic: false })
    expect(plan).toContain(`${await renderHash(text, version)}*) values=new`)
  },
)

test.each(sample(({ change }) => change.startsWith('plain')))(
  'the last check expects the last file: $installer, $secret',
  async (request) => {
    const { plan, run, wanted, version } = await startPlan(request)
    const text = await run('--values', '0.37')
    expect(await readBack(text)).toMatchObject({ values: wanted, isAutomatic: request.installer !== 'helm' })
    const canCompareHash = request.installer !== 'flux' && request.secret === 'no secret'
    expect(/grep -E '\^(\w+)'/.exec(plan)?.[1]).toBe(
      canCompareHash ? await renderHash(text, version) : undefined,
    )
    expect(plan.includes('cannot tell whether the change has arrived')).toBe(!canCompareHash)
  },
)

const isRefused = (request: StepFileCase) => request.change.startsWith('re') && !isRebuild(request)

test.each(sample(isRefused))(
  'no file has a refused change: $installer, $change, $secret',
  async (request) => {
    const { run, running } = await startPlan(request)
    const { values } = await readBack(await run('--values', '0.37'))
    const storePath = ['controlPlane', 'backingStore']
    expect(getAtPath(values, storePath)).toEqual(getAtPath(running, storePath))
  },
)

const memory = (limit: string) => `controlPlane: {statefulSet: {resources: {limits: {memory: ${limit}}}}}\n`
const toTerraform = (values: string) => filesByInstaller.terraform(values, '0.37.7').text
const toApplication = (values: string, version = '0.37.7') =>
  filesByInstaller['argo-cd'](values, version).text

test.each<[string, (values: string) => string, string[]?]>([
  ['a range', (values) => toApplication(values, '0.37.x')],
  ['no version', (values) => toApplication(values, '"*"')],
  [
    'a chart from Git',
    (values) =>
      toApplication(values, 'v0.37.7')
        .replace('chart: vcluster', 'path: chart')
        .replace('charts.loft.sh', 'github.com/loft-sh/vcluster'),
  ],
  ['values that we cannot read', (values) => `${toApplication(values)}      valueFiles: [more.yaml]\n`],
  ['a variable', (values) => toApplication(`${values}telemetry: {machineID: "\${ID}"}\n`)],
  [
    'a variable in a long text',
    (values) =>
      filesByInstaller.terraform(
        `${values}experimental:\n  deploy:\n    vcluster:\n      manifests: |\n        kind: Namespace\n        apiVersion: v1\n        metadata:\n          name: \${var.team}\n`,
        '0.37.7',
      ).text,
  ],
  [
    'a sensitive value',
    (values) =>
      toTerraform(values).replace(
        '  atomic',
        '  set_sensitive = [{name = "telemetry.machineID", value = "moon"}]\n$&',
      ),
  ],
  [
    'a variable with a default',
    (values) => `variable "v" { default = "0.37.7" }\n${toTerraform(values).replace('"0.37.7"', 'var.v')}`,
  ],
  [
    'the template of a generator',
    (values) =>
      JSON.stringify({
        apiVersion: 'argoproj.io/v1alpha1',
        kind: 'ApplicationSet',
        metadata: { name: 'all' },
        spec: {
          generators: [{ list: { elements: [{}], template: {} } }],
          template: parse(toApplication(values)),
        },
      }),
  ],
  ['a guessed version', (values) => values, ['--installer', 'argo-cd', '--from-chart', '0.37']],
  ['a wrapper chart', (values) => `vcluster:\n  ${values}`],
  ['two values files', (values) => values, ['--to', 'new']],
  ['the vCluster CLI', (values) => values, ['--installer', 'vcluster']],
  [
    'a hash that the user sets',
    (values) => values.replace('resources', 'pods: {annotations: {vClusterConfigHash: a}}, resources'),
  ],
  ['a chart that hashes too little', (values) => toApplication(values, '0.28.0')],
])('with %s, the last check says that it proves nothing', async (_, toText, options = []) => {
  const files = { old: toText(memory('3Gi')), new: toText(memory('5Gi')) }
  const { out } = await tryRun(['plan', '--from', 'old', '--to', 'new', ...names, ...options], files)
  expect(out).toContain('This check cannot tell whether the change has arrived.')
  expect(out).not.toContain('not deployed yet')
})

test.each([
  ['argo-cd', false],
  ['flux', true],
] as const)('another class of etcd has one cure under %s', async (installer, namesSecondCluster) => {
  const text = filesByInstaller[installer](dumpYaml(buildRunningValues(false)), '0.37.7').text
  const files = { old: text, new: text.replace('hdd', 'ssd') }
  for (const format of ['text', 'markdown']) {
    const { out } = await tryRun(['plan', '--from', 'old', '--to', 'new', '-o', format], files)
    expect(out.includes('second virtual cluster')).toBe(namesSecondCluster)
    expect(out.includes('A rebuild of etcd can make')).toBe(!namesSecondCluster)
  }
})

test('a rebuild in Markdown names the command that prints its way back', async () => {
  const text = toApplication(dumpYaml(buildRunningValues(false)))
  const files = { old: text, new: text.replace('hdd', 'ssd') }
  const sides = ['--from', 'old', '--to', 'new']
  const { out } = await tryRun(['plan', ...sides, '--rebuild-etcd', '-o', 'markdown'], files)
  const command = /go back\n[^]*"vcluster-wizard (.*?)"/.exec(out)?.[1] ?? ''
  expect((await tryRun([...command.split(' '), ...sides], files)).out).toMatch(
    /go back\n[^]*You should see "Done"/,
  )
})
