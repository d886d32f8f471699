import { expect, test } from 'vitest'
import type { JsonObject } from '../../core/text/json.ts'
import { commandsIn } from '../runbook/stores/stand-ins.fixture.ts'
import { buildPermissionSteps } from './permissions.ts'
import { inputBetween, upgradeIn } from './plan-between.fixture.ts'

const rule = (apiGroup: string, resource: string, ...verbs: readonly string[]) => ({
  apiGroups: [apiGroup],
  resources: [resource],
  verbs,
})

/** The chart adds `extraRules` to the rules that it needs itself. */
async function addRules(key: string, role: JsonObject, ...rulePerUpgrade: readonly JsonObject[]) {
  const valuesWith = (extraRule: JsonObject) => ({ rbac: { [key]: { ...role, extraRules: [extraRule] } } })
  const inputFor = (extraRule: JsonObject) =>
    inputBetween(['0.36', valuesWith(rule('', 'old', 'get'))], ['0.36', valuesWith(extraRule)], 'helm', {
      name: 'shop',
      namespace: 'team',
      isUpgrade: true,
    })
  const inputs = await Promise.all(rulePerUpgrade.map(inputFor))
  return buildPermissionSteps(
    await inputFor({}),
    inputs.map((input) => upgradeIn(input)),
  )
}

test.each([
  { key: 'role', scope: '--namespace=team' },
  { key: 'clusterRole', scope: '--all-namespaces' },
])(
  'a $key of the user gets the new permissions of all upgrades, each with a check',
  async ({ key, scope }) => {
    const steps = await addRules(
      key,
      { enabled: false },
      rule('apps', 'a/scale', 'get'),
      rule('apps', 'a/scale', 'list'),
      rule('', 'old', 'get', 'watch'),
    )
    expect(steps).toMatchObject([
      {
        id: `permissions-${key.toLowerCase()}`,
        blocks: [{}, { items: ['a.apps/scale: get, list', 'old: watch'] }, {}],
      },
    ])
    expect(
      commandsIn(steps[0]?.blocks ?? [])
        .join()
        .replaceAll(' \\\n ', '')
        .split(' &&\n'),
    ).toEqual(
      ['get a.apps --subresource=scale', 'watch old'].map(
        (request) => `kubectl auth can-i ${request} --as=system:serviceaccount:team:vc-shop ${scope}`,
      ),
    )
  },
)

test.each([
  {
    granted: 'some verbs',
    overwriteRules: [rule('apps', 'a', 'get'), rule('apps', 'a', 'list')],
    missing: ['a.apps: watch'],
  },
  { granted: 'all resources', overwriteRules: [rule('*', '*', 'get')], missing: ['a.apps: list, watch'] },
  { granted: 'all verbs', overwriteRules: [rule('apps', 'a', '*')], missing: [] },
])('overwriteRules with $granted still lack $missing', async ({ overwriteRules, missing }) => {
  expect(await addRules('role', { overwriteRules }, rule('apps', 'a', 'get', 'list', 'watch'))).toMatchObject(
    missing.map((item) => ({
      blocks: [{ text: expect.stringContaining('rbac.role.overwriteRules') }, { items: [item] }],
    })),
  )
})
