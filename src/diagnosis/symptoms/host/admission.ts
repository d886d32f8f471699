import {
  componentOutsideVcluster,
  settingEquals,
  settingIsSet,
  syncedPodMentionPattern,
  componentsInAndOutsideVcluster,
} from '../shared-conditions.ts'
import { recoverySteps } from '../stores/lost-data.ts'
import type { Symptom } from '../symptom.ts'
import { turnOffKeepaliveStep } from './keepalive.ts'

// The known messages that appear when an API server rejects a pod or another object, or a namespace is being
// deleted.

const maxPodNameLength = 253

/** Matches a row of `kubectl get namespaces`: `shop  Terminating  5d`. */
const terminatingNamespaceRowPattern = /^ *(?:namespace\/)?[a-z0-9-]+\s+Terminating\s+\d+\w*\s*$/m

/**
 * Matches `pods "dev-0" is forbidden: violates PodSecurity "baseline`, unless `-x-` in the name shows a
 * synced pod.
 */
const unsyncedPodViolatesBaselinePattern = new RegExp(
  String.raw`pods "(?![^"]{0,${maxPodNameLength}}-x-)[^"]{1,${maxPodNameLength}}" is forbidden: violates PodSecurity "baseline`,
)

/** Follows `violates PodSecurity "` if nothing but sysctls is wrong, and a keepalive sysctl is among them. */
const onlyKeepaliveSource = String.raw`[\w:.\\]{1,30}": forbidden sysctls \([^)]{0,300}tcp_keepalive[^)]{0,300}\)(?!,)`

/** Matches a message about the quota that the vCluster chart creates, which is called `vc-NAME`. */
const chartQuotaExceededPattern = /exceeded quota: vc-/

/**
 * Matches `failed quota: team-quota: must specify`. The quotas `project-quota-…` and `user-quota-…` belong to
 * vCluster Platform, and have the symptom `platform-quota`.
 */
const quotaNeedsLimitsPattern = /failed quota: (?!project-quota-|user-quota-)\S+: must specify/

/**
 * Source: the source code of Kubernetes, and the manuals of the platforms.
 * @checked 2026-12-23
 */
export const admissionSymptoms: readonly Symptom[] = [
  // Source: Kubernetes.
  {
    id: 'namespace-deleted',
    rankedAs: 'rejected-input',
    alsoOccursWithoutVcluster: true,
    patterns: [terminatingNamespaceRowPattern],
    meaning: 'The namespace is being deleted, with everything in it, also its volume claims.',
    causes: [
      {
        title: 'Someone deleted the namespace',
        checkCommand: 'kubectl get pv',
        outputIfConfirmed:
          'CLAIM names the namespace. RECLAIM POLICY shows whether its volume is deleted as well.',
        warningText: 'Do not remove finalizers: they protect what is still there.',
        steps: [
          {
            text: 'Set the reclaim policy of the volumes to Retain at once, so that their data stays.',
            commands: ['kubectl patch pv VOLUME --patch={"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'],
          },
          ...recoverySteps,
        ],
      },
    ],
  },
  // Source: plugin/pkg/admission/limitranger.
  {
    id: 'limitrange-refuses',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    mayComeFromEitherApiServer: true,
    patterns: [
      /(minimum|maximum) (cpu|memory|ephemeral-storage|storage) usage per (Container|Pod|PersistentVolumeClaim) is/,
      /max limit to request ratio per (Container|Pod) is/,
    ],
    meaning:
      'A LimitRange of the namespace rejects the container, because it requests too little or too much.',
    causes: [
      {
        title: 'The requests or limits of the pod are outside of what the LimitRange allows',
        appliesToComponents: ['control-plane', 'etcd'],
        suspectSettingPaths: ['controlPlane.statefulSet.resources'],
        checkCommand: 'kubectl describe limitrange --namespace=$NS',
        outputIfConfirmed: 'Min, Max or the ratio has the value in the message.',
        steps: [
          {
            text: 'Change controlPlane.statefulSet.resources to fit the message. It applies to init containers as well.',
            isFallbackAdvice: true,
            editsValuesFile: true,
          },
          { text: 'If that is not possible, ask an administrator to change the LimitRange.' },
        ],
      },
      {
        title: 'The LimitRange is lower than the resources of the control plane',
        appliesToComponents: ['control-plane'],
        requiredConditions: [settingIsSet('policies.limitRange.max')],
        suspectSettingPaths: ['policies.limitRange'],
        lintRuleId: 'limitrange-own-pods',
        checkCommand: 'kubectl describe limitrange --namespace=$NS',
        outputIfConfirmed: 'Max is below the limits of the control plane.',
        steps: [
          {
            text: 'Set policies.limitRange.max above controlPlane.statefulSet.resources.limits.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'An init container of vCluster requests less than the minimum',
        appliesToComponents: ['workload'],
        supportingPatterns: [/minimum cpu usage per Container/],
        suspectSettingPaths: ['sync.toHost.pods.rewriteHosts.initContainer.resources'],
        checkCommand: 'kubectl describe limitrange --namespace=$NS',
        outputIfConfirmed: 'Min is above the request in the message.',
        steps: [
          {
            text: 'Raise sync.toHost.pods.rewriteHosts.initContainer.resources, or lower the minimum.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'CoreDNS requests less than the minimum',
        appliesToComponents: ['coredns'],
        suspectSettingPaths: ['controlPlane.coredns.deployment.resources'],
        checkCommand: 'kubectl describe limitrange --namespace=$NS',
        outputIfConfirmed: 'Min is above the requests of CoreDNS.',
        steps: [
          {
            text: 'Raise controlPlane.coredns.deployment.resources.requests to the minimum in the message.',
            isFallbackAdvice: true,
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'The LimitRange does not allow a volume of this size',
        appliesToComponents: ['control-plane', 'etcd'],
        supportingPatterns: [/usage per PersistentVolumeClaim/],
        suspectSettingPaths: ['controlPlane.statefulSet.persistence.volumeClaim.size'],
        checkCommand: 'kubectl describe limitrange --namespace=$NS',
        outputIfConfirmed: 'Min, Max or the ratio has the value in the message.',
        steps: [
          {
            text: 'Ask an administrator to change the LimitRange. Kubernetes cannot change the volume size of an existing StatefulSet.',
          },
        ],
      },
      {
        title: 'The requests or limits of the pod are outside of what the LimitRange allows',
        appliesToComponents: ['workload', componentOutsideVcluster],
        checkCommand: 'kubectl describe limitrange --namespace=$NS',
        outputIfConfirmed: 'Min, Max or the ratio has the value in the message.',
        steps: [{ text: 'Change the requests and limits of the workload to fit the message.' }],
      },
    ],
  },
  // Source: pod-security-admission.
  {
    id: 'pod-security-refuses',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    mayComeFromEitherApiServer: true,
    patterns: [/violates PodSecurity "/],
    meaning: 'The namespace enforces a Pod Security Standard that this pod does not meet.',
    causes: [
      {
        title: 'The pod asks for more than its namespace allows',
        appliesToComponents: [componentOutsideVcluster],
        checkCommand: 'kubectl get namespace $NS --show-labels',
        outputIfConfirmed: 'pod-security.kubernetes.io/enforce has the level of the message.',
        steps: [
          {
            text: 'Set the fields that the message names in the workload. If it needs these rights, ask an administrator for another level.',
            isFallbackAdvice: true,
          },
        ],
      },
      {
        title: 'The namespace forbids root and privileges, also for vCluster’s own pods',
        appliesToComponents: ['control-plane', 'etcd'],
        supportingPatterns: [/in StatefulSet.*violates PodSecurity "restricted/],
        suspectSettingPaths: ['controlPlane.statefulSet.security'],
        lintRuleId: 'pod-security-restricted',
        checkCommand: 'kubectl get namespace $NS --show-labels',
        outputIfConfirmed:
          'pod-security.kubernetes.io/enforce is "restricted". RKE2 with "profile: cis" enforces it without a label.',
        warningText:
          'Set fsGroup together with the new user. Otherwise, the control plane cannot read its existing data.',
        steps: [
          {
            text: 'Run the control plane without root: set runAsUser, runAsGroup and runAsNonRoot in controlPlane.statefulSet.security.containerSecurityContext, and fsGroup in podSecurityContext.',
            isFallbackAdvice: true,
            editsValuesFile: true,
          },
          {
            text: 'Also set seccompProfile.type: RuntimeDefault for the pod, and capabilities.drop: [ALL] and allowPrivilegeEscalation: false for the container. Repeat the settings of the container in controlPlane.distro.k8s.securityContext, and all of them for deployed etcd.',
            isFallbackAdvice: true,
            editsValuesFile: true,
          },
          { text: 'If that is not possible, ask an administrator for the level "baseline".' },
        ],
      },
      {
        title: 'A workload asks for more than the host cluster allows',
        appliesToComponents: ['workload', componentOutsideVcluster],
        supportingPatterns: [/pod-syncer|SyncError/, syncedPodMentionPattern],
        checkCommand: 'kubectl get events --field-selector=reason=SyncError --namespace=$NS',
        outputIfConfirmed: 'The event names a synced pod.',
        steps: [
          {
            text: 'Change the security context of the workload. With policies.podSecurityStandard, tenants see the rejection at once.',
          },
        ],
      },
      {
        title: 'The control plane asks for more than "baseline" allows',
        appliesToComponents: ['control-plane', 'etcd'],
        supportingPatterns: [unsyncedPodViolatesBaselinePattern],
        supportingPatternStrength: 'strong',
        lintRuleId: 'pod-security-baseline',
        checkCommand: 'kubectl get namespace $NS --show-labels',
        outputIfConfirmed: 'The level is "baseline". Talos enforces it without a label.',
        steps: [
          {
            text: 'Remove what the message names from the values, or ask an administrator for the level "privileged".',
          },
        ],
      },
      {
        title: 'The security context of CoreDNS does not meet the level of the namespace',
        appliesToComponents: ['coredns'],
        lintRuleId: 'pod-security-restricted',
        checkCommand: 'kubectl get namespace $NS --show-labels',
        outputIfConfirmed: 'pod-security.kubernetes.io/enforce has the level of the message.',
        steps: [{ text: 'Set the fields that the message names for CoreDNS.', isFallbackAdvice: true }],
      },
      {
        title: 'Pod Security before 1.29 forbids the keepalive sysctls of the control plane',
        appliesToComponents: ['control-plane'],
        supportingPatterns: [/tcp_keepalive/],
        supportingPatternStrength: 'very-strong',
        excludingPatterns: [new RegExp(`violates PodSecurity "(?!${onlyKeepaliveSource})`)],
        checkCommand: 'kubectl get namespace $NS --show-labels',
        outputIfConfirmed:
          'pod-security.kubernetes.io/enforce-version is below v1.29. Without that label, the host cluster is older, or pins the version itself.',
        steps: [
          turnOffKeepaliveStep,
          { text: 'To keep them, ask an administrator for v1.29 or later of the same level.' },
        ],
      },
    ],
  },
  // Source: apiserver resourcequota.
  {
    id: 'quota-exceeded',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    mayComeFromEitherApiServer: true,
    patterns: [/exceeded quota: /],
    meaning: 'A quota of the namespace is used up, so Kubernetes rejects the object.',
    causes: [
      {
        title: 'The quota of the virtual cluster is used up',
        supportingPatterns: [chartQuotaExceededPattern],
        requiredConditions: [settingEquals('policies.resourceQuota.enabled', true)],
        suspectSettingPaths: ['policies.resourceQuota.quota'],
        lintRuleId: 'quota-default-size',
        checkCommand: 'kubectl describe resourcequota --namespace=$NS',
        outputIfConfirmed: 'Hard leaves less room than the message requests.',
        steps: [
          {
            text: 'Raise this resource in policies.resourceQuota.quota, or remove workloads. The control plane and CoreDNS count as well.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'The quota allows no load balancer or node port',
        supportingPatterns: [/exceeded quota: vc-\S+ requested: \S*services\.(nodeports|loadbalancers)/],
        supportingPatternStrength: 'strong',
        requiredConditions: [settingEquals('policies.resourceQuota.enabled', true)],
        lintRuleId: 'quota-lb',
        checkCommand: 'kubectl describe resourcequota --namespace=$NS',
        outputIfConfirmed: 'Hard is 0 for services.nodeports or services.loadbalancers.',
        steps: [
          {
            text: 'Raise services.nodeports and services.loadbalancers in policies.resourceQuota.quota.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'The quota of the administrator is used up',
        excludingPatterns: [chartQuotaExceededPattern],
        checkCommand: 'kubectl describe resourcequota --namespace=$NS',
        outputIfConfirmed: 'Hard leaves less room than the message requests.',
        steps: [{ text: 'Ask an administrator for a larger quota, or reduce requests and limits.' }],
      },
    ],
  },
  // Source: pkg/quota/v1/evaluator/core/pods.go.
  {
    id: 'quota-needs-limits',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    mayComeFromEitherApiServer: true,
    patterns: [quotaNeedsLimitsPattern],
    meaning: 'A quota counts limits or requests that this pod does not set.',
    causes: [
      {
        title: 'The control plane lacks a limit that the quota counts',
        appliesToComponents: ['control-plane'],
        supportingPatterns: [/for: (syncer|vcluster|kubernetes)\b/],
        suspectSettingPaths: ['controlPlane.statefulSet.resources.limits', 'policies.limitRange.enabled'],
        lintRuleId: 'quota-own-pods',
        checkCommand: 'kubectl describe resourcequota --namespace=$NS',
        outputIfConfirmed: 'The quota contains limits.cpu or another resource from the message.',
        steps: [
          {
            text: 'Enable policies.limitRange together with the quota: it adds missing values such as limits.cpu. Or set controlPlane.statefulSet.resources.limits.cpu.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'A container of the pod, possibly an added init container, has no requests or limits',
        appliesToComponents: ['workload', componentOutsideVcluster, 'coredns'],
        lintRuleId: 'quota-needs-requests',
        checkCommand: 'kubectl get limitrange --namespace=$NS',
        outputIfConfirmed: 'The list is empty.',
        steps: [
          {
            text: 'Set the limits or requests that the message names, such as limits.cpu, in the workload. policies.limitRange adds them for workloads of a virtual cluster.',
          },
        ],
      },
      {
        title: 'etcd lacks a limit that the quota counts',
        appliesToComponents: ['etcd'],
        supportingPatterns: [/for: etcd\b/],
        suspectSettingPaths: ['controlPlane.backingStore.etcd.deploy.statefulSet.resources'],
        checkCommand: 'kubectl describe resourcequota --namespace=$NS',
        outputIfConfirmed: 'The quota contains limits.cpu or another resource from the message.',
        steps: [
          {
            text: 'Set what the message names in controlPlane.backingStore.etcd.deploy.statefulSet.resources.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: plugin/pkg/admission/priority. The pods of CoreDNS are admitted by the virtual cluster.
  {
    id: 'coredns-priorityclass-missing',
    rankedAs: 'rejected-object',
    patterns: [/pods \\?"coredns-[a-z\d]+-\\?" is forbidden: no PriorityClass with name \S+ was found/],
    meaning: 'No CoreDNS pod is created, because its priority class does not exist.',
    causes: [
      {
        title: 'The virtual cluster lacks the priority class of CoreDNS',
        appliesToComponents: componentsInAndOutsideVcluster,
        suspectSettingPaths: ['controlPlane.coredns.priorityClassName'],
        lintRuleId: 'coredns-priorityclass',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'controlPlane.coredns.priorityClassName has the name in the message.',
        steps: [
          {
            text: 'Remove controlPlane.coredns.priorityClassName. A class on the host cluster counts only with sync.fromHost.priorityClasses.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: plugin/pkg/admission/priority.
  {
    id: 'priorityclass-missing',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    patterns: [/no PriorityClass with name \S+ was found/],
    meaning: 'The priority class does not exist in the cluster.',
    causes: [
      {
        title: 'The host cluster lacks this priority class',
        appliesToComponents: ['control-plane', 'etcd'],
        quotedSettingPath: 'controlPlane.statefulSet.scheduling.priorityClassName',
        supportingConditions: [settingIsSet('controlPlane.statefulSet.scheduling.priorityClassName')],
        suspectSettingPaths: ['controlPlane.statefulSet.scheduling.priorityClassName'],
        lintRuleId: 'priorityclass-exists',
        checkCommand: 'kubectl get priorityclass',
        outputIfConfirmed: 'The name in the message is missing.',
        steps: [
          {
            text: 'Remove controlPlane.statefulSet.scheduling.priorityClassName, or create the class.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'The workload uses a priority class that its cluster lacks',
        appliesToComponents: ['workload', 'coredns', componentOutsideVcluster],
        checkCommand: 'kubectl get priorityclass',
        outputIfConfirmed: 'The name in the message is missing.',
        steps: [
          {
            text: 'Create the class in the cluster that rejects the pod, or remove priorityClassName from the workload.',
          },
          {
            text: 'For a virtual cluster, that is usually inside it. To use the classes of the host cluster there, enable sync.fromHost.priorityClasses.',
          },
        ],
      },
    ],
  },
  // Source: apiserver resourcequota.
  {
    id: 'priority-class-reserved',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    mayComeFromEitherApiServer: true,
    patterns: [/insufficient quota to match these scopes/],
    meaning: 'This priority class needs a quota of its own in the namespace.',
    causes: [
      {
        title: 'The cluster reserves the priority class for its own pods',
        suspectSettingPaths: ['controlPlane.statefulSet.scheduling.priorityClassName'],
        checkCommand: 'kubectl describe resourcequota --namespace=$NS',
        outputIfConfirmed: 'No quota has the scope in the message.',
        steps: [{ text: 'Use another priority class, or ask an administrator for a quota with this scope.' }],
      },
    ],
  },
  // Source: vcluster issue 1718.
  {
    id: 'preemption-policy-differs',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    patterns: [/PreemptionPolicy \(\w+\) must not be provided in pod spec/],
    meaning: 'The pod has another preemptionPolicy than its priority class.',
    causes: [
      {
        title: 'A synced pod keeps the preemptionPolicy that it got in the virtual cluster',
        appliesToComponents: ['workload', 'coredns'],
        checkCommand: 'kubectl get priorityclasses --output=yaml',
        outputIfConfirmed: 'The default class, or the one for synced pods, has preemptionPolicy: Never.',
        steps: [
          {
            text: 'Name a class with the same policy in sync.toHost.pods.priorityClassName.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: plugin/pkg/admission/runtimeclass.
  {
    id: 'runtime-class-missing',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    mayComeFromEitherApiServer: true,
    patterns: [/pod rejected: RuntimeClass "[^"]+" not found/],
    meaning: 'The runtime class does not exist in the cluster, so Kubernetes creates no pod.',
    causes: [
      {
        title: 'The values name a runtime class that the host cluster lacks',
        appliesToComponents: ['control-plane'],
        suspectSettingPaths: ['controlPlane.statefulSet.runtimeClassName'],
        checkCommand: 'kubectl get runtimeclass',
        outputIfConfirmed: 'The name in the message is missing.',
        steps: [
          {
            text: 'Remove controlPlane.statefulSet.runtimeClassName, or ask an administrator to install this runtime and its class.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'The pod names a runtime class that is not installed',
        appliesToComponents: ['etcd', 'coredns', 'workload', componentOutsideVcluster],
        checkCommand: 'kubectl get runtimeclass',
        outputIfConfirmed: 'The name in the message is missing.',
        steps: [
          {
            text: 'Use a class from this list, or ask an administrator to install this runtime and its class.',
          },
        ],
      },
    ],
  },
  // Source: plugin/pkg/admission/serviceaccount.
  {
    id: 'serviceaccount-missing',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    patterns: [/error looking up service account/],
    meaning: 'The service account of the pod does not exist, so Kubernetes creates no pod.',
    causes: [
      {
        title: 'The service account is disabled or missing',
        supportingConditions: [settingEquals('controlPlane.advanced.serviceAccount.enabled', false)],
        checkCommand: 'kubectl get serviceaccount --namespace=$NS',
        outputIfConfirmed: 'vc-$VC, or the account in the message, is missing.',
        steps: [
          {
            text: 'Set controlPlane.advanced.serviceAccount.enabled to true. Only if it must stay false, create the named account with the same rights.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'The service account was deleted, or never created',
        checkCommand: 'kubectl get serviceaccount --namespace=$NS',
        outputIfConfirmed: 'The name in the message is missing.',
        steps: [
          {
            text: 'Create the service account in the message, or run the installation again that contains it.',
            createsMissingObject: true,
          },
        ],
      },
    ],
  },
  // Source: pkg/controller/statefulset.
  {
    id: 'pods-not-created',
    rankedAs: 'effect-of-another-fault',
    alsoOccursWithoutVcluster: true,
    patterns: [/[Cc]reate (Pod|Claim) \S+ (for Pod \S+ )?in StatefulSet \S+ failed error/],
    meaning: 'Kubernetes rejects the pod of a StatefulSet. The end of the event names the reason.',
    causes: [
      {
        title: 'The pod is not created',
        checkCommand: 'kubectl get events --field-selector=reason=FailedCreate --namespace=$NS',
      },
    ],
  },
]
