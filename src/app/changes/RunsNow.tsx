import { useRef, useState } from 'react'
import type { ImportFailure } from '../../core/exchange/import/index.ts'
import { Button } from '../../ui/Button.tsx'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { Panel, VerdictLine } from '../../ui/Panel.tsx'
import { useClusters } from '../base/clusters.ts'
import { diagnoseText } from '../base/dropped.ts'
import { useStepTitle } from '../base/step-title.ts'
import { current } from '../base/store.ts'
import { readFile } from '../import/DropZone.tsx'
import { areMany, importFiles } from '../import/many-files.ts'
import { answerImport, readImportSource, readText, useReading } from '../import/import-session.ts'
import { RunningSummary } from './RunningSummary.tsx'
import { configSecretCommand, messages } from './messages.ts'
import { Notes } from './Notes.tsx'
import styles from './RunsNow.module.css'

/** Reads pasted or exported configuration immediately and offers to change the cluster or create a new one from it. */
export default function RunsNow(): React.JSX.Element {
  const heading = useStepTitle('start', messages.runsNow())
  const { text, refusal, failure, found } = useReading()
  const count = useClusters(({ fleet }) => fleet.clusters.length)
  const area = useRef<HTMLTextAreaElement>(null)
  return (
    <div className={styles['page']}>
      <h1 ref={heading} tabIndex={-1}>
        {messages.runsNow()}
      </h1>
      <p className={styles['lead']}>
        {messages.runsNowLead()} <a href="#clusters">{messages.toClusters(count)}</a>
      </p>
      <Panel className={styles['source']}>
        <textarea
          ref={area}
          aria-label={messages.file()}
          aria-invalid={failure ? true : undefined}
          autoComplete="off"
          autoCapitalize="off"
          spellCheck={false}
          rows={found ? 10 : 16}
          wrap="off"
          value={text}
          onChange={(event) => readText(event.target.value)}
        />
        <FromCluster />
      </Panel>
      <div role="alert">
        {(refusal ?? failure) && (
          <Panel className={styles['found']}>
            <VerdictLine tone="error">{refusal ?? failure?.message}</VerdictLine>
            {failure && <WayOut failure={failure} onShow={() => showLine(area.current, failure.line)} />}
          </Panel>
        )}
      </div>
      {found && (
        <RunningSummary key={found.imported.title} found={found}>
          <Notes found={found} />
        </RunningSummary>
      )}
    </div>
  )
}

/** Selects a line, which scrolls it into view. */
function showLine(area: HTMLTextAreaElement | null, line: number): void {
  if (!area) return
  const lines = area.value.split('\n')
  const start = lines.slice(0, line - 1).join('\n').length + (line > 1 ? 1 : 0)
  area.focus()
  area.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0))
  area.scrollTop = ((line - 3) * area.scrollHeight) / lines.length
}

interface WayOutProps {
  readonly failure: ImportFailure
  readonly onShow: () => void
}

/** Longer lists are not useful as choices. */
const mostOptions = 50

/** Links to the line where parsing failed, or offers the choices that resolve an ambiguity. */
function WayOut({ failure, onShow }: WayOutProps): React.JSX.Element {
  if (!('options' in failure))
    return (
      <>
        <Button size="small" onClick={onShow}>
          {messages.showLine(failure.line)}
        </Button>
        <Button size="small" onClick={() => diagnoseText(useReading.getState().text)}>
          {messages.isError()}
        </Button>
      </>
    )
  const { reason, options } = failure
  return (
    <fieldset className={styles['options']}>
      <legend>{reason === 'several' ? messages.whichOne() : messages.whichDistro()}</legend>
      {options.slice(0, mostOptions).map((option) => (
        <Button
          key={option}
          size="small"
          onClick={() => {
            const distro = reason === 'ambiguous' && options.find((one) => one === option)
            answerImport(distro ? { distro } : { release: option })
          }}
        >
          {option}
        </Button>
      ))}
    </fieldset>
  )
}

function takeFile({ target }: React.ChangeEvent<HTMLInputElement>): void {
  const files = [...(target.files ?? [])]
  const [file] = files
  if (areMany(files)) void importFiles(files)
  else if (file) void readFile(file).then(readImportSource)
  // Allows the same file to be selected again after it was edited.
  target.value = ''
}

/** Opens a local file, or shows the command that prints the running configuration. */
function FromCluster(): React.JSX.Element {
  const input = useRef<HTMLInputElement>(null)
  const [isShown, setShown] = useState(false)
  const { name, namespace } = current().config.release
  const command = configSecretCommand(name, namespace)
  return (
    <div className={styles['foot']}>
      <input ref={input} type="file" multiple hidden aria-label={messages.choose()} onChange={takeFile} />
      <Button size="small" icon="open" onClick={() => input.current?.click()}>
        {messages.choose()}
      </Button>
      <span className={styles['hint']}>{messages.orDrop()}</span>
      <Button variant="link" aria-expanded={isShown} onClick={() => setShown(!isShown)}>
        {messages.getIt()}
      </Button>
      {isShown && (
        <div className={styles['command']}>
          <pre>{command}</pre>
          <CopyButton text={() => command} what={messages.getItCommand()} size="small" look="picture" />
          <p>{messages.gitIsBetter()}</p>
        </div>
      )}
    </div>
  )
}
