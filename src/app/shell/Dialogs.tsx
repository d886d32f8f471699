import { closeDialog, useDialog } from '../base/state/open-dialog.ts'
import { LazyPart } from '../base/components/LazyPart.tsx'
import { createLazyComponent } from '../base/loading/lazy-component.tsx'
import { loadScreenImports } from './lazy-views.ts'

// Nothing is shown while a dialog loads.
const AboutDialog = createLazyComponent(
  async () => ({ default: (await (await loadScreenImports()).helpDialogs()).AboutDialog }),
  { fallback: null },
)
const ChartDialog = createLazyComponent(async () => (await loadScreenImports()).chartDialog(), {
  fallback: null,
})
const HostDialog = createLazyComponent(async () => (await loadScreenImports()).hostDialog(), {
  fallback: null,
})
const SaveDialog = createLazyComponent(async () => (await loadScreenImports()).saveDialog(), {
  fallback: null,
})
const ShareDialog = createLazyComponent(async () => (await loadScreenImports()).shareDialog(), {
  fallback: null,
})
const ShortcutsDialog = createLazyComponent(
  async () => ({ default: (await (await loadScreenImports()).helpDialogs()).ShortcutsDialog }),
  { fallback: null },
)
const TeamDialog = createLazyComponent(async () => (await loadScreenImports()).teamDialog(), {
  fallback: null,
})

/** Shows the dialog that is open, if any. The code of each dialog is loaded on first use. */
export function Dialogs(): React.JSX.Element {
  const dialog = useDialog()
  return (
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
