import { vclusterConnectContextPattern, type VirtualClusters } from './clusters.ts'
import { type ParsedOutput, kubeletPodPattern, type OutputSection, type PastedObject } from './evidence.ts'
import { type ClusterMembership, findClusterMembership } from './owner.ts'
import { findMentionedObjectName, type MentionedObjectName } from './names-in-message.ts'

// Finds the Kubernetes object that a line of pasted output is about, and the object's "membership". The
// membership consists of the `cluster`, which is the virtual cluster that the object belongs to, and the
// `role` of the object, such as `control-plane` or `workload`. The role is `other` for an object that does
// not belong to vCluster, and `unknown` if nothing shows it.

export interface ObjectOfLine extends ClusterMembership {
  readonly name?: string | undefined
  /** In lowercase and singular, such as `pod`, `event`, or `release` for a Helm release. Empty if unknown. */
  readonly kind: string
  /** The object's namespace on the host cluster. */
  readonly namespace?: string | undefined
  /** Its namespace in the virtual cluster, if the output is from there. */
  readonly virtualNamespace?: string | undefined
  /** Whether the line is from or about the inside of a virtual cluster, which has its own namespaces. */
  readonly isInsideVirtualCluster: boolean
  readonly node?: string | undefined
}

type MembershipWithVirtualNamespace = ClusterMembership & Pick<ObjectOfLine, 'virtualNamespace'>

/** A line with what surrounds it. */
interface LineInContext {
  /** The text of the line; empty if the line cannot report a fault, as in a values file. */
  readonly line: string
  readonly lineIndex: number
  /** The object that the line shows, if it is a row of a table. */
  readonly rowObject: PastedObject | undefined
  /** The object whose `kubectl describe` output contains the line. */
  readonly describedObject: OutputSection['describedObject']
  /** The command that printed the line. */
  readonly command: OutputSection['command']
}

/**
 * Finds the object that a line is about. Sources, in order: the line itself, its table row, the described
 * object, and the command.
 */
export function findObjectOfLine(
  lineIndex: number,
  output: ParsedOutput,
  clusters: VirtualClusters,
): ObjectOfLine {
  if (isSchemaErrorOfOtherChart(lineIndex, output))
    return { kind: 'release', role: 'other', isInsideVirtualCluster: false }
  const { describedObject, command } = output.findSection(lineIndex)
  const rowObject = output.rowObjectsByLine.get(lineIndex)
  const line = output.faultCandidateLines[lineIndex] ?? ''
  const context = { line, lineIndex, rowObject, describedObject, command }

  const nameInMessage = findNameInMessage(context, output)
  const name = nameInMessage.name ?? rowObject?.name ?? describedObject?.name ?? findNameInCommand(context)
  const namespace = findHostNamespace(context, name, nameInMessage.namespace)
  const membership: MembershipWithVirtualNamespace =
    findMembershipFromSourceOfOutput(context, name, clusters) ??
    findMembershipFromNamesAndWording(line, { name, namespace }, output, clusters)
  // An Argo CD Application is in another namespace than the release that it installs. We want the namespace
  // of the release.
  const releaseNamespace = describedObject?.installedRelease?.namespace
  return {
    name,
    kind: inferKind(context, name),
    namespace: releaseNamespace ?? namespace ?? membership.cluster?.namespace,
    isInsideVirtualCluster: isAboutVirtualClusterContent(context),
    node: rowObject?.node ?? describedObject?.node,
    // This adds `role`, and possibly `cluster` and `virtualNamespace`.
    ...membership,
  }
}

/** How far above a line we look for the lines that explain it. */
const maxLinesAbove = 20

function listLinesUpTo(lineIndex: number, output: ParsedOutput): readonly string[] {
  return output.allLines.slice(Math.max(0, lineIndex - maxLinesAbove), lineIndex + 1)
}

/** Matches the heading of Helm's schema errors, and the name of a chart on the next line. */
const schemaErrorHeadingPattern = /following chart\(s\):\n[\w-]+:\n/

/**
 * Checks whether the line is a schema error of a chart other than vCluster. Helm prints the name of the chart
 * above such errors.
 */
function isSchemaErrorOfOtherChart(lineIndex: number, output: ParsedOutput): boolean {
  const textAbove = listLinesUpTo(lineIndex, output).join('\n')
  // vCluster shows in the name of the chart, or in an error about its settings below `controlPlane`.
  return schemaErrorHeadingPattern.test(textAbove) && !/vcluster|controlPlane/i.test(textAbove)
}

function findNameInMessage(context: LineInContext, output: ParsedOutput): MentionedObjectName {
  const nameInLine = findMentionedObjectName(context.line)
  const isObjectKnown = Boolean(nameInLine.name || context.rowObject?.name || context.describedObject)
  if (isObjectKnown) return nameInLine
  return findScheduledPod(context.lineIndex, output) ?? nameInLine
}

/**
 * Finds the pod of events that were pasted without their object: the scheduler's "Successfully assigned"
 * event above them names it.
 */
function findScheduledPod(lineIndex: number, output: ParsedOutput): MentionedObjectName | null {
  for (const line of listLinesUpTo(lineIndex, output).toReversed()) {
    const isEvent = /^\s*(?:Normal|Warning)\s/.test(line)
    if (!isEvent) break
    if (line.includes('Successfully assigned ')) return findMentionedObjectName(line)
  }
  return null
}

function findNameInCommand({ command }: LineInContext): string | undefined {
  const relevantKindPattern = /^(?:pod|statefulset|deployment|replicaset|release|vcluster)$/
  return command && relevantKindPattern.test(command.namedObject.kind) ? command.namedObject.name : undefined
}

/** Finds the object's namespace on the host cluster. Namespaces inside a virtual cluster do not count. */
function findHostNamespace(
  context: LineInContext,
  name: string | undefined,
  namespaceInMessage: string | undefined,
): string | undefined {
  const { line, rowObject, describedObject, command } = context
  const isConnectCommand = command?.tool === 'vcluster' && command.verb === 'connect'
  // If the virtual cluster's API server denies a request, the namespace in its message is a virtual one.
  const isDeniedByVirtualCluster =
    line.includes('User "system:anonymous"') || (isConnectCommand && line.includes('forbidden: User '))
  if (namespaceInMessage !== undefined && !isDeniedByVirtualCluster) return namespaceInMessage
  if (isAboutVirtualClusterContent(context)) return undefined

  if (rowObject?.namespace !== undefined) return rowObject.namespace
  // A row can contain a message that names another object. Only the command can tell the namespace of that
  // object.
  const isOtherObjectNamedInRow = rowObject !== undefined && rowObject.name !== name
  if (isOtherObjectNamedInRow) return command?.namespace
  return describedObject?.namespace ?? command?.namespace
}

function isAboutVirtualClusterContent({ line, command }: LineInContext): boolean {
  const isFromSyncer = /-syncer\b|SyncError/.test(line)
  // For example, `vcluster connect dev -- kubectl get pods`.
  const runsThroughVclusterCli = command?.tool === 'vcluster' && command.commandAfterDashes !== ''
  if (isFromSyncer || runsThroughVclusterCli) return true
  return vclusterConnectContextPattern.test(command?.kubeContext ?? '')
}

function inferKind({ line, rowObject, command }: LineInContext, name: string | undefined): string {
  if (rowObject) return rowObject.kind
  if (command?.tool === 'helm' && name === command.namedObject.name) return 'release'
  const isNamedByKubelet = name !== undefined && name === kubeletPodPattern.exec(line)?.groups?.['pod']
  return isNamedByKubelet ? 'pod' : ''
}

/** Matches a chart such as `bitnami/redis`, but not `loft/vcluster`. */
const otherChartPattern = /^[\w-]+\/(?!vcluster)[\w-]+$/

/**
 * Finds the object's membership from the description, table or command to which the line belongs. Returns
 * null if none of them shows it.
 */
function findMembershipFromSourceOfOutput(
  { line, rowObject, describedObject, command }: LineInContext,
  name: string | undefined,
  clusters: VirtualClusters,
): MembershipWithVirtualNamespace | null {
  // Only an Argo CD Application has an `installedRelease`.
  const release = describedObject?.installedRelease
  if (release) return { role: 'control-plane', cluster: clusters.get(release.name) ?? release }
  if (rowObject?.kind === 'node') return { role: 'unknown' }
  if (rowObject?.kind === 'namespace') {
    return { role: 'unknown', cluster: [...clusters.values()].find((cluster) => cluster.namespace === name) }
  }

  // `vcluster connect` creates a kubectl context with the name and namespace of the virtual cluster.
  const { name: clusterName, namespace: hostNamespace } =
    vclusterConnectContextPattern.exec(command?.kubeContext ?? '')?.groups ?? {}
  if (clusterName !== undefined) {
    return {
      role: name?.startsWith('coredns-') ? 'coredns' : 'workload',
      virtualNamespace: rowObject?.namespace ?? command?.namespace,
      cluster: clusters.get(clusterName) ?? { name: clusterName, namespace: hostNamespace },
    }
  }

  if (command?.tool !== 'helm') return null
  // The release in `helm install NAME bitnami/redis` does not belong to vCluster, unless the line mentions
  // vCluster.
  const [releaseName, chart = ''] = command.args
  const isReleaseOfOtherChart = name === releaseName && otherChartPattern.test(chart)
  return isReleaseOfOtherChart && !line.includes('vcluster') ? { role: 'other' } : null
}

/** Matches a quoted object that is not a pod, such as `secret "db-x-shop-x-dev"`. */
const quotedObjectPattern =
  /\b(?:configmap|secret|persistentvolumeclaim|service)s? "(?<name>[a-z0-9.-]{1,253})"/i

/** The syncer, which copies objects to the host cluster, puts this into their names: `db-x-shop-x-dev`. */
const syncedNameSeparator = '-x-'

/** Matches the syncer's failure to create an object. It creates only objects of tenants. */
const syncerFailurePattern =
  /(?:\bSyncError\b|\spod-syncer\s|Error syncing to |"controller": "pod").{0,1000}(?:create object|is forbidden|is invalid|denied the request)/

/**
 * Finds the object's membership from the line itself. It tries the object's name, then a synced name
 * (`…-x-…`) in the line, then the wording of the line.
 */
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

  // The syncer adds the init container `vcluster-rewrite-hosts` only to the pods of tenants.
  const isAboutWorkload =
    syncerFailurePattern.test(line) || line.includes('container: vcluster-rewrite-hosts')
  return isAboutWorkload ? { role: 'workload' } : membership
}
