import { Button } from '../../../ui/Button.tsx'
import { withOwnSecrets } from '../../../wizard/summary/keep-secrets.ts'
import { reportLoadFailure } from '../../base/loading/load-failure.ts'
import { setReceivedLink } from '../../base/routing/received-link.ts'
import { navigate } from '../../base/routing/route.ts'
import { initialiseState } from '../../base/state/dispatch.ts'
import { useIsNarrowScreen } from '../../base/state/output-view.ts'
import { getWizardState, loadRulesAndTemplates } from '../../base/state/store.ts'
import { messages } from './messages.ts'
import type { Config } from '../../../core/config.ts'

// The footer of the view that a share link opens. If the user has a draft (`yours`) of the same virtual
// cluster, it lets them keep that draft or take the version of the link.

/** Ends the review. The config becomes the user's work, and Undo returns to that of the link. */
function adoptConfig(chosenConfig: Config, step: string): void {
  const { config, undoStack } = getWizardState()
  // A copy, because the config of a link is never saved as a draft.
  initialiseState({ ...chosenConfig }, { undoStack: [...undoStack, config], redoStack: [] })
    .then(() => {
      navigate(step)
      setReceivedLink(null)
      return loadRulesAndTemplates()
    })
    .catch(reportLoadFailure)
}

export const KeepMyDraftButton = ({ yours }: { readonly yours: Config }): React.JSX.Element => (
  <Button onClick={() => adoptConfig(yours, 'start')}>{messages.keepMine()}</Button>
)

/**
 * The bar of a phone has room for only one button. "Use this version" keeps the secrets of the user's draft.
 */
export default function SharedFoot({ yours }: { readonly yours: Config }): React.JSX.Element {
  const isPhone = useIsNarrowScreen()
  return (
    <>
      {!isPhone && <KeepMyDraftButton yours={yours} />}
      <Button
        variant="primary"
        onClick={() => adoptConfig(withOwnSecrets(getWizardState().config, yours), 'install')}
      >
        {messages.take()}
      </Button>
    </>
  )
}
