import { useEffect, useRef, useState } from 'react'
import { StatusRegion } from '../../ui/Text.tsx'
import { useReadiness } from '../base/state/readiness.ts'
import { useDeepEqualSelector } from '../base/state/store.ts'

/** An announcement waits this long, so that typing does not trigger one for each key. */
const announcementDelayMs = 900

const maxAnnouncedProblems = 2

/** Announces to screen readers when the configuration's status changes, together with the new problems. */
export default function StatusAnnouncer(): React.JSX.Element {
  const { title: readinessTitle, state: readinessState } = useReadiness()
  const problems = useProblemMessages()
  const [announcement, setAnnouncement] = useState('')
  const knownProblemsRef = useRef<readonly string[] | null>(null)
  useEffect(() => {
    if (readinessState === 'loading') return undefined
    // The problems that exist when the page has loaded are not new.
    knownProblemsRef.current ??= problems
    const timer = setTimeout(() => {
      const knownProblems = knownProblemsRef.current ?? problems
      const newProblems = problems.filter((problem) => !knownProblems.includes(problem))
      knownProblemsRef.current = problems
      setAnnouncement(formatAnnouncement(readinessTitle, newProblems))
    }, announcementDelayMs)
    return () => clearTimeout(timer)
  }, [readinessTitle, readinessState, problems])
  return <StatusRegion text={announcement} />
}

/** Returns the messages of all errors and warnings. */
function useProblemMessages(): readonly string[] {
  return useDeepEqualSelector(({ view }) =>
    view.findings.filter(({ severity }) => severity !== 'info').map(({ message }) => message),
  )
}

function formatAnnouncement(readinessTitle: string, newProblems: readonly string[]): string {
  if (newProblems.length === 0) return readinessTitle
  return `${readinessTitle}. ${newProblems.slice(0, maxAnnouncedProblems).join(' ')}`
}
