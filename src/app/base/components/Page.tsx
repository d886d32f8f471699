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
      {footer && <PageFooter>{footer}</PageFooter>}
    </>
  )
}

/**
 * For a footer that outlasts its page. It is a group, because Orca otherwise replaces a link that vanishes
 * from it with the new title, and does not say that title.
 */
export function PageFooter({ children }: React.PropsWithChildren): React.JSX.Element {
  return (
    // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role
    <div role="group" className={styles['foot']}>
      {children}
    </div>
  )
}
