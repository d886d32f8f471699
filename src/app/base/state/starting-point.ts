import type { JsonObject } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { reportLoadFailure } from '../loading/load-failure.ts'
import { dispatch } from './dispatch.ts'
import { notify } from './notices.ts'
import { setResumedWork } from './resumed.ts'
import { forgetHistory } from './tab-state.ts'
import { initialConfig } from './initial-config.ts'

// Actions that replace the whole configuration: with a team's starting values, or with those of a first
// visit.

/** Starts from the values of a team. */
export function chooseTeamStart({
  title,
  values,
}: {
  readonly title: string
  readonly values: JsonObject
}): void {
  const onDone = (): void => notify({ tone: 'info', text: t`Applied ${title}`, subject: title })
  dispatch({ type: 'team', title, values }, { controlId: 'preset', onDone })
}

/** A patch is merged into the config, so it must set each key that it removes to undefined. */
const unsetAllKeys = (section: object): object =>
  Object.fromEntries(Object.keys(section).map((key) => [key, undefined]))

/** Returns to the configuration of a first visit, as one undo step. */
export function startOver(): void {
  setResumedWork(null)
  void import('../form/form.ts').then(({ discardInputs }) => discardInputs(), reportLoadFailure)
  dispatch(
    {
      type: 'verbatim',
      patch: ({ release, cluster }) => ({
        ...initialConfig,
        release: { ...unsetAllKeys(release), ...initialConfig.release },
        cluster: { ...unsetAllKeys(cluster), ...initialConfig.cluster },
      }),
    },
    { onDone: forgetHistory },
  )
}
