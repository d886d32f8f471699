import { useRecentAnswer } from '../state/recent-answers.ts'
import { lazyWithPreload } from '../loading/lazy-component.tsx'

const ChangedSettingsList = lazyWithPreload(() => import('./SideEffects.tsx'), { fallback: null })

interface ChoiceNoteProps {
  /** The ID of a control, or those of several controls that share one note. */
  readonly control: string | readonly string[]
  readonly step: string
}

/**
 * Tells the user which other settings changed when they last used a form control. Place it below the
 * control's options.
 */
export function ChoiceNote({ control, step }: ChoiceNoteProps): React.JSX.Element | null {
  const recentAnswer = useRecentAnswer([control].flat())
  return recentAnswer && <ChangedSettingsList answer={recentAnswer} step={step} />
}
