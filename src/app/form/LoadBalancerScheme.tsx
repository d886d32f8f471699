import { useId } from 'react'
import type { Platform } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { Segments } from '../../ui/Choices.tsx'
import { fieldIds } from '../../ui/Field.tsx'
import { LabelledRow } from '../../ui/Group.tsx'
import { platforms } from '../../wizard/form/conditions.ts'
import {
  hasSchemes,
  internalElsewhere,
  schemeChoice,
  schemeIn,
  serviceAnnotations,
} from '../../wizard/steps/access/load-balancer.ts'
import { dispatchAnswer, useComingAnswer } from '../base/state/dispatch.ts'
import { markInUse } from '../base/state/field-in-use.ts'
import { useWizard } from '../base/state/store.ts'
import styles from './AccessMethods.module.css'

const messages = {
  title: () => t`Load balancer type`,
  options: () => [
    { value: 'public', label: t`Public` },
    { value: 'internal', label: t`Internal` },
  ],
  public: () => t`Reachable from the internet, unless you set source ranges.`,
  internal: () => t`Reachable only from the private network of the host cluster.`,
  undecided: () => t`Choose one: on EKS, the default depends on the load balancer controller.`,
  noPlatform: () => t`For an internal load balancer, choose EKS, GKE or AKS on Start.`,
  foreign: (theirs: string, ours: string) =>
    t`The annotations are for ${theirs} and have no effect on ${ours}. Choose Internal to replace them.`,
}

const titleOf = (platform: Platform): string => platforms.find(({ id }) => id === platform)?.title ?? platform

function choose(value: string): void {
  markInUse(serviceAnnotations)
  dispatchAnswer(schemeChoice, value)
}

/** Public or internal, for the clouds whose annotations are known. */
export function LoadBalancerScheme(): React.JSX.Element | null {
  const id = useId()
  const ids = fieldIds(id)
  const platform = useWizard(({ config }) => config.cluster.platform)
  const scheme = useWizard(({ view }) => schemeIn(view.effective, platform))
  const coming = useComingAnswer(schemeChoice)
  const other = useWizard(({ view }) => internalElsewhere(view.effective, platform))
  if (platform === null)
    return other ? null : <LabelledRow title={messages.title()} note={messages.noPlatform()} />
  if (!hasSchemes(platform)) return null
  return (
    <LabelledRow
      title={messages.title()}
      titleId={ids.title}
      note={other ? undefined : messages[scheme ?? 'undecided']()}
      noteId={ids.help}
      below={
        other && (
          <p id={ids.help} className={styles['error']}>
            {messages.foreign(titleOf(other), titleOf(platform))}
          </p>
        )
      }
    >
      <Segments
        name={id}
        labelledBy={ids.title}
        describedBy={ids.help}
        options={messages.options()}
        value={coming ?? scheme}
        onChange={choose}
      />
    </LabelledRow>
  )
}
