import { readAlertRules } from '../../chart/generators/alert-rules.ts'
import { isBackupJob, readBackupJob } from '../../chart/generators/backup-settings.ts'
import { isUneditedManifest } from '../../chart/generators/unedited.ts'
import { explainInvalidCron } from '../../text/formats/cron.ts'
import { doesNameSuggestSecret } from './names.ts'

// Some fixes and questions of the wizard write whole manifests into the values, such as a backup job or alert
// rules. This file recognises them, so that they are not treated as possible secrets.

/**
 * Checks the parts that the user can type freely: the schedule of a backup job, and the labels of alerts. The
 * other inputs are numbers and names.
 */
function hasHarmlessInputs(manifest: string): boolean {
  if (isBackupJob(manifest)) return explainInvalidCron(readBackupJob(manifest).schedule) === null
  const labels = readAlertRules(manifest).labels.split(',')
  return !labels.some((label) => doesNameSuggestSecret(label.replace(/=.*/, '')))
}

/**
 * Checks whether a text consists only of unedited manifests that the wizard has generated. The test for
 * `.Release.Name` rules out most other texts quickly.
 */
export const isWizardGeneratedText = (text: string): boolean =>
  text.includes('.Release.Name') &&
  text.split('---\n').every((manifest) => isUneditedManifest(manifest) && hasHarmlessInputs(manifest))
