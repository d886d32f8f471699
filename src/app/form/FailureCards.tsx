import { useId } from 'react'
import { type Config, partialView } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import styles from '../../ui/Cards.module.css'
import { replicasOf } from '../../wizard/form/components.ts'
import { hasEtcdPods } from '../../wizard/form/conditions.ts'
import { storeIn } from '../../wizard/steps/backing-store/stores.ts'
import { failureAnswer, failureAnswers } from '../../wizard/steps/high-availability/failures.ts'
import { runsDnsPods } from '../../wizard/steps/high-availability/step.ts'
import { ChoiceNote } from '../base/components/ChoiceNote.tsx'
import { dispatchAnswer, previewAnswer, useComingAnswer } from '../base/state/dispatch.ts'
import {
  memoSelector,
  useDeferredSelector,
  useWizard,
  viewAt,
  type WizardState,
} from '../base/state/store.ts'
import page from './StepPage.module.css'

const cards = {
  none: () => [t`None`, t`The API pauses until its pod is back.`],
  one: () => [t`One`, t`The usual choice for production.`],
  two: () => [t`Two`, t`One can fail while another is being drained.`],
}

const messages = {
  group: () => t`Nodes that may fail`,
  needs: (nodes: number, pods: number) =>
    `${nodes === 1 ? t`1 node` : t`${nodes} nodes`} · ${pods === 1 ? t`1 pod` : t`${pods} pods`}`,
  refused: () => t`Needs a new virtual cluster`,
}

function podsOf(config: Config, state: WizardState): readonly number[] {
  const view = config === state.config ? state.view : partialView(config, state.catalog)
  return [
    replicasOf(view.effective, 'controlPlane'),
    hasEtcdPods(config, view) ? replicasOf(view.effective, 'etcd') : 0,
    runsDnsPods(config, view) ? replicasOf(view.effective, 'coredns') : 0,
  ]
}

const errorsOf = ({ changes }: WizardState['view']): readonly string[] =>
  (changes?.effects ?? []).flatMap(({ effect, severity }) => (severity === 'error' ? effect : []))

const chosenOf = memoSelector(failureAnswer)

let last:
  | { readonly key: string; readonly offers: readonly { pods: readonly number[]; isRefused: boolean }[] }
  | undefined

/** What each answer would give, and whether a running cluster cannot change that way. Typing in a field seldom changes that. */
const offersOf = memoSelector((state) => {
  const { config, view } = state
  const chosen = chosenOf(state)
  const known = errorsOf(view)
  const key = JSON.stringify([
    chosen,
    podsOf(config, state),
    known,
    config.chart,
    config.aside,
    config.cluster.previous?.chart,
    storeIn(view.effective),
  ])
  const offerOf = (answer: string) => {
    const next = answer === chosen ? config : previewAnswer('failures', answer, config)
    const isRefused = view.changes !== null && errorsOf(viewAt(next)).some((name) => !known.includes(name))
    return { pods: podsOf(next, state), isRefused }
  }
  if (last?.key !== key) last = { key, offers: failureAnswers.map(offerOf) }
  return last.offers
})

/** Asks how many nodes may fail. The chosen card is the one that the values keep. */
export function FailureCards(): React.JSX.Element {
  const name = useId()
  const given = useWizard(chosenOf)
  const chosen = useComingAnswer('failures') ?? given
  const offers = useDeferredSelector(offersOf)
  const isReady = useWizard(({ ready }) => ready)
  return (
    <div className={page['cards']}>
      <div role="radiogroup" aria-label={messages.group()} className={styles['cards']}>
        {failureAnswers.map((answer, index) => {
          const [title, summary] = cards[answer]()
          const { pods = [], isRefused = false } = (isReady && offers[index]) || {}
          const total = pods.reduce((sum, count) => sum + count, 0)
          return (
            <label key={answer} className={styles['card']}>
              <input
                type="radio"
                name={name}
                checked={answer === chosen}
                onChange={() => dispatchAnswer('failures', answer)}
              />
              <b>{title}</b>
              <small>{summary}</small>
              <span className={styles['needs']}>
                {isRefused ? messages.refused() : isReady && messages.needs(Math.max(...pods), total)}
              </span>
            </label>
          )
        })}
      </div>
      <ChoiceNote control="failures" step="high-availability" />
    </div>
  )
}
