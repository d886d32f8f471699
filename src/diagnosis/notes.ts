import { t } from '../i18n/index.ts'
import { defects } from '../core/chart/facts/defects.ts'
import type { Cause } from './symptoms/symptom.ts'
import { formatInlineCommand } from '../core/text/shell/command.ts'
import type { ProblemInvestigation, ProofGaps } from './case.ts'
import { containsCommandOutput } from './known-output.ts'
import type { PlaceholderValues } from './command-placeholders.ts'
import type { DiagnosisInput } from './question.ts'
import { findCurrentPathsOfKey } from './setting.ts'
import { formatHostlessLogCommand } from '../core/exchange/installers/shared/log-command.ts'

// Writes the remarks that accompany a diagnosis, such as which cluster answered, or which output would prove
// more. The "subject" is the object that the error is about; `isOther` means that it does not belong to
// vCluster, and `isConflict` that the text is about another cluster than the user's file.

/** Says that the text is about another cluster than the file or the options. */
export const describeConflict = (name: string, { release }: DiagnosisInput): string =>
  t`The text is about ${name}, not ${release?.name ?? ''}, so only read-only commands are shown.`

const timeoutPattern = /i\/o timeout|timed out|deadline ?exceeded|Client\.Timeout|Gateway Time-?out/i
/** The IDs of the rules that report traffic which a network policy blocks. */
const blockingPolicyRules = /^(?:netpol-(?!cni|private-nodes)|isolation-blocks-)/

/**
 * If the text has a timeout, lists what the network policy in the user's file blocks. A policy drops packets,
 * so programs see only a timeout.
 */
export const explainPolicyTimeouts = ({ text, derived }: DiagnosisInput): readonly string[] => {
  if (!derived || !timeoutPattern.test(text)) return []
  return derived.findings
    .filter(({ rule }) => blockingPolicyRules.test(rule))
    .map(
      ({ rule, title, message }) =>
        t`The network policy of your file may cause timeouts. ${title} (${rule}): ${message}`,
    )
}

/**
 * Lists the notes on one possible cause: whose object it is, which cluster answered, and which output would
 * prove more.
 */
export function listAnswerNotes(
  cause: Cause,
  proof: ProofGaps,
  names: PlaceholderValues,
  diagnosisCase: ProblemInvestigation,
): readonly string[] {
  const { input, problemDetails, diagnosedCluster, parsedOutput } = diagnosisCase
  const { problem, settingPath, settingVersionRemark } = problemDetails
  const { subject, proofNote } = problem
  const { isOther, isConflict, cluster } = diagnosedCluster
  const { deploymentMode } = parsedOutput
  const answeringClusterNote = deploymentMode ? null : describeAnsweringCluster(diagnosisCase)
  const isOwnerUnclear =
    !deploymentMode && cluster === null && !isOther && subject.name !== undefined && subject.kind !== 'node'
  const waitsForCheck =
    proof.hasWithheldRepairSteps &&
    !isConflict &&
    !isOwnerUnclear &&
    !isOther &&
    !proof.isVirtualClusterAssumed
  const fixedIn = cause.requiredChartDefect
    ? defects[cause.requiredChartDefect].fixedIn
    : cause.fixedInVersions
  // The cause of a consequence is not known, so nothing is said about its repair.
  const isCause = !['consequence', 'waiting'].includes(problem.symptom.precedenceGroup)
  const showLabelsCommand = formatShowLabelsCommand(names, diagnosisCase)
  const showAllLabelsCommand = formatInlineCommand(
    'kubectl get',
    'pods',
    ['--show-labels'],
    ['--all-namespaces'],
  )
  const lacksOutput = (command: string): boolean => !containsCommandOutput(command, parsedOutput.evidence)
  // `cause.of` lists the roles of the objects to which the cause applies.
  const ownerMatters =
    proof.hasWithheldRepairSteps || proof.isVirtualClusterAssumed || cause.appliesToRoles !== undefined

  const notes: string[] = []
  if (proofNote !== undefined) notes.push(proofNote)
  if (isOther && subject.name !== undefined) notes.push(t`${subject.name} does not belong to vCluster.`)
  if (isConflict) notes.push(describeConflict(cluster?.name ?? subject.name ?? '', input))
  if (answeringClusterNote !== null) notes.push(answeringClusterNote)
  if (isOwnerUnclear && subject.kind !== 'release' && ownerMatters && lacksOutput(showLabelsCommand))
    notes.push(
      t`The text does not say whether ${subject.name ?? ''} belongs to a virtual cluster. Add the output of: ${showLabelsCommand}`,
    )
  if (
    proof.isVirtualClusterAssumed &&
    subject.name === undefined &&
    answeringClusterNote === null &&
    !isFromClientTool(diagnosisCase) &&
    lacksOutput(showAllLabelsCommand)
  )
    notes.push(
      t`It is not clear which cluster this message is about. Add the output of: ${showAllLabelsCommand}`,
    )
  if (isCause && waitsForCheck)
    notes.push(t`Add the output of the check: the next steps appear once it confirms this cause.`)
  if (settingVersionRemark !== null && settingPath)
    notes.push(t`${settingPath.join('.')} exists ${settingVersionRemark}.`)
  const keyPlace = cause.lintRuleId === 'value-key-unknown' ? suggestKeyPlace(diagnosisCase) : null
  if (keyPlace !== null) notes.push(keyPlace)
  if (deploymentMode && cause.checkCommand !== 'log')
    notes.push(t`The log of the control plane: ${formatHostlessLogCommand(deploymentMode, names.VC)}`)
  if (isCause && fixedIn) notes.push(t`Fixed in ${fixedIn.join(', ')}.`)
  return notes
}

/**
 * For a key that no chart version has at its place, says where it belongs, if there is only one such place.
 */
function suggestKeyPlace({
  problemDetails: { settingPath },
  referenceData,
}: ProblemInvestigation): string | null {
  const key = settingPath && !referenceData.findSettingVersions(settingPath) ? settingPath.at(-1) : undefined
  const [place, ...otherPlaces] =
    key === undefined ? [] : findCurrentPathsOfKey(key, referenceData.settingVersionTree)
  return place && otherPlaces.length === 0 ? t`The chart has this key at ${place.join('.')}.` : null
}

/** Users run these tools themselves, so they know which cluster the message is about. */
const isFromClientTool = ({ problemDetails }: ProblemInvestigation): boolean =>
  (['kubectl', 'cli', 'helm'] as const).some((tool) => problemDetails.problem.logSources.has(tool))

/**
 * Returns the command that shows whose object it is. The subject of an event may be gone or was never
 * created, so its neighbours are listed instead.
 */
function formatShowLabelsCommand(
  { NS, POD }: PlaceholderValues,
  { parsedOutput, problemDetails }: ProblemInvestigation,
): string {
  const isListed = parsedOutput.evidence.findObjectsByName(POD).some(({ kind }) => kind === 'pod')
  const isNamed = POD !== 'POD' && (isListed || problemDetails.problem.subject.kind !== 'event')
  const objects = isNamed ? `pod/${POD}` : 'pods,statefulsets,deployments'
  return formatInlineCommand('kubectl get', objects, ['--show-labels'], ['--namespace', NS])
}

/**
 * Says whether the host cluster or the virtual cluster answered. vCluster itself usually writes to the host
 * cluster, while kubectl and others can use either.
 */
function describeAnsweringCluster({
  problemDetails,
  diagnosedCluster,
  parsedOutput,
}: ProblemInvestigation): string | null {
  const { problem, involvesVirtualCluster } = problemDetails
  const { symptom, logSources, subject } = problem
  if (!symptom.mayComeFromEitherApiServer) return null
  const line = parsedOutput.evidence.faultCandidateLines[problem.lineIndex] ?? ''
  // On the host cluster, a synced Service has another name.
  if (logSources.has('syncer') && /Service \\?"kubernetes\\?"/.test(line))
    return t`The virtual cluster answered.`
  const [, side] = /patch (virtual|host) object/.exec(line) ?? []
  if (side !== undefined)
    return side === 'host' ? t`The host cluster answered.` : t`The virtual cluster answered.`
  if (logSources.has('syncer'))
    return t`vCluster usually writes to the host cluster here, so look there first.`
  const isKnown =
    involvesVirtualCluster ||
    diagnosedCluster.cluster !== null ||
    diagnosedCluster.isOther ||
    !['unknown', 'coredns'].includes(subject.role)
  if (isKnown || diagnosedCluster.context !== undefined || logSources.has('etcd')) return null
  const unknownCluster = t`The text does not say which cluster answered, the host cluster or a virtual one.`
  return logSources.has('kubectl')
    ? `${unknownCluster} ${t`This shows it: ${formatInlineCommand('kubectl config current-context')}`}`
    : unknownCluster
}
