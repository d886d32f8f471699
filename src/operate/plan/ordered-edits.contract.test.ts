import { assert, property, constantFrom, subarray } from 'fast-check'
import { expect, test } from 'vitest'
import { applyEditToValues } from '../../core/apply.ts'
import { nestedValues } from '../../core/cluster/changes/rendered-release.fixture.ts'
import { listChangeEffects } from '../../core/cluster/changes/effects.ts'
import type { Edit } from '../../core/config.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { parseYaml } from '../../core/text/values/yaml.ts'
import { runsOf, seed } from '../../testing/test-depth.setup.ts'
import { type End, inputBetween } from './plan-between.fixture.ts'
import { buildPlan } from './plan.ts'
import { formatPlanEdit } from './upgrades.ts'

const etcd = 'controlPlane.backingStore.etcd.deploy'
const oneMember = { [`${etcd}.enabled`]: true }
const threeMembers = { ...oneMember, [`${etcd}.statefulSet.highAvailability.replicas`]: 3 }
const replicas = (count: number) => ({ 'controlPlane.statefulSet.highAvailability.replicas': count })
const kubernetes = (tag: string) => ({ 'controlPlane.distro.k8s.image.tag': tag })
const largeQuota = { [`${etcd}.statefulSet.extraArgs`]: ['--quota-backend-bytes=8589934592'] }
const k0s = { 'controlPlane.distro.k0s.enabled': true }

const settings: JsonObject[] = [
  oneMember,
  threeMembers,
  replicas(2),
  replicas(3),
  largeQuota,
  kubernetes('v1.30.2'),
  kubernetes('v1.33.4'),
  kubernetes('v1.36.0'),
  { 'controlPlane.statefulSet.persistence.volumeClaim.size': '1Gi' },
  { 'controlPlane.statefulSet.security.containerSecurityContext.runAsUser': 1000 },
  { 'controlPlane.distro.k8s.apiServer.extraArgs': ['--feature-gates=ValidatingAdmissionPolicy=true'] },
  { 'policies.resourceQuota.enabled': true },
  { 'policies.networkPolicy.enabled': true },
]
const routes = ['0.24 0.25', '0.28 0.29', '0.30 0.33', '0.35 0.34', '0.35 0.36', '0.36.0 0.36', '0.37 0.38']

/** Reads a line of the plan as its user would. */
function parseEdit(line: string): Edit[] {
  const [, dottedPath, text = ''] = /^(\w+(?:\.\w+)+): (.*)$/s.exec(line) ?? []
  if (!dottedPath) return []
  const path = dottedPath.split('.')
  if (text === 'remove') return [{ op: 'unset', path }]
  const parsed = parseYaml(text)
  if (!parsed.ok || text.includes('\n')) throw new Error(`not one line of YAML: ${line}`)
  return [{ op: 'set', path, value: parsed.value }]
}

async function planChange(from: End, to: End) {
  const input = await inputBetween(from, to)
  const { steps, findings, intermediateUpgrades } = buildPlan(input)
  const effects = listChangeEffects(intermediateUpgrades.at(-1)?.to ?? input.runningRelease, input.newRelease)
  return {
    edits: steps
      .flatMap(({ blocks }) => blocks.flatMap((block) => (block.kind === 'list' ? block.items : [])))
      .flatMap(parseEdit),
    errors: [
      ...findings.errors.map(({ rule }) => rule),
      ...effects.filter(({ severity }) => severity === 'error').map(({ name }) => name),
    ],
  }
}

test('after the edits that a plan prints, a second plan has no new error', async () => {
  let editCount = 0
  const anySettings = subarray(settings, { maxLength: 3 })
  const law = property(constantFrom(...routes), anySettings, anySettings, async (route, running, added) => {
    const [oldChart = '', newChart = ''] = route.split(' ')
    const from: End = [oldChart, nestedValues(Object.assign({}, ...running))]
    const values = nestedValues(Object.assign({}, ...running, ...added))
    const { edits, errors } = await planChange(from, [newChart, values])
    if (edits.length === 0) return
    editCount += edits.length
    const second = await planChange(from, [newChart, edits.reduce(applyEditToValues, values)])
    expect(second.errors.filter((error) => !errors.includes(error))).toEqual([])
  })
  await assert(law, {
    seed,
    numRuns: runsOf(600),
    examples: [
      ['0.37 0.38', [oneMember], [replicas(3)]],
      ['0.35 0.34', [kubernetes('v1.36.0')], []],
      ['0.24 0.25', [k0s], []],
      ['0.37 0.38', [threeMembers], [largeQuota]],
    ],
  })
  expect(editCount).toBeGreaterThan(10)
}, 300_000)

test.each(['kind: Pod\nspec: {}\n', '1.30', 'true', '', 'a # b'])(
  'a printed edit keeps the text %j',
  async (value) => {
    const edit: Edit = { op: 'set', path: ['a', 'b'], value }
    expect(parseEdit(formatPlanEdit(await inputBetween(['0.36', {}], ['0.36', {}]), edit))).toEqual([edit])
  },
)
