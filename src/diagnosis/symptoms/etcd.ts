import { combineAlternatives } from '../regexp-parts.ts'
import { applyValuesCommandMarker, restartControlPlaneCommand, buildSyncerLogCommand } from './commands.ts'
import { withRestoreMentionAsEvidence, standaloneCauses } from './standalone.ts'
import { componentOutsideVcluster, settingEquals } from './shared-conditions.ts'
import type { RepairStep, Symptom } from './symptom.ts'

// The known messages that appear when etcd fails or its clients cannot use it, each with its possible causes
// and their repair. These fields need an explanation:
// - `rankedAs`: the stage at which such a failure typically occurs. If a log shows several symptoms, the one
//   of the earliest stage is taken as the cause of the others.
// - `onlyFromSources`: the symptom counts only in log lines of these programs.
// - `likelyFromSources`, `supportingPatterns`: a line of these programs, or a match in the pasted text, makes
//   a cause more likely.
// - `etcdMemberProcedure`: the step takes its commands from this procedure of the runbook.
//
// The diagnosis replaces these placeholders:
// - `$VC` and `$NS`: the name and namespace of the virtual cluster
// - `$ETCD`: the StatefulSet that runs etcd
// - `$MEMBERS`: the URLs of the etcd members
// - `$POD`, `$PVC` and `$NODE`: the affected pod, volume claim and node
//
// The user fills in SIZE and REVISION.
//
// In a list of commands, `applyValuesCommandMarker` stands for the command that applies the values file, such
// as `helm upgrade`.

const membersStartInOrderCondition = settingEquals(
  'controlPlane.backingStore.etcd.deploy.statefulSet.scheduling.podManagementPolicy',
  'OrderedReady',
)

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
const checkOutputPatterns = {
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
 * Matches a log in which etcd reports two different peers as unhealthy. A report is a line such as `prober
 * detected unhealthy status … "remote-peer-id":"8e9e05c5"`.
 */
const twoUnhealthyPeersPattern = new RegExp(
  [
    // 1. Look ahead to the end of the first report, and remember its peer. JavaScript never retries a
    //    lookahead with a later report. Comparing every pair of reports would take quadratic time.
    String.raw`^(?=(?<upToFirstReport>[^]*?unhealthy status.*?"remote-peer-id":"(?<firstPeerId>\w+)"))`,
    // 2. A lookahead does not move forward, so now skip the text that it has seen.
    String.raw`\k<upToFirstReport>`,
    // 3. Find a later report whose peer is not the remembered one.
    String.raw`[^]*unhealthy status.*"remote-peer-id":"(?!\k<firstPeerId>")`,
  ].join(''),
)

const maxAddressLength = 60

/**
 * Matches a rejected certificate, except in a server's line `TLS handshake error from 10.0.0.5:4711: remote
 * error: …`.
 */
const badCertificatePattern = new RegExp(
  String.raw`(?<!handshake error from \S{1,${maxAddressLength}} )remote error: tls: bad certificate`,
)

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
  // Source: etcd rafthttp.
  {
    id: 'etcd-member-down',
    rankedAs: 'store-or-dependency-failure',
    onlyFromSources: ['etcd', 'control-plane'],
    alsoOccursWithoutVcluster: true,
    patterns: [
      /prober detected unhealthy status.*"remote-peer-id":"\w+".*(?:i\/o timeout|no route to host|connection refused)/,
      /dial tcp \S+:2380: (?:i\/o timeout|connect: no route|connect: connection refused)/,
      /lost the TCP streaming connection with peer/,
    ],
    meaning:
      'An etcd member does not answer. The others are slower meanwhile, and store the data as long as a majority runs.',
    causes: [
      {
        title: 'One etcd member or its node is down',
        checkCommand: 'kubectl get pods --output=wide --namespace=$NS',
        outputIfConfirmed: 'The pod of one member is not Running, or its node does not answer.',
        warningText: 'Do not delete volume claims, and do not change values while a member is missing.',
        steps: [
          {
            text: 'Find out why this pod or node is down. When it is back, the member joins and copies what it missed.',
          },
        ],
      },
      {
        title: 'More than half of the etcd members are down',
        supportingPatterns: [twoUnhealthyPeersPattern],
        checkCommand: 'kubectl get pods --output=wide --namespace=$NS',
        outputIfConfirmed: 'Of 3 members, fewer than 2 run.',
        warningText:
          'Do not delete volume claims, scale down, or change values: the last member may hold the only copy.',
        steps: [
          { text: 'Bring a node or pod back: a majority elects a leader by itself.' },
          {
            text: 'If that fails, back up the member that still runs. It needs no quorum for that, and has the newest data.',
            runbook: 'back-up',
          },
          {
            text: 'Only if the volumes of the majority are lost: delete their claims and pods, wait for the new claims, and restore that backup. Use an earlier one only if no member runs.',
            runbook: 'restore',
          },
        ],
      },
      standaloneCauses.etcdMachineUnreachable,
    ],
  },
  // Source: etcd server/etcdserver; vcluster-docs troubleshoot/etcd-compaction.
  {
    id: 'etcd-space',
    rankedAs: 'store-or-dependency-failure',
    alsoOccursWithoutVcluster: true,
    // The API server of the host cluster can send this message too, when its own etcd is full.
    mayComeFromEitherApiServer: true,
    patterns: [
      /mvcc: database space exceeded/,
      /ALARM NOSPACE/,
      /alarm:\s?NOSPACE/,
      /message exceeded backend quota/,
      /"alarm":"NOSPACE/,
    ],
    meaning:
      'etcd has reached its size limit and accepts no more writes. What runs keeps running, but nothing can change.',
    causes: [
      {
        title: 'The etcd database is full',
        // This cause is for an etcd that belongs to no virtual cluster, such as the etcd of the host cluster.
        appliesToComponents: [componentOutsideVcluster],
        checkCommand: 'etcdctl endpoint status --cluster --write-out=table',
        outputIfConfirmed: 'ERRORS shows NOSPACE.',
        warningText: 'Do not delete the volume or files of etcd.',
        steps: [
          {
            text: 'Whoever runs this etcd saves a snapshot first. Then etcdctl removes old revisions (compaction), frees their space (defrag) and clears the alarm (alarm disarm).',
          },
        ],
      },
      {
        title: 'Old revisions fill the etcd database',
        suspectSettingPaths: ['controlPlane.backingStore.etcd.deploy.statefulSet.extraArgs'],
        lintRuleId: 'etcd-quota-over-volume',
        checkCommand: 'etcdctl endpoint status --cluster --write-out=table',
        outputIfConfirmed: 'DB SIZE is close to 2 GB, and ERRORS shows NOSPACE.',
        warningText: 'Do not delete the volume or files of etcd, and do not defragment all members at once.',
        steps: [
          { text: 'Back up the virtual cluster.', runbook: 'back-up' },
          { text: 'Read the current revision.', commands: ['etcdctl endpoint status --write-out=json'] },
          {
            text: 'Remove older revisions, then free their space. With embedded etcd, repeat the second command with the pod of each member.',
            commands: ['etcdctl compaction REVISION', 'etcdctl defrag --cluster --command-timeout=5m'],
          },
          { text: 'Clear the alarm: etcd accepts writes again.', commands: ['etcdctl alarm disarm'] },
          {
            text: 'When all members are healthy, set --auto-compaction-mode=periodic and --auto-compaction-retention=30m in extraArgs of etcd.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'Two controllers change the same synced object again and again',
        supportingPatterns: [/ingress|rancher/],
        checkCommand: buildSyncerLogCommand('--tail=200'),
        outputIfConfirmed: 'The log updates the same object every few seconds.',
        warningText: 'Do not delete the volume or files of etcd, and do not defragment all members at once.',
        steps: [
          { text: 'Stop one of the two controllers, such as a Rancher agent in both clusters.' },
          { text: 'Back up the virtual cluster.', runbook: 'back-up' },
          {
            text: 'Remove old revisions, and clear the alarm.',
            commands: [
              'etcdctl compaction REVISION',
              'etcdctl defrag --cluster --command-timeout=5m',
              'etcdctl alarm disarm',
            ],
          },
        ],
      },
    ],
  },
  // Source: etcd.
  {
    id: 'peer-certificate',
    rankedAs: 'store-or-dependency-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [badCertificatePattern, /rejected connection on (peer|client) endpoint/],
    meaning: 'etcd rejects a connection, because the certificates do not match.',
    causes: [
      {
        title: 'Only some pods use renewed certificates',
        proofPatternForRepairCommands: checkOutputPatterns.validCertificate,
        checkCommand: 'vcluster certs check $VC --namespace=$NS',
        outputIfConfirmed: 'All certificates are valid.',
        warningText: 'Do not delete the Secret with the certificate authority.',
        steps: [
          {
            text: 'Restart the pods of etcd one after the other, then the control plane.',
            commands: [
              'kubectl rollout restart statefulset/$ETCD --namespace=$NS',
              'kubectl rollout status statefulset/$ETCD --namespace=$NS',
              restartControlPlaneCommand,
            ],
          },
        ],
      },
    ],
  },
  // Source: etcd.
  {
    id: 'etcd-no-leader',
    rankedAs: 'internal-connection-failure',
    onlyFromSources: ['etcd', 'control-plane', 'kubelet', 'kubectl'],
    alsoOccursWithoutVcluster: true,
    patterns: [
      /etcdserver: no leader/,
      /serving \/health false; no leader/,
      /lost leader [0-9a-f]+ at term/,
      /etcd member \S+ has no leader/,
      /is starting a new election at term/,
    ],
    resolvedPattern: /(?:became|elected) leader|raft\.node: \w+ elected leader|"msg":"published local member/,
    meaning: 'etcd has no leader, because a majority of its members is missing or cannot be reached.',
    causes: [
      {
        title: 'More than half of the etcd members are down',
        lintRuleId: 'etcd-replicas-even',
        checkCommand: 'kubectl get pods --output=wide --namespace=$NS',
        outputIfConfirmed: 'Of 3 members, fewer than 2 are ready.',
        warningText:
          'Do not delete volume claims, scale down, or change values: each can cost the remaining members.',
        steps: [
          {
            text: 'Bring the missing pods back: their events show why they are pending or restart.',
            commands: ['kubectl describe pod/$POD --namespace=$NS'],
          },
          { text: 'When a majority runs, etcd elects a leader automatically.' },
        ],
      },
      {
        title: 'The missing members are started one after the other',
        requiredConditions: [membersStartInOrderCondition],
        proofPatternForRepairCommands: 'OrderedReady',
        lintRuleId: 'etcd-ordered-ready',
        checkCommand:
          'kubectl get statefulset --output=custom-columns=NAME:.metadata.name,POLICY:.spec.podManagementPolicy --namespace=$NS',
        outputIfConfirmed:
          'POLICY is OrderedReady: the first member waits for the others, which are never started.',
        warningText: 'Never omit --cascade=orphan: the remaining members would stop as well.',
        steps: [
          { text: 'Set podManagementPolicy to Parallel in the values, as the only change.' },
          {
            text: 'Delete only the StatefulSet object. Its pods and volumes stay.',
            commands: ['kubectl delete statefulset/$ETCD --cascade=orphan --namespace=$NS'],
          },
          {
            text: 'Upgrade with podManagementPolicy: Parallel as the only change.',
            commands: [applyValuesCommandMarker],
          },
        ],
      },
      {
        title: 'A network policy separates the members',
        checkCommand: 'kubectl get networkpolicy --namespace=$NS',
        outputIfConfirmed:
          'All members are Running, and a policy selects the pods of etcd without port 2380.',
        steps: [{ text: 'Allow ports 2379 and 2380 between the members.' }],
      },
      standaloneCauses.etcdMachineUnreachable,
    ],
  },
  // Source: etcd.
  {
    id: 'etcd-slow-disk',
    rankedAs: 'feature-failure',
    onlyFromSources: ['etcd', 'control-plane'],
    alsoOccursWithoutVcluster: true,
    patterns: [
      /slow fdatasync/,
      /leader failed to send out heartbeat on time/,
      /apply request took too long/,
      /waiting for ReadIndex response took too long/,
      /etcdserver: .*took too long/,
    ],
    // A few such lines in a long log are normal.
    harmlessBelowShareOfLines: 1 / 100,
    meaning: 'The disk is too slow for etcd. Requests take long, and the leader changes without need.',
    causes: [
      {
        title: 'The storage class is too slow for etcd',
        suspectSettingPaths: [
          'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.storageClass',
          'controlPlane.statefulSet.persistence.volumeClaim.storageClass',
        ],
        lintRuleId: 'storageclass-hdd',
        checkCommand:
          'kubectl get pvc --output=custom-columns=NAME:.metadata.name,CLASS:.spec.storageClassName --namespace=$NS',
        outputIfConfirmed: 'CLASS uses hard disks, small gp2 volumes or a network file system.',
        warningText: 'Never delete several etcd volumes at once.',
        steps: [
          { text: 'Create a snapshot.', runbook: 'back-up' },
          {
            text: 'Restore it into a new cluster on SSD storage, such as gp3, premium-rwo or local NVMe. The storage class of an existing volume cannot change.',
          },
        ],
      },
      {
        title: 'etcd has too little CPU, or shares its disk',
        suspectSettingPaths: ['controlPlane.backingStore.etcd.deploy.statefulSet.resources'],
        lintRuleId: 'etcd-resources-tiny',
        checkCommand: 'kubectl top pod --namespace=$NS',
        outputIfConfirmed: 'CPU of etcd is close to its limit. A few such lines after a start are normal.',
        steps: [
          {
            text: 'Raise the CPU request of etcd, one change at a time, while all members are healthy.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: vcluster pull requests 212, 229.
  {
    id: 'etcd-peer-name',
    rankedAs: 'feature-failure',
    onlyFromSources: ['etcd', 'control-plane'],
    alsoOccursWithoutVcluster: true,
    needsEvidenceToPickCause: true,
    patterns: [/lookup \S+-headless\S* .*no such host/],
    resolvedPattern: /(?:became|elected) leader|started vCluster controllers/,
    meaning: 'An etcd member does not find another one, because that pod is not running yet.',
    causes: [
      {
        title: 'The other members have just been created',
        checkCommand: 'kubectl get pods --namespace=$NS',
        outputIfConfirmed: 'All pods of etcd are Running within 2 minutes.',
        steps: [{ text: 'Wait 2 minutes. One restart for each member is normal at the first start.' }],
      },
      {
        title: 'The other members are never started',
        requiredConditions: [membersStartInOrderCondition],
        lintRuleId: 'etcd-ordered-ready',
        checkCommand:
          'kubectl get statefulset --output=custom-columns=NAME:.metadata.name,POLICY:.spec.podManagementPolicy --namespace=$NS',
        outputIfConfirmed: 'POLICY is OrderedReady.',
        steps: [{ text: 'Diagnose the output of the check together with the log of the first member.' }],
      },
      {
        title: 'The headless Service of etcd was deleted',
        checkCommand: 'kubectl get service/$ETCD-headless --namespace=$NS',
        outputIfConfirmed: 'The answer is "not found".',
        steps: [{ text: 'Apply the same values again, which recreates the Service.' }],
      },
    ],
  },
  // Source: etcd; vcluster-docs troubleshoot/etcd-compaction.
  {
    id: 'etcd-timeouts',
    rankedAs: 'client-request-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [/etcdserver: request timed out/, /etcdserver: leader changed/, /etcdserver: server stopped/],
    meaning: 'The API server is waiting for etcd, which does not answer in time.',
    causes: [
      {
        title: 'etcd has no majority, a slow disk or no space left',
        checkCommand: 'kubectl logs statefulset/$ETCD --tail=50 --namespace=$NS',
        warningText: 'Do not restart all members at once.',
      },
    ],
  },
  // Source: pkg/etcd/util.go.
  {
    id: 'etcd-unreachable',
    rankedAs: 'client-request-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [
      /Couldn't connect to (embedded )?etcd \(will retry in a second\)/,
      /error waiting for etcd/,
      /"retrying of unary invoker failed"/,
    ],
    resolvedPattern: /started vCluster controllers|Starting API server|starting syncer/,
    meaning: 'etcd does not answer yet. A few such lines at the start are normal.',
    causes: [
      {
        title: 'The pods of etcd are not ready',
        checkCommand: 'kubectl get pods --namespace=$NS',
        outputIfConfirmed: 'Pods of etcd are Pending, restarting or missing.',
        steps: [
          {
            text: 'If this lasts longer than 2 minutes, diagnose the events of the etcd pod.',
            commands: ['kubectl describe pods --selector=app=vcluster-etcd,release=$VC --namespace=$NS'],
          },
        ],
      },
      {
        title: 'A network policy blocks etcd',
        supportingPatterns: [/i\/o timeout/],
        requiredConditions: [settingEquals('policies.networkPolicy.enabled', true)],
        lintRuleId: 'netpol-external-store',
        checkCommand: 'kubectl get networkpolicy --namespace=$NS',
        outputIfConfirmed: 'A policy allows no egress to port 2379.',
        steps: [{ text: 'Allow egress from the control plane to port 2379 of etcd.' }],
      },
    ],
  },
  // Source: etcd.
  {
    id: 'etcd-request-large',
    rankedAs: 'client-request-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [/etcdserver: request is too large/, /trying to send message larger than max/],
    meaning: 'An object is larger than the 1.5 MiB that etcd accepts.',
    causes: [
      {
        title: 'A ConfigMap, Secret or custom resource is too large',
        checkCommand: buildSyncerLogCommand('--tail=50'),
        outputIfConfirmed: 'The log names the object.',
        steps: [{ text: 'Split the object, or store the data elsewhere.' }],
      },
    ],
  },
]
