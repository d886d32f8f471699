import { t } from '../../../i18n/index.ts'
import { predictFailureOutcome } from './failure.ts'
import type { InstallationModel } from './installation.ts'
import { noFailure } from './losses.ts'
import { isShortageAssumed } from './outage.ts'

const subjectsByOutageScope = {
  api: ['api', 'sync', 'dns'],
  workloads: ['sync'],
  dns: ['dns'],
  pods: [],
} as const

/** Rewords the effects on what a finding stops, unless the simulation knows that, as for 0 replicas. */
export function markStoppedEffects<Effect extends { readonly subject: string }>(
  effects: readonly Effect[],
  installation: InstallationModel,
): readonly Effect[] {
  const { outage, hasEmptyPool } = installation
  if (!outage && !hasEmptyPool) return effects
  const outcome = predictFailureOutcome(installation, noFailure)
  const subjects = outage?.scope ? subjectsByOutageScope[outage.scope] : []
  const isRestUnknown =
    (outage?.isRestUnknown && outage.scope !== 'api') ||
    (isShortageAssumed(installation) && (hasEmptyPool || outcome.api.state === 'down'))
  const uncheckedFields = {
    tone: 'plain',
    text: t`Not checked`,
    tableCellText: t`not checked`,
    jsonValue: 'not checked',
  }
  const stoppedFields = {
    tone: 'error',
    text: t`Unavailable even without a failure`,
    tableCellText: t`unavailable even without a failure`,
    jsonValue: 'down without a failure',
  }
  return effects.map((effect) => {
    const subject = subjects.find((name) => name === effect.subject)
    if (!subject) return isRestUnknown ? { ...effect, ...uncheckedFields } : effect
    return outcome[subject].state === 'down' ? effect : { ...effect, ...stoppedFields }
  })
}
