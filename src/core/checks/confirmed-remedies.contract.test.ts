import { expect, test } from 'vitest'
import { runbookCase } from '../../operate/runbook/runbook-case.fixture.ts'
import { buildRunbook } from '../../operate/runbook/runbook.ts'
import type { JsonObject } from '../text/json.ts'

const exportKubeConfig = { additionalSecrets: [{ name: 'a', namespace: 'argocd' }] }
const controlPlane = {
  advanced: {
    defaultImageRegistry: 'mirror.test',
    serviceAccount: { imagePullSecrets: [{ name: 'login' }] },
  },
}
const viewOf = async (overrides: JsonObject, confirmedChecks: string[] = []) =>
  (await runbookCase('0.36', { overrides, confirmedChecks })).view

test.each<[string, JsonObject]>([
  ['export-secret-access', { exportKubeConfig }],
  ['workload-account-unused', { controlPlane, sync: { toHost: { serviceAccounts: { enabled: true } } } }],
  ['ingress-passthrough-flag', { controlPlane: { ingress: { enabled: true, host: 'a.test' } } }],
])('confirming its row in Install clears %s', async (rule, overrides) => {
  const view = await viewOf(overrides)
  const ids = view.manualHostChecks.filter(({ ruleId }) => ruleId === rule).map(({ id }) => id)
  expect(view.findings).toContainEqual(expect.objectContaining({ rule }))
  expect((await viewOf(overrides, ids)).findings).not.toContainEqual(expect.objectContaining({ rule }))
})

test('the fix widens its own Role for a further synced kind, and grants no subresource', async () => {
  const fixManifests = async (overrides: JsonObject) => {
    const { findings } = await viewOf({ exportKubeConfig, ...overrides })
    const edit = findings.find(({ rule }) => rule === 'export-secret-access')?.fix?.patch.edits?.[0]
    return (edit as { value: string }).value
  }
  const manifests = await fixManifests({
    experimental: { deploy: { host: { manifestsTemplate: await fixManifests({}) } } },
    sync: { toHost: { ingresses: { enabled: true } } },
  })
  expect(manifests.match(/^kind: .*|ingresses|pods\/\w+/gm)).toEqual([
    'kind: Role',
    'ingresses',
    'kind: RoleBinding',
  ])
})

test('with a mirror, the runbook starts no pod from another registry', async () => {
  const backingStore = { etcd: { deploy: { enabled: true } } }
  const runbook = buildRunbook(
    await runbookCase('0.36', { overrides: { controlPlane: { ...controlPlane, backingStore } } }),
  )
  expect(new Set(JSON.stringify(runbook).match(/(?<=--image=)[\w.]+/g))).toEqual(new Set(['mirror.test']))
})

test('the Role for another namespace copies no wildcard that includes pods/exec', async () => {
  const overwriteRules = [{ apiGroups: ['', '*'], resources: ['*'], verbs: ['*'] }]
  const { manualHostChecks } = await viewOf({ exportKubeConfig, rbac: { role: { overwriteRules } } })
  const role = manualHostChecks.find(({ ruleId }) => ruleId === 'export-secret-access')?.help?.text
  expect(role).toContain('"pods"')
  expect(role).not.toContain('*')
})
