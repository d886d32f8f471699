import { closeDialog, useDialog } from '../base/state/open-dialog.ts'
import { LazyPart } from '../base/components/LazyPart.tsx'
import { createLazyComponent } from '../base/loading/lazy-component.tsx'
import { useCloseOnNavigation } from '../base/routing/use-close-on-navigation.ts'
import { importScreen } from './lazy-views.ts'

const showNothingWhileLoading = { fallback: null }

const AboutDialog = createLazyComponent(async () => {
  const helpDialogs = await importScreen('helpDialogs')
  return { default: helpDialogs.AboutDialog }
}, showNothingWhileLoading)

const ShortcutsDialog = createLazyComponent(async () => {
  const helpDialogs = await importScreen('helpDialogs')
  return { default: helpDialogs.ShortcutsDialog }
}, showNothingWhileLoading)

const ChartDialog = createLazyComponent(() => importScreen('chartDialog'), showNothingWhileLoading)
const HostDialog = createLazyComponent(() => importScreen('hostDialog'), showNothingWhileLoading)
const SaveDialog = createLazyComponent(() => importScreen('saveDialog'), showNothingWhileLoading)
const ShareDialog = createLazyComponent(() => importScreen('shareDialog'), showNothingWhileLoading)
const TeamDialog = createLazyComponent(() => importScreen('teamDialog'), showNothingWhileLoading)

/** Shows the dialog that is open, if any. The code of each dialog is loaded on first use. */
export default function Dialogs(): React.JSX.Element {
  const dialog = useDialog()
  useCloseOnNavigation(closeDialog, dialog)
  return (
    // If a dialog fails to load, there is no place for an inline error. A notice of the page reports it
    // instead.
    <LazyPart shouldHideInlineError>
      {dialog?.name === 'about' && <AboutDialog onClose={closeDialog} />}
      {dialog?.name === 'chart' && <ChartDialog differences={dialog.differences} onClose={closeDialog} />}
      {dialog?.name === 'host' && <HostDialog onClose={closeDialog} />}
      {dialog?.name === 'import-running-clusters' && (
        <HostDialog onClose={closeDialog} shouldListVirtualClusters />
      )}
      {dialog?.name === 'save' && <SaveDialog deliveryKind={dialog.deliveryKind} onClose={closeDialog} />}
      {dialog?.name === 'share' && <ShareDialog initialCopyResult={dialog.isCopied} onClose={closeDialog} />}
      {dialog?.name === 'shortcuts' && <ShortcutsDialog onClose={closeDialog} />}
      {dialog?.name === 'team' && <TeamDialog onClose={closeDialog} />}
    </LazyPart>
  )
}
