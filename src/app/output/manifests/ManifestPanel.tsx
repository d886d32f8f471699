import { useState } from 'react'
import { t } from '../../../i18n/index.ts'
import { Button } from '../../../ui/Button.tsx'
import styles from './OriginPanel.module.css'
import { useRenderingWarning } from './RenderingNotes.tsx'
import { useReaderMode } from '../../base/components/ReaderMode.tsx'

interface ManifestPanelProps {
  /** The origin of the current line. */
  readonly children: React.ReactNode
  readonly footer: React.ReactNode
}

/**
 * The panel below the manifests. Its height does not depend on the current line. A short window shows only
 * its first row, until the user asks for the details.
 */
export function ManifestPanel({ children, footer }: ManifestPanelProps): React.JSX.Element {
  const [isExpanded, setExpanded] = useState(false)
  const warning = useRenderingWarning()
  // It would interrupt each line that is read.
  const liveness = useReaderMode() ? 'off' : 'polite'
  return (
    <div className={styles['frame']} data-expanded={isExpanded}>
      <section className={styles['panel']} aria-label={t`Where this line comes from`} aria-live={liveness}>
        {children}
      </section>
      <Button
        className={styles['more']}
        variant="link"
        aria-expanded={isExpanded}
        trailingIcon={warning ? 'warning' : undefined}
        onClick={() => setExpanded(!isExpanded)}
      >
        {t`Details`}
      </Button>
      <div className={styles['footer']}>{footer}</div>
      {warning && <p className={styles['warning']}>{warning}</p>}
    </div>
  )
}
