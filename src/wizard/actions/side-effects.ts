import {
  findClusterComponentsInView,
  readClusterDataVolumes,
  diffValues,
  getAtPath,
  isBackupJob,
  isSameJson,
  type Json,
  type JsonObject,
  setAtPath,
  isUneditedManifest,
  listHostManifestTexts,
  readBackupJobSettings,
  type Path,
  resolveDeploymentMode,
} from '../../core/index.ts'
import { formatChartChoice } from '../../core/chart/releases/resolve-version.ts'
import { t, translate } from '../../i18n/index.ts'
import { getReplicasPath } from '../form/pod-components.ts'
import type { FormState, QuestionEntry } from '../form/step.ts'
import { formatQuantityWithSpace } from '../form/format-values.ts'
import { setUps } from '../set-ups/index.ts'
import { withoutOwnedValues } from '../set-ups/items.ts'
import { describeBackingStore } from '../steps/backing-store/choice.ts'
import { isDataClaimSetting } from '../steps/backing-store/with-store.ts'
import { isDeadMemberProposal } from '../steps/high-availability/dead-member-proposal.ts'
import { deadMemberQuestionId } from '../steps/high-availability/dead-member-values.ts'
import { zoneSwitch } from '../steps/high-availability/zones.ts'
import { wizardStepOutlines } from '../steps/index.ts'
import { findFormLocations } from '../steps/field-index.ts'
import { differsFromStartingPoint } from '../steps/start/starting-point-diff.ts'
import { allPresets } from '../steps/start/presets.ts'
import { withComponentPrefix } from '../summary/settings.ts'
import { describeLoweredMemory, describeResizedMemory } from '../steps/high-availability/size-texts.ts'
import {
  isSizedSetting,
  listSizedSettings,
  readSize,
  smallestSize,
} from '../steps/high-availability/memory-sizes.ts'
import { sizeQuestion } from '../steps/high-availability/size-question.ts'
import { isDecided } from './decisions.ts'

// Writes the sentence that tells the user what else an answer has changed, such as "The control plane now has
// 3 replicas".

/** An answer that the user has given, with the states of the form around it. */
interface AnswerEvent {
  readonly questionId: string
  /** The wizard step on which the question is. */
  readonly stepId: string
  readonly stateBefore: FormState
  readonly stateAfter: FormState
  /**
   * The state now. The numbers in the sentence come from here, so that they stay correct if the user edits
   * them after the answer.
   */
  readonly currentState: FormState
}

const questionIds = {
  startingPoint: 'preset',
  distribution: 'distro',
  backingStore: 'store',
  toleratedFailures: 'failures',
}

const maxNamedFields = 3

/** The answers with which the questions of features say that the feature is off. */
const offAnswers: ReadonlySet<string> = new Set(['off', 'none', ''])

/** Describes in one sentence what else an answer has changed; empty if there is nothing to say. */
export function describeSideEffects(event: AnswerEvent): string {
  const clauses = [
    describeNewStartingPoint(event),
    describeNewVersion(event),
    describeNewBackingStore(event),
    ...describeReplicasAndVolumes(event),
    describeMemory(event),
    describeDisabledFeatures(event),
    describeReplacedBackupJob(event),
    describeOverwrittenFields(event),
  ]
  return joinClauses(clauses.filter((clause) => clause !== null))
}

function describeNewStartingPoint({ questionId, stateBefore, stateAfter }: AnswerEvent): string | null {
  const newId = stateAfter.config.start.presetId
  const hasChanged = newId !== stateBefore.config.start.presetId
  if (!hasChanged || questionId === questionIds.startingPoint) return null
  const startingPoint = allPresets.find(({ id }) => id === newId)
  return startingPoint ? t`the starting point is now “${translate(startingPoint.title)}”` : null
}

function describeNewVersion({
  questionId,
  stateBefore,
  stateAfter,
  currentState,
}: AnswerEvent): string | null {
  if (questionId !== questionIds.distribution) return null
  if (stateBefore.config.chart === stateAfter.config.chart) return null
  return t`the version is now vCluster ${formatChartChoice(currentState.config)}`
}

/** A new backing store is worth a mention, because it cannot be changed after installation. */
function describeNewBackingStore({
  questionId,
  stateBefore,
  stateAfter,
  currentState,
}: AnswerEvent): string | null {
  if (questionId !== questionIds.toleratedFailures) return null
  if (stateBefore.view.topology.store === stateAfter.view.topology.store) return null
  return t`the backing store is now “${describeBackingStore(currentState)}”`
}

/** Describes changed replicas and volumes, which cost money, in up to two clauses. */
function describeReplicasAndVolumes(event: AnswerEvent): readonly string[] {
  const { questionId, currentState } = event
  if (questionId !== questionIds.backingStore && questionId !== questionIds.toleratedFailures) return []

  const { controlPlaneReplicas: replicaCount, hasEtcdStatefulSet } = currentState.view.topology
  const replicasText = replicaCount === 1 ? t`1 replica` : t`${replicaCount} replicas`
  // The question about failures shows the replicas itself.
  const shouldMentionReplicas = questionId === questionIds.backingStore && hasChangedReplicas(event)
  const replicaClauses = shouldMentionReplicas ? [t`the control plane now has ${replicasText}`] : []
  if (!hasChangedVolumes(event)) return replicaClauses

  const volumesText = describeVolumes(currentState)
  if (volumesText === null) return [...replicaClauses, t`no volume is created any more`]
  if (hasEtcdStatefulSet) return [...replicaClauses, t`etcd now has ${volumesText}`]

  // The volumes belong to the control plane, so one clause covers both its replicas and its volumes.
  const controlPlaneClause = shouldMentionReplicas
    ? t`the control plane now has ${replicasText} and ${volumesText}`
    : t`the control plane now has ${volumesText}`
  return [controlPlaneClause]
}

function describeMemory({ questionId, stateBefore, stateAfter }: AnswerEvent): string | null {
  if (questionId === sizeQuestion.questionId) return describeLoweredMemory(stateBefore, stateAfter)
  const size = readSize(stateBefore)
  if (size === null) return null
  // The smallest size is also that of most starting points.
  const { config } = stateBefore
  const wasChosen =
    size > smallestSize ||
    listSizedSettings(stateBefore, size).some(
      ({ path }) => isDecided(config, path) || differsFromStartingPoint(config, path),
    )
  return wasChosen ? describeResizedMemory(stateBefore, stateAfter) : null
}

function hasChangedReplicas({ stateBefore, stateAfter }: AnswerEvent): boolean {
  return stateBefore.view.topology.controlPlaneReplicas !== stateAfter.view.topology.controlPlaneReplicas
}

/**
 * Checks whether the data volumes have changed in number or size, or moved between the control plane and
 * etcd.
 */
function hasChangedVolumes({ stateBefore, stateAfter }: AnswerEvent): boolean {
  const hasMoved =
    stateBefore.view.topology.hasEtcdStatefulSet !== stateAfter.view.topology.hasEtcdStatefulSet
  return hasMoved || describeVolumes(stateBefore) !== describeVolumes(stateAfter)
}

/** Returns a text such as "3 volumes of 10 Gi", or null if the chart creates no volume for the data. */
function describeVolumes({ config, view }: FormState): string | null {
  const components = findClusterComponentsInView(config.chart, view)
  const { location, count, size } = readClusterDataVolumes(components)
  if (location.kind !== 'claims') return null
  return count === 1
    ? t`a ${formatQuantityWithSpace(size)} volume`
    : t`${count} volumes of ${formatQuantityWithSpace(size)}`
}

/** Names the features that the answer has turned off, such as backups after a switch to embedded etcd. */
function describeDisabledFeatures({ questionId, stateBefore, stateAfter }: AnswerEvent): string | null {
  const titles: string[] = []
  for (const feature of listDependentFeatures()) {
    const wasOnlyProposed =
      feature.questionId === deadMemberQuestionId && isDeadMemberProposal(stateBefore.config)
    if (feature.questionId === questionId || wasOnlyProposed) continue
    const newAnswer = feature.read(stateAfter)
    // Null means that the values fit none of the question's answers.
    if (newAnswer === null) continue
    const wasTurnedOff = offAnswers.has(newAnswer) && newAnswer !== feature.read(stateBefore)
    if (wasTurnedOff) titles.push(`“${translate(feature.title)}”`)
  }
  return titles.length > 0 ? t`this answer turned off ${titles.join(', ')}` : null
}

/**
 * Lists the questions of the features that require something. Only those can be turned off by the answer to
 * another question.
 */
function listDependentFeatures(): readonly QuestionEntry[] {
  const features: QuestionEntry[] = [zoneSwitch]
  for (const { question, precondition } of setUps) {
    if (question && precondition) features.push(question)
  }
  return features
}

/** The job for a new store has the settings of the form, but not the user's other edits. */
function describeReplacedBackupJob({ stateBefore, stateAfter }: AnswerEvent): string | null {
  const oldValues = stateBefore.config.overrides
  const newJob = readBackupJobSettings(stateAfter.config.overrides)
  if (!newJob || newJob.store === readBackupJobSettings(oldValues)?.store) return null
  const wasUnedited = listHostManifestTexts(oldValues).filter(isBackupJob).every(isUneditedManifest)
  return wasUnedited ? null : t`your edited backup job was replaced`
}

/** Names the fields on other steps in which the answer has changed a value that the user had entered. */
function describeOverwrittenFields(event: AnswerEvent): string | null {
  const { questionId, stepId, stateBefore, stateAfter } = event
  const fieldNames = new Set<string>()
  const changes = diffValues(stateBefore.config.overrides, stateAfter.config.overrides)
  for (const { path, before: oldValue } of changes) {
    if (isCoveredByOtherClause(questionId, path)) continue
    if (isSizedSetting(path) && readSize(stateBefore) !== null) continue
    // A value that came from the starting point is not the user's own.
    const wasEnteredByUser = oldValue !== undefined && differsFromStartingPoint(stateBefore.config, path)
    const fieldName = wasEnteredByUser ? nameFieldOnOtherStep(path, stepId, stateAfter) : null
    if (fieldName !== null && !isUpdateOfSetUp(event, path, oldValue ?? null)) fieldNames.add(fieldName)
  }
  if (fieldNames.size === 0) return null
  // An earlier answer may have written the value, so the sentence does not call it the user's entry.
  const nameList = [...fieldNames].slice(0, maxNamedFields).join(', ')
  if (fieldNames.size > maxNamedFields) return t`this also changed ${nameList} and other settings`
  return t`this also changed ${nameList}`
}

/**
 * A set-up keeps its own values up to date, such as the egress rules that a store needs, and leaves those of
 * the user alone. So a change that it would make to the old value has overwritten no entry.
 */
function isUpdateOfSetUp({ stateBefore, stateAfter }: AnswerEvent, path: Path, oldValue: Json): boolean {
  const { config } = stateAfter
  const withOldValue = {
    ...stateAfter,
    config: { ...config, overrides: setAtPath(config.overrides, path, oldValue) },
  }
  const hasNewValue = (values: JsonObject | undefined): boolean =>
    values !== undefined && isSameJson(getAtPath(values, path), getAtPath(config.overrides, path))
  const { overrides: oldValues, cluster: oldCluster } = stateBefore.config
  return setUps.some(
    (setUp) =>
      hasNewValue(setUp.updateAfterChange?.(stateBefore, withOldValue)) ||
      hasNewValue(
        setUp.precondition?.(config, stateAfter.view) === null
          ? withoutOwnedValues(oldValues, setUp)
          : undefined,
      ) ||
      hasNewValue(setUp.adaptToPlatform?.(oldValues, oldCluster.platform, config.cluster.platform)),
  )
}

/** Checks whether `describeReplicasAndVolumes` already accounts for a changed setting. */
function isCoveredByOtherClause(questionId: string, path: Path): boolean {
  // A setting of the data volume is not lost: it moves with the data between the control plane and etcd.
  if (isDataClaimSetting(path)) return true
  const isReplicaCount = path.join('.') === getReplicasPath('controlPlane')
  return isReplicaCount && questionId === questionIds.backingStore
}

/**
 * Returns the quoted title of a setting's field, followed by the title of its step in parentheses. Returns
 * null unless the setting is edited only by fields, and only on steps other than `ownStepId`. A field that
 * has gone with its component gets no name either.
 */
function nameFieldOnOtherStep(path: Path, ownStepId: string, { config, view }: FormState): string | null {
  const locations = findFormLocations(path)
  for (const { stepId, entry } of locations) {
    // An entry with a `path` is a field; the others are questions.
    const isField = entry && 'path' in entry
    if (!isField || stepId === ownStepId) return null
  }
  const [firstLocation] = locations
  if (!firstLocation?.entry) return null
  const fieldTitle = withComponentPrefix(translate(firstLocation.entry.title), path)
  const step = wizardStepOutlines.find(({ id }) => id === firstLocation.stepId)
  const isStepGone = step?.needsHostCluster === true && resolveDeploymentMode(config) !== null
  if (isStepGone || firstLocation.conditions.some((isShown) => isShown?.(config, view) === false)) return null
  return `“${fieldTitle}” (${translate(step?.title ?? '')})`
}

/**
 * Joins clauses such as "etcd now has 3 volumes of 10 Gi" to one sentence. The name etcd stays in lower case.
 */
function joinClauses(clauses: readonly string[]): string {
  const lastClause = clauses.at(-1)
  if (lastClause === undefined) return ''
  const text = clauses.length === 1 ? lastClause : t`${clauses.slice(0, -1).join(', ')}, and ${lastClause}`
  const sentence = text.startsWith('etcd') ? text : text.charAt(0).toUpperCase() + text.slice(1)
  return `${sentence}.`
}
