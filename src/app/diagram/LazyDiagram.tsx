import { useId, useState } from 'react'
import { waitForRuleChunks } from '../base/loading/first-paint.ts'
import { usePrecomputedResults } from '../base/loading/precomputed-results.ts'
import { useIsNarrowScreen } from '../base/state/output-view.ts'
import styles from './LazyDiagram.module.css'
import { createComponentLoadedAfterPaint } from '../base/loading/lazy-component.tsx'

// Loads the diagram of the pods after the first paint. Until then, a new visitor sees static HTML of the
// diagram, which the build has put into the page, with its buttons disabled.

/** The placeholder has the height of the diagram, to avoid a layout shift. */
const placeholder = <div className={styles['frame']} aria-busy="true" />

// The diagram draws the pods that the chart's templates render, so it is of no use before they have loaded.
const Diagram = createComponentLoadedAfterPaint(() => import('./Diagram.tsx'), {
  fallback: placeholder,
  waitBeforeImport: waitForRuleChunks,
})
export const preloadDiagram = Diagram.preload

/**
 * A slot is an element that holds the static HTML. The page has two: one in the output pane, and one in the
 * first step for narrow screens. The build and a script find each slot by its marker, which is the value of
 * the attribute `data-first-verdict`.
 */
const slotMarkers = {
  /** During the build, `prerender.tsx` inserts the HTML into this slot. */
  filledByBuild: 'picture',
  /** In the browser, a script in `index.html` copies the HTML from the other slot into this one. */
  filledByScript: 'copy',
}

interface LazyDiagramProps {
  /** True for the second diagram on the page, which the first step shows only on narrow screens. */
  readonly isOnlyForNarrowScreens?: boolean
}

export function LazyDiagram({ isOnlyForNarrowScreens = false }: LazyDiagramProps): React.ReactNode {
  const slotId = useId()
  // The build always renders the slot. In a browser, only a diagram that hydrates the prerendered page finds
  // its slot. One that is mounted later, such as after a change of tab, would get an empty slot, so it
  // renders none.
  const [hasSlot] = useState(() => import.meta.env.SSR || document.getElementById(slotId) !== null)
  // The width of the screen is watched only if it matters.
  const isNarrowScreen = useIsNarrowScreen({ isEnabled: isOnlyForNarrowScreens })
  // The static HTML shows results that the build has computed. They are valid until the page has computed its
  // own results, or has other values.
  const areBuildResultsValid = usePrecomputedResults() !== undefined

  if (areBuildResultsValid && hasSlot) {
    const marker = isOnlyForNarrowScreens ? slotMarkers.filledByScript : slotMarkers.filledByBuild
    return <StaticDiagramSlot id={slotId} marker={marker} />
  }
  if (isOnlyForNarrowScreens && !isNarrowScreen) return null
  return <Diagram />
}

/**
 * An empty `dangerouslySetInnerHTML` makes React leave the existing children of an element alone when it
 * hydrates the page.
 */
const propsToKeepChildren = { dangerouslySetInnerHTML: { __html: '' }, suppressHydrationWarning: true }

/** Holds the static HTML. It is a fieldset, because that can disable all buttons inside. */
function StaticDiagramSlot({
  id,
  marker,
}: {
  readonly id: string
  readonly marker: string
}): React.JSX.Element {
  return <fieldset id={id} disabled data-first-verdict={marker} {...propsToKeepChildren} />
}
