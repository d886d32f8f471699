import { t } from '../../../i18n/index.ts'
import { deletesClaimsWithStatefulSet } from '../../cluster/topology/workloads.ts'
import { isGitOps, getInstallerOfDownload } from '../../exchange/installers/tools.ts'
import { wordWithShellVariables } from '../../text/shell/command.ts'
import { declarePlaceholderVariable } from '../../text/shell/compose.ts'
import { buildApplyChangeBlocks, addGitOpsPause } from './installers.ts'
import {
  listVolumeClaimRefs,
  type NamedWorkload,
  listNamedWorkloads,
  type RunbookContext,
} from './runbook-context.ts'
import { jsonVariableSlot, toJsonWordWithVariables } from './stores/procedure.ts'
import { type RunbookBlock, kubectl, type SectionWriter, runbookBlock } from './write.ts'

// The runbook's section "Scale": how to change the number of replicas, and how to expand the volumes.

const replicasSetting = 'controlPlane.statefulSet.highAvailability.replicas'

/** Says how the number of replicas can change, which depends on the backing store. */
function adviseOnReplicas({ topology, deployedEtcd }: RunbookContext): readonly string[] {
  if (topology.store === 'sqlite') return [t`SQLite is a file in one pod, so it allows only one replica.`]
  if (topology.store === 'embedded-etcd')
    return [
      t`Set ${replicasSetting} to 1, 3 or 5 and upgrade; members join automatically. To scale down, go one step at a time and check the member list in between.`,
    ]
  return [
    t`Set ${replicasSetting} to any number and upgrade. Two replicas are enough to survive the loss of one: they need no quorum.`,
    ...(deployedEtcd
      ? [
          t`Do not change the number of etcd members (${deployedEtcd.replicas}), except to 0 and back: new members would form a separate cluster. For more members, migrate to embedded etcd or recreate the virtual cluster.`,
        ]
      : []),
  ]
}

/** Claims must be expanded manually, because the claim template of a StatefulSet is immutable. */
function buildVolumeExpansionBlocks(facts: RunbookContext, workload: NamedWorkload): readonly RunbookBlock[] {
  const refs = listVolumeClaimRefs(workload)
  if (refs.length === 0) return []
  if (deletesClaimsWithStatefulSet(workload.object))
    return [
      runbookBlock.text(
        t`The volumes of ${workload.kindAndName} are deleted with their StatefulSet. Set their retention policy to Retain and upgrade before you expand them.`,
      ),
    ]
  const patch = toJsonWordWithVariables(
    { spec: { resources: { requests: { storage: jsonVariableSlot } } } },
    wordWithShellVariables('$SIZE'),
  )
  const installer = getInstallerOfDownload(facts.config)
  return [
    runbookBlock.text(
      t`The volumes of ${workload.kindAndName} can be expanded manually if their storage class allows it (allowVolumeExpansion). They cannot shrink.`,
    ),
    runbookBlock.command(
      [
        declarePlaceholderVariable('SIZE', '20Gi'),
        ...refs.map((ref) => kubectl(facts, 'patch', ref, ['--patch', patch])),
        kubectl(facts, 'get', ...refs),
      ],
      t`Continue when CAPACITY shows the new size.`,
    ),
    runbookBlock.text(
      t`Set the new size in the values. Then replace the StatefulSet, and finish these steps in one go: until the upgrade, nothing replaces its pods.`,
    ),
    runbookBlock.text(t`The upgrade replaces the control-plane pods.`),
    ...addGitOpsPause(
      [
        runbookBlock.command(
          kubectl(facts, 'delete', workload.kindAndName, ['--cascade', 'orphan']),
          t`The pods keep running. Without --cascade=orphan, Kubernetes would delete them.`,
        ),
      ],
      installer,
      buildApplyChangeBlocks({ after: facts, installer, isPaused: isGitOps(installer), keepsVersions: true }),
    ),
  ]
}

export const writeScaleSection: SectionWriter = (facts) => ({
  id: 'scale',
  title: t`Scale`,
  blocks: [
    ...runbookBlock.list(adviseOnReplicas(facts)),
    runbookBlock.text(t`Change replicas in the values, not with kubectl: the next upgrade would undo that.`),
    ...listNamedWorkloads(facts).flatMap((workload) => buildVolumeExpansionBlocks(facts, workload)),
  ],
})
