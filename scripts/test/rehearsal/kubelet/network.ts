import { randomInt } from 'node:crypto'
import type { StatefulSet } from 'kubernetes-types/apps/v1.js'
import type { Pod, Service } from 'kubernetes-types/core/v1.js'
import type { LabClient } from '../../drills/simulator/client.ts'
import { hasReadyCondition, type Stored } from '../../drills/simulator/objects.ts'

export interface PodNetwork {
  /** A name keeps its address, so that a hosts file stays valid when a pod is recreated. */
  readonly addressOf: (pod: string) => string
  /** Stands in for the cluster's DNS. */
  readonly hostsFile: (pod: string) => Promise<string>
}

/** Members that do not exist yet need a name, too. */
export const ordinals = [0, 1, 2, 3, 4]

export const hasLabels = ({ metadata }: Stored<Pod>, labels: Readonly<Record<string, string>>): boolean =>
  Object.entries(labels).every(([key, value]) => metadata.labels?.[key] === value)

/** Gives each pod of a namespace a loopback address. */
export function createNetwork(client: LabClient, namespace: string): PodNetwork {
  const subnet = randomInt(2, 255)
  const names: string[] = []
  function addressOf(pod: string): string {
    if (!names.includes(pod)) names.push(pod)
    return `127.0.${subnet}.${names.indexOf(pod) + 1}`
  }
  const line = (pod: string, name: string) =>
    [
      addressOf(pod),
      name,
      ...['', '.svc', '.svc.cluster.local'].map((end) => `${name}.${namespace}${end}`),
    ].join(' ')

  async function hostsFile(pod: string): Promise<string> {
    const [sets, services, pods] = await Promise.all([
      client.list<StatefulSet>(`/apis/apps/v1/namespaces/${namespace}/statefulsets`),
      client.list<Service>(`/api/v1/namespaces/${namespace}/services`),
      client.list<Pod>(`/api/v1/namespaces/${namespace}/pods`),
    ])
    const members = sets.flatMap(({ metadata: { name }, spec }) =>
      ordinals.map((ordinal) => line(`${name}-${ordinal}`, `${name}-${ordinal}.${spec.serviceName}`)),
    )
    const endpoints = services.flatMap(({ metadata, spec: { selector } }) =>
      pods
        .filter((peer) => selector && hasLabels(peer, selector) && hasReadyCondition(peer))
        .map((peer) => line(peer.metadata.name, metadata.name)),
    )
    return [`${addressOf(pod)} localhost ${pod}`, ...members, ...endpoints, ''].join('\n')
  }
  return { addressOf, hostsFile }
}
