import { readAlertSettings } from '../../../chart/generators/alert-rules.ts'
import { isBackupJob, readBackupJob } from '../../../chart/generators/backup-settings.ts'
import { isUneditedManifest } from '../../../chart/generators/unedited.ts'
import { explainInvalidCron } from '../../../text/formats/cron.ts'
import { doesNameSuggestSecret } from '../names.ts'

// Some fixes and questions of the wizard write whole manifests into the values, such as a backup job or alert
// rules. This file recognises them, so that they are not treated as possible secrets.

/** Checks whether a text consists only of unedited manifests that the wizard has generated. */
export function isWizardGeneratedText(text: string): boolean {
  // This test rules out most other texts quickly.
  if (!text.includes('.Release.Name')) return false
  const manifests = text.split('---\n')
  return manifests.every((manifest) => isUneditedManifest(manifest) && hasHarmlessInputs(manifest))
}

/**
 * Checks the two inputs that the user can type freely: the schedule of a backup job, and the labels of
 * alerts. All other inputs are numbers and names.
 */
function hasHarmlessInputs(manifest: string): boolean {
  if (isBackupJob(manifest)) return hasValidSchedule(manifest)
  // All other manifests get the check for alert labels. A manifest without such labels passes it.
  return !hasSecretLikeAlertLabel(manifest)
}

function hasValidSchedule(backupJobManifest: string): boolean {
  const scheduleProblem = explainInvalidCron(readBackupJob(backupJobManifest).schedule)
  return scheduleProblem === null
}

function hasSecretLikeAlertLabel(manifest: string): boolean {
  const alertSettings = readAlertSettings(manifest)
  // The labels have the form `team=platform,env=prod`.
  const labelKeys = alertSettings.labels.split(',').map((label) => label.replace(/=.*/, ''))
  return labelKeys.some((labelKey) => doesNameSuggestSecret(labelKey))
}
