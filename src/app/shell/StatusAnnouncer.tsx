import { useEffect, useRef, useState } from 'react'
import type { Finding } from '../../core/index.ts'
import { StatusRegion } from '../../ui/Text.tsx'
import { useReadiness } from '../base/state/readiness.ts'
import { useDeepEqualSelector } from '../base/state/store.ts'

/** An announcement waits this long, so that typing does not trigger one for each key. */
const announcementDelayMs = 900

/** Further problems get only their titles. */
const maxAnnouncedMessages = 2

type Problem = Pick<Finding, 'title' | 'message'>

/** Announces to screen readers when the configuration's status changes, together with the new problems. */
export default function StatusAnnouncer(): React.JSX.Element {
  const { title: readinessTitle, state: readinessState } = useReadiness()
  const problems = useProblems()
  const [announcement, setAnnouncement] = useState('')
  const knownProblemsRef = useRef<readonly Problem[] | null>(null)
  useEffect(() => {
    if (readinessState === 'loading') return undefined
    // The problems that exist when the page has loaded are not new.
    knownProblemsRef.current ??= problems
    const timer = setTimeout(() => {
      const knownMessages = new Set(knownProblemsRef.current?.map(({ message }) => message))
      const newProblems = problems.filter(({ message }) => !knownMessages.has(message))
      knownProblemsRef.current = problems
      setAnnouncement(formatAnnouncement(readinessTitle, newProblems))
    }, announcementDelayMs)
    return () => clearTimeout(timer)
  }, [readinessTitle, readinessState, problems])
  return <StatusRegion text={announcement} />
}

/** Returns all errors and warnings, and the notes that stand at a field. */
function useProblems(): readonly Problem[] {
  return useDeepEqualSelector(({ view }) =>
    view.findings
      .filter(({ severity, isShownAtField }) => severity !== 'info' || isShownAtField)
      .map(({ title, message }) => ({ title, message })),
  )
}

function formatAnnouncement(readinessTitle: string, newProblems: readonly Problem[]): string {
  if (newProblems.length === 0) return readinessTitle
  const sentences = newProblems.map(({ title, message }, index) =>
    index < maxAnnouncedMessages ? `${title}. ${message}` : `${title}.`,
  )
  return `${readinessTitle}. ${sentences.join(' ')}`
}
