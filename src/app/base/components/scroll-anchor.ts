import { deferDuringClick } from '../loading/defer-during-click.ts'

// Keeps the form control that the user works with at the same position on the screen while findings appear or
// vanish above it. The scroll anchoring of browsers is not enough: Safari has none, and the others stop at
// the end of the page.

/** Positions can be fractions of a pixel, so smaller differences are ignored. */
const tolerancePx = 1

interface AnchorElements {
  readonly control: HTMLElement
  /** The element whose position on the screen is kept: the control, or the wrapper of a text area. */
  readonly measuredElement: HTMLElement
  readonly scrollContainer: HTMLElement
  /** The first child of the scroll container. It gets a bottom margin if the page is too short. */
  readonly content: HTMLElement
}

/** Only one control is anchored at a time. */
let activeAnchor: ScrollAnchor | null = null

export function anchorEventTarget({ target }: React.SyntheticEvent, controlSelector: string): void {
  if (!(target instanceof Element)) return
  const control = target.closest<HTMLElement>(controlSelector)
  if (!control || activeAnchor?.elements.control === control) return
  const elements = findAnchorElements(control)
  if (!elements) return
  // The new anchor measures first, because stopping the previous one removes its margin, which may move the
  // control.
  const anchor = new ScrollAnchor(elements)
  activeAnchor?.stop()
  activeAnchor = anchor
  anchor.start()
}

/** Returns null if the control is not inside a scroll container. */
function findAnchorElements(control: HTMLElement): AnchorElements | null {
  // A long text area scrolls inside its wrapper.
  const textAreaWrapper = control.localName === 'textarea' ? control.parentElement : null
  const measuredElement = textAreaWrapper ?? control
  const scrollContainer = findScrollContainer(measuredElement)
  const content = scrollContainer?.firstElementChild
  if (!scrollContainer || !(content instanceof HTMLElement)) return null
  return { control, measuredElement, scrollContainer, content }
}

function findScrollContainer(element: Element): HTMLElement | null {
  for (let ancestor = element.parentElement; ancestor; ancestor = ancestor.parentElement) {
    const canScroll = /auto|scroll/.test(getComputedStyle(ancestor).overflowY)
    if (canScroll) return ancestor
  }
  return null
}

/** Scrolls after each change of the page so that one control stays where it was, until it loses the focus. */
class ScrollAnchor {
  readonly elements: AnchorElements
  readonly #contentObserver = new MutationObserver(() => this.#restorePosition())
  /** Where the top of the control should be, measured from the top of the window. */
  #targetTopPx = 0
  #lastScrollTopPx = 0
  #extraMarginPx = 0

  constructor(elements: AnchorElements) {
    this.elements = elements
    this.#recordPosition()
  }

  start(): void {
    const { control, scrollContainer } = this.elements
    scrollContainer.style.overflowAnchor = 'none'
    this.#contentObserver.observe(scrollContainer, { childList: true, characterData: true, subtree: true })
    scrollContainer.addEventListener('scroll', this.#recordPosition)
    control.addEventListener('blur', this.#handleBlur)
    this.#restorePosition()
  }

  /** Undoes `start`. It does nothing if this anchor has already been stopped. */
  stop(): void {
    if (activeAnchor !== this) return
    const { control, scrollContainer, content } = this.elements
    this.#contentObserver.disconnect()
    scrollContainer.removeEventListener('scroll', this.#recordPosition)
    control.removeEventListener('blur', this.#handleBlur)
    content.style.marginBlockEnd = ''
    scrollContainer.style.overflowAnchor = ''
    activeAnchor = null
  }

  /** Makes the current position of the control the one to keep. */
  readonly #recordPosition = (): void => {
    this.#targetTopPx = this.#measureTopPx()
    this.#lastScrollTopPx = this.elements.scrollContainer.scrollTop
  }

  readonly #handleBlur = (): void => {
    this.#contentObserver.disconnect()
    // Removing the margin may move the page, which must not happen in the middle of a click.
    deferDuringClick(() => this.stop())
  }

  #restorePosition(): void {
    const { control, scrollContainer } = this.elements
    if (!control.isConnected) return this.stop()
    // The user may have scrolled since the last scroll event, because that event arrives an animation frame
    // late. We move the target by that distance, so that we do not undo the user's scrolling.
    this.#targetTopPx -= this.#measureUserScrollPx()
    this.#scrollToTarget()
    this.#lastScrollTopPx = scrollContainer.scrollTop
  }

  /** Returns how far the user has scrolled down since the position was last recorded or restored. */
  #measureUserScrollPx(): number {
    const { scrollTop, clientHeight, scrollHeight } = this.elements.scrollContainer
    const scrolledDownPx = scrollTop - this.#lastScrollTopPx
    const isAtPageEnd = scrollTop + clientHeight >= scrollHeight - tolerancePx
    // A page that gets shorter scrolls up by itself, and is then at its end.
    const isCausedByShorterPage = scrolledDownPx <= 0 && isAtPageEnd
    return isCausedByShorterPage ? 0 : scrolledDownPx
  }

  #scrollToTarget(): void {
    const { scrollContainer, content } = this.elements
    if (Math.abs(this.#measureDriftPx()) < tolerancePx) return
    scrollContainer.scrollTop += this.#measureDriftPx()
    // If the control is still too low after scrolling, the page has ended. A margin makes room to scroll on.
    const isPageTooShort = this.#measureDriftPx() >= tolerancePx
    if (!isPageTooShort) return
    this.#extraMarginPx += scrollContainer.clientHeight
    content.style.marginBlockEnd = `${this.#extraMarginPx}px`
    scrollContainer.scrollTop += this.#measureDriftPx()
  }

  /** Returns how far the control is below its target. The result is negative if it is above. */
  #measureDriftPx(): number {
    return this.#measureTopPx() - this.#targetTopPx
  }

  #measureTopPx(): number {
    return this.elements.measuredElement.getBoundingClientRect().top
  }
}
