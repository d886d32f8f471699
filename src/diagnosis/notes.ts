import { t } from '../i18n/index.ts'
import { defects } from '../core/chart/facts/defects.ts'
import type { Cause, Symptom } from './symptoms/symptom.ts'
import type { ProblemInvestigation, ProofGaps } from './case.ts'
import type { PlaceholderValues } from './commands/command-placeholders.ts'
import type { DiagnosisInput } from './input.ts'
import { findCurrentPathsOfKey } from './setting.ts'
import { formatHostlessLogCommand } from '../core/exchange/installers/shared/log-command.ts'
import { showLogPseudoCommand } from './commands/template-words.ts'
import { type CauseReport, isMembershipUnclear, listWhichClusterRemarks } from './which-cluster-remarks.ts'

// Writes the remarks that accompany a diagnosis of pasted text, such as which output would prove more, or
// which chart version fixes the fault.
//
// The "problem" is the one error in the text that is being explained. Its "subject" is the object that the
// error is about. The "diagnosed cluster" is what we know about the virtual cluster of that subject.

/**
 * Lists the remarks on one possible cause of a problem. Each helper below returns null if its remark does not
 * apply.
 * @param proofGaps how the pasted text falls short of proving the cause
 * @param names the values of placeholders, such as `VC` for the release name
 */
export function listRemarksOnCause(
  cause: Cause,
  proofGaps: ProofGaps,
  names: PlaceholderValues,
  investigation: ProblemInvestigation,
): readonly string[] {
  const report: CauseReport = { ...investigation, cause, proofGaps, names }
  // `proofNote` is a fact from elsewhere in the pasted text that proves the problem.
  const proofRemark = investigation.problemDetails.problem.proofNote ?? null
  const remarks = [
    proofRemark,
    describeObjectOutsideVcluster(investigation),
    warnIfAboutOtherCluster(investigation),
    ...listWhichClusterRemarks(report),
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
 * If the pasted text has a timeout, lists what the network policy in the user's values blocks. A policy drops
 * packets, so programs see only a timeout.
 */
export function explainPolicyTimeouts(input: DiagnosisInput): readonly string[] {
  if (!input.valuesAnalysis || !timeoutPattern.test(input.text)) return []
  return input.valuesAnalysis.findings
    .filter(({ traits }) => traits?.causesTimeouts)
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
  if (!diagnosedCluster.mayDifferFromRequested) return null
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

/**
 * Asks for the output of the command that confirms the cause, if only that proof is missing for the remaining
 * repair steps.
 */
function askForOutputOfCheck(report: CauseReport): string | null {
  const { proofGaps, problemDetails, diagnosedCluster } = report
  // Repair steps that change something are withheld until the cause is proven.
  if (!proofGaps.hasWithheldRepairSteps || isMerelyResultOfFault(problemDetails.problem.symptom)) return null
  // The check would not unlock the steps if the text is about the wrong cluster, or about no virtual cluster.
  if (diagnosedCluster.mayDifferFromRequested || diagnosedCluster.isObjectOutsideVcluster) return null
  // Nor would it unlock them while it is unclear whether the subject belongs to a virtual cluster.
  if (proofGaps.isVirtualClusterAssumed || isMembershipUnclear(report)) return null
  return t`Add the output of the check: the next steps appear once it confirms this cause.`
}

/**
 * Returns a sentence such as "a.b exists from 0.24 on.", if only some chart versions have the setting in the
 * error.
 */
function describeSettingVersions({ problemDetails }: ProblemInvestigation): string | null {
  const { settingPath, settingVersionRange } = problemDetails
  if (!settingPath || settingVersionRange === null) return null
  return t`${settingPath.join('.')} exists ${settingVersionRange}.`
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
