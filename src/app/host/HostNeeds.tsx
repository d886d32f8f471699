import { useState } from 'react'
import type { View } from '../../core/index.ts'
import { Button } from '../../ui/Button.tsx'
import { CommandBlock } from '../../ui/Commands.tsx'
import { SelectInput } from '../../ui/Field.tsx'
import { Group, LabelledRow } from '../../ui/Group.tsx'
import { Panel, VerdictLine } from '../../ui/Panel.tsx'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { current, useWizard } from '../base/state/store.ts'
import styles from './HostDialog.module.css'
import { nodesNeeded } from '../base/state/host-needs.ts'
import { needMessages as messages } from './reading-messages.ts'

/** Stores or removes a decision that no file can hold. */
export function tick(id: string, isTicked: boolean): void {
  const others = current().config.confirmedChecks.filter((one) => one !== id)
  dispatchEdit({ confirmedChecks: isTicked ? [...others, id] : others })
}

function Nodes({ needed }: { readonly needed: number }): React.JSX.Element {
  const nodes = useWizard(({ config }) => config.cluster.nodes)
  return (
    <LabelledRow title={messages.nodesOrMore(needed)}>
      <VerdictLine tone={nodes === null ? 'plain' : nodes < needed ? 'warning' : 'ok'}>
        {nodes === null ? messages.notChecked() : messages.has(nodes)}
      </VerdictLine>
    </LabelledRow>
  )
}

/** A requirement, and what is known about it. Where the output of kubectl does not tell, the user can. */
function Need({ check }: { readonly check: View['answers'][number] }): React.JSX.Element {
  const { id, title, command, help, isMet } = check
  const isTicked = useWizard(({ config }) => config.confirmedChecks.includes(id))
  const [isOpen, setOpen] = useState(false)
  const inputId = `host-need-${encodeURIComponent(id)}`
  const note = isMet !== true && (
    <Button variant="link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
      {isMet === false && help ? messages.howToAdd() : messages.howToCheck()}
    </Button>
  )
  const below = isOpen && isMet !== true && (
    <div className={styles['help']}>
      <CommandBlock text={command} />
      {help && <p>{messages.ifMissing()}</p>}
      {[help, help?.other].map(
        (one) => one && <CommandBlock key={one.label} text={one.text} note={one.label} />,
      )}
    </div>
  )
  return (
    <LabelledRow title={title} htmlFor={isMet === null ? inputId : undefined} note={note} below={below}>
      {isMet === null ? (
        <SelectInput
          id={inputId}
          value={isTicked ? 'yes' : ''}
          options={[
            { value: '', label: messages.notChecked() },
            { value: 'yes', label: messages.confirmed() },
          ]}
          onChange={({ target }) => tick(id, target.value !== '')}
        />
      ) : (
        <VerdictLine tone={isMet ? 'ok' : 'warning'}>
          {isMet ? messages.found() : messages.missing()}
        </VerdictLine>
      )}
    </LabelledRow>
  )
}

/** What the host cluster must have for this configuration. */
export function HostNeeds(): React.JSX.Element | null {
  const answers = useWizard(({ view }) => view.answers)
  const nodes = useWizard(({ view }) => nodesNeeded(view.effective))
  if (answers.length === 0 && nodes === 1) return null
  return (
    <Group title={messages.title()}>
      <Panel>
        {nodes > 1 && <Nodes needed={nodes} />}
        {answers.map((check) => (
          <Need key={check.id} check={check} />
        ))}
      </Panel>
    </Group>
  )
}
