import { useState } from 'react'
import type { DerivedView } from '../../core/index.ts'
import { Button } from '../../ui/Button.tsx'
import { CommandBlock } from '../../ui/Commands.tsx'
import { SelectInput } from '../../ui/Field.tsx'
import { Group, LabelledRow } from '../../ui/Group.tsx'
import { Panel, VerdictLine } from '../../ui/Panel.tsx'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { getWizardState, useWizard } from '../base/state/store.ts'
import styles from './HostDialog.module.css'
import { countRequiredNodes } from '../base/state/host-needs.ts'
import { hostRequirementMessages as messages } from './host-messages.ts'

// Lists what the host cluster must have for this configuration, and whether it is known to have it.

/**
 * Stores or removes the user's confirmation of a check. It is kept in the config, because the values file has
 * no place for it.
 */
export function setCheckConfirmed(id: string, isConfirmed: boolean): void {
  const otherIds = getWizardState().config.confirmedChecks.filter((checkId) => checkId !== id)
  dispatchEdit({ confirmedChecks: isConfirmed ? [...otherIds, id] : otherIds })
}

function NodesRequirement({ needed }: { readonly needed: number }): React.JSX.Element {
  const nodes = useWizard(({ config }) => config.cluster.nodes)
  let tone: 'plain' | 'warning' | 'ok' = 'plain'
  if (nodes !== null) tone = nodes < needed ? 'warning' : 'ok'
  return (
    <LabelledRow title={messages.nodesOrMore(needed)}>
      <VerdictLine tone={tone}>
        {nodes === null ? messages.notChecked() : messages.hostNodeCount(nodes)}
      </VerdictLine>
    </LabelledRow>
  )
}

/** If the kubectl output does not show whether a requirement is met, the user can confirm it. */
function Requirement({
  check,
}: {
  readonly check: DerivedView['hostCheckResults'][number]
}): React.JSX.Element {
  // `isMet` is null if it is not known. `help` is a command that adds what is missing, and `help.other` is
  // the same for another kind of host cluster.
  const { id, title, command, help, isMet } = check
  const isConfirmed = useWizard(({ config }) => config.confirmedChecks.includes(id))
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
      {[help, help?.otherHostVariant].map(
        (helpCommand) =>
          helpCommand && (
            <CommandBlock key={helpCommand.label} text={helpCommand.text} note={helpCommand.label} />
          ),
      )}
    </div>
  )
  return (
    <LabelledRow title={title} htmlFor={isMet === null ? inputId : undefined} note={note} below={below}>
      {isMet === null ? (
        <SelectInput
          id={inputId}
          value={isConfirmed ? 'yes' : ''}
          options={[
            { value: '', label: messages.notChecked() },
            { value: 'yes', label: messages.confirmed() },
          ]}
          onChange={({ target }) => setCheckConfirmed(id, target.value !== '')}
        />
      ) : (
        <VerdictLine tone={isMet ? 'ok' : 'warning'}>
          {isMet ? messages.found() : messages.missing()}
        </VerdictLine>
      )}
    </LabelledRow>
  )
}

export function HostNeeds(): React.JSX.Element | null {
  const checks = useWizard(({ view }) => view.hostCheckResults)
  const nodes = useWizard(({ view }) => countRequiredNodes(view.effective))
  if (checks.length === 0 && nodes === 1) return null
  return (
    <Group title={messages.title()}>
      <Panel>
        {nodes > 1 && <NodesRequirement needed={nodes} />}
        {checks.map((check) => (
          <Requirement key={check.id} check={check} />
        ))}
      </Panel>
    </Group>
  )
}
