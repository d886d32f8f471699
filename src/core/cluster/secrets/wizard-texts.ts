import { readAlertRules } from '../../chart/generators/alert-rules.ts'
import { isBackupJob, readBackupJob } from '../../chart/generators/backup-settings.ts'
import { isUneditedManifest } from '../../chart/generators/unedited.ts'
import { cronRejection } from '../../text/formats/cron.ts'
import { isSecretName } from './names.ts'

/** The other answers are a number and names, which are safe in other places too. */
function hasPublicAnswers(manifest: string): boolean {
  if (isBackupJob(manifest)) return cronRejection(readBackupJob(manifest).schedule) === null
  const labels = readAlertRules(manifest).labels.split(',')
  return !labels.some((label) => isSecretName(label.replace(/=.*/, '')))
}

/** Whether a text has only manifests that fixes and choices of the form write. They are public, so they are no secret in any known setting. */
export const isWizardText = (text: string): boolean =>
  text.includes('.Release.Name') &&
  text.split('---\n').every((manifest) => isUneditedManifest(manifest) && hasPublicAnswers(manifest))
