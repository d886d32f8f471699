import { expect, test } from 'vitest'
import type { JsonObject } from '../../core/text/json.ts'
import { commandsIn } from '../runbook/stores/stand-ins.fixture.ts'
import { collectAddedFindings } from './findings.ts'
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

const on = { enabled: true }
const ingresses = { toHost: { ingresses: on } }
const listIngresses = rule('networking.k8s.io', 'ingresses', 'list')

test.each<{ gap: string; sync: JsonObject; added?: JsonObject; blocked?: string }>([
  { gap: 'a synced kind', sync: ingresses, blocked: 'ingresses' },
  { gap: 'all verbs but list', sync: ingresses, added: listIngresses },
  {
    gap: 'all names but one',
    sync: ingresses,
    added: { ...listIngresses, resourceNames: ['a'] },
    blocked: 'ingresses',
  },
  { gap: 'a kind from the host', sync: { fromHost: { ingressClasses: on } }, blocked: 'ingressclasses' },
  {
    gap: 'a kind that snapshots use too',
    sync: { toHost: { persistentVolumes: on } },
    blocked: 'persistentvolumes',
  },
  {
    gap: 'a custom resource',
    sync: { toHost: { customResources: { 'tills.example.com/v1': on } } },
    blocked: 'tills',
  },
  { gap: 'the pods of other namespaces', sync: { fromHost: { nodes: on } } },
])(
  'roles with a harmless gap that now lack $gap stop the sync of $blocked',
  async ({ sync, added, blocked }) => {
    const rbac = {
      role: {
        overwriteRules: [rule('', '*', '*'), rule('discovery.k8s.io', '*', '*'), ...(added ? [added] : [])],
      },
      clusterRole: { overwriteRules: [rule('', 'nodes', '*')] },
    }
    const input = await inputBetween(['0.34', { rbac }], ['0.34', { rbac, sync }])
    const { warnings } = collectAddedFindings(input, input.newRelease)
    expect(/ list ([^.]*)\. Unless/.exec(JSON.stringify(warnings))?.[1]).toBe(blocked)
  },
)
