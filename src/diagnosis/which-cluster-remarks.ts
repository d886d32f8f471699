import { formatInlineCommand } from '../core/text/shell/command.ts'
import { t } from '../i18n/index.ts'
import type { ProblemInvestigation, ProofGaps } from './case.ts'
import type { PlaceholderValues } from './command-placeholders.ts'
import { containsCommandOutput } from './known-output.ts'
import type { Cause, LogSource } from './symptoms/symptom.ts'
import { hasKnownPodName } from './template-words.ts'

// An error in pasted text can come from the host cluster or from a virtual cluster. This file writes the
// remarks that say which it is, or that ask for the output that would tell.
//
// The "subject" is the object that the error is about. `diagnosedCluster` puts it into one of three cases:
// - It belongs to a known virtual cluster: `cluster` is set.
// - It is proven to belong to none: `isObjectOutsideVcluster` is true.
// - Otherwise, its "membership" is unclear.

/**
 * One possible cause of an error. The inherited fields have the error (`problemDetails`), its virtual cluster
 * (`diagnosedCluster`) and the parsed text (`outputWithClusters`).
 */
export interface CauseReport extends ProblemInvestigation {
  readonly cause: Cause
  /**
   * How the pasted text falls short of proving the cause:
   * - `isVirtualClusterAssumed`: the cause speaks of a virtual cluster, but nothing in the text belongs to
   *   one.
   * - `hasWithheldRepairSteps`: the diagnosis hides the repair steps that change something, until the cause
   *   is proven.
   */
  readonly proofGaps: ProofGaps
  /** The values of placeholders: `VC` is the release name, `NS` its namespace, and `POD` the faulty pod. */
  readonly names: PlaceholderValues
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
  const { outputWithClusters, problemDetails } = investigation
  const { symptom, logSources, lineIndex } = problemDetails.problem
  if (outputWithClusters.deploymentMode || !symptom.mayComeFromEitherApiServer) return null
  const line = outputWithClusters.evidence.messageLines[lineIndex] ?? ''
  const isFromSyncer = logSources.has('syncer')
  // The syncer renames Services on the host cluster, so for the syncer, the Service "kubernetes" is in the
  // virtual cluster.
  if (isFromSyncer && kubernetesServicePattern.test(line)) return t`The virtual cluster answered.`
  const { clusterKind } = patchedObjectPattern.exec(line)?.groups ?? {}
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
function doesTextIdentifyCluster({ problemDetails, diagnosedCluster }: ProblemInvestigation): boolean {
  const { subject } = problemDetails.problem
  // The text can show signs of a virtual cluster without telling which one it is.
  const hasSignOfVirtualCluster = problemDetails.involvesVirtualCluster
  const isMembershipKnown = diagnosedCluster.cluster !== null || diagnosedCluster.isObjectOutsideVcluster
  // A known role, such as `control-plane`, tells which cluster the subject is in. CoreDNS does not, because
  // both clusters have one.
  const doesRoleIdentifyCluster = subject.role !== 'unknown' && subject.role !== 'coredns'
  const hasKubeContext = diagnosedCluster.kubeContext !== undefined
  return hasSignOfVirtualCluster || isMembershipKnown || doesRoleIdentifyCluster || hasKubeContext
}

/** Checks whether the subject has a name, but nothing shows whether it belongs to a virtual cluster. */
export function isMembershipUnclear({
  outputWithClusters,
  problemDetails,
  diagnosedCluster,
}: ProblemInvestigation): boolean {
  const { name, kind } = problemDetails.problem.subject
  const hasHostCluster = !outputWithClusters.deploymentMode
  if (!hasHostCluster || name === undefined || kind === 'node') return false
  return diagnosedCluster.cluster === null && !diagnosedCluster.isObjectOutsideVcluster
}

/** Asks for the labels of the subject, which show whether it belongs to a virtual cluster. */
function askForLabelsOfSubject(report: CauseReport): string | null {
  const { cause, proofGaps, problemDetails, outputWithClusters } = report
  const { subject } = problemDetails.problem
  // A Helm release is not an object whose labels kubectl could show.
  if (!isMembershipUnclear(report) || subject.kind === 'release') return null
  const hasProofGap = proofGaps.hasWithheldRepairSteps || proofGaps.isVirtualClusterAssumed
  const isCauseLimitedToComponents = cause.appliesToComponents !== undefined
  const doesMembershipMatter = hasProofGap || isCauseLimitedToComponents
  if (!doesMembershipMatter) return null
  const command = formatShowLabelsCommand(report)
  if (containsCommandOutput(command, outputWithClusters.evidence)) return null
  return t`The text does not say whether ${subject.name ?? ''} belongs to a virtual cluster. Add the output of: ${command}`
}

/** Returns the command that shows the labels of the faulty pod, or else of all workloads in its namespace. */
function formatShowLabelsCommand({ names, outputWithClusters, problemDetails }: CauseReport): string {
  const isPodInOutput = outputWithClusters.evidence
    .findObjectsByName(names.POD)
    .some(({ kind }) => kind === 'pod')
  // An event can name a pod that is gone, or that was never created.
  const mayPodBeGone = problemDetails.problem.subject.kind === 'event' && !isPodInOutput
  const objects =
    hasKnownPodName(names) && !mayPodBeGone ? `pod/${names.POD}` : 'pods,statefulsets,deployments'
  return formatInlineCommand('kubectl get', objects, ['--show-labels'], ['--namespace', names.NS])
}

/** Users run these tools themselves, so they know which cluster a message is about. */
const clientTools: readonly LogSource[] = ['kubectl', 'cli', 'helm']

/**
 * Asks for the labels of all pods if the error names no object. They show whether a virtual cluster is
 * involved.
 */
function askForLabelsOfAllPods({
  proofGaps,
  problemDetails,
  outputWithClusters,
}: CauseReport): string | null {
  const { subject, logSources } = problemDetails.problem
  if (!proofGaps.isVirtualClusterAssumed || subject.name !== undefined) return null
  if (clientTools.some((tool) => logSources.has(tool))) return null
  const command = formatInlineCommand('kubectl get', 'pods', ['--show-labels'], ['--all-namespaces'])
  if (containsCommandOutput(command, outputWithClusters.evidence)) return null
  return t`It is not clear which cluster this message is about. Add the output of: ${command}`
}
