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
  noBackupsWarning: () => t`No backups. Deleting the namespace loses all data.`,
  backupsOnHostWarning: () => t`If the namespace or the host cluster is lost, so are the backups.`,
  whereToConfigure: () => t`The schedule and the location are in Persistence.`,
  manualBackupButton: () => t`Manual backup`,
}

/** These answers keep the backups on a volume in the host cluster. */
const answersWithBackupsOnHost = new Set(['volume', 'container'])

/**
 * A row on the Install step that offers backups for a production cluster that has none. It stays for this
 * visit of the step, so that the answer can be undone.
 */
export function BackupOffer(): React.JSX.Element | null {
  const lacksBackupsNow = useWizard(({ config, view }) => lacksBackups(config, view))
  const [lackedBackupsOnMount] = useState(lacksBackupsNow)
  // There is no question if this configuration cannot have scheduled backups. The row then links to the
  // runbook's chapter on manual backups.
  const backupQuestion = useWizard(({ config, view }) => findBackupQuestion(config, view))
  const answers = useDeepEqualSelector((state) => backupQuestion?.answers(state) ?? [])
  const selectedAnswer = useWizard((state) => backupQuestion?.read(state) ?? '')
  if (!lacksBackupsNow && !lackedBackupsOnMount) return null
  const hint = lacksBackupsNow ? messages.noBackupsWarning() : describeChosenBackups(selectedAnswer)
  return (
    <LabelledRow title={messages.title()} note={hint}>
      {backupQuestion ? (
        <SegmentedControl
          name="install-backups"
          label={messages.title()}
          options={answers.map(({ value, title }) => ({ value, label: title }))}
          value={selectedAnswer}
          onChange={(answer) => dispatch({ type: 'answer', question: backupQuestion, answer })}
        />
      ) : (
        <Button onClick={() => openRunbookChapter('back-up')}>{messages.manualBackupButton()}</Button>
      )}
    </LabelledRow>
  )
}

function describeChosenBackups(answer: string): string {
  return answersWithBackupsOnHost.has(answer) ? messages.backupsOnHostWarning() : messages.whereToConfigure()
}
