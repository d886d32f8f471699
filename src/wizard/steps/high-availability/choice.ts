import { apply, type JsonObject, deriveTopology, type DerivedView } from '../../../core/index.ts'
import { modelInstallation, judgeWorstCaseSurvival } from '../../../core/cluster/failures/index.ts'
import { t } from '../../../i18n/index.ts'
import type { ConfigWithView } from '../../form/step.ts'
import { listEarlierAnswers } from '../../actions/aside.ts'
import { type Question, buildFormState, applyEditsToConfig } from '../../actions/question-input.ts'
import { changeAnswer } from '../../actions/choose.ts'
import { workloadPaths, countComponentReplicas } from '../../form/components.ts'
import { withDottedValue } from '../../form/conditions.ts'
import { backingStoreQuestion } from '../backing-store/choice.ts'
import { readStoreId } from '../backing-store/stores.ts'
import { withDataVolumeEnabled } from '../backing-store/with-store.ts'
import { budgetSwitch, withoutBudgets } from './budgets.ts'
import {
  describeUnmetFailures,
  readFailuresAnswer,
  failureAnswers,
  findUnmetFailures,
  isAnswerUnmet,
} from './failures.ts'
import { scaleToSurviveFailures } from './pods.ts'
import type { Config } from '../../../core/config.ts'

// The question "How many nodes may fail?", whose cards are None, One and Two. An answer sets the backing
// store, the replicas, their anti-affinity and the disruption budgets.

/**
 * The answer "None" with SQLite. It is separate from `none`, so that switching back from "One" also restores
 * SQLite.
 */
const sqliteAnswer = 'sqlite'

/**
 * Gives each pod its own volume claim. Several replicas cannot share one existing volume, and members of
 * embedded etcd cannot do without one.
 */
const withClaimPerPod = (values: JsonObject): JsonObject =>
  withDataVolumeEnabled(
    withDottedValue(values, `${workloadPaths.controlPlane}.persistence.dataVolume`, undefined),
  )

/**
 * Returns the store for an answer. Of the answers, only `sqlite` keeps SQLite; the others replace it with
 * deployed etcd.
 */
function chooseStore(currentStore: string, answer: string, failures: number): string {
  if (answer === sqliteAnswer) return 'sqlite'
  if (currentStore === 'sqlite' && (failures > 0 || answer === 'none')) return 'deployed-etcd'
  return currentStore
}

export const nodeFailuresQuestion: Question = {
  id: 'failures',
  read: (input) => {
    const answer = readFailuresAnswer(input)
    return answer === 'none' && readStoreId(input.view.effective) === 'sqlite' ? sqliteAnswer : answer
  },
  isAnswerOutdated: isAnswerUnmet,
  applyAnswer: ({ config, view }, answer, charts) => {
    // The index of an answer is the number of nodes that may fail. `sqlite` is not in the list, and counts as
    // 0.
    const answerIndex = failureAnswers.findIndex((candidate) => candidate === answer)
    const failures = Math.max(0, answerIndex)
    const store = chooseStore(deriveTopology(view.effective, config.chart).declaredStore, answer, failures)
    const scaledConfig = scaleToSurviveFailures(
      changeAnswer(config, backingStoreQuestion, store, charts),
      failures,
      charts,
    )
    if (failures === 0) return apply(scaledConfig, { overrides: withoutBudgets(scaledConfig.overrides) })
    const input = buildFormState(
      apply(scaledConfig, { overrides: withClaimPerPod(scaledConfig.overrides) }),
      charts,
    )
    return applyEditsToConfig(input, budgetSwitch.applyAnswer(input, 'on'))
  },
}

/**
 * Converts the clicked card to an answer. "None" becomes `sqlite` if SQLite is in use, or if this question
 * has replaced it with deployed etcd.
 */
export function toFailuresAnswer(config: Config, card: string): string {
  if (card !== 'none') return card
  const lastNoneAnswer = listEarlierAnswers(config, nodeFailuresQuestion.id).find(({ answer }) =>
    [sqliteAnswer, card].includes(answer),
  )
  const store = readStoreId(config.overrides)
  return store === 'sqlite' || (lastNoneAnswer?.answer === sqliteAnswer && store === 'deployed-etcd')
    ? sqliteAnswer
    : card
}

/** Returns a text such as `3 replicas, etcd × 3`. */
export function describeReplicas({ effective }: DerivedView, { chart }: Config): string {
  const count = countComponentReplicas(effective, 'controlPlane')
  const replicas = count === 1 ? t`One replica` : t`${count} replicas`
  return deriveTopology(effective, chart).hasEtcdStatefulSet
    ? `${replicas}, etcd × ${countComponentReplicas(effective, 'etcd')}`
    : replicas
}

/**
 * Describes how many nodes may fail if the pods are placed in the worst way. Without manifests, it describes
 * only the replicas.
 */
export function describeAvailability({ config, view }: ConfigWithView): string {
  // `shortage` is set if the host cluster has too few nodes.
  const { nodeShortage } = view
  if (nodeShortage?.needed) return t`${nodeShortage.nodes} of ${nodeShortage.needed} nodes`
  const installation = modelInstallation(config, view)
  if (!installation) return describeReplicas(view, config)
  const { tone, toleratedNodeFailures } = judgeWorstCaseSurvival(installation)
  if (tone === 'error') {
    // If it works without CoreDNS, only DNS is affected.
    const workloads = installation.workloads.filter(({ component }) => component !== 'coredns')
    return judgeWorstCaseSurvival({ ...installation, workloads }).tone === 'error'
      ? t`The API is down`
      : t`DNS is down`
  }
  const unmetFailures = findUnmetFailures(installation)
  if (unmetFailures !== null) return describeUnmetFailures(unmetFailures)
  const titlesByFailures = [t`Stops if a node fails`, t`One node may fail`, t`Two nodes may fail`]
  return titlesByFailures[toleratedNodeFailures] ?? t`${toleratedNodeFailures} nodes may fail`
}
