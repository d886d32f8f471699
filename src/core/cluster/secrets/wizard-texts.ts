import {
  alertRulesManifest,
  areAlertLabels,
  isAlertRules,
  readAlertRules,
  usualAlertLabels,
  withAlertLabels,
  withBackupPeriod,
} from '../../chart/facts/alert-rules.ts'
import {
  backupForms,
  type BackupSetting,
  backupJobManifest,
  isBackupJob,
  readBackupJob,
} from '../../chart/facts/backup-job.ts'
import { budgetManifest } from '../../chart/facts/disruption-budget.ts'
import { isSizeMonitor, sizeMonitorManifest } from '../../chart/facts/size-monitor.ts'
import { sha256 } from '../../text/go/encodings.ts'
import { cronRejection } from '../../text/formats/cron.ts'
import { isSecretName } from './names.ts'
import { isUneditedOldJob } from '../../chart/facts/old-backup-job.ts'

const budgets = [budgetManifest('vcluster'), budgetManifest('vcluster-etcd')]

/** Its settings are a schedule, a number and names, which are safe in other places too. */
function isWrittenJob(manifest: string): boolean {
  if (!isBackupJob(manifest)) return false
  const job = readBackupJob(manifest)
  return (
    (manifest === backupJobManifest(job) || isUneditedOldJob(manifest)) &&
    cronRejection(job.schedule) === null &&
    Object.entries(backupForms).every(([key, form]) => form.test(job[key as BackupSetting]))
  )
}

/** The PrometheusRule of 1.2.0, which people have saved. */
const isOldAlerts = (manifest: string, labels: string): boolean =>
  manifest === withAlertLabels(manifest, labels) &&
  sha256(withBackupPeriod(withAlertLabels(manifest, usualAlertLabels), 0)).startsWith('8347b49af9178771')

function isWrittenAlerts(manifest: string): boolean {
  if (!isAlertRules(manifest) && !isSizeMonitor(manifest)) return false
  const settings = readAlertRules(manifest)
  return (
    (manifest === alertRulesManifest(settings) ||
      manifest === sizeMonitorManifest(settings.labels) ||
      isOldAlerts(manifest, settings.labels)) &&
    areAlertLabels(settings.labels) &&
    !settings.labels.split(',').some((label) => isSecretName(label.replace(/=.*/, '')))
  )
}

/** Whether a text has only manifests that fixes and choices of the form write. They are public, so they are no secret in any known setting. */
export const isWizardText = (text: string): boolean =>
  text
    .split('---\n')
    .every((manifest) => budgets.includes(manifest) || isWrittenJob(manifest) || isWrittenAlerts(manifest))
