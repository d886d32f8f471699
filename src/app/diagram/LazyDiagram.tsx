import { useId, useState } from 'react'
import { waitForRuleChunks } from '../base/loading/first-paint.ts'
import { usePrecomputedResults } from '../base/loading/precomputed-results.ts'
import { useIsNarrowScreen } from '../base/state/output-view.ts'
import styles from './LazyDiagram.module.css'
import { createComponentLoadedAfterPaint } from '../base/loading/lazy-component.tsx'

// Loads the diagram of the pods after the first paint. Until then, a new visitor sees static HTML of the
// diagram, with its buttons disabled.
//
// The page has two diagrams: the main one in the output pane, and one in the first step for narrow screens.
// Each has a "slot", which is the element that holds its static HTML.

/** The placeholder has the height of the diagram, to avoid a layout shift. */
const placeholder = <div className={styles['frame']} aria-busy="true" />

// The diagram needs the templates of the chart to know the pods. These load in the same chunks as the rules.
const Diagram = createComponentLoadedAfterPaint(() => import('./Diagram.tsx'), {
  fallback: placeholder,
  waitBeforeImport: waitForRuleChunks,
})
export const preloadDiagram = Diagram.preload

interface LazyDiagramProps {
  /** True for the diagram in the first step, which is shown only on narrow screens. */
  readonly isOnlyForNarrowScreens?: boolean
}

export function LazyDiagram({ isOnlyForNarrowScreens = false }: LazyDiagramProps): React.JSX.Element | null {
  // The build renders this component into the HTML of the page (SSR). When React hydrates that HTML in the
  // browser, `useId` returns the same ID as in the build. So the slot is already in the document then.
  const slotId = useId()
  // A diagram that is mounted later, such as after a change of tab, gets a new ID and finds no slot. It must
  // not render one, because that slot would be empty.
  const [isSlotInPage] = useState(() => import.meta.env.SSR || document.getElementById(slotId) !== null)
  // The width of the screen is watched only if it matters.
  const isNarrowScreen = useIsNarrowScreen({ isEnabled: isOnlyForNarrowScreens })
  // The build has computed results for the initial values, and the static HTML shows them. The page discards
  // these results when the values change, or when it has computed its own.
  const precomputedResults = usePrecomputedResults()
  const isStaticHtmlOutdated = precomputedResults === undefined

  if (isSlotInPage && !isStaticHtmlOutdated) {
    return <StaticDiagramSlot id={slotId} isOnlyForNarrowScreens={isOnlyForNarrowScreens} />
  }
  if (isOnlyForNarrowScreens && !isNarrowScreen) return null
  return <Diagram />
}

/**
 * An empty `dangerouslySetInnerHTML` makes React leave the existing children of an element alone when it
 * hydrates the page.
 */
const propsToKeepChildren = { dangerouslySetInnerHTML: { __html: '' }, suppressHydrationWarning: true }

interface StaticDiagramSlotProps {
  readonly id: string
  readonly isOnlyForNarrowScreens: boolean
}

/**
 * The attributes by which other code finds a slot in order to fill it. The "first verdict" is the page's name
 * for the results that the build has computed for the initial values.
 */
const slotMarkers = {
  /** The build draws the diagram into the element with this marker. */
  original: { 'data-first-verdict': 'picture' },
  /** In the browser, a script in `index.html` copies the original into the element with this marker. */
  copy: { 'data-first-verdict': 'copy' },
}

/** Holds the static HTML. It is a fieldset, because that can disable all buttons inside. */
function StaticDiagramSlot({ id, isOnlyForNarrowScreens }: StaticDiagramSlotProps): React.JSX.Element {
  const marker = isOnlyForNarrowScreens ? slotMarkers.copy : slotMarkers.original
  return <fieldset id={id} disabled {...marker} {...propsToKeepChildren} />
}
