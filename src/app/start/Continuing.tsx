import { Button } from '../../ui/Button.tsx'
import { RichText } from '../../ui/Text.tsx'
import { keepingFocus } from '../base/components/keep-focus.ts'
import { startOver } from '../base/state/starting-point.ts'
import { useWizard } from '../base/state/store.ts'
import { dateText } from '../base/text/dates.ts'
import { messages } from './messages.ts'
import styles from './StartStep.module.css'

const marks = { b: (words: string) => <b>{words}</b> }

/** The local date of a time: `2026-12-17`. */
const dayOf = (time: number): string =>
  new Date(time - new Date(time).getTimezoneOffset() * 60_000).toISOString().slice(0, 10)

/** Null for today. */
function dayText(saved: number | null): string | null {
  if (saved === null || dayOf(saved) === dayOf(Date.now())) return null
  return dayOf(saved) === dayOf(Date.now() - 86_400_000) ? messages.yesterday() : dateText(dayOf(saved))
}

/** Tells a visitor who returns which work this is. */
export function Continuing({ saved }: { readonly saved: number | null }): React.JSX.Element {
  const name = useWizard(({ config }) => config.release.name)
  return (
    <p className={styles['continuing']}>
      <span>
        <RichText text={messages.continuing(name, dayText(saved))} marks={marks} />
      </span>
      <Button size="small" onClick={() => keepingFocus(startOver)}>
        {messages.startOver()}
      </Button>
    </p>
  )
}
