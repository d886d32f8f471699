import { connectByForwardingCommand, connectCommand, wrapInVclusterConnect } from './commands.ts'
import {
  componentOutsideVcluster,
  componentsInAndOutsideVcluster,
  settingDiffersFrom,
  settingEquals,
  settingIsSet,
} from './shared-conditions.ts'
import type { RepairStep, Symptom } from './symptom.ts'

// The known messages that appear when a feature of a running virtual cluster fails, such as joining a node,
// metrics or `kubectl exec`.

const connectWithoutNodePortStep: RepairStep = {
  text: 'Connect without the NodePort.',
  commands: [connectByForwardingCommand],
}

const podWithoutNodePattern = /\bpod \S+ does not have a host assigned/

const maxCharactersBeforeReason = 300

/**
 * Matches `unable to get metrics for resource cpu`, unless the line goes on with another reason than a
 * missing metrics API.
 */
const autoscalerLacksMetricsPattern = new RegExp(
  String.raw`unable to get metrics for resource (cpu|memory)(?!.{0,${maxCharactersBeforeReason}}(?:forbidden|Unauthorized|x509|missing request))`,
)

/** Matches the reasons for which `kubectl get apiservice` shows an API as not available. */
const unavailableApiServicePattern = /ServiceNotFound|MissingEndpoints|FailedDiscoveryCheck/

const maxCharactersAfterToken = 40

/** Matches the signs of a rejected token, such as `Unauthorized` or `token has expired`. */
const rejectedTokenPattern = new RegExp(
  String.raw`Unauthorized|JWS|token.{0,${maxCharactersAfterToken}}(?:expired|invalid)`,
)

/**
 * Source: the code, issue trackers and manuals of vCluster and Kubernetes.
 * @checked 2026-12-23
 */
export const runningClusterSymptoms: readonly Symptom[] = [
  // Source: kubeadm; vcluster-docs, private nodes.
  {
    id: 'node-cannot-join',
    rankedAs: 'container-cannot-start',
    onlyFromSources: ['kubeadm', 'cli', 'unknown'],
    patterns: [
      /couldn't validate the identity of the API Server/,
      /error execution phase (?:preflight|kubelet-start|control-plane-join)/,
      /configmaps\/cluster-info.*(?:timeout|refused|no route)/,
    ],
    meaning: 'A node that joins cannot reach the API of the virtual cluster, or its token is not valid.',
    causes: [
      {
        title: 'A firewall or port blocks the way from the node to the virtual cluster',
        supportingPatterns: [/timeout|timed out|refused|no route|deadline/i],
        checkCommand: 'curl --insecure https://ADDRESS:443/healthz',
        outputIfConfirmed: 'On the node, there is no answer from the address in the message.',
        steps: [
          {
            text: 'Allow the node to reach the address and port in the message, and check that controlPlane.endpoint names an address that nodes can reach.',
          },
        ],
      },
      {
        title: 'The token has expired',
        supportingPatterns: [rejectedTokenPattern],
        supportingPatternStrength: 'strong',
        checkCommand: 'vcluster token list',
        outputIfConfirmed: 'In the context of the virtual cluster, the token is missing from the list.',
        steps: [{ text: 'Create a new token, and run the join command again.' }],
      },
    ],
  },
  // Source: vcluster issue 1687.
  {
    id: 'old-service-address',
    rankedAs: 'container-cannot-start',
    // No single line shows this. The diagnosis compares the address in a failed call with that of the
    // Service.
    patterns: [],
    meaning:
      'Pods call an old address of the virtual cluster. They got it when they were created, and the Service has another one since a restore.',
    causes: [
      {
        title: 'The Service has a new address, and these pods still use the old one',
        checkCommand: 'kubectl get service/$VC --namespace=$NS',
        outputIfConfirmed: 'CLUSTER-IP is not the address in the message.',
        steps: [
          {
            text: 'Delete the pods with the old address in the virtual cluster, starting with CoreDNS. Their controllers recreate them with KUBERNETES_SERVICE_HOST set to the new address.',
          },
        ],
      },
    ],
  },
  // Source: vcluster-docs, resource-proxy.
  {
    id: 'proxy-target-down',
    rankedAs: 'internal-connection-failure',
    patterns: [/target (?:tenant|virtual) cluster "[^"]+" for \S+ is unavailable/],
    meaning:
      'The request was forwarded to another virtual cluster, which is down. The control plane that answered is well.',
    causes: [
      {
        title: 'The target virtual cluster is down or cannot be reached',
        suspectSettingPaths: ['experimental.proxy.customResources'],
        checkCommand: 'vcluster list',
        outputIfConfirmed: 'The target in the message is not Running.',
        steps: [{ text: 'Diagnose the target virtual cluster, whose name stands in the message.' }],
      },
    ],
  },
  // Source: pkg/registry/core/pod/storage/eviction.go.
  {
    id: 'drain-blocked',
    rankedAs: 'feature-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [/Cannot evict pod as it would violate the pod's disruption budget/],
    meaning: 'A disruption budget keeps this pod on the node, and the drain is waiting.',
    causes: [
      {
        title: 'The budget allows no pod to be missing',
        suspectSettingPaths: ['controlPlane.advanced.podDisruptionBudget'],
        lintRuleId: 'pdb-min-ge-replicas',
        checkCommand: 'kubectl get poddisruptionbudget --namespace=$NS',
        outputIfConfirmed: 'ALLOWED DISRUPTIONS is 0 although all pods are ready.',
        warningText: 'Do not bypass the budget for etcd: it can lose its majority.',
        steps: [
          {
            text: 'Set maxUnavailable to 1 in controlPlane.advanced.podDisruptionBudget, or add a replica.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'Another etcd member is down',
        supportingPatterns: [/etcd/],
        checkCommand: 'kubectl get pods --namespace=$NS',
        outputIfConfirmed: 'A pod of etcd is not ready.',
        steps: [
          {
            text: 'Bring this member back first. The drain then continues.',
            commands: ['kubectl describe pods --selector=app=vcluster-etcd,release=$VC --namespace=$NS'],
          },
        ],
      },
    ],
  },
  // Source: vcluster issue 1163; Kubernetes pkg/controller/namespace/deletion.
  {
    id: 'namespace-stuck',
    rankedAs: 'feature-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [/NamespaceDeletionDiscoveryFailure/, /Discovery failed for some groups/],
    meaning: 'A namespace cannot be deleted, because an API of the cluster does not answer.',
    causes: [
      {
        title: 'The server behind an API service is gone or does not answer',
        proofPatternForRepairCommands: unavailableApiServicePattern.source,
        checkCommand: wrapInVclusterConnect('kubectl get apiservice'),
        outputIfConfirmed: 'AVAILABLE is False, often for metrics.k8s.io.',
        warningText: 'Do not clear the finalizers of the namespace: objects would stay on the host cluster.',
        steps: [
          {
            text: 'Repair the service behind it, or delete the APIService of a removed tool. The namespace then disappears automatically.',
            commands: [wrapInVclusterConnect('kubectl delete apiservice API_SERVICE')],
          },
        ],
      },
    ],
  },
  {
    id: 'metrics-unavailable',
    rankedAs: 'client-request-failure',
    alsoOccursWithoutVcluster: true,
    mayComeFromEitherApiServer: true,
    patterns: [
      /Metrics API not available/,
      autoscalerLacksMetricsPattern,
      /https:\/\/localhost:9001\/apis\/metrics\.k8s\.io/,
      /unable to retrieve the complete list of server APIs: metrics\.k8s\.io/,
    ],
    meaning: 'The cluster has no metrics, so kubectl top and autoscaling do not work.',
    causes: [
      {
        title: 'This cluster has no metrics-server, or it does not run',
        appliesToComponents: [componentOutsideVcluster],
        checkCommand: 'kubectl get apiservice v1beta1.metrics.k8s.io',
        outputIfConfirmed: 'The answer is "not found", or AVAILABLE is False.',
        steps: [
          {
            text: 'For a host cluster, install metrics-server. For a virtual cluster, set integrations.metricsServer.enabled to true.',
          },
        ],
      },
      {
        title: 'The metrics-server integration is disabled',
        requiredConditions: [settingDiffersFrom('integrations.metricsServer.enabled', true)],
        checkCommand: wrapInVclusterConnect('kubectl get apiservice v1beta1.metrics.k8s.io'),
        outputIfConfirmed: 'The answer is "not found".',
        steps: [
          {
            text: 'Set integrations.metricsServer.enabled to true. The host cluster needs a metrics-server.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'The metrics-server of the host cluster is missing, or cannot be reached',
        requiredConditions: [settingEquals('integrations.metricsServer.enabled', true)],
        checkCommand: 'kubectl get apiservice v1beta1.metrics.k8s.io',
        outputIfConfirmed: 'The answer is "not found", or AVAILABLE is False.',
        steps: [{ text: 'Install metrics-server on the host cluster, or inside the virtual cluster.' }],
      },
      {
        title: 'vCluster 0.20.0 has a bug here',
        supportingPatterns: [/Denied access to api service proxy/],
        fixedInVersions: ['0.20.1'],
        checkCommand: 'helm list --namespace=$NS',
        outputIfConfirmed: 'CHART is vcluster-0.20.0.',
        steps: [{ text: 'Upgrade to a later patch release.', editsValuesFile: true }],
      },
    ],
  },
  // Source: vcluster issue 1590.
  {
    id: 'dialing-backend',
    rankedAs: 'client-request-failure',
    alsoOccursWithoutVcluster: true,
    needsEvidenceToPickCause: true,
    patterns: [/error dialing backend: /],
    meaning: 'The API server cannot reach the kubelet of the node.',
    causes: [
      {
        title: 'The tunnel to a private node is down',
        requiredConditions: [settingEquals('privateNodes.enabled', true)],
        lintRuleId: 'private-nodes-reach',
        checkCommand: wrapInVclusterConnect('kubectl get pods --namespace=kube-system'),
        outputIfConfirmed: 'The konnectivity agent is not Running.',
        steps: [{ text: 'Repair the agent, or allow port 10250 from the control plane to the node.' }],
      },
      {
        title: 'The node cannot reach a NodePort',
        checkCommand: 'kubectl get service --namespace=$NS',
        outputIfConfirmed: 'The kubeconfig uses the NodePort of this list.',
        steps: [connectWithoutNodePortStep],
      },
    ],
  },
  // The ID refers to the upgrade of an HTTP connection to a stream such as WebSocket, not to that of a chart.
  // Source: vcluster issues 259, 1590; vcluster-docs troubleshoot/kubectl-port-forward-ingress-issues.
  {
    id: 'no-upgrade',
    rankedAs: 'client-request-failure',
    alsoOccursWithoutVcluster: true,
    needsEvidenceToPickCause: true,
    patterns: [
      /unable to upgrade connection/,
      /Upgrade request required/,
      /websocket: bad handshake/,
      podWithoutNodePattern,
    ],
    meaning: 'kubectl exec, logs or port-forward cannot open its connection.',
    causes: [
      {
        title: 'The Ingress or load balancer does not support WebSocket',
        supportingPatterns: [/\bingress\b|Upgrade request required/i],
        excludingPatterns: [podWithoutNodePattern],
        checkCommand: 'kubectl get ingress,service --namespace=$NS',
        outputIfConfirmed: 'HOSTS or EXTERNAL-IP is the address in your kubeconfig.',
        steps: [
          {
            text: 'Use vcluster connect for these commands, or a load balancer that forwards TCP.',
            commands: [connectByForwardingCommand],
          },
        ],
      },
      {
        title: 'The control plane cannot use exec on the host cluster',
        supportingPatterns: [/[Ff]orbidden/],
        checkCommand:
          'kubectl auth can-i create pods/exec --as=system:serviceaccount:$NS:vc-$VC --namespace=$NS',
        outputIfConfirmed: 'The answer is "no".',
        steps: [{ text: 'Set rbac.role.enabled to true, without overwriteRules.', editsValuesFile: true }],
      },
      {
        title: 'The control plane cannot reach the node',
        supportingPatterns: [/error dialing backend/],
        checkCommand: 'kubectl get service --namespace=$NS',
        outputIfConfirmed: 'The kubeconfig uses the NodePort of this list.',
        steps: [connectWithoutNodePortStep],
      },
      {
        title: 'The pod is Pending, and has no node',
        appliesToComponents: componentsInAndOutsideVcluster,
        supportingPatterns: [podWithoutNodePattern],
        supportingPatternStrength: 'strong',
        checkCommand: 'kubectl get pods --output=wide --namespace=$NS',
        outputIfConfirmed: 'The pod in the message is Pending.',
        steps: [
          {
            text: 'If the error is from vcluster connect, name a ready pod. It picks the newest control-plane pod, which may be Pending while a node is dead or drained.',
            commands: [`${connectCommand} --pod=READY_POD`],
          },
          { text: 'Otherwise, or if no pod is ready, diagnose the events of the Pending pod.' },
        ],
      },
    ],
  },
  // Source: the code of Kubernetes.
  {
    id: 'kubelet-unreachable',
    rankedAs: 'client-request-failure',
    onlyFromSources: ['kubectl'],
    alsoOccursWithoutVcluster: true,
    patterns: [/dial tcp \S+:10250: (?:i\/o timeout|connect: )/],
    meaning: 'The API server cannot reach the kubelet of a node, so logs and exec fail.',
    causes: [
      {
        title: 'The node is down, or a firewall blocks port 10250',
        checkCommand: 'kubectl get nodes --output=wide',
        outputIfConfirmed: 'The node with the address in the message is NotReady.',
        steps: [{ text: 'Repair the node, or allow port 10250 from the API server to the nodes.' }],
      },
    ],
  },
  // Source: vcluster-docs troubleshoot/clean-up-orphaned-synced-nodes.
  {
    id: 'old-nodes',
    rankedAs: 'client-request-failure',
    // No message shows this. It is the answer when the user picks "Old nodes are still listed" from a list.
    patterns: [],
    meaning: 'Nodes that no longer match the selector stay visible in the virtual cluster.',
    causes: [
      {
        title: 'The node selector was added later',
        requiredConditions: [settingIsSet('sync.fromHost.nodes.selector.labels')],
        checkCommand: wrapInVclusterConnect('kubectl get nodes'),
        outputIfConfirmed: 'The list contains nodes without the labels in sync.fromHost.nodes.selector.',
        warningText: 'Run this in the virtual cluster only, never on the host cluster.',
        steps: [
          {
            text: 'Delete the old node objects inside the virtual cluster.',
            commands: [wrapInVclusterConnect('kubectl delete node/OLD_NODE')],
          },
        ],
      },
    ],
  },
  // Source: the code of the API server.
  {
    id: 'too-many-requests',
    rankedAs: 'client-request-failure',
    alsoOccursWithoutVcluster: true,
    mayComeFromEitherApiServer: true,
    patterns: [/Too Many Requests/, /the server has received too many requests/],
    meaning: 'The API server limits requests.',
    causes: [
      {
        title: 'The API server limits requests.',
        appliesToComponents: [componentOutsideVcluster],
        checkCommand: 'kubectl get --raw=/metrics',
        outputIfConfirmed: 'apiserver_flowcontrol_rejected_requests_total grows.',
        steps: [
          { text: 'Wait a moment and try again. If it lasts, find the program that sends so many requests.' },
        ],
      },
      {
        title: 'A controller sends too many requests, or the control plane is too small',
        suspectSettingPaths: ['controlPlane.statefulSet.resources'],
        lintRuleId: 'inflight-low',
        checkCommand: 'kubectl top pod --namespace=$NS',
        outputIfConfirmed: 'CPU of the control plane is close to its limit.',
        steps: [
          {
            text: 'Raise CPU and memory of the control plane, and slow the busy controller down.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  {
    id: 'api-service-unavailable',
    rankedAs: 'effect-of-another-fault',
    alsoOccursWithoutVcluster: true,
    patterns: [
      /unable to handle the request \(\w+ \S*metrics\.k8s\.io/,
      /False \(FailedDiscoveryCheck\)/,
      /complete list of server APIs: [\w.]+\/v\w+: the server is currently unable/,
    ],
    meaning: 'The API server passes this API on to another server, which does not answer.',
    causes: [
      {
        title: 'The server behind an API service is gone or does not answer',
        checkCommand: 'kubectl describe apiservices',
      },
    ],
  },
]
