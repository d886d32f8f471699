import { pluralSuffix, t } from '../../../i18n/index.ts'
import { buildShellCommand } from '../../text/shell/command.ts'
import {
  listVolumeClaimRefs,
  type NamedWorkload,
  listNamedWorkloads,
  readObjectName,
  type RunbookContext,
  getSecretAndLeaseNames,
} from './runbook-context.ts'
import {
  runWithEtcdConnection,
  findEtcdAccess,
  etcdctl,
  localEtcdctl,
  askForEtcdCertificates,
} from './stores/etcd-access.ts'
import { buildWaitForRolloutCommand } from './stores/procedure.ts'
import {
  type RunbookBlock,
  buildReleaseHelmCommand,
  isReleaseKnownToHelm,
  kubectl,
  type SectionWriter,
  runbookBlock,
} from './write.ts'

// The runbook's section "Verify": commands that show whether a new virtual cluster runs as configured, each
// with its expected output.

const describeEtcdPods = ({ replicas }: NamedWorkload): string =>
  replicas > 1
    ? t`${replicas} etcd pods, all Running and ready, on different nodes if anti-affinity requires it.`
    : t`${replicas} etcd pod${pluralSuffix(replicas)}, all Running and ready.`

const describeControlPlanePods = ({ replicas }: NamedWorkload): string =>
  replicas > 1
    ? t`${replicas} control-plane pods, all Running and ready, on different nodes if anti-affinity requires it.`
    : t`${replicas} control-plane pod${pluralSuffix(replicas)}, all Running and ready.`

function buildPodChecks(
  facts: RunbookContext,
  workload: NamedWorkload,
  expected: string,
): readonly RunbookBlock[] {
  const { kind, kindAndName, selector, containerName } = workload
  // The events of the owner say why a pod does not exist.
  const ownerResource = kind === 'Deployment' ? 'replicasets' : 'statefulsets'
  return [
    runbookBlock.command(
      [
        buildWaitForRolloutCommand(facts, workload),
        kubectl(facts, 'get', 'pods', ['--selector', selector], ['--output', 'wide']),
      ],
      `${expected} ${t`Pending: read the events of the pod. Missing: read those of its owner; a quota or the pod security level of the namespace may reject it. Restarting: read the log of the last run.`}`,
    ),
    runbookBlock.command(
      [
        kubectl(facts, 'describe', `${ownerResource},pods`, ['--selector', selector]),
        kubectl(facts, 'logs', kindAndName, ['--container', containerName], ['--tail', '100']),
      ],
      t`Only if something is wrong.`,
    ),
  ]
}

function buildClaimChecks(facts: RunbookContext): readonly RunbookBlock[] {
  const refs = listNamedWorkloads(facts).flatMap(listVolumeClaimRefs)
  if (refs.length === 0) return []
  return [
    runbookBlock.command(
      kubectl(facts, 'get', ...refs),
      t`Every volume should be Bound. Pending: the storage class is missing, or the volume waits for a pod that cannot be scheduled.`,
    ),
  ]
}

function buildLeaderChecks(facts: RunbookContext): readonly RunbookBlock[] {
  if (facts.controlPlane.replicas < 2) return []
  const { lease, leaseNamespace, leaseHolderSuffix } = getSecretAndLeaseNames(facts)
  const output = 'jsonpath={.spec.holderIdentity}{"\\n"}{.spec.renewTime}{"\\n"}'
  return [
    runbookBlock.command(
      buildShellCommand(
        'kubectl get',
        `lease/${lease}`,
        ['--output', output],
        ['--namespace', leaseNamespace],
      ),
      t`You should see the name of the leader pod followed by "${leaseHolderSuffix}", and a time that advances. All replicas serve the API; only the leader runs the controllers and the syncer. No Lease: the control plane is not allowed to write Leases, so check its Role.`,
    ),
  ]
}

function buildEtcdChecks(facts: RunbookContext): readonly RunbookBlock[] {
  const { deployedEtcd, controlPlane } = facts
  const access = findEtcdAccess(facts)
  const tableOutput = ['--write-out', 'table'] as const
  const anyReadyMember = null
  if (!access) return []
  // Deployed etcd has etcdctl in its container. Any other etcd is queried from the reader's machine.
  if (deployedEtcd && access.container)
    return [
      runbookBlock.command(
        [
          etcdctl(access, anyReadyMember, 'member list', tableOutput),
          etcdctl(access, anyReadyMember, 'endpoint status', ['--cluster'], tableOutput),
          etcdctl(access, anyReadyMember, 'endpoint health', ['--cluster']),
        ],
        t`Every endpoint is healthy, ${deployedEtcd.replicas} of ${deployedEtcd.replicas} members are started, and exactly one is the leader. A missing member has lost its data or cannot reach the others on port 2380.`,
      ),
    ]
  return [
    runbookBlock.text(
      t`Query etcd from your machine, with an etcdctl of the same minor version as the server.`,
    ),
    ...askForEtcdCertificates(access),
    runbookBlock.command(
      runWithEtcdConnection(
        access,
        access.ref,
        localEtcdctl(access, 'endpoint health'),
        localEtcdctl(access, 'member list', tableOutput),
      ),
      // An external etcd has no StatefulSet (`ref`), so the number of its members is unknown.
      access.ref === null
        ? t`The endpoint is healthy; all members are started and none is a learner.`
        : t`The endpoint is healthy; ${controlPlane.replicas} members are started and none is a learner.`,
    ),
  ]
}

function buildDisruptionBudgetChecks(facts: RunbookContext): readonly RunbookBlock[] {
  const budgets = facts.rendered.ofKind('PodDisruptionBudget').map(readObjectName)
  if (budgets.length === 0) return []
  return [
    runbookBlock.command(
      kubectl(facts, 'get', ...budgets.map((name) => `pdb/${name}`)),
      t`ALLOWED DISRUPTIONS should be at least 1 while all pods are ready. 0 blocks every drain.`,
    ),
  ]
}

export const writeVerifySection: SectionWriter = (facts) => {
  const { controlPlane, deployedEtcd } = facts
  return {
    id: 'verify',
    title: t`Verify`,
    blocks: [
      ...(isReleaseKnownToHelm(facts)
        ? [
            runbookBlock.command(
              buildReleaseHelmCommand(facts, 'status'),
              t`STATUS should be "deployed". pending-install or pending-upgrade: a Helm run was interrupted.`,
            ),
          ]
        : []),
      ...(deployedEtcd ? buildPodChecks(facts, deployedEtcd, describeEtcdPods(deployedEtcd)) : []),
      ...buildPodChecks(facts, controlPlane, describeControlPlanePods(controlPlane)),
      ...buildClaimChecks(facts),
      ...buildLeaderChecks(facts),
      ...buildEtcdChecks(facts),
      ...buildDisruptionBudgetChecks(facts),
    ],
  }
}
