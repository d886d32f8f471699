import { expect, test } from 'vitest'
import { summariseHostCluster, parseKubectlOutput } from './index.ts'

const clusterIn = (...lines: readonly string[]) => {
  const read = parseKubectlOutput(lines.join('\n'))
  return read.ok && summariseHostCluster(read.facts)
}

test('nodes that cannot run the control plane do not count, nor do their zones', () =>
  expect(
    clusterIn(
      'NAME   STATUS                     ROLES           AGE   VERSION   ZONE',
      'a      Ready                      control-plane   5d    v1.34.1   eu-1a',
      'b      Ready                      <none>          5d    v1.33.5   eu-1b',
      'c      NotReady                   <none>          5d    v1.33.5   eu-1c',
      'd      Ready,SchedulingDisabled   <none>          5d    v1.33.5   eu-1d',
    ),
  ).toEqual({ platform: 'bare-metal', kubeVersion: '1.34', nodes: 1, zones: 1 }))

test.each([
  ['v1.34.1+k3s1', 'k3s'],
  ['v1.34.1+rke2r1', 'rke2'],
])('a node of %s is %s', (version, platform) =>
  expect(
    clusterIn(
      'NAME   STATUS   ROLES           AGE   VERSION',
      `a      Ready    control-plane   5d    ${version}`,
    ),
  ).toMatchObject({ platform }),
)

test('without workers, pods run on the control-plane nodes', () =>
  expect(
    clusterIn(
      'NAME                 STATUS   ROLES           AGE   VERSION',
      'kind-control-plane   Ready    control-plane   5d    v1.34.1',
    ),
  ).toMatchObject({ nodes: 1 }))

const rows = (zone: string): readonly string[] => [
  `NAME   STATUS   ROLES    AGE   VERSION${zone}`,
  'b      Ready    <none>   5d    v1.33.5',
]

test('zones that were not read are not known, and nodes without a label have none', () => {
  expect(clusterIn(...rows(''))).toMatchObject({ nodes: 1, zones: null })
  expect(clusterIn(...rows('   ZONE'))).toMatchObject({ nodes: 1, zones: 0 })
  expect(clusterIn('Hello')).toEqual({ platform: null, kubeVersion: null, nodes: null, zones: null })
})
