import { useMemo } from 'react'
import type { Fix } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { Button } from '../../../ui/Button.tsx'
import { StatusText } from '../../../ui/Panel.tsx'
import { Dialog } from '../../../ui/Dialog.tsx'
import { DiffLines } from '../../../ui/DiffLines.tsx'
import styles from './FixDialog.module.css'
import { useCloseOnNavigation } from '../routing/use-close-on-navigation.ts'
import { computeConfigAfterAction } from '../state/dispatch.ts'
import { getWizardState, deriveConfigView } from '../state/store.ts'

interface FixDialogProps {
  readonly fix: Fix
  readonly onApply: () => void
  readonly onClose: () => void
}

/** Previews what a fix changes in the values file. */
export function FixDialog({ fix, onApply, onClose }: FixDialogProps): React.JSX.Element {
  useCloseOnNavigation(onClose)
  const valuesYaml = useMemo(() => {
    const before = getWizardState().view.valuesYaml
    const fixedConfig = computeConfigAfterAction({ type: 'fix', patch: fix.patch })
    return { before, after: deriveConfigView(fixedConfig).valuesYaml }
  }, [fix])
  const actions = (
    <>
      <Button onClick={onClose}>{t`Cancel`}</Button>
      <Button variant="primary" onClick={onApply}>
        {t`Apply`}
      </Button>
    </>
  )
  return (
    <Dialog title={fix.title} onClose={onClose} actions={actions} isWide>
      <p
        className={styles['lead']}
      >{t`Review the changes before you apply them. You can undo them later.`}</p>
      {fix.caution && (
        <p className={styles['lead']}>
          <StatusText tone="warning">{fix.caution}</StatusText>
        </p>
      )}
      <DiffLines label={t`Changes to the values file`} before={valuesYaml.before} after={valuesYaml.after} />
    </Dialog>
  )
}
