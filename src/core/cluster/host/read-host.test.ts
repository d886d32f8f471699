import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { type HostFacts, parseKubectlOutput, mergeHostFacts } from './index.ts'
import { hostColumns } from './columns.ts'

/**
 * What kubectl and Helm printed, as people copy it, with the facts in it. Facts that were not read are
 * missing.
 */
interface RecordedOutput {
  readonly id: string
  readonly about: string
  readonly text: string
  readonly facts: Partial<HostFacts>
  /** Of large clusters, instead of every node. */
  readonly counts?: Readonly<Record<string, number>>
}

const recorded = gunzipSync(readFileSync(join(import.meta.dirname, 'recorded-outputs.jsonl.gz')))
  .toString('utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as RecordedOutput)

function factsIn(text: string): HostFacts {
  const read = parseKubectlOutput(text)
  if (!read.ok) throw new Error(read.message)
  return read.facts
}

const output = (id: string): string => recorded.find((recordedOutput) => recordedOutput.id === id)?.text ?? ''

const countsOf = ({ nodes, virtualClusters }: HostFacts) => ({
  nodes: nodes?.length,
  ready: nodes?.filter(({ ready }) => ready).length,
  runsControlPlane: nodes?.filter(({ runsControlPlane }) => runsControlPlane).length,
  zones: new Set(nodes?.flatMap(({ zone }) => zone ?? [])).size,
  virtualClusters: virtualClusters?.length,
})

test.each(recorded)('$id: $about', ({ text, facts, counts = {} }) => {
  const read = factsIn(text)
  expect(read).toMatchObject(facts)
  expect(countsOf(read)).toMatchObject(counts)
})

/** Lines as a terminal of this width breaks them, and as some leave out the spaces at their ends. */
const broken = (width: number, trims: boolean) => (text: string) =>
  text
    .split('\n')
    .flatMap((line) => line.match(new RegExp(`.{1,${width}}`, 'g')) ?? [''])
    .map((line) => (trims ? line.trimEnd() : line))
    .join('\n')

const eachLine = (change: (line: string) => string) => (text: string) =>
  text.trimEnd().split('\n').map(change).join('\n')

const copies: Readonly<Record<string, (text: string) => string>> = {
  'in a mail': eachLine((line) => `> ${line}`),
  indented: eachLine((line) => `    ${line}`),
  'in a code block with text around it': (text) => `Look:\n\n\`\`\`\n${text.trimEnd()}\n\`\`\`\nThanks!`,
  'with no-break spaces': (text) => text.replaceAll(' ', '\u00a0'),
  'between prompts': (text) => `[me@host ~]# kubectl get all\n${text.trimEnd()}\n[me@host ~]# `,
  'broken after 80 characters': broken(80, false),
  'broken after 213 characters, without spaces there': broken(213, true),
}

test.each(Object.entries(copies))('the output of our commands is read %s', (_, copy) => {
  for (const id of ['eks-managed/host', 'gke-n4/host', 'kind/running', 'nodes-down/running', 'both-commands'])
    expect(factsIn(copy(output(id)))).toEqual(factsIn(output(id)))
})

test('broken lines of other tables do not become facts', () => {
  const text = broken(213, true)(output('eks-managed/wide'))
  expect(factsIn(text)).toMatchObject({ nodes: null, platform: null })
})

const nodeTable = (...rows: readonly string[]): string =>
  ['NAME     STATUS   ROLES           AGE   VERSION', ...rows].join('\n')

test('the nodes of a virtual cluster are recognized', () => {
  expect(factsIn(output('inside-virtual/host')).isVirtual).toBe(true)
  expect(factsIn(output('kind/host')).isVirtual).toBe(false)
  expect(factsIn(output('kind/running')).isVirtual).toBeNull()
})

test('an empty list needs a proof that nothing exists', () => {
  const host = output('kind/host')
  expect(factsIn(host)).toMatchObject({ ingressClasses: [], quotas: [] })
  // Without the priority classes, other kinds may be missing for the same reason.
  const hidden = host.replaceAll(/^PriorityClass.*\n/gm, '')
  expect(factsIn(hidden)).toMatchObject({ priorityClasses: null, ingressClasses: null, quotas: null })
})

test.each([
  ['kubectl get ingressclass', []],
  ['$ kubectl --context=a get ingressclasses.networking.k8s.io,quota -A', []],
  ['kubectl get ingressclass nginx', null],
  ['kubectl get ingressclass -l a=b', null],
  ['kubectl get ingressclass 2>/dev/null', null],
  ['kubectl get quota', null],
])('"%s" without a result', (command, ingressClasses) =>
  expect(factsIn(`${command}\nNo resources found\n`)).toMatchObject({
    ingressClasses,
    quotas: command.includes('-A') ? [] : null,
  }),
)

test('a command for one namespace proves nothing about others', () =>
  expect(factsIn('kubectl get resourcequota -n a\nNo resources found in a namespace.')).toMatchObject({
    quotas: [],
    readNamespaces: { quotas: ['a'] },
  }))

test('a kind that the user may not list is not known, whatever the command', () => {
  const text = `$ kubectl get no,sc\n${nodeTable('node/a   Ready    <none>          5d    v1.34.0')}
Error from server (Forbidden): storageclasses.storage.k8s.io is forbidden: User "a" cannot list resource`
  expect(factsIn(text)).toMatchObject({ storageClasses: null, nodes: [{ name: 'a' }] })
})

const pods = (text: string): readonly string[] | undefined =>
  factsIn(text).virtualClusters?.flatMap((cluster) =>
    (cluster.pods ?? []).map(({ node, ready }) => `${node} ${ready}`),
  )

test('a pod on a node that no longer answers is not ready', () => {
  const running = output('nodes-down/running-wide')
  expect(pods(running)).toContain('worker-03 true')
  expect(pods(`${running}\n\n${output('nodes-down/tables')}`)).not.toContain('worker-03 true')
})

test('a pod is part of a virtual cluster only if a workload proves it', () => {
  const running = output('kind/running-wide')
  const database = running.replaceAll('my-vcluster-0', 'postgres-0')
  expect(factsIn(running).virtualClusters?.[0]?.pods).toHaveLength(1)
  expect(factsIn(database).virtualClusters?.[0]?.pods).toEqual([])
})

const changed = (row: string): HostFacts =>
  factsIn(`NAME  STATUS  ROLES  AGE  VERSION  ZONE\nnode-a-long  Ready  <none>  5d  v1.34.0  eu-1a\n${row}`)

test('cells are counted if gaps were changed; without a fit, the table has no facts', () => {
  expect(changed('b  NotReady  <none>  5d  v1.34.0  eu-1b').nodes).toMatchObject([
    { name: 'b', ready: false, zone: 'eu-1b' },
    { name: 'node-a-long', zone: 'eu-1a' },
  ])
  expect(changed('b  NotReady  <none>  5d  v1.34.0').nodes).toBeNull()
})

test('lines that were cut do not contain half facts', () => {
  const zones = (text: string) => factsIn(text).nodes?.map(({ zone }) => zone)
  expect(zones(output('eks-managed/tables'))).toContain('eu-west-1a')
  expect(zones(output('narrow-tables'))).toEqual([undefined, undefined, undefined, undefined])
  const narrow = output('eks-managed/host').replaceAll(/^(.{70}).*$/gm, '$1')
  expect(factsIn(narrow)).toMatchObject({ nodes: null, storageClasses: null })
  for (const id of ['kind/json', 'kind/yaml'])
    expect(factsIn(output(id).slice(0, -200))).toMatchObject({ nodes: null, storageClasses: null })
})

test('what an output does not show is missing, and what an object lacks is null', () => {
  const [shown] = factsIn(output('kind/host')).nodes ?? []
  expect(shown).toMatchObject({ zone: null, machine: null })
  const [unknown] = factsIn(nodeTable('a        Ready    <none>          5d    v1.34.0')).nodes ?? []
  expect(unknown).toMatchObject({ runsControlPlane: null, taints: null })
  expect(unknown?.zone).toBeUndefined()
})

test('a word below a table is not a node', () =>
  expect(
    factsIn(`${nodeTable('a        Ready    <none>          5d    v1.34.0')}\nThat is all.\n$ `).nodes,
  ).toHaveLength(1))

test('another text replaces the kinds that it lists, and keeps the others', () => {
  const before = factsIn(output('both-commands'))
  const after = factsIn(nodeTable('worker-01   NotReady   <none>   5d   v1.35.0'))
  const updated = mergeHostFacts(before, after)
  expect(updated.nodes).toHaveLength(1)
  expect(updated.kubernetes).toEqual({ oldest: '1.35', newest: '1.35' })
  expect(updated.storageClasses).toEqual(before.storageClasses)
  const members = updated.virtualClusters?.flatMap((cluster) =>
    (cluster.pods ?? []).filter(({ node }) => node === 'worker-01'),
  )
  expect(members?.length).toBeGreaterThan(0)
  expect(members?.some(({ ready }) => ready)).toBe(false)
  expect(mergeHostFacts(before, factsIn(output('inside-virtual/host')))).toMatchObject({
    isVirtual: true,
    csiDrivers: [],
  })
})

const mergeTexts = (...texts: readonly string[]): HostFacts =>
  texts.map(factsIn).reduce((facts, newFacts) => mergeHostFacts(facts, newFacts))

const hostsWithTables = recorded
  .filter(({ id }) => id.endsWith('/tables') && !id.startsWith('inside-virtual'))
  .map(({ id }) => id.replace('/tables', ''))

test.each(hostsWithTables)('%s: two outputs give the facts of one text with both, in either order', (id) => {
  const [full, short] = [output(`${id}/host`), output(`${id}/tables`)]
  const both = factsIn(`${full}\n\n${short}`)
  expect(mergeTexts(full, short)).toEqual(both)
  expect(mergeTexts(short, full)).toEqual(both)
})

test('a node that is back keeps its own taints and its version, and loses the taints of its state', () => {
  const comeBack = (...keys: readonly string[]) => {
    const spec = { taints: keys.map((key) => ({ key, effect: 'NoSchedule' })) }
    const status = { nodeInfo: { kubeletVersion: 'v1.34.0' } }
    const node = JSON.stringify({ kind: 'Node', metadata: { name: 'a' }, spec, status })
    return mergeTexts(node, 'NAME   STATUS   ROLES\na      Ready    <none>')
  }
  expect(comeBack('node.kubernetes.io/unreachable', 'node.kubernetes.io/unschedulable')).toMatchObject({
    nodes: [{ taints: [], runsControlPlane: true }],
    kubernetes: { newest: '1.34' },
  })
  expect(comeBack('gpu').nodes).toMatchObject([{ taints: [{ key: 'gpu' }], runsControlPlane: false }])
})

test('a zone, role or default mark that the new output shows to be gone is gone', () => {
  const print = (role: string, zone: string, name: string) =>
    `NAME  STATUS  ROLES  ZONE\na  Ready  ${role}  ${zone}\n\n` +
    `NAME  PROVISIONER  VOLUMEBINDINGMODE\n${name}  example.com/disk  Immediate`
  expect(mergeTexts(print('master', 'z', 'b (default)'), print('<none>', '<none>', 'b'))).toMatchObject({
    nodes: [{ zone: null, isControlPlane: false }],
    storageClasses: [{ isDefault: false }],
  })
  const customColumns = 'NAME   PROVISIONER\nb      example.com/disk'
  expect(mergeTexts(print('master', 'z', 'b (default)'), customColumns).storageClasses).toMatchObject([
    { isDefault: true, binding: 'Immediate' },
  ])
})

test('a text above the limits is rejected with a reason', () => {
  const tooLong = parseKubectlOutput('a'.repeat(16 * 1024 * 1024 + 1))
  expect(tooLong).toEqual({ ok: false, message: expect.stringContaining('16777216') as string })
  expect(parseKubectlOutput('\n'.repeat(500_001))).toMatchObject({ ok: false })
  const nodes = Array.from({ length: 20_001 }, (_, index) => `a${index}   Ready   <none>`)
  expect(parseKubectlOutput(`NAME     STATUS   ROLES\n${nodes.join('\n')}`)).toMatchObject({ ok: false })
})

test.each([
  ['with their kind', 'replicaset.apps/'],
  ['without their kind', ''],
])('ReplicaSets %s are not virtual clusters', (_, prefix) => {
  const text = [
    'NAMESPACE  NAME  DESIRED  CURRENT  READY  AGE  CONTAINERS  IMAGES  SELECTOR',
    `team  ${prefix}shop-7c9f8d5b44  0  0  0  30d  syncer  ghcr.io/loft-sh/vcluster-pro:0.35.3  app=vcluster,release=shop`,
  ].join('\n')
  expect(factsIn(text).virtualClusters).toBeNull()
})

test('a table ends where the output of kubectl describe begins', () => {
  const table = 'NAME   STATUS   ROLES    AGE   VERSION\nn1     Ready    <none>   1d    v1.34.3\n'
  const description = 'Name:               n1\nRoles:              <none>\nAllocatable:\n  cpu:     940m\n'
  expect(parseKubectlOutput(table + description)).toMatchObject({ facts: { nodes: [{ name: 'n1' }] } })
})

test('reads the scopes of a quota from both optional columns', () => {
  const cells: Record<string, string> = {
    KIND: 'ResourceQuota',
    NAMESPACE: 'shop',
    NAME: 'jobs',
    QUOTA: 'map[pods:1]',
    SCOPES: 'Terminating',
    SELECTOR: 'PriorityClass',
  }
  const headers = Object.keys(hostColumns)
  const rows = [headers, headers.map((header) => cells[header] ?? '<none>')]
  const text = rows.map((row) => row.map((cell) => cell.padEnd(16)).join('')).join('\n')
  expect(factsIn(text).quotas).toMatchObject([{ scopes: ['Terminating', 'PriorityClass'] }])
})
