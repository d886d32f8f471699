import { combineAlternatives } from '../../regexp-parts.ts'
import { withRestoreMentionAsEvidence, standaloneCauses } from '../standalone.ts'
import { settingEquals } from '../shared-conditions.ts'
import type { RepairStep, Symptom } from '../symptom.ts'

// The known messages that appear when etcd fails at the start. Later failures are in running-etcd.ts.

const replaceMemberSteps: readonly RepairStep[] = [
  { text: 'Back up the data of the healthy members.', runbook: 'back-up' },
  {
    text: 'Replace the member with an empty one, which copies the data from the others.',
    etcdMemberProcedure: 'replace-one',
  },
]

/** This cause applies only to Standalone. */
const staleMembersCause = standaloneCauses.staleEtcdMembersAfterRestore

/** The same cause, which also takes the mention of a restore in the pasted text as evidence. */
const staleMembersCauseWithRestoreEvidence = withRestoreMentionAsEvidence(staleMembersCause)

/**
 * Patterns for the field `proofPatternForRepairCommands` of a cause. The repair commands that change
 * something stay hidden until the user pastes output that matches the pattern. The patterns are strings, so
 * that placeholders can be replaced.
 */
export const checkOutputPatterns = {
  /** `etcdctl endpoint health` reports a healthy member. */
  healthyMember: '\\bis healthy\\b',
  /** `etcdctl endpoint status` has printed its table or its fields. */
  endpointStatus: 'IS LEADER|"ClusterID"',
  /** `kubectl get statefulset` shows that the only member is not ready. */
  onlyMemberDown: '$ETCD +0/1\\b',
  /** `vcluster certs check` has `| OK` in its table. */
  validCertificate: '\\|\\s*OK\\b',
}

const severalMembersPattern = combineAlternatives([
  /-etcd-[1-9]\b/, // a pod other than the first: `dev-etcd-1`
  /-etcd +\d\/[2-9]/, // a StatefulSet with several replicas: `dev-etcd  2/3`
])

/**
 * Source: the source code and manual of etcd.
 * @checked 2026-12-23
 */
export const etcdSymptoms: readonly Symptom[] = [
  // Source: etcd; SQLite.
  {
    id: 'disk-full',
    rankedAs: 'startup-failure',
    onlyFromSources: ['etcd', 'control-plane', 'kubelet', 'unknown'],
    alsoOccursWithoutVcluster: true,
    patterns: [/no space left on device/, /database or disk is full/, /kein Speicherplatz/i],
    meaning: 'The volume of the backing store is full.',
    causes: [
      {
        title: 'The volume is too small for the data',
        suspectSettingPaths: [
          'controlPlane.statefulSet.persistence.volumeClaim.size',
          'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.size',
        ],
        lintRuleId: 'size-small',
        checkCommand: 'kubectl exec $VC-0 --container=syncer --namespace=$NS -- df -h /data',
        outputIfConfirmed: 'Use% is close to 100%.',
        warningText:
          'Do not delete files in the data directory: without its WAL, the database cannot be used.',
        steps: [
          {
            text: 'Enlarge the volume claim. Restart the pod only if the file system does not grow within minutes.',
            commands: [
              'kubectl patch pvc/$PVC --patch={"spec":{"resources":{"requests":{"storage":"SIZE"}}}} --namespace=$NS',
            ],
          },
        ],
      },
      {
        title: 'The disk of the node is full',
        likelyFromSources: ['kubelet', 'node'],
        supportingPatterns: [/(?:\/tmp|\/var\/lib).*no space left|DiskPressure +True|HasDiskPressure/],
        checkCommand: 'kubectl describe node $NODE',
        outputIfConfirmed: 'DiskPressure is True.',
        steps: [{ text: 'Free space on the node, or move the pod to another one.' }],
      },
    ],
  },
  // Source: etcd server/etcdserver/bootstrap.go.
  {
    id: 'etcd-already-bootstrapped',
    rankedAs: 'startup-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [/has already been bootstrapped/],
    meaning: 'The etcd cluster knows this member, but its data directory is empty.',
    causes: [
      {
        title: 'The volume of this member was deleted or replaced',
        proofPatternForRepairCommands: checkOutputPatterns.healthyMember,
        lintRuleId: 'embedded-no-persistence',
        checkCommand: 'etcdctl endpoint health --cluster',
        outputIfConfirmed: 'A majority of the members is healthy.',
        warningText: 'Do not delete the volumes of the other members: they hold the only copy.',
        steps: replaceMemberSteps,
      },
      staleMembersCauseWithRestoreEvidence,
    ],
  },
  // Source: etcd rafthttp.
  {
    id: 'etcd-cluster-id',
    rankedAs: 'startup-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [/cluster ID mismatch/],
    meaning:
      'This etcd member belongs to another cluster than its peers: its data directory was recreated or restored separately.',
    causes: [
      {
        title: 'A member started with an empty volume and formed its own cluster',
        proofPatternForRepairCommands: checkOutputPatterns.endpointStatus,
        checkCommand: 'etcdctl endpoint status --write-out=fields --endpoints=$MEMBERS',
        outputIfConfirmed:
          'ClusterID differs between the members. Those with the data usually have the higher revision.',
        warningText:
          'Delete no volume before you know which member has the data. An empty one may have the larger DBSize.',
        steps: [
          {
            text: 'Back up a member that has the data.',
            etcdMemberProcedure: 'back-up-one',
          },
          {
            text: 'Make the members one cluster again, with that data.',
            etcdMemberProcedure: 'rejoin',
            runbook: 'restore',
          },
        ],
      },
      {
        title: 'Persistence of etcd is disabled',
        requiredConditions: [
          settingEquals(
            'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.enabled',
            false,
          ),
        ],
        lintRuleId: 'etcd-persistence-off',
        checkCommand: 'kubectl get pvc --namespace=$NS',
        outputIfConfirmed: 'No claim belongs to etcd.',
        steps: [
          { text: 'Create a new cluster with persistent etcd, and restore the latest snapshot there.' },
        ],
      },
      {
        title: 'Two virtual clusters share an external etcd or a volume',
        suspectSettingPaths: ['controlPlane.backingStore.etcd.external'],
        lintRuleId: 'external-etcd-shared',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'controlPlane.backingStore.etcd.external has the endpoint of another cluster.',
        steps: [{ text: 'Use a separate etcd for each virtual cluster.' }],
      },
      staleMembersCause,
    ],
  },
  // Source: etcd.
  {
    id: 'etcd-corrupt',
    rankedAs: 'startup-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [
      /ALARM CORRUPT/,
      /etcdserver: corrupt cluster/,
      /snap file is corrupt/,
      /walpb: crc mismatch/,
      /wal: (crc mismatch|max entry size limit exceeded)/,
      /failed to recover v3 backend from snapshot/,
      /panic: freepages|invalid database/,
      /tocommit\(\d+\) is out of range/,
      /Was the raft log corrupted, truncated, or lost/,
    ],
    meaning: 'The data of this etcd member is damaged.',
    causes: [
      {
        title: 'The node lost power, or the disk failed',
        proofPatternForRepairCommands: checkOutputPatterns.healthyMember,
        lintRuleId: 'storageclass-network-file',
        checkCommand: 'etcdctl endpoint health --cluster',
        outputIfConfirmed:
          'The answer shows whether a majority of the members is healthy. If no member can start, only a restore helps.',
        warningText: 'Do not delete the volume while it may hold the last copy.',
        steps: [
          {
            text: 'Back up a member that still runs. Its data is newer than any earlier backup.',
            runbook: 'back-up',
          },
          {
            text: 'With a healthy majority, replace the damaged member with an empty one.',
            etcdMemberProcedure: 'replace-one',
          },
          {
            text: 'Only without a healthy majority: restore that backup, or the latest one if no member runs.',
            runbook: 'restore',
          },
        ],
      },
      {
        title: 'The only etcd member is damaged, so it needs a restore',
        supportingPatterns: [/container not found \("etcd"\)|-etcd +0\/1\b/],
        excludingPatterns: [severalMembersPattern],
        requiredConditions: [
          settingEquals('controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas', 1),
        ],
        proofPatternForRepairCommands: checkOutputPatterns.onlyMemberDown,
        checkCommand: 'kubectl get statefulset/$ETCD --namespace=$NS',
        outputIfConfirmed: 'READY is 0/1.',
        warningText: 'Do not delete the volume while it may hold the last copy.',
        steps: [{ text: 'Keep a copy of the volume, then restore the latest backup.', runbook: 'restore' }],
      },
    ],
  },
  // Source: vcluster-docs safely-upgrade-etcd.
  {
    id: 'etcd-learners',
    rankedAs: 'startup-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [/too many learner members in cluster/],
    meaning:
      'etcd 3.6 does not start with these data: an older 3.5 has recorded several members as learners.',
    causes: [
      {
        title: 'etcd was upgraded to 3.6 without a late 3.5 release in between',
        suspectSettingPaths: ['controlPlane.backingStore.etcd.deploy.statefulSet.image.tag'],
        lintRuleId: 'etcd-upgrade-36',
        checkCommand:
          'kubectl get pods --output=custom-columns=NAME:.metadata.name,IMAGES:.spec.containers[*].image --namespace=$NS',
        outputIfConfirmed: 'etcd, or vCluster 0.29 or later, runs with 3.6.',
        warningText: 'Do not remove members or volumes for this.',
        steps: [
          { text: 'Return to the previous chart version or etcd image. The data is not damaged.' },
          {
            text: 'Run etcd 3.5.26 or later until all members are healthy.',
            commands: ['etcdctl endpoint health --cluster'],
          },
          { text: 'Then upgrade to 3.6 again.' },
        ],
      },
    ],
  },
  // Source: etcd.
  {
    id: 'etcd-downgrade',
    rankedAs: 'startup-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [
      /invalid downgrade; server version is lower than determined cluster version/,
      /cluster version of remote member is not compatible/,
    ],
    meaning: 'An older etcd cannot read data that a newer one has written.',
    causes: [
      {
        title: 'The chart or the etcd image was rolled back',
        suspectSettingPaths: ['controlPlane.backingStore.etcd.deploy.statefulSet.image.tag'],
        lintRuleId: 'etcd-downgrade',
        checkCommand:
          'kubectl get pods --output=custom-columns=NAME:.metadata.name,IMAGES:.spec.containers[*].image --namespace=$NS',
        outputIfConfirmed: 'The version of etcd is lower than before.',
        warningText: 'Do not delete the data directory.',
        steps: [
          {
            text: 'Return to the newer chart version or etcd image. To go back for good, restore a snapshot from before the upgrade.',
          },
        ],
      },
    ],
  },
  // Source: etcd.
  {
    id: 'etcd-member-count',
    rankedAs: 'startup-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [/member count is unequal/],
    meaning: 'The list of etcd members in the settings differs from the running etcd cluster.',
    causes: [
      {
        title: 'The number of etcd members was changed',
        suspectSettingPaths: ['controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas'],
        checkCommand: 'etcdctl member list',
        outputIfConfirmed: 'The list has another length than the number of replicas.',
        warningText: 'Do not delete volume claims of etcd.',
        steps: [{ text: 'Set the number of etcd members back to the old value.', editsValuesFile: true }],
      },
      staleMembersCauseWithRestoreEvidence,
    ],
  },
  // Source: etcd.
  {
    id: 'etcd-member-name',
    rankedAs: 'startup-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [/couldn't find local name "[^"]+" in the initial cluster configuration/],
    meaning: 'The member does not find itself in the list of members.',
    causes: [
      {
        title: 'extraArgs sets another name or list of members',
        suspectSettingPaths: [
          'controlPlane.backingStore.etcd.deploy.statefulSet.extraArgs',
          'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas',
        ],
        lintRuleId: 'etcd-replicas-changed',
        checkCommand: 'kubectl describe statefulset/$ETCD --namespace=$NS',
        outputIfConfirmed: '--initial-cluster does not contain the name of the pod.',
        steps: [{ text: 'Remove --name and --initial-cluster from extraArgs.', editsValuesFile: true }],
      },
    ],
  },
  // Source: etcd.
  {
    id: 'etcd-member-removed',
    rankedAs: 'startup-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [/the member has been permanently removed from the cluster/],
    meaning: 'This member was removed from the etcd cluster and cannot return with its old data.',
    causes: [
      {
        title: 'The replicas were reduced and raised again',
        proofPatternForRepairCommands: checkOutputPatterns.healthyMember,
        lintRuleId: 'etcd-replicas-changed',
        checkCommand: 'etcdctl endpoint health --cluster',
        outputIfConfirmed: 'A majority of the members is healthy.',
        warningText: 'Delete nothing before a majority is healthy.',
        steps: replaceMemberSteps,
      },
      staleMembersCauseWithRestoreEvidence,
    ],
  },
  // Source: vcluster-docs, corporate-proxy.
  {
    id: 'proxy-blocks-etcd',
    rankedAs: 'startup-failure',
    patterns: [/TCP_DENIED\/\d+ .*CONNECT \S+-etcd\S*:2379/],
    meaning: 'The connection to etcd goes through your proxy, which rejects it.',
    causes: [
      {
        title: 'NO_PROXY lacks the Service of etcd',
        suspectSettingPaths: ['controlPlane.statefulSet.env'],
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'NO_PROXY does not contain $VC-etcd.',
        steps: [
          {
            text: 'Add the name in the message and its headless Service to NO_PROXY in controlPlane.statefulSet.env.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
]
