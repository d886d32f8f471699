import {
  applyValuesCommandMarker,
  restartControlPlaneCommand,
  buildSyncerLogCommand,
  buildLogTemplate,
} from '../commands.ts'
import { standaloneCauses } from '../standalone.ts'
import { componentOutsideVcluster, settingEquals } from '../shared-conditions.ts'
import type { Symptom } from '../symptom.ts'
import { checkOutputPatterns } from './etcd.ts'

// The known messages of an etcd that has started, but is unhealthy or cannot serve its clients.

const membersStartInOrderCondition = settingEquals(
  'controlPlane.backingStore.etcd.deploy.statefulSet.scheduling.podManagementPolicy',
  'OrderedReady',
)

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

/** Matches the address from which Istio's sidecar forwards a connection. */
const sidecarAddressPattern = /127\.0\.0\.6\\?" does not match/

/**
 * Source: the source code and manual of etcd.
 * @checked 2026-12-23
 */
export const runningEtcdSymptoms: readonly Symptom[] = [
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
        checkCommand: buildSyncerLogCommand({ lineCount: 200 }),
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
    patterns: [
      badCertificatePattern,
      /rejected connection.*(?:unknown (?:certificate|authority)|invalid signature by the client)/,
    ],
    requiredContextPattern: /etcd|:23(?:79|80)\b|rejected connection/,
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
  // Source: checkCertSAN in etcd's client/pkg/transport/listener_tls.go.
  {
    id: 'etcd-peer-address',
    rankedAs: 'store-or-dependency-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [/does not match any of DNSNames/],
    resolvedPattern: /peer (?:\w+ )?became active|established (?:a )?TCP streaming connection/,
    meaning: 'etcd rejects a member, because DNS does not map its address to a name in its certificate.',
    causes: [
      {
        title: 'DNS does not have the address of the member',
        excludingPatterns: [sidecarAddressPattern],
        checkCommand:
          'kubectl get endpointslices --selector=kubernetes.io/service-name=$ETCD-headless --namespace=$NS',
        outputIfConfirmed: 'ENDPOINTS lacks the address in the message, or has only just got it.',
        warningText: 'Do not restart the members: each would get a new address, too.',
        steps: [
          { text: 'If the pod has just started, wait a minute: DNS then has its address.' },
          {
            text: 'If this lasts, check the DNS of the host cluster. etcd also needs reverse lookups.',
          },
        ],
      },
      {
        title: 'A service mesh or NAT hides the address of the member',
        supportingPatterns: [sidecarAddressPattern],
        checkCommand: 'kubectl get pods --output=wide --namespace=$NS',
        outputIfConfirmed: 'No pod of etcd has the address in the message.',
        steps: [{ text: 'Let the members reach each other directly on port 2380.' }],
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
    meaning:
      'etcd is slow, usually because of its disk. Requests take long, and the leader may change without need.',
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
          {
            text: 'Check the disks first: most storage classes do not reveal their speed.',
            runbook: 'disks',
          },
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
        checkCommand: buildLogTemplate('statefulset/$ETCD'),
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
      /"retrying of unary invoker failed"(?!.*kine\.sock)/,
    ],
    resolvedPattern: /started vCluster controllers|Starting API server|starting syncer/,
    meaning: 'The backing store does not answer yet. A few such lines at the start are normal.',
    causes: [
      {
        title: 'The pods of etcd are not ready',
        excludingPatterns: [/kine\.sock|connect to embedded etcd/],
        requiredConditions: [settingEquals('controlPlane.backingStore.etcd.deploy.enabled', true)],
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
      {
        title: 'The members of embedded etcd are not ready',
        excludingPatterns: [/kine\.sock/],
        requiredConditions: [settingEquals('controlPlane.backingStore.etcd.embedded.enabled', true)],
        checkCommand: 'kubectl get pods --namespace=$NS',
        outputIfConfirmed: 'Pods of the control plane are Pending, restarting or missing.',
      },
      {
        title: 'External etcd is down, or its address is wrong',
        excludingPatterns: [/kine\.sock|connect to embedded etcd/],
        requiredConditions: [settingEquals('controlPlane.backingStore.etcd.external.enabled', true)],
        checkCommand: 'helm get values $VC --namespace=$NS',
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
        checkCommand: buildSyncerLogCommand(),
        outputIfConfirmed: 'The log names the object.',
        steps: [{ text: 'Split the object, or store the data elsewhere.' }],
      },
    ],
  },
]
