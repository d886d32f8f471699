import { useId, useState } from 'react'
import { afterRuleChunks, lazyAfterPaint } from '../base/loading/first-paint.tsx'
import { useFirstVerdict } from '../base/loading/first-verdict.ts'
import { useNarrow } from '../base/state/output-view.ts'
import styles from './LazyDiagram.module.css'

/** Has the height of the diagram, to avoid a layout shift. */
const frame = <div className={styles['frame']} aria-busy="true" />
const Diagram = lazyAfterPaint(() => import('./Diagram.tsx'), frame, afterRuleChunks)
export const preloadDiagram = Diagram.preload

/** React hydrates an element with these props without looking at its children. It never writes this text. */
const keepChildren = { dangerouslySetInnerHTML: { __html: '' }, suppressHydrationWarning: true }

/** The diagram. A new visitor first sees the one that the build has drawn, with its buttons disabled. */
export function LazyDiagram({ isForPhones = false }: { readonly isForPhones?: boolean }): React.ReactNode {
  const id = useId()
  const [isPrerendered] = useState(() => import.meta.env.SSR || document.getElementById(id) !== null)
  const isPhone = useNarrow(isForPhones)
  if (useFirstVerdict() && isPrerendered)
    return (
      <fieldset id={id} disabled data-first-verdict={isForPhones ? 'copy' : 'picture'} {...keepChildren} />
    )
  return (isPhone || !isForPhones) && <Diagram />
}
