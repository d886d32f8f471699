import { Button } from '../../ui/Button.tsx'
import { RichText } from '../../ui/Text.tsx'
import { runKeepingFocus } from '../base/components/keep-focus.ts'
import { startOver } from '../base/state/starting-point.ts'
import { useWizard } from '../base/state/store.ts'
import { formatDisplayDate } from '../base/text/dates.ts'
import { messages } from './messages.ts'
import styles from './StartStep.module.css'

// The line on the first step that tells a returning visitor which work they are continuing, with a button to
// start over.

const marks = { b: (words: string) => <b>{words}</b> }

const minuteMs = 60_000
const dayMs = 24 * 60 * minuteMs

/** The local date of a time: `2026-12-17`. */
const toLocalDate = (time: number): string =>
  new Date(time - new Date(time).getTimezoneOffset() * minuteMs).toISOString().slice(0, 10)

/** Returns "yesterday" or a date; null for today or an unknown time. */
function describeDay(savedTime: number | null): string | null {
  if (savedTime === null || toLocalDate(savedTime) === toLocalDate(Date.now())) return null
  return toLocalDate(savedTime) === toLocalDate(Date.now() - dayMs)
    ? messages.yesterday()
    : formatDisplayDate(toLocalDate(savedTime))
}

export function Continuing({ saved: savedTime }: { readonly saved: number | null }): React.JSX.Element {
  const name = useWizard(({ config }) => config.release.name)
  return (
    <p className={styles['continuing']}>
      <span>
        <RichText text={messages.continuingDraft(name, describeDay(savedTime))} marks={marks} />
      </span>
      <Button size="small" onClick={() => runKeepingFocus(startOver)}>
        {messages.startOver()}
      </Button>
    </p>
  )
}
