import {
  connectByForwardingCommand,
  connectCommand,
  wrapInVclusterConnect,
  buildSyncerLogCommand,
  hostlessLogCommandMarker,
} from './commands.ts'
import { settingEquals, settingIsSet } from './shared-conditions.ts'
import type { LogSource, Symptom } from './symptom.ts'

// The known messages that appear when a client cannot reach the virtual cluster.

/** The programs with which people and pipelines connect to a cluster. `cli` is the vCluster CLI. */
const clientPrograms: readonly LogSource[] = ['kubectl', 'cli', 'argo-cd', 'flux', 'helm']

/** Matches `09:00:00 fatal Get "https://10.0.0.1:6443/version": dial tcp 10.0.0.1:6443: i/o timeout`. */
const cliRequestFailedPattern =
  /^(?:\S+ )?fatal\s+Get "https:\/\/.*(?:i\/o timeout|no route to host|no such host)/

/** Matches a row of `kubectl get services`: `dev  LoadBalancer  10.96.0.5  <pending>`. */
const pendingLoadBalancerRowPattern = /^\S+(\s+\S+)?\s+LoadBalancer\s+\S+\s+<pending>/m

/**
 * Matches a pod of a load balancer controller that was synced from the virtual cluster, as `-x-` in its name
 * shows.
 */
const syncedLoadBalancerPodPattern = /(?:metallb|cloud-controller)\S*-x-/

const maxApiVersionLength = 10

/**
 * Matches "the server is currently unable to handle the request", except in these two contexts:
 * - after the name of a single API, such as `example.io/v1beta1: `;
 * - before a request for metrics, such as `(get nodes.metrics.k8s.io)`.
 */
const serverUnableToHandlePattern = new RegExp(
  String.raw`(?<!\/v\w{1,${maxApiVersionLength}}: )the server is currently unable to handle the request(?! \(\w+ \S*metrics\.k8s\.io)`,
)

/**
 * Matches `Error from server (ServiceUnavailable)`, unless the line goes on with "target" or the metrics API.
 */
const serviceUnavailablePattern = /Error from server \(ServiceUnavailable\)(?!.*(?:target|metrics\.k8s\.io))/

/**
 * Match the messages of an API server that is not ready. The same words do not count if they are about a
 * single API, such as that of the metrics server.
 */
const apiServerUnavailablePatterns = [serverUnableToHandlePattern, serviceUnavailablePattern]

const maxCharactersBeforeDialError = 300

/**
 * Matches `https://127.0.0.1:11443/api": dial tcp 127.0.0.1:11443: connect: …`, on any port but 8080, 6443
 * and 6444. The URL must have a path of the Kubernetes API, because programs in a pod also call each other on
 * localhost.
 */
const localApiRequestFailedPattern = new RegExp(
  String.raw`:\/\/(localhost|127\.0\.0\.1):(?!8080|644[34])\d+\/(api|version|openapi).{0,${maxCharactersBeforeDialError}}dial tcp \S+ (connect|connectex): `,
)

/**
 * Match a refused connection to a local port that `vcluster connect` had forwarded. They exclude ports that
 * mean something else: kubectl tries 8080 if it has no kubeconfig, and a local cluster listens on 6443.
 */
const forwardEndedPatterns = [
  /The connection to the server (localhost|127\.0\.0\.1):(?!8080|6443)\d+ was refused/,
  /lost connection to pod/,
  localApiRequestFailedPattern,
  /Unable to connect to the server: dial tcp (127\.0\.0\.1|\[::1\]):(?!8080|6443)\d+: (connect|connectex): /,
]

const maxCharactersBeforeRefusal = 600

/** Matches `an error occurred forwarding 11443 -> 8443: … connection refused`. */
const forwardedPortRefusedPattern = new RegExp(
  String.raw`an error occurred forwarding \d+ -> \d+: .{0,${maxCharactersBeforeRefusal}}connection refused`,
)

/**
 * Source: the source code, issues and manual of vCluster.
 * @checked 2026-12-23
 */
export const connectionSymptoms: readonly Symptom[] = [
  // Source: vcluster-docs, docker air-gapped.
  {
    id: 'context-unreachable',
    // Nothing works without a connection, so this ranks as high as a container that cannot start.
    rankedAs: 'container-cannot-start',
    onlyFromSources: ['cli'],
    patterns: [cliRequestFailedPattern],
    meaning: 'The vcluster CLI cannot reach the cluster of the active kubectl context.',
    causes: [
      {
        title: 'The active kubectl context does not answer',
        checkCommand: 'kubectl config get-contexts',
        outputIfConfirmed: 'The context marked with * is not the host cluster, or its network is closed.',
        steps: [{ text: 'Select the context of the host cluster, or connect to its network first.' }],
      },
      {
        title: 'The active kubectl context does not answer',
        onlyInDeploymentModes: ['docker'],
        checkCommand: 'kubectl config get-contexts',
        steps: [{ text: 'Select a context that answers: the CLI contacts it even with the Docker driver.' }],
      },
    ],
  },
  // Source: vcluster cmd/vclusterctl connect.
  {
    id: 'load-balancer-unreachable',
    rankedAs: 'container-cannot-start',
    onlyFromSources: ['cli'],
    patterns: [/load balancer endpoint: /, /wait for vcluster to become ready: context deadline exceeded/],
    meaning: 'Your computer cannot reach the virtual cluster. The control plane itself may be well.',
    causes: [
      {
        title: 'Your computer cannot reach the load balancer',
        supportingPatterns: [/(?:elb|lb|load balancer).*(?:i\/o timeout|refused)/, /load balancer endpoint/],
        checkCommand: 'kubectl get service --namespace=$NS',
        outputIfConfirmed:
          'The load balancer has an address: it may be internal, or a firewall or security group blocks port 443.',
        steps: [
          { text: 'Allow your network in the security group or firewall, or make the load balancer public.' },
          {
            text: 'To get in at once, use a port forward instead.',
            commands: ['kubectl port-forward service/$VC 8443:443 --namespace=$NS'],
          },
        ],
      },
    ],
  },
  // Source: pkg/cli/connect_helm.go.
  {
    id: 'cli-paused',
    rankedAs: 'store-or-dependency-failure',
    patterns: [/is scaled down to zero replicas/, /is paused by the platform/, /is currently sleeping/],
    meaning: 'The virtual cluster is paused.',
    causes: [
      {
        title: 'Someone or the sleep mode paused it',
        checkCommand: 'vcluster list --namespace=$NS',
        outputIfConfirmed: 'STATUS is Paused.',
        warningText:
          'Do not start it if a restore has failed or was interrupted: run the restore again. Do not scale the StatefulSet manually if vCluster Platform manages it.',
        steps: [
          {
            text: 'Resume it. Its workloads then start again.',
            commands: ['vcluster resume $VC --driver=helm --namespace=$NS'],
          },
        ],
      },
    ],
  },
  // Source: vcluster issue 915.
  {
    id: 'host-cluster-off',
    rankedAs: 'feature-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [
      /kubernetes\.docker\.internal:6443.*refused/,
      /The connection to the server (127\.0\.0\.1|localhost):6443 was refused/,
    ],
    meaning: 'The local cluster is not running.',
    causes: [
      {
        title: 'Docker Desktop, kind or minikube was stopped',
        checkCommand: 'docker ps',
        outputIfConfirmed: 'No container of the cluster is running.',
        steps: [
          {
            text: 'Start it again, then connect.',
            commands: [connectCommand],
          },
        ],
      },
    ],
  },
  // Source: kubectl.
  {
    id: 'address-unknown',
    rankedAs: 'client-request-failure',
    onlyFromSources: [...clientPrograms, 'unknown'],
    alsoOccursWithoutVcluster: true,
    patterns: [/dial tcp: lookup \S+.*no such host/],
    meaning: 'The name of the server cannot be resolved.',
    causes: [
      {
        title: '$HOST does not resolve',
        checkCommand: 'nslookup $HOST',
        outputIfConfirmed: 'The answer is NXDOMAIN.',
        steps: [
          {
            text: 'Compare the name with the Ingress or load balancer. Correct it, or wait a few minutes if its DNS entry is new.',
          },
        ],
      },
      {
        title: '$HOST is the name of a Service, which exists only inside its cluster',
        // This cause applies if the name was looked up outside a cluster, such as on the user's computer.
        dnsLookupOrigin: 'outside',
        lintRuleId: 'export-server-missing',
        checkCommand: 'kubectl config view --minify',
        outputIfConfirmed: '"server" has this name.',
        steps: [
          {
            text: 'Use a kubeconfig with an address that your computer reaches, such as an Ingress or load balancer.',
          },
          {
            text: 'For a virtual cluster, connect through your computer, or set exportKubeConfig.server to such an address.',
            commands: [connectByForwardingCommand],
          },
        ],
      },
      {
        title: 'The cluster that asks has no Service $HOST',
        // This cause applies if a program in a cluster has looked up the name.
        dnsLookupOrigin: 'inside',
        checkCommand: 'kubectl get service --all-namespaces',
        outputIfConfirmed: 'The list of the cluster in which this program runs lacks the Service.',
        steps: [
          {
            text: 'If the Service is in another cluster, use an address that works between clusters, such as an Ingress or load balancer. If it was deleted, remove this address.',
          },
        ],
      },
    ],
  },
  // Source: pkg/cli/localkubernetes.
  {
    id: 'cli-proxy-failed',
    rankedAs: 'client-request-failure',
    patterns: [
      /Error exposing local vcluster, will fallback to port-forwarding/,
      /error starting background proxy/,
    ],
    meaning:
      'The CLI could not start its proxy container, and uses a port forward. The terminal must stay open.',
    causes: [
      {
        title: 'Docker is not running, or your user cannot use it',
        excludingPatterns: [/test connection: /],
        checkCommand: 'docker ps',
        outputIfConfirmed: 'The answer is an error.',
        steps: [
          {
            text: 'Start Docker, or connect without the proxy.',
            commands: ['vcluster connect $VC --driver=helm --background-proxy=false --namespace=$NS'],
          },
        ],
      },
      {
        title: 'ghcr.io rejects an old login',
        supportingPatterns: [/ghcr\.io.*denied/],
        checkCommand: 'docker manifest inspect ghcr.io/loft-sh/vcluster-cli',
        outputIfConfirmed: 'The answer contains "denied".',
        steps: [{ text: 'Remove the old login.', commands: ['docker logout ghcr.io'] }],
      },
    ],
  },
  // Source: vcluster issues 849, 954, 2804.
  {
    id: 'load-balancer-pending',
    rankedAs: 'client-request-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [pendingLoadBalancerRowPattern, /Waiting for vcluster LoadBalancer (?:ip|IP)/],
    meaning: 'The load balancer has no address yet. The cluster assigns it.',
    causes: [
      {
        title: 'The host cluster has no load balancer, or no free address for it',
        suspectSettingPaths: ['controlPlane.service.spec.type'],
        checkCommand: 'kubectl get service --all-namespaces',
        outputIfConfirmed: 'No Service of type LoadBalancer has an EXTERNAL-IP.',
        steps: [
          {
            text: 'Install one on the host cluster, such as MetalLB. Or use an Ingress, a NodePort or vcluster connect.',
          },
        ],
      },
      {
        title: 'The quota allows no further load balancer',
        requiredConditions: [settingEquals('policies.resourceQuota.enabled', true)],
        lintRuleId: 'quota-lb',
        checkCommand: 'kubectl describe resourcequota --namespace=$NS',
        outputIfConfirmed: 'Used equals Hard for services.loadbalancers or services.nodeports.',
        steps: [{ text: 'Raise both in policies.resourceQuota.quota.', editsValuesFile: true }],
      },
      {
        title: 'The load balancer controller runs inside the virtual cluster',
        supportingPatterns: [syncedLoadBalancerPodPattern],
        checkCommand: wrapInVclusterConnect('kubectl get pods --all-namespaces'),
        outputIfConfirmed: 'The list contains metallb or a cloud-controller.',
        steps: [{ text: 'Install it on the host cluster, which overwrites the status from inside.' }],
      },
      {
        title: 'Standalone includes no load balancer',
        onlyInDeploymentModes: ['standalone'],
        suspectSettingPaths: ['deploy.metallb.enabled'],
        checkCommand: 'kubectl get service --all-namespaces',
        outputIfConfirmed: 'No Service of type LoadBalancer has an EXTERNAL-IP.',
        steps: [{ text: 'Enable deploy.metallb, with a pool of free addresses.', editsValuesFile: true }],
      },
    ],
  },
  // Source: vcluster issue 1176.
  {
    id: 'wrong-backend',
    rankedAs: 'client-request-failure',
    onlyFromSources: clientPrograms,
    alsoOccursWithoutVcluster: true,
    // Many faults give these messages, so no cause is named until other output points to one.
    needsEvidenceToPickCause: true,
    patterns: [
      /default backend - 404/,
      /404 page not found/,
      /<html>.*(404|502|503|504)/,
      /502 Bad Gateway/,
      /503 Service Temporarily Unavailable/,
      /504 Gateway Time-?out/,
    ],
    meaning: 'A proxy or Ingress controller answers, not the server that you want.',
    causes: [
      {
        title: 'The host or class of the Ingress is wrong',
        supportingConditions: [settingIsSet('controlPlane.ingress.host')],
        lintRuleId: 'ingress-class',
        checkCommand: 'kubectl get ingress --namespace=$NS',
        outputIfConfirmed: 'HOSTS lacks the name that you use, or CLASS is another controller.',
        steps: [
          {
            text: 'Set controlPlane.ingress.host to this name, and spec.ingressClassName to the right controller.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'The control plane is not ready',
        supportingPatterns: [/\b50[234]\b/],
        checkCommand: 'kubectl get pods --namespace=$NS',
        outputIfConfirmed: 'The pod of the control plane is not ready.',
        steps: [
          {
            text: 'Diagnose the log of the control plane.',
            commands: [buildSyncerLogCommand()],
          },
        ],
      },
    ],
  },
  // Source: vcluster issues 54, 1176.
  {
    id: 'http-https',
    rankedAs: 'client-request-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [
      /Client sent an HTTP request to an HTTPS server/,
      /server gave HTTP response to HTTPS client/,
      /400 The plain HTTP request was sent to HTTPS port/,
    ],
    meaning: 'One side uses HTTP, and the other HTTPS.',
    causes: [
      {
        title: 'The Ingress forwards to the control plane with HTTP',
        excludingPatterns: [/server gave HTTP response/],
        suspectSettingPaths: ['controlPlane.ingress.annotations'],
        checkCommand: 'kubectl describe ingress --namespace=$NS',
        outputIfConfirmed: 'The annotation backend-protocol is missing.',
        steps: [
          {
            text: 'Enable SSL passthrough, or set nginx.ingress.kubernetes.io/backend-protocol to "HTTPS" in controlPlane.ingress.annotations.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  {
    id: 'connect-timeout',
    rankedAs: 'effect-of-another-fault',
    onlyFromSources: clientPrograms,
    alsoOccursWithoutVcluster: true,
    patterns: [
      /Unable to connect to the server: (EOF|dial tcp \S+: i\/o timeout|net\/http: (TLS handshake timeout|request canceled)|context deadline exceeded)/,
      /Client\.Timeout exceeded while awaiting headers/,
    ],
    meaning: 'The server does not answer.',
    causes: [
      {
        title: 'A firewall, network policy or proxy is in between',
        lintRuleId: 'netpol-api-blocked',
        checkCommand: 'curl --insecure --verbose https://$HOST/version',
        outputIfConfirmed: 'The connection times out.',
        steps: [{ text: 'Allow the connection. With a company proxy, add the address to NO_PROXY.' }],
      },
      {
        title: 'The control plane is overloaded',
        supportingPatterns: [/TLS handshake timeout/],
        suspectSettingPaths: ['controlPlane.statefulSet.resources'],
        checkCommand: 'kubectl top pod --namespace=$NS',
        outputIfConfirmed: 'CPU of the control plane is close to its limit.',
        steps: [
          {
            text: 'Raise the CPU limit of the control plane. If that does not help, diagnose its log.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  {
    id: 'forwarded-port-closed',
    rankedAs: 'effect-of-another-fault',
    alsoOccursWithoutVcluster: true,
    patterns: [forwardedPortRefusedPattern],
    meaning:
      'Nothing in the pod listens on the port that is forwarded. Compare it with the ports of the pod.',
    causes: [
      {
        title: 'The port is wrong, or the program does not run',
        checkCommand: 'kubectl describe pod/$POD --namespace=$NS',
      },
    ],
  },
  // Despite its ID, this is about an API server that is not ready. Source: vcluster issue 1285.
  {
    id: 'connection-closed',
    rankedAs: 'effect-of-another-fault',
    onlyFromSources: clientPrograms,
    alsoOccursWithoutVcluster: true,
    // Both the host cluster and the virtual cluster can send this message. The diagnosis adds a note on that.
    mayComeFromEitherApiServer: true,
    patterns: apiServerUnavailablePatterns,
    meaning: 'The API server answers, but is not ready. Its log shows why.',
    causes: [
      {
        title: 'The API server is restarting, or its backing store is too slow',
        checkCommand: buildSyncerLogCommand(),
      },
    ],
  },
  {
    id: 'port-forward-ended',
    // A port forward is temporary by design, so its end is no fault of the cluster.
    rankedAs: 'works-as-configured',
    alsoOccursWithoutVcluster: true,
    patterns: forwardEndedPatterns,
    meaning: 'The connection through your computer has ended. The cluster itself may be fine.',
    causes: [
      {
        title: 'The connection was closed, or the pod restarted',
        checkCommand: 'docker ps',
        outputIfConfirmed: 'No container called "vcluster_" keeps the connection open.',
        steps: [
          {
            text: 'Connect again. For permanent access, use an Ingress or a load balancer.',
            commands: [connectCommand],
          },
        ],
      },
      {
        title: 'The background proxy does not work with this Docker',
        supportingPatterns: [/[Bb]ackground proxy|WSL/],
        checkCommand: 'docker ps',
        outputIfConfirmed: 'No container called "vcluster_" is running.',
        steps: [
          {
            text: 'Connect without it, and keep the terminal open.',
            commands: ['vcluster connect $VC --driver=helm --background-proxy=false --namespace=$NS'],
          },
        ],
      },
      {
        title: 'The container is stopped, or has another port since an upgrade',
        onlyInDeploymentModes: ['docker'],
        checkCommand: 'docker ps',
        steps: [
          { text: 'Start it again, then connect.', commands: ['vcluster connect $VC --driver=docker'] },
        ],
      },
      {
        title: 'The control plane does not run, or the kubeconfig has another address',
        onlyInDeploymentModes: ['standalone'],
        // The marker is later replaced by the command that shows the log of Standalone.
        checkCommand: hostlessLogCommandMarker,
        steps: [
          {
            text: 'Use /var/lib/vcluster/kubeconfig.yaml. On another computer, set its server to https://MACHINE:8443.',
          },
        ],
      },
    ],
  },
]
