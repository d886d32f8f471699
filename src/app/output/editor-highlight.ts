import { isSameJson, formatPath, createYamlLocator, type Path } from '../../core/index.ts'
import { findAutoFoldRanges, isFoldHidingLine } from '../../editor/fold-ranges.ts'
import type { LineRequest } from '../../editor/CodePane.tsx'
import { stripBomAndCrlf } from '../../editor/text.ts'
import { listStepFields, valueEditingSteps } from '../../wizard/steps/field-index.ts'
import { getWizardState, selectValuesText, type WizardState } from '../base/state/store.ts'
import type { ValuesDifference } from './changed-lines.ts'
import { generatedManifestPattern } from './generated-manifest-pattern.ts'

// Computes which lines of the values file the editor should highlight and scroll to for a setting, a step of
// the wizard, or a change. Line numbers start at 1.

export interface EditorHighlight {
  readonly highlightedLines: readonly number[]
  /** The lines below which settings were removed. */
  readonly linesAboveRemovals: readonly number[]
  /** The line to scroll to, and whether the editor takes the focus. */
  readonly lineRequest: LineRequest | null
  /** The path that is shown below the editor. */
  readonly pathLabel: string
  /**
   * Says whether the last action removed all of the setting in `pathLabel`, or a part of it; null if it
   * removed nothing there.
   */
  readonly removalExtent: 'all' | 'part' | null
}

const noLines: readonly number[] = []

export const emptyEditorHighlight: EditorHighlight = {
  highlightedLines: noLines,
  linesAboveRemovals: noLines,
  lineRequest: null,
  pathLabel: '',
  removalExtent: null,
}

/** Asks the editor to scroll a line to the top or the middle, and to leave the focus where it is. */
function requestScroll(line: number, alignment: 'top' | 'middle'): LineRequest {
  return { line, scrollOnlyAlignment: alignment }
}

/** Asks the editor to scroll to a line, and to take the focus. */
function requestScrollAndFocus(line: number): LineRequest {
  return { line }
}

/** Highlights the line of a setting. If the file lacks the setting, only its path is shown. */
export function buildSettingHighlight(path: Path): EditorHighlight {
  const line = findSettingLine(path)
  const pathLabel = formatPath(path)
  if (line === null) return { ...emptyEditorHighlight, pathLabel }
  return {
    ...emptyEditorHighlight,
    pathLabel,
    highlightedLines: [line],
    lineRequest: requestScroll(line, 'middle'),
  }
}

/** Scrolls to the settings of a step, or to the start of the file if it has none of them. */
export function buildStepHighlight(stepId: string): EditorHighlight {
  const line = findStepLine(stepId) ?? 1
  return { ...emptyEditorHighlight, lineRequest: requestScroll(line, 'top') }
}

/**
 * Highlights a line, or the line nearest to a setting, and moves the focus there. Returns null if there is no
 * such line.
 */
export function buildLinkTargetHighlight(lineOrPath: number | Path): EditorHighlight | null {
  const isLineNumber = typeof lineOrPath === 'number'
  const line = isLineNumber ? lineOrPath : locateSettingOrParent(lineOrPath)?.startLine
  if (line === undefined) return null
  const pathLabel = isLineNumber ? '' : formatPath(lineOrPath)
  return {
    ...emptyEditorHighlight,
    highlightedLines: [line],
    lineRequest: requestScrollAndFocus(line),
    pathLabel,
  }
}

/**
 * Highlights the lines that change with the name or namespace of the release. Those lines are the first
 * comments of the file, and not settings, so there is no path to show.
 */
export function buildRenamingHighlight({ changedLines }: ValuesDifference): EditorHighlight {
  const lineRequest = requestScroll(changedLines[0] ?? 1, 'middle')
  return { ...emptyEditorHighlight, highlightedLines: changedLines, lineRequest }
}

/**
 * Highlights all changed lines. An action can change the file in several places, so the editor scrolls to the
 * `mainChange`, which is the most relevant of them.
 */
export function buildChangeHighlight(
  difference: ValuesDifference,
  newText: string,
  currentHighlight: EditorHighlight,
): EditorHighlight {
  const { changedLines, linesAboveRemovals, mainChange } = difference
  if (!mainChange) return emptyEditorHighlight
  const hasRemovals = linesAboveRemovals.length > 0
  const hasPath = mainChange.path.length > 0
  // While the user types into one field, the same line changes again and again. Reusing the same arrays
  // spares the editor an update.
  const isSameLineAgain =
    changedLines.length === 1 && !hasRemovals && isSameJson(currentHighlight.highlightedLines, changedLines)
  return {
    highlightedLines: isSameLineAgain ? currentHighlight.highlightedLines : changedLines,
    linesAboveRemovals: hasRemovals ? linesAboveRemovals : noLines,
    lineRequest: { ...requestScroll(mainChange.firstLine, 'middle'), lastLine: mainChange.lastLine },
    pathLabel: hasPath ? formatPath(mainChange.path) + quoteFoldedChange(newText, difference) : '',
    removalExtent: hasPath && mainChange.isRemoved ? getRemovalExtent(mainChange.path) : null,
  }
}

/**
 * `path` is the setting in which lines were removed, such as a list that has lost some or all of its items.
 */
function getRemovalExtent(path: Path): 'all' | 'part' {
  const isSomethingLeft = isSettingInValuesText(path)
  return isSomethingLeft ? 'part' : 'all'
}

/** Matches the spaces and list dashes at the start of a line. */
const indentationPattern = /^[ -]+/

/**
 * Returns a suffix for the path label that quotes the changed line, such as ` › replicas: 2`. The editor
 * folds generated manifests, so the user cannot see a change in them. The suffix is empty unless the main
 * change is the only line that changes inside the folds.
 */
function quoteFoldedChange(
  text: string,
  { changedLines, linesAboveRemovals, mainChange }: ValuesDifference,
): string {
  // A quoted line cannot show that something was removed.
  if (!mainChange || linesAboveRemovals.length > 0) return ''
  const folds = findAutoFoldRanges(text, generatedManifestPattern)
  const hiddenChangedLines = changedLines.filter((line) => folds.some((fold) => isFoldHidingLine(fold, line)))
  const isOnlyMainChangeHidden = isSameJson(hiddenChangedLines, [mainChange.firstLine])
  if (!isOnlyMainChangeHidden) return ''
  const lineText = text.split('\n')[mainChange.firstLine - 1]?.replace(indentationPattern, '')
  return ` › ${lineText}`
}

export function isSettingInValuesText(path: Path): boolean {
  return findSettingLine(path) !== null
}

export function selectValuesTextWithPlainLineBreaks(state: WizardState): string {
  return stripBomAndCrlf(selectValuesText(state))
}

/** Finds the first setting of a step that the file has, and returns the line of its parent key. */
function findStepLine(stepId: string): number | null {
  // This step selects the backing store in a table, which is not one of its fields.
  if (stepId === 'backing-store') return findSettingLine(['controlPlane', 'backingStore'])
  const step = valueEditingSteps.find(({ id }) => id === stepId)
  if (!step) return null
  const fieldPaths = listStepFields(step).map(({ path }) => path.split('.'))
  const firstPathInFile = fieldPaths.find(isSettingInValuesText)
  if (!firstPathInFile) return null
  const parentPath = firstPathInFile.slice(0, -1)
  return findSettingLine(parentPath)
}

/** Returns null if the file does not have the setting. */
function findSettingLine(path: Path): number | null {
  const location = locateSettingOrParent(path)
  // If only a parent was found, fewer keys were found than the path has.
  return location?.foundKeyCount === path.length ? location.startLine : null
}

/** Locates a setting in the current values file, or its nearest parent if the file lacks the setting. */
function locateSettingOrParent(path: Path) {
  const locate = createYamlLocator(selectValuesTextWithPlainLineBreaks(getWizardState()))
  return locate(path)
}
