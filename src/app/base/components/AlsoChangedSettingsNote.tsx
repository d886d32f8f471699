import { useRecentAnswer } from '../state/recent-answers.ts'
import { createLazyComponent } from '../loading/lazy-component.tsx'

const ChangedSettingsList = createLazyComponent(() => import('./SideEffects.tsx'), { fallback: null })

interface ChoiceNoteProps {
  /** The ID of a control, or those of several controls that share one note. */
  readonly controlId: string | readonly string[]
  readonly stepId: string
}

/**
 * Tells the user which other settings changed when they last used a form control. Place it below the
 * control's options.
 */
export function AlsoChangedSettingsNote({ controlId, stepId }: ChoiceNoteProps): React.JSX.Element | null {
  const recentAnswer = useRecentAnswer([controlId].flat())
  return recentAnswer && <ChangedSettingsList answer={recentAnswer} step={stepId} />
}
