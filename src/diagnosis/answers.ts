import { t, translate } from '../i18n/index.ts'
import type { Change } from '../core/text/shell/changes.ts'
import type { Cause, RepairStep } from './symptoms/symptom.ts'
import { getAtPath, splitDottedPath } from '../core/text/values/tree.ts'
import type { ProblemInvestigation } from './case.ts'
import { isAboutVcluster, assumesVcluster } from './vcluster-assumptions.ts'
import { meetsSettingConditions } from './causes/conditions.ts'
import { adaptCommand, classifyCommandTemplate, type CommandContext } from './command-context.ts'
import { findDockerClusterName } from './evidence/deployment-mode.ts'
import type { LikelyCause } from './causes/likely-causes.ts'
import { type FileFacts, adaptConditionsToObject } from './causes/refute.ts'
import {
  type PlaceholderValues,
  fillNamePlaceholders,
  fillPlaceholdersInPattern,
  resolvePlaceholderValues,
} from './command-placeholders.ts'
import { type FailedNode, findFailedNode, isMemberMissing, buildWhatIfStep } from './node-failure.ts'
import { listAnswerNotes } from './notes.ts'
import { buildSettingAtFault, type SettingAtFault } from './setting.ts'
import { isOutputOfVirtualCluster, type DiagnosedCluster } from './target-cluster.ts'
import { buildRepairSteps, type PrintedRepairStep } from './steps.ts'
import { isEarlierStage } from './symptoms/stages.ts'
import { keepIfValidWord } from './command-words.ts'
import {
  adaptSettingPathsInText,
  preferControlPlaneSettings,
  isInDisabledSection,
  mentionsInapplicableSetting,
} from './adapt-setting.ts'

// Turns a cause from the symptom tables into the answer that the user sees: it fills in the names from the
// pasted text, finds the setting behind the fault, and withholds commands that change something unless the
// cause is proven.
//
// The "subject" is the object that the error is about, and the `target` is its virtual cluster. A cause's
// `when` and `supportingValues` are conditions on the values, and its `proof` is a pattern for the text.
// Symptoms before the stage `consequence` can be the root cause.

/** A possible cause, with everything that is needed to confirm and repair it. */
export interface CauseAnswer {
  /** Unique and stable: `statefulset-immutable/0`. */
  readonly id: string
  readonly title: string
  /** Evidence besides the message confirms this cause. Otherwise, it is only probable. */
  readonly isShown: boolean
  /**
   * The cause assumes a virtual cluster or one of its settings, although nothing in the text belongs to one.
   */
  readonly isAssumed: boolean
  /**
   * Set if the answer applies only to an object of a virtual cluster, and nothing in the text proves that it
   * is one.
   */
  readonly condition: AnswerCondition | null
  readonly setting: SettingAtFault | null
  /**
   * The rule whose finding has a fix for the values. Null while a member is missing, because a fix would
   * restart the others.
   */
  readonly rule: string | null
  /** A command that only reads, and what it shows if this is the cause. */
  readonly check: { readonly command: string; readonly expected: string | null }
  /** Warnings about actions that would lose data or access. */
  readonly never: readonly string[]
  readonly steps: readonly PrintedRepairStep[]
  /** Further remarks, such as why the steps end early. */
  readonly notes: readonly string[]
  /**
   * The failed node of a highly available cluster. The steps then lead to the failure simulation,
   * `vcluster-wizard whatif`.
   */
  readonly failedNode: FailedNode | null
}

/** A sentence that limits an answer: "Only if this belongs to a virtual cluster: …". */
export interface AnswerCondition {
  readonly text: string
  /** The title of the cause is part of this text, so the answer has a more general title. */
  readonly includesTitle: boolean
  /** The condition applies to the check as well, not only to the setting and the steps. */
  readonly includesCheck: boolean
}

function isProvenByValues({ requiredValues = [], supportingValues = [] }: Cause, facts: FileFacts): boolean {
  const conditions = adaptConditionsToObject([...requiredValues, ...supportingValues], facts)
  return conditions.length > 0 && facts.values !== null && meetsSettingConditions(conditions, facts.values)
}

/**
 * Checks whether any Kubernetes cluster could have written the message, and nothing in the text or the values
 * ties it to a virtual one.
 */
function couldBeAnyCluster(
  cause: Cause,
  { problemDetails, diagnosedCluster }: ProblemInvestigation,
  facts: FileFacts,
): boolean {
  const { problem, involvesVirtualCluster } = problemDetails
  const hasNoOwner = problem.subject.role === 'unknown' || problem.subject.role === 'coredns'
  const isGeneral =
    problem.symptom.occursInAnyCluster === true &&
    hasNoOwner &&
    !involvesVirtualCluster &&
    diagnosedCluster.cluster === null
  return isGeneral && !isProvenByValues(cause, facts)
}

/** Builds the answer for one possible cause of a problem. */
export function buildCauseAnswer(
  { cause, index, isShown }: LikelyCause,
  diagnosisCase: ProblemInvestigation,
  facts: FileFacts,
): CauseAnswer {
  const { input, parsedOutput, problemDetails, diagnosedCluster } = diagnosisCase
  const { values } = input
  const { problem } = problemDetails
  const { symptom, subject } = problem
  const { cluster } = diagnosedCluster

  // 1. Decide how much the text proves, and so whether commands may change something.
  const isAnyCluster = couldBeAnyCluster(cause, diagnosisCase, facts)
  const isAssumed = isAnyCluster && isAboutVcluster(cause)
  const setting = findCauseSetting(cause, diagnosisCase, facts)
  const names = collectCommandNames(setting, isAnyCluster, diagnosisCase)
  const mayChange = !isAnyCluster && isCauseProven(cause, names, diagnosisCase, facts)

  // 2. While a member of a highly available cluster is down, a change of the values would restart the others.
  const lacksMember = cluster !== null && isMemberMissing(parsedOutput.evidence, cluster, values)
  const isNodeFault =
    symptom.id === 'node-not-ready' &&
    cluster !== null &&
    !diagnosedCluster.isConflict &&
    !parsedOutput.deploymentMode
  const failedNode = isNodeFault ? findFailedNode(parsedOutput.evidence, cluster, values) : null

  // 3. Adapt the texts and steps of the cause to this cluster.
  const localise = (text: string): string =>
    adaptSettingPathsInText(fillNamePlaceholders(translate(text), names), facts.adaptPath)
  const condition = isAssumed ? buildCondition(cause, localise) : null
  const commandContext = buildCommandContext(names, mayChange, diagnosisCase)
  const applicableSteps = (cause.steps ?? []).filter(
    ({ text }) => subject.role !== 'workload' || !mentionsInapplicableSetting(text, facts.adaptPath),
  )
  const { steps, isWithheld } = selectAllowedSteps(applicableSteps, mayChange, diagnosedCluster)
  const titleLacksName = subject.name === undefined && /\$(?:POD|MEMBER)\b/.test(cause.title)
  const editsWhileMemberMissing = lacksMember && steps.some(({ changesValues = false }) => changesValues)
  function buildSteps(): readonly PrintedRepairStep[] {
    if (failedNode !== null) return [buildWhatIfStep(failedNode, commandContext.files)]
    const qualifiedSteps = isAssumed && !condition ? steps.map(prefixWithVclusterCondition) : steps
    return buildRepairSteps(qualifiedSteps, commandContext).map((step) => ({
      ...step,
      text: adaptSettingPathsInText(step.text, facts.adaptPath),
    }))
  }

  return {
    id: `${symptom.id}/${index}`,
    title: condition?.includesTitle || titleLacksName ? localise(symptom.meaning) : localise(cause.title),
    isShown,
    isAssumed,
    condition,
    setting,
    rule: failedNode !== null || lacksMember ? null : (cause.lintRuleId ?? null),
    check: {
      command: adaptCommand(cause.checkCommand, commandContext).text,
      expected: cause.outputIfConfirmed === undefined ? null : localise(cause.outputIfConfirmed),
    },
    never: [
      ...(cause.warningText === undefined ? [] : [localise(cause.warningText)]),
      ...(failedNode !== null || editsWhileMemberMissing
        ? [
            t`Do not change other values while a member is missing: the change would restart the remaining ones.`,
          ]
        : []),
    ],
    steps: buildSteps(),
    notes: listAnswerNotes(
      cause,
      { isVirtualClusterAssumed: isAssumed, hasWithheldRepairSteps: isWithheld },
      names,
      diagnosisCase,
    ),
    failedNode,
  }
}

/**
 * Finds the setting behind a cause. It prefers one of the cause's settings that the user's file contains,
 * then the setting that the message names.
 */
function findCauseSetting(
  cause: Cause,
  diagnosisCase: ProblemInvestigation,
  { values, effective, adaptPath }: FileFacts,
): SettingAtFault | null {
  const { relatedSettings = [], requiredValues = [], supportingValues = [] } = cause
  const { problemDetails, diagnosedCluster, referenceData } = diagnosisCase
  if (diagnosedCluster.isOther) return null
  const candidatePaths = [
    ...relatedSettings,
    ...[...requiredValues, ...supportingValues].map(([path]) => path),
  ]
  const paths = preferControlPlaneSettings(candidatePaths, problemDetails.problem.subject.role)
    .flatMap((path) => adaptPath(path) ?? [])
    .filter((path) => !isInDisabledSection(path, effective))
    .map((path) => splitDottedPath(path))
  const path =
    paths.find((candidate) => values && getAtPath(values, candidate) !== undefined) ??
    problemDetails.settingPath ??
    (relatedSettings.length > 0 ? paths[0] : undefined)
  return path ? buildSettingAtFault(path, values, referenceData.findSettingVersions) : null
}

function collectCommandNames(
  setting: SettingAtFault | null,
  isAnyCluster: boolean,
  diagnosisCase: ProblemInvestigation,
): PlaceholderValues {
  const { input, parsedOutput, problemDetails, diagnosedCluster } = diagnosisCase
  const { problem, failedDnsLookup } = problemDetails
  const { subject, symptom } = problem
  const isSeenInside =
    isOutputOfVirtualCluster(diagnosedCluster) && !isEarlierStage(symptom.precedenceGroup, 'consequence')
  const dockerName =
    parsedOutput.deploymentMode === 'docker' ? findDockerClusterName(parsedOutput.evidence) : null
  return resolvePlaceholderValues({
    subject,
    cluster:
      diagnosedCluster.cluster ?? (dockerName === null ? null : { name: dockerName, namespace: undefined }),
    namespace: (isSeenInside ? subject.virtualNamespace : undefined) ?? diagnosedCluster.namespace,
    errorLine: parsedOutput.evidence.faultCandidateLines[problem.lineIndex] ?? '',
    // The version of another cluster would be wrong.
    evidence: parsedOutput.knownClusters.size > 1 ? undefined : parsedOutput.evidence,
    values: input.values,
    chartVersion: input.chartVersion,
    setting: problemDetails.settingPath?.join('.'),
    settingValue: setting?.value ?? null,
    unresolvedHostname: failedDnsLookup?.hostname,
    isUnrelatedToVcluster: isAnyCluster,
    hasEmbeddedEtcd: diagnosedCluster.isEmbedded,
  })
}

/**
 * Checks whether commands may change something: the cluster must be known, and the text or the values must
 * prove the cause.
 */
function isCauseProven(
  cause: Cause,
  names: PlaceholderValues,
  { problemDetails, diagnosedCluster }: ProblemInvestigation,
  facts: FileFacts,
): boolean {
  const { isNamed, isConflict, isOther } = diagnosedCluster
  const { problem, nearbyText } = problemDetails
  if (!isNamed || isConflict || isOther || !isEarlierStage(problem.symptom.precedenceGroup, 'consequence'))
    return false
  return (
    cause.patternRequiredForChanges === undefined ||
    fillPlaceholdersInPattern(cause.patternRequiredForChanges, names).test(nearbyText) ||
    isProvenByValues(cause, facts)
  )
}

function buildCommandContext(
  names: PlaceholderValues,
  mayChange: boolean,
  diagnosisCase: ProblemInvestigation,
): CommandContext {
  const { input, problemDetails, diagnosedCluster, parsedOutput } = diagnosisCase
  const { installer, isEmbedded, context: kubeContext, cluster, namespace } = diagnosedCluster
  const [file = 'vcluster.yaml', ...laterFiles] = input.files ?? []
  const isForHost =
    isOutputOfVirtualCluster(diagnosedCluster) &&
    isEarlierStage(problemDetails.problem.symptom.precedenceGroup, 'consequence')
  const hostContext = isForHost ? undefined : kubeContext
  return {
    installer,
    isInstallerKnown: Boolean(input.installer),
    deploymentMode: parsedOutput.deploymentMode,
    files: [file, ...laterFiles],
    names,
    isEmbedded,
    context: hostContext,
    mayChange,
    sectionOf: (id) => {
      if (!cluster || namespace === undefined || parsedOutput.deploymentMode) return []
      const runbook = input.runbookFor?.(
        { name: cluster.name, namespace },
        installer,
        keepIfValidWord('context', hostContext),
      )
      return runbook?.sections.find((section) => section.id === id)?.blocks ?? []
    },
  }
}

/**
 * Without proof, cuts off the steps before the first one that changes something. Later steps go too, because
 * they depend on it.
 */
function selectAllowedSteps(
  steps: readonly RepairStep[],
  mayChange: boolean,
  { isNamed, isConflict, isOther }: DiagnosedCluster,
): { readonly steps: readonly RepairStep[]; readonly isWithheld: boolean } {
  const mayConnect = isNamed && !isConflict && !isOther
  const allowedChanges: readonly Change[] = mayConnect ? ['nothing', 'machine'] : ['nothing']
  const isHarmless = ({ commands = [], etcdMemberProcedure }: RepairStep): boolean =>
    etcdMemberProcedure === undefined &&
    commands.every((command) => allowedChanges.includes(classifyCommandTemplate(command)))
  const firstUnsafeIndex = mayChange ? -1 : steps.findIndex((step) => !isHarmless(step))
  return firstUnsafeIndex < 0
    ? { steps, isWithheld: false }
    : { steps: steps.slice(0, firstUnsafeIndex), isWithheld: true }
}

const prefixWithVclusterCondition = (step: RepairStep): RepairStep =>
  assumesVcluster(step.text) && !/[Ff]or a virtual cluster/.test(step.text)
    ? { ...step, text: t`For a virtual cluster: ${translate(step.text)}` }
    : step

/**
 * Returns the sentence to put before a cause that applies only to a virtual cluster; null if it is enough to
 * prefix its steps.
 */
function buildCondition(
  { title, appliesToRoles: ownerRoles, checkCommand, outputIfConfirmed = '' }: Cause,
  localise: (text: string) => string,
): AnswerCondition | null {
  const includesTitle = assumesVcluster(title) || (ownerRoles !== undefined && !ownerRoles.includes('other'))
  const includesCheck = /\$VC\b/.test(checkCommand) || assumesVcluster(`${checkCommand} ${outputIfConfirmed}`)
  const lead = t`Only if this belongs to a virtual cluster:`
  return includesTitle || includesCheck
    ? { text: includesTitle ? `${lead} ${localise(title)}` : lead, includesTitle, includesCheck }
    : null
}
