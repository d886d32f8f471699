import { formatInlineCommand } from '../core/text/shell/command.ts'
import { t } from '../i18n/index.ts'
import type { ProblemInvestigation, ProofGaps } from './case.ts'
import type { PlaceholderValues } from './commands/command-placeholders.ts'
import { containsCommandOutput } from './commands/known-output.ts'
import type { Cause, LogSource } from './symptoms/symptom.ts'
import { hasKnownPodName } from './commands/template-words.ts'

// An error in pasted text can come from the host cluster or from a virtual cluster. This file writes the
// remarks that say which it is, or that ask for the output that would tell.
//
// A `ProblemInvestigation` has what we know about one error:
// - `problemDetails.problem` is the error. Its `subject` is the object that the error is about. Its
//   `logSources` are the programs that may have printed the error.
// - `diagnosedCluster` says to which virtual cluster the subject belongs. We call that its "membership".
// - `outputWithClusters.evidence` has the lines and objects of the pasted text.

/** An investigation, together with one possible cause of its error. */
export interface CauseReport extends ProblemInvestigation {
  readonly cause: Cause
  /** The ways in which the pasted text falls short of proving the cause. */
  readonly proofGaps: ProofGaps
  /** The values of placeholders: `VC` is the release name, `NS` its namespace, and `POD` the faulty pod. */
  readonly names: PlaceholderValues
}

function isHostless({ outputWithClusters }: ProblemInvestigation): boolean {
  return Boolean(outputWithClusters.deploymentMode)
}

/** Checks whether the subject is known to belong to a certain virtual cluster, or to none. */
function isMembershipKnown({ diagnosedCluster }: ProblemInvestigation): boolean {
  return diagnosedCluster.cluster !== null || diagnosedCluster.isObjectOutsideVcluster
}

/** Checks whether the subject has a name, but nothing shows whether it belongs to a virtual cluster. */
export function isMembershipUnclear(investigation: ProblemInvestigation): boolean {
  const { name, kind } = investigation.problemDetails.problem.subject
  if (isHostless(investigation) || name === undefined || kind === 'node') return false
  return !isMembershipKnown(investigation)
}

function isOutputAlreadyPasted(command: string, { outputWithClusters }: ProblemInvestigation): boolean {
  return containsCommandOutput(command, outputWithClusters.evidence)
}

/** Lists the remarks about the cluster that an error comes from. Each is null if it does not apply. */
export function listWhichClusterRemarks(report: CauseReport): readonly (string | null)[] {
  const respondingClusterRemark = describeRespondingCluster(report)
  // If a remark already deals with the responding cluster, asking for all pods would repeat the question.
  const allPodsRemark = respondingClusterRemark === null ? askForLabelsOfAllPods(report) : null
  return [respondingClusterRemark, askForLabelsOfSubject(report), allPodsRemark]
}

/** Matches `Service "kubernetes"`, also with escaped quotes. */
const kubernetesServicePattern = /Service \\?"kubernetes\\?"/
/** Matches the syncer's "patch virtual object" and "patch host object". */
const patchedObjectPattern = /patch (?<clusterKind>virtual|host) object/

/**
 * For an error that either API server can send, says whether the host cluster or the virtual cluster sent it.
 */
function describeRespondingCluster(investigation: ProblemInvestigation): string | null {
  const { symptom, logSources, lineIndex } = investigation.problemDetails.problem
  if (isHostless(investigation) || !symptom.mayComeFromEitherApiServer) return null
  const errorLine = investigation.outputWithClusters.evidence.messageLines[lineIndex] ?? ''
  const isFromSyncer = logSources.has('syncer')
  // The syncer renames Services on the host cluster, so for the syncer, the Service "kubernetes" is in the
  // virtual cluster.
  if (isFromSyncer && kubernetesServicePattern.test(errorLine)) return t`The virtual cluster answered.`
  const { clusterKind } = patchedObjectPattern.exec(errorLine)?.groups ?? {}
  if (clusterKind === 'host') return t`The host cluster answered.`
  if (clusterKind === 'virtual') return t`The virtual cluster answered.`
  if (isFromSyncer) return t`vCluster usually writes to the host cluster here, so look there first.`
  // A line in etcd's own log comes from neither API server.
  if (logSources.has('etcd') || doesTextIdentifyCluster(investigation)) return null
  const remark = t`The text does not say which cluster answered, the host cluster or a virtual one.`
  if (!logSources.has('kubectl')) return remark
  return `${remark} ${t`This shows it: ${formatInlineCommand('kubectl config current-context')}`}`
}

/** Checks whether anything in the pasted text tells which cluster the error is from. */
function doesTextIdentifyCluster(investigation: ProblemInvestigation): boolean {
  const { problemDetails, diagnosedCluster } = investigation
  const { role } = problemDetails.problem.subject
  // The text can show signs of a virtual cluster without telling which one it is.
  const hasSignOfVirtualCluster = problemDetails.involvesVirtualCluster
  // A known role, such as `control-plane`, tells which cluster the subject is in. CoreDNS does not, because
  // both clusters have one.
  const doesRoleIdentifyCluster = role !== 'unknown' && role !== 'coredns'
  const hasKubeContext = diagnosedCluster.kubeContext !== undefined
  return (
    hasSignOfVirtualCluster || isMembershipKnown(investigation) || doesRoleIdentifyCluster || hasKubeContext
  )
}

/** Asks for the labels of the subject, which show whether it belongs to a virtual cluster. */
function askForLabelsOfSubject(report: CauseReport): string | null {
  const { subject } = report.problemDetails.problem
  // A Helm release is not an object whose labels kubectl could show.
  if (!isMembershipUnclear(report) || subject.kind === 'release') return null
  if (!couldMembershipChangeDiagnosis(report)) return null
  const command = formatShowLabelsCommand(report)
  if (isOutputAlreadyPasted(command, report)) return null
  return t`The text does not say whether ${subject.name ?? ''} belongs to a virtual cluster. Add the output of: ${command}`
}

function couldMembershipChangeDiagnosis({ cause, proofGaps }: CauseReport): boolean {
  // The diagnosis hides risky repair steps until the cause is proven. The membership may help to prove it.
  if (proofGaps.hasWithheldRepairSteps) return true
  // The cause speaks of a virtual cluster, but so far nothing in the text belongs to one.
  if (proofGaps.isVirtualClusterAssumed) return true
  // A cause may apply only to some components of vCluster, such as etcd. That cause is ruled out if the
  // subject turns out to be something else.
  return cause.appliesToComponents !== undefined
}

/** Returns the command that shows the labels of the faulty pod, or else of all workloads in its namespace. */
function formatShowLabelsCommand({ names, outputWithClusters, problemDetails }: CauseReport): string {
  const isPodInPastedText = outputWithClusters.evidence
    .findObjectsByName(names.POD)
    .some(({ kind }) => kind === 'pod')
  // An event can name a pod that is gone, or that was never created.
  const mayPodBeGone = problemDetails.problem.subject.kind === 'event' && !isPodInPastedText
  const objects =
    hasKnownPodName(names) && !mayPodBeGone ? `pod/${names.POD}` : 'pods,statefulsets,deployments'
  return formatInlineCommand('kubectl get', objects, ['--show-labels'], ['--namespace', names.NS])
}

/** The tools that users run on their own computer. `cli` is the vCluster CLI. */
const clientTools: readonly LogSource[] = ['kubectl', 'cli', 'helm']

/**
 * Asks for the labels of all pods if the error names no object, and we only assume that a virtual cluster is
 * involved. The labels show whether the assumption is right.
 */
function askForLabelsOfAllPods(report: CauseReport): string | null {
  const { subject, logSources } = report.problemDetails.problem
  if (!report.proofGaps.isVirtualClusterAssumed || subject.name !== undefined) return null
  // A client tool talks to the cluster that the user has selected. The labels of pods do not show which
  // cluster that is.
  if (clientTools.some((tool) => logSources.has(tool))) return null
  const command = formatInlineCommand('kubectl get', 'pods', ['--show-labels'], ['--all-namespaces'])
  if (isOutputAlreadyPasted(command, report)) return null
  return t`It is not clear which cluster this message is about. Add the output of: ${command}`
}
