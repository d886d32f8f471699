import { useRecentAnswer } from '../state/recent-answers.ts'
import { createLazyComponent } from '../loading/lazy-component.tsx'

const ChangedSettingsList = createLazyComponent(() => import('./SideEffects.tsx'), { fallback: null })

interface AlsoChangedSettingsNoteProps {
  /** The ID of a control, or those of several controls that share one note. */
  readonly controlId: string | readonly string[]
  readonly stepId: string
}

/**
 * Tells the user which other settings changed when they last used a form control. Place it below the
 * control's options.
 */
export function AlsoChangedSettingsNote({
  controlId,
  stepId,
}: AlsoChangedSettingsNoteProps): React.JSX.Element | null {
  const controlIds = [controlId].flat()
  const recentAnswer = useRecentAnswer(controlIds)
  return recentAnswer && <ChangedSettingsList answer={recentAnswer} stepId={stepId} />
}
