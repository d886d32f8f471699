import { deploymentModeOf, type JsonObject } from '../../../core/index.ts'
import { t, translate } from '../../../i18n/index.ts'
import { platforms } from '../../../wizard/form/conditions.ts'
import { allPresets, presetOptions } from '../../../wizard/steps/start/presets.ts'
import { reportLoadFailure } from '../loading/load-failure.ts'
import { actionCode, dispatch, dispatchAnswer } from './dispatch.ts'
import { notify } from './notices.ts'
import { setResumed } from './resumed.ts'
import { current } from './store.ts'
import { newConfig } from './support.ts'
import { forgetHistory } from './tab-state.ts'

const titleOf = (
  list: readonly { readonly id: string; readonly title: string }[],
  id: string | null,
): string => translate(list.find((one) => one.id === id)?.title ?? '')

/** `Applied Highly available for EKS`, unless the values are the user's own. */
function announceStart(): void {
  const state = current()
  const { platform } = state.config.cluster
  const subject = titleOf(allPresets, actionCode?.startAnswers(state).chosen ?? null)
  const isNamed = platform !== null && platform !== 'other' && deploymentModeOf(state.config) === null
  const text = isNamed ? t`Applied ${subject} for ${titleOf(platforms, platform)}` : t`Applied ${subject}`
  if (subject !== '') notify({ tone: 'info', text, subject })
}

/** Answers one of the questions that decide the starting point. */
export const chooseStart = (control: 'platform' | 'mode' | 'preset', answer: string): void =>
  dispatchAnswer(control, answer, { onDone: announceStart })

/** Starts from the values of a team. */
export function chooseTeamStart({
  title,
  values,
}: {
  readonly title: string
  readonly values: JsonObject
}): void {
  const onDone = (): void => notify({ tone: 'info', text: t`Applied ${title}`, subject: title })
  dispatch({ type: 'team', title, values }, { control: 'preset', onDone })
}

export function choosePresetOption(option: string, isTicked: boolean): void {
  const subject = titleOf(presetOptions, option)
  const text = isTicked ? t`Applied: ${subject}` : t`Removed: ${subject}`
  const onDone = (): void => notify({ tone: 'info', text, subject })
  dispatchAnswer(`option.${option}`, isTicked ? 'on' : 'off', { onDone })
}

/** A patch is merged, so it must name the answers that it removes. */
const cleared = (part: object): object => Object.fromEntries(Object.keys(part).map((key) => [key, undefined]))

/** Returns to the configuration of a first visit, as one undo step. */
export function startOver(): void {
  setResumed(null)
  void import('../form/form.ts').then(({ discardInputs }) => discardInputs(), reportLoadFailure)
  dispatch(
    {
      type: 'verbatim',
      patch: ({ release, cluster }) => ({
        ...newConfig,
        release: { ...cleared(release), ...newConfig.release },
        cluster: { ...cleared(cluster), ...newConfig.cluster },
      }),
    },
    { onDone: forgetHistory },
  )
}
