import { useEffect, useEffectEvent, useMemo, useState } from 'react'
import type { Path } from '../../../core/index.ts'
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

/**
 * A position with the objects for which it was set. An edit renders new objects, which discards the position.
 */
interface StoredPosition {
  readonly objects: readonly DisplayedManifest[]
  readonly position: ManifestPosition
}

/** The numbers of the lines that belong to a position. */
export interface PositionLines {
  readonly highlightedLines: readonly number[]
  /**
   * The line whose origin is explained. It is undefined if the position has no line, for example after a
   * whole object was removed.
   */
  readonly currentLine: number | undefined
}

/**
 * Returns the current position and its setter. An edit moves the position to the first change, and focusing a
 * form field moves it to the lines of that setting.
 */
export function useManifestPosition(
  objects: readonly DisplayedManifest[],
  changes: readonly ManifestChange[],
): readonly [ManifestPosition, (position: ManifestPosition) => void] {
  const [storedPosition, setStoredPosition] = useState(() => readRequestedPosition(objects))
  const setPosition = (position: ManifestPosition): void => setStoredPosition({ objects, position })
  const showSetting = useEffectEvent((settingPath: Path) => setPosition(buildSettingPosition(settingPath)))
  useEffect(() => {
    // The initial position may come from a click on "Show in the manifests". That request is cleared, so that
    // it does not apply again when this tab is next opened.
    useRevealedSetting.setState({ path: null })
    return subscribeToUserFieldFocus((settingPath) => showSetting(settingPath))
  }, [])
  const defaultPosition = useMemo(() => chooseDefaultPosition(objects, changes), [objects, changes])
  const position = storedPosition?.objects === objects ? storedPosition.position : defaultPosition
  return [position, setPosition]
}

/** Returns the position of the setting for which the user clicked "Show in the manifests", if any. */
function readRequestedPosition(objects: readonly DisplayedManifest[]): StoredPosition | null {
  const { path } = useRevealedSetting.getState()
  return path ? { objects, position: buildSettingPosition(path) } : null
}

function buildSettingPosition(settingPath: Path): SettingPosition {
  return { kind: 'setting', settingPath, runIndex: 0 }
}

function chooseDefaultPosition(
  objects: readonly DisplayedManifest[],
  changes: readonly ManifestChange[],
): ManifestPosition {
  if (changes.length > 0) return { kind: 'change', changeIndex: 0 }
  const controlPlane = objects.find(isControlPlane)
  return { kind: 'line', lineNumber: controlPlane ? findKindLineNumber(controlPlane) : 1 }
}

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
