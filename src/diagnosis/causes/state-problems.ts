import type { PastedObject } from '../evidence/evidence.ts'
import { type OutputWithClusters, type ObservedProblem, createProblem } from './problems.ts'
import { type OwnedObject, listObjectsWithOwners } from '../evidence/owned-objects.ts'
import { findClusterMembership } from '../evidence/owner.ts'
import type { ObjectOfLine } from '../evidence/subject.ts'
import type { SymptomMatch } from './match-collector.ts'
import { parseLogTime } from './match-persistence.ts'

// Finds problems in the pasted text that have no error message of their own: a control plane that is scaled
// to zero, paused or missing, and a conflict that never ends.

const createControlPlaneSubject = (
  cluster: ObjectOfLine['cluster'],
  namespace: string | undefined,
): ObjectOfLine => ({
  kind: '',
  role: 'control-plane',
  isInsideVirtualCluster: false,
  cluster,
  namespace: cluster?.namespace ?? namespace,
})

const reportIfPresent = (id: string, ownedObject: OwnedObject | undefined): readonly ObservedProblem[] =>
  ownedObject
    ? [
        createProblem(
          id,
          ownedObject.object.lineIndex,
          createControlPlaneSubject(ownedObject.cluster, ownedObject.object.namespace),
        ),
      ]
    : []

/** A Deployment keeps its old ReplicaSets without replicas, so they say nothing. */
const isWorkload = ({ kind }: PastedObject): boolean => kind === 'statefulset' || kind === 'deployment'

/** Finds the faults that the state of objects or the repetition of a message shows. */
export function findStateProblems(
  symptomMatches: readonly SymptomMatch[],
  context: OutputWithClusters,
): readonly ObservedProblem[] {
  const objects = listObjectsWithOwners(context.evidence, context.knownClusters)
  const stoppedWorkload = objects.find(
    ({ object, role }) => role === 'control-plane' && isWorkload(object) && object.replicas?.desired === 0,
  )
  const pausedCluster = objects.find(
    ({ object }) => object.kind === 'vcluster' && /^(?:Paused|Sleeping)/.test(object.status ?? ''),
  )
  return [
    ...reportIfPresent('scaled-to-zero', stoppedWorkload),
    ...reportIfPresent('cli-paused', pausedCluster),
    ...findEndlessConflict(symptomMatches, context),
  ]
}

/** A conflict that lasts this long is not resolved by a retry. */
const minConflictMilliseconds = 300_000
/** A controller doubles its pause after each failure: after 5 minutes, the last one was below 3. */
const maxRetryPauseMilliseconds = 180_000

/**
 * A conflict ("the object has been modified") is usually harmless, because the next attempt succeeds. This
 * finds one that repeats for the same object for minutes.
 */
function findEndlessConflict(
  symptomMatches: readonly SymptomMatch[],
  { evidence }: OutputWithClusters,
): readonly ObservedProblem[] {
  const { lineIndices = [] } = symptomMatches.find(({ symptom }) => symptom.id === 'harmless-modified') ?? {}
  // For each object, the times of the first and the last conflict in its current series.
  const runs = new Map<string, { readonly begin: number; readonly end: number }>()
  for (const line of lineIndices.toSorted((a, b) => a - b)) {
    const text = evidence.faultCandidateLines[line] ?? ''
    // For example, `Operation cannot be fulfilled on pods "web-0"`.
    const [, kind, name] = /fulfilled on ([\w.]{1,100}) \\?"([\w.:-]{1,253})/.exec(text) ?? []
    const time = parseLogTime(text)
    if (name === undefined || Number.isNaN(time) || !/\tERROR\t|"level":"error"/.test(text)) continue
    const key = `${kind}/${/"namespace": ?"([\w-]{1,63})"/.exec(text)?.[1] ?? ''}/${name}`
    const run = runs.get(key)
    const begin = run && time - run.end <= maxRetryPauseMilliseconds ? run.begin : time
    if (time - begin >= minConflictMilliseconds)
      return [
        createProblem('endless-conflict', line, { kind: '', role: 'workload', isInsideVirtualCluster: true }),
      ]
    runs.set(key, { begin, end: time })
  }
  return []
}

/** Finds a control plane whose pod is not in an output that would show it; null if there is none. */
export function findMissingControlPlane(context: OutputWithClusters): ObservedProblem | null {
  if (context.deploymentMode) return null
  const objects = listObjectsWithOwners(context.evidence, context.knownClusters)
  const runningControlPlanes = objects.filter(
    ({ object, role }) =>
      role === 'control-plane' && (object.kind === 'pod' || (object.replicas?.ready ?? 0) > 0),
  )
  const names = new Set(runningControlPlanes.map(({ cluster }) => cluster?.name))
  const namespaces = new Set(
    runningControlPlanes.map(({ object, cluster }) => object.namespace ?? cluster?.namespace),
  )
  // An expected pod is missing unless a control plane of that name runs. Without a name, its namespace
  // decides.
  const missingPod = [
    ...findExpectedPodsInTables(objects, context),
    ...findExpectedPodsInMessages(context),
  ].find(({ subject }) =>
    subject.cluster
      ? !names.has(subject.cluster.name)
      : !namespaces.has(subject.namespace) && !namespaces.has(undefined),
  )
  return missingPod ? createProblem('no-control-plane-pod', missingPod.lineIndex, missingPod.subject) : null
}

/** A line at which the pod of a control plane would be expected. */
type ExpectedPod = Pick<ObservedProblem, 'lineIndex' | 'subject'>

/** Matches a command with a name, a selector or a pipe, which leaves out other pods. */
const filteringCommand = /\s(?:-l|--selector|--field-selector)|\||\bpods?\/|\b(?:pods?|po) [a-z0-9]/

/**
 * Lists the control planes whose pods the tables should show. `inside` is set for objects that were listed
 * from within a virtual cluster.
 */
function findExpectedPodsInTables(
  objects: readonly OwnedObject[],
  { evidence, requestedCluster }: OutputWithClusters,
): readonly ExpectedPod[] {
  const rows = objects.filter(({ object }) => evidence.findSection(object.lineIndex).table !== null)
  const pods = rows.filter(({ object, inside }) => object.kind === 'pod' && inside === undefined)
  const isInUnfilteredList = ({ object }: OwnedObject): boolean =>
    !filteringCommand.test(evidence.findSection(object.lineIndex).command?.text ?? '')
  // Users often paste only the broken pod from a list, so a list with a broken pod does not count as
  // complete.
  const listedPods = pods.every(({ object }) => object.isReady === true)
    ? pods.filter(isInUnfilteredList)
    : []
  const podsOfClusters = listedPods.filter(({ cluster }) => cluster !== undefined)
  const workloadsWithoutPods = rows.filter(
    ({ object, role }) => role === 'control-plane' && isWorkload(object) && object.replicas?.ready === 0,
  )
  const expectedPods = [...workloadsWithoutPods, ...podsOfClusters].map(({ object, cluster }) => ({
    lineIndex: object.lineIndex,
    subject: createControlPlaneSubject(cluster, object.namespace),
  }))
  const podInAllNamespacesList = listedPods.find(({ object }) => 'NAMESPACE' in object.cellsByColumn)
  return requestedCluster && podInAllNamespacesList
    ? [
        ...expectedPods,
        {
          lineIndex: evidence.findSection(podInAllNamespacesList.object.lineIndex).start,
          subject: createControlPlaneSubject(requestedCluster, undefined),
        },
      ]
    : expectedPods
}

/** Finds the messages that kubectl prints instead of a list of pods, or of one pod. */
function findExpectedPodsInMessages({
  evidence,
  knownClusters: clusters,
  requestedCluster,
}: OutputWithClusters): readonly ExpectedPod[] {
  const knownClusters = requestedCluster ? [...clusters.values(), requestedCluster] : [...clusters.values()]
  const byNamespace = new Map(knownClusters.map((cluster) => [cluster.namespace, cluster]))
  return evidence.allLines.flatMap((text, line) => {
    const [, namespace, pod] =
      /^No resources found in ([a-z0-9-]+) namespace|^Error from server \(NotFound\): pods "([a-z0-9-]+)" not found/.exec(
        text,
      ) ?? []
    if (namespace === undefined && pod === undefined) return []
    const { command } = evidence.findSection(line)
    // Such a context belongs to a virtual cluster, which never lists its own control plane.
    if (command?.kubeContext?.startsWith('vcluster_')) return []
    if (pod !== undefined) {
      const { role, cluster } = findClusterMembership(pod, command?.namespace, evidence, clusters)
      return role === 'control-plane'
        ? [{ lineIndex: line, subject: createControlPlaneSubject(cluster, command?.namespace) }]
        : []
    }
    const cluster = byNamespace.get(namespace)
    const isOfPods = !command || /^(?:pod|all)$/.test(command.namedObject.kind)
    const mayBeOurs = requestedCluster?.namespace === undefined && namespace !== 'default'
    return isOfPods && (cluster || mayBeOurs)
      ? [{ lineIndex: line, subject: createControlPlaneSubject(cluster, namespace) }]
      : []
  })
}
