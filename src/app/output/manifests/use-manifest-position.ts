import { useEffect, useLayoutEffect } from 'react'
import { create } from 'zustand'
import { type Manifest, memoizeRecent, type Path } from '../../../core/index.ts'
import { getShownMemberState } from '../../base/state/shown-cluster.ts'
import { subscribeToUserFieldFocus } from '../user-field-focus.ts'
import { type ManifestExplanation, findSettingLines } from './explain-lines.ts'
import type { ManifestChange } from './manifest-changes.ts'
import { findKindLineNumber, isControlPlane, type DisplayedManifest } from './manifest-objects.ts'
import { useRevealedSetting } from '../../base/routing/reveal-in-output.ts'

// Keeps track of the part of the manifests that the user is looking at, and finds its line numbers.

/** One of the changes that the last edit made to the manifests. */
interface ChangePosition {
  readonly kind: 'change'
  readonly changeIndex: number
}

/** The lines that a setting decides. They may form several runs of consecutive lines. */
interface SettingPosition {
  readonly kind: 'setting'
  readonly settingPath: Path
  readonly runIndex: number
}

/** A line to scroll to (`line`), or a line on which the user has put the cursor (`cursor`). */
interface LinePosition {
  readonly kind: 'line' | 'cursor'
  readonly lineNumber: number
}

export type ManifestPosition = ChangePosition | SettingPosition | LinePosition

/** The tab shows an outline of the objects, all their lines, or only the lines from the user's values. */
export type ViewMode = 'objects' | 'all' | 'yours'

interface Place {
  readonly viewMode: ViewMode
  readonly position: ManifestPosition | null
  /** The manifests for which `position` was set. An edit renders new ones, which discards it. */
  readonly manifests: readonly Manifest[] | null
}

/** It lasts while another tab is selected. */
const usePlace = create<Place>()(() => ({ viewMode: 'all', position: null, manifests: null }))

export const useViewMode = (): ViewMode => usePlace((place) => place.viewMode)
export const setViewMode = (viewMode: ViewMode): void => usePlace.setState({ viewMode })

/** The numbers of the lines that belong to a position. */
export interface PositionLines {
  readonly highlightedLines: readonly number[]
  /**
   * The line whose origin is explained. It is undefined if the position has no line, for example after a
   * whole object was removed.
   */
  readonly currentLine: number | undefined
}

let hasSubscribed = false

/**
 * Returns the current position and its setter. An edit moves the position to the first change, and focusing a
 * form field moves it to the lines of that setting, also while the tab is hidden.
 */
export function useManifestPosition(
  manifests: readonly Manifest[],
  objects: readonly DisplayedManifest[],
  changes: readonly ManifestChange[],
): readonly [ManifestPosition, (position: ManifestPosition) => void] {
  const place = usePlace()
  useEffect(() => {
    if (!hasSubscribed) subscribeToUserFieldFocus(showSetting)
    hasSubscribed = true
  }, [])
  useLayoutEffect(showRevealedSetting, [])
  const storedPosition = place.manifests === manifests ? place.position : null
  return [
    storedPosition ?? chooseDefaultPosition(objects, changes),
    (position) => usePlace.setState({ position, manifests }),
  ]
}

function showSetting(settingPath: Path): void {
  const { manifests } = getShownMemberState('first-member').view
  usePlace.setState({ position: { kind: 'setting', settingPath, runIndex: 0 }, manifests })
}

/** Carries out a click on "Show in the manifests", once. */
function showRevealedSetting(): void {
  const { path } = useRevealedSetting.getState()
  if (!path) return
  useRevealedSetting.setState({ path: null })
  showSetting(path)
  if (usePlace.getState().viewMode === 'objects') setViewMode('all')
}

const chooseDefaultPosition = memoizeRecent(
  (objects: readonly DisplayedManifest[], changes: readonly ManifestChange[]): ManifestPosition => {
    if (changes.length > 0) return { kind: 'change', changeIndex: 0 }
    const controlPlane = objects.find(isControlPlane)
    return { kind: 'line', lineNumber: controlPlane ? findKindLineNumber(controlPlane) : 1 }
  },
)

export function findPositionLines(
  position: ManifestPosition,
  changes: readonly ManifestChange[],
  explanation: ManifestExplanation | null,
): PositionLines {
  if (position.kind === 'setting') {
    const lineRuns = explanation ? findSettingLines(explanation, position.settingPath) : []
    return { highlightedLines: lineRuns.flat(), currentLine: lineRuns[position.runIndex]?.[0] }
  }
  if (position.kind === 'change') {
    const change = changes[position.changeIndex]
    return {
      highlightedLines: changes.flatMap(({ lineNumbers }) => lineNumbers),
      currentLine: change && chooseLineToExplain(change, explanation),
    }
  }
  return { highlightedLines: [position.lineNumber], currentLine: position.lineNumber }
}

/** Prefers the first changed line that comes from a setting. */
function chooseLineToExplain(
  change: ManifestChange,
  explanation: ManifestExplanation | null,
): number | undefined {
  const isFromSetting = (lineNumber: number): boolean => {
    const origins = explanation?.lines[lineNumber - 1]?.traces ?? []
    return origins.length > 0
  }
  return change.lineNumbers.find(isFromSetting) ?? change.lineNumbers[0] ?? change.lineAboveRemoval
}
