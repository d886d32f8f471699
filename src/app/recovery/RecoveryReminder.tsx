import { t } from '../../i18n/index.ts'
import { Button, ButtonLink } from '../../ui/Button.tsx'
import { updateRecovery, useRecovery } from '../base/routing/recovery.ts'
import styles from './Recovery.module.css'

/** Leads back from the views that provide the values, where Install would start an empty cluster. */
export default function RecoveryReminder(): React.JSX.Element | null {
  const isRecovering = useRecovery(({ awaits }) => awaits !== '')
  if (!isRecovering) return null
  return (
    <p className={styles['reminder']}>
      {t`Do not reinstall yet.`}
      <ButtonLink href="#recovery">{t`Back to the recovery`}</ButtonLink>
      <Button onClick={() => updateRecovery({ awaits: '' })}>{t`End the recovery`}</Button>
    </p>
  )
}
