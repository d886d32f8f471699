import { Button } from '../../ui/Button.tsx'
import { keepingFocus } from '../base/components/keep-focus.ts'
import { dispatch } from '../base/state/dispatch.ts'
import { useWizard } from '../base/state/store.ts'
import { messages } from './messages.ts'

/** Offers what replaces a licensed feature for free, if there is anything. */
export function WithoutLicence(): React.JSX.Element | null {
  const fixes = useWizard(({ view }) => view.unlicensed).flatMap(({ fix }) => fix ?? [])
  if (fixes.length === 0) return null
  return (
    <p>
      {messages.noPlatform()}{' '}
      {fixes.map((fix) => (
        <Button
          key={fix.title}
          variant="link"
          onClick={() => keepingFocus(() => dispatch({ type: 'fix', patch: fix.patch }))}
        >
          {fix.title}
        </Button>
      ))}
    </p>
  )
}
