import type { Symptom } from './symptom.ts'

// Log lines that look like faults, but need no action. Each is recognised by its `patterns`, and has a
// `meaning` that explains it to the user.

/** Matches `Failed writing /root/.kube` and `Failed to create /root/.kube`. */
const rootKubeconfigFailurePattern = /Fail(ed|ed to) (writing|create) \/root\/\.kube/

/** A start usually takes up to 2 minutes. Retries that go on for this long count as a fault. */
const maxHarmlessRetrySeconds = 300

/**
 * Source: the code and issue tracker of vCluster.
 * @checked 2026-12-23
 */
export const harmlessSymptoms: readonly Symptom[] = [
  // Source: vcluster issue 1417.
  {
    id: 'harmless-compacted',
    precedenceGroup: 'harmless',
    patterns: [/required revision has been compacted/],
    meaning: 'A watcher was too slow, and starts again.',
  },
  // Source: vcluster issue 3744.
  {
    id: 'harmless-etcd-dial',
    precedenceGroup: 'harmless',
    patterns: [/addrConn\.createTransport failed to connect.*operation was canceled/],
    meaning: 'The first connection to etcd was replaced by the next one.',
  },
  // Source: observed when running etcd 3.6.
  {
    id: 'harmless-etcd-notes',
    precedenceGroup: 'harmless',
    patterns: [/simple token is not cryptographically signed/, /Running http and grpc server on single port/],
    meaning: 'etcd prints these notes at every start.',
  },
  // Source: vcluster issues 972, 1179.
  {
    id: 'harmless-ipv6',
    precedenceGroup: 'harmless',
    patterns: [/failed to find IPv6 service CIDR/, /IPv6 is not configured on this cluster/],
    meaning: 'The host cluster has no IPv6, so vCluster uses IPv4.',
  },
  {
    id: 'harmless-modified',
    precedenceGroup: 'harmless',
    patterns: [/the object has been modified; please apply your changes to the latest version/],
    meaning: 'Two writers changed the same object, and vCluster tries again.',
  },
  // Source: pkg/upgrade/upgrade.go.
  {
    id: 'harmless-newer-cli',
    precedenceGroup: 'harmless',
    patterns: [/There is a newer version of vcluster/],
    meaning: 'A newer version of the vcluster CLI exists.',
  },
  // Source: pkg/util/kubeconfig.
  {
    id: 'harmless-root-kubeconfig',
    precedenceGroup: 'harmless',
    patterns: [rootKubeconfigFailurePattern],
    meaning: 'Without root, the control plane cannot write a file that nothing needs.',
  },
  // Source: pkg/setup/controller_context.go.
  {
    id: 'harmless-k3s-tunnel',
    precedenceGroup: 'harmless',
    patterns: [/Failed to connect to proxy.{0,40}x509: /, /Remotedialer proxy error.{0,40}x509: /],
    meaning: 'The tunnel of k3s cannot connect. A virtual cluster does not need it.',
  },
  {
    id: 'harmless-start-retry',
    precedenceGroup: 'harmless',
    patterns: [
      /couldn't (retrieve virtual cluster version|find virtual cluster kube-config)/,
      /default ServiceAccount is not available yet/,
      /error while targeting the api on localhost/,
    ],
    escalation: { seconds: maxHarmlessRetrySeconds, id: 'apiserver-not-up' },
    meaning: 'The control plane is waiting for its API server. This is normal in the first 2 minutes.',
  },
  // Source: pv_controller.go in Kubernetes.
  {
    id: 'harmless-wait-consumer',
    precedenceGroup: 'harmless',
    patterns: [/waiting for first consumer to be created before binding/],
    meaning: 'The volume is created as soon as a pod needs it.',
  },
  // Source: Go net/http.
  {
    id: 'harmless-tls-eof',
    precedenceGroup: 'harmless',
    patterns: [/TLS handshake error from \S+: (?:EOF|read tcp)/],
    meaning: 'A client or health check closed its connection early.',
  },
]
