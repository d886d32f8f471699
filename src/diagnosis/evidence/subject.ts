import { vclusterConnectContextPattern, type VirtualClusters } from './clusters.ts'
import { type ParsedOutput, kubeletPodPattern } from './evidence.ts'
import { findMembershipOfLine, type LineInContext, type LineMembership } from './line-membership.ts'
import { findMentionedObjectName, type MentionedObjectName } from './names-in-message.ts'
import { classifyKind, denialPattern, findDeniedObject, takeErrorLines } from './denials.ts'

// Finds the Kubernetes object that a line of pasted output is about. Four sources can name that object. From
// the most specific to the least, they are:
// 1. The message in the line, such as `pods "web-0" is forbidden`.
// 2. The `rowObject`: the object that the line shows, if the line is a row of a table.
// 3. The `describedObject`: the object whose `kubectl describe` output contains the line.
// 4. The `command` that printed the line.

/**
 * The inherited "membership" says to which virtual `cluster` the object belongs, and in which `role`, such as
 * `control-plane` or `workload`. The role is `other` for an object that does not belong to vCluster.
 */
export interface SubjectOfLine extends LineMembership {
  readonly name?: string | undefined
  /** In lowercase and singular, such as `pod`, `event`, or `release` for a Helm release. Empty if unknown. */
  readonly kind: string
  /** The object's namespace on the host cluster. */
  readonly namespace?: string | undefined
  /** Whether the line is from or about the inside of a virtual cluster, which has its own namespaces. */
  readonly isInsideVirtualCluster: boolean
  readonly node?: string | undefined
}

export function findObjectOfLine(
  lineIndex: number,
  output: ParsedOutput,
  clusters: VirtualClusters,
): SubjectOfLine {
  if (isSchemaErrorOfOtherChart(lineIndex, output))
    return { kind: 'release', role: 'other', isInsideVirtualCluster: false }
  const { describedObject, command } = output.findSection(lineIndex)
  const rowObject = output.rowObjectsByLine.get(lineIndex)
  const line = output.messageLines[lineIndex] ?? ''
  const context: LineInContext = { line, lineIndex, rowObject, describedObject, command }

  const objectInMessage = findObjectInMessage(context, output)
  const name = objectInMessage.name ?? rowObject?.name ?? describedObject?.name ?? findNameInCommand(context)
  const statedNamespace = findStatedHostNamespace(context, name, objectInMessage.namespace)
  const membership = findMembershipOfLine(context, { name, namespace: statedNamespace }, output, clusters)
  // If the output states no namespace, the object is taken to be in the namespace of its virtual cluster.
  const objectNamespace = statedNamespace ?? membership.cluster?.namespace
  return {
    name,
    kind: inferKind(context, name),
    // An Argo CD Application is in another namespace than the release that it installs. We want the namespace
    // of the release.
    namespace: describedObject?.installedRelease?.namespace ?? objectNamespace,
    isInsideVirtualCluster: isAboutVirtualClusterContent(context),
    node: rowObject?.node ?? describedObject?.node,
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
  // The errors are those of vCluster if they name its chart, or its top-level setting `controlPlane`.
  return schemaErrorHeadingPattern.test(textAbove) && !/vcluster|controlPlane/i.test(textAbove)
}

function findObjectInMessage(context: LineInContext, output: ParsedOutput): MentionedObjectName {
  const objectInLine = findMentionedObjectName(context.line)
  if (!objectInLine.name && denialPattern.test(context.line)) {
    const denied = findDeniedObject(takeErrorLines(output.allLines, context.lineIndex).join(' '))
    if (denied.name && classifyKind(denied.kind)) return denied
  }
  const isObjectKnown = Boolean(objectInLine.name || context.rowObject?.name || context.describedObject)
  if (isObjectKnown) return objectInLine
  return findScheduledPod(context.lineIndex, output) ?? objectInLine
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

/**
 * Finds the object's namespace on the host cluster in the first of the four sources that states it.
 * Namespaces inside a virtual cluster do not count.
 */
function findStatedHostNamespace(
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
  // For example, the row of an event may have a message about a Secret. The line is then about that Secret,
  // which need not be in the namespace of the described object.
  const isAboutOtherObjectThanRow = rowObject !== undefined && rowObject.name !== name
  const describedNamespace = isAboutOtherObjectThanRow ? undefined : describedObject?.namespace
  return describedNamespace ?? command?.namespace
}

function isAboutVirtualClusterContent({ line, command }: LineInContext): boolean {
  // The syncer copies objects to the host cluster. It reports its events on the originals, which are inside
  // the virtual cluster.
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
