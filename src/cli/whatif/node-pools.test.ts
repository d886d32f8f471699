import { expect, test } from 'vitest'
import { printWizardTable } from '../../core/cluster/host/outputs.fixture.ts'
import { tryRun } from '../try-run.fixture.ts'

const buildPool = (pool: string, fields = {}) =>
  ['a', 'b'].map((id) => ({
    KIND: 'Node',
    NAME: `${pool}-${id}`,
    READY: 'True',
    CPU: '4',
    MEMORY: '16Gi',
    AGENTPOOL: pool,
    ...fields,
  }))
const host = printWizardTable(
  'host',
  ...buildPool('apps'),
  ...buildPool('vcpool', { TAINTS: 'dedicated', 'TAINT-VALUES': 'vc', EFFECTS: 'NoSchedule' }),
)
/** Another title makes the column unknown, as if an earlier release had printed the table. */
const earlierHost = host.replace('AGENTPOOL', 'SOMETHING')
const labelTable = `NAME       STATUS   ROLES    AGE   VERSION   AGENTPOOL
apps-a     Ready    <none>   1d    v1.34.1   apps
apps-b     Ready    <none>   1d    v1.34.1
vcpool-a   Ready    <none>   1d    v1.34.1   vcpool
vcpool-b   Ready    <none>   1d    v1.34.1   vcpool
`

function run(command: string, output: string, scheduling = {}, ...args: readonly string[]) {
  const nodeSelector = { 'kubernetes.azure.com/agentpool': 'vcpool' }
  const values = JSON.stringify({
    controlPlane: { statefulSet: { scheduling: { nodeSelector, ...scheduling } } },
  })
  return tryRun([command, 'values.yaml', '--cluster', 'host.txt', ...args], {
    'values.yaml': values,
    'host.txt': output,
  })
}

test.each([host, `${earlierHost}\n${labelTable}`])(
  'a tainted pool takes the pods only with a toleration: %#',
  async (output) => {
    expect((await run('lint', output)).out).toMatch(
      /error no-node-fits .* vcpool have dedicated=vc:NoSchedule/,
    )
    const { out } = await run('whatif', output, { tolerations: [{ key: 'dedicated', operator: 'Exists' }] })
    expect(out).toMatch(/my-vcluster-0 +node vcpool-a/)
    expect(out).toContain('Assumes empty nodes')
  },
)

test('a pool without nodes is a warning, and neither an outage nor a survival', async () => {
  const nodeSelector = { 'kubernetes.azure.com/agentpool': 'vcpol' }
  expect(await run('lint', host, { nodeSelector })).toMatchObject({
    code: 0,
    out: expect.stringMatching(/warning node-pool-empty .*autoscaler.* Pools with nodes: apps, vcpool\./),
  })
  const { out } = await run('whatif', host, { nodeSelector }, '--node-off', 'apps-a')
  expect(out).toMatch(/^Not checked: the node pool has no nodes/)
  expect(out).not.toMatch(/available|survive|will not start|recovers/i)
  // No autoscaler of this host can fill the pool of another cloud.
  const otherCloud = { nodeSelector: { 'cloud.google.com/gke-nodepool': 'vcpool' } }
  expect((await run('lint', host, otherCloud)).code).toBe(1)
})

test('with an unread label, no real node is named or measured, unless the user names one', async () => {
  expect((await run('lint', earlierHost)).code).toBe(0)
  const { out } = await run('whatif', earlierHost)
  expect(out).toContain('Not checked: node labels, node sizes')
  expect(out).not.toContain('apps-')
  expect(await run('whatif', earlierHost, {}, '--node-off', 'apps-a')).toMatchObject({
    code: 0,
    out: expect.stringContaining('apps-a'),
  })
})

test('a pool of Karpenter may exist without a node', async () => {
  const nodeSelector = { 'karpenter.sh/nodepool': 'vcpool' }
  expect((await run('lint', host, { nodeSelector })).code).toBe(0)
})

test.each([
  { value: 'vc', output: host, code: 0 },
  { value: 'other', output: host, code: 1 },
  { value: 'other', output: host.replace('TAINT-VALUES', 'OTHER-VALUES'), code: 0 },
])('a toleration of the value $value exits with $code', async ({ value, output, code }) =>
  expect((await run('lint', output, { tolerations: [{ key: 'dedicated', value }] })).code).toBe(code),
)

const acceptance = '# vcluster-wizard: accept no-node-fits: the pool scales from zero'
const emptyPoolSelector = 'nodeSelector: { kubernetes.azure.com/agentpool: zero }'
const emptyPoolAffinity = `affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [
        { matchExpressions: [{ key: kubernetes.azure.com/agentpool, operator: In, values: [zero] }] }] } } }`

test.each([
  { scheduling: `\n      ${emptyPoolSelector} ${acceptance}`, team: '', found: [] },
  { scheduling: ` ${acceptance}\n      ${emptyPoolAffinity}`, team: '', found: [] },
  { team: 'accept: [{ rule: no-node-fits, reason: Autoscaler }]', found: [] },
  { team: 'severities: { no-node-fits: ignore }', found: [] },
  { team: 'severities: { no-node-fits: error }', found: ['error node-pool-empty'] },
  { team: 'severities: { no-node-fits: ignore, node-pool-empty: error }', found: ['error node-pool-empty'] },
])(
  'a decision about no-node-fits still covers an empty pool: %#',
  async ({ scheduling = `\n      ${emptyPoolSelector}`, team, found }) => {
    const { out } = await tryRun(['lint', 'values.yaml', '--cluster', 'host.txt', '--config', 'team.yaml'], {
      'values.yaml': `controlPlane:\n  statefulSet:\n    scheduling:${scheduling}\n`,
      'host.txt': host,
      'team.yaml': `title: Team\n${team}`,
    })
    expect(out).toMatch(/\d errors?, /)
    expect(out.match(/(?<=:\d+ )(?:error|warning) \S+/g) ?? []).toEqual(found)
  },
)

test('a pool without a name is an error, because no autoscaler fills it', async () => {
  const nodeSelector = { 'kubernetes.azure.com/agentpool': '' }
  expect(await run('lint', host, { nodeSelector })).toMatchObject({
    code: 1,
    out: expect.stringContaining('error no-node-fits'),
  })
  const { out } = await run('whatif', host, { nodeSelector })
  expect(out).toMatch(/^(?:It|The API) will not start/)
})
