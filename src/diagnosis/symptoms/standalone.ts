import type { Cause, Symptom } from './symptom.ts'

// The known error messages that appear when vCluster Standalone fails, or a machine cannot join a cluster. A
// symptom is recognised by its `patterns`, and each of its `causes` has a read-only `check` command and the
// `steps` to repair it. `symptom.ts` explains all fields.

/**
 * Faults of Standalone, and of machines that join a cluster. The scripts are not public, so the wording of
 * their messages is inferred.
 * Source: vcluster-docs 0.38, deploy/control-plane/binary and worker-nodes/private-nodes.
 * @checked 2026-12-25
 */
export const standaloneSymptoms: readonly Symptom[] = [
  {
    id: 'join-request-rejected',
    precedenceGroup: 'container',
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
    precedenceGroup: 'input',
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
    precedenceGroup: 'machine',
    patterns: [
      /ubelet (?:service )?(?:is )?already (?:running|active)/,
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
    precedenceGroup: 'startup',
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
    precedenceGroup: 'consequence',
    onlyInDeploymentMode: 'standalone',
    patterns: [/vcluster\.service: (?:Main process exited|Failed with result|Scheduled restart job)/],
    meaning: 'The control plane exits, and systemd restarts it every 5 seconds.',
    causes: [buildRejectedSettingCause()],
  },
  // Source: systemd, the output of systemctl status.
  {
    id: 'standalone-unit-failed',
    precedenceGroup: 'consequence',
    onlyInDeploymentMode: 'standalone',
    needsEvidenceOfMode: true,
    patterns: [/Active: (?:activating \(auto-restart\)|failed)/],
    meaning: 'The control plane exits, and systemd restarts it every 5 seconds.',
    causes: [buildRejectedSettingCause()],
  },
  {
    id: 'standalone-wrong-port',
    precedenceGroup: 'machine',
    onlyInDeploymentMode: 'standalone',
    needsEvidenceOfMode: true,
    // On the machine itself, the API server does listen on this port.
    patterns: [
      /(?<!127\.0\.0\.1|localhost|\[::1\]):6443: (?:i\/o timeout|connect: )/,
      /(?<!127\.0\.0\.1|localhost):6443 was refused/,
      /(?<!127\.0\.0\.1|localhost) port 6443\b.{0,60}(?:imed out|refused|connect)/,
    ],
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

function buildRejectedSettingCause(): Cause {
  return {
    title: 'Usually, the control plane rejects a setting',
    checkCommand: 'log',
    steps: [{ text: 'Read the first error after a start, and correct /etc/vcluster/vcluster.yaml.' }],
  }
}

/**
 * Causes that Standalone adds to symptoms of other tables.
 * Source: vcluster-docs manage/backup-restore/restore.mdx, deploy/control-plane/binary/node-requirements.mdx.
 * @checked 2026-12-25
 */
export const standaloneCauses = {
  fewWatchers: {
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
  machineMissing: {
    title: 'A control-plane machine is off, or the ports 2379 and 2380 are blocked',
    onlyInDeploymentModes: ['standalone'],
    checkCommand: 'log',
    steps: [
      { text: 'Start the machine, and allow both ports between the control-plane machines.' },
      {
        text: 'After a restore, the other control-plane machines must join again with an empty /var/lib/vcluster.',
      },
    ],
  },
  nodeGone: {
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
  oldMembers: {
    title: 'A backup was restored while other control-plane machines kept their data',
    onlyInDeploymentModes: ['standalone'],
    checkCommand: 'log',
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
  oldTokens: {
    title: 'After a restore with embedded etcd, old tokens are invalid',
    onlyInDeploymentModes: ['standalone'],
    checkCommand: 'log',
    steps: [
      {
        text: 'If you have restored a backup, restart the control plane once more.',
        commands: ['systemctl restart vcluster.service'],
      },
    ],
  },
} as const satisfies Record<string, Cause>

/** A cause that is likely only if the text mentions a restore. */
export const markLikelyAfterRestore = (cause: Cause): Cause => ({
  ...cause,
  supportingPatterns: [/[Rr]estor/],
})
