import { t } from '../i18n/index.ts'
import { get } from '../core/text/values/tree.ts'
import type { DiagnosisRun } from './case.ts'
import { describeState } from './cluster-state.ts'
import type { Healthy, Unknown } from './diagnosis.ts'
import { isInNamespace } from './evidence/clusters.ts'
import { type OwnedObject, ownedObjects } from './evidence/owned-objects.ts'
import { type LineSubject, subjectOf } from './evidence/subject.ts'
import { describeSymptom } from './findings.ts'
import type { DiagnosisContext } from './causes/problems.ts'
import type { SymptomMatch } from './causes/symptom-matches.ts'
import { replicaSettings } from './setting.ts'
import { withoutOutput } from './unknown-failure.ts'

/** The answer to a text without any mark of failure. It is healthy only with a ready control plane, and nothing that is not ready. */
export function withoutFailure(
  symptomMatches: readonly SymptomMatch[],
  run: DiagnosisRun,
): Healthy | Unknown {
  const { context } = run
  const { evidence, clusters } = context
  const harmless = symptomMatches.map(({ symptom, last }) =>
    describeSymptom(symptom, last, evidence, { kind: '', role: 'unknown', isTenant: false }),
  )
  const owned = ownedObjects(evidence, clusters).filter((one) => isInQuestion(one.cluster, context))
  const state = describeState(context, true)
  const proofs = [...readyControlPlanes(owned, context), ...startInLog(symptomMatches, context)]
  if (proofs.length > 0 && isComplete(owned, run))
    return { kind: 'healthy', because: [...new Set([...proofs, ...state])], harmless }
  const unknown = { ...withoutOutput(run), also: harmless }
  if (evidence.objects.length > 0 && evidence.objects.every((one) => one.hadFailed && one.isReady))
    return {
      ...unknown,
      state,
      isResolved: true,
      reason: t`The failure is over: a later revision is deployed. This text does not show whether the pods are ready.`,
    }
  return evidence.objects.length > 0 || harmless.length > 0
    ? {
        ...unknown,
        state,
        reason: t`This text shows no failure. Only a control plane whose pods are all ready proves health.`,
      }
    : unknown
}

const isInQuestion = (cluster: LineSubject['cluster'], { asked }: DiagnosisContext): boolean =>
  !asked || (cluster?.name === asked.name && isInNamespace(asked, cluster.namespace))

/** A pod that has completed is in order, but serves nothing. */
const isRunningPod = ({ object: { kind, isReady, status } }: OwnedObject): boolean =>
  kind === 'pod' && isReady === true && !/^(?:Completed|Succeeded)$/.test(status ?? '')

function readyControlPlanes(owned: readonly OwnedObject[], context: DiagnosisContext): readonly string[] {
  const planes = owned.filter(({ role }) => role === 'control-plane')
  if (planes.some((one) => isRunningPod(one) || (one.object.kind === 'vcluster' && one.object.isReady)))
    return describeState(context, true)
  return planes.flatMap(({ object: { isReady, replicas }, cluster }) =>
    cluster && isReady === true && replicas && replicas.ready > 0
      ? `${t`Control plane of ${cluster.name}`}: ${t`${replicas.ready} of ${replicas.desired} ready`}`
      : [],
  )
}

/** The last line of the start of a control plane, and what the vCluster CLI says once it has connected. */
const started = /Successfully started vCluster controllers|\bdone\b.{0,20}vCluster is up and running/

/** A start counts unless the log goes on with another start, or waits again. */
function startInLog(symptomMatches: readonly SymptomMatch[], context: DiagnosisContext): readonly string[] {
  const { evidence, clusters, stated, asked } = context
  const line = evidence.lines.findLastIndex((text) => started.test(text))
  if (line < 0) return []
  const isOver =
    symptomMatches.some(({ symptom, last }) => symptom.after && last > line) ||
    evidence.lines.findLastIndex((text) => text.includes('\tvCluster version\t')) > line
  const { cluster } = subjectOf(line, evidence, clusters)
  const isOwn = cluster
    ? isInQuestion(cluster, context)
    : !asked || stated.size === 0 || stated.has(asked.name)
  return isOwn && !isOver ? [t`The control plane has started, and no line reports a failure.`] : []
}

const isDown = ({ object: { kind, isReady, replicas }, role }: OwnedObject): boolean =>
  isReady === false || (role === 'etcd' && kind === 'statefulset' && replicas?.desired === 0)

/** Nothing is stopped or not ready, and a list of pods has all that the values ask for. */
function isComplete(owned: readonly OwnedObject[], { question: { values } }: DiagnosisRun): boolean {
  const lacksPods = Object.entries(replicaSettings).some(([role, path]) => {
    const own = owned.filter((one) => one.role === role)
    const pods = new Set(own.filter(isRunningPod).map(({ object }) => object.name))
    const wanted = values && get(values, path)
    // What a StatefulSet or Deployment desires is newer than the file.
    const isCounted = own.some(({ object }) => object.replicas)
    return !isCounted && typeof wanted === 'number' && pods.size > 0 && pods.size < wanted
  })
  return !lacksPods && !owned.some(isDown)
}
