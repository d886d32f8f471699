import { useRef, useState } from 'react'
import { Button } from '../../ui/Button.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { removeTeamFile, applyTeamFileIfReadable } from '../base/state/apply-team-file.ts'
import { type LoadedTeamFile, formatTeamTitle, useTeamFile } from '../base/state/team.ts'
import { exampleTeamFile } from './example.ts'
import { messages } from './messages.ts'
import styles from './TeamDialog.module.css'

/**
 * The dialog "Team rules". It shows the team file in use, which has a team's own rules and defaults, and lets
 * the user open another one for this visit.
 */
export default function TeamDialog({ onClose }: { readonly onClose: () => void }): React.JSX.Element {
  const teamFile = useTeamFile()
  const fileInputRef = useRef<HTMLInputElement>(null)
  const [isUnreadable, setUnreadable] = useState(false)
  const openChosenFile = async ({ target }: React.ChangeEvent<HTMLInputElement>): Promise<void> => {
    const [chosenFile] = target.files ?? []
    if (!chosenFile) return
    const isReadable = await applyTeamFileIfReadable(chosenFile)
    setUnreadable(!isReadable)
    // Clearing the input allows the same file to be selected again after it was edited.
    target.value = ''
  }
  const actions = (
    <>
      {teamFile && (
        <Button icon="remove" onClick={removeTeamFile}>
          {messages.removeFile()}
        </Button>
      )}
      <Button variant="primary" icon="open" onClick={() => fileInputRef.current?.click()}>
        {teamFile ? messages.openAnotherFile() : messages.openFile()}
      </Button>
    </>
  )
  return (
    <Dialog
      title={teamFile ? formatTeamTitle(teamFile) : messages.title()}
      onClose={onClose}
      actions={actions}
      isWide
    >
      <div className={styles['words']}>
        <input
          ref={fileInputRef}
          type="file"
          hidden
          accept=".yaml,.yml"
          aria-label={messages.openFile()}
          onChange={(event) => void openChosenFile(event)}
        />
        {isUnreadable && <p role="alert">{messages.unreadableFile()}</p>}
        {teamFile ? (
          <TeamFileDetails teamFile={teamFile} />
        ) : (
          <>
            <p>{messages.introduction()}</p>
            <ScrollableText label={messages.example()} text={exampleTeamFile} />
          </>
        )}
      </div>
    </Dialog>
  )
}

/** Shows how many rules the team file has, or why it is invalid, and then its text. */
function TeamFileDetails({ teamFile }: { readonly teamFile: LoadedTeamFile }): React.JSX.Element {
  const { name: fileName, text } = teamFile
  const parseResult = teamFile.parseResult
  const docsUrl = parseResult.ok ? parseResult.team.docs : undefined
  return (
    <>
      {parseResult.ok ? (
        <p>{messages.checkedRuleCount(fileName, parseResult.team.rules?.length ?? 0)}</p>
      ) : (
        <>
          <p>{messages.invalidFile(fileName)}</p>
          <ul>
            {parseResult.problems.map(({ line, message }) => (
              <li key={`${line} ${message}`}>{messages.problemAtLine(line, message)}</li>
            ))}
          </ul>
        </>
      )}
      {docsUrl !== undefined && (
        <a href={docsUrl} target="_blank" rel="noreferrer">
          {messages.documentationLink()}
        </a>
      )}
      <ScrollableText label={messages.fileContentLabel(fileName)} text={text} />
    </>
  )
}

const ScrollableText = ({
  label,
  text,
}: {
  readonly label: string
  readonly text: string
}): React.JSX.Element => (
  // Scrollable regions must be focusable with the keyboard.
  // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
  <section aria-label={label} tabIndex={0}>
    <pre>{text}</pre>
  </section>
)
