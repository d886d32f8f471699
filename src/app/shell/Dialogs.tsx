import { closeDialog, useDialog } from '../base/state/open-dialog.ts'
import { LazyPart } from '../base/components/LazyPart.tsx'
import { createLazyComponent } from '../base/loading/lazy-component.tsx'

// Nothing is shown while a dialog loads.
const AboutDialog = createLazyComponent(
  async () => ({ default: (await import('./HelpDialogs.tsx')).AboutDialog }),
  { fallback: null },
)
const ChartDialog = createLazyComponent(() => import('../packages/ChartDialog.tsx'), { fallback: null })
const HostDialog = createLazyComponent(() => import('../host/HostDialog.tsx'), { fallback: null })
const SaveDialog = createLazyComponent(() => import('../export/SaveDialog.tsx'), { fallback: null })
const ShareDialog = createLazyComponent(() => import('../share/ShareDialog.tsx'), { fallback: null })
const ShortcutsDialog = createLazyComponent(
  async () => ({ default: (await import('./HelpDialogs.tsx')).ShortcutsDialog }),
  { fallback: null },
)
const TeamDialog = createLazyComponent(() => import('../team/TeamDialog.tsx'), { fallback: null })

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
