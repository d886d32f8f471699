import { wrapInVclusterConnect, buildSyncerLogCommand } from './commands.ts'
import { withRestoreMentionAsEvidence, standaloneCauses } from './standalone.ts'
import { settingEquals, settingIsSet } from './shared-conditions.ts'
import type { Symptom } from './symptom.ts'

// The known messages that appear when DNS fails within the virtual cluster.

/**
 * On Standalone, a restore can invalidate the token of CoreDNS. Most messages do not show whether that has
 * happened. So this cause is likely only if the pasted text mentions a restore.
 */
const possiblyInvalidTokensCause = withRestoreMentionAsEvidence(standaloneCauses.invalidTokensAfterRestore)

/**
 * Matches `failed to list *v1.Service: Get "https://10.96.0.1:443/…": dial tcp 10.96.0.1:443: i/o timeout`.
 */
const failedApiRequestPattern =
  /failed to list \*v1\.\w+: Get "https:\/\/\S+.*dial tcp \S+ (?:i\/o timeout|connect: (?:no route to host|connection refused))/

/** A timeout points to dropped packets, because a Service without pods would refuse the query at once. */
const timeoutPattern = /timed out|i\/o timeout/

/** Matches a row of `kubectl get pods`: `coredns-5d9c-x2k4q  1/1  Running`. */
const readyCorednsRowPattern = /^coredns-\S+ +1\/1 +Running/m

/** Matches `plugin/errors: 2 example.com. A: read udp 10.0.0.5:4711->10.96.0.10:53: i/o timeout`. */
const upstreamTimeoutPattern = /plugin\/errors: \d+ \S+ \w+: read udp \S+->\S+:53: i\/o timeout/

/**
 * Source: the code, issue trackers and manuals of vCluster and CoreDNS.
 * @checked 2026-12-23
 */
export const dnsSymptoms: readonly Symptom[] = [
  // Source: pkg/coredns/template.go.
  {
    id: 'coredns-capability',
    rankedAs: 'container-cannot-start',
    alsoOccursWithoutVcluster: true,
    patterns: [/exec \/coredns: operation not permitted/],
    meaning: 'The container of CoreDNS may not start its program.',
    causes: [
      {
        title: 'The container lacks the capability NET_BIND_SERVICE',
        suspectSettingPaths: ['controlPlane.coredns.security', 'controlPlane.coredns.overwriteManifests'],
        checkCommand: 'kubectl get pods --namespace=$NS --output=yaml',
        outputIfConfirmed: 'securityContext of CoreDNS drops all capabilities and adds none.',
        steps: [
          {
            text: 'Let CoreDNS add the capability NET_BIND_SERVICE. A policy of the host cluster may have removed it.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: pkg/controllers/resources/pods/translate.go.
  {
    id: 'waiting-for-dns',
    rankedAs: 'effect-of-another-fault',
    patterns: [/waiting for DNS service IP/],
    meaning: 'Workloads start only when the DNS Service of the virtual cluster exists.',
    causes: [
      {
        title: 'CoreDNS is disabled or not deployed yet',
        supportingConditions: [settingEquals('controlPlane.coredns.enabled', false)],
        lintRuleId: 'coredns-disabled',
        checkCommand: wrapInVclusterConnect('kubectl get service/kube-dns --namespace=kube-system'),
        outputIfConfirmed: 'The answer is "not found".',
        steps: [
          {
            text: 'Set controlPlane.coredns.enabled to true, or install your own DNS with a Service called kube-dns in kube-system.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // This is what the check command of `waiting-for-dns` prints if the Service is missing.
  {
    id: 'dns-service-missing',
    rankedAs: 'feature-failure',
    patterns: [/\(NotFound\): services "kube-dns" not found/],
    requiredContextPattern: /waiting for DNS service IP/,
    needsEvidenceToPickCause: true,
    meaning: 'The virtual cluster has no Service kube-dns, so no workload starts.',
    causes: [
      {
        title: 'CoreDNS is disabled',
        requiredConditions: [settingEquals('controlPlane.coredns.enabled', false)],
        lintRuleId: 'coredns-disabled',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'controlPlane.coredns.enabled is false.',
        steps: [
          {
            text: 'Set controlPlane.coredns.enabled to true, or install your own DNS with a Service called kube-dns in kube-system.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'Your own manifests of CoreDNS did not create the Service',
        requiredConditions: [settingIsSet('controlPlane.coredns.overwriteManifests')],
        lintRuleId: 'coredns-no-service',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed:
          'controlPlane.coredns.overwriteManifests has no valid Service kube-dns in kube-system.',
        steps: [
          {
            text: 'Add a Service called kube-dns in kube-system to controlPlane.coredns.overwriteManifests, or remove that setting.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: CoreDNS.
  {
    id: 'dns-config',
    rankedAs: 'startup-failure',
    onlyFromSources: ['coredns'],
    alsoOccursWithoutVcluster: true,
    patterns: [
      /(Corefile|\/etc\/coredns\/\S+):\d+ - Error during parsing/,
      /Error during parsing: Unknown directive/,
    ],
    meaning: 'The CoreDNS configuration is not valid.',
    causes: [
      {
        title: 'The Corefile in the values has a mistake',
        requiredConditions: [settingIsSet('controlPlane.coredns.overwriteConfig')],
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'controlPlane.coredns.overwriteConfig has the line in the message.',
        steps: [{ text: 'Correct or remove controlPlane.coredns.overwriteConfig.', editsValuesFile: true }],
      },
    ],
  },
  // Source: pkg/coredns/template.go.
  {
    id: 'dns-port-denied',
    rankedAs: 'startup-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [/listen (tcp|udp) :53: bind: permission denied/],
    meaning: 'CoreDNS cannot use port 53 without root.',
    causes: [
      {
        title: 'The Corefile in the values listens on port 53',
        requiredConditions: [settingIsSet('controlPlane.coredns.overwriteConfig')],
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'controlPlane.coredns.overwriteConfig contains ":53".',
        steps: [{ text: 'Use port 1053 in overwriteConfig, like the default.', editsValuesFile: true }],
      },
    ],
  },
  // Source: CoreDNS plugin kubernetes.
  {
    id: 'coredns-cannot-reach-api',
    rankedAs: 'internal-connection-failure',
    onlyFromSources: ['coredns'],
    alsoOccursWithoutVcluster: true,
    patterns: [failedApiRequestPattern],
    meaning: 'CoreDNS cannot reach the API server, so pods cannot resolve names.',
    causes: [
      {
        title: 'The node of CoreDNS cannot reach the control plane',
        checkCommand: 'kubectl get service,pods --output=wide --namespace=$NS',
        outputIfConfirmed:
          'The CLUSTER-IP of the Service $VC is the address in the message, and the control plane is ready.',
        steps: [
          {
            text: 'Allow traffic from pods with the label k8s-app=vcluster-kube-dns to port 8443 of the control plane.',
          },
        ],
      },
      possiblyInvalidTokensCause,
    ],
  },
  // Source: vcluster-docs restore.
  {
    id: 'dns-unauthorized',
    rankedAs: 'internal-connection-failure',
    onlyFromSources: ['coredns'],
    alsoOccursWithoutVcluster: true,
    patterns: [/Failed to watch.*Unauthorized/],
    meaning: 'The API server rejects the token of CoreDNS, so Service names do not resolve.',
    causes: [
      {
        title: 'CoreDNS still uses an old token',
        checkCommand: wrapInVclusterConnect('kubectl get pods --namespace=kube-system'),
        outputIfConfirmed: 'CoreDNS is older than the last restore or change of certificates.',
        steps: [
          {
            text: 'Restart CoreDNS.',
            commands: [
              wrapInVclusterConnect('kubectl rollout restart deployment coredns --namespace=kube-system'),
            ],
          },
        ],
      },
      {
        title: 'The cluster domain of a running cluster changed',
        requiredConditions: [settingIsSet('networking.advanced.clusterDomain')],
        lintRuleId: 'domain-changed',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'networking.advanced.clusterDomain is not the value of the first installation.',
        steps: [
          { text: 'Restore the old value of networking.advanced.clusterDomain.', editsValuesFile: true },
        ],
      },
      // This message itself shows a rejected token, so the cause needs no mention of a restore as evidence.
      standaloneCauses.invalidTokensAfterRestore,
    ],
  },
  {
    id: 'dns-no-answer',
    rankedAs: 'feature-failure',
    alsoOccursWithoutVcluster: true,
    needsEvidenceToPickCause: true,
    patterns: [
      /connection timed out; no servers could be reached/,
      /Temporary failure in name resolution/,
      /lookup \S+ on \S+:53: read udp \S+->\S+:53: i\/o timeout/,
    ],
    meaning: 'Pods get no answer from their DNS server.',
    causes: [
      {
        title: 'A firewall blocks port 1053 between the nodes',
        supportingPatterns: [timeoutPattern, readyCorednsRowPattern],
        lintRuleId: 'tenant-dns-port',
        checkCommand: 'kubectl get pods --selector=k8s-app=vcluster-kube-dns --output=wide --namespace=$NS',
        outputIfConfirmed: 'DNS works only for pods on the NODE of this list.',
        steps: [
          {
            text: 'Allow TCP and UDP 1053 between all nodes: CoreDNS listens there, not on 53. On EKS, this is a rule of the node security group.',
          },
        ],
      },
      {
        title: 'A network policy allows only port 53',
        supportingPatterns: [/[Nn]etworkPolicy/],
        requiredConditions: [settingEquals('sync.toHost.networkPolicies.enabled', true)],
        lintRuleId: 'tenant-dns-port',
        checkCommand: wrapInVclusterConnect('kubectl get networkpolicy --all-namespaces'),
        outputIfConfirmed: 'An egress rule allows port 53, but not 1053.',
        steps: [
          {
            text: 'Allow egress on port 1053, TCP and UDP, to pods with the label k8s-app: vcluster-kube-dns.',
          },
        ],
      },
      {
        title: 'CoreDNS is not running, or is overloaded',
        supportingPatterns: [/SERVFAIL|coredns\S*\s+0\/1/],
        suspectSettingPaths: [
          'controlPlane.coredns.deployment.replicas',
          'controlPlane.coredns.deployment.resources',
        ],
        checkCommand: wrapInVclusterConnect('kubectl get pods --namespace=kube-system'),
        outputIfConfirmed: 'The pods of CoreDNS are not ready, or restart.',
        steps: [
          {
            text: 'If they are overloaded, raise controlPlane.coredns.deployment.replicas and the memory limit. Otherwise, diagnose the events of the pod.',
            editsValuesFile: true,
          },
        ],
      },
      possiblyInvalidTokensCause,
      {
        title: 'A firewall blocks flannel between the machines',
        onlyInDeploymentModes: ['standalone'],
        checkCommand: 'kubectl get nodes --output=wide',
        steps: [
          { text: 'Allow port 8472 (UDP) between all machines that run workloads.' },
          { text: 'If you have restored a backup, restart the control plane once more.' },
        ],
      },
    ],
  },
  // Source: CoreDNS.
  {
    id: 'dns-upstream',
    rankedAs: 'feature-failure',
    onlyFromSources: ['coredns'],
    alsoOccursWithoutVcluster: true,
    needsEvidenceToPickCause: true,
    patterns: [upstreamTimeoutPattern],
    meaning: 'CoreDNS runs, but gets no answer from the DNS server that it asks. Only external names fail.',
    causes: [
      {
        title: 'A network policy blocks the DNS of the host cluster',
        requiredConditions: [settingEquals('policies.networkPolicy.enabled', true)],
        lintRuleId: 'netpol-dns-labels',
        checkCommand: 'kubectl get networkpolicy --namespace=$NS',
        outputIfConfirmed: 'A policy allows no egress on port 53.',
        steps: [{ text: 'Allow egress on port 53, TCP and UDP, to the DNS of the host cluster.' }],
      },
      {
        title: 'The DNS of the host cluster does not work',
        checkCommand: 'kubectl get pods --namespace=kube-system --selector=k8s-app=kube-dns',
        outputIfConfirmed: 'The pods are not ready.',
        steps: [{ text: 'Repair DNS on the host cluster.' }],
      },
    ],
  },
  // Source: CoreDNS.
  {
    id: 'dns-loop',
    rankedAs: 'feature-failure',
    onlyFromSources: ['coredns'],
    alsoOccursWithoutVcluster: true,
    patterns: [/plugin\/loop: Loop \([^)]*\) detected/],
    meaning: 'CoreDNS asks itself, and stops.',
    causes: [
      {
        title: 'CoreDNS forwards to itself',
        checkCommand: 'kubectl get configmap/coredns --output=yaml --namespace=$NS',
        outputIfConfirmed:
          '"forward" names /etc/resolv.conf, and this file on the node names a local address such as 127.0.0.53.',
        steps: [
          {
            text: 'Let CoreDNS forward to a real DNS server: with the right resolv.conf for the kubelet, or an address in the Corefile.',
          },
        ],
      },
      {
        title: 'The Corefile forwards queries in a circle',
        requiredConditions: [settingIsSet('controlPlane.coredns.overwriteConfig')],
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'controlPlane.coredns.overwriteConfig forwards to a server that asks CoreDNS.',
        steps: [
          {
            text: 'Forward to the DNS of the host cluster, or to an external server.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  {
    id: 'dns-waits-for-api',
    rankedAs: 'effect-of-another-fault',
    onlyFromSources: ['coredns'],
    alsoOccursWithoutVcluster: true,
    patterns: [/Still waiting on: "kubernetes"/, /waiting for Kubernetes API before starting server/],
    meaning: 'CoreDNS is waiting for the API server.',
    causes: [
      {
        title: 'The control plane is not ready yet',
        checkCommand: 'kubectl get pods --namespace=$NS',
        outputIfConfirmed: 'The pod of the control plane is not ready.',
        steps: [
          {
            text: 'Wait 2 minutes, or diagnose the log of the control plane.',
            commands: [buildSyncerLogCommand()],
          },
        ],
      },
      {
        title: 'A network policy blocks the control plane',
        supportingPatterns: [/i\/o timeout/],
        requiredConditions: [settingEquals('policies.networkPolicy.enabled', true)],
        checkCommand: 'kubectl get networkpolicy --namespace=$NS',
        outputIfConfirmed: 'A policy allows no traffic to port 8443.',
        steps: [{ text: 'Allow workloads to reach port 8443 of the control plane.' }],
      },
      possiblyInvalidTokensCause,
    ],
  },
]
