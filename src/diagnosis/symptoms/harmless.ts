import type { Symptom } from './symptom.ts'

// Log lines that look like faults, but need no action. Each is recognised by its `patterns`, and has a
// `meaning` that explains it to the user. They are ranked as harmless, so any real fault in the same text is
// reported first.

/** A start usually takes up to 2 minutes. Retries that go on for this long count as a fault. */
const maxHarmlessRetrySeconds = 300

/** Matches `Failed writing /root/.kube` and `Failed to create /root/.kube`. */
const rootKubeconfigFailurePattern = /Fail(ed|ed to) (writing|create) \/root\/\.kube/

/** How many characters may stand in the place of `…` in the next two patterns. */
const maxGapLength = 40

/** Matches `Failed to connect to proxy … x509: `, a certificate error in the tunnel of k3s. */
const tunnelConnectFailurePattern = new RegExp(
  String.raw`Failed to connect to proxy.{0,${maxGapLength}}x509: `,
)

/** Matches `Remotedialer proxy error … x509: `, another wording of that certificate error. */
const tunnelDialerFailurePattern = new RegExp(String.raw`Remotedialer proxy error.{0,${maxGapLength}}x509: `)

/**
 * Source: the code and issue tracker of vCluster.
 * @checked 2026-12-23
 */
export const harmlessSymptoms: readonly Symptom[] = [
  // Source: vcluster issue 1417.
  {
    id: 'harmless-compacted',
    rankedAs: 'harmless',
    patterns: [/required revision has been compacted/],
    meaning: 'A watcher was too slow, and starts again.',
  },
  // Source: vcluster issue 3744.
  {
    id: 'harmless-etcd-dial',
    rankedAs: 'harmless',
    patterns: [/addrConn\.createTransport failed to connect.*operation was canceled/],
    meaning: 'The first connection to etcd was replaced by the next one.',
  },
  // Source: observed when running etcd 3.6.
  {
    id: 'harmless-etcd-notes',
    rankedAs: 'harmless',
    patterns: [/simple token is not cryptographically signed/, /Running http and grpc server on single port/],
    meaning: 'etcd prints these notes at every start.',
  },
  // Source: vcluster issues 972, 1179.
  {
    id: 'harmless-ipv6',
    rankedAs: 'harmless',
    patterns: [/failed to find IPv6 service CIDR/, /IPv6 is not configured on this cluster/],
    meaning: 'The host cluster has no IPv6, so vCluster uses IPv4.',
  },
  {
    id: 'harmless-modified',
    rankedAs: 'harmless',
    patterns: [/the object has been modified; please apply your changes to the latest version/],
    meaning: 'Two writers changed the same object, and vCluster tries again.',
  },
  // Source: pkg/upgrade/upgrade.go.
  {
    id: 'harmless-newer-cli',
    rankedAs: 'harmless',
    patterns: [/There is a newer version of vcluster/],
    meaning: 'A newer version of the vcluster CLI exists.',
  },
  // Source: pkg/util/kubeconfig.
  {
    id: 'harmless-root-kubeconfig',
    rankedAs: 'harmless',
    patterns: [rootKubeconfigFailurePattern],
    meaning: 'Without root, the control plane cannot write a file that nothing needs.',
  },
  // Source: pkg/setup/controller_context.go.
  {
    id: 'harmless-k3s-tunnel',
    rankedAs: 'harmless',
    patterns: [tunnelConnectFailurePattern, tunnelDialerFailurePattern],
    meaning: 'The tunnel of k3s cannot connect. A virtual cluster does not need it.',
  },
  {
    id: 'harmless-start-retry',
    rankedAs: 'harmless',
    patterns: [
      /couldn't (retrieve virtual cluster version|find virtual cluster kube-config)/,
      /default ServiceAccount is not available yet/,
      /error while targeting the api on localhost/,
    ],
    escalation: { afterSeconds: maxHarmlessRetrySeconds, symptomId: 'apiserver-not-up' },
    meaning: 'The control plane is waiting for its API server. This is normal in the first 2 minutes.',
  },
  // Source: pv_controller.go in Kubernetes.
  {
    id: 'harmless-wait-consumer',
    rankedAs: 'harmless',
    patterns: [/waiting for first consumer to be created before binding/],
    meaning: 'The volume is created as soon as a pod needs it.',
  },
  // Source: kubelet.
  {
    id: 'harmless-no-previous-run',
    rankedAs: 'harmless',
    patterns: [/previous terminated container "[^"]+" in pod "[^"]+" not found/],
    meaning: 'The node has no log of an earlier run of this container.',
  },
  // Source: Go net/http; observed when running etcd 3.4.
  {
    id: 'harmless-tls-eof',
    rankedAs: 'harmless',
    patterns: [
      /TLS handshake error from \S+: (?:EOF|read tcp)/,
      /rejected connection.*["(](?:EOF[")]|read tcp \S+ read: connection reset by peer)/,
    ],
    meaning: 'A client or health check closed its connection early.',
  },
]
