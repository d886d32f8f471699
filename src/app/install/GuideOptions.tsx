import { useId, useState } from 'react'
import { isDeploymentMode } from '../../core/exchange/targets/targets.ts'
import { Button } from '../../ui/Button.tsx'
import { TextInput } from '../../ui/Field.tsx'
import { Fold } from '../../ui/Group.tsx'
import { chooseExport, useChoices } from '../export/choices.ts'
import { save } from '../export/save.ts'
import { LinkSwitch } from '../export/SaveDialog.tsx'
import styles from './Install.module.css'
import { messages } from './messages.ts'

interface GuideOptionsProps {
  readonly target: string
  readonly notes: readonly string[]
}

/** What to know about the selected tool, options for its files, and other files to save. */
export function GuideOptions({ target, notes }: GuideOptionsProps): React.JSX.Element {
  const [isOpen, setOpen] = useState(false)
  return (
    <Fold
      title={messages.options()}
      value={notes.length > 0 && messages.optionsValue(notes.length)}
      open={isOpen}
      onToggle={() => setOpen(!isOpen)}
    >
      <div className={styles['options']}>
        {notes.length > 0 && (
          <ul>
            {notes.map((note) => (
              <li key={note}>{note}</li>
            ))}
          </ul>
        )}
        {target === 'flux' && <OciChart />}
        <LinkSwitch />
        <div className={styles['others']}>
          {!isDeploymentMode(target) && (
            <Button size="small" icon="download" onClick={() => void save('manifests')}>
              {messages.manifests()}
            </Button>
          )}
          <Button size="small" icon="download" onClick={() => void save('everything')}>
            {messages.everything()}
          </Button>
        </div>
      </div>
    </Fold>
  )
}

/** OCI registry from which Flux loads the chart, if it is not the public chart repository. */
function OciChart(): React.JSX.Element {
  const id = useId()
  const { ociChart } = useChoices()
  return (
    <div className={styles['oci']}>
      <label htmlFor={id}>{messages.ociChart()}</label>
      <TextInput
        id={id}
        value={ociChart}
        placeholder={messages.noOciChart()}
        onChange={(event) => chooseExport({ ociChart: event.target.value.trim() })}
      />
    </div>
  )
}
