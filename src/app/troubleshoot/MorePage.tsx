import { useId } from 'react'
import { listSymptomChoices, detectDeploymentMode } from '../../diagnosis/index.ts'
import { CommandBlock } from '../../ui/Commands.tsx'
import { Group } from '../../ui/Group.tsx'
import { Panel } from '../../ui/Panel.tsx'
import styles from './Troubleshoot.module.css'
import { addDiagnosisOutput, useDiagnosisState } from './diagnosis-state.ts'
import { messages } from './messages.ts'
import {
  AnswerTitle,
  ClusterConflictNote,
  BackButton,
  ExcerptText,
  NameFields,
  WhatNotToDo,
  OtherSymptomsList,
} from './parts.tsx'
import { PasteField } from './PasteField.tsx'
import { FaultySetting } from './FaultySetting.tsx'
import { Symptoms } from './Symptoms.tsx'
import { buildDiagnosisInput } from './diagnosis-input.ts'

// The Troubleshoot page that asks for the output of one more command, because the pasted text does not show
// the cause. In the state, `found` is a recognised message, and `unknown` is the result for a text without
// one. Both may have a command whose output would tell more (`next`). `answers` are the possible causes of a
// message.

interface OutputRequest {
  /** Set if the user chose a symptom. */
  readonly title?: string | undefined
  readonly lead?: string
  /** Null if the error message itself is needed. */
  readonly command: string | null
  /** Warnings about what not to do. */
  readonly never?: readonly string[]
}

function useOutputRequest(): OutputRequest {
  const { text, recognisedMessage, inconclusiveResult, choice, enteredNames, causeIndex } =
    useDiagnosisState()
  if (inconclusiveResult)
    return { lead: inconclusiveResult.reason ?? messages.noKnown(), command: inconclusiveResult.next }
  const cause = recognisedMessage?.answers[causeIndex]
  const lastCause = recognisedMessage?.answers.at(-1)
  // The message is only a consequence, or this cause is still to be checked.
  if (recognisedMessage && cause)
    return {
      lead: messages.onlyShows(recognisedMessage.means),
      command: (causeIndex === 0 ? recognisedMessage.next : null) ?? cause.check.command,
      never: cause.never,
    }
  // All causes were ruled out.
  if (lastCause)
    return { lead: messages.noneLeftHelp(), command: lastCause.check.command, never: lastCause.never }
  // The user chose a symptom instead of pasting a text.
  const { release, values } = buildDiagnosisInput(text, { choice, enteredNames })
  const symptom = listSymptomChoices(release, detectDeploymentMode(values ?? {})).find(
    ({ id }) => id === choice,
  )
  return { title: symptom?.title, command: symptom?.command ?? null }
}

export function MorePage(): React.JSX.Element {
  const { typedOutput, recognisedMessage, inconclusiveResult } = useDiagnosisState()
  const { title = messages.noneLeft(), lead, command, never = [] } = useOutputRequest()
  const id = useId()
  const { also = [], otherClusterNote = null } = recognisedMessage ?? inconclusiveResult ?? {}
  return (
    <>
      <AnswerTitle>{title}</AnswerTitle>
      {lead && <p className={styles['lead']}>{lead}</p>}
      <Quote />
      <ClusterConflictNote text={otherClusterNote} />
      <NameFields commands={command === null ? [] : [command]} />
      <Group title={command === null ? messages.pasteError() : messages.runThis()}>
        {command !== null && (
          <div id={id} className={styles['run']}>
            <CommandBlock text={command} />
          </div>
        )}
        <PasteField
          label={command === null ? messages.pasteError() : messages.output()}
          placeholder={command === null ? '' : messages.output()}
          value={typedOutput}
          describedBy={id}
          onRead={addDiagnosisOutput}
        />
      </Group>
      {inconclusiveResult?.setting && (
        <Panel className={styles['after']}>
          <FaultySetting setting={inconclusiveResult.setting} isOther={otherClusterNote !== null} />
        </Panel>
      )}
      <div className={styles['after']}>
        <WhatNotToDo texts={never} />
      </div>
      <OtherSymptomsList title={messages.also()} all={also} />
      <Symptoms title={messages.chooseInstead()} likely={inconclusiveResult?.choices ?? []} />
    </>
  )
}

/** The line that the answer is about. */
function Quote(): React.JSX.Element {
  const { recognisedMessage, inconclusiveResult } = useDiagnosisState()
  const { message } = inconclusiveResult ?? {}
  return (
    <div className={styles['quote']}>
      {recognisedMessage && <ExcerptText {...recognisedMessage.excerpt} />}
      {message && (
        <div className={styles['message']}>
          {/* An empty range highlights nothing. */}
          <ExcerptText text={message.text} start={0} end={0} />
          <small>
            {message.from === null ? messages.line(message.line) : messages.from(message.from, message.line)}
          </small>
        </div>
      )}
      <BackButton />
    </div>
  )
}
