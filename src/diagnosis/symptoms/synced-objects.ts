import { wrapInVclusterConnect, restartControlPlaneCommand, buildSyncerLogCommand } from './commands.ts'
import { settingEquals, settingIsSet } from './shared-conditions.ts'
import type { Symptom } from './symptom.ts'

// The known messages that appear when a single object is not synced, or vCluster protects it.

/** Matches `Error syncing: patch virtual object`, which means that the virtual cluster rejected a write. */
const virtualClusterRejectsSyncPattern = /Error syncing: (?:sync: )?(?:patch|update|create) virtual /

/**
 * Matches a SyncError event, such as `SyncError pod/web Error syncing to host cluster: …`. The lookahead
 * excludes what `virtualClusterRejectsSyncPattern` matches.
 */
const hostRejectsSyncPattern =
  /SyncError\s.*Error syncing( to (physical|host) cluster)?: (?!(?:sync: )?(?:patch|update|create) virtual )/

/** Matches a duplicate label key in a pod template, in an affinity term, or in the event of a controller. */
const unsyncedLabelKeyPattern =
  /(?:template\.spec\.|Affinity\.|Error creating: ).{1,400}exists in both matchLabelKeys/

/**
 * Source: the code, issue tracker and manual of vCluster.
 * @checked 2026-12-23
 */
export const syncedObjectSymptoms: readonly Symptom[] = [
  // Source: pkg/controllers/resources/pods/translate (v0.35.3, v0.36.1).
  {
    id: 'qos-immutable',
    rankedAs: 'feature-failure',
    patterns: [/status\.qosClass: Invalid value: "\w+": field is immutable/],
    meaning: 'Pods run, but never become ready in the virtual cluster, so Deployments keep waiting.',
    causes: [
      {
        title: 'The host cluster has a newer Kubernetes than this vCluster supports',
        requiredChartDefect: 'pods-never-ready',
        suspectSettingPaths: ['controlPlane.distro.k8s.version', 'controlPlane.distro.k8s.image.tag'],
        lintRuleId: 'k8s-skew-ready-false',
        checkCommand: 'kubectl version',
        outputIfConfirmed: 'The host cluster has 1.34 or later, and the virtual cluster 1.33 or earlier.',
        warningText: 'Do not restart workloads for this: the error returns at once.',
        steps: [
          {
            text: 'Upgrade vCluster to 0.35.3, 0.36.1 or later, which allow different Kubernetes versions.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: vcluster issues 3668 and 3684.
  {
    id: 'label-key-twice',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    patterns: [/exists in both matchLabelKeys and labelSelector/],
    meaning: 'Kubernetes rejects a pod that has the same key in matchLabelKeys and in labelSelector.',
    causes: [
      {
        title:
          'From Kubernetes 1.34, the virtual cluster adds the key to the selector before the pod is synced',
        supportingPatterns: [/topologySpreadConstraints\[/],
        excludingPatterns: [unsyncedLabelKeyPattern],
        lintRuleId: 'spread-label-keys-synced',
        checkCommand: wrapInVclusterConnect('kubectl get --raw=/version'),
        outputIfConfirmed: 'The server has version 1.34 or later.',
        steps: [
          {
            text: 'Remove matchLabelKeys from topologySpreadConstraints of the workload. For CoreDNS, they are in controlPlane.coredns.deployment.',
          },
        ],
      },
      {
        title: 'The pod was submitted with the key in both places',
        supportingPatterns: [unsyncedLabelKeyPattern],
        excludingPatterns: [/Error syncing|-x-[\w-]{1,63}" is invalid/],
        checkCommand: 'kubectl get events --field-selector=type=Warning --all-namespaces',
        outputIfConfirmed: 'No event with this message has the reason SyncError.',
        steps: [{ text: 'Remove the key from labelSelector, and keep it in matchLabelKeys.' }],
      },
    ],
  },
  // Source: pkg/mappings/store/store.go.
  {
    id: 'name-mapping-conflict',
    rankedAs: 'client-request-failure',
    patterns: [/there is already another name mapping/],
    meaning: 'Two objects of workloads would get the same name on the host cluster.',
    causes: [
      {
        title: 'An old mapping of a recreated object is left',
        checkCommand: buildSyncerLogCommand(),
        outputIfConfirmed: 'The message names both objects.',
        warningText: 'Do not clear all mappings of a running cluster.',
        steps: [
          {
            text: 'Restart the control plane. If the message returns, rename one of the objects.',
            commands: [restartControlPlaneCommand],
          },
        ],
      },
    ],
  },
  // Source: pkg/controllers/resources/networkpolicies.
  {
    id: 'network-policy-namespaces',
    rankedAs: 'client-request-failure',
    patterns: [/Multi-Namespace Mode not supported for network policies/],
    meaning: 'Network policies cannot be synced when each tenant namespace has its own host namespace.',
    causes: [
      {
        title: 'Namespaces and network policies are both synced',
        requiredConditions: [settingEquals('sync.toHost.namespaces.enabled', true)],
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'sync.toHost.namespaces and sync.toHost.networkPolicies are enabled.',
        steps: [
          {
            text: 'Set sync.toHost.networkPolicies.enabled to false, and create the policies on the host cluster.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: vcluster issue 4150.
  {
    id: 'pod-fields-fixed',
    rankedAs: 'client-request-failure',
    needsEvidenceToPickCause: true,
    patterns: [/pod updates may not change fields other than/],
    meaning: 'The host cluster changed a pod, and vCluster cannot copy the change into the virtual cluster.',
    causes: [
      {
        title: 'A webhook of the host cluster changes running pods',
        checkCommand: 'kubectl get mutatingwebhookconfigurations',
        outputIfConfirmed:
          'The list contains a tool that sets resources or tolerations, as on GKE Autopilot.',
        steps: [{ text: 'Set the same resources in the workload, so that nothing is changed.' }],
      },
    ],
  },
  // Source: pkg/controllers/resources/gatewayapi; vcluster-docs troubleshoot/gateway-api-sync.
  {
    id: 'route-not-permitted',
    rankedAs: 'feature-failure',
    patterns: [/RefNotPermitted/, /Gateway API reference not permitted/],
    meaning: 'A route refers to an object in another namespace, which nothing allows.',
    causes: [
      {
        title: 'The Gateway accepts no routes from this namespace',
        supportingPatterns: [/allowedRoutes|parentRefs/],
        checkCommand: wrapInVclusterConnect('kubectl get gateways --all-namespaces --output=yaml'),
        outputIfConfirmed: 'allowedRoutes excludes the namespace.',
        steps: [{ text: 'Allow the namespace in allowedRoutes.' }],
      },
      {
        title: 'A ReferenceGrant is missing',
        checkCommand: wrapInVclusterConnect('kubectl get referencegrants --all-namespaces'),
        outputIfConfirmed: 'No grant exists in the namespace of the Service or certificate.',
        steps: [{ text: 'Create a ReferenceGrant there.' }],
      },
    ],
  },
  // Source: pkg/controllers/resources/pods/validate_pod_security.go.
  {
    id: 'tenant-pod-security',
    rankedAs: 'feature-failure',
    patterns: [/Pod \S+ is forbidden: violates PodSecurity|pod creation not allowed/],
    meaning: 'The virtual cluster enforces a Pod Security Standard for workloads.',
    causes: [
      {
        title: 'The workload does not meet policies.podSecurityStandard',
        requiredConditions: [settingIsSet('policies.podSecurityStandard')],
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'policies.podSecurityStandard is baseline or restricted.',
        steps: [{ text: 'Change the security context of the workload as the message says.' }],
      },
    ],
  },
  // Source: vcluster-docs, admission-control.
  {
    id: 'central-admission-protected',
    rankedAs: 'feature-failure',
    patterns: [/the resource \S+ is protected/],
    meaning: 'This webhook belongs to the administrator of the host cluster, so tenants cannot change it.',
    causes: [
      {
        title: 'policies.centralAdmission adds this webhook',
        suspectSettingPaths: ['policies.centralAdmission'],
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'policies.centralAdmission contains the webhook.',
        steps: [
          {
            text: 'Change the webhook in policies.centralAdmission of the virtual cluster.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: pkg/controllers/resources/gateways/syncer.go.
  {
    id: 'gateway-conflict',
    rankedAs: 'feature-failure',
    patterns: [
      /GatewayClass "[^"]+" is not available in this virtual cluster/,
      /Gateway conflicts with (imported|unmanaged) host Gateway/,
      /is reserved for an imported Gateway/,
    ],
    meaning: 'The Gateway cannot be synced: its class is missing, or its name is taken on the host cluster.',
    causes: [
      {
        title: 'The class is not synced, or another Gateway has this name',
        suspectSettingPaths: ['sync.fromHost.gatewayClasses'],
        checkCommand: wrapInVclusterConnect('kubectl get gatewayclasses'),
        outputIfConfirmed: 'The class in the message is missing.',
        steps: [
          { text: 'Enable sync.fromHost.gatewayClasses, or rename the Gateway.', editsValuesFile: true },
        ],
      },
    ],
  },
  // Source: vcluster-docs, sync namespaces.
  {
    id: 'mappings-only',
    rankedAs: 'feature-failure',
    patterns: [/is not allowed by vcluster mappings/],
    meaning: 'This namespace is not mapped to the host cluster, and only mapped namespaces may have objects.',
    causes: [
      {
        title: 'sync.toHost.namespaces.mappingsOnly is enabled',
        suspectSettingPaths: ['sync.toHost.namespaces.mappings.byName'],
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'mappingsOnly is true, and the namespace is missing in mappings.byName.',
        steps: [
          {
            text: 'Use one of the namespaces in the message. The entries of sync.toHost.namespaces.mappings cannot change later.',
          },
        ],
      },
    ],
  },
  // Source: pkg/apiservice/protection.go.
  {
    id: 'protected-by-vcluster',
    rankedAs: 'feature-failure',
    patterns: [/deletion of vCluster-protected resources is denied/],
    meaning: 'This object belongs to the resource proxy of vCluster, which recreates it.',
    causes: [
      {
        title: 'experimental.proxy.customResources creates this object',
        suspectSettingPaths: ['experimental.proxy.customResources'],
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'The setting has an entry for this API.',
        steps: [{ text: 'Remove the entry from experimental.proxy.customResources.', editsValuesFile: true }],
      },
    ],
  },
  // Source: vcluster-docs troubleshoot/gateway-api-sync.
  {
    id: 'reference-not-synced',
    rankedAs: 'feature-failure',
    patterns: [/has no synced host object/],
    meaning: 'The object refers to a ConfigMap or Secret that is not synced to the host cluster.',
    causes: [
      {
        title: 'Only objects that pods use are synced',
        suspectSettingPaths: ['sync.toHost.configMaps.all', 'sync.toHost.secrets.all'],
        checkCommand: wrapInVclusterConnect('kubectl get configmap,secret'),
        outputIfConfirmed: 'The object exists in the virtual cluster.',
        steps: [
          {
            text: 'Set sync.toHost.configMaps.all or sync.toHost.secrets.all to true.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: vcluster-docs, gateway-api-sync.
  {
    id: 'route-kind-unsupported',
    rankedAs: 'feature-failure',
    onlyFromSources: ['syncer', 'unknown'],
    patterns: [/(?:parentRef|backendRef) group "[^"]*" kind "[^"]*" is not supported/],
    meaning: 'vCluster does not sync routes with this kind of reference.',
    causes: [
      {
        title: 'The route refers to something other than a Gateway or Service',
        checkCommand: 'kubectl get events --field-selector=type=Warning --namespace=$NS',
        outputIfConfirmed: 'The event names the reference.',
        steps: [{ text: 'In the virtual cluster, let the route refer to a Gateway and to Services.' }],
      },
    ],
  },
  // Source: vcluster issue 2248; pkg/controllers/servicesync/servicesync.go, commit 7d2bcf18d.
  {
    id: 'service-type-changed',
    rankedAs: 'feature-failure',
    patterns: [/status\.loadBalancer\.ingress: Forbidden/],
    meaning:
      'vCluster writes the address of a load balancer into a Service of another type, which Kubernetes rejects.',
    causes: [
      {
        title: 'A bug in vCluster before 0.28',
        requiredChartDefect: 'service-type-change',
        checkCommand: 'helm list --namespace=$NS',
        outputIfConfirmed: 'CHART is older than vcluster-0.28.0.',
        steps: [{ text: 'Upgrade vCluster to 0.28.0 or later.', editsValuesFile: true }],
      },
      {
        title: 'A replicated Service has the type LoadBalancer',
        requiredConditions: [settingIsSet('networking.replicateServices.fromHost')],
        checkCommand: 'kubectl get service --all-namespaces',
        outputIfConfirmed: 'A Service in networking.replicateServices.fromHost has the TYPE LoadBalancer.',
        steps: [
          {
            text: 'Replicate a Service of the type ClusterIP that selects the same pods.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: vcluster issue 1324.
  {
    id: 'velero-restored-object',
    rankedAs: 'feature-failure',
    patterns: [/unmanaged physical object exists with desired name/],
    meaning:
      'An object on the host cluster has the name of a synced object, but lacks the marks of vCluster.',
    causes: [
      {
        title: 'A restore or another tool created the object on the host cluster',
        checkCommand: 'kubectl get pvc,services,configmaps --show-labels --namespace=$NS',
        outputIfConfirmed: 'The object has no label vcluster.loft.sh/managed-by.',
        warningText: 'Do not delete a volume claim before its data is safe.',
        steps: [
          {
            text: 'Restore host objects and the virtual cluster from the same backup. Otherwise rename or remove the object on the host cluster.',
          },
        ],
      },
    ],
  },
  // Source: pkg/controllers/resources/pods/syncer.go.
  {
    id: 'node-name-unknown',
    rankedAs: 'client-request-failure',
    patterns: [/Given nodeName \S+ does not exist in virtual cluster/],
    meaning: 'The pod asks for a node that the virtual cluster does not have.',
    causes: [
      {
        title: 'The node is not synced',
        suspectSettingPaths: ['sync.fromHost.nodes'],
        checkCommand: wrapInVclusterConnect('kubectl get nodes'),
        outputIfConfirmed: 'The node in the message is missing.',
        steps: [
          {
            text: 'Enable sync.fromHost.nodes with a selector for this node, or remove nodeName from the workload.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: pkg/syncer, pkg/patcher ("physical cluster" until 0.24, "host cluster" later).
  {
    id: 'sync-refused',
    rankedAs: 'effect-of-another-fault',
    patterns: [hostRejectsSyncPattern, /Error syncing to (physical|host) cluster: /m],
    meaning:
      'vCluster could not copy this object to the host cluster. The text behind the colon is the answer of the host cluster.',
    causes: [
      {
        title: 'The host cluster rejects the object',
        checkCommand: 'kubectl get events --field-selector=type=Warning --namespace=$NS',
      },
    ],
  },
  // Source: pkg/patcher/apply.go, which names the side that it writes to.
  {
    id: 'sync-refused-inside',
    rankedAs: 'effect-of-another-fault',
    patterns: [virtualClusterRejectsSyncPattern],
    meaning:
      'vCluster could not write this object in the virtual cluster. The text behind the colon is the answer of the virtual cluster.',
    causes: [
      {
        title: 'The virtual cluster rejects the change',
        checkCommand: wrapInVclusterConnect(
          'kubectl get events --field-selector=type=Warning --all-namespaces',
        ),
      },
    ],
  },
]
