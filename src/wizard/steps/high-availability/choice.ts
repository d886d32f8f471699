import { apply, type Config, type JsonObject, topologyOf } from '../../../core/index.ts'
import { type FormChoice, inputOf, withEdits } from '../../actions/choice.ts'
import { choose } from '../../actions/choose.ts'
import { homes } from '../../form/components.ts'
import { withValue } from '../../form/conditions.ts'
import { backingStoreChoice } from '../backing-store/choice.ts'
import { storeIn } from '../backing-store/stores.ts'
import { withOwnVolume } from '../backing-store/with-store.ts'
import { budgetSwitch, withoutBudgets } from './budgets.ts'
import { failureAnswer, failureAnswers } from './failures.ts'
import { withPodsFor } from './pods.ts'

/** The answer "None" with SQLite. It is one of its own, so that the way back from "One" also leads back to that store. */
const single = 'sqlite'

/** Several replicas cannot share one existing volume, and members of embedded etcd cannot do without one. */
const withClaimPerPod = (values: JsonObject): JsonObject =>
  withOwnVolume(withValue(values, `${homes.controlPlane}.persistence.dataVolume`, undefined))

/** How many nodes may fail: the store, the replicas, their anti-affinity and the disruption budgets. */
export const failureChoice: FormChoice = {
  id: 'failures',
  read: (input) => {
    const answer = failureAnswer(input)
    return answer === 'none' && storeIn(input.view.effective) === 'sqlite' ? single : answer
  },
  write: ({ config, view }, answer, charts) => {
    const failures = Math.max(
      0,
      failureAnswers.findIndex((one) => one === answer),
    )
    const { declared } = topologyOf(view.effective, config.chart)
    const store =
      answer === single
        ? single
        : declared === single && (failures > 0 || answer === 'none')
          ? 'deployed-etcd'
          : declared
    const next = withPodsFor(choose(config, backingStoreChoice, store, charts), failures, charts)
    if (failures === 0) return apply(next, { overrides: withoutBudgets(next.overrides) })
    const input = inputOf(apply(next, { overrides: withClaimPerPod(next.overrides) }), charts)
    return withEdits(input, budgetSwitch.write(input, 'on'))
  },
}

/** The answer of `failureChoice` that a card stands for. */
export function answerForFailures({ aside, overrides }: Config, card: string): string {
  if (card !== 'none') return card
  const last = aside.find(
    ({ choice, answer }) => choice === failureChoice.id && [single, card].includes(answer),
  )
  const store = storeIn(overrides)
  return store === single || (last?.answer === single && store === 'deployed-etcd') ? single : card
}
