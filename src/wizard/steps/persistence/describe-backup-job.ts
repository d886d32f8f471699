import { readBackupJobSettings } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { FormState } from '../../form/step.ts'

// Describes the scheduled backup in a few words for the summary.

/** Matches a cron expression for a full hour of every day, such as `0 3 * * *`. */
const dailyCronPattern = /^0 (?<hour>1?\d|2[0-3]) \* \* \*$/
const hourlyCron = '0 * * * *'

/**
 * Describes a cron expression: `0 3 * * *` is "Daily at 03:00". An unusual expression is quoted in full, so
 * that different schedules never get the same text, which would hide a change in the summary.
 */
function describeSchedule(cron: string): string {
  const hour = dailyCronPattern.exec(cron)?.groups?.['hour']
  if (hour !== undefined) return t`Daily at ${hour.padStart(2, '0')}:00`
  return cron === hourlyCron ? t`Hourly` : t`On the schedule ${cron}`
}

/** Returns a text such as `Daily at 03:00 to s3://acme, 14 kept`, or null if there is no backup job. */
export function describeBackupJob({ view }: FormState): string | null {
  const job = readBackupJobSettings(view.effectiveValues)
  if (!job) return null
  const scheduleText = describeSchedule(job.schedule)
  const keptBackupCount = job.keep
  return job.storage === 'volume'
    ? t`${scheduleText} to a volume, ${keptBackupCount} kept`
    : t`${scheduleText} to ${job.bucket || 'S3'}, ${keptBackupCount} kept`
}
