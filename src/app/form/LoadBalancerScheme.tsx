import { useId } from 'react'
import { t } from '../../i18n/index.ts'
import { SegmentedControl } from '../../ui/SegmentedControl.tsx'
import { buildFieldIds } from '../../ui/Field.tsx'
import { LabelledRow } from '../../ui/Group.tsx'
import { platforms } from '../../wizard/form/conditions.ts'
import {
  hasSchemeAnnotations,
  findOtherInternalPlatform,
  schemeQuestionEntry,
  readEffectiveScheme,
  serviceAnnotationsPath,
} from '../../wizard/steps/access/load-balancer.ts'
import { dispatchAnswer, useQueuedAnswer } from '../base/state/dispatch.ts'
import { setLastFocusedField } from '../base/state/last-focused-field.ts'
import { useWizard } from '../base/state/store.ts'
import styles from './AccessMethods.module.css'
import type { Platform } from '../../core/chart/facts/platform.ts'

// Lets the user choose between a public and an internal load balancer. The choice is written as Service
// annotations, so it is offered only for clouds whose annotations are known.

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
  foreign: (annotatedCloud: string, chosenCloud: string) =>
    t`The annotations are for ${annotatedCloud} and have no effect on ${chosenCloud}. Choose Internal to replace them.`,
}

const findPlatformTitle = (platform: Platform): string =>
  platforms.find(({ id }) => id === platform)?.title ?? platform

function chooseScheme(value: string): void {
  setLastFocusedField(serviceAnnotationsPath)
  dispatchAnswer(schemeQuestionEntry, value)
}

export function LoadBalancerScheme(): React.JSX.Element | null {
  const id = useId()
  const ids = buildFieldIds(id)
  const platform = useWizard(({ config }) => config.cluster.platform)
  const scheme = useWizard(({ view }) => readEffectiveScheme(view.effective, platform))
  const pendingScheme = useQueuedAnswer(schemeQuestionEntry)
  // Set if the annotations make an internal load balancer on another cloud than the chosen one.
  const annotatedPlatform = useWizard(({ view }) => findOtherInternalPlatform(view.effective, platform))
  if (platform === null)
    return annotatedPlatform ? null : <LabelledRow title={messages.title()} note={messages.noPlatform()} />
  if (!hasSchemeAnnotations(platform)) return null
  return (
    <LabelledRow
      title={messages.title()}
      titleId={ids.title}
      note={annotatedPlatform ? undefined : messages[scheme ?? 'undecided']()}
      noteId={ids.help}
      below={
        annotatedPlatform && (
          <p id={ids.help} className={styles['error']}>
            {messages.foreign(findPlatformTitle(annotatedPlatform), findPlatformTitle(platform))}
          </p>
        )
      }
    >
      <SegmentedControl
        name={id}
        labelledBy={ids.title}
        describedBy={ids.help}
        options={messages.options()}
        value={pendingScheme ?? scheme}
        onChange={chooseScheme}
      />
    </LabelledRow>
  )
}
