import { useId, useState } from 'react'
import { useController, useForm } from 'react-hook-form'
import * as z from 'zod/mini'
import { hostCommands, type HostFacts } from '../../core/cluster/host/index.ts'
import { Button, classNames } from '../../ui/Button.tsx'
import { CommandBlock } from '../../ui/Commands.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { Group } from '../../ui/Group.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { createParserSchema } from '../base/form/field.ts'
import { createSchemaResolver } from '../base/form/schema-resolver.ts'
import { notify } from '../base/state/notices.ts'
import { useDeploymentMode } from '../base/state/deployment-mode.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { describeHost } from './describe-host.ts'
import { HostAnswers } from './HostAnswers.tsx'
import styles from './HostDialog.module.css'
import { HostNeeds } from './HostNeeds.tsx'
import HostSummary from './HostSummary.tsx'
import { parseHostOutput } from './read-output.ts'
import { manualFactMessages, hostCheckMessages as messages } from './host-messages.ts'
import { buildStoreFactsPatch } from './take-facts.ts'

// The dialog "Host cluster". It lists what the configuration needs from the host, reads facts from pasted
// kubectl output, and lets the user state facts by hand.

/** Shows the kubectl command, shortened to its first lines until the user expands it. */
function ReadingCommand({ text }: { readonly text: string }): React.JSX.Element {
  const [isExpanded, setExpanded] = useState(false)
  return (
    <>
      <div className={classNames(!isExpanded && styles['start'])}>
        <CommandBlock text={text} />
      </div>
      <Button variant="link" aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
        {isExpanded ? messages.showLess() : messages.showWholeCommand()}
      </Button>
    </>
  )
}

/** `showModal` focuses the element with this attribute, which React does not write. */
const markAutofocus = (field: HTMLTextAreaElement | null): void => field?.setAttribute('autofocus', '')

const createOutputSchema = (isForClusters: boolean) =>
  z.object({ output: createParserSchema((text: string) => parseHostOutput(text, isForClusters)) })

interface OutputReaderProps {
  /** Also asks for the virtual clusters that run. */
  readonly isForClusters?: boolean
  readonly onRead?: (facts: HostFacts) => void
}

/**
 * Reads facts about the host cluster from the output of a command. Pasted text is read at once, typed text on
 * request.
 */
function OutputReader({ isForClusters = false, onRead }: OutputReaderProps): React.JSX.Element {
  const id = useId()
  const { host: hostCommand, running: clustersCommand } = hostCommands
  const { control, handleSubmit, clearErrors, reset } = useForm({
    resolver: createSchemaResolver(createOutputSchema(isForClusters)),
    defaultValues: { output: '' },
    reValidateMode: 'onSubmit',
  })
  const { field, fieldState } = useController({ control, name: 'output' })
  const problem = fieldState.error?.message ?? null
  const submit = handleSubmit(({ output: facts }) => {
    dispatchEdit((config) => buildStoreFactsPatch(config, facts, Date.now()))
    reset()
    onRead?.(facts)
  })
  return (
    <div className={styles['steps']}>
      <h3>{messages.runCommand()}</h3>
      <p>{isForClusters ? messages.commandsAreReadOnly() : messages.commandIsReadOnly()}</p>
      <ReadingCommand
        text={isForClusters ? `${hostCommand.text}\n${clustersCommand.text}` : hostCommand.text}
      />
      <h3>
        <label htmlFor={id}>{messages.pasteOutput()}</label>
      </h3>
      <textarea
        id={id}
        ref={markAutofocus}
        aria-describedby={`${id}-help`}
        aria-invalid={problem !== null}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        rows={3}
        value={field.value}
        onChange={({ target, nativeEvent }) => {
          field.onChange(target.value)
          clearErrors()
          // The input type is `insertFromPaste` or `insertFromDrop`, for example.
          const isPasted =
            'inputType' in nativeEvent && String(nativeEvent.inputType).startsWith('insertFrom')
          if (isPasted) void submit()
        }}
      />
      {problem !== null && (
        <p role="alert" className={styles['problem']}>
          <Icon name="error" size={14} />
          <span>{problem}</span>
        </p>
      )}
      {field.value.trim() !== '' && problem === null && (
        <Button onClick={() => void submit()}>{messages.checkButton()}</Button>
      )}
      <output>
        <HostSummary />
      </output>
      <p id={`${id}-help`}>
        {messages.outputStaysInBrowser()}{' '}
        {isForClusters ? messages.commandScopeForRunningCluster() : messages.commandScope()}
      </p>
    </div>
  )
}

interface HostDialogProps extends Pick<OutputReaderProps, 'isForClusters'> {
  readonly onClose: () => void
}

/** With `isForClusters`, the dialog only reads kubectl output, for the table of virtual clusters. */
export default function HostDialog({ onClose, isForClusters }: HostDialogProps): React.JSX.Element {
  const hasHost = useDeploymentMode() === null
  const onRead = (facts: HostFacts): void => {
    notify({ tone: 'info', text: messages.checkedCluster(describeHost(facts)) })
    onClose()
  }
  if (isForClusters)
    return (
      <Dialog title={messages.titleForRunningCluster()} onClose={onClose} wide>
        <OutputReader isForClusters onRead={onRead} />
      </Dialog>
    )
  const doneButton = (
    <Button variant="primary" onClick={onClose}>
      {messages.done()}
    </Button>
  )
  return (
    <Dialog title={messages.title()} onClose={onClose} actions={doneButton} wide>
      {hasHost && <HostNeeds />}
      {hasHost && <OutputReader />}
      <Group title={manualFactMessages.title()} hideTitle={!hasHost}>
        <HostAnswers />
      </Group>
    </Dialog>
  )
}
