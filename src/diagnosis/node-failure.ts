import { t } from '../i18n/index.ts'
import type { JsonObject } from '../core/text/json.ts'
import { formatCommandText } from '../core/text/shell/command.ts'
import { getAtPath } from '../core/text/values/tree.ts'
import { mayBeInNamespace, type VirtualCluster } from './evidence/clusters.ts'
import type { ParsedOutput, PastedObject } from './evidence/evidence.ts'
import type { PrintedRepairStep } from './steps.ts'
import { replicaCountPaths } from './adapt-setting.ts'

// Recognises in pasted output that a highly available virtual cluster has lost a node or a member (a pod of
// its control plane or etcd).

/** Lists the pods of a control plane and its etcd, as far as the text shows them. */
const findMemberPods = (
  { objects }: ParsedOutput,
  { name, namespace }: VirtualCluster,
): readonly PastedObject[] =>
  objects.filter(
    (object) =>
      object.kind === 'pod' &&
      object.name.startsWith(name) &&
      // The rest of the name is `-0` or `-etcd-0`.
      /^(?:-etcd)?-\d+$/.test(object.name.slice(name.length)) &&
      mayBeInNamespace(object, namespace),
  )

/**
 * Checks whether the control plane or its etcd has several pods, by the values or, without them, by the pods
 * in the text.
 */
const isHighlyAvailable = (members: readonly PastedObject[], values: JsonObject | null): boolean =>
  values
    ? Object.values(replicaCountPaths).some((path) => Number(getAtPath(values, path) ?? 1) > 1)
    : members.some(({ name }) => !name.endsWith('-0'))

/**
 * Checks whether a highly available cluster lacks one of its members. Any change of the values would then
 * restart the others.
 */
export function isMemberMissing(
  evidence: ParsedOutput,
  cluster: VirtualCluster,
  values: JsonObject | null,
): boolean {
  const members = findMemberPods(evidence, cluster)
  return isHighlyAvailable(members, values) && members.some(({ isReady }) => isReady === false)
}

export interface FailedNode {
  readonly name: string
  /** The number of the node that stands for it in the failure simulation: pod `-1` runs on node 2. */
  readonly simulated: string
}

/** Returns the failed node of a highly available cluster; null for all other faults. */
export function findFailedNode(
  evidence: ParsedOutput,
  cluster: VirtualCluster,
  values: JsonObject | null,
): FailedNode | null {
  const node = evidence.objects.find(({ kind, isReady }) => kind === 'node' && isReady === false)
  const members = findMemberPods(evidence, cluster)
  if (!node || !isHighlyAvailable(members, values)) return null
  const lostPod =
    members.find((object) => object.node === node.name) ?? members.find(({ isReady }) => isReady === false)
  const podOrdinal = Number(lostPod?.name.at(-1) ?? 0)
  return { name: node.name, simulated: String(podOrdinal + 1) }
}

/**
 * Returns the step that runs the failure simulation, which shows what still works without the node, and what
 * to do.
 */
export const buildWhatIfStep = ({ simulated }: FailedNode, files: readonly string[]): PrintedRepairStep => ({
  text: t`See what still works without this node, and what to do now.`,
  changes: false,
  commands: [
    formatCommandText('vcluster-wizard whatif', ...files.map((file) => ['--file', file] as const), [
      '--node-off',
      simulated,
    ]),
  ],
})
