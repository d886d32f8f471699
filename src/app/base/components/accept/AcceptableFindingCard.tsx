import { useState } from 'react'
import { t } from '../../../../i18n/index.ts'
import { createLazyComponent } from '../../loading/lazy-component.tsx'
import { useWizard } from '../../state/store.ts'
import { FindingCard } from '../FindingCard.tsx'

const AcceptDialog = createLazyComponent(() => import('./AcceptDialog.tsx'), { fallback: null })

/** A finding with its reason, and a link to accept it if that is allowed. */
export function AcceptableFindingCard({
  finding,
  links = [],
}: Omit<React.ComponentProps<typeof FindingCard>, 'isBrief'>): React.JSX.Element {
  const [isAcceptDialogOpen, setAcceptDialogOpen] = useState(false)
  const isFileParsable = useWizard((state) => state.config.invalidText === null)
  // Accepting a finding writes a comment next to its setting in the values file. A finding with a
  // `filePosition` points to a line and column instead of a setting.
  const pointsToSetting = !finding.filePosition
  // No comment makes Helm accept the file.
  const isRejectedByHelm = useWizard(
    ({ view }) => finding.severity === 'error' && view.helmRejections.length > 0,
  )
  const canBeAccepted = isFileParsable && !isRejectedByHelm && pointsToSetting && !finding.isEnforcedByTeam
  const acceptLink = { title: t`Accept…`, onClick: () => setAcceptDialogOpen(true) }
  return (
    <>
      <FindingCard finding={finding} links={canBeAccepted ? [...links, acceptLink] : links} />
      {isAcceptDialogOpen && <AcceptDialog finding={finding} onClose={() => setAcceptDialogOpen(false)} />}
    </>
  )
}
