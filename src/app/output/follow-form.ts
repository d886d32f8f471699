import { useEffect } from 'react'
import { create } from 'zustand'
import { isSameJson, formatPath, isPathPrefix, createYamlLocator, type Path } from '../../core/index.ts'
import { findBlocks, hidesLine } from '../../editor/blocks.ts'
import type { LineRequest } from '../../editor/CodePane.tsx'
import { toEditorText } from '../../editor/text.ts'
import { steps } from '../../wizard/steps/index.ts'
import { findFormLocations, listStepFields, valueEditingSteps } from '../../wizard/steps/field-index.ts'
import { readView, useView } from '../base/routing/route.ts'
import { useLastFocusedField } from '../base/state/last-focused-field.ts'
import { notify } from '../base/state/notices.ts'
import {
  getWizardState,
  subscribeBeforePaint,
  useWizard,
  selectValuesText,
  type WizardState,
} from '../base/state/store.ts'
import { compareFiles, type ValuesDifference, type PathTest } from './changed-lines.ts'
import { generatedManifestPattern } from './long-blocks.ts'
import { messages } from './messages.ts'
import { subscribeToFieldChoice } from './on-field-chosen.ts'
import type { Config } from '../../core/config.ts'
import { useRevealRequest } from '../base/routing/reveal-in-output.ts'

// Makes the values editor follow the form. It decides which lines to mark and scroll to, for the current
// step, the field in use, or the last change.

interface EditorHighlight {
  readonly highlightedLines: readonly number[]
  /** The lines below which settings were removed. */
  readonly linesAboveRemovals: readonly number[]
  /**
   * A request to scroll. With a `place`, it only scrolls; without one, it also moves the focus to the line.
   */
  readonly lineRequest: LineRequest | null
  /** The path that is shown below the editor. */
  readonly caption: string
  /** Whether the last action removed the setting at that path, or a part of it. */
  readonly removed: 'all' | 'part' | null
}

const noLines: readonly number[] = []
const noHighlight: EditorHighlight = {
  highlightedLines: noLines,
  linesAboveRemovals: noLines,
  lineRequest: null,
  caption: '',
  removed: null,
}
const store = create<EditorHighlight>()(() => noHighlight)
const stepIds = steps.map(({ id }) => id)

/** The step or view to which the marks belong. */
let markedView: string | null = null

function setHighlight(highlight: Partial<EditorHighlight>): void {
  markedView = readView(stepIds)
  store.setState({ ...noHighlight, ...highlight })
}

const readText = (state: WizardState): string => toEditorText(selectValuesText(state))
const locate = (path: Path) => createYamlLocator(readText(getWizardState()))(path)

/** The line of a setting; null if the file does not have it. */
function findLine(path: Path): number | null {
  const place = locate(path)
  // If the file lacks the setting, the locator returns its nearest parent, which has a smaller depth.
  return place?.depth === path.length ? place.startLine : null
}

/** The first line of the block around a step's first setting in the file; 1 if the file has none of them. */
function findStepLine(id: string): number {
  // The choice of the store is a table, not a field.
  if (id === 'backing-store') return findLine(['controlPlane', 'backingStore']) ?? 1
  const step = valueEditingSteps.find((page) => page.id === id)
  const paths = step ? listStepFields(step).map(({ path }) => path.split('.')) : []
  const firstPath = paths.find((path) => findLine(path) !== null)
  return (firstPath && findLine(firstPath.slice(0, -1))) ?? 1
}

function showField(path: Path): void {
  const [line, caption] = [findLine(path), formatPath(path)]
  setHighlight(
    line === null
      ? { caption }
      : { caption, highlightedLines: [line], lineRequest: { line, scrollOnlyAlignment: 'middle' } },
  )
}

/** The path of the field in use, as long as it has the focus. */
const findFocusedPath = (): Path | null =>
  document.activeElement?.closest('[data-path]') ? useLastFocusedField.getState().path : null

/** Scrolls to what matters in a step or view that has just been opened. */
function showView(view: string): void {
  const { lineRequest } = store.getState()
  const path = findFocusedPath()
  // Repeat the last scroll request, as a new object. The text could not scroll while it was hidden: behind
  // another tab, or behind the form on a phone.
  if (view === markedView || view === 'output')
    store.setState({ lineRequest: lineRequest && { ...lineRequest } })
  // A field can be used before the file can be written.
  else if (path && findLine(path) !== null) showField(path)
  else
    setHighlight(
      stepIds.includes(view) ? { lineRequest: { line: findStepLine(view), scrollOnlyAlignment: 'top' } } : {},
    )
}

/**
 * Ranks changed settings: the user looks first for those of the field in use, and then for those of the step.
 */
function listPreferences(): readonly PathTest[] {
  const [field, view] = [findFocusedPath() ?? [], readView(stepIds)]
  return [
    (path) => field.length > 0 && (isPathPrefix(field, path) || isPathPrefix(path, field)),
    (path) => findFormLocations(path).some(({ stepId }) => stepId === view),
  ]
}

/** If the only changed setting is a line in one of our folded blocks, the caption ends with that line. */
function quoteFoldedLine(text: string, { lines, gaps, main }: ValuesDifference): string {
  const blocks = findBlocks(text, generatedManifestPattern)
  const [line, secondLine] = lines.filter((number) => blocks.some((block) => hidesLine(block, number)))
  const isOnlyLine = line !== undefined && secondLine === undefined && gaps.length === 0
  if (!isOnlyLine || line !== main?.line) return ''
  const lineWithoutIndent = text.split('\n')[line - 1]?.replace(/^[ -]+/, '')
  return ` › ${lineWithoutIndent}`
}

function showChange(before: string, after: string): void {
  const change = compareFiles(before, after, listPreferences())
  const { lines, gaps, main } = change
  if (!main) return setHighlight({})
  const { highlightedLines } = store.getState()
  // The same lists spare the editor a second update while the user types in one line.
  const isSameLine = lines.length === 1 && gaps.length === 0 && isSameJson(highlightedLines, lines)
  const removed = main.isRemoved && findLine(main.path) === null ? 'all' : 'part'
  setHighlight({
    highlightedLines: isSameLine ? highlightedLines : lines,
    linesAboveRemovals: gaps.length > 0 ? gaps : noLines,
    lineRequest: { line: main.line, lastLine: main.lastLine, scrollOnlyAlignment: 'middle' },
    caption: main.path.length > 0 ? formatPath(main.path) + quoteFoldedLine(after, change) : '',
    removed: main.isRemoved && main.path.length > 0 ? removed : null,
  })
}

const isRenamed = ({ release: before }: Config, { release: after }: Config): boolean =>
  before.name !== after.name || before.namespace !== after.namespace

/** Name and namespace are not settings: the first comments of the file state them. */
function showRenaming(before: string, after: string): void {
  const { lines } = compareFiles(before, after, [])
  setHighlight({
    highlightedLines: lines,
    lineRequest: { line: lines[0] ?? 1, scrollOnlyAlignment: 'middle' },
  })
}

/**
 * Checks whether the form has changed the values while the editor still shows a text that cannot be parsed.
 */
const isHiddenByInvalidText = (before: Config, after: Config): boolean =>
  after.invalidText !== null &&
  after.invalidText === before.invalidText &&
  !isSameJson(after.overrides, before.overrides)

let isNextChangeTyped = false

/**
 * Announces that the next change comes from the editor itself, so that it is neither marked nor scrolled to.
 */
export function announceTyping(): void {
  isNextChangeTyped = true
}

function followAction(before: WizardState, after: WizardState): void {
  if (after.config === before.config) return
  if (isHiddenByInvalidText(before.config, after.config))
    notify({ tone: 'info', text: messages.waitsForRepair() })
  const wasTyped = isNextChangeTyped
  isNextChangeTyped = false
  if (!before.areRulesLoaded) return
  // An empty undo history means that the whole config was replaced.
  const isOtherConfig = after.undoStack.length === 0 && after.redoStack.length === 0
  const focusedPath = findFocusedPath()
  if (wasTyped || isOtherConfig) setHighlight({})
  else if (isRenamed(before.config, after.config)) showRenaming(readText(before), readText(after))
  else if (selectValuesText(after) !== selectValuesText(before)) showChange(readText(before), readText(after))
  else if (focusedPath && findLine(focusedPath) !== null) showField(focusedPath)
  else setHighlight({})
}

let isFollowing = false

/** Follows actions and the field in use, whichever came last. It goes on while another tab is selected. */
function startFollowing(): void {
  if (isFollowing) return
  isFollowing = true
  let previousState = getWizardState()
  subscribeBeforePaint((state) => {
    const before = previousState
    previousState = state
    followAction(before, state)
  })
  subscribeToFieldChoice(showField)
}

/**
 * The last scroll request that was handled. The pane must not take the focus again when its tab is selected.
 */
let handledRequest: unknown = null

/** Follows the step, the field in use, the last change, and requests for a line. */
export function useEditorHighlight(): EditorHighlight {
  const view = useView(stepIds)
  const ready = useWizard((state) => state.areRulesLoaded)
  const request = useRevealRequest()
  useEffect(startFollowing, [])
  useEffect(() => (ready ? showView(view) : undefined), [view, ready])
  useEffect(() => {
    if (!request || request === handledRequest) return
    handledRequest = request
    const { target } = request
    const line = typeof target === 'number' ? target : locate(target)?.startLine
    const caption = typeof target === 'number' ? '' : formatPath(target)
    if (line !== undefined) setHighlight({ highlightedLines: [line], lineRequest: { line }, caption })
  }, [request])
  // The returned function runs when the pane is closed.
  useEffect(() => forgetFocusRequest, [])
  return store()
}

/** A request that has moved the focus to a line only scrolls there when the pane is shown again. */
function forgetFocusRequest(): void {
  store.setState(({ lineRequest }) => ({
    lineRequest: lineRequest && { scrollOnlyAlignment: 'middle', ...lineRequest },
  }))
}
