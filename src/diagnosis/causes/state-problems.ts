import type { PastedObject } from '../evidence/evidence.ts'
import { type OutputWithClusters, type ObservedProblem, createProblem } from './problems.ts'
import { type ObjectWithCluster, listObjectsWithClusters } from '../evidence/object-membership.ts'
import { findClusterMembership } from '../evidence/owner.ts'
import type { SubjectOfLine } from '../evidence/subject.ts'
import type { SymptomMatch } from './match-collector.ts'
import type { VirtualCluster } from '../evidence/clusters.ts'
import type { PastedCommand } from '../evidence/pasted-command.ts'
import { findEndlessConflict } from './endless-conflict.ts'

// Finds problems in pasted output that have no error message of their own: a control plane that is scaled to
// zero, paused or missing, and an update conflict that never ends.
//
// The "subject" of a problem is the object that has the problem (an `SubjectOfLine`). The "requested cluster"
// is the virtual cluster that the user has named, with a values file or an option. The user need not name
// one.

/** Matches the status of a stopped cluster in `vcluster list`. */
const pausedStatusPattern = /^(?:Paused|Sleeping)/

/** Finds the problems that the state of an object or the repetition of a message shows. */
export function findStateProblems(
  symptomMatches: readonly SymptomMatch[],
  { evidence, knownClusters }: OutputWithClusters,
): readonly ObservedProblem[] {
  const objects = listObjectsWithClusters(evidence, knownClusters)
  const problems: ObservedProblem[] = []
  const controllers = objects.filter(isControlPlaneController)
  const lockedController = controllers.find(({ object }) =>
    object.labelsText.includes('vcluster-wizard/rebuild'),
  )
  const stoppedController = controllers.find(({ object }) => object.replicas?.desired === 0)
  const restoringController = controllers.find(({ object }) =>
    object.labelsText.includes('vcluster-wizard/stopped-by'),
  )
  if (lockedController) problems.push(createControlPlaneProblem('locked-for-rebuild', lockedController))
  else if (stoppedController) problems.push(createControlPlaneProblem('scaled-to-zero', stoppedController))
  else if (restoringController)
    problems.push(createControlPlaneProblem('gated-for-restore', restoringController))
  const pausedCluster = objects.find(
    ({ object }) => object.kind === 'vcluster' && pausedStatusPattern.test(object.status ?? ''),
  )
  if (pausedCluster) problems.push(createControlPlaneProblem('cli-paused', pausedCluster))
  const endlessConflict = findEndlessConflict(symptomMatches, evidence)
  if (endlessConflict) problems.push(endlessConflict)
  return problems
}

/** A reason to expect that a control plane has a pod. */
interface PodExpectation {
  /** The line of the output that gives the reason. */
  readonly lineIndex: number
  /** The control plane. */
  readonly subject: SubjectOfLine
}

/**
 * Reports a control plane that has no pod, or returns null. It first collects the reasons to expect a pod,
 * from tables and messages. It then checks whether the output shows each expected pod.
 */
export function findMissingControlPlane(parsedOutput: OutputWithClusters): ObservedProblem | null {
  // Standalone and the Docker driver run the control plane without a pod.
  if (parsedOutput.deploymentMode) return null
  const objects = listObjectsWithClusters(parsedOutput.evidence, parsedOutput.knownClusters)
  const isPodInOutput = createPodPresenceTest(objects)
  const expectations = [
    ...listExpectationsFromTables(objects, parsedOutput),
    ...listExpectationsFromMessages(parsedOutput),
  ]
  const unmetExpectation = expectations.find((expectation) => !isPodInOutput(expectation))
  return unmetExpectation
    ? createProblem('no-control-plane-pod', unmetExpectation.lineIndex, unmetExpectation.subject)
    : null
}

/**
 * Checks for the StatefulSet or Deployment of a control plane. ReplicaSets are left out, because a Deployment
 * keeps its old ones without replicas.
 */
function isControlPlaneController({ object, role }: ObjectWithCluster): boolean {
  return role === 'control-plane' && (object.kind === 'statefulset' || object.kind === 'deployment')
}

function createControlPlaneProblem(
  symptomId: string,
  { object, cluster }: ObjectWithCluster,
): ObservedProblem {
  return createProblem(symptomId, object.lineIndex, createControlPlaneSubject(cluster, object.namespace))
}

/**
 * Returns a subject that stands for a control plane as a whole. That is no single Kubernetes object, so it
 * has no name and an empty kind.
 */
function createControlPlaneSubject(
  cluster: VirtualCluster | undefined,
  fallbackNamespace?: string,
): SubjectOfLine {
  return {
    kind: '',
    role: 'control-plane',
    isInsideVirtualCluster: false,
    cluster,
    namespace: cluster?.namespace ?? fallbackNamespace,
  }
}

/**
 * Returns a function that checks whether the output shows an expected pod. Pods are matched by the name of
 * their virtual cluster. If the expected pod has no known virtual cluster, they are matched by namespace.
 */
function createPodPresenceTest(
  objects: readonly ObjectWithCluster[],
): (expectation: PodExpectation) => boolean {
  const controlPlanesWithPod = objects.filter(
    ({ object, role }) => role === 'control-plane' && provesPodExists(object),
  )
  const clusterNames = new Set(controlPlanesWithPod.map(({ cluster }) => cluster?.name))
  const namespaces = new Set(
    controlPlanesWithPod.map(({ object, cluster }) => object.namespace ?? cluster?.namespace),
  )
  // A pod whose namespace the output does not show could be the expected one.
  const hasPodInUnknownNamespace = namespaces.has(undefined)
  return ({ subject }) => {
    if (subject.cluster) return clusterNames.has(subject.cluster.name)
    return hasPodInUnknownNamespace || namespaces.has(subject.namespace)
  }
}

/** A pod exists if the output lists the pod itself, or a workload with a ready replica. */
function provesPodExists({ kind, replicas }: PastedObject): boolean {
  const readyReplicaCount = replicas?.ready ?? 0
  return kind === 'pod' || readyReplicaCount > 0
}

/**
 * Tables suggest in three ways that a control plane should have a pod:
 * 1. They list its StatefulSet or Deployment without a ready replica.
 * 2. A complete list of pods has any pod of its virtual cluster, such as CoreDNS.
 * 3. A complete list of pods covers all namespaces, so it should include the requested cluster.
 */
function listExpectationsFromTables(
  objects: readonly ObjectWithCluster[],
  parsedOutput: OutputWithClusters,
): readonly PodExpectation[] {
  const { evidence, requestedCluster } = parsedOutput
  const tableRows = objects.filter(({ object }) => {
    const { tableHeading } = evidence.findSection(object.lineIndex)
    return tableHeading !== null
  })
  const unreadyControllers = tableRows
    .filter(isControlPlaneController)
    .filter(({ object }) => object.replicas?.ready === 0)
  const podsInCompleteLists = selectPodsInCompleteLists(tableRows, parsedOutput)
  const podsOfVirtualClusters = podsInCompleteLists.filter(({ cluster }) => cluster !== undefined)
  const expectations = [...unreadyControllers, ...podsOfVirtualClusters].map(({ object, cluster }) => ({
    lineIndex: object.lineIndex,
    subject: createControlPlaneSubject(cluster, object.namespace),
  }))
  // Only a list of all namespaces has the column NAMESPACE.
  const podInListOfAllNamespaces = podsInCompleteLists.find(
    ({ object }) => 'NAMESPACE' in object.cellsByColumn,
  )
  if (requestedCluster && podInListOfAllNamespaces) {
    const listStartIndex = evidence.findSection(podInListOfAllNamespaces.object.lineIndex).start
    expectations.push({ lineIndex: listStartIndex, subject: createControlPlaneSubject(requestedCluster) })
  }
  return expectations
}

/** Matches a command that leaves out some pods, because it has a selector, a pipe, or the name of a pod. */
const filteringCommandPattern = /\s(?:-l|--selector|--field-selector)|\||\bpods?\/|\b(?:pods?|po) [a-z0-9]/

/**
 * Selects the pods of the host cluster that are in a complete list. Only a complete list can prove that a pod
 * is missing. A list is incomplete if the user has shortened it, or if its command has filtered it.
 */
function selectPodsInCompleteLists(
  tableRows: readonly ObjectWithCluster[],
  { evidence }: OutputWithClusters,
): readonly ObjectWithCluster[] {
  // `listedInsideCluster` names the virtual cluster in which kubectl has listed a pod. It is unset for the
  // host cluster.
  const hostPods = tableRows.filter(
    ({ object, listedInsideCluster }) => object.kind === 'pod' && listedInsideCluster === undefined,
  )
  // A user who sees a broken pod often pastes only its row. So if any pod is broken, we trust no list.
  const mayUserHaveShortenedLists = hostPods.some(({ object }) => object.isReady !== true)
  if (mayUserHaveShortenedLists) return []
  return hostPods.filter(({ object }) => {
    const commandText = evidence.findSection(object.lineIndex).command?.text ?? ''
    return !filteringCommandPattern.test(commandText)
  })
}

const emptyListPattern = /^No resources found in (?<namespace>[a-z0-9-]+) namespace/
const podNotFoundPattern = /^Error from server \(NotFound\): pods "(?<podName>[a-z0-9-]+)" not found/

/**
 * Two messages of kubectl give a reason to expect a pod: that a pod was not found, and that a list is empty.
 */
function listExpectationsFromMessages(parsedOutput: OutputWithClusters): readonly PodExpectation[] {
  const expectations: PodExpectation[] = []
  const clustersByNamespace = indexClustersByNamespace(parsedOutput)
  for (const [lineIndex, line] of parsedOutput.evidence.allLines.entries()) {
    const missingPodName = podNotFoundPattern.exec(line)?.groups?.['podName']
    const emptyNamespace = emptyListPattern.exec(line)?.groups?.['namespace']
    if (missingPodName === undefined && emptyNamespace === undefined) continue
    const { command } = parsedOutput.evidence.findSection(lineIndex)
    // A virtual cluster never lists its own control plane.
    const isFromVirtualCluster = command?.kubeContext?.startsWith('vcluster_')
    if (isFromVirtualCluster) continue
    let subject: SubjectOfLine | null
    if (missingPodName === undefined) {
      const cluster = clustersByNamespace.get(emptyNamespace)
      subject = findControlPlaneOfEmptyList({ namespace: emptyNamespace, cluster, command }, parsedOutput)
    } else {
      subject = findControlPlaneOfPod(missingPodName, command?.namespace, parsedOutput)
    }
    if (subject) expectations.push({ lineIndex, subject })
  }
  return expectations
}

function indexClustersByNamespace({
  knownClusters,
  requestedCluster,
}: OutputWithClusters): ReadonlyMap<string | undefined, VirtualCluster> {
  const clusters = [...knownClusters.values()]
  if (requestedCluster) clusters.push(requestedCluster)
  return new Map(clusters.map((cluster) => [cluster.namespace, cluster]))
}

/** Returns null if the pod is not that of a control plane. */
function findControlPlaneOfPod(
  podName: string,
  namespace: string | undefined,
  { evidence, knownClusters }: OutputWithClusters,
): SubjectOfLine | null {
  const { role, cluster } = findClusterMembership(podName, namespace, evidence, knownClusters)
  return role === 'control-plane' ? createControlPlaneSubject(cluster, namespace) : null
}

/** A list for which kubectl printed "No resources found". */
interface EmptyList {
  readonly namespace: string | undefined
  /** The virtual cluster that is known to run in this namespace. */
  readonly cluster: VirtualCluster | undefined
  /** Null if the user did not paste the command. */
  readonly command: PastedCommand | null
}

/** Returns null if the list is not of pods, or no control plane is expected in its namespace. */
function findControlPlaneOfEmptyList(
  { namespace, cluster, command }: EmptyList,
  { requestedCluster }: OutputWithClusters,
): SubjectOfLine | null {
  const mayBeListOfPods = !command || ['pod', 'all'].includes(command.namedObject.kind)
  if (!mayBeListOfPods) return null
  if (cluster) return createControlPlaneSubject(cluster, namespace)

  // No virtual cluster is known to run in the listed namespace. If the user has named a namespace, the
  // control plane runs there instead.
  const hasUserNamedNamespace = requestedCluster?.namespace !== undefined
  if (hasUserNamedNamespace) return null
  // kubectl lists `default` when `--namespace` is forgotten.
  if (namespace === 'default') return null
  // The user has probably listed this namespace because the control plane should be in it.
  return createControlPlaneSubject(/* cluster */ undefined, namespace)
}
