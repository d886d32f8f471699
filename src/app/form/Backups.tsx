import { useId } from 'react'
import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { LabelledRow } from '../../ui/Group.tsx'
import { Panel } from '../../ui/Panel.tsx'
import { getEntryElementId } from '../../wizard/steps/field-index.ts'
import type { FieldGroup } from '../../wizard/form/step.ts'
import { getManualBackupAdvice } from '../../wizard/steps/persistence/backups.ts'
import { openRunbookChapter } from '../base/state/output-view.ts'
import { useWizard } from '../base/state/store.ts'
import { HasLicenceTag } from './LicenceTag.tsx'
import { FieldSetRows } from './Questions.tsx'
import styles from './StepPage.module.css'

const messages = {
  title: () => t`Manual backup`,
  open: () => t`Show in the runbook`,
}

/**
 * The backup section of the form: the settings for scheduled backups, and a link to the manual backup in the
 * runbook. `HasLicenceTag` set to true hides the tags of the fields inside, which is done for sets of plain
 * fields (those with a `path`); multiple-choice questions keep theirs.
 */
export function Backups({ group }: { readonly group: FieldGroup }): React.JSX.Element {
  const id = useId()
  const advice = useWizard(({ config, view }) => getManualBackupAdvice(config, view))
  return (
    <div data-path="backups">
      <Panel className={styles['panel']}>
        {group.rows?.map((question) => (
          <HasLicenceTag
            key={question.entries.map(getEntryElementId).join(' ')}
            value={question.entries.every((entry) => 'path' in entry)}
          >
            <FieldSetRows question={question} />
          </HasLicenceTag>
        ))}
        <LabelledRow title={messages.title()} titleId={id} note={advice} noteId={`${id}-help`}>
          <Button aria-describedby={`${id} ${id}-help`} onClick={() => openRunbookChapter('back-up')}>
            {messages.open()}
          </Button>
        </LabelledRow>
      </Panel>
    </div>
  )
}
