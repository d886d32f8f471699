import type { Json, Path } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'

// The values with which a control plane copes with a member of deployed etcd on a dead node. The
// measurements are in docs/accuracy.md.

export const controllerManagerArgsPath: Path = [
  'controlPlane',
  'distro',
  'k8s',
  'controllerManager',
  'extraArgs',
]
export const sysctlsPath: Path = ['controlPlane', 'statefulSet', 'security', 'podSecurityContext', 'sysctls']

/** By default, the controller manager exits after 10 seconds, before its API server has left the member. */
export const longLeaseFlags = ['--leader-elect-lease-duration=60s', '--leader-elect-renew-deadline=50s']

/** An idle connection to the member then ends after 11 seconds, instead of 2 hours. */
export const keepaliveSysctls = [
  { name: 'net.ipv4.tcp_keepalive_time', value: '5' },
  { name: 'net.ipv4.tcp_keepalive_intvl', value: '2' },
  { name: 'net.ipv4.tcp_keepalive_probes', value: '3' },
]

/** Kubernetes also accepts slashes between the parts of a name. */
export const isKeepaliveSysctl = (sysctl: Json): boolean =>
  keepaliveSysctls.some(({ name }) => name === read.string(sysctl, ['name']).replaceAll('/', '.'))

/**
 * Earlier kubelets treat these sysctls as unsafe.
 * Source: kubernetes.io/docs/tasks/administer-cluster/sysctl-cluster.
 * @checked 2027-01-03
 */
export const firstKubeVersionWithKeepalive = '1.29'
