import { useState } from 'react'
import { Button } from '../../ui/Button.tsx'
import { CommandBlock } from '../../ui/Commands.tsx'
import { SelectInput } from '../../ui/Field.tsx'
import { openDialog } from '../base/state/open-dialog.ts'
import { go } from '../base/routing/route.ts'
import { useReading } from '../import/import-session.ts'
import { getCommands, listCommand } from './helm-commands.ts'
import { messages } from './messages.ts'
import styles from './OpenExisting.module.css'

/** The address shows the list as soon as the dialog has read one. */
function listAll(): void {
  go('clusters')
  openDialog({ name: 'running' })
}

/** The commands that print what runs, with the names from a pasted `helm list`. */
export function FromCluster(): React.JSX.Element {
  const listed = useReading((reading) => reading.listed)
  const [chosen, setChosen] = useState('')
  const ids = listed.map((one) => `${one.namespace}/${one.name}`)
  const { name = 'NAME', namespace = 'NAMESPACE' } = listed[ids.length === 1 ? 0 : ids.indexOf(chosen)] ?? {}
  return (
    <section className={styles['part']}>
      <h2>{messages.getIt()}</h2>
      <CommandBlock text={listCommand} />
      <p aria-live="polite" data-listed={ids.length > 0}>
        {ids.length > 0 ? messages.listed(ids.length) : messages.firstCommand()}
      </p>
      {ids.length > 1 && (
        <SelectInput
          aria-label={messages.whichOne()}
          value={chosen}
          options={[
            { value: '', label: messages.whichOne() },
            ...[...new Set(ids)].map((value) => ({ value, label: value })),
          ]}
          onChange={({ target }) => setChosen(target.value)}
        />
      )}
      <CommandBlock text={getCommands(name, namespace)} />
      <p>{messages.gitIsBetter()}</p>
      <p>
        <Button variant="link" size="small" aria-haspopup="dialog" onClick={listAll}>
          {messages.listAll()}
        </Button>
      </p>
    </section>
  )
}
