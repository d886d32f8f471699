import { readAlertSettings } from '../../../chart/generators/alert-rules.ts'
import { isBackupJob, readBackupJob } from '../../../chart/generators/backup-settings.ts'
import { isUneditedManifest } from '../../../chart/generators/unedited.ts'
import { doesNameSuggestSecret } from '../names.ts'
import { isSafeSchedule } from './wizard-values.ts'
import { readEgressPolicyRule } from '../../../chart/generators/egress-policy.ts'
import type { JsonObject } from '../../../text/json.ts'

// Some fixes and questions of the wizard write whole manifests into the values, such as a backup job or alert
// rules. This file recognises them, so that they are not treated as possible secrets.

/** Checks whether a text consists only of unedited manifests that the wizard has generated. */
export function isWizardGeneratedText(
  text: string,
  isSafeEgressRule?: (rule: JsonObject) => boolean,
): boolean {
  // This test rules out most other texts quickly.
  if (!text.includes('.Release.Name')) return false
  const manifests = text.split('---\n')
  return manifests.every((manifest) => {
    if (isUneditedManifest(manifest)) return hasHarmlessInputs(manifest)
    const egressRule = readEgressPolicyRule(manifest)
    return egressRule !== null && isSafeEgressRule?.(egressRule) === true
  })
}

/**
 * Checks the two inputs that the user can type freely: the schedule of a backup job, and the labels of
 * alerts. All other inputs are numbers and names.
 */
function hasHarmlessInputs(manifest: string): boolean {
  if (isBackupJob(manifest)) return isSafeSchedule(readBackupJob(manifest).schedule)
  // All other manifests get the check for alert labels. A manifest without such labels passes it.
  return !hasSecretLikeAlertLabel(manifest)
}

function hasSecretLikeAlertLabel(manifest: string): boolean {
  const alertSettings = readAlertSettings(manifest)
  // The labels have the form `team=platform,env=prod`.
  const labelKeys = alertSettings.labels.split(',').map((label) => label.replace(/=.*/, ''))
  return labelKeys.some((labelKey) => doesNameSuggestSecret(labelKey))
}
