import { pluralSuffix, t } from '../../i18n/index.ts'
import { buildShellCommand } from '../../core/text/shell/command.ts'
import {
  listVolumeClaimRefs,
  type NamedWorkload,
  listNamedWorkloads,
  readObjectName,
  type RunbookContext,
  getSecretAndLeaseNames,
} from './runbook-context.ts'
import {
  wrapWithEtcdConnection,
  type EtcdAccess,
  findEtcdAccess,
  etcdctl,
  buildLocalEtcdctlCommand,
  buildEtcdCertificatesPrompt,
} from './stores/etcd-access.ts'
import { buildWaitForRolloutCommand } from './stores/procedure.ts'
import {
  type RunbookBlock,
  buildReleaseHelmCommand,
  isReleaseKnownToHelm,
  kubectl,
  type RunbookSection,
  runbookBlock,
} from './write.ts'
import { listLogOptions } from '../../core/text/shell/log-options.ts'

// The runbook's section "Verify": commands that show whether a new virtual cluster runs as configured, each
// with its expected output.

const etcdTableOption = ['--write-out', 'table'] as const

export function buildVerifySection(context: RunbookContext): RunbookSection {
  const { controlPlane, deployedEtcd } = context
  const blocks = [...buildHelmStatusChecks(context)]
  if (deployedEtcd) blocks.push(...buildPodChecks(context, deployedEtcd, describeEtcdPods(deployedEtcd)))
  blocks.push(
    ...buildPodChecks(context, controlPlane, describeControlPlanePods(controlPlane)),
    ...buildClaimChecks(context),
    ...buildLeaderChecks(context),
    ...buildEtcdChecks(context),
    ...buildDisruptionBudgetChecks(context),
  )
  return { id: 'verify', title: t`Verify`, blocks }
}

function buildHelmStatusChecks(context: RunbookContext): readonly RunbookBlock[] {
  if (!isReleaseKnownToHelm(context)) return []
  return [
    runbookBlock.command(
      buildReleaseHelmCommand(context, 'status'),
      t`STATUS should be "deployed". pending-install or pending-upgrade: a Helm run was interrupted.`,
    ),
  ]
}

function describeEtcdPods({ replicas }: NamedWorkload): string {
  const hasAtMostOnePod = replicas <= 1
  if (hasAtMostOnePod) return t`${replicas} etcd pod${pluralSuffix(replicas)}, all Running and ready.`
  return t`${replicas} etcd pods, all Running and ready, on different nodes if anti-affinity requires it.`
}

function describeControlPlanePods({ replicas }: NamedWorkload): string {
  const hasAtMostOnePod = replicas <= 1
  if (hasAtMostOnePod)
    return t`${replicas} control-plane pod${pluralSuffix(replicas)}, all Running and ready.`
  return t`${replicas} control-plane pods, all Running and ready, on different nodes if anti-affinity requires it.`
}

function buildPodChecks(
  context: RunbookContext,
  workload: NamedWorkload,
  expectedPods: string,
): readonly RunbookBlock[] {
  const { kind, kindAndName, selector, containerName } = workload
  // The events of the owner say why a pod does not exist.
  const ownerResource = kind === 'Deployment' ? 'replicasets' : 'statefulsets'
  return [
    runbookBlock.command(
      [
        buildWaitForRolloutCommand(context, workload),
        kubectl(context, 'get', 'pods', ['--selector', selector], ['--output', 'wide']),
      ],
      `${expectedPods} ${t`Pending: read the events of the pod. Missing: read those of its owner; a quota or the pod security level of the namespace may reject it. Restarting: read the log of the last run.`}`,
    ),
    runbookBlock.command(
      [
        kubectl(context, 'describe', `${ownerResource},pods`, ['--selector', selector]),
        kubectl(
          context,
          'logs',
          kindAndName,
          ...listLogOptions({ container: containerName, lineCount: 100 }),
        ),
      ],
      t`Only if something is wrong.`,
    ),
  ]
}

function buildClaimChecks(context: RunbookContext): readonly RunbookBlock[] {
  const claimRefs = listNamedWorkloads(context).flatMap(listVolumeClaimRefs)
  if (claimRefs.length === 0) return []
  return [
    runbookBlock.command(
      kubectl(context, 'get', ...claimRefs),
      t`Every volume should be Bound. Pending: the storage class is missing, or the volume waits for a pod that cannot be scheduled.`,
    ),
  ]
}

function buildLeaderChecks(context: RunbookContext): readonly RunbookBlock[] {
  const hasLeaderElection = context.controlPlane.replicas >= 2
  if (!hasLeaderElection) return []
  const { lease, leaseNamespace, leaseHolderSuffix } = getSecretAndLeaseNames(context)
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

function buildEtcdChecks(context: RunbookContext): readonly RunbookBlock[] {
  const access = findEtcdAccess(context)
  if (!access) return []
  const { deployedEtcd, controlPlane } = context
  const canRunEtcdctlInPod = deployedEtcd !== null && access.deployedContainer !== undefined
  if (canRunEtcdctlInPod) return [buildDeployedEtcdCheck(access, deployedEtcd.replicas)]
  return buildLocalEtcdChecks(access, controlPlane.replicas)
}

function buildDeployedEtcdCheck(access: EtcdAccess, memberCount: number): RunbookBlock {
  return runbookBlock.titledCommand(
    t`Check the members of etcd`,
    [
      etcdctl(access, 'member list', etcdTableOption),
      etcdctl(access, 'endpoint status', ['--cluster'], etcdTableOption),
      etcdctl(access, 'endpoint health', ['--cluster']),
    ],
    t`Every endpoint is healthy, ${memberCount} of ${memberCount} members are started, and exactly one is the leader. A missing member has lost its data or cannot reach the others on port 2380.`,
  )
}

/** Returns the checks of embedded or external etcd, which run on the user's machine. */
function buildLocalEtcdChecks(access: EtcdAccess, controlPlaneReplicas: number): readonly RunbookBlock[] {
  // Embedded etcd has one member in each replica of the control plane. The size of an external etcd is
  // unknown.
  const isExternal = access.statefulSetRef === null
  const expectedResult = isExternal
    ? t`The endpoint is healthy; all members are started and none is a learner.`
    : t`The endpoint is healthy; ${controlPlaneReplicas} members are started and none is a learner.`
  const queryScript = wrapWithEtcdConnection(
    access,
    buildLocalEtcdctlCommand(access, 'endpoint health'),
    buildLocalEtcdctlCommand(access, 'member list', etcdTableOption),
  )
  return [
    runbookBlock.text(
      t`Query etcd from your machine, with an etcdctl of the same minor version as the server.`,
    ),
    ...buildEtcdCertificatesPrompt(access),
    runbookBlock.titledCommand(t`Check the members of etcd`, queryScript, expectedResult),
  ]
}

function buildDisruptionBudgetChecks(context: RunbookContext): readonly RunbookBlock[] {
  const budgetNames = context.rendered.ofKind('PodDisruptionBudget').map(readObjectName)
  if (budgetNames.length === 0) return []
  return [
    runbookBlock.command(
      kubectl(context, 'get', ...budgetNames.map((name) => `pdb/${name}`)),
      t`ALLOWED DISRUPTIONS should be at least 1 while all pods are ready. 0 blocks every drain.`,
    ),
  ]
}
