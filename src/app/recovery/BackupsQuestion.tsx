import { useId } from 'react'
import { backupSettingPatterns } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import type { BackupLocation } from '../../operate/runbook/runbook.ts'
import { Panel } from '../../ui/Panel.tsx'
import { type RecoveryAnswers, updateRecovery, useRecovery } from '../base/routing/recovery.ts'
import styles from './Recovery.module.css'
import { AnswerField } from './AnswerField.tsx'

// Asks where the backups are. The answer selects commands, and changes no values.

type LocationKind = BackupLocation['kind']

const labelsByKind: Readonly<Record<LocationKind, () => string>> = {
  bucket: () => t`In an S3 bucket, from the backup job`,
  volume: () => t`On a volume, from the backup job`,
  files: () => t`In files on this computer, or I can download them`,
  'volume-snapshots': () => t`In VolumeSnapshots`,
  none: () => t`There are none`,
}

const bucketFields = ['bucket', 'endpoint', 'region'] as const

/** A half-typed bucket counts as an answer: if the later steps vanished, the page would jump. */
export function parseBackupLocation(answers: RecoveryAnswers): BackupLocation | null {
  const kind = (Object.keys(labelsByKind) as LocationKind[]).find((known) => known === answers.location)
  if (kind !== 'bucket') return kind ? { kind } : null
  const { bucket: url, endpoint, region } = answers
  const isValid = bucketFields.every((field) => backupSettingPatterns[field].test(answers[field]))
  return { kind, url: isValid ? url : '', endpoint, region }
}

export function BackupsQuestion({
  choices,
}: {
  readonly choices: readonly LocationKind[]
}): React.JSX.Element {
  const id = useId()
  const location = useRecovery((answers) => answers.location)
  return (
    <Panel className={styles['question']}>
      <b id={id}>{t`Where are the backups?`}</b>
      <div role="radiogroup" aria-labelledby={id} className={styles['choices']}>
        {choices.map((kind) => (
          <label key={kind} className={styles['check']}>
            <input
              type="radio"
              name={id}
              checked={kind === location}
              onChange={() => updateRecovery({ location: kind })}
            />
            {labelsByKind[kind]()}
          </label>
        ))}
      </div>
      <p>{t`Your answer changes no values. After the recovery, set up backups in Persistence.`}</p>
      {location === 'bucket' && <BucketFields />}
    </Panel>
  )
}

function BucketFields(): React.JSX.Element {
  const answers = useRecovery()
  const jobUrl = guessJobUrl(answers)
  const bindField = (field: (typeof bucketFields)[number], error: string) => ({
    value: answers[field],
    error: answers[field] === '' || backupSettingPatterns[field].test(answers[field]) ? null : error,
    onChange: (text: string) => updateRecovery({ [field]: text }),
  })
  return (
    <>
      <p>{t`Enter the URL that the backup job had, without its subfolder "${answers.namespace}". For Amazon S3, leave the server empty.`}</p>
      <div className={styles['names']}>
        <AnswerField
          label={t`Bucket URL`}
          placeholder="s3://BUCKET/FOLDER"
          {...bindField('bucket', t`Enter a URL such as s3://my-bucket/backups.`)}
        />
        <AnswerField
          label={t`S3 server`}
          {...bindField(
            'endpoint',
            t`Enter a URL such as https://s3.corp.example, without a login or a path.`,
          )}
        />
        <AnswerField label={t`Region`} {...bindField('region', t`Enter a region such as eu-central-1.`)} />
      </div>
      {jobUrl && (
        <p>{t`This looks like the subfolder or one of its files. If no backup is found, enter ${jobUrl}.`}</p>
      )}
    </>
  )
}

/** This is only a guess, because the job's own URL may end in the namespace too. */
function guessJobUrl({ bucket: url, namespace }: RecoveryAnswers): string | null {
  if (!backupSettingPatterns.bucket.test(url)) return null
  const [, bucket, ...path] = url.split('/').filter(Boolean)
  const folders = /\.(?:db|tar\.gz)$/.test(url) ? path.slice(0, -1) : [...path]
  if (folders.at(-1) === namespace) folders.pop()
  return folders.length < path.length ? `s3://${[bucket, ...folders].join('/')}` : null
}
