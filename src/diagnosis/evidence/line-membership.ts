import { vclusterConnectContextPattern, type VirtualClusters } from './clusters.ts'
import type { ParsedOutput, OutputSection, PastedObject } from './evidence.ts'
import { type ClusterMembership, findClusterMembership } from './owner.ts'
import type { MentionedObjectName } from './names-in-message.ts'

// Finds the "membership" of the object that a line of pasted output is about. A membership has two fields:
// - `cluster` is the virtual cluster that the object belongs to.
// - `role` is, for example, `control-plane` or `workload`. It is `other` for an object that does not belong
//   to vCluster, and `unknown` if nothing shows the role.

/** A line with what surrounds it. */
export interface LineInContext {
  /** The text of the line; empty if the line cannot report a fault, as in a values file. */
  readonly line: string
  readonly lineIndex: number
  /** The object that the line shows, if the line is a row of a table. */
  readonly rowObject: PastedObject | undefined
  /** The object whose `kubectl describe` output contains the line. */
  readonly describedObject: OutputSection['describedObject']
  /** The command that printed the line. */
  readonly command: OutputSection['command']
}

export interface LineMembership extends ClusterMembership {
  /** The object's namespace in the virtual cluster, if the output is from there. */
  readonly virtualNamespace?: string | undefined
}

/**
 * Tries the described object, the table row, the command and the line itself. The first that fits decides.
 */
export function findMembershipOfLine(
  context: LineInContext,
  object: MentionedObjectName,
  output: ParsedOutput,
  clusters: VirtualClusters,
): LineMembership {
  const { line, rowObject, describedObject } = context
  // Only an Argo CD Application has an `installedRelease`.
  const release = describedObject?.installedRelease
  if (release) return { role: 'control-plane', cluster: clusters.get(release.name) ?? release }

  // Nodes and namespaces have no role. A namespace may contain a virtual cluster, though.
  if (rowObject?.kind === 'node') return { role: 'unknown' }
  if (rowObject?.kind === 'namespace') {
    const clusterInNamespace = [...clusters.values()].find((cluster) => cluster.namespace === object.name)
    return { role: 'unknown', cluster: clusterInNamespace }
  }

  const membershipFromKubeContext = findMembershipFromKubeContext(context, object, clusters)
  if (membershipFromKubeContext) return membershipFromKubeContext
  if (isReleaseOfOtherChart(context, object)) return { role: 'other' }
  return findMembershipFromNamesAndWording(line, object, output, clusters)
}

/**
 * `vcluster connect` creates a kubectl context whose name contains the name and namespace of the virtual
 * cluster. Returns null unless the command used such a context.
 */
function findMembershipFromKubeContext(
  { rowObject, command }: LineInContext,
  object: MentionedObjectName,
  clusters: VirtualClusters,
): LineMembership | null {
  const { name: clusterName, namespace: hostNamespace } =
    vclusterConnectContextPattern.exec(command?.kubeContext ?? '')?.groups ?? {}
  if (clusterName === undefined) return null
  return {
    role: object.name?.startsWith('coredns-') ? 'coredns' : 'workload',
    virtualNamespace: rowObject?.namespace ?? command?.namespace,
    cluster: clusters.get(clusterName) ?? { name: clusterName, namespace: hostNamespace },
  }
}

/** Matches a chart such as `bitnami/redis`, but not `loft/vcluster`. */
const otherChartPattern = /^[\w-]+\/(?!vcluster)[\w-]+$/

/**
 * Checks whether the object is the release of a command such as `helm install cache bitnami/redis`. A line
 * that mentions vCluster may concern vCluster anyway, so the result for such a line is false.
 */
function isReleaseOfOtherChart({ line, command }: LineInContext, object: MentionedObjectName): boolean {
  if (command?.tool !== 'helm') return false
  const [releaseName, chart = ''] = command.args
  return object.name === releaseName && otherChartPattern.test(chart) && !line.includes('vcluster')
}

/** Matches a quoted object that is not a pod, such as `secret "db-x-shop-x-dev"`. */
const quotedObjectPattern =
  /\b(?:configmap|secret|persistentvolumeclaim|service)s? "(?<name>[a-z0-9.-]{1,253})"/i

/** The syncer, which copies objects to the host cluster, puts this into their names: `db-x-shop-x-dev`. */
const syncedNameSeparator = '-x-'

/**
 * Matches the syncer's failure to create an object, such as `SyncError … pods "web" is forbidden`. The first
 * group recognises the syncer, and the second group recognises the failure.
 */
const syncerFailurePattern =
  /(?:\bSyncError\b|\spod-syncer\s|Error syncing to |"controller": "pod").{0,1000}(?:create object|is forbidden|is invalid|denied the request)/

/** Tries the object's name, then a synced name (`…-x-…`) in the line, then the wording of the line. */
function findMembershipFromNamesAndWording(
  line: string,
  { name, namespace }: MentionedObjectName,
  output: ParsedOutput,
  clusters: VirtualClusters,
): ClusterMembership {
  const membership: ClusterMembership =
    name === undefined ? { role: 'unknown' } : findClusterMembership(name, namespace, output, clusters)
  // The role `coredns` is final even if the virtual cluster is unknown. The syncer also creates the CoreDNS
  // pod, so the tests below could mistake that pod for a workload.
  const isConclusive = membership.cluster !== undefined || membership.role === 'coredns'
  if (isConclusive) return membership

  const quotedName = quotedObjectPattern.exec(line)?.groups?.['name'] ?? ''
  const isSyncedName = quotedName.includes(syncedNameSeparator)
  if (isSyncedName) return findClusterMembership(quotedName, namespace, output, clusters)

  // The syncer creates the workloads of tenants, and adds the init container `vcluster-rewrite-hosts` only to
  // their pods.
  const isAboutWorkload =
    syncerFailurePattern.test(line) || line.includes('container: vcluster-rewrite-hosts')
  return isAboutWorkload ? { role: 'workload' } : membership
}
