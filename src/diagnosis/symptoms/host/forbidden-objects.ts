import { installerAndClientSources, settingEquals, syncedPodMentionPattern } from '../shared-conditions.ts'
import { recoverySteps, reinstallWarning } from '../stores/lost-data.ts'
import type { Symptom } from '../symptom.ts'
import { turnOffKeepaliveStep } from './keepalive.ts'

// The known messages that appear when the host cluster forbids an object, or lacks its namespace or CRD.

/**
 * Matches a user in quotes, except the control plane (`vc-NAME`) and clients without a login, which do not
 * install the chart.
 */
const installingUserPattern = /"(?!system:serviceaccount:[^:"]+:vc-|system:anonymous)[^"]+"/

const rbacVerbs = ['get', 'list', 'create', 'patch', 'update', 'delete', 'watch']

/** The resources that an installation of the chart needs to access. */
const installedResources = [
  'clusterroles',
  'clusterrolebindings',
  'namespaces',
  'roles',
  'rolebindings',
  'statefulsets',
  'secrets',
  'services',
  'serviceaccounts',
  'resourcequotas',
  'limitranges',
  'networkpolicies',
]

/** Matches `is forbidden: User "alice" cannot create resource "clusterroles"`. */
const installationForbiddenPattern = new RegExp(
  `is forbidden: User ${installingUserPattern.source} cannot (${rbacVerbs.join('|')}) resource "(${installedResources.join('|')})"`,
)

/**
 * Matches `cannot list resource "secrets" in API group "" at the cluster
 * scope`, except for resources such as `clusterroles`, which have no namespace.
 */
const listInAllNamespacesPattern =
  /cannot (?:list|watch) resource "(?!cluster)\w+" in API group "[\w.]*" at the cluster scope/

const namespaceDenialPattern = /cannot (?:create|get|patch) resource "namespaces"/
const clusterObjectDenialPattern = /cannot \w+ resource "\w+" in API group "[\w.-]*" at the cluster scope/
const quotaDenialPattern = /cannot (?:create|patch|update|delete) resource "(?:resourcequotas|limitranges)"/

/** Match an API group of Kubernetes itself, which no CRD provides: `in version "policy/v1beta1"`. */
const builtInApiGroupPatterns = [
  /in version "(?:apps|autoscaling|batch|extensions|policy)\//,
  /in version "(?:admissionregistration|apiextensions|certificates|discovery|flowcontrol\.apiserver|networking|node|rbac\.authorization|resource|scheduling|storage)\.k8s\.io\//,
]

/**
 * Source: the code of Kubernetes and Argo CD.
 * @checked 2026-12-23
 */
export const forbiddenObjectSymptoms: readonly Symptom[] = [
  {
    id: 'grant-more-than-held',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    patterns: [/attempting to grant RBAC permissions not currently held/],
    meaning:
      'The release contains a Role with rights that your account does not have, so Kubernetes rejects it.',
    causes: [
      {
        title: 'Your account lacks rights that the chart grants',
        checkCommand: 'kubectl auth can-i --list --namespace=$NS',
        outputIfConfirmed: 'The list lacks pods/status, pods/ephemeralcontainers or endpoints.',
        warningText: 'Do not make the account of a pipeline a cluster administrator for this.',
        steps: [
          {
            text: 'Ask an administrator to install the release once, or to bind a Role with exactly the listed rules to your account.',
          },
          {
            text: 'Disable syncing of resources that you do not need: the Role then grants less.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'A setting needs a ClusterRole',
        supportingPatterns: [/clusterroles\.rbac/],
        checkCommand: 'kubectl auth can-i create clusterroles',
        outputIfConfirmed: 'The answer is "no".',
        steps: [
          {
            text: 'Disable the setting that needs the ClusterRole, or ask an administrator to create it.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  {
    id: 'openshift-scc',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    patterns: [/unable to validate against any security context constraint/],
    meaning: 'OpenShift rejects the user ID or the privileges of the pod.',
    causes: [
      {
        title: 'The control plane runs as root or with a fixed user ID',
        appliesToComponents: ['control-plane', 'etcd'],
        suspectSettingPaths: ['controlPlane.statefulSet.security.containerSecurityContext.runAsUser'],
        lintRuleId: 'openshift-uid',
        checkCommand: 'kubectl get namespace $NS --output=jsonpath={.metadata.annotations}',
        outputIfConfirmed: 'The user ID of the pod is outside the range in openshift.io/sa.scc.uid-range.',
        warningText: 'Do not bind "privileged": it allows control over the whole node.',
        steps: [
          {
            text: 'Remove runAsUser and runAsGroup: OpenShift then assigns an ID from its range.',
            editsValuesFile: true,
          },
          {
            text: 'If it must stay as it is, ask an administrator to bind the constraint "anyuid" to the service account vc-$VC.',
          },
        ],
      },
      {
        title: 'A workload needs a user ID outside the allowed range',
        appliesToComponents: ['workload', 'coredns'],
        supportingPatterns: [syncedPodMentionPattern],
        checkCommand: 'kubectl get events --field-selector=type=Warning --namespace=$NS',
        outputIfConfirmed: 'The event names a synced pod.',
        steps: [
          {
            text: 'Bind "anyuid" to the service account vc-workload-$VC, or remove the user ID from the workload.',
          },
        ],
      },
      {
        title: 'OpenShift before 4.16 does not allow the keepalive sysctls of the control plane',
        appliesToComponents: ['control-plane'],
        supportingPatterns: [/unsafe sysctl \W{1,2}net.ipv4.tcp_keepalive/],
        supportingPatternStrength: 'strong',
        excludingPatterns: [/security context constraint(?![\s\S]{0,5000}tcp_keepalive)/],
        checkCommand: 'kubectl version',
        outputIfConfirmed: 'The version of the server is below 1.29.',
        steps: [turnOffKeepaliveStep],
      },
    ],
  },
  // Source: vcluster issues 848, 2546.
  {
    id: 'account-cannot-create',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    mayComeFromEitherApiServer: true,
    patterns: [
      installationForbiddenPattern,
      /(?:(?:INSTALLATION|UPGRADE) FAILED: |could not get information about the resource).{0,500}is forbidden: User "[^"]{1,253}" cannot \w+ resource/,
    ],
    meaning: 'This account lacks a right in the cluster.',
    causes: [
      {
        title: 'The account may not read this across all namespaces',
        excludingPatterns: [/cannot (?:create|get|patch|update|delete) resource|in the namespace "/],
        supportingPatterns: [listInAllNamespacesPattern],
        checkCommand: 'kubectl get clusterrolebindings --output=wide',
      },
      {
        title: 'The values need a ClusterRole, and only administrators can create one',
        supportingPatterns: [/clusterroles/],
        suspectSettingPaths: [
          'rbac.clusterRole.enabled',
          'sync.fromHost.nodes.enabled',
          'sync.fromHost.ingressClasses.enabled',
          'sync.fromHost.storageClasses.enabled',
        ],
        checkCommand: 'kubectl auth can-i create clusterroles',
        outputIfConfirmed: 'The answer is "no".',
        steps: [
          {
            text: 'Disable what needs cluster-wide rights: real nodes, ingress classes, storage classes. Or ask an administrator to install the chart.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'The installer wants to create the namespace, even if it exists',
        supportingPatterns: [namespaceDenialPattern],
        checkCommand: 'kubectl auth can-i create namespaces',
        outputIfConfirmed: 'The answer is "no". The vcluster CLI always passes --create-namespace to Helm.',
        steps: [
          {
            text: 'Ask an administrator to create the namespace, unless it exists. Then install with Helm, without --create-namespace.',
          },
        ],
      },
      {
        title: 'Your account has no role with this right in the namespace',
        excludingPatterns: [/at the cluster scope/, namespaceDenialPattern, quotaDenialPattern],
        checkCommand: 'kubectl auth can-i create statefulsets --namespace=$NS',
        outputIfConfirmed: 'The answer is "no".',
        steps: [{ text: 'Ask an administrator for a role in the namespace $NS.' }],
      },
      {
        title: 'The release has an object outside the namespace, and your account has no right to it',
        supportingPatterns: [clusterObjectDenialPattern],
        excludingPatterns: [/clusterrole|in the namespace "|cannot (?:list|watch) /, namespaceDenialPattern],
        checkCommand: 'kubectl auth can-i --list',
        steps: [{ text: 'Ask an administrator to install the chart.' }],
      },
      {
        title: 'Even the role admin may not write quotas or LimitRanges',
        supportingPatterns: [quotaDenialPattern],
        excludingPatterns: [
          /cannot (?:get|list|watch) resource|at the cluster scope/,
          namespaceDenialPattern,
        ],
        checkCommand: 'kubectl auth can-i create resourcequotas --namespace=$NS',
        outputIfConfirmed: 'The answer is "no".',
        steps: [{ text: 'Ask an administrator for a role in the namespace $NS.' }],
      },
    ],
  },
  // Source: chart/templates/service-monitor.yaml, tlsroute.yaml.
  {
    id: 'crd-missing',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    mayComeFromEitherApiServer: true,
    patterns: [
      /no matches for kind "(\w+)" in version/,
      /ensure CRDs are installed first/,
      /The Kubernetes API could not find \S+\/\w+/,
    ],
    meaning: 'The cluster does not know this kind of object.',
    causes: [
      {
        title: 'A CRD is missing in this cluster',
        checkCommand: 'kubectl get crd',
        outputIfConfirmed: 'No line has the kind of the message.',
        steps: [
          {
            text: 'Install the tool that brings this kind before the objects that need it, or remove these objects.',
          },
        ],
      },
      {
        title: 'A ServiceMonitor is enabled without the Prometheus operator',
        supportingPatterns: [/ServiceMonitor/],
        requiredConditions: [settingEquals('controlPlane.serviceMonitor.enabled', true)],
        checkCommand: 'kubectl get crd servicemonitors.monitoring.coreos.com',
        outputIfConfirmed: 'The answer is "not found".',
        steps: [
          {
            text: 'Install the operator, or set controlPlane.serviceMonitor.enabled to false.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'A TLSRoute is enabled without the Gateway API',
        supportingPatterns: [/TLSRoute/],
        suspectSettingPaths: ['controlPlane.tlsRoute'],
        checkCommand: 'kubectl get crd tlsroutes.gateway.networking.k8s.io',
        outputIfConfirmed: 'The answer is "not found".',
        steps: [
          {
            text: 'Install a current Gateway API on the host cluster, or use an Ingress or a load balancer.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'The Kubernetes version of the cluster does not serve this API version',
        supportingPatterns: builtInApiGroupPatterns,
        checkCommand: 'kubectl get apiservices',
        outputIfConfirmed: 'The list lacks the API version of the message, or the kind was removed from it.',
        steps: [{ text: 'Use a version of the chart or manifest that supports this Kubernetes version.' }],
      },
    ],
  },
  // Source: plugin/pkg/admission/namespace.
  {
    id: 'namespace-terminating',
    rankedAs: 'rejected-object',
    onlyFromSources: installerAndClientSources,
    alsoOccursWithoutVcluster: true,
    mayComeFromEitherApiServer: true,
    patterns: [/because it is being terminated|namespace \S+ is being terminated/],
    meaning: 'The namespace is being deleted and accepts no new objects.',
    causes: [
      {
        title: 'An earlier virtual cluster is still being removed',
        checkCommand: 'kubectl get namespace $NS --output=jsonpath={.status.conditions}',
        outputIfConfirmed: 'The conditions name the objects or the API that block the deletion.',
        warningText: 'Do not remove finalizers from volumes whose data you need.',
        steps: [
          {
            text: 'Wait until the namespace is gone.',
            commands: ['kubectl wait namespace/$NS --for=delete --timeout=5m'],
          },
          { text: 'If it stays, remove what the conditions name.' },
        ],
      },
    ],
  },
  // Source: Argo CD.
  {
    id: 'argocd-not-permitted',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    patterns: [/is not permitted in project/],
    meaning: 'The Argo CD project does not allow this destination or this kind of object.',
    causes: [
      {
        title: 'The AppProject lacks a namespace or a kind',
        checkCommand: 'argocd proj get PROJECT',
        outputIfConfirmed: 'Destinations or allowed resources lack what the message names.',
        steps: [{ text: 'Add the namespace or the kind, often ClusterRole, to the project.' }],
      },
    ],
  },
  // Source: the code of the API server.
  {
    id: 'namespace-missing',
    rankedAs: 'rejected-object',
    onlyFromSources: installerAndClientSources,
    alsoOccursWithoutVcluster: true,
    mayComeFromEitherApiServer: true,
    patterns: [/[Nn]amespaces? \\?["'“][^\s"]+["'”] not found/, /namespaces [a-z\d-]+ not found/],
    meaning: 'The namespace does not exist in the cluster.',
    causes: [
      {
        title: 'The installation did not create the namespace',
        supportingPatterns: [
          /install(?:ation)? failed|helm install|--install\b|when creating|failed to (?:create|apply)|SyncFailed/i,
        ],
        checkCommand: 'kubectl get namespaces',
        outputIfConfirmed: 'The list lacks $NS.',
        steps: [
          {
            text: 'Create it. For the next time, add --create-namespace to Helm, CreateNamespace=true to the syncOptions of Argo CD, or install.createNamespace to Flux.',
            commands: ['kubectl create namespace $NS'],
          },
        ],
      },
      {
        title: 'The namespace was deleted, or never existed in this cluster',
        checkCommand: 'kubectl get namespaces',
        outputIfConfirmed: 'The list lacks $NS.',
        warningText: reinstallWarning,
        steps: [
          {
            text: 'Check the name and the context of kubectl. For a first installation, create the namespace or add --create-namespace to Helm, and skip the other steps.',
          },
          ...recoverySteps,
        ],
      },
    ],
  },
  // Source: the code of the API server. `causes/inner-namespace.ts` concludes it from the kubectl context.
  {
    id: 'inner-namespace-missing',
    rankedAs: 'rejected-object',
    patterns: [],
    meaning: 'Your kubectl context is that of a virtual cluster. It has answered, so it is not lost.',
    causes: [
      {
        title: 'The namespace is missing inside the virtual cluster',
        // No output proves that one namespace is worth resetting all others, so this never matches.
        proofPatternForRepairCommands: '(?!)',
        checkCommand: 'vcluster list',
        outputIfConfirmed: 'The virtual cluster is still Running.',
        warningText:
          'Do not reinstall the virtual cluster: that does not bring the namespace back, and can delete the data of the others.',
        steps: [
          {
            text: 'If you meant a namespace of the host cluster, run "vcluster disconnect" or switch to its context, and repeat your command. If it fails there too, start a new diagnosis with only that error.',
          },
          {
            text: 'Otherwise, check the name. If it is right, create the namespace and apply its manifests again.',
          },
          {
            text: 'If only a backup has its objects, follow "Restore". That also resets all other namespaces.',
            runbook: 'restore',
          },
        ],
      },
    ],
  },
]
