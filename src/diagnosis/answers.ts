import { t, translate } from '../i18n/index.ts'
import { adaptSettingPathsInText } from './adapt-setting.ts'
import { assessCause, type CauseAssessment } from './assess-cause.ts'
import type { ProblemInvestigation } from './case.ts'
import type { ValuesFileFacts } from './causes/file-facts.ts'
import type { LikelyCause } from './causes/likely-causes.ts'
import { buildCommandForInstallation } from './commands/command-context.ts'
import { fillNamePlaceholders } from './commands/command-placeholders.ts'
import { type FailedNode, buildWhatIfStep } from './node-failure.ts'
import { listRemarksOnCause } from './notes.ts'
import type { SettingAtFault } from './setting.ts'
import { buildRepairInstructions, type FormattedInstruction } from './commands/steps.ts'
import type { RepairStep } from './symptoms/symptom.ts'
import { releaseNamePlaceholderPattern } from './commands/template-words.ts'
import { hasVclusterTerms } from './vcluster-assumptions.ts'

// The symptom tables list the possible causes of each known error. This file turns one such cause into the
// answer that the user sees: its title, the setting behind it, a command that confirms it, and the repair
// steps.
//
// Some errors can occur in any Kubernetes cluster, and the pasted text may not show whether vCluster is
// involved. If a cause of such an error speaks of vCluster, it only assumes a virtual cluster. The answer
// then tells the user of this assumption, in one of two ways:
// - If the title or the confirming command makes the assumption, the whole answer gets a "condition".
// - Otherwise, each repair step that makes the assumption gets the prefix "For a virtual cluster:".

/** A sentence that limits an answer: "Only if this belongs to a virtual cluster: …". */
export interface AnswerCondition {
  readonly text: string
  /** The title of the cause assumes a virtual cluster. That title is therefore moved into `text`. */
  readonly includesTitle: boolean
  /** The command that confirms the cause assumes a virtual cluster. */
  readonly includesCheck: boolean
}

/**
 * A possible cause, with everything that is needed to confirm and repair it. The field names are part of the
 * JSON output.
 */
export interface CauseAnswer {
  /** Unique and stable: `statefulset-immutable/0`. */
  readonly id: string
  readonly title: string
  /**
   * Further evidence shows that this is the cause, such as another line or the values. Otherwise, the cause
   * is only probable.
   */
  readonly isShown: boolean
  /** The cause assumes a virtual cluster, although nothing in the pasted text belongs to one. */
  readonly isAssumed: boolean
  readonly condition: AnswerCondition | null
  readonly setting: SettingAtFault | null
  /**
   * The ID of the lint rule whose fix repairs the values. It is null while a replica is down, because the fix
   * would restart the remaining replicas.
   */
  readonly rule: string | null
  /** A command that only reads, and what it shows if this is the cause. */
  readonly check: { readonly command: string; readonly expected: string | null }
  /** Warnings about what the user must never do, because it would lose data or access. */
  readonly never: readonly string[]
  readonly steps: readonly FormattedInstruction[]
  /** Further remarks, such as why the steps end early. */
  readonly notes: readonly string[]
  /**
   * The failed node of a highly available cluster. The only step is then the failure simulation,
   * `vcluster-wizard whatif`.
   */
  readonly failedNode: FailedNode | null
}

/**
 * Builds the answer for one possible cause of a problem.
 * @param investigation the problem, its virtual cluster, and the user's input
 * @param fileFacts what the user's values file tells about the problem
 */
export function buildCauseAnswer(
  { cause, indexInTable, hasSupportingEvidence }: LikelyCause,
  investigation: ProblemInvestigation,
  fileFacts: ValuesFileFacts,
): CauseAnswer {
  // The assessment finds the setting at fault, and decides which repair steps the user may be given.
  const assessment = assessCause({ ...investigation, cause, fileFacts })
  const { problem, isVirtualClusterAssumed, failedNode, commandContext, allowedSteps } = assessment
  const condition = isVirtualClusterAssumed ? buildCondition(assessment) : null
  // A highly available cluster can lose a replica in two ways: its whole node fails, or only its pod is not
  // ready.
  const hasLostReplica = failedNode !== null || assessment.isReplicaDown
  // The remarks tell the user where the pasted text falls short of proving the cause.
  const proofGaps = { isVirtualClusterAssumed, hasWithheldRepairSteps: allowedSteps.hasWithheldSteps }
  return {
    id: `${problem.symptom.id}/${indexInTable}`,
    title: formatTitle(assessment, condition),
    isShown: hasSupportingEvidence,
    isAssumed: isVirtualClusterAssumed,
    condition,
    setting: assessment.setting,
    rule: hasLostReplica ? null : (cause.lintRuleId ?? null),
    check: buildCheck(assessment),
    never: listWarnings(assessment),
    steps: buildSteps(assessment, condition),
    notes: listRemarksOnCause(cause, proofGaps, commandContext.names, investigation),
    failedNode,
  }
}

/**
 * Returns the sentence to put before a cause that assumes a virtual cluster. Returns null if neither the
 * title nor the check command makes that assumption.
 */
function buildCondition(assessment: CauseAssessment): AnswerCondition | null {
  const { title, appliesToComponents, checkCommand, outputIfConfirmed = '' } = assessment.cause
  // The component `other` stands for any object that does not belong to vCluster.
  const isOnlyForVclusterObjects = appliesToComponents !== undefined && !appliesToComponents.includes('other')
  const doesTitleAssume = hasVclusterTerms(title) || isOnlyForVclusterObjects
  const doesCheckAssume =
    releaseNamePlaceholderPattern.test(checkCommand) ||
    hasVclusterTerms(`${checkCommand} ${outputIfConfirmed}`)
  if (!doesTitleAssume && !doesCheckAssume) return null
  const introduction = t`Only if this belongs to a virtual cluster:`
  const text = doesTitleAssume ? `${introduction} ${formatSymptomText(title, assessment)}` : introduction
  return { text, includesTitle: doesTitleAssume, includesCheck: doesCheckAssume }
}

/** Matches the placeholders for the name of a pod. */
const podPlaceholderPattern = /\$(?:POD|MEMBER)\b/

/**
 * Returns the title of the cause. If the condition already contains that title, or the title needs a pod name
 * that we do not know, it returns the general meaning of the error message instead.
 */
function formatTitle(assessment: CauseAssessment, condition: AnswerCondition | null): string {
  const { title } = assessment.cause
  const { subject, symptom } = assessment.problem
  const needsUnknownPodName = subject.name === undefined && podPlaceholderPattern.test(title)
  const shouldBeGeneral = condition?.includesTitle === true || needsUnknownPodName
  return formatSymptomText(shouldBeGeneral ? symptom.meaning : title, assessment)
}

function buildCheck(assessment: CauseAssessment): CauseAnswer['check'] {
  const { checkCommand, outputIfConfirmed } = assessment.cause
  return {
    command: buildCommandForInstallation(checkCommand, assessment.commandContext).text,
    expected: outputIfConfirmed === undefined ? null : formatSymptomText(outputIfConfirmed, assessment),
  }
}

function listWarnings(assessment: CauseAssessment): readonly string[] {
  const { cause, failedNode, isReplicaDown, allowedSteps } = assessment
  const warnings: string[] = []
  if (cause.warningText !== undefined) warnings.push(formatSymptomText(cause.warningText, assessment))
  // After the failure of a node, we always warn. If only a pod is not ready, we warn if a step changes the
  // values.
  const wouldRestartReplicas = isReplicaDown && allowedSteps.steps.some((step) => step.editsValuesFile)
  if (failedNode !== null || wouldRestartReplicas) {
    warnings.push(
      t`Do not change other values while a member is missing: the change would restart the remaining ones.`,
    )
  }
  return warnings
}

function buildSteps(
  assessment: CauseAssessment,
  condition: AnswerCondition | null,
): readonly FormattedInstruction[] {
  const { failedNode, commandContext, allowedSteps, fileFacts } = assessment
  if (failedNode !== null) return [buildWhatIfStep(failedNode, commandContext.valuesFileNames)]
  // Without a condition for the whole answer, each step that assumes a virtual cluster must say so itself.
  const shouldPrefixSteps = assessment.isVirtualClusterAssumed && condition === null
  const steps = shouldPrefixSteps ? allowedSteps.steps.map(prefixIfOnlyForVcluster) : allowedSteps.steps
  return buildRepairInstructions(steps, commandContext).map((step) => ({
    ...step,
    text: adaptSettingPathsInText(step.text, fileFacts.findPathInFaultyComponent),
  }))
}

/** Matches a step that already says that it is only for a virtual cluster. */
const virtualClusterPrefixPattern = /[Ff]or a virtual cluster/

function prefixIfOnlyForVcluster(step: RepairStep): RepairStep {
  const needsPrefix = hasVclusterTerms(step.text) && !virtualClusterPrefixPattern.test(step.text)
  return needsPrefix ? { ...step, text: t`For a virtual cluster: ${translate(step.text)}` } : step
}

/**
 * Translates a text of the symptom tables, fills in the names, and adapts the settings in it to the faulty
 * component.
 */
function formatSymptomText(text: string, { commandContext, fileFacts }: CauseAssessment): string {
  const textWithNames = fillNamePlaceholders(translate(text), commandContext.names)
  return adaptSettingPathsInText(textWithNames, fileFacts.findPathInFaultyComponent)
}
