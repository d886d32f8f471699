import { describe, expect, test } from 'vitest'
import type { Io } from '../command.ts'
import { run } from '../main.ts'

/** Runs the command with a values file or standard input in memory. */
async function runCommand(
  args: readonly string[],
  input = '',
): Promise<{ code: number; out: string; err: string }> {
  const written = { out: '', err: '' }
  const bytes = new TextEncoder().encode(input)
  const io: Io = {
    stdin: (async function* () {
      yield bytes
    })(),
    readFile: () => Promise.resolve(bytes),
    writeFile: () => Promise.reject(new Error('EROFS')),
    out: (text) => {
      written.out += text
      return Promise.resolve()
    },
    err: (text) => {
      written.err += text
    },
  }
  return { code: await run([...args], io), ...written }
}

const whatif = (args: readonly string[], input = '') => runCommand(['whatif', ...args], input)

const threeOfEach = `controlPlane:
  statefulSet: { highAvailability: { replicas: 3 } }
  backingStore: { etcd: { deploy: { enabled: true, statefulSet: { highAvailability: { replicas: 3 } } } } }
`

describe('one values file', () => {
  test('prints sentences for each failure, and keeps the short answers in JSON', async () => {
    const { code, out } = await whatif(['-f', 'x', '--nodes', '3'], threeOfEach)
    expect(code).toBe(0)
    expect(out).toMatch(
      /^A control-plane pod:\n +API +works as usual\n +New pods +pods start up to 2 min late$/m,
    )
    const json = await whatif(['-f', 'x', '--nodes', '3', '--output', 'json'], threeOfEach)
    expect(json.out).toContain('"API": "some fail, up to 75 s"')
    expect(json.out).toContain('"New pods": "late, may hang"')
  })

  test('with deployed etcd, a dead node may restart a second pod, and drains lose a few requests', async () => {
    const { out: highlyAvailable } = await runCommand(['init'])
    const { out } = await whatif(['-f', 'x', '--nodes', '3'], highlyAvailable)
    expect(out).toMatch(/^Node .*:\n +API +.*a surviving control-plane pod may restart$/m)
    expect(out).toMatch(/^All nodes are upgraded in turn:\n +API +works, but a few requests may fail$/m)
    expect(out).toMatch(/drain.*:\n +API +works, but a few requests may fail$/m)
  })

  test('a failed node: what works, and how to take the node out of service', async () => {
    const { out } = await whatif(['--nodes', '3', '--node-off', '1'])
    expect(out).toMatch(/^ {2}API +Unavailable/m)
    expect(out).toContain(
      'kubectl taint node NODE node.kubernetes.io/out-of-service=nodeshutdown:NoExecute\n',
    )
  })

  test.each([
    [[], 'NAMESPACE'],
    [['--namespace', 'tenants'], 'tenants'],
  ])('commands have only a stated namespace: %j', async (args, namespace) => {
    const { out } = await whatif(['-f', 'x', '--nodes', '3', '-o', 'json', ...args], threeOfEach)
    expect(out).toContain(`kubectl delete pod POD --namespace=${namespace}`)
  })

  test('a failed zone takes down all its nodes', async () => {
    const args = ['-f', 'x', '--nodes', '6', '--zones', '3', '--zone-off', 'b', '-o', 'json']
    expect(JSON.parse((await whatif(args, threeOfEach)).out)).toMatchObject({ off: { nodes: ['3', '4'] } })
  })

  test('an upgrade of all nodes: what the API survives afterwards', async () => {
    const { out } = await whatif(['-f', 'x', '--nodes', '3', '--drain', '2', '-o', 'json'], threeOfEach)
    expect(JSON.parse(out)).toMatchObject({
      outlives: { node: 'as placed' },
      off: { event: { drain: '2' }, outcome: { refused: [] } },
      upgrade: { outlives: { node: 'no' }, refused: [], evict: [expect.stringContaining('-etcd-')] },
    })
  })

  test.each([
    [['--nodes', '3', '--drain', '1', '--node-off', '2'], '--drain cannot be combined'],
    [['--nodes', '3', '--node-off', '4'], 'nodes are 1, 2, 3'],
    [['--nodes', '3', '--zone-off', 'a'], '--zone-off a'],
    [['--nodes', 'many'], '--nodes takes a whole number'],
    [['-o', 'yaml'], '--output takes text, json'],
    [['--batch', '--nodes', '3'], '--batch takes no other option'],
  ])('%j is a usage error', async (args, message) => {
    const { code, err } = await whatif(args)
    expect(code).toBe(2)
    expect(err).toContain(message)
  })

  test('rejected values are reported with their place', async () => {
    const { code, err } = await whatif(['-f', 'x'], 'controlPlane:\n  replicas: 3\n')
    expect(code).toBe(1)
    expect(err).toMatch(/^x:2:/)
  })
})

test('a batch answers each line, even after an invalid one', async () => {
  const line = {
    id: 'one',
    cluster: { nodes: [['a1', 'a']], kube: 35 },
    vcluster: { store: 'sqlite' },
    event: { disks: ['cp-0'] },
  }
  const lines = [
    JSON.stringify(line),
    '{',
    JSON.stringify({ ...line, id: 2, event: { nodes: ['b7'] } }),
    JSON.stringify({ ...line, id: 3, vcluster: { store: 'paper' } }),
  ]
  const { out } = await whatif(['--batch'], lines.join('\n'))
  const answers = out
    .trim()
    .split('\n')
    .map((text) => JSON.parse(text) as unknown)
  expect(answers).toMatchObject([
    { id: 'one', api: { state: 'lost' }, pending: [], outlives: { node: 'no', zone: 'no' } },
    { id: null, error: { kind: 'schema' } },
    { id: 2, error: { message: 'event.nodes: there is no "b7".' } },
    {
      id: 3,
      error: { message: 'vcluster.store must be one of sqlite, embedded-etcd, deployed-etcd, external.' },
    },
  ])
})

test('Standalone has machines instead of pods', async () => {
  const args = ['-f', 'x', '--nodes', '2', '--node-off', '2']
  const { out } = await whatif(args, 'controlPlane: {standalone: {enabled: true}}')
  expect(out).toMatch(/Machine 1 +control plane, workloads\n +Machine 2 +workloads\n/)
  expect(out).toMatch(/With 2 off:\n +API +Keeps working/)
})
