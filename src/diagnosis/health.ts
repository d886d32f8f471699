import { t } from '../i18n/index.ts'
import { getAtPath } from '../core/text/values/tree.ts'
import type { JsonObject } from '../core/text/json.ts'
import type { ParsedDiagnosisInput } from './case.ts'
import { summariseClusterState } from './cluster-state.ts'
import type { HealthyDiagnosis, InconclusiveDiagnosis, SeenSymptom } from './diagnosis.ts'
import { mayBeInNamespace } from './evidence/clusters.ts'
import { type ObjectWithCluster, listObjectsWithClusters } from './evidence/object-membership.ts'
import { type SubjectOfLine, findObjectOfLine } from './evidence/subject.ts'
import { describeSymptom } from './explain-problem.ts'
import type { OutputWithClusters } from './causes/problems.ts'
import { describeTextWithoutFailure } from './unknown-failure.ts'
import { replicaCountPaths } from './adapt-setting.ts'
import type { SymptomMatch } from './causes/match-collector.ts'
import { containsCommandOutput } from './commands/known-output.ts'
import { fillCommandTemplate } from './commands/command-context.ts'
import { resolvePlaceholderValues } from './commands/command-placeholders.ts'

// Diagnoses pasted output that shows no failure. It decides whether the output proves that the virtual
// cluster is healthy, or proves nothing.
//
// The `evidence` is the pasted output, parsed into lines and objects. The output may show several virtual
// clusters. If the user has named one of them, the "requested cluster", only that one is judged.

/** A harmless message is described without the object that it is about. */
const unknownObject: SubjectOfLine = { kind: '', role: 'unknown', isInsideVirtualCluster: false }

const nodesCommand = 'kubectl get nodes'

/**
 * Returns "healthy" if a control plane is ready and nothing else is down. Otherwise, the result is
 * inconclusive.
 * @param symptomMatches the known messages in the output, which are all harmless
 */
export function diagnoseWithoutFailure(
  symptomMatches: readonly SymptomMatch[],
  parsedInput: ParsedDiagnosisInput,
): HealthyDiagnosis | InconclusiveDiagnosis {
  const { outputWithClusters } = parsedInput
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
  if (proofSentences !== null && isEverythingUp(objects, parsedInput.input.values)) {
    return {
      kind: 'healthy',
      proofSentences,
      harmlessSymptoms,
      ...describeUncheckedNodes(objects, outputWithClusters),
    }
  }
  return explainMissingProof(parsedInput, stateSentences, harmlessSymptoms)
}

/** Pods on a dead node stay `1/1 Running` in `kubectl get pods`, until they are evicted. */
function describeUncheckedNodes(
  objects: readonly ObjectWithCluster[],
  outputWithClusters: OutputWithClusters,
): Pick<HealthyDiagnosis, 'notChecked'> {
  if (outputWithClusters.deploymentMode) return {}
  const { evidence } = outputWithClusters
  const kubeContext = objects.find(({ role }) => role === 'control-plane')?.object.kubeContext
  const nodes = evidence.objects.filter((object) => object.kind === 'node' && object.isReady !== undefined)
  const nodeNames = new Set(nodes.map(({ name }) => name))
  const podNodeNames = objects.filter(isRunningPod).map(({ object }) => object.node)
  const hasNodeList = containsCommandOutput(nodesCommand, evidence)
  const isNodeShown = (name: string | undefined) => (name === undefined ? hasNodeList : nodeNames.has(name))
  if (nodes.length > 0 && podNodeNames.every(isNodeShown)) return {}
  const names = resolvePlaceholderValues({ subject: unknownObject, cluster: null, namespace: undefined })
  return {
    notChecked: {
      text: t`The nodes were not checked. Pods on a dead node still look ready for minutes.`,
      command: fillCommandTemplate(nodesCommand, names, kubeContext).text,
    },
  }
}

/**
 * Returns the sentences to show for a healthy cluster, or null if nothing proves that a control plane is
 * ready. There are three kinds of proof:
 * 1. A running pod, or a ready row of `vcluster list`. The state sentences describe these.
 * 2. Failing that, a ready StatefulSet or Deployment.
 * 3. A successful start in the log.
 */
function describeProofOfHealth(
  objects: readonly ObjectWithCluster[],
  stateSentences: readonly string[],
  { hasStartInLog }: { readonly hasStartInLog: boolean },
): readonly string[] | null {
  const controlPlanes = objects.filter(({ role }) => role === 'control-plane')
  const isStateProof = controlPlanes.some(isRunningPod) || controlPlanes.some(isReadyInVclusterList)
  const proofs = isStateProof
    ? [...stateSentences]
    : controlPlanes.map(describeReadyReplicas).filter((sentence) => sentence !== null)
  if (hasStartInLog) proofs.push(t`The control plane has started, and no line reports a failure.`)
  if (proofs.length === 0) return null

  // The proofs come first. State sentences that prove nothing follow as background.
  const background = isStateProof ? [] : stateSentences
  return [...new Set([...proofs, ...background])]
}

/** Says why the output does not prove health. */
function explainMissingProof(
  parsedInput: ParsedDiagnosisInput,
  stateSentences: readonly string[],
  harmlessSymptoms: readonly SeenSymptom[],
): InconclusiveDiagnosis {
  const pastedObjects = parsedInput.outputWithClusters.evidence.objects
  // A diagnosis lists the further symptoms that it has seen under `also`.
  const diagnosis = { ...describeTextWithoutFailure(parsedInput), also: harmlessSymptoms }
  if (pastedObjects.length === 0 && harmlessSymptoms.length === 0) return diagnosis
  // For example, `helm history` shows a failed revision of a release, and then a deployed one.
  const hasOnlyRecoveredReleases =
    pastedObjects.length > 0 && pastedObjects.every((object) => object.hasFailedRevision && object.isReady)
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

/** Checks whether a cluster is the requested one. If the user has requested none, every cluster fits. */
function fitsRequestedCluster(
  cluster: SubjectOfLine['cluster'],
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

const finishedPodStatusPattern = /^(?:Completed|Succeeded)$/

/** A pod that has completed is not broken, but serves nothing. */
function isRunningPod({ object: { kind, isReady, status } }: ObjectWithCluster): boolean {
  return kind === 'pod' && isReady === true && !finishedPodStatusPattern.test(status ?? '')
}

function isReadyInVclusterList({ object }: ObjectWithCluster): boolean {
  return object.kind === 'vcluster' && object.isReady === true
}

/** The control plane logs this first whenever it starts. */
const firstStartupLogText = '\tvCluster version\t'

/**
 * Matches the last line that a control plane logs during startup, and the message of the vCluster CLI once it
 * has connected.
 */
const startupFinishedPattern =
  /Successfully started vCluster controllers|\bdone\b.{0,20}vCluster is up and running/

/**
 * Checks whether the log shows that the control plane has finished its start. A start does not count if the
 * log goes on with another start, or with a message that could still turn into a failure.
 */
function hasSuccessfulStartInLog(
  symptomMatches: readonly SymptomMatch[],
  outputWithClusters: OutputWithClusters,
): boolean {
  // These are all pasted lines, except for configuration and outdated events.
  const lines = outputWithClusters.evidence.messageLines
  const successLineIndex = lines.findLastIndex((line) => startupFinishedPattern.test(line))
  if (successLineIndex < 0) return false

  // A symptom with an `escalation` turns into a failure if it repeats for too long, such as a message that
  // the control plane is waiting for something.
  const mayStillFail = symptomMatches.some(
    ({ symptom, lastLineIndex }) => Boolean(symptom.escalation) && lastLineIndex > successLineIndex,
  )
  const isStartingAgain = lines.findLastIndex((line) => line.includes(firstStartupLogText)) > successLineIndex
  if (mayStillFail || isStartingAgain) return false
  return mayLineBelongToRequestedCluster(successLineIndex, outputWithClusters)
}

function mayLineBelongToRequestedCluster(lineIndex: number, outputWithClusters: OutputWithClusters): boolean {
  const clusterOfLine = findObjectOfLine(
    lineIndex,
    outputWithClusters.evidence,
    outputWithClusters.knownClusters,
  ).cluster
  if (clusterOfLine) return fitsRequestedCluster(clusterOfLine, outputWithClusters)

  // The line names no cluster, so it counts unless the rest of the pasted text names only other clusters.
  const { requestedCluster, clustersNamedInText } = outputWithClusters
  if (!requestedCluster) return true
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
