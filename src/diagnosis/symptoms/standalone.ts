import type { Cause, Symptom } from './symptom.ts'
import { hostlessLogCommandMarker } from './commands.ts'

// The known messages that appear when vCluster Standalone (a service on Linux machines) fails, or a machine
// cannot join a cluster. Some patterns omit the first letter of a word, so that they match it in both cases.

/** How many characters of other text may lie between the parts of a message that a pattern looks for. */
const maxGapLength = 60

/** Matches `Kubelet is already running` and `kubelet service already active`. */
const kubeletAlreadyRunningPattern = /ubelet (?:service )?(?:is )?already (?:running|active)/

/**
 * These patterns match a failed connection to port 6443 of another machine. Local addresses are excluded,
 * because on the machine itself, the API server does listen on this port.
 */
const remotePort6443FailurePatterns = [
  // Go: `dial tcp 10.0.0.5:6443: i/o timeout`
  /(?<!127\.0\.0\.1|localhost|\[::1\]):6443: (?:i\/o timeout|connect: )/,
  // kubectl: `The connection to the server 10.0.0.5:6443 was refused`
  /(?<!127\.0\.0\.1|localhost):6443 was refused/,
  // curl: `Failed to connect to 10.0.0.5 port 6443 after 5 ms: Timed out`
  new RegExp(
    String.raw`(?<!127\.0\.0\.1|localhost) port 6443\b.{0,${maxGapLength}}(?:imed out|refused|connect)`,
  ),
]

/** Matches words such as "Restore", "restored" and "restoring". */
const restoreMentionPattern = /[Rr]estor/

const rejectedSettingCause: Cause = {
  title: 'Usually, the control plane rejects a setting',
  // The marker is later replaced with the command that shows the log of the control plane.
  checkCommand: hostlessLogCommandMarker,
  steps: [{ text: 'Read the first error after a start, and correct /etc/vcluster/vcluster.yaml.' }],
}

/**
 * vCluster's scripts that install Standalone and join a machine are not public, so the wording of their
 * messages is inferred.
 * Source: vcluster-docs 0.38, deploy/control-plane/binary and worker-nodes/private-nodes.
 * @checked 2026-12-25
 */
export const standaloneSymptoms: readonly Symptom[] = [
  {
    id: 'join-request-rejected',
    rankedAs: 'container-cannot-start',
    patterns: [/The requested URL returned error: 400/],
    meaning: 'The server rejects the request of curl.',
    causes: [
      {
        title: 'If this was the join command, its token has expired or is wrong',
        checkCommand: 'curl -sSLk JOIN_URL',
        outputIfConfirmed: 'Without the pipe to sh, the answer names the reason.',
        steps: [
          {
            text: 'Create a new token, and run the join command again.',
            commands: ['vcluster token create --expires=1h'],
          },
        ],
      },
    ],
  },
  // Source: Go, time.ParseDuration; the help of vcluster token create, which suggests 1d and 1w.
  {
    id: 'duration-unit',
    rankedAs: 'rejected-input',
    onlyFromSources: ['cli', 'unknown'],
    patterns: [/invalid duration: time: unknown unit \\?"[dw]\\?" in duration/],
    meaning: 'A duration has a unit above hours, which the program cannot read.',
    causes: [
      {
        title: 'The duration is in days or weeks',
        checkCommand: 'vcluster version',
        steps: [{ text: 'Repeat the command with hours: 24h for a day, 168h for a week.' }],
      },
    ],
  },
  // Source: the preflight checks of kubeadm.
  {
    id: 'join-kubelet-running',
    rankedAs: 'unprepared-machine',
    patterns: [
      kubeletAlreadyRunningPattern,
      /Port 10250 is in use/,
      /\/etc\/kubernetes\/kubelet\.conf already exists/,
    ],
    meaning: 'The machine cannot join, because it already has a kubelet.',
    causes: [
      {
        title: 'The machine is a node, or was one before',
        checkCommand: 'journalctl -u kubelet --no-pager',
        warningText: 'Do not force the join while another cluster still needs this node.',
        steps: [{ text: 'Run the join command of vCluster again, and end it with: sh -s -- --force-join' }],
      },
    ],
  },
  // Source: vcluster issue 3339.
  {
    id: 'standalone-config-missing',
    rankedAs: 'startup-failure',
    onlyInDeploymentMode: 'standalone',
    patterns: [/open \/etc\/vcluster\/vcluster\.yaml: no such file/],
    meaning: 'vCluster Standalone has no configuration file.',
    causes: [
      {
        title: '/etc/vcluster/vcluster.yaml does not exist',
        checkCommand: 'ls /etc/vcluster',
        outputIfConfirmed: 'vcluster.yaml is missing.',
        steps: [
          {
            text: 'Create the file with at least controlPlane.standalone.enabled: true, and restart the service.',
            commands: ['systemctl restart vcluster'],
          },
        ],
      },
    ],
  },
  // Source: systemd, the journal of a unit.
  {
    id: 'standalone-restarts',
    rankedAs: 'effect-of-another-fault',
    onlyInDeploymentMode: 'standalone',
    patterns: [/vcluster\.service: (?:Main process exited|Failed with result|Scheduled restart job)/],
    meaning: 'The control plane exits, and systemd restarts it every 5 seconds.',
    causes: [rejectedSettingCause],
  },
  // Source: systemd, the output of systemctl status.
  {
    id: 'standalone-unit-failed',
    rankedAs: 'effect-of-another-fault',
    onlyInDeploymentMode: 'standalone',
    needsEvidenceOfMode: true,
    patterns: [/Active: (?:activating \(auto-restart\)|failed)/],
    meaning: 'The control plane exits, and systemd restarts it every 5 seconds.',
    causes: [rejectedSettingCause],
  },
  {
    id: 'standalone-wrong-port',
    rankedAs: 'unprepared-machine',
    onlyInDeploymentMode: 'standalone',
    needsEvidenceOfMode: true,
    patterns: remotePort6443FailurePatterns,
    meaning: 'Standalone does not answer other machines on port 6443.',
    causes: [
      {
        title: 'The API is on port 8443',
        checkCommand: 'curl --insecure https://MACHINE:8443/version',
        outputIfConfirmed: 'The server answers.',
        steps: [
          {
            text: 'Set the server in your kubeconfig to https://MACHINE:8443, and allow that port in the firewall.',
          },
        ],
      },
    ],
  },
]

/**
 * Causes that are specific to Standalone. Other files add them to general symptoms, such as a node that is
 * not ready.
 * Source: vcluster-docs manage/backup-restore/restore.mdx, deploy/control-plane/binary/node-requirements.mdx.
 * @checked 2026-12-25
 */
export const standaloneCauses = {
  inotifyLimitsTooLow: {
    title: 'The inotify limits of the machine are too low',
    onlyInDeploymentModes: ['standalone', 'docker'],
    checkCommand: 'cat /proc/sys/fs/inotify/max_user_instances /proc/sys/fs/inotify/max_user_watches',
    outputIfConfirmed: 'The defaults of Ubuntu, 128 and 8192, are too low.',
    steps: [
      {
        text: 'On the node, raise the limits. To keep them after a reboot, write them to /etc/sysctl.conf.',
        commands: ['sysctl --write fs.inotify.max_user_instances=512 fs.inotify.max_user_watches=524288'],
      },
    ],
  },
  etcdMachineUnreachable: {
    title: 'A control-plane machine is off, or the ports 2379 and 2380 are blocked',
    onlyInDeploymentModes: ['standalone'],
    checkCommand: hostlessLogCommandMarker,
    steps: [
      { text: 'Start the machine, and allow both ports between the control-plane machines.' },
      {
        text: 'After a restore, the other control-plane machines must join again with an empty /var/lib/vcluster.',
      },
    ],
  },
  nodeOffOrReplaced: {
    title: 'The machine is off, or a backup was restored on another one',
    onlyInDeploymentModes: ['standalone'],
    checkCommand: 'kubectl get nodes',
    outputIfConfirmed: 'STATUS is NotReady.',
    steps: [
      { text: 'If the machine still exists, start it, and read the log of its kubelet.' },
      {
        text: 'After a restore on another machine, remove the old node with "kubectl delete node OLD_NODE". Join the other machines again with --force-join.',
      },
    ],
  },
  staleEtcdMembersAfterRestore: {
    title: 'A backup was restored while other control-plane machines kept their data',
    onlyInDeploymentModes: ['standalone'],
    checkCommand: hostlessLogCommandMarker,
    warningText: 'Do not delete /var/lib/vcluster before the restored cluster works.',
    steps: [
      {
        text: 'Stop vcluster.service on the other control-plane machines, then restore on one machine only.',
      },
      {
        text: 'Delete the nodes of the others, move their /var/lib/vcluster away, and join them again one at a time.',
      },
    ],
  },
  invalidTokensAfterRestore: {
    title: 'After a restore with embedded etcd, old tokens are invalid',
    onlyInDeploymentModes: ['standalone'],
    checkCommand: hostlessLogCommandMarker,
    steps: [
      {
        text: 'If you have restored a backup, restart the control plane once more.',
        commands: ['systemctl restart vcluster.service'],
      },
    ],
  },
} as const satisfies Record<string, Cause>

/** Returns a copy of a cause that counts as likely only if the pasted text mentions a restore. */
export function withRestoreMentionAsEvidence(cause: Cause): Cause {
  return { ...cause, supportingPatterns: [restoreMentionPattern] }
}
