import { expect, test } from 'vitest'
import type { RunningVirtualCluster } from './host-facts.ts'
import { parseKubectlOutput, predictHealthAfterNodeFailure } from './index.ts'

const pod = (role: 'control-plane' | 'etcd', node: string) => ({
  name: `${role}-${node}`,
  role,
  node,
  ready: true,
  state: 'Running',
  restarts: 0,
})

function stateWithout(off: readonly string[], item: Partial<RunningVirtualCluster>): string | undefined {
  const read = parseKubectlOutput('')
  if (!read.ok) throw new Error(read.message)
  const running: RunningVirtualCluster = {
    name: 'a',
    namespace: 'b',
    chart: null,
    kind: 'StatefulSet',
    distro: null,
    kubernetes: null,
    replicas: 1,
    ready: 1,
    etcd: null,
    pods: [pod('control-plane', 'n1')],
    claims: [],
    installer: null,
    ...item,
  }
  return predictHealthAfterNodeFailure({ ...read.facts, virtualClusters: [running] }, new Set(off))?.[0]
    ?.state
}

const three = ['n1', 'n2', 'n3']
const replicas = { replicas: 3, pods: three.map((node) => pod('control-plane', node)) }
const members = {
  etcd: { replicas: 3, ready: 3 },
  pods: [pod('control-plane', 'n4'), ...three.map((node) => pod('etcd', node))],
}

test.each([
  ['another node fails', ['n2'], {}, 'works'],
  ['the only pod is lost', ['n1'], {}, 'down'],
  ['etcd keeps its quorum', ['n1'], members, 'partly'],
  ['etcd loses its quorum', ['n1', 'n2'], members, 'down'],
  ['etcd survives, but not the control plane', ['n4'], members, 'down'],
  ['a replica is left, which may be an etcd member', ['n1', 'n2'], replicas, 'unknown'],
  ['a replica of a Deployment is left', ['n1', 'n2'], { ...replicas, kind: 'Deployment' as const }, 'partly'],
  ['pods were not read', [], { pods: null }, 'unknown'],
  ['only the release is known', [], { kind: null, replicas: null, pods: null }, 'unknown'],
  ['it is paused', [], { replicas: 0, pods: [] }, 'down'],
])('%s', (_, off, item, state) => expect(stateWithout(off, item)).toBe(state))
