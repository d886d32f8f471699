import { electsLeader } from '../../chart/facts/failure-times.ts'
import { findRenderedObject, type Manifest } from '../../chart/render/chart.ts'
import { read } from '../../text/values/tree.ts'
import { listObjectsOfManifests } from './workloads.ts'
import { isPermissionGranted, listGrants } from './rbac-grants.ts'

// Tells whether the control plane takes a Lease on the host cluster, which depends on its permissions too.

/** One replica that may not read the Lease runs without an election, whereas several keep waiting for it. */
export const takesLease = (replicas: number, chartVersion: string, manifests: readonly Manifest[]): boolean =>
  electsLeader(replicas, chartVersion) && (replicas > 1 || !deniesLeaseAccess(manifests, 'get'))

export const deniesLeadership = (manifests: readonly Manifest[]): boolean =>
  ['get', 'create', 'update'].some((verb) => deniesLeaseAccess(manifests, verb))

/** Without the chart's Role, the user has one of their own, which usually grants the same. */
function deniesLeaseAccess(manifests: readonly Manifest[], verb: string): boolean {
  const role = findRenderedObject(manifests, 'role.yaml')
  if (!role) return false
  const namespace = read.scalarAsString(role, ['metadata', 'namespace'])
  const permission = { namespace, apiGroup: 'coordination.k8s.io', resource: 'leases', verb }
  return !isPermissionGranted(listGrants(listObjectsOfManifests(manifests)), permission)
}
