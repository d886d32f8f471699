import { Button } from '../../ui/Button.tsx'
import { runKeepingFocus } from '../base/components/keep-focus.ts'
import { dispatch } from '../base/state/dispatch.ts'
import { useWizard } from '../base/state/store.ts'
import { messages } from './messages.ts'

/**
 * Offers fixes that replace the features which need a vCluster Platform licence with free ones. It is hidden
 * unless every such feature has a replacement.
 */
export function FreeAlternativesOffer(): React.JSX.Element | null {
  const licenceFindings = useWizard(({ view }) => view.licenceFindings)
  const fixes = licenceFindings.map(({ fix }) => fix).filter((fix) => fix !== undefined && fix !== null)
  const canFixEveryFinding = fixes.length > 0 && fixes.length === licenceFindings.length
  if (!canFixEveryFinding) return null
  return (
    <p>
      {messages.freeAlternativesPrompt()}{' '}
      {fixes.map((fix) => (
        <Button
          key={fix.title}
          variant="link"
          onClick={() => runKeepingFocus(() => dispatch({ type: 'fix', patch: fix.patch }))}
        >
          {fix.title}
        </Button>
      ))}
    </p>
  )
}
