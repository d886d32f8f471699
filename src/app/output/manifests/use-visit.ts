import { useEffect, useEffectEvent, useMemo, useState } from 'react'
import type { Path } from '../../../core/index.ts'
import { subscribeToFieldChoice } from '../on-field-chosen.ts'
import { type ManifestExplanation, findSettingLines } from './explain-lines.ts'
import type { ManifestChange } from './manifest-changes.ts'
import { findKindLine, isControlPlane, type ListedObject } from './manifest-objects.ts'
import { useRevealedSetting } from '../../base/routing/reveal-in-output.ts'

/**
 * The current position in the manifests: a change, the lines of a setting, or a line. The editor scrolls
 * there, except for `cursor`. A setting may decide several runs of lines, and `place` is the index of one.
 */
export type ManifestVisit =
  | { readonly kind: 'change'; readonly index: number }
  | { readonly kind: 'setting'; readonly setting: Path; readonly place: number }
  | { readonly kind: 'line' | 'cursor'; readonly line: number }

/**
 * The current position and its setter. An edit moves it to the first change, and using a field moves it to
 * that setting's lines.
 */
export function useManifestVisit(
  objects: readonly ListedObject[],
  changes: readonly ManifestChange[],
): readonly [ManifestVisit, (visit: ManifestVisit) => void] {
  // The position applies only to the objects for which it was set. At first, it is the setting that "Show in
  // the manifests" asked for, if any.
  const [lastVisit, setLastVisit] = useState(
    (): { readonly objects: typeof objects; readonly visit: ManifestVisit } | null => {
      const { path } = useRevealedSetting.getState()
      return path && { objects, visit: { kind: 'setting', setting: path, place: 0 } }
    },
  )
  const showSetting = useEffectEvent((setting: Path) =>
    setLastVisit({ objects, visit: { kind: 'setting', setting, place: 0 } }),
  )
  useEffect(() => {
    useRevealedSetting.setState({ path: null })
    return subscribeToFieldChoice((setting) => showSetting(setting))
  }, [])
  const defaultVisit = useMemo((): ManifestVisit => {
    const controlPlane = objects.find(isControlPlane)
    return changes.length > 0
      ? { kind: 'change', index: 0 }
      : { kind: 'line', line: controlPlane ? findKindLine(controlPlane) : 1 }
  }, [objects, changes])
  return [
    lastVisit?.objects === objects ? lastVisit.visit : defaultVisit,
    (visit) => setLastVisit({ objects, visit }),
  ]
}

/**
 * The lines to highlight, and the one to explain; undefined if a setting has none, or an object was removed.
 */
export function findVisitLines(
  visit: ManifestVisit,
  changes: readonly ManifestChange[],
  explanation: ManifestExplanation | null,
): { readonly marked: readonly number[]; readonly line: number | undefined } {
  if (visit.kind === 'setting') {
    const places = explanation ? findSettingLines(explanation, visit.setting) : []
    return { marked: places.flat(), line: places[visit.place]?.[0] }
  }
  if (visit.kind !== 'change') return { marked: [visit.line], line: visit.line }
  // `gap` is the line above removed lines. The first line that comes from a setting is the one to explain.
  const { lines = [], gap } = changes[visit.index] ?? {}
  const firstExplainedLine = lines.find((line) => explanation?.lines[line - 1]?.origins.length)
  return { marked: changes.flatMap((change) => change.lines), line: firstExplainedLine ?? lines[0] ?? gap }
}
