import { Component, Suspense } from 'react'
import { Button } from '../../../ui/Button.tsx'
import { Icon } from '../../../ui/Icon.tsx'
import { loadFailureMessages, reloadAfterLoadFailure, reportLoadFailure } from '../loading/load-failure.ts'
import styles from './LazyPart.module.css'

interface LazyPartProps {
  /**
   * Set this if the part has no space for an error message. A notice of the page then reports the failure.
   */
  readonly shouldHideInlineError?: boolean
  /**
   * Shown while a child suspends. Do not set it if the children contain prerendered inputs. React hydrates a
   * part with a fallback later than the rest of the page, and would overwrite what the user has entered in
   * between.
   */
  readonly loadingFallback?: React.ReactNode
  /** Replaces the children after a failure. It is used only with `shouldHideInlineError`. */
  readonly errorFallback?: React.ReactNode
  readonly children: React.ReactNode
}

/**
 * An error boundary for a lazily loaded part of the page. If the part fails, an error is shown, and the rest
 * of the page keeps working.
 */
export class LazyPart extends Component<LazyPartProps, { readonly failed: boolean }> {
  override state = { failed: false }

  static getDerivedStateFromError(): { failed: boolean } {
    return { failed: true }
  }

  override componentDidCatch(error: unknown): void {
    if (this.props.shouldHideInlineError) reportLoadFailure(error)
  }

  override render(): React.ReactNode {
    const { shouldHideInlineError = false, loadingFallback, errorFallback = null, children } = this.props
    if (!this.state.failed) {
      return loadingFallback ? <Suspense fallback={loadingFallback}>{children}</Suspense> : children
    }
    if (shouldHideInlineError) return errorFallback
    return (
      <div role="alert" className={styles['notice']}>
        <Icon name="error" />
        <div className={styles['words']}>{loadFailureMessages.text()}</div>
        <Button size="small" onClick={reloadAfterLoadFailure}>
          {loadFailureMessages.reload()}
        </Button>
      </div>
    )
  }
}
