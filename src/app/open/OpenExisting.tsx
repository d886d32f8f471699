import { useRef } from 'react'
import type { ImportFailure } from '../../core/exchange/import/index.ts'
import { Button } from '../../ui/Button.tsx'
import { FileChooser } from '../../ui/FileChooser.tsx'
import { Panel, VerdictLine } from '../../ui/Panel.tsx'
import { useClusters } from '../base/state/clusters.ts'
import { diagnoseText } from '../base/state/dropped.ts'
import { useStepTitle } from '../base/text/step-title.ts'
import { openChosenFiles } from '../import/take-files.ts'
import {
  setImportAnswers,
  openImportText,
  setTypedImportText,
  useImportState,
} from '../import/import-session.ts'
import { importFolder } from '../import/many-files.ts'
import { Drafts } from './Drafts.tsx'
import { FromCluster } from './FromCluster.tsx'
import { messages } from './messages.ts'
import styles from './OpenExisting.module.css'
import { Questions } from './Questions.tsx'

/** The view "Open existing", for pasted text, files, folders, Helm output and drafts. */
export default function OpenExisting(): React.JSX.Element {
  const heading = useStepTitle('start', messages.title())
  // `rejection` says why a file could not be read, `failure` why the text could not be parsed, and `found` is
  // the release in it.
  const { text, readError, parseFailure, parsedRelease } = useImportState()
  const clusterCount = useClusters(({ fleet }) => fleet.clusters.length)
  const textArea = useRef<HTMLTextAreaElement>(null)
  // Text that is being typed is not complete, so it does not open by itself.
  const isTyping = useRef(false)
  return (
    <div className={styles['page']}>
      <h1 ref={heading} tabIndex={-1}>
        {messages.title()}
      </h1>
      <p className={styles['lead']}>
        {messages.lead()} {clusterCount > 0 && <a href="#clusters">{messages.toList(clusterCount)}</a>}
      </p>
      <Panel className={styles['source']}>
        <textarea
          ref={textArea}
          aria-label={messages.text()}
          aria-invalid={parseFailure ? true : undefined}
          placeholder={messages.paste()}
          autoComplete="off"
          autoCapitalize="off"
          spellCheck={false}
          rows={9}
          value={text}
          onKeyDown={() => (isTyping.current = true)}
          onKeyUp={() => (isTyping.current = false)}
          onPaste={() => (isTyping.current = false)}
          onChange={({ target }) => {
            if (isTyping.current) setTypedImportText(target.value)
            else openImportText(target.value)
          }}
        />
        <div className={styles['foot']}>
          <FileChooser title={messages.chooseFiles()} onChoose={openChosenFiles} />
          <FileChooser title={messages.chooseFolder()} onChoose={importFolder} isFolder />
          <span>{messages.orDrop()}</span>
        </div>
      </Panel>
      <div role="alert">
        {(readError ?? parseFailure) && (
          <Panel className={styles['found']}>
            <VerdictLine tone="error">{readError ?? parseFailure?.message}</VerdictLine>
            {parseFailure && (
              <OfferedFix
                failure={parseFailure}
                onShow={() => showLine(textArea.current, parseFailure.line)}
              />
            )}
          </Panel>
        )}
      </div>
      {parsedRelease ? <Questions found={parsedRelease} /> : <FromCluster />}
      <Drafts />
    </div>
  )
}

/** Selects a line, which scrolls it into view. */
function showLine(textArea: HTMLTextAreaElement | null, line: number): void {
  if (!textArea) return
  const lines = textArea.value.split('\n')
  const start = lines
    .slice(0, line - 1)
    .reduce((offset, earlierLine) => offset + earlierLine.length + '\n'.length, 0)
  textArea.focus()
  textArea.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0))
  // Leave two lines visible above the selected one.
  textArea.scrollTop = ((line - 3) * textArea.scrollHeight) / lines.length
}

interface OfferedFixProps {
  readonly failure: ImportFailure
  readonly onShow: () => void
}

/** Longer lists are not useful as choices. */
const maxOptions = 50

/** Links to the line where parsing failed, or offers the choices that resolve an ambiguity. */
function OfferedFix({ failure, onShow }: OfferedFixProps): React.JSX.Element {
  if (!('options' in failure))
    return (
      <>
        <Button size="small" onClick={onShow}>
          {messages.showLine(failure.line)}
        </Button>
        <Button size="small" onClick={() => diagnoseText(useImportState.getState().text)}>
          {messages.isError()}
        </Button>
      </>
    )
  // The options are release names if the text has `several`, or distributions if it is `ambiguous`.
  const { reason, options } = failure
  return (
    <fieldset className={styles['options']}>
      <legend>{reason === 'several' ? messages.whichOne() : messages.whichDistro()}</legend>
      {options.slice(0, maxOptions).map((option) => (
        <Button
          key={option}
          size="small"
          onClick={() => {
            // `find` returns the same option, but with the type of a distribution.
            const distro = reason === 'ambiguous' && options.find((candidate) => candidate === option)
            setImportAnswers(distro ? { distro } : { release: option })
          }}
        >
          {option}
        </Button>
      ))}
    </fieldset>
  )
}
