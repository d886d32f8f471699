import { useEffect } from 'react'
import { create } from 'zustand'
import { type Config, equals, locator, type Path } from '../../core/index.ts'
import type { LineRequest } from '../../editor/CodePane.tsx'
import { toEditor } from '../../editor/text.ts'
import { steps } from '../../wizard/steps/index.ts'
import { fieldsOf, pages } from '../../wizard/steps/pages.ts'
import { useFieldInUse } from '../base/state/field-in-use.ts'
import { useReveal } from '../base/routing/place-finding.ts'
import { useView } from '../base/routing/route.ts'
import { notify } from '../base/state/notices.ts'
import { current, subscribeAtOnce, useWizard, valuesText } from '../base/state/store.ts'
import { changedLines } from './changed-lines.ts'
import { messages } from './messages.ts'

/** The place in the values file that the form is about. */
interface Followed {
  readonly markedLines: readonly number[]
  readonly reveal: LineRequest | null
}

const none: readonly number[] = []
const store = create<Followed>()(() => ({ markedLines: none, reveal: null }))
const ids = steps.map(({ id }) => id)

const locate = (path: Path) => locator(toEditor(valuesText(current())))(path)

/** The line of a setting; null if the file does not have it. */
function lineOf(path: Path): number | null {
  const place = locate(path)
  return place?.depth === path.length ? place.startLine : null
}

/** The first line of the block around a step's first setting in the file; 1 if the file has none of them. */
function lineOfStep(id: string): number {
  // The choice of the store is a table, not a field.
  if (id === 'backing-store') return lineOf(['controlPlane', 'backingStore']) ?? 1
  const step = pages.find((one) => one.id === id)
  const paths = step ? fieldsOf(step).map(({ path }) => path.split('.')) : []
  const first = paths.find((path) => lineOf(path) !== null)
  return (first && lineOf(first.slice(0, -1))) ?? 1
}

function showView(view: string): void {
  const { reveal } = store.getState()
  const { path } = useFieldInUse.getState()
  // A field can be used before the file can be written.
  const line = path && document.activeElement?.closest('[data-path]') ? lineOf(path) : null
  if (line !== null) store.setState({ markedLines: [line], reveal: { line, place: 'middle' } })
  else if (ids.includes(view))
    store.setState({ markedLines: none, reveal: { line: lineOfStep(view), place: 'top' } })
  // On phones, the text was hidden until now, and could not scroll.
  else if (view === 'output') store.setState({ reveal: reveal && { ...reveal } })
}

/** Whether the form has changed the values behind a text that cannot be read. */
const isWaiting = (before: Config, after: Config): boolean =>
  after.invalidText !== null &&
  after.invalidText === before.invalidText &&
  !equals(after.overrides, before.overrides)

/** Follows edits and the field in use, whichever came last. Returns a function to stop. */
function followFields(): () => void {
  let last = current()
  let changed = none
  /** A clicked control is reported as in use after its edit, which must stay in view. */
  let editedIn: Element | null = null
  const stopEdits = subscribeAtOnce((state) => {
    const before = last
    last = state
    if (isWaiting(before.config, state.config)) notify({ tone: 'info', text: messages.waitsForRepair() })
    if (valuesText(state) === valuesText(before) || !before.ready) return
    if (state.config.text !== before.config.text || state.config.invalidText !== null) {
      // The text was typed or replaced.
      changed = none
      store.setState({ markedLines: none, reveal: null })
      return
    }
    const { lines, main } = changedLines(valuesText(before), valuesText(state))
    const { path } = useFieldInUse.getState()
    const own = path && lines.length > 1 ? lineOf(path) : null
    const line = own !== null && lines.includes(own) ? own : main
    // The same list spares the editor a second update while the user types in one line.
    if (!equals(changed, lines)) changed = lines
    editedIn = document.activeElement
    store.setState({ markedLines: changed, reveal: line === null ? null : { line, place: 'middle' } })
  })
  const stopFields = useFieldInUse.subscribe(({ path }) => {
    if (!path || document.activeElement === editedIn) return
    editedIn = null
    const line = lineOf(path)
    if (line === null) store.setState({ markedLines: changed })
    else store.setState({ markedLines: [line], reveal: { line, place: 'middle' } })
  })
  return () => {
    stopEdits()
    stopFields()
  }
}

/** The last request that was answered. The pane must not take the focus again when its tab is selected. */
let answered: unknown = null

/** Follows the step, the field in use, the last change, and requests for a line. */
export function useFollowed(): Followed {
  const view = useView(ids)
  const ready = useWizard((state) => state.ready)
  const wanted = useReveal()
  useEffect(followFields, [])
  useEffect(() => (ready ? showView(view) : undefined), [view, ready])
  useEffect(() => {
    if (!wanted || wanted === answered) return
    answered = wanted
    const line = typeof wanted.at === 'number' ? wanted.at : locate(wanted.at)?.startLine
    if (line !== undefined) store.setState({ markedLines: [line], reveal: { line } })
  }, [wanted])
  // The text can change while another tab is in sight.
  useEffect(() => () => store.setState(store.getInitialState()), [])
  return store()
}
