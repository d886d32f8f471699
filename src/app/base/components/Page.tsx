import styles from './Page.module.css'

interface PageProps {
  /** Navigation buttons or a hint. */
  readonly footer?: React.ReactNode
  readonly children: React.ReactNode
}

/** A view in the middle column with scrollable content and a fixed footer. */
export function Page({ footer, children }: PageProps): React.JSX.Element {
  return (
    <>
      <div className={styles['body']}>{children}</div>
      {footer && <div className={styles['foot']}>{footer}</div>}
    </>
  )
}
