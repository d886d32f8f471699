import { describeUnreadFacts } from '../../../core/cluster/host/index.ts'
import { CommandBlock } from '../../../ui/Commands.tsx'
import { useWizard } from '../state/store.ts'
import styles from './UnreadHostFacts.module.css'

/** Returns null if no output was pasted, or if it has all that is needed. */
export function useUnreadHostFacts(): ReturnType<typeof describeUnreadFacts> | null {
  const host = useWizard(({ config }) => config.host)
  const namespace = useWizard(({ config }) => config.release.namespace)
  const note = host && describeUnreadFacts(host, { namespace })
  return note && note.lines.length > 0 ? note : null
}

interface UnreadHostFactsProps {
  /** Only a view with a field for the output offers a command. */
  readonly offersCommand?: boolean
}

export function UnreadHostFacts({ offersCommand = false }: UnreadHostFactsProps): React.JSX.Element | null {
  const note = useUnreadHostFacts()
  if (!note) return null
  return (
    <div className={styles['unread']}>
      {note.lines.map((line) => (
        <p key={line}>{`${line}.`}</p>
      ))}
      {offersCommand && note.offer && (
        <>
          <p>{note.offer.text}</p>
          <CommandBlock text={note.offer.command} />
        </>
      )}
    </div>
  )
}
