import { useEffect, useRef, useState } from 'react'
import { useDeepEqualSelector } from '../base/state/store.ts'
import { buildStableFindingKey, listPlacedFindings } from './finding-placement.ts'

/**
 * Returns the text of the findings that have just appeared on a step, so that a screen reader announces each
 * once.
 */
export function useNewFindingsAnnouncement(stepId: string): string {
  // The selector returns the same array while its content is equal, so the effect runs only for a real
  // change.
  const shownFindings = useDeepEqualSelector((state) =>
    listPlacedFindings(state, stepId).map(({ finding }) => ({
      key: buildStableFindingKey(finding),
      text: `${finding.title}. ${finding.message}`,
    })),
  )
  // This is null at the first render, whose findings are not announced.
  const knownKeysRef = useRef<ReadonlySet<string> | null>(null)
  const [announcement, setAnnouncement] = useState('')
  useEffect(() => {
    const previousKeys = knownKeysRef.current
    knownKeysRef.current = new Set(shownFindings.map(({ key }) => key))
    if (previousKeys === null) return
    const newFindings = shownFindings.filter(({ key }) => !previousKeys.has(key))
    setAnnouncement(newFindings.map(({ text }) => text).join(' '))
  }, [shownFindings])
  return announcement
}
