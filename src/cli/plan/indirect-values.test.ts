import { expect, test } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'
import {
  type Files,
  fluxRepository,
  runJsonPlan,
  runPlan,
  writeHelmfile,
  writeHelmRelease,
  writeKustomization,
  writeTerraform,
} from './installers.fixture.ts'

async function summarisePlan(old: Files, next: Files): Promise<readonly (string | number)[]> {
  const { code, plan } = await runJsonPlan(old, next, '')
  return [code, ...(plan?.installerChanges ?? []).map(({ field, effect }) => effect ?? field)]
}

const entries = '[{ name = "telemetry.enabled", value = "false" }]'
const set = `set = ${entries}`
const writeOnly = `set_wo = ${entries}\nset_wo_revision =`
const reuse = `${set}\nreuse_values = true`

test.each([
  {
    change: 'a timeout beside set_wo',
    old: `${writeOnly} 1`,
    next: `${writeOnly} 1\ntimeout = 900`,
    expected: [1, 'write-only-dropped'],
  },
  {
    change: 'a raised revision',
    old: `${writeOnly} 9`,
    next: `${writeOnly} 10`,
    expected: [0, 'set_wo_revision'],
  },
  {
    change: 'depends_on beside set_wo',
    old: `${writeOnly} 1`,
    next: `${writeOnly} 1\ndepends_on = [a.b]`,
    expected: [0],
  },
  { change: 'the last removed value', old: set, next: 'values = []', expected: [1, 'values-not-reset'] },
  { change: 'a removal with a reset', old: set, next: 'reset_values = true', expected: [0, 'reset_values'] },
  {
    change: 'a reset of reused values',
    old: reuse,
    next: `${reuse}\nreset_values = true`,
    expected: [1, 'reset_values'],
  },
])('a plan for Terraform judges $change', async ({ old, next, expected }) => {
  expect(
    await summarisePlan({ 'main.tf': writeTerraform(old) }, { 'main.tf': writeTerraform(next) }),
  ).toEqual(expected)
})

test('a loop beyond the limit is reported, also around a module', async () => {
  const { out } = await tryRun(['plan', 'repo'], {
    'repo/main.tf': 'module "labs" {\n  source = "./lab"\n  count = 201\n}\n',
    'repo/lab/main.tf': writeTerraform(),
  })
  expect(out).toContain('more than 200 instances')
})

test('state values of a parent Helmfile count only for the files that it includes', async () => {
  const writeFiles = (shop: number, redis: number): Files => ({
    'helmfile.yaml': `helmfiles: [{path: "teams/*.yaml", values: [state.yaml]}, {path: redis.yaml, values: [{size: ${redis}}]}]`,
    'state.yaml': `size: ${shop}`,
    'teams/all.yaml': 'helmfiles: [../shop/helmfile.yaml]',
    'shop/helmfile.yaml': writeHelmfile(),
  })
  expect(await summarisePlan(writeFiles(1, 1), writeFiles(2, 1))).toEqual([1, 'helmfiles.values'])
  expect(await summarisePlan(writeFiles(1, 1), writeFiles(1, 2))).toEqual([0])
})

test('the images of a Kustomization affect only a release whose values have that image', async () => {
  const writeFiles = (images: string): Files => ({
    ...fluxRepository,
    'cluster/apps.yaml': writeKustomization('apps', './apps', `images: [${images}]`),
    'apps/shop.yaml': writeHelmRelease(
      'values: {controlPlane: {statefulSet: {initContainers: [{name: a, image: "hub:5000/wait:1"}]}}}',
    ),
  })
  const plan = async (name: string) =>
    (await runPlan(writeFiles(''), writeFiles(`{name: "${name}", newTag: "2"}`), { output: 'markdown' })).out
  expect(await plan('hub:5000/wait')).toContain('hub:5000/wait:2')
  expect(await plan('wait')).not.toContain('initContainers')
})
