import { t } from '../i18n/index.ts'
import { editorFont, monaco } from './monaco.ts'
import { findMinimalEdit } from './text.ts'

// Creates and configures the Monaco editor for YAML, and connects its keys to the page.

/**
 * Creates the element for popups and hovers. It is outside the editor's container, which would clip them, but
 * in the same `section`, so that screen readers find them in the same region of the page.
 */
function createPopupLayer(container: HTMLElement): HTMLElement {
  const popupLayer = document.createElement('div')
  // Monaco's styles depend on this class.
  popupLayer.className = 'monaco-editor'
  popupLayer.translate = false
  popupLayer.style.position = 'absolute'
  const region = container.closest('section') ?? document.body
  region.append(popupLayer)
  return popupLayer
}

export type Editor = monaco.editor.IStandaloneCodeEditor

/** The name is all that a screen reader says about an editor outside its mode. */
export const describeReaderMode = (): string =>
  t`To hear the lines, press Shift+Tab and turn on Screen reader mode.`

/** Returns the accessible name of an editor, which also says how to leave it. */
function formatAccessibleName({ label, canWrite, isForReader }: EditorKind): string {
  const keys = canWrite
    ? t`Tab leaves the editor until you type; then press Escape first.`
    : t`Read only. Press Control M to let Tab leave the editor.`
  return isForReader ? `${label}. ${keys}` : `${label}. ${describeReaderMode()} ${keys}`
}

/**
 * Turns off the marking of brackets, which would parse the text once more on each keystroke. The first option
 * must be written with a dot, because Monaco's text models do not see its nested form.
 */
const bracketMarkingOff = { 'bracketPairColorization.enabled': false, matchBrackets: 'never' } as const

const yamlEditorOptions: monaco.editor.IStandaloneEditorConstructionOptions = {
  // Tab moves the focus out of the editor instead of indenting.
  tabFocusMode: true,
  renderValidationDecorations: 'on',
  automaticLayout: true,
  minimap: { enabled: false },
  scrollBeyondLastLine: false,
  fontSize: 12.5,
  lineHeight: 18,
  fontFamily: editorFont,
  fontLigatures: false,
  tabSize: 2,
  insertSpaces: true,
  detectIndentation: false,
  lineNumbersMinChars: 4,
  lineDecorationsWidth: 0,
  ...bracketMarkingOff,
  guides: { indentation: false },
  // A folded line would look like a changed one.
  foldingHighlight: false,
  occurrencesHighlight: 'off',
  selectionHighlight: false,
  renderLineHighlight: 'none',
  // By default, Monaco draws the spaces of a selection in a layer that reads every visible line on each
  // keystroke.
  experimentalWhitespaceRendering: 'off',
  renderFinalNewline: 'off',
  overviewRulerLanes: 2,
  overviewRulerBorder: false,
  hideCursorInOverviewRuler: true,
  padding: { top: 6, bottom: 14 },
  fixedOverflowWidgets: true,
  wordBasedSuggestions: 'off',
  quickSuggestions: { other: 'on', strings: 'on', comments: 'off' },
  suggest: { showWords: false, showSnippets: false },
  suggestSelection: 'first',
  // After a value that is typed in full, Enter starts a new line.
  acceptSuggestionOnEnter: 'smart',
  unicodeHighlight: { ambiguousCharacters: false },
  scrollbar: {
    alwaysConsumeMouseWheel: false,
    useShadows: false,
    // Otherwise, folding the longest line at the end of the text shifts the lines against their numbers.
    ignoreHorizontalScrollbarInContentHeight: true,
  },
}

/**
 * Never for everybody, because it changes Find, Compare and Ctrl+Right on Windows. With `editContext`, a late
 * event on a busy computer would cut the selection to 1,001 characters.
 */
const readerOptions = { accessibilitySupport: 'on', editContext: false } as const

/** Monaco passes these options on to every later editor, so they must also be taken back. */
export const nonReaderOptions = { accessibilitySupport: 'auto', editContext: true } as const

/** Monaco would give a text without line ends those of the system, but our offsets and edits assume LF. */
export function createYamlModel(text: string): monaco.editor.ITextModel {
  const model = monaco.editor.createModel(text, 'yaml')
  model.setEOL(monaco.editor.EndOfLineSequence.LF)
  return model
}

interface EditorKind {
  readonly label: string
  readonly canWrite: boolean
  readonly isForReader: boolean
}

/** Creates a YAML editor. Tab leaves it until the user types. */
export function createEditor(container: HTMLElement, { label, canWrite, isForReader }: EditorKind): Editor {
  const popupLayer = createPopupLayer(container)
  const model = createYamlModel('')
  const editor = monaco.editor.create(container, {
    ...yamlEditorOptions,
    ...(isForReader ? readerOptions : nonReaderOptions),
    model,
    ariaLabel: formatAccessibleName({ label, canWrite, isForReader }),
    readOnly: !canWrite,
    domReadOnly: !canWrite,
    overflowWidgetsDomNode: popupLayer,
  })
  // The editor's height changes while the user types, as the diagram above it and the message below it do.
  // This keeps the cursor in view, unless the editor has scrolled elsewhere, as to the lines of a merged
  // paste.
  let lastHeight = editor.getLayoutInfo().height
  editor.onDidLayoutChange(({ height }) => {
    const cursor = editor.hasTextFocus() ? editor.getPosition() : null
    const top = cursor ? editor.getTopForLineNumber(cursor.lineNumber) - editor.getScrollTop() : -1
    if (cursor && top >= 0 && top <= lastHeight)
      editor.revealPosition(cursor, monaco.editor.ScrollType.Immediate)
    lastHeight = height
  })
  editor.onDidDispose(() => popupLayer.remove())
  return editor
}

/** The callbacks through which an editable editor reports to the page. */
export interface EditorCallbacks {
  /** Receives the complete text after each edit by the user. Only Monaco reports `isFromCodeEditor`. */
  readonly onEdit: (text: string, isFromCodeEditor?: boolean) => void
  /** Form and text share one undo history, which replaces that of the editor. */
  readonly onUndo: () => void
  readonly onRedo: () => void
}

interface KeyCallbacks extends Omit<EditorCallbacks, 'onEdit'> {
  /** Tells whether the current change of the text comes from the keyboard, and not from the form. */
  readonly isUserTyping: () => boolean
}

/** A condition in Monaco's own syntax: Escape has no popup, selection, extra cursor or snippet to close. */
const nothingToCloseCondition =
  '!suggestWidgetVisible && !findWidgetVisible && !editorHasSelection && !editorHasMultipleSelections && !markersNavigationVisible && !inSnippetMode && !parameterHintsVisible'

/**
 * Connects the editor's undo and redo keys to the page, and makes Tab indent only while the user types.
 * Returns a function to unbind.
 */
export function bindEditingKeys(editor: Editor, { onUndo, onRedo, isUserTyping }: KeyCallbacks): () => void {
  const { CtrlCmd, Shift } = monaco.KeyMod
  const { KeyZ, KeyY, Escape } = monaco.KeyCode
  editor.addCommand(CtrlCmd | KeyZ, onUndo)
  editor.addCommand(CtrlCmd | Shift | KeyZ, onRedo)
  editor.addCommand(CtrlCmd | KeyY, onRedo)
  const letTabLeaveEditor = (): void => editor.updateOptions({ tabFocusMode: true })
  const letTabIndent = (): void => editor.updateOptions({ tabFocusMode: false })
  editor.addCommand(Escape, letTabLeaveEditor, nothingToCloseCondition)
  const blurListener = editor.onDidBlurEditorText(letTabLeaveEditor)
  const typingListener = editor.onDidChangeModelContent(() => {
    // The focus alone does not prove typing: a change from the form can arrive after the user has tabbed into
    // the editor.
    if (editor.hasTextFocus() && isUserTyping()) letTabIndent()
  })
  const enterListener = editor.onKeyDown(({ keyCode }) => {
    if (keyCode === monaco.KeyCode.Enter) tokenizeUpToCursor(editor)
  })
  return () => {
    enterListener.dispose()
    blurListener.dispose()
    typingListener.dispose()
  }
}

/**
 * Enter indents only if the lines above have their tokens, which Monaco computes when the page is idle. Its
 * public API cannot ask for them sooner.
 */
function tokenizeUpToCursor(editor: Editor): void {
  const model = editor.getModel() as { tokenization?: { forceTokenization: (line: number) => void } } | null
  model?.tokenization?.forceTokenization(editor.getPosition()?.lineNumber ?? 1)
}

/**
 * Changes a model with the smallest possible edit, which preserves cursor, selection, scroll position and
 * folding.
 */
export function updateModelText(model: monaco.editor.ITextModel, text: string): void {
  const edit = findMinimalEdit(model.getValue(), text)
  if (!edit) return
  const start = model.getPositionAt(edit.start)
  const end = model.getPositionAt(edit.end)
  model.applyEdits([{ range: monaco.Range.fromPositions(start, end), text: edit.text }])
}

/**
 * Makes Ctrl+F open the editor's search from anywhere in its region of the page. The browser's search would
 * see only the lines that are drawn.
 */
export function bindFindKey(editor: Editor): void {
  const region = editor.getContainerDomNode().closest('section')
  if (!region) return
  // A click on plain text, or on a button in Safari, focuses nothing. If the region took the focus instead,
  // Page Down would no longer scroll the list that was clicked.
  let isLastClickInside = region.matches(':hover')
  const noteClick = ({ target }: Event): void => void (isLastClickInside = region.contains(target as Node))
  // Monaco chooses its own keys in the same way.
  const isMac = navigator.userAgent.includes('Macintosh')
  const openSearch = (event: KeyboardEvent): void => {
    const { key, ctrlKey, metaKey, altKey, shiftKey, target } = event
    const isFindKey =
      key.toLowerCase() === 'f' && metaKey === isMac && ctrlKey !== isMac && !altKey && !shiftKey
    const isInside = target === document.body ? isLastClickInside : region.contains(target as Node)
    if (!isFindKey || !isInside || event.defaultPrevented || (target as Element).closest('dialog')) return
    event.preventDefault()
    editor.focus()
    editor.trigger('keyboard', 'actions.find', null)
  }
  const listenerController = new AbortController()
  const { signal } = listenerController
  document.addEventListener('pointerdown', noteClick, { capture: true, signal })
  document.addEventListener('keydown', openSearch, { signal })
  editor.onDidDispose(() => listenerController.abort())
}
