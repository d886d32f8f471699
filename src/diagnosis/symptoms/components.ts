import { wrapInVclusterConnect, buildSyncerLogCommand } from './commands.ts'
import { settingIsSet } from './shared-conditions.ts'
import type { Cause, RepairStep, Symptom } from './symptom.ts'

// The known messages that appear when a Kubernetes component, such as the API server, fails inside the
// control plane.

/**
 * Match the line with which a component exits, in plain text and as vCluster passes it on. An exceeded
 * deadline is left out, because it is a timeout and not a wrong flag.
 */
const commandFailedPatterns = [
  /"command failed" err="(?!.{0,200}context deadline)/,
  /command failed.*"err": "(?!.{0,200}context deadline)/,
]

/**
 * Matches a lease inside the virtual cluster, as logged before and from Kubernetes 1.35. The syncer's lease
 * on the host cluster is `vcluster-NAME-controller`.
 */
const innerLeasePattern = /[Ff]ailed to renew lease\b.{0,300}?\bkube-system\/(?!vcluster-)/

const lostInnerLeaseSteps: readonly RepairStep[] = [
  { text: 'If a node with an etcd member has failed, bring it back. This pod recovers by itself.' },
  {
    text: 'If it repeats while all nodes are Ready, check the backing store and its disks.',
    runbook: 'disks',
  },
]

const lostInnerLeaseCause: Cause = {
  title: 'The backing store, which keeps this lease inside the virtual cluster, did not answer in time',
  supportingPatterns: [innerLeasePattern],
  checkCommand: 'kubectl get nodes',
  outputIfConfirmed: 'A node is NotReady. If none has failed, the backing store may be slow.',
  steps: lostInnerLeaseSteps,
}

/** The fields shared by all causes that are about a wrong flag of the API server. */
const apiServerFlagFields: Omit<Cause, 'title'> = {
  suspectSettingPaths: ['controlPlane.distro.k8s.apiServer.extraArgs'],
  checkCommand: 'helm get values $VC --namespace=$NS',
  outputIfConfirmed: 'extraArgs contains the flag in the message.',
  steps: [
    {
      text: 'Correct or remove the flag in extraArgs. After an upgrade, flags and feature gates of the old version may be gone.',
      editsValuesFile: true,
    },
  ],
}

/**
 * Source: the source code and issues of vCluster.
 * @checked 2026-12-23
 */
export const componentSymptoms: readonly Symptom[] = [
  // Source: vcluster pull request 3287.
  {
    id: 'controller-manager-flag',
    // The more general symptom `component-flag` matches the same line. This symptom ranks before it, and
    // wins.
    rankedAs: 'rejected-flag',
    patterns: [/unknown flag: --kubelet-preferred-address-types/],
    meaning: 'vCluster starts kube-controller-manager with a flag that it does not have.',
    causes: [
      {
        title: 'A bug in vCluster before 0.31',
        fixedInVersions: ['0.31.0'],
        checkCommand: 'helm list --namespace=$NS',
        outputIfConfirmed: 'CHART is older than vcluster-0.31.0.',
        steps: [{ text: 'Upgrade to 0.31.0 or later.', editsValuesFile: true }],
      },
    ],
  },
  // Source: v0.38.0 pkg/k8s/k8s.go, and a user's report.
  {
    id: 'controller-removed',
    rankedAs: 'rejected-flag',
    patterns: [/cloud-node-lifecycle(?:-controller)?"? is not in the list of known controllers/],
    meaning: 'kube-controller-manager does not know a controller in its flag --controllers, and exits.',
    causes: [
      {
        title: 'Kubernetes 1.37 has removed a controller that vCluster still names',
        suspectSettingPaths: ['controlPlane.distro.k8s.image.tag', 'controlPlane.distro.k8s.version'],
        checkCommand: 'kubectl describe pod/$POD --namespace=$NS',
        outputIfConfirmed: 'The image of Kubernetes has version 1.37 or later.',
        warningText:
          'Do not downgrade Kubernetes without a backup: the newer API server may have written data.',
        steps: [
          {
            text: 'Use Kubernetes 1.36 until vCluster supports the newer version.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: pkg/k8s/k8s.go.
  {
    id: 'component-flag',
    rankedAs: 'startup-failure',
    onlyFromSources: ['control-plane', 'etcd', 'unknown'],
    alsoOccursWithoutVcluster: true,
    patterns: [/unknown flag: --/, /invalid argument "[^"]*" for "--/],
    meaning: 'A component does not know one of its flags, and exits.',
    causes: [
      {
        title: 'extraArgs contains a flag that was removed or misspelled',
        suspectSettingPaths: [
          'controlPlane.distro.k8s.apiServer.extraArgs',
          'controlPlane.distro.k8s.controllerManager.extraArgs',
          'controlPlane.distro.k8s.scheduler.extraArgs',
          'controlPlane.backingStore.etcd.deploy.statefulSet.extraArgs',
        ],
        lintRuleId: 'flag-format',
        checkCommand: buildSyncerLogCommand({ isPrevious: true }),
        outputIfConfirmed: 'The log names the flag.',
        steps: [
          {
            text: 'Remove the flag, or correct it. After an upgrade, the release notes of Kubernetes name its replacement.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: kube-apiserver 1.34.3, run with 50 wrong flags; vcluster pkg/k8s/k8s.go, pkg/util/loghelper.
  {
    id: 'component-setting',
    rankedAs: 'startup-failure',
    onlyFromSources: ['control-plane', 'unknown'],
    alsoOccursWithoutVcluster: true,
    patterns: commandFailedPatterns,
    meaning: 'A component of Kubernetes rejects one of its flags, and exits.',
    causes: [
      {
        title: 'A feature gate is locked, removed or misspelled',
        supportingPatterns: [/unrecognized feature gate|cannot set feature gate|missing bool value for/],
        ...apiServerFlagFields,
      },
      {
        title: 'An admission plugin has another name, or was removed',
        supportingPatterns: [/-admission-plugins plugin/],
        ...apiServerFlagFields,
      },
      {
        title: 'A file that a flag names is not in the container',
        supportingPatterns: [/no such file or directory/],
        ...apiServerFlagFields,
        steps: [
          {
            text: 'Mount the file with controlPlane.statefulSet.persistence.addVolumes and addVolumeMounts, or remove the flag.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'A configuration file has an unknown kind or version',
        supportingPatterns: [/no kind "[^"]*" is registered/],
        ...apiServerFlagFields,
      },
      {
        title: 'The OIDC settings are incomplete, or the issuer does not use https',
        supportingPatterns: [
          /URL scheme must be https|must be specified together when any oidc|invalid authentication configuration/,
        ],
        ...apiServerFlagFields,
      },
      {
        title: 'runtime-config names an API that this Kubernetes version does not have',
        supportingPatterns: [/unknown api groups|has not been registered/],
        ...apiServerFlagFields,
      },
      // An invalid value is the fallback: it has no `supportingPatterns`, so it remains if the message fits
      // no other cause.
      {
        title: 'The value of a flag is not valid',
        ...apiServerFlagFields,
      },
    ],
  },
  // Source: vcluster issue 264.
  {
    id: 'k3s-cgroup',
    rankedAs: 'startup-failure',
    patterns: [/failed to evacuate root cgroup/],
    meaning: 'This k3s version does not start on nodes with cgroup v2.',
    causes: [
      {
        title: 'A bug in k3s before 1.22.2',
        fixedInVersions: ['k3s 1.22.2'],
        checkCommand: 'kubectl get pods --namespace=$NS --output=yaml',
        outputIfConfirmed: 'The tag of the k3s image is older than v1.22.2.',
        steps: [{ text: 'Use a newer k3s image.', editsValuesFile: true }],
      },
    ],
  },
  // Source: client-go leaderelection.
  {
    id: 'lease-times',
    rankedAs: 'startup-failure',
    patterns: [/leaseDuration must be greater than/, /renewDeadline must be greater than/],
    meaning: 'The times for leader election contradict each other.',
    causes: [
      {
        title: 'The lease times are in the wrong order',
        suspectSettingPaths: ['controlPlane.statefulSet.highAvailability'],
        lintRuleId: 'ha-lease-order',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed:
          'leaseDuration is not longer than renewDeadline, or that not longer than 1.2 times retryPeriod.',
        steps: [{ text: 'Remove the three settings, or set them to 60, 40 and 15.', editsValuesFile: true }],
      },
    ],
  },
  // Source: vcluster issues 45, 1765.
  {
    id: 'api-too-slow',
    rankedAs: 'client-request-failure',
    onlyFromSources: ['control-plane', 'syncer', 'kubectl'],
    needsEvidenceToPickCause: true,
    patterns: [
      /request did not complete within requested timeout/,
      /Error updating \w+: context deadline exceeded/,
      /failed with ?: context deadline exceeded/,
      /the server was unable to return a response in the time allotted/,
    ],
    // In a long log, a few such lines are normal. The symptom is harmless if under 1% of the lines show it.
    harmlessBelowShareOfLines: 1 / 100,
    meaning: 'Requests to the API server of the virtual cluster take too long.',
    causes: [
      {
        title: 'The backing store is slow',
        supportingPatterns: [/Slow SQL|slow fdatasync|took too long/],
        suspectSettingPaths: [
          'controlPlane.statefulSet.persistence.volumeClaim.storageClass',
          'controlPlane.statefulSet.resources',
        ],
        lintRuleId: 'storageclass-network-file',
        checkCommand: buildSyncerLogCommand({ lineCount: 200 }),
        outputIfConfirmed: 'The log contains "Slow SQL" or "slow fdatasync".',
        warningText: 'Do not disable persistence to make it faster: the data would be lost with the pod.',
        steps: [
          {
            text: 'Give the control plane more CPU. For a new cluster, use an SSD storage class.',
            editsValuesFile: true,
          },
        ],
      },
      lostInnerLeaseCause,
      {
        title: 'A webhook of the virtual cluster does not answer',
        supportingPatterns: [/webhook/],
        checkCommand: wrapInVclusterConnect(
          'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations',
        ),
        outputIfConfirmed: 'A webhook belongs to a service that is not running.',
        steps: [{ text: 'Repair this service.' }],
      },
    ],
  },
  // Symptoms about etcd or a flag rank above this one. Source: pkg/k8s/k8s.go.
  {
    id: 'apiserver-not-up',
    rankedAs: 'client-request-failure',
    patterns: [
      /waited until timeout for the api to be up/,
      /error running apiserver/,
      /error waiting for API server/,
      /error creating storage factory/,
    ],
    meaning: 'The API server of the virtual cluster did not start. Its own last lines show why.',
    causes: [
      {
        title: 'The backing store is unreachable or too slow',
        checkCommand: buildSyncerLogCommand({ isPrevious: true }),
        outputIfConfirmed: 'Lines of etcd or kine above the message contain an error.',
        steps: [{ text: 'Diagnose the lines of etcd or kine as well: they name the cause.' }],
      },
      {
        title: 'A flag of the API server is wrong',
        supportingPatterns: [/exit status 1/],
        // The API server also exits with 1 after a timeout.
        excludingPatterns: [/(?:command failed|error creating storage factory).{0,300}context deadline/],
        requiredConditions: [settingIsSet('controlPlane.distro.k8s.apiServer.extraArgs')],
        checkCommand: buildSyncerLogCommand({ isPrevious: true }),
        outputIfConfirmed: 'The log contains "unknown flag" or "invalid argument".',
        steps: [
          {
            text: 'Remove the flag from controlPlane.distro.k8s.apiServer.extraArgs.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: pkg/leaderelection/leaderelection.go.
  {
    id: 'leader-lost',
    rankedAs: 'client-request-failure',
    onlyFromSources: ['control-plane', 'syncer'],
    needsEvidenceToPickCause: true,
    patterns: [
      /leader election lost/,
      /failed to renew lease \S+/,
      /Failed to renew lease\b.{0,300}?lock"?[=:] ?"[^"]+/,
      /failed to tryAcquireOrRenew/,
    ],
    meaning: 'A leader could not renew its lease in time, so its pod restarts. Another replica takes over.',
    causes: [
      {
        title: 'The API server of the host cluster was slow',
        excludingPatterns: [innerLeasePattern],
        suspectSettingPaths: [
          'controlPlane.statefulSet.highAvailability.leaseDuration',
          'controlPlane.statefulSet.highAvailability.renewDeadline',
        ],
        lintRuleId: 'ha-lease-tight',
        checkCommand: 'kubectl get lease --namespace=$NS',
        outputIfConfirmed: 'HOLDER changes often. A single change is harmless.',
        steps: [
          {
            text: 'If it repeats, raise controlPlane.statefulSet.highAvailability.leaseDuration and renewDeadline.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'The control plane has too little CPU',
        requiredConditions: [settingIsSet('controlPlane.statefulSet.resources.limits.cpu')],
        checkCommand: 'kubectl top pod --namespace=$NS',
        outputIfConfirmed: 'CPU is close to the limit.',
        steps: [
          {
            text: 'Raise controlPlane.statefulSet.resources.requests.cpu, and remove the CPU limit.',
            editsValuesFile: true,
          },
        ],
      },
      lostInnerLeaseCause,
    ],
  },
  // Source: pkg/k8s/k8s.go.
  {
    id: 'component-exits',
    rankedAs: 'client-request-failure',
    needsEvidenceToPickCause: true,
    patterns: [/error running (controller-manager|scheduler)/],
    meaning: 'The controller manager or scheduler stopped, and the control plane restarts with it.',
    causes: [
      {
        title: 'It lost its lease, because the API server answered too slowly',
        supportingPatterns: [/renew lease|leader ?election lost/],
        checkCommand: buildSyncerLogCommand({ isPrevious: true }),
        outputIfConfirmed: 'The log contains "leaderelection lost" above the message.',
        steps: [
          ...lostInnerLeaseSteps,
          { text: 'If the backing store is fast, give the control plane more CPU.', editsValuesFile: true },
        ],
      },
    ],
  },
]
