import { asMap, get, type Json, type JsonObject, listOf, topologyOf } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { nodeAnswer, onDifferentNodes, spreadOver } from '../steps/scheduling/anti-affinity.ts'
import { valueAt } from './conditions.ts'
import type { QuestionEntry, ConfigTest, Lens } from './step.ts'

/** Components with their own pods. */
export type PartId = 'controlPlane' | 'etcd' | 'coredns'

/** The dotted path of the workload of each component. */
export const homes: Readonly<Record<PartId, string>> = {
  controlPlane: 'controlPlane.statefulSet',
  etcd: 'controlPlane.backingStore.etcd.deploy.statefulSet',
  coredns: 'controlPlane.coredns.deployment',
}

/** The questions that keep the pods of each component on different nodes. */
export const nodeRules: Readonly<Record<PartId, QuestionEntry>> = {
  controlPlane: onDifferentNodes({
    choice: 'nodes-control-plane',
    app: 'vcluster',
    scheduling: `${homes.controlPlane}.scheduling`,
    help: 'Required: a pod without a free node stays Pending.',
  }),
  etcd: onDifferentNodes({
    choice: 'nodes-etcd',
    app: 'vcluster-etcd',
    scheduling: `${homes.etcd}.scheduling`,
    help: 'Required: a member without a free node stays Pending.',
  }),
  coredns: spreadOver({
    choice: 'nodes-coredns',
    app: null,
    path: `${homes.coredns}.topologySpreadConstraints`,
    over: 'nodes',
    help: 'With one node, the second pod stays Pending.',
  }),
}

export const replicasPath = (part: PartId): string =>
  part === 'coredns' ? `${homes.coredns}.replicas` : `${homes[part]}.highAvailability.replicas`

/** Number of pods of a component. */
export function replicasOf(effective: JsonObject, part: PartId): number {
  const value = valueAt(effective, replicasPath(part))
  return typeof value === 'number' ? value : 1
}

/** How the pods of a component are spread across nodes: `one per node`. */
export function spreadText(effective: JsonObject, part: 'controlPlane' | 'etcd'): string {
  const app = part === 'etcd' ? 'vcluster-etcd' : 'vcluster'
  const answer = nodeAnswer(valueAt(effective, `${homes[part]}.scheduling.affinity`), app)
  if (answer === 'always') return t`one per node`
  if (answer === 'if-possible') return t`one per node if possible`
  return answer === null ? t`custom rules` : t`any node`
}

const isData = (volume: Json): boolean => asMap(volume)['name'] === 'data'

/** The name of an existing volume claim for the data of the control plane. */
export const existingClaim: Lens = {
  name: 'claim',
  type: 'string',
  read: (volumes) => {
    const name = get(listOf(volumes).find(isData) ?? null, ['persistentVolumeClaim', 'claimName'])
    return typeof name === 'string' ? name : undefined
  },
  write: (volumes, name) => {
    const others = listOf(volumes).filter((volume) => !isData(volume))
    // An empty `persistentVolumeClaim` makes the page ask for the name as a value to fill in.
    return [{ name: 'data', persistentVolumeClaim: name === undefined ? {} : { claimName: name } }, ...others]
  },
}

/** Holds if the control-plane pods claim volumes for their data. */
export const claimsDisks: ConfigTest = ({ chart }, { effective }) =>
  topologyOf(effective, chart).data === 'claim'
