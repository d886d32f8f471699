import { t } from '../i18n/index.ts'
import { defects } from '../core/chart/facts/defects.ts'
import type { Cause, LogSource, Symptom } from './symptoms/symptom.ts'
import { formatInlineCommand } from '../core/text/shell/command.ts'
import type { ProblemInvestigation, ProofGaps } from './case.ts'
import { containsCommandOutput } from './known-output.ts'
import type { PlaceholderValues } from './command-placeholders.ts'
import type { DiagnosisInput } from './input.ts'
import { findCurrentPathsOfKey } from './setting.ts'
import { formatHostlessLogCommand } from '../core/exchange/installers/shared/log-command.ts'
import { hasKnownPodName, showLogPseudoCommand } from './template-words.ts'

// Writes the remarks that accompany a diagnosis of pasted text, such as which cluster sent an error, or which
// output would prove more.
//
// Most functions here take a `ProblemInvestigation`, which has these parts:
// - `outputWithClusters` is the pasted text. Its `evidence` has the parsed lines and objects.
// - `problemDetails.problem` is the one error in that text that is being explained. Its `subject` is the
//   object that the error is about, and its `logSources` are the programs that wrote the error.
// - `diagnosedCluster` says whether the subject belongs to a virtual cluster. Its `cluster` is that virtual
//   cluster, or null if there is none or it is unknown.

/** One possible cause of a problem, with all that the remarks on it depend on. */
interface CauseReport extends ProblemInvestigation {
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

/**
 * Lists the remarks on one possible cause of a problem. Each helper below returns null if its remark does not
 * apply.
 */
export function listRemarksOnCause(
  cause: Cause,
  proofGaps: ProofGaps,
  names: PlaceholderValues,
  investigation: ProblemInvestigation,
): readonly string[] {
  const report: CauseReport = { ...investigation, cause, proofGaps, names }
  const respondingClusterRemark = describeRespondingCluster(investigation)
  // Both remarks are about which cluster the message is from, so only one of them is shown.
  const allPodsRemark = respondingClusterRemark === null ? askForLabelsOfAllPods(report) : null
  // `proofNote` is a fact from elsewhere in the pasted text that proves the problem.
  const proofRemark = investigation.problemDetails.problem.proofNote ?? null
  const remarks = [
    proofRemark,
    describeObjectOutsideVcluster(investigation),
    warnIfAboutOtherCluster(investigation),
    respondingClusterRemark,
    askForLabelsOfSubject(report),
    allPodsRemark,
    askForOutputOfCheck(report),
    describeSettingVersions(investigation),
    suggestPathForUnknownKey(report),
    mentionLogCommand(report),
    describeFixedVersions(report),
  ]
  return remarks.filter((remark) => remark !== null)
}

const timeoutPattern = /i\/o timeout|timed out|deadline ?exceeded|Client\.Timeout|Gateway Time-?out/i
/**
 * Matches the IDs of the lint rules that report traffic which a network policy blocks. The rules
 * `netpol-cni…` and `netpol-private-nodes…` report something else.
 */
const blockedTrafficRuleIdPattern = /^(?:netpol-(?!cni|private-nodes)|isolation-blocks-)/

/**
 * If the pasted text has a timeout, lists what the network policy in the user's values blocks. A policy drops
 * packets, so programs see only a timeout.
 */
export function explainPolicyTimeouts(input: DiagnosisInput): readonly string[] {
  if (!input.valuesAnalysis || !timeoutPattern.test(input.text)) return []
  return input.valuesAnalysis.findings
    .filter(({ rule }) => blockedTrafficRuleIdPattern.test(rule))
    .map(
      ({ rule, title, message }) =>
        t`The network policy of your file may cause timeouts. ${title} (${rule}): ${message}`,
    )
}

export function warnIfAboutOtherCluster({
  input,
  problemDetails,
  diagnosedCluster,
}: ProblemInvestigation): string | null {
  if (!diagnosedCluster.isDifferentFromRequested) return null
  const nameInText = diagnosedCluster.cluster?.name ?? problemDetails.problem.subject.name ?? ''
  return formatOtherClusterWarning(nameInText, input)
}

/** Says that the pasted text is about another cluster than the user's values file or command-line options. */
export function formatOtherClusterWarning(nameInText: string, { release }: DiagnosisInput): string {
  return t`The text is about ${nameInText}, not ${release?.name ?? ''}, so only read-only commands are shown.`
}

/**
 * Checks whether a symptom, such as a crash loop, only follows from another fault, which it does not name.
 * Nothing can then be said about a repair.
 */
export function isMerelyResultOfFault({ rankedAs }: Symptom): boolean {
  return rankedAs === 'effect-of-another-fault' || rankedAs === 'waiting-or-restarting'
}

function describeObjectOutsideVcluster({
  problemDetails,
  diagnosedCluster,
}: ProblemInvestigation): string | null {
  const { name } = problemDetails.problem.subject
  if (!diagnosedCluster.isObjectOutsideVcluster || name === undefined) return null
  return t`${name} does not belong to vCluster.`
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
  const line = outputWithClusters.evidence.faultCandidateLines[lineIndex] ?? ''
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
  const hasVirtualCluster = problemDetails.involvesVirtualCluster || diagnosedCluster.cluster !== null
  // A known role, such as `control-plane`, tells which cluster the subject is in. CoreDNS does not, because
  // both clusters have one.
  const doesRoleIdentifyCluster = subject.role !== 'unknown' && subject.role !== 'coredns'
  const hasKubeContext = diagnosedCluster.kubeContext !== undefined
  return (
    hasVirtualCluster || diagnosedCluster.isObjectOutsideVcluster || doesRoleIdentifyCluster || hasKubeContext
  )
}

/** Checks whether the subject has a name, but nothing shows whether it belongs to a virtual cluster. */
function isMembershipUnclear({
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

/**
 * Asks for the output of the command that confirms the cause, if only that proof is missing for the remaining
 * repair steps.
 */
function askForOutputOfCheck(report: CauseReport): string | null {
  const { proofGaps, problemDetails, diagnosedCluster } = report
  if (!proofGaps.hasWithheldRepairSteps || isMerelyResultOfFault(problemDetails.problem.symptom)) return null
  const isWrongCluster = diagnosedCluster.isDifferentFromRequested || diagnosedCluster.isObjectOutsideVcluster
  const isClusterInDoubt = proofGaps.isVirtualClusterAssumed || isMembershipUnclear(report)
  if (isWrongCluster || isClusterInDoubt) return null
  return t`Add the output of the check: the next steps appear once it confirms this cause.`
}

/**
 * Returns a sentence such as "a.b exists from 0.24 on.", if only some chart versions have the setting in the
 * error.
 */
function describeSettingVersions({ problemDetails }: ProblemInvestigation): string | null {
  const { settingPath, settingVersionRemark: versionRangeText } = problemDetails
  if (!settingPath || versionRangeText === null) return null
  return t`${settingPath.join('.')} exists ${versionRangeText}.`
}

/**
 * For a path that no chart version has, says where its last key belongs, if the newest chart has that key
 * exactly once.
 */
function suggestPathForUnknownKey({ cause, problemDetails, referenceData }: CauseReport): string | null {
  const { settingPath } = problemDetails
  if (cause.lintRuleId !== 'value-key-unknown' || !settingPath) return null
  const isPathInAnyChart = Boolean(referenceData.findSettingVersions(settingPath))
  const key = settingPath.at(-1)
  if (isPathInAnyChart || key === undefined) return null
  const [rightPath, ...otherPaths] = findCurrentPathsOfKey(key, referenceData.settingVersionTree)
  if (!rightPath || otherPaths.length > 0) return null
  return t`The chart has this key at ${rightPath.join('.')}.`
}

/** Says how to read the log of a control plane that runs without a host cluster. */
function mentionLogCommand({
  cause,
  names,
  outputWithClusters: { deploymentMode },
}: CauseReport): string | null {
  // A cause has a command that confirms it. If that command is "show the log", the user already sees it.
  const doesCheckShowLog = cause.checkCommand === showLogPseudoCommand
  if (!deploymentMode || doesCheckShowLog) return null
  return t`The log of the control plane: ${formatHostlessLogCommand(deploymentMode, names.VC)}`
}

function describeFixedVersions({ cause, problemDetails }: CauseReport): string | null {
  const defectId = cause.requiredChartDefect
  const fixedVersions = defectId ? defects[defectId].fixedIn : cause.fixedInVersions
  if (!fixedVersions || isMerelyResultOfFault(problemDetails.problem.symptom)) return null
  return t`Fixed in ${fixedVersions.join(', ')}.`
}
