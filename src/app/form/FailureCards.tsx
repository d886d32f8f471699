import { useId } from 'react'
import { modelInstallation } from '../../core/cluster/failures/index.ts'
import { deriveValuesOnly } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { classNames } from '../../ui/Button.tsx'
import styles from '../../ui/Cards.module.css'
import { Icon } from '../../ui/Icon.tsx'
import { buildFormState } from '../../wizard/actions/question-input.ts'
import { countComponentReplicas } from '../../wizard/form/components.ts'
import { hasEtcdPods } from '../../wizard/form/conditions.ts'
import { readStoreId } from '../../wizard/steps/backing-store/stores.ts'
import {
  readFailuresAnswer,
  failureAnswers,
  findUnmetFailures,
  isAnswerUnmet,
} from '../../wizard/steps/high-availability/failures.ts'
import { runsDnsPods } from '../../wizard/steps/high-availability/step.ts'
import { AlsoChangedSettingsNote } from '../base/components/AlsoChangedSettingsNote.tsx'
import {
  dispatchAnswer,
  loadedChartAccess,
  computeConfigAfterAnswer,
  useQueuedAnswer,
} from '../base/state/dispatch.ts'
import {
  createDeepEqualSelector,
  useDeferredSelector,
  useWizard,
  deriveConfigView,
  type WizardState,
} from '../base/state/store.ts'
import page from './StepPage.module.css'
import type { Config } from '../../core/config.ts'

// The cards on the High availability step that ask how many nodes may fail: none, one or two. Each card
// previews the nodes and pods that its answer needs.

/** The title and the summary of each card. */
const cardTexts = {
  none: () => [t`None`, t`The API pauses until its pod is back.`],
  // oxlint-disable-next-line id-denylist -- the ID of an answer, which drafts store
  one: () => [t`One`, t`The usual choice for production.`],
  two: () => [t`Two`, t`One can fail while another is being drained.`],
}

const messages = {
  group: () => t`Nodes that may fail`,
  needs: (nodes: number, pods: number) =>
    `${nodes === 1 ? t`1 node` : t`${nodes} nodes`} · ${pods === 1 ? t`1 pod` : t`${pods} pods`}`,
  notGuaranteed: () => t`Not guaranteed`,
  refused: () => t`Needs a new virtual cluster`,
}

function countPodsByComponent(config: Config, state: WizardState): readonly number[] {
  const view = config === state.config ? state.view : deriveValuesOnly(config, state.catalog)
  return [
    countComponentReplicas(view.effective, 'controlPlane'),
    hasEtcdPods(config, view) ? countComponentReplicas(view.effective, 'etcd') : 0,
    runsDnsPods(config, view) ? countComponentReplicas(view.effective, 'coredns') : 0,
  ]
}

const listErrorEffects = ({ runningChanges }: WizardState['view']): readonly string[] =>
  (runningChanges?.effects ?? []).flatMap(({ name, severity }) => (severity === 'error' ? name : []))

const selectCurrentAnswer = createDeepEqualSelector(readFailuresAnswer)

/**
 * Checks whether the current answer is not guaranteed. Unlike the other cards, it is also checked against the
 * known nodes, as in the diagram.
 */
function isChosenUnmet({ config, view }: WizardState): boolean {
  const installation = modelInstallation(config, view)
  return installation !== null && findUnmetFailures(installation) !== null
}

interface AnswerPreview {
  /** The number of pods of each component. */
  readonly pods: readonly number[]
  /**
   * True if the answer would restore earlier settings, such as a relaxed anti-affinity, with which that many
   * nodes cannot safely fail.
   */
  readonly isUnmet: boolean
  /** True if a running virtual cluster cannot change in this way. */
  readonly isRefused: boolean
}

/** The previews (`offers`) for the last key, which has everything that they depend on. */
let previewCache: { readonly key: string; readonly offers: readonly AnswerPreview[] } | undefined

/** Previews every answer. The result is cached, because typing in a field seldom changes it. */
const selectPreviews = createDeepEqualSelector((state) => {
  const { config, view } = state
  const chosen = selectCurrentAnswer(state)
  const currentErrors = listErrorEffects(view)
  const key = JSON.stringify([
    chosen,
    countPodsByComponent(config, state),
    currentErrors,
    config.chart,
    // The values of earlier choices, which an answer may restore.
    config.aside,
    config.cluster.previous?.chart,
    readStoreId(view.effective),
  ])
  const buildPreview = (answer: string): AnswerPreview => {
    const nextConfig = answer === chosen ? config : computeConfigAfterAnswer('failures', answer, config)
    const isRefused =
      view.runningChanges !== null &&
      listErrorEffects(deriveConfigView(nextConfig)).some((name) => !currentErrors.includes(name))
    return {
      pods: countPodsByComponent(nextConfig, state),
      isUnmet: isAnswerUnmet(buildFormState(nextConfig, loadedChartAccess)),
      isRefused,
    }
  }
  if (previewCache?.key !== key) previewCache = { key, offers: failureAnswers.map(buildPreview) }
  return previewCache.offers
})

/** The last line of a card: what the answer needs, or why it does not hold. */
function CardFoot({ offer }: { readonly offer: AnswerPreview | undefined }): React.ReactNode {
  if (!offer) return null
  if (offer.isRefused) return messages.refused()
  if (offer.isUnmet)
    return (
      <>
        <Icon name="warning" size={12} /> {messages.notGuaranteed()}
      </>
    )
  const total = offer.pods.reduce((sum, count) => sum + count, 0)
  const nodeCount = Math.max(...offer.pods)
  return messages.needs(nodeCount, total)
}

/** The selected card follows from the current replica counts. */
export function FailureCards(): React.JSX.Element {
  const name = useId()
  const currentAnswer = useWizard(selectCurrentAnswer)
  const chosen = useQueuedAnswer('failures') ?? currentAnswer
  const previews = useDeferredSelector(selectPreviews)
  const isReady = useWizard(({ areRulesLoaded }) => areRulesLoaded)
  const isCurrentUnmet = useWizard(isChosenUnmet)
  return (
    <div className={page['cards']}>
      <div role="radiogroup" aria-label={messages.group()} className={styles['cards']}>
        {failureAnswers.map((answer, index) => {
          const [title, summary] = cardTexts[answer]()
          const preview = isReady ? previews[index] : undefined
          const offer =
            preview && answer === currentAnswer ? { ...preview, isUnmet: isCurrentUnmet } : preview
          return (
            <label key={answer} className={classNames(styles['card'], offer?.isUnmet && styles['unmet'])}>
              <input
                type="radio"
                name={name}
                checked={answer === chosen}
                onChange={() => dispatchAnswer('failures', answer)}
                // A selected radio button reports no change, but a click on it should apply its settings
                // again.
                onClick={() => {
                  if (answer === chosen && isCurrentUnmet) dispatchAnswer('failures', answer)
                }}
              />
              <b>{title}</b>
              <small>{summary}</small>
              <span className={styles['needs']}>
                <CardFoot offer={offer} />
              </span>
            </label>
          )
        })}
      </div>
      <AlsoChangedSettingsNote controlId="failures" stepId="high-availability" />
    </div>
  )
}
