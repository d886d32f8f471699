import { useState } from 'react'
import { Button } from '../../ui/Button.tsx'
import { CommandBlock } from '../../ui/Commands.tsx'
import { SelectInput } from '../../ui/Field.tsx'
import { openDialog } from '../base/state/open-dialog.ts'
import { navigate } from '../base/routing/route.ts'
import { useImportState } from '../import/import-session.ts'
import { buildHelmGetCommands, helmListCommand } from './helm-commands.ts'
import { messages } from './messages.ts'
import styles from './OpenExisting.module.css'

// The section "Get it from the cluster" of the view "Open existing". It shows the Helm commands that print
// the version and values of a running release.

/**
 * Opens the table of virtual clusters, with the dialog that reads them from kubectl output in front of it.
 */
function openClusterList(): void {
  navigate('clusters')
  openDialog({ name: 'import-running-clusters' })
}

/** If the user has pasted the output of `helm list`, its names are filled into the commands. */
export function FromCluster(): React.JSX.Element {
  const releases = useImportState((state) => state.helmListReleases)
  const [chosenId, setChosenId] = useState('')
  const ids = releases.map((release) => `${release.namespace}/${release.name}`)
  // A single release is selected automatically. Without a selection, the commands have placeholders.
  const selectedIndex = ids.length === 1 ? 0 : ids.indexOf(chosenId)
  const { name = 'NAME', namespace = 'NAMESPACE' } = releases[selectedIndex] ?? {}
  return (
    <section className={styles['part']}>
      <h2>{messages.getIt()}</h2>
      <CommandBlock text={helmListCommand} />
      <p aria-live="polite" data-listed={ids.length > 0}>
        {ids.length > 0 ? messages.listed(ids.length) : messages.firstCommand()}
      </p>
      {ids.length > 1 && (
        <SelectInput
          aria-label={messages.whichOne()}
          value={chosenId}
          options={[
            { value: '', label: messages.whichOne() },
            ...[...new Set(ids)].map((value) => ({ value, label: value })),
          ]}
          onChange={({ target }) => setChosenId(target.value)}
        />
      )}
      <CommandBlock text={buildHelmGetCommands(name, namespace)} />
      <p>{messages.gitIsBetter()}</p>
      <p>
        <Button variant="link" size="small" aria-haspopup="dialog" onClick={openClusterList}>
          {messages.listAll()}
        </Button>
      </p>
    </section>
  )
}
