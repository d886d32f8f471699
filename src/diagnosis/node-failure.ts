import { t } from '../i18n/index.ts'
import type { JsonObject } from '../core/text/json.ts'
import { commandText } from '../core/text/shell/command.ts'
import { get } from '../core/text/values/tree.ts'
import { isInNamespace, type VirtualCluster } from './evidence/clusters.ts'
import type { Evidence, SeenObject } from './evidence/evidence.ts'
import { replicaSettings } from './setting.ts'
import type { WordedStep } from './steps.ts'

/** The pods of a control plane and its etcd, as far as the text shows them. */
const membersIn = ({ objects }: Evidence, { name, namespace }: VirtualCluster): readonly SeenObject[] =>
  objects.filter(
    (one) =>
      one.kind === 'pod' &&
      one.name.startsWith(name) &&
      /^(?:-etcd)?-\d+$/.test(one.name.slice(name.length)) &&
      isInNamespace(one, namespace),
  )

/** Whether the control plane or its etcd has several pods, by the values or, without them, by the pods in the text. */
const isHighlyAvailable = (members: readonly SeenObject[], values: JsonObject | null): boolean =>
  values
    ? Object.values(replicaSettings).some((path) => Number(get(values, path) ?? 1) > 1)
    : members.some(({ name }) => !name.endsWith('-0'))

/** A highly available cluster without one of its members. Any change of the values would restart the others. */
export function isMemberMissing(
  evidence: Evidence,
  cluster: VirtualCluster,
  values: JsonObject | null,
): boolean {
  const members = membersIn(evidence, cluster)
  return isHighlyAvailable(members, values) && members.some(({ isReady }) => isReady === false)
}

/** A failed node, and the number of the simulated one that stands for it: pod `-1` runs on node 2. */
export interface FailedNode {
  readonly name: string
  readonly simulated: string
}

/** The failed node of a highly available cluster; null for all other faults. */
export function findFailedNode(
  evidence: Evidence,
  cluster: VirtualCluster,
  values: JsonObject | null,
): FailedNode | null {
  const node = evidence.objects.find(({ kind, isReady }) => kind === 'node' && isReady === false)
  const members = membersIn(evidence, cluster)
  if (!node || !isHighlyAvailable(members, values)) return null
  const lost =
    members.find((one) => one.node === node.name) ?? members.find(({ isReady }) => isReady === false)
  return { name: node.name, simulated: String(Number(lost?.name.at(-1) ?? 0) + 1) }
}

/** What if shows what still works without the node, and the commands for this moment. */
export const whatIf = ({ simulated }: FailedNode, files: readonly string[]): WordedStep => ({
  text: t`See what still works without this node, and what to do now.`,
  changes: false,
  commands: [
    commandText('vcluster-wizard whatif', ...files.map((file) => ['--file', file] as const), [
      '--node-off',
      simulated,
    ]),
  ],
})
