import { t, translate } from '../i18n/index.ts'
import type { Change } from '../core/text/shell/changes.ts'
import type { Cause, RepairStep } from './symptoms/symptom.ts'
import { get, splitDottedPath } from '../core/text/values/tree.ts'
import type { DiagnosisCase } from './case.ts'
import { isAboutVcluster, assumesVcluster } from './vcluster-assumptions.ts'
import { meetsSettingConditions } from './causes/conditions.ts'
import { adaptCommand, classifyCommandTemplate, type CommandContext } from './command-context.ts'
import { findDockerClusterName } from './evidence/deployment-mode.ts'
import type { LikelyCause } from './causes/likely-causes.ts'
import { type FileFacts, adaptConditionsToObject } from './causes/refute.ts'
import { type CommandNames, fillNamePlaceholders, fillNamesInPattern, resolveCommandNames } from './names.ts'
import { type FailedNode, findFailedNode, isMemberMissing, buildWhatIfStep } from './node-failure.ts'
import { listAnswerNotes } from './notes.ts'
import { describeSetting, type Setting } from './setting.ts'
import { isOutputOfVirtualCluster, type DiagnosedCluster } from './target-cluster.ts'
import { buildRepairSteps, type PrintedRepairStep } from './steps.ts'
import { isEarlierStage } from './symptoms/stages.ts'
import { validateCommandWord } from './command-words.ts'
import {
  adaptSettingPathsInText,
  preferControlPlane,
  isSwitchedOff,
  hasForeignPath,
} from './adapt-setting.ts'

// Turns a cause from the symptom tables into the answer that the user sees: it fills in the names from the
// pasted text, finds the setting behind the fault, and withholds commands that change something unless the
// cause is proven.
//
// The "subject" is the object that the error is about, and the `target` is its virtual cluster. A cause's
// `when` and `likelyIf` are conditions on the values, and its `proof` is a pattern for the text. Symptoms
// before the stage `consequence` can be the root cause.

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
  readonly setting: Setting | null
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

function isProvenByValues({ when = [], likelyIf = [] }: Cause, facts: FileFacts): boolean {
  const conditions = adaptConditionsToObject([...when, ...likelyIf], facts)
  return conditions.length > 0 && facts.values !== null && meetsSettingConditions(conditions, facts.values)
}

/**
 * Checks whether any Kubernetes cluster could have written the message, and nothing in the text or the values
 * ties it to a virtual one.
 */
function couldBeAnyCluster(cause: Cause, { details, target }: DiagnosisCase, facts: FileFacts): boolean {
  const { problem, isOurs } = details
  const hasNoOwner = problem.subject.role === 'unknown' || problem.subject.role === 'coredns'
  const isGeneral = problem.symptom.isGeneral === true && hasNoOwner && !isOurs && target.cluster === null
  return isGeneral && !isProvenByValues(cause, facts)
}

/** Builds the answer for one possible cause of a problem. */
export function buildCauseAnswer(
  { cause, index, isShown }: LikelyCause,
  diagnosisCase: DiagnosisCase,
  facts: FileFacts,
): CauseAnswer {
  const { question, context, details, target } = diagnosisCase
  const { values } = question
  const { problem } = details
  const { symptom, subject } = problem
  const { cluster } = target

  // 1. Decide how much the text proves, and so whether commands may change something.
  const isAnyCluster = couldBeAnyCluster(cause, diagnosisCase, facts)
  const isAssumed = isAnyCluster && isAboutVcluster(cause)
  const setting = findCauseSetting(cause, diagnosisCase, facts)
  const names = collectCommandNames(setting, isAnyCluster, diagnosisCase)
  const mayChange = !isAnyCluster && isCauseProven(cause, names, diagnosisCase, facts)

  // 2. While a member of a highly available cluster is down, a change of the values would restart the others.
  const lacksMember = cluster !== null && isMemberMissing(context.evidence, cluster, values)
  const isNodeFault =
    symptom.id === 'node-not-ready' && cluster !== null && !target.isConflict && !context.deploymentMode
  const failedNode = isNodeFault ? findFailedNode(context.evidence, cluster, values) : null

  // 3. Adapt the texts and steps of the cause to this cluster.
  const localise = (text: string): string =>
    adaptSettingPathsInText(fillNamePlaceholders(translate(text), names), facts.adaptPath)
  const condition = isAssumed ? buildCondition(cause, localise) : null
  const commandContext = buildCommandContext(names, mayChange, diagnosisCase)
  const applicableSteps = (cause.steps ?? []).filter(
    ({ text }) => subject.role !== 'workload' || !hasForeignPath(text, facts.adaptPath),
  )
  const { steps, isWithheld } = selectAllowedSteps(applicableSteps, mayChange, target)
  const titleLacksName = subject.name === undefined && /\$(?:POD|MEMBER)\b/.test(cause.title)
  const editsWhileMemberMissing = lacksMember && steps.some(({ edits = false }) => edits)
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
    title: condition?.includesTitle || titleLacksName ? localise(symptom.means) : localise(cause.title),
    isShown,
    isAssumed,
    condition,
    setting,
    rule: failedNode !== null || lacksMember ? null : (cause.rule ?? null),
    check: {
      command: adaptCommand(cause.check, commandContext).text,
      expected: cause.expected === undefined ? null : localise(cause.expected),
    },
    never: [
      ...(cause.never === undefined ? [] : [localise(cause.never)]),
      ...(failedNode !== null || editsWhileMemberMissing
        ? [
            t`Do not change other values while a member is missing: the change would restart the remaining ones.`,
          ]
        : []),
    ],
    steps: buildSteps(),
    notes: listAnswerNotes(cause, { isAssumed, isWithheld }, names, diagnosisCase),
    failedNode,
  }
}

/**
 * Finds the setting behind a cause. It prefers one of the cause's settings that the user's file contains,
 * then the setting that the message names.
 */
function findCauseSetting(
  cause: Cause,
  diagnosisCase: DiagnosisCase,
  { values, effective, adaptPath }: FileFacts,
): Setting | null {
  const { settings = [], when = [], likelyIf = [] } = cause
  const { details, target, facts } = diagnosisCase
  if (target.isOther) return null
  const candidatePaths = [...settings, ...[...when, ...likelyIf].map(([path]) => path)]
  const paths = preferControlPlane(candidatePaths, details.problem.subject.role)
    .flatMap((path) => adaptPath(path) ?? [])
    .filter((path) => !isSwitchedOff(path, effective))
    .map((path) => splitDottedPath(path))
  const path =
    paths.find((candidate) => values && get(values, candidate) !== undefined) ??
    details.setting ??
    (settings.length > 0 ? paths[0] : undefined)
  return path ? describeSetting(path, values, facts.lifetimeOf) : null
}

function collectCommandNames(
  setting: Setting | null,
  isAnyCluster: boolean,
  diagnosisCase: DiagnosisCase,
): CommandNames {
  const { question, context, details, target } = diagnosisCase
  const { problem, lookup } = details
  const { subject, symptom } = problem
  const isSeenInside = isOutputOfVirtualCluster(target) && !isEarlierStage(symptom.stage, 'consequence')
  const dockerName = context.deploymentMode === 'docker' ? findDockerClusterName(context.evidence) : null
  return resolveCommandNames({
    subject,
    cluster: target.cluster ?? (dockerName === null ? null : { name: dockerName, namespace: undefined }),
    namespace: (isSeenInside ? subject.inside : undefined) ?? target.namespace,
    line: context.evidence.lines[problem.line] ?? '',
    // The version of another cluster would be wrong.
    evidence: context.clusters.size > 1 ? undefined : context.evidence,
    values: question.values,
    chartVersion: question.chartVersion,
    setting: details.setting?.join('.'),
    value: setting?.value ?? null,
    host: lookup?.host,
    isUnproven: isAnyCluster,
    isEmbedded: target.isEmbedded,
  })
}

/**
 * Checks whether commands may change something: the cluster must be known, and the text or the values must
 * prove the cause.
 */
function isCauseProven(
  cause: Cause,
  names: CommandNames,
  { details, target }: DiagnosisCase,
  facts: FileFacts,
): boolean {
  const { isNamed, isConflict, isOther } = target
  const { problem, text } = details
  if (!isNamed || isConflict || isOther || !isEarlierStage(problem.symptom.stage, 'consequence')) return false
  return (
    cause.proof === undefined ||
    fillNamesInPattern(cause.proof, names).test(text) ||
    isProvenByValues(cause, facts)
  )
}

function buildCommandContext(
  names: CommandNames,
  mayChange: boolean,
  diagnosisCase: DiagnosisCase,
): CommandContext {
  const { question, details, target, context } = diagnosisCase
  const { installer, isEmbedded, context: kubeContext, cluster, namespace } = target
  const [file = 'vcluster.yaml', ...laterFiles] = question.files ?? []
  const isForHost =
    isOutputOfVirtualCluster(target) && isEarlierStage(details.problem.symptom.stage, 'consequence')
  const hostContext = isForHost ? undefined : kubeContext
  return {
    installer,
    isInstallerKnown: Boolean(question.installer),
    deploymentMode: context.deploymentMode,
    files: [file, ...laterFiles],
    names,
    isEmbedded,
    context: hostContext,
    mayChange,
    sectionOf: (id) => {
      if (!cluster || namespace === undefined || context.deploymentMode) return []
      const runbook = question.runbookFor?.(
        { name: cluster.name, namespace },
        installer,
        validateCommandWord('context', hostContext),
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
  const isHarmless = ({ commands = [], members }: RepairStep): boolean =>
    members === undefined &&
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
  { title, of: ownerRoles, check, expected = '' }: Cause,
  localise: (text: string) => string,
): AnswerCondition | null {
  const includesTitle = assumesVcluster(title) || (ownerRoles !== undefined && !ownerRoles.includes('other'))
  const includesCheck = /\$VC\b/.test(check) || assumesVcluster(`${check} ${expected}`)
  const lead = t`Only if this belongs to a virtual cluster:`
  return includesTitle || includesCheck
    ? { text: includesTitle ? `${lead} ${localise(title)}` : lead, includesTitle, includesCheck }
    : null
}
