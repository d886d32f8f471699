import { useEffect, useRef, useState } from 'react'
import { useDeepEqualSelector } from '../base/state/store.ts'
import { buildStableFindingKey, getStepFindings } from './findings-at.ts'

/**
 * Returns the text of the warnings that have just appeared on a step, so that a screen reader announces each
 * once.
 */
export function useNewWarningsText(step: string): string {
  const warnings = useDeepEqualSelector((state) =>
    getStepFindings(state, step).map(({ finding }) => ({
      key: buildStableFindingKey(finding),
      text: `${finding.title}. ${finding.message}`,
    })),
  )
  // Null at the first render, whose warnings are not announced.
  const knownKeys = useRef<ReadonlySet<string> | null>(null)
  const [announcement, setAnnouncement] = useState('')
  useEffect(() => {
    const previousKeys = knownKeys.current
    knownKeys.current = new Set(warnings.map(({ key }) => key))
    if (previousKeys === null) return
    const newWarnings = warnings.filter(({ key }) => !previousKeys.has(key))
    setAnnouncement(newWarnings.map(({ text }) => text).join(' '))
  }, [warnings])
  return announcement
}
