import {
  applyPatch,
  type JsonObject,
  deriveTopology,
  type DerivedView,
  type Config,
} from '../../../core/index.ts'
import {
  buildInstallationModel,
  judgeWorstCaseSurvival,
  type InstallationModel,
} from '../../../core/cluster/failures/index.ts'
import { t } from '../../../i18n/index.ts'
import type { ConfigWithView } from '../../form/step.ts'
import { listSavedAnswers } from '../../actions/saved-answers.ts'
import {
  type ActionEnvironment,
  type Question,
  buildFormState,
  applyEditsToConfig,
} from '../../actions/question-input.ts'
import { changeAnswer } from '../../actions/change-answer.ts'
import { podComponentPaths, countComponentReplicas } from '../../form/pod-components.ts'
import { withDottedValue } from '../../form/conditions.ts'
import { backingStoreQuestion } from '../backing-store/choice.ts'
import { readStoreId } from '../backing-store/stores.ts'
import { withDataClaimAllowed } from '../backing-store/with-store.ts'
import { disruptionBudgetsSwitch, withoutDisruptionBudgets } from './budgets.ts'
import {
  describeMissedFailureTolerance,
  readIntendedToleranceAnswer,
  toleratedFailuresAnswers,
  findMissedFailureTolerance,
  isFailureToleranceMissed,
} from './failures.ts'
import { scaleToSurviveFailures } from './scale-replicas.ts'

// The question "How many nodes may fail?", and the texts that describe its current state. An answer sets the
// backing store, the replicas, their anti-affinity and the disruption budgets.

/**
 * There are four answers: `sqlite`, `none`, `one` and `two`. With `sqlite` and `none`, no node may fail, and
 * the form shows the same card for both. They are separate answers so that a user who goes from SQLite to
 * `one` and back gets SQLite again.
 */
const noneWithSqliteAnswer = 'sqlite'

export const nodeFailuresQuestion: Question = {
  id: 'failures',
  read: (state) => {
    const answer = readIntendedToleranceAnswer(state)
    const isNoneWithSqlite = answer === 'none' && readStoreId(state.view.effectiveValues) === 'sqlite'
    return isNoneWithSqlite ? noneWithSqliteAnswer : answer
  },
  isAnswerOutdated: isFailureToleranceMissed,
  applyAnswer: ({ config, view }, answer, environment) => {
    const currentStore = deriveTopology(view.effectiveValues, config.chart).declaredStore
    const configWithStore = changeAnswer(
      config,
      backingStoreQuestion,
      chooseStore(currentStore, answer),
      environment,
    )
    const toleratedFailures = toFailureCount(answer)
    const scaledConfig = scaleToSurviveFailures(configWithStore, toleratedFailures, environment)
    if (toleratedFailures === 0)
      return applyPatch(scaledConfig, { overrides: withoutDisruptionBudgets(scaledConfig.overrides) })

    const configWithClaims = applyPatch(scaledConfig, { overrides: withClaimPerPod(scaledConfig.overrides) })
    return turnOnBudgets(configWithClaims, environment)
  },
}

/**
 * Converts the clicked card to an answer. The card `none` means SQLite if that is in use, or if this question
 * has replaced SQLite with deployed etcd.
 */
export function convertCardToFailuresAnswer(config: Config, card: string): string {
  if (card !== 'none') return card
  const store = readStoreId(config.overrides)
  if (store === 'sqlite') return noneWithSqliteAnswer
  // The config remembers earlier answers. They tell which store was in use when no node was allowed to fail.
  const answersNewestFirst = listSavedAnswers(config, nodeFailuresQuestion.id).map(({ answer }) => answer)
  const lastNoneAnswer = answersNewestFirst.find(
    (answer) => answer === 'none' || answer === noneWithSqliteAnswer,
  )
  const wasSqliteReplaced = store === 'deployed-etcd' && lastNoneAnswer === noneWithSqliteAnswer
  return wasSqliteReplaced ? noneWithSqliteAnswer : 'none'
}

/** Returns a text such as `3 replicas, etcd × 3`. */
export function describeReplicas({ effectiveValues }: DerivedView, { chart }: Config): string {
  const replicaCount = countComponentReplicas(effectiveValues, 'controlPlane')
  const replicasText = replicaCount === 1 ? t`One replica` : t`${replicaCount} replicas`
  if (!deriveTopology(effectiveValues, chart).hasEtcdStatefulSet) return replicasText
  return `${replicasText}, etcd × ${countComponentReplicas(effectiveValues, 'etcd')}`
}

/** Describes how many nodes may fail if the pods are placed in the worst way. */
export function describeAvailability({ config, view }: ConfigWithView): string {
  const { nodeShortage } = view
  // If more nodes alone would not help, `neededNodeCount` is null.
  const needsMoreNodes = nodeShortage && nodeShortage.neededNodeCount !== null
  if (needsMoreNodes) return t`${nodeShortage.existingNodeCount} of ${nodeShortage.neededNodeCount} nodes`
  const installation = buildInstallationModel(config, view)
  // The pods cannot be modelled while the chart is not rendered.
  if (!installation) return describeReplicas(view, config)
  const { tone, toleratedNodeFailures } = judgeWorstCaseSurvival(installation)
  const isDownWithoutAnyFailure = tone === 'error'
  if (isDownWithoutAnyFailure) return describeOutage(installation)
  const missedTolerance = findMissedFailureTolerance(installation)
  if (missedTolerance !== null) return describeMissedFailureTolerance(missedTolerance)
  const titlesByFailureCount = [t`Stops if a node fails`, t`One node may fail`, t`Two nodes may fail`]
  return titlesByFailureCount[toleratedNodeFailures] ?? t`${toleratedNodeFailures} nodes may fail`
}

/** Says whether the API or only DNS is down. If the installation works without CoreDNS, it is only DNS. */
function describeOutage(installation: InstallationModel): string {
  const workloads = installation.workloads.filter(({ component }) => component !== 'coredns')
  const isApiDown = judgeWorstCaseSurvival({ ...installation, workloads }).tone === 'error'
  return isApiDown ? t`The API is down` : t`DNS is down`
}

/** Returns 1 for `one`, 2 for `two`, and 0 for `none` and `sqlite`. */
function toFailureCount(answer: string): number {
  // The answers are ordered so that the index of each is its number of failures.
  const answerIndex = toleratedFailuresAnswers.findIndex((candidate) => candidate === answer)
  return answerIndex === -1 ? 0 : answerIndex
}

/** The answers `none`, `one` and `two` replace SQLite with deployed etcd, and keep any other store. */
function chooseStore(currentStore: string, answer: string): string {
  if (answer === noneWithSqliteAnswer) return 'sqlite'
  if (currentStore !== 'sqlite') return currentStore
  const isKnownAnswer = toleratedFailuresAnswers.some((candidate) => candidate === answer)
  return isKnownAnswer ? 'deployed-etcd' : currentStore
}

/**
 * Gives each pod its own volume claim. Several replicas cannot share one existing volume, and members of
 * embedded etcd need a volume.
 */
function withClaimPerPod(values: JsonObject): JsonObject {
  const existingVolumePath = `${podComponentPaths.controlPlane}.persistence.dataVolume`
  const valuesWithoutExistingVolume = withDottedValue(values, existingVolumePath, undefined)
  return withDataClaimAllowed(valuesWithoutExistingVolume)
}

function turnOnBudgets(config: Config, environment: ActionEnvironment): Config {
  const state = buildFormState(config, environment)
  const budgetEdits = disruptionBudgetsSwitch.applyAnswer(state, 'on')
  return applyEditsToConfig(state, budgetEdits)
}
