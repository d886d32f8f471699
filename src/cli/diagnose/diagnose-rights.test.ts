import { expect, test } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'

const deny = (verb: string, resource: string, scope = 'in the namespace "shop"'): string =>
  `${resource} is forbidden: User "dev" cannot ${verb} resource "${resource}" in API group "" ${scope}`
const helmError = (error: string): string => `Error: INSTALLATION FAILED: ${error}`
const clusterRoleError = helmError(deny('get', 'clusterroles', 'at the cluster scope'))
const roleError =
  helmError(`roles.rbac.authorization.k8s.io "vc-shop" is forbidden: user "dev" (groups=["a"]) is attempting to grant RBAC permissions not currently held:
{APIGroups:[""], Resources:["pods/status"], Verbs:["patch" "update"]}
{APIGroups:["policy"], Resources:["poddisruptionbudgets"], Verbs:["create"]}`)

/** By default, 0.36.1 needs no ClusterRole. */
async function diagnose(text: string, values: object = {}, chart = '0.36.1') {
  const args = [
    'diagnose',
    '-',
    '-f',
    'values.yaml',
    '--chart',
    chart,
    '--name',
    'shop',
    '--namespace',
    'shop',
  ]
  return (await tryRun(args, { '-': text, 'values.yaml': JSON.stringify(values) })).out
}

const realNodes = {
  sync: { fromHost: { nodes: { enabled: true, selector: { all: true } } } },
  telemetry: { enabled: false },
}
const budgets = { sync: { toHost: { podDisruptionBudgets: { enabled: true } } } }

test.each([
  { text: helmError(deny('patch', 'namespaces')), advice: /without --create-namespace/ },
  {
    text: helmError(deny('patch', 'limitranges')),
    advice: /limitranges \(get.*\n.*resourceQuota.enabled and/,
  },
  {
    text: clusterRoleError,
    values: realNodes,
    advice: /without clusterroles\. Remove sync.fromHost.nodes\.$/m,
  },
  {
    text: helmError(deny('get', 'priorityclasses', 'at the cluster scope')),
    advice: /whole cluster: priorityclasses \(get, /,
  },
  {
    text: `Error from server (Forbidden): ${deny('create', 'namespaces', 'at the cluster scope')}\n${helmError(deny('get', 'configmaps'))}`,
    advice: /to create the namespace, unless[^]*namespace: configmaps \(get, /,
  },
  {
    text: clusterRoleError,
    chart: '0.38',
    advice: /clusterroles\. Set rbac.enableVolumeSnapshotRules.enabled to false/,
  },
  {
    text: roleError,
    values: budgets,
    advice:
      /pods\/status \(patch, update\); .*\n.*without poddisruptionbudgets.policy\. Remove sync.toHost.podDisruptionBudgets\.$/m,
  },
  {
    text: `Error from server (Forbidden): ${deny('list', 'secrets')}`,
    advice: /namespace: secrets \(list\)\./,
  },
])('the advice matches $advice', async ({ text, values, chart, advice }) =>
  expect(await diagnose(text, values, chart)).toMatch(advice),
)

test('an unnamed error is assigned in a trial with limits', async () => {
  const listed = [
    'pod/shop-trial-control-plane-1of7',
    'persistentvolumeclaim/shop-trial-control-plane-2of7',
    'role.rbac.authorization.k8s.io/shop-trial-role-4of7',
    'statefulset.apps/shop-trial-control-plane-5of7',
    'resourcequota/shop-trial-limits-6of7',
    'limitrange/shop-trial-limits-7of7',
  ].map((name) => `${name} created (server dry run)\n`)
  const text = `${listed.join('')}Error from server (Forbidden): error when creating "STDIN": admission webhook "gate" denied the request: [a] Be nice.`
  const answer = /rejects the pod for CoreDNS[^]*Policies of the host.*exemption/
  expect(await diagnose(text, { policies: { resourceQuota: { enabled: true } } })).toMatch(answer)
})
