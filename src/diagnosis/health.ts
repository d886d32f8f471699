import { t } from '../i18n/index.ts'
import { getAtPath } from '../core/text/values/tree.ts'
import type { ParsedDiagnosisInput } from './case.ts'
import { summariseClusterState } from './cluster-state.ts'
import type { HealthyDiagnosis, InconclusiveDiagnosis } from './diagnosis.ts'
import { mayBeInNamespace } from './evidence/clusters.ts'
import { type OwnedObject, listObjectsWithOwners } from './evidence/owned-objects.ts'
import { type ObjectOfLine, findObjectOfLine } from './evidence/subject.ts'
import { describeSymptom } from './findings.ts'
import type { OutputWithClusters } from './causes/problems.ts'
import { buildInconclusiveDiagnosis } from './unknown-failure.ts'
import { replicaCountPaths } from './adapt-setting.ts'
import type { SymptomMatch } from './causes/match-collector.ts'

/**
 * Diagnoses pasted output that shows no failure. The result is "healthy" only if a control plane is ready and
 * nothing else is down. Otherwise, it is inconclusive.
 */
export function diagnoseWithoutFailure(
  symptomMatches: readonly SymptomMatch[],
  run: ParsedDiagnosisInput,
): HealthyDiagnosis | InconclusiveDiagnosis {
  const { parsedOutput } = run
  const { evidence, knownClusters } = parsedOutput
  const harmless = symptomMatches.map(({ symptom, lastLineIndex: lastLine }) =>
    describeSymptom(symptom, lastLine, evidence, {
      kind: '',
      role: 'unknown',
      isInsideVirtualCluster: false,
    }),
  )
  const objects = listObjectsWithOwners(evidence, knownClusters).filter((ownedObject) =>
    isRequestedCluster(ownedObject.cluster, parsedOutput),
  )
  const includesHealthy = true
  const state = summariseClusterState(parsedOutput, includesHealthy)
  const proofs = [
    ...describeReadyControlPlanes(objects, parsedOutput),
    ...findStartInLog(symptomMatches, parsedOutput),
  ]
  if (proofs.length > 0 && isComplete(objects, run))
    return {
      kind: 'healthy',
      proofSentences: [...new Set([...proofs, ...state])],
      harmlessSymptoms: harmless,
    }
  const inconclusive = { ...buildInconclusiveDiagnosis(run), also: harmless }
  // All objects are releases whose earlier revision failed, and whose last one is deployed.
  if (
    evidence.objects.length > 0 &&
    evidence.objects.every((object) => object.hasFailedRevision && object.isReady)
  )
    return {
      ...inconclusive,
      state,
      isResolved: true,
      reason: t`The failure is over: a later revision is deployed. This text does not show whether the pods are ready.`,
    }
  return evidence.objects.length > 0 || harmless.length > 0
    ? {
        ...inconclusive,
        state,
        reason: t`This text shows no failure. Only a control plane whose pods are all ready proves health.`,
      }
    : inconclusive
}

const isRequestedCluster = (
  cluster: ObjectOfLine['cluster'],
  { requestedCluster }: OutputWithClusters,
): boolean =>
  !requestedCluster ||
  (cluster?.name === requestedCluster.name && mayBeInNamespace(requestedCluster, cluster.namespace))

/** A pod that has completed is not broken, but serves nothing. */
const isRunningPod = ({ object: { kind, isReady, status } }: OwnedObject): boolean =>
  kind === 'pod' && isReady === true && !/^(?:Completed|Succeeded)$/.test(status ?? '')

function describeReadyControlPlanes(
  objects: readonly OwnedObject[],
  context: OutputWithClusters,
): readonly string[] {
  const controlPlanes = objects.filter(({ role }) => role === 'control-plane')
  const isAnyRunning = controlPlanes.some(
    (controlPlane) =>
      isRunningPod(controlPlane) || (controlPlane.object.kind === 'vcluster' && controlPlane.object.isReady),
  )
  const includesHealthy = true
  if (isAnyRunning) return summariseClusterState(context, includesHealthy)
  // Without pods in the text, the ready replicas of a StatefulSet or Deployment are the proof.
  return controlPlanes.flatMap(({ object: { isReady, replicas }, cluster }) =>
    cluster && isReady === true && replicas && replicas.ready > 0
      ? `${t`Control plane of ${cluster.name}`}: ${t`${replicas.ready} of ${replicas.desired} ready`}`
      : [],
  )
}

/**
 * Matches the last line of a control plane's start, and the message of the vCluster CLI once it has
 * connected.
 */
const startedPattern = /Successfully started vCluster controllers|\bdone\b.{0,20}vCluster is up and running/

/**
 * Returns a sentence if the log shows a successful start. A start does not count if the log goes on with
 * another start, or waits again.
 */
function findStartInLog(
  symptomMatches: readonly SymptomMatch[],
  context: OutputWithClusters,
): readonly string[] {
  const { evidence, knownClusters, clustersNamedInText, requestedCluster } = context
  const line = evidence.faultCandidateLines.findLastIndex((text) => startedPattern.test(text))
  if (line < 0) return []
  // A symptom with `after` is a message about waiting. "vCluster version" is the first line of a start.
  const isOutdated =
    symptomMatches.some(({ symptom, lastLineIndex: lastLine }) => symptom.escalation && lastLine > line) ||
    evidence.faultCandidateLines.findLastIndex((text) => text.includes('\tvCluster version\t')) > line
  const { cluster } = findObjectOfLine(line, evidence, knownClusters)
  const isRightCluster = cluster
    ? isRequestedCluster(cluster, context)
    : !requestedCluster || clustersNamedInText.size === 0 || clustersNamedInText.has(requestedCluster.name)
  return isRightCluster && !isOutdated
    ? [t`The control plane has started, and no line reports a failure.`]
    : []
}

const isDown = ({ object: { kind, isReady, replicas }, role }: OwnedObject): boolean =>
  isReady === false || (role === 'etcd' && kind === 'statefulset' && replicas?.desired === 0)

/**
 * Checks that nothing is stopped or not ready, and that a list of pods has as many replicas as the values ask
 * for.
 */
function isComplete(objects: readonly OwnedObject[], { input: { values } }: ParsedDiagnosisInput): boolean {
  const lacksPods = Object.entries(replicaCountPaths).some(([role, path]) => {
    const objectsOfRole = objects.filter((ownedObject) => ownedObject.role === role)
    const pods = new Set(objectsOfRole.filter(isRunningPod).map(({ object }) => object.name))
    const desiredReplicas = values && getAtPath(values, path)
    // The desired replicas of a StatefulSet or Deployment are more current than the file.
    const isCounted = objectsOfRole.some(({ object }) => object.replicas)
    return !isCounted && typeof desiredReplicas === 'number' && pods.size > 0 && pods.size < desiredReplicas
  })
  return !lacksPods && !objects.some(isDown)
}
