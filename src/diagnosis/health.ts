import { t } from '../i18n/index.ts'
import { getAtPath } from '../core/text/values/tree.ts'
import type { JsonObject } from '../core/text/json.ts'
import type { ParsedDiagnosisInput } from './case.ts'
import { summariseClusterState } from './cluster-state.ts'
import type { HealthyDiagnosis, InconclusiveDiagnosis, SeenSymptom } from './diagnosis.ts'
import { mayBeInNamespace } from './evidence/clusters.ts'
import { type ObjectWithCluster, listObjectsWithClusters } from './evidence/object-membership.ts'
import { type ObjectOfLine, findObjectOfLine } from './evidence/subject.ts'
import { describeSymptom } from './explain-problem.ts'
import type { OutputWithClusters } from './causes/problems.ts'
import { buildInconclusiveDiagnosis } from './unknown-failure.ts'
import { replicaCountPaths } from './adapt-setting.ts'
import type { SymptomMatch } from './causes/match-collector.ts'

// Diagnoses pasted output that shows no failure. It decides whether the output proves that the virtual
// cluster is healthy, or proves nothing.

/**
 * Matches the last line that a control plane logs during startup, and the message of the vCluster CLI once it
 * has connected.
 */
const startupFinishedPattern =
  /Successfully started vCluster controllers|\bdone\b.{0,20}vCluster is up and running/
/** The control plane logs this first whenever it starts. */
const firstStartupLogText = '\tvCluster version\t'
const finishedPodStatusPattern = /^(?:Completed|Succeeded)$/

/** A harmless message is described without the object that it is about. */
const unknownObject: ObjectOfLine = { kind: '', role: 'unknown', isInsideVirtualCluster: false }

/**
 * Returns "healthy" if a control plane is ready and nothing else is down. Otherwise, the result is
 * inconclusive.
 * @param symptomMatches the known messages in the output, which are all harmless
 */
export function diagnoseWithoutFailure(
  symptomMatches: readonly SymptomMatch[],
  parsedInput: ParsedDiagnosisInput,
): HealthyDiagnosis | InconclusiveDiagnosis {
  const { input, outputWithClusters } = parsedInput
  const { evidence, knownClusters } = outputWithClusters
  const harmlessSymptoms = symptomMatches.map(({ symptom, lastLineIndex }) =>
    describeSymptom(symptom, lastLineIndex, evidence, unknownObject),
  )
  const objects = listObjectsWithClusters(evidence, knownClusters).filter(({ cluster }) =>
    fitsRequestedCluster(cluster, outputWithClusters),
  )
  // For example, "Control plane of lab: 1 of 1 ready".
  const stateSentences = summariseClusterState(outputWithClusters, { shouldListAllGroups: true })
  const proofSentences = describeProofOfHealth(objects, stateSentences, {
    hasStartInLog: hasSuccessfulStartInLog(symptomMatches, outputWithClusters),
  })
  if (proofSentences.length > 0 && isEverythingUp(objects, input.values)) {
    return { kind: 'healthy', proofSentences: [...new Set(proofSentences)], harmlessSymptoms }
  }
  return explainMissingProof(parsedInput, stateSentences, harmlessSymptoms)
}

/**
 * Returns the sentences to show for a healthy cluster, or none if nothing proves that a control plane is
 * ready. There are three kinds of proof:
 * 1. A running pod, or a ready row of `vcluster list`. The state sentences already describe these.
 * 2. A ready StatefulSet or Deployment.
 * 3. A successful start in the log.
 */
function describeProofOfHealth(
  objects: readonly ObjectWithCluster[],
  stateSentences: readonly string[],
  { hasStartInLog }: { readonly hasStartInLog: boolean },
): readonly string[] {
  const controlPlanes = objects.filter(({ role }) => role === 'control-plane')
  const logProofs = hasStartInLog ? [t`The control plane has started, and no line reports a failure.`] : []
  if (controlPlanes.some(isRunningPod) || controlPlanes.some(isReadyInVclusterList)) {
    return [...stateSentences, ...logProofs]
  }
  const workloadProofs = controlPlanes.map(describeReadyReplicas).filter((sentence) => sentence !== null)
  if (workloadProofs.length === 0 && logProofs.length === 0) return []
  return [...workloadProofs, ...logProofs, ...stateSentences]
}

/** Says why the output does not prove health. */
function explainMissingProof(
  parsedInput: ParsedDiagnosisInput,
  stateSentences: readonly string[],
  harmlessSymptoms: readonly SeenSymptom[],
): InconclusiveDiagnosis {
  const { objects } = parsedInput.outputWithClusters.evidence
  // A diagnosis lists the further symptoms that it has seen under `also`.
  const diagnosis = { ...buildInconclusiveDiagnosis(parsedInput), also: harmlessSymptoms }
  if (objects.length === 0 && harmlessSymptoms.length === 0) return diagnosis
  // For example, `helm history` shows a failed revision of a release, and then a deployed one.
  const hasOnlyRecoveredReleases =
    objects.length > 0 && objects.every((object) => object.hasFailedRevision && object.isReady)
  if (hasOnlyRecoveredReleases) {
    return {
      ...diagnosis,
      state: stateSentences,
      isResolved: true,
      reason: t`The failure is over: a later revision is deployed. This text does not show whether the pods are ready.`,
    }
  }
  return {
    ...diagnosis,
    state: stateSentences,
    reason: t`This text shows no failure. Only a control plane whose pods are all ready proves health.`,
  }
}

/**
 * Checks whether a cluster is the one that the user has named. If the user has named none, every cluster
 * fits.
 */
function fitsRequestedCluster(
  cluster: ObjectOfLine['cluster'],
  { requestedCluster }: OutputWithClusters,
): boolean {
  if (!requestedCluster) return true
  return cluster?.name === requestedCluster.name && mayBeInNamespace(requestedCluster, cluster.namespace)
}

/** Describes a ready StatefulSet or Deployment of a control plane; null for any other object. */
function describeReadyReplicas({ object, cluster }: ObjectWithCluster): string | null {
  const { isReady, replicas } = object
  if (!cluster || !isReady || !replicas) return null
  const title = t`Control plane of ${cluster.name}`
  return replicas.ready > 0 ? `${title}: ${t`${replicas.ready} of ${replicas.desired} ready`}` : null
}

/** A pod that has completed is not broken, but serves nothing. */
function isRunningPod({ object: { kind, isReady, status } }: ObjectWithCluster): boolean {
  return kind === 'pod' && isReady === true && !finishedPodStatusPattern.test(status ?? '')
}

function isReadyInVclusterList({ object }: ObjectWithCluster): boolean {
  return object.kind === 'vcluster' && object.isReady === true
}

/**
 * Checks whether the log shows that the control plane has finished its start. A start does not count if the
 * log goes on with another start, or waits for something again.
 */
function hasSuccessfulStartInLog(
  symptomMatches: readonly SymptomMatch[],
  outputWithClusters: OutputWithClusters,
): boolean {
  // These are all pasted lines, except for configuration and outdated events.
  const lines = outputWithClusters.evidence.faultCandidateLines
  const successLineIndex = lines.findLastIndex((line) => startupFinishedPattern.test(line))
  if (successLineIndex < 0) return false
  const waitingMatches = symptomMatches.filter(isAboutWaiting)
  const isWaitingAgain = waitingMatches.some(({ lastLineIndex }) => lastLineIndex > successLineIndex)
  const isStartingAgain = lines.findLastIndex((line) => line.includes(firstStartupLogText)) > successLineIndex
  if (isWaitingAgain || isStartingAgain) return false
  return mayLineBelongToRequestedCluster(successLineIndex, outputWithClusters)
}

/**
 * Waiting is harmless at first. Only such symptoms have an `escalation`, which says when it becomes a
 * failure.
 */
function isAboutWaiting({ symptom }: SymptomMatch): boolean {
  return Boolean(symptom.escalation)
}

function mayLineBelongToRequestedCluster(lineIndex: number, outputWithClusters: OutputWithClusters): boolean {
  const { evidence, knownClusters, clustersNamedInText, requestedCluster } = outputWithClusters
  const { cluster } = findObjectOfLine(lineIndex, evidence, knownClusters)
  if (cluster) return fitsRequestedCluster(cluster, outputWithClusters)
  if (!requestedCluster) return true
  // The line names no cluster, so it counts unless the rest of the text names only other clusters.
  return clustersNamedInText.size === 0 || clustersNamedInText.has(requestedCluster.name)
}

/** Checks that no object is down, and that neither the control plane nor etcd lacks a pod. */
function isEverythingUp(objects: readonly ObjectWithCluster[], values: JsonObject | null): boolean {
  if (objects.some(isDown)) return false
  if (!values) return true
  for (const [role, replicaCountPath] of Object.entries(replicaCountPaths)) {
    const objectsOfRole = objects.filter((candidate) => candidate.role === role)
    const replicaCount = getAtPath(values, replicaCountPath)
    if (typeof replicaCount === 'number' && hasTooFewPods(objectsOfRole, replicaCount)) return false
  }
  return true
}

function isDown({ object: { kind, isReady, replicas }, role }: ObjectWithCluster): boolean {
  const isEtcdScaledToZero = role === 'etcd' && kind === 'statefulset' && replicas?.desired === 0
  return isReady === false || isEtcdScaledToZero
}

/** Checks whether the output lists running pods of a component, but fewer than the values ask for. */
function hasTooFewPods(objectsOfRole: readonly ObjectWithCluster[], replicaCountInValues: number): boolean {
  // If the output shows the StatefulSet or Deployment, its own replica count is more current than the values.
  const hasReplicaCountInOutput = objectsOfRole.some(({ object }) => object.replicas)
  if (hasReplicaCountInOutput) return false
  const runningPodNames = new Set(objectsOfRole.filter(isRunningPod).map(({ object }) => object.name))
  return runningPodNames.size > 0 && runningPodNames.size < replicaCountInValues
}
