import { Button } from '../../../ui/Button.tsx'
import { fillSecretPlaceholdersInConfig } from '../../../wizard/summary/keep-secrets.ts'
import { reportLoadFailure } from '../../base/loading/load-failure.ts'
import { setReceivedLink } from '../../base/routing/received-link.ts'
import { navigate } from '../../base/routing/route.ts'
import { initialiseState } from '../../base/state/dispatch.ts'
import { useIsNarrowScreen } from '../../base/state/output-view.ts'
import { getWizardState, loadRulesAndTemplates } from '../../base/state/store.ts'
import { messages } from './messages.ts'
import type { Config } from '../../../core/index.ts'

// The footer of the summary that a share link opens. It is shown if the user has a draft of the same virtual
// cluster, and lets them choose between that draft and the version in the link.

interface DraftProps {
  readonly userDraft: Config
}

export default function SharedLinkFooter({ userDraft }: DraftProps): React.JSX.Element {
  // On a phone the footer has room for only one button, so the summary itself shows `KeepMyDraftButton`.
  const isPhone = useIsNarrowScreen()

  function continueWithLinkVersion(): void {
    const linkConfig = getWizardState().config
    // A link has placeholders instead of secrets, so the secrets are taken from the draft.
    const linkConfigWithSecrets = fillSecretPlaceholdersInConfig(linkConfig, userDraft)
    continueWithConfig(linkConfigWithSecrets, { stepId: 'install' })
  }

  return (
    <>
      {!isPhone && <KeepMyDraftButton userDraft={userDraft} />}
      <Button variant="primary" onClick={continueWithLinkVersion}>
        {messages.useLinkVersionButton()}
      </Button>
    </>
  )
}

export function KeepMyDraftButton({ userDraft }: DraftProps): React.JSX.Element {
  return (
    <Button onClick={() => continueWithConfig(userDraft, { stepId: 'start' })}>
      {messages.keepDraftButton()}
    </Button>
  )
}

/**
 * Leaves the summary for a step, with the chosen config as the user's work. Undo returns to the config of the
 * link.
 */
function continueWithConfig(chosenConfig: Config, { stepId }: { readonly stepId: string }): void {
  const { config: linkConfig, undoStack } = getWizardState()
  // The wizard never saves the config object of a link as a draft, and recognises that object by identity. We
  // therefore continue with a copy, which does get saved.
  const workingCopy = { ...chosenConfig }
  initialiseState(workingCopy, { undoStack: [...undoStack, linkConfig], redoStack: [] })
    .then(() => {
      navigate(stepId)
      setReceivedLink(null)
      // The form is visible now, so its findings and outputs can be computed.
      return loadRulesAndTemplates()
    })
    .catch(reportLoadFailure)
}
