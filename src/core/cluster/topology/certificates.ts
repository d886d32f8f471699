import type { Distro } from './distro.ts'
import type { Store } from './topology.ts'

/**
 * k3s has certificates of its own, and renews them when it starts. It uses those of vCluster only for an etcd
 * of the chart. Sources: loft-sh/vcluster pkg/k3s/k3s.go@v0.29.1; docs.k3s.io/advanced.
 */
export const usesVclusterCertificates = (distro: Distro, store: Store): boolean =>
  distro !== 'k3s' || store === 'deployed-etcd' || store === 'embedded-etcd'
