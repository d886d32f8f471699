import type { Fix } from '../../core/index.ts'
import { Button } from '../../ui/Button.tsx'
import { backingStoreChoice } from '../../wizard/actions/choices.ts'
import { keepingFocus } from '../base/components/keep-focus.ts'
import { makeChoice } from '../base/state/make-choice.ts'
import { applyPatch, useWizard } from '../base/state/store.ts'
import { messages } from './messages.ts'

/** As a choice, another store takes the volume and the replicas along. */
function applyFix({ patch }: Fix): void {
  if (patch.edits?.some(({ path }) => path[1] === 'backingStore'))
    makeChoice(backingStoreChoice, 'deployed-etcd')
  else applyPatch(patch)
}

/** Offers what replaces a licensed feature for free, if there is anything. */
export function WithoutLicence(): React.JSX.Element | null {
  const fixes = useWizard(({ view }) => view.unlicensed).flatMap(({ fix }) => fix ?? [])
  if (fixes.length === 0) return null
  return (
    <p>
      {messages.noPlatform()}{' '}
      {fixes.map((fix) => (
        <Button key={fix.title} variant="link" onClick={() => keepingFocus(() => applyFix(fix))}>
          {fix.title}
        </Button>
      ))}
    </p>
  )
}
