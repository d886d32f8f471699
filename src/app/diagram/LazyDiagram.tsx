import { useId, useState } from 'react'
import { waitForRulesAndTemplates } from '../base/loading/first-paint.ts'
import { usePrecomputedResults } from '../base/loading/precomputed-results.ts'
import { useIsNarrowScreen } from '../base/state/output-view.ts'
import styles from './LazyDiagram.module.css'
import { createComponentLoadedAfterPaint } from '../base/loading/lazy-component.tsx'

// Loads the diagram of the pods after the first paint. Until then, a new visitor sees a copy that the build
// has drawn, with its buttons disabled.

/** Has the height of the diagram, to avoid a layout shift. */
const placeholder = <div className={styles['frame']} aria-busy="true" />
const Diagram = createComponentLoadedAfterPaint(() => import('./Diagram.tsx'), {
  fallback: placeholder,
  waitBeforeImport: waitForRulesAndTemplates,
})
export const preloadDiagram = Diagram.preload

/** React hydrates an element with these props without looking at its children. It never writes this text. */
const keepPrerenderedChildren = { dangerouslySetInnerHTML: { __html: '' }, suppressHydrationWarning: true }

/** If `isForPhones` is set, the diagram is shown only on narrow screens. */
export function LazyDiagram({ isForPhones = false }: { readonly isForPhones?: boolean }): React.ReactNode {
  const id = useId()
  const [isPrerendered] = useState(() => import.meta.env.SSR || document.getElementById(id) !== null)
  const isPhone = useIsNarrowScreen({ isEnabled: isForPhones })
  // While the check results from the build are valid, keep the drawing that the build put into the page.
  if (usePrecomputedResults() && isPrerendered)
    return (
      <fieldset
        id={id}
        disabled
        data-first-verdict={isForPhones ? 'copy' : 'picture'}
        {...keepPrerenderedChildren}
      />
    )
  const isShown = isPhone || !isForPhones
  return isShown && <Diagram />
}
