import { applyPatch, type JsonObject, type FormView, type Config } from '../../../core/index.ts'
import { judgeWorstCaseSurvival, type InstallationModel } from '../../../core/cluster/failures/index.ts'
import { t } from '../../../i18n/index.ts'
import type { DescribedState } from '../../form/step.ts'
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
  readCurrentFailuresAnswer,
  toleratedFailuresAnswers,
  findMissedFailureTolerance,
  isFailureToleranceMissed,
} from './failures.ts'
import { scaleToSurviveFailures } from './scale-replicas.ts'
import { setZoneRulesAside } from './zone-rules.ts'

// The question "How many nodes may fail?", and the texts that describe its current state. An answer sets the
// backing store, the replicas, their anti-affinity and the disruption budgets.
//
// There are four answers:
// - `sqlite`: no node may fail, and the store is SQLite.
// - `none`: no node may fail, and the store is not SQLite.
// - `one` and `two`: that many nodes may fail. This is impossible with SQLite.
//
// `sqlite` is an answer of its own so that a user who goes from SQLite to `one` and back gets SQLite again.

const noneWithSqliteAnswer = 'sqlite'

export const nodeFailuresQuestion: Question = {
  id: 'failures',
  read: (state) => {
    const answer = readCurrentFailuresAnswer(state)
    const isNoneWithSqlite = answer === 'none' && readStoreId(state.view.effectiveValues) === 'sqlite'
    return isNoneWithSqlite ? noneWithSqliteAnswer : answer
  },
  areAnswerSettingsEdited: isFailureToleranceMissed,
  applyAnswer: (state, answer, environment) => {
    const { config, view } = state
    const currentStore = view.topology.declaredStore
    const configWithStore = changeAnswer(
      config,
      backingStoreQuestion,
      chooseStore(currentStore, answer),
      environment,
    )
    const toleratedFailures = toFailureCount(answer)
    const scaledConfig = setZoneRulesAside(
      scaleToSurviveFailures(configWithStore, toleratedFailures, environment),
    )
    if (toleratedFailures === 0)
      return applyPatch(scaledConfig, { overrides: withoutDisruptionBudgets(scaledConfig.overrides) })

    const configWithClaims = applyPatch(scaledConfig, { overrides: withClaimPerPod(scaledConfig.overrides) })
    return turnOnBudgets(configWithClaims, environment)
  },
}

/**
 * Returns the store for an answer. If the answer rules out SQLite, deployed etcd takes the place of SQLite.
 */
function chooseStore(currentStore: string, answer: string): string {
  if (answer === noneWithSqliteAnswer) return 'sqlite'
  const rulesOutSqlite = toleratedFailuresAnswers.some((candidate) => candidate === answer)
  return rulesOutSqlite && currentStore === 'sqlite' ? 'deployed-etcd' : currentStore
}

/** Returns 1 for `one`, 2 for `two`, and 0 for `none` and `sqlite`. */
function toFailureCount(answer: string): number {
  // The answers are ordered so that the index of each is its number of failures.
  const answerIndex = toleratedFailuresAnswers.findIndex((candidate) => candidate === answer)
  return answerIndex === -1 ? 0 : answerIndex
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

/**
 * Returns the answer for a click in the form. The form has only three cards to click: `none`, `one` and
 * `two`. So the card `none` also stands for the answer `sqlite`.
 */
export function addSqliteToFailuresAnswer(config: Config, card: string): string {
  if (card !== 'none') return card
  const wantsSqlite = readStoreId(config.overrides) === 'sqlite' || hasQuestionReplacedSqlite(config)
  return wantsSqlite ? noneWithSqliteAnswer : 'none'
}

/** Checks whether the store is deployed etcd only because the user has left the answer `sqlite`. */
function hasQuestionReplacedSqlite(config: Config): boolean {
  if (readStoreId(config.overrides) !== 'deployed-etcd') return false
  // The config remembers each answer that the user has left, the newest first.
  const earlierAnswers = listSavedAnswers(config, nodeFailuresQuestion.id).map(({ answer }) => answer)
  const lastAnswerWithoutFailures = earlierAnswers.find(
    (answer) => answer === 'none' || answer === noneWithSqliteAnswer,
  )
  return lastAnswerWithoutFailures === noneWithSqliteAnswer
}

/** Returns a text such as `3 replicas, etcd × 3`. */
export function describeReplicas({ effectiveValues, topology }: FormView): string {
  const replicaCount = countComponentReplicas(effectiveValues, 'controlPlane')
  const replicasText = replicaCount === 1 ? t`One replica` : t`${replicaCount} replicas`
  if (!topology.hasEtcdStatefulSet) return replicasText
  return `${replicasText}, etcd × ${countComponentReplicas(effectiveValues, 'etcd')}`
}

/** Describes how many nodes may fail if the pods are placed in the worst way. */
export function describeAvailability({ view }: DescribedState): string {
  const { installation, nodeShortage, outage } = view
  // If more nodes alone would not help, `neededNodeCount` is null.
  const needsMoreNodes = nodeShortage && nodeShortage.neededNodeCount !== null
  if (needsMoreNodes) return t`${nodeShortage.existingNodeCount} of ${nodeShortage.neededNodeCount} nodes`
  // The pods cannot be modelled while the chart is not rendered.
  if (!installation) return describeReplicas(view)
  if (outage?.scope === null) return outage.title
  const placementOnly = { ...installation, outage: null }
  const verdict = judgeWorstCaseSurvival(placementOnly)
  if (isDownWithoutAnyFailure(verdict)) return describeOutage(placementOnly)
  if (outage?.tone === 'error') return outage.title
  if (outage || installation.hasEmptyPool) return t`Pods without a node`
  const missedTolerance = findMissedFailureTolerance(installation)
  if (missedTolerance !== null) return describeMissedFailureTolerance(missedTolerance)
  const { toleratedNodeFailures } = verdict
  const titlesByFailureCount = [
    t`Stops if a node fails`,
    t`Tolerates one failed node`,
    t`Tolerates two failed nodes`,
  ]
  return titlesByFailureCount[toleratedNodeFailures] ?? t`Tolerates ${toleratedNodeFailures} failed nodes`
}

/** A verdict counts as an error only if the API or DNS is down although all nodes are running. */
function isDownWithoutAnyFailure(verdict: { readonly tone: string }): boolean {
  return verdict.tone === 'error'
}

/** Says whether the API or only DNS is down. If the installation works without CoreDNS, it is only DNS. */
function describeOutage(installation: InstallationModel): string {
  const workloads = installation.workloads.filter(({ component }) => component !== 'coredns')
  const verdictWithoutDns = judgeWorstCaseSurvival({ ...installation, workloads })
  return isDownWithoutAnyFailure(verdictWithoutDns) ? t`The API is down` : t`DNS is down`
}
