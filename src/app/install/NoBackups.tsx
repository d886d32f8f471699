import { useState } from 'react'
import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { SegmentedControl } from '../../ui/SegmentedControl.tsx'
import { LabelledRow } from '../../ui/Group.tsx'
import { findBackupQuestion, lacksBackups } from '../../wizard/steps/persistence/backups.ts'
import { dispatch } from '../base/state/dispatch.ts'
import { openRunbookChapter } from '../base/state/output-view.ts'
import { useDeepEqualSelector, useWizard } from '../base/state/store.ts'

const messages = {
  title: () => t`Scheduled backups`,
  none: () => t`No backups. Deleting the namespace loses all data.`,
  volume: () => t`If the namespace or the host cluster is lost, so are the backups.`,
  details: () => t`The schedule and the location are in Persistence.`,
  manual: () => t`Manual backup`,
}

/**
 * A row on the Install step that offers backups for a production cluster that has none. It stays for this
 * visit of the step, so that the answer can be undone.
 */
export function NoBackups(): React.JSX.Element | null {
  const isMissing = useWizard(({ config, view }) => lacksBackups(config, view))
  const [wasMissing] = useState(isMissing)
  // Undefined if this configuration cannot have scheduled backups. The row then links to the manual backup.
  const backupQuestion = useWizard(({ config, view }) => findBackupQuestion(config, view))
  const answers = useDeepEqualSelector((state) => backupQuestion?.answers(state) ?? [])
  const answerValue = useWizard((state) => backupQuestion?.read(state) ?? '')
  if (!isMissing && !wasMissing) return null
  // These two answers keep the backups on a volume in the host cluster.
  const isVolume = answerValue === 'volume' || answerValue === 'container'
  let note = messages.details
  if (isMissing) note = messages.none
  else if (isVolume) note = messages.volume
  return (
    <LabelledRow title={messages.title()} note={note()}>
      {backupQuestion ? (
        <SegmentedControl
          name="install-backups"
          label={messages.title()}
          options={answers.map(({ value, title }) => ({ value, label: title }))}
          value={answerValue}
          onChange={(answer) => dispatch({ type: 'answer', control: backupQuestion, answer })}
        />
      ) : (
        <Button onClick={() => openRunbookChapter('back-up')}>{messages.manual()}</Button>
      )}
    </LabelledRow>
  )
}
