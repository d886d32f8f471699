import { standaloneCauses } from '../standalone.ts'
import {
  componentOutsideVcluster,
  componentsInAndOutsideVcluster,
  settingIsSet,
} from '../shared-conditions.ts'
import type { Symptom } from '../symptom.ts'
import { turnOffKeepaliveStep } from './keepalive.ts'

// The known messages that appear when a node fails, or lacks something that a pod needs.

/** How many characters of other text may lie between the parts of a message that a pattern looks for. */
const maxGapLength = 300

/**
 * Matches the status `Evicted`, but not in a line with "Evicted pod", which is the symptom
 * `evicted-by-autoscaler`.
 */
const evictedByKubeletPattern = new RegExp(
  String.raw`\bEvicted\b(?! pod\b|.{0,${maxGapLength}} Evicted pod\b)`,
)

/** Matches a row of `kubectl get pods`: `dev-0  1/1  Terminating`. */
const terminatingPodRowPattern = /^ *(?:pod\/)?\S+\s+\d+\/\d+\s+Terminating\b/m

/** Matches the name of the inotify limit, or a line with only its low default value, 128. */
const inotifyLimitOutputPattern = /max_user_instances|^128$/

/**
 * Source: the code of Kubernetes, and the manuals of its providers.
 * @checked 2026-12-23
 */
export const nodeSymptoms: readonly Symptom[] = [
  // Source: the node lifecycle controller of Kubernetes.
  {
    id: 'node-not-ready',
    rankedAs: 'node-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [
      /NodeNotReady/,
      /\bNotReady\b/,
      /KubeletNotReady/,
      /NodeStatusUnknown/,
      /Kubelet stopped posting node status/,
      /(?:taint \{|Taints: +)node\.kubernetes\.io\/unreachable/,
    ],
    meaning: 'A node no longer reports to Kubernetes.',
    causes: [
      {
        title: 'The node is off, overloaded or disconnected',
        checkCommand: 'kubectl get nodes',
        outputIfConfirmed: 'STATUS is NotReady.',
        warningText: 'Do not force the deletion of StatefulSet pods while the node may still run.',
        steps: [
          {
            text: 'Repair or replace the node. After 5 minutes, Kubernetes starts its pods elsewhere, except those with a local volume.',
          },
        ],
      },
      standaloneCauses.nodeOffOrReplaced,
    ],
  },
  {
    id: 'disk-pressure',
    rankedAs: 'pod-without-node-or-volume',
    alsoOccursWithoutVcluster: true,
    patterns: [
      /DiskPressure +True/,
      /HasDiskPressure/,
      /(?:taint \{|Taints: +)node\.kubernetes\.io\/disk-pressure/,
    ],
    meaning: 'A node has too little free disk space, so it accepts no pods.',
    causes: [
      {
        title: 'The disk of the node is almost full',
        appliesToComponents: componentsInAndOutsideVcluster,
        checkCommand: 'kubectl describe nodes',
        outputIfConfirmed: 'DiskPressure is True.',
        steps: [
          {
            text: 'Free disk space on the node, for example by removing unused images. The kubelet removes the taint by itself.',
          },
        ],
      },
    ],
  },
  // Source: kubernetes-sigs/karpenter, the events of its terminator.
  {
    id: 'evicted-by-autoscaler',
    rankedAs: 'container-cannot-start',
    alsoOccursWithoutVcluster: true,
    patterns: [/\bEvicted pod\b/],
    meaning: 'The pod was evicted because its node is being drained.',
    causes: [
      {
        title: 'An autoscaler such as Karpenter removes or replaces the node',
        checkCommand: 'kubectl get poddisruptionbudgets --namespace=$NS',
        outputIfConfirmed:
          'Without a disruption budget, a drain can evict several replicas at once. A single replica is always interrupted.',
        steps: [
          {
            text: 'Run the control plane on nodes that Karpenter does not manage, with controlPlane.statefulSet.scheduling.nodeSelector.',
            editsValuesFile: true,
          },
          {
            text: 'Or add karpenter.sh/do-not-disrupt: "true" to controlPlane.statefulSet.pods.annotations. This also delays updates of its node.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: pkg/kubelet/eviction.
  {
    id: 'evicted',
    rankedAs: 'container-cannot-start',
    alsoOccursWithoutVcluster: true,
    patterns: [
      /The node was low on resource: /,
      /The node had condition: \[\w+Pressure/,
      /(ephemeral|[Ee]mptyDir).*usage exceeds/,
      /exceeded its local ephemeral storage limit/,
      /Usage of EmptyDir volume "[^"]+" exceeds the limit/,
      evictedByKubeletPattern,
    ],
    meaning: 'The kubelet evicted the pod, because the node or the pod ran out of disk or memory.',
    causes: [
      // A node with too little disk or memory is listed twice, because the repair differs: the control plane
      // and etcd are repaired in the values, and any other pod in its own spec.
      {
        title: 'The node has too little disk or memory',
        appliesToComponents: [componentOutsideVcluster, 'workload', 'coredns'],
        supportingPatterns: [/node was low on resource/],
        checkCommand: 'kubectl describe node $NODE',
        outputIfConfirmed: 'MemoryPressure or DiskPressure is True.',
        steps: [
          { text: 'Free space on the node, and set requests for memory and ephemeral storage in this pod.' },
        ],
      },
      {
        title: 'The node has too little disk or memory',
        appliesToComponents: ['control-plane', 'etcd'],
        suspectSettingPaths: ['controlPlane.statefulSet.resources.requests'],
        lintRuleId: 'resources-missing',
        checkCommand: 'kubectl describe node $NODE',
        outputIfConfirmed: 'MemoryPressure or DiskPressure is True.',
        steps: [
          {
            text: 'Free space on the node, and set requests for memory and ephemeral storage. The StatefulSet creates the pod again.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'The control plane wrote more temporary data than allowed',
        supportingPatterns: [/usage exceeds|exceeded its local ephemeral storage limit/],
        suspectSettingPaths: ['controlPlane.statefulSet.resources.limits.ephemeral-storage'],
        checkCommand: 'kubectl describe pod/$POD --namespace=$NS',
        outputIfConfirmed: 'The message contains "usage exceeds".',
        steps: [
          {
            text: 'Raise controlPlane.statefulSet.resources.limits.ephemeral-storage.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: the known issues of kind.
  {
    id: 'too-many-open-files',
    rankedAs: 'container-cannot-start',
    alsoOccursWithoutVcluster: true,
    patterns: [/too many open files/],
    meaning: 'The node allows too few open files or file watchers.',
    causes: [
      {
        title: 'Many containers share one machine',
        // The command in `steps` changes the node. It stays hidden until the user pastes output that matches
        // this pattern.
        proofPatternForRepairCommands: inotifyLimitOutputPattern.source,
        checkCommand: 'cat /proc/sys/fs/inotify/max_user_instances',
        outputIfConfirmed: 'On the node, the answer is 128.',
        steps: [
          {
            text: 'On the node, raise the limits. To keep them after a reboot, write them to /etc/sysctl.conf.',
            commands: [
              'sysctl --write fs.inotify.max_user_instances=512 fs.inotify.max_user_watches=1048576',
            ],
          },
        ],
      },
      standaloneCauses.inotifyLimitsTooLow,
    ],
  },
  // Source: the code of the kubelet.
  {
    id: 'no-pod-network',
    rankedAs: 'container-cannot-start',
    alsoOccursWithoutVcluster: true,
    patterns: [/Failed to create pod sandbox/, /FailedCreatePodSandBox/],
    meaning: 'The node could not set up the network of the pod.',
    causes: [
      {
        title: 'The network plugin of the node failed',
        supportingPatterns: [/network|\bcni\b/i],
        checkCommand: 'kubectl get pods --namespace=kube-system --output=wide',
        outputIfConfirmed:
          'The pod of the plugin on this node is not Running, or its log repeats the end of the message.',
        steps: [
          {
            text: 'Read the end of the message: it is the answer of the plugin. Its administrator can repair it.',
          },
        ],
      },
      {
        title: 'The node has no free addresses for pods',
        supportingPatterns: [/no available IP|failed to assign an IP/],
        supportingPatternStrength: 'strong',
        checkCommand: 'kubectl get pods --namespace=kube-system --output=wide',
        outputIfConfirmed: 'The pod of the plugin on this node is not Running.',
        steps: [{ text: 'Add addresses or nodes, or restart the pod of the plugin on this node.' }],
      },
      {
        title: 'The Istio CNI plugin runs inside the virtual cluster',
        supportingPatterns: [/istio-cni/],
        supportingPatternStrength: 'strong',
        checkCommand: 'kubectl get pods --namespace=$NS',
        outputIfConfirmed: 'A synced pod is called "istio-cni".',
        steps: [{ text: 'Install the CNI plugin on the host cluster instead.' }],
      },
    ],
  },
  // Source: pkg/kubelet/sysctl/allowlist.go.
  {
    id: 'sysctl-forbidden',
    rankedAs: 'unprepared-machine',
    alsoOccursWithoutVcluster: true,
    patterns: [/\bSysctlForbidden\b/, /forbidden sysctl: /],
    meaning: 'The kubelet rejects the pod, because it does not allow one of its sysctls.',
    causes: [
      {
        title: 'The node does not allow the keepalive sysctls of the control plane',
        appliesToComponents: ['control-plane'],
        supportingPatterns: [/tcp_keepalive/],
        excludingPatterns: [/forbidden sysctl: \W{0,2}(?![\w./]{0,30}tcp_keepalive)\w/],
        supportingConditions: [settingIsSet('controlPlane.statefulSet.security.podSecurityContext.sysctls')],
        checkCommand: 'kubectl get nodes',
        outputIfConfirmed: 'VERSION is below 1.29.',
        steps: [turnOffKeepaliveStep],
      },
      {
        title: 'The pod sets a sysctl that counts as unsafe',
        appliesToComponents: componentsInAndOutsideVcluster,
        checkCommand: 'kubectl describe pod/$POD --namespace=$NS',
        outputIfConfirmed: 'The message names the sysctl.',
        steps: [
          {
            text: 'Remove that sysctl from the security context of the pod, or ask an administrator to add it to allowedUnsafeSysctls of the kubelets.',
          },
          {
            text: 'In a control plane, the keepalive sysctls come from the wizard’s switch “Recover faster from a dead etcd member”, and need Kubernetes 1.29.',
          },
        ],
      },
    ],
  },
  // Source: containerd, internal/cri.
  {
    id: 'runtime-missing',
    rankedAs: 'unprepared-machine',
    alsoOccursWithoutVcluster: true,
    patterns: [/no runtime for "[^"]+" is configured/],
    meaning: 'The node lacks the container runtime that the runtime class of the pod names.',
    causes: [
      {
        title: 'The runtime is not installed on this node',
        appliesToComponents: componentsInAndOutsideVcluster,
        checkCommand: 'kubectl get runtimeclass',
        outputIfConfirmed: 'HANDLER has the name in the message.',
        steps: [{ text: 'Run the pod on nodes that have this runtime, or use another runtime class.' }],
      },
    ],
  },
  // Source: vcluster-docs troubleshoot/noexec-emptydir-volumes.
  {
    id: 'binaries-noexec',
    rankedAs: 'container-cannot-start',
    alsoOccursWithoutVcluster: true,
    patterns: [/exec: "?\/binaries\/\S+: permission denied/],
    meaning: 'The node does not run programs from temporary volumes.',
    causes: [
      {
        title: 'Temporary volumes are mounted with noexec',
        checkCommand: 'cat /proc/mounts',
        outputIfConfirmed: 'On the node, a line with "kubelet" contains "noexec".',
        steps: [{ text: 'Use a node pool without noexec.' }],
      },
    ],
  },
  // Source: vcluster-docs, selinux.
  {
    id: 'selinux',
    rankedAs: 'container-cannot-start',
    // The symptom counts only in lines that the node's operating system wrote, or whose program is unknown.
    onlyFromSources: ['node', 'unknown'],
    patterns: [/avc:\s+denied.*(?:vcluster|container_runtime_exec_t)/, /failed to install vcluster-selinux/],
    meaning: 'SELinux on the node blocks vCluster.',
    causes: [
      {
        title: 'The module vcluster-selinux is missing, or files have an old label',
        checkCommand: 'ls -Z /var/lib/vcluster/bin',
        outputIfConfirmed: 'The files have another type than the module expects.',
        steps: [{ text: 'Install vcluster-selinux on the node, then restore the labels with restorecon.' }],
      },
    ],
  },
  {
    id: 'pod-terminating',
    rankedAs: 'effect-of-another-fault',
    alsoOccursWithoutVcluster: true,
    patterns: [terminatingPodRowPattern],
    meaning: 'The pod is being deleted and has not stopped yet.',
    causes: [
      {
        title: 'The node of the pod does not answer',
        checkCommand: 'kubectl get nodes',
        outputIfConfirmed: 'STATUS is NotReady for the node of the pod.',
        warningText:
          'Do not force the deletion of pods of etcd or the control plane while the node may still run.',
        steps: [
          {
            text: 'Only if its machine is powered off: take the node out of service. A pod that still writes would damage its data.',
            runbook: 'failures',
          },
        ],
      },
      {
        title: 'The pod was deleted a moment ago',
        checkCommand: 'kubectl get pods --namespace=$NS',
        outputIfConfirmed: 'The pod disappears within its grace period, usually 30 seconds.',
        steps: [{ text: 'Wait for the grace period.' }],
      },
    ],
  },
]
