import { findBackupJob } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { FormState } from '../../form/step.ts'

// Describes the scheduled etcd backup in a few words for the summary.

/**
 * Describes a cron expression: `0 3 * * *` is "Daily at 03:00". No two expressions get the same text, so
 * summaries show every change.
 */
function describeSchedule(cron: string): string {
  const [, hour] = /^0 (1?\d|2[0-3]) \* \* \*$/.exec(cron) ?? []
  if (hour !== undefined) return t`Daily at ${hour.padStart(2, '0')}:00`
  return cron === '0 * * * *' ? t`Hourly` : t`On the schedule ${cron}`
}

/** Returns a text such as `Daily at 03:00 to s3://acme, 14 kept`, or null if there is no backup job. */
export function describeBackupJob({ view }: FormState): string | null {
  const job = findBackupJob(view.effective)
  if (!job) return null
  const { schedule, storage, bucket, keep } = job
  return storage === 'volume'
    ? t`${describeSchedule(schedule)} to a volume, ${keep} kept`
    : t`${describeSchedule(schedule)} to ${bucket || 'S3'}, ${keep} kept`
}
