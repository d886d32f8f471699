import { lazyWithPreload } from '../loading/first-paint.tsx'
import { useLastChoice } from '../state/last-choice.ts'

const SideEffects = lazyWithPreload(() => import('./SideEffects.tsx'), null)

/** Says what the last answer of a control has changed elsewhere, and what it has set aside. */
export function ChoiceNote({
  control,
  step,
}: {
  readonly control: string
  readonly step: string
}): React.JSX.Element | null {
  const last = useLastChoice(control)
  return last && <SideEffects last={last} step={step} />
}
