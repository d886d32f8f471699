import { openDialog, useDialog } from '../base/state/open-dialog.ts'
import { lazyWithPreload } from '../base/loading/first-paint.tsx'
import { LazyPart } from '../base/components/LazyPart.tsx'

const AboutDialog = lazyWithPreload(
  async () => ({ default: (await import('./HelpDialogs.tsx')).AboutDialog }),
  null,
)
const ChartDialog = lazyWithPreload(() => import('../packages/ChartDialog.tsx'), null)
const HostDialog = lazyWithPreload(() => import('../host/HostDialog.tsx'), null)
const SaveDialog = lazyWithPreload(() => import('../export/SaveDialog.tsx'), null)
const ShareNote = lazyWithPreload(() => import('../share/ShareNote.tsx'), null)
const ShortcutsDialog = lazyWithPreload(
  async () => ({ default: (await import('./HelpDialogs.tsx')).ShortcutsDialog }),
  null,
)
const TeamDialog = lazyWithPreload(() => import('../team/TeamDialog.tsx'), null)

const close = (): void => openDialog(null)

/** The open dialog, if any. Each is loaded on first use. */
export function Dialogs(): React.JSX.Element {
  const open = useDialog()
  return (
    <LazyPart quiet>
      {open?.name === 'about' && <AboutDialog onClose={close} />}
      {open?.name === 'chart' && <ChartDialog differences={open.differences} onClose={close} />}
      {open?.name === 'host' && <HostDialog onClose={close} />}
      {open?.name === 'running' && <HostDialog onClose={close} isForClusters />}
      {open?.name === 'save' && <SaveDialog parcel={open.parcel} onClose={close} />}
      {open?.name === 'share' && <ShareNote isCopied={open.isCopied} onClose={close} />}
      {open?.name === 'shortcuts' && <ShortcutsDialog onClose={close} />}
      {open?.name === 'team' && <TeamDialog onClose={close} />}
    </LazyPart>
  )
}
