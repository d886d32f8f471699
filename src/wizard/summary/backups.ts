import { type BackupJob, backupJobOf, type JsonObject } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import type { SummaryRow } from './row.ts'

/** Words for the usual schedules, each of which stands for exactly one cron expression. */
function scheduleWords(cron: string): string {
  const [, hour] = /^0 (1?\d|2[0-3]) \* \* \*$/.exec(cron) ?? []
  if (hour !== undefined) return t`Daily at ${hour.padStart(2, '0')}:00`
  return cron === '0 * * * *' ? t`Hourly` : t`On the schedule ${cron}`
}

const backupWords = ({ schedule, storage, bucket, keep }: BackupJob): string =>
  storage === 'volume'
    ? t`${scheduleWords(schedule)} to a volume, ${keep} kept`
    : t`${scheduleWords(schedule)} to ${bucket || 'S3'}, ${keep} kept`

/** Joins the question of the backup job and three of its fields in one row: `Daily at 03:00 to s3://acme, 14 kept`. */
export function withBackupSentence(rows: readonly SummaryRow[], values: JsonObject): readonly SummaryRow[] {
  const job = backupJobOf(values)
  if (!job || !rows.some(({ id }) => id === 'etcd-backups')) return rows
  return rows
    .filter(({ id }) => !/\.manifestsTemplate\/(?:SCHEDULE|BUCKET|KEEP)$/.test(id))
    .map((row) => (row.id === 'etcd-backups' ? { ...row, words: backupWords(job) } : row))
}
