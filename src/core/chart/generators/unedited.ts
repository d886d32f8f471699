import { sha256 } from '../../text/go/encodings.ts'
import { memoizePerObject } from '../../text/memoize-per-object.ts'
import { readEmbeddedManifest } from '../../text/values/manifest-text.ts'
import {
  buildAlertRulesManifest,
  type AlertSettings,
  areValidAlertLabels,
  isAlertRulesManifest,
  readAlertSettings,
  defaultAlertLabels,
  replaceAlertLabels,
  replaceBackupPeriod,
} from './alert-rules.ts'
import {
  backupSettingPatterns,
  type BackupJob,
  buildBackupJobManifest,
  type BackupSettingName,
  defaultBackupJob,
} from './backup-job.ts'
import {
  isBackupJob,
  readBackupJob,
  setBackupAffinity,
  adaptBackupScratchSpace,
  setBackupSetting,
  adaptBackupUser,
} from './backup-settings.ts'
import { disruptionBudgetComponents, buildDisruptionBudgetManifest } from './disruption-budget.ts'
import { undoFluxSubstitutionInS3Script, revertToFaultyS3Script } from './old-s3-script.ts'
import { isEtcdSizeServiceMonitor, buildEtcdSizeServiceMonitor } from './size-monitor.ts'

// Tells whether a manifest that the wizard generated (a backup job, alerts or a disruption budget) is still
// unedited. It also recognises what earlier versions of the wizard generated, which users still have in their
// values.

const hashDigitCount = 16

/** The start of the SHA-256 of manifests that earlier versions of the wizard wrote with default settings. */
const earlierManifestHashes = new Set([
  '82118437273938a4', // The backup job of 1.1.0 for a volume
  '97285c42d1daf6fe', // The backup job of 1.1.0 for S3
  '8347b49af9178771', // The PrometheusRule of 1.2.0
])

const periodWithoutBackups = 0
const defaultAlertSettings: AlertSettings = { labels: defaultAlertLabels, backupPeriod: periodWithoutBackups }
const backupSettingNames = Object.keys(backupSettingPatterns) as BackupSettingName[]

/**
 * Checks whether a manifest is exactly what some version of the wizard generates for the settings in it. Even
 * a comment counts as an edit, because it may contain a secret or get lost.
 */
export function isUneditedManifest(manifest: string): boolean {
  // `readEmbeddedManifest` returns the same object for the same text, so that object can be the cache key.
  const parsedManifest = readEmbeddedManifest(manifest)
  return isUneditedCached(parsedManifest, manifest)
}

/** Caches the result for each parsed manifest. The check itself needs only the text. */
const isUneditedCached = memoizePerObject((_parsedManifest: object, manifest: string) =>
  isUneditedManifestText(manifest),
)

function isUneditedManifestText(manifest: string): boolean {
  if (isBackupJob(manifest)) return isUneditedBackupJob(undoAutomaticChanges(manifest))
  const isMonitoringManifest = isAlertRulesManifest(manifest) || isEtcdSizeServiceMonitor(manifest)
  if (isMonitoringManifest) return isUneditedMonitoringManifest(manifest)
  const budgetManifests = disruptionBudgetComponents.map(buildDisruptionBudgetManifest)
  return budgetManifests.includes(manifest)
}

/**
 * Recognises the backup job that version 1.1.0 of the wizard wrote. Only that job verified its snapshot with
 * a trial restore, for which its script chose the tool etcdutl.
 */
export function isBackupJobWithTrialRestore(manifest: string): boolean {
  return isBackupJob(manifest) && manifest.includes('tool=etcdutl')
}

/**
 * Undoes the changes that are not the user's edits: variables that Flux emptied, and the affinity and scratch
 * space that we adapt.
 */
function undoAutomaticChanges(manifest: string): string {
  const withScriptVariables = undoFluxSubstitutionInS3Script(manifest)
  const withoutEtcdAffinity = setBackupAffinity(withScriptVariables, { shouldFollowEtcd: false })
  // The platform `other` gets the default scratch space.
  return adaptBackupScratchSpace(withoutEtcdAffinity, 'other')
}

function isUneditedBackupJob(manifest: string): boolean {
  const job = readBackupJob(manifest)
  const areSettingsValid = backupSettingNames.every((name) => backupSettingPatterns[name].test(job[name]))
  if (!areSettingsValid) return false
  // We can no longer generate the job of version 1.1.0, so it is recognised by its hash.
  const isFromFirstVersion = isBackupJobWithTrialRestore(manifest)
  if (isFromFirstVersion) {
    return matchesEarlierHash(manifest, {
      applySettings: applyBackupJobSettings,
      userSettings: job,
      defaultSettings: defaultBackupJob,
    })
  }
  const currentManifest = buildBackupJobManifest(job)
  if (manifest === currentManifest) return true
  // The jobs of versions 1.2.0 to 1.4.0 differ from the current one only in a line of the S3 script.
  return manifest === revertToFaultyS3Script(currentManifest)
}

function isUneditedMonitoringManifest(manifest: string): boolean {
  const userSettings = readAlertSettings(manifest)
  if (!areValidAlertLabels(userSettings.labels)) return false
  const currentManifests = [
    buildAlertRulesManifest(userSettings),
    buildEtcdSizeServiceMonitor(userSettings.labels),
  ]
  if (currentManifests.includes(manifest)) return true
  return matchesEarlierHash(manifest, {
    applySettings: applyAlertSettings,
    userSettings,
    defaultSettings: defaultAlertSettings,
  })
}

interface ManifestSettings<Settings> {
  readonly applySettings: (manifest: string, settings: Settings) => string
  readonly userSettings: Settings
  readonly defaultSettings: Settings
}

/** Checks whether a manifest has a known hash once its settings are reset to the defaults. */
function matchesEarlierHash<Settings>(
  manifest: string,
  { applySettings, userSettings, defaultSettings }: ManifestSettings<Settings>,
): boolean {
  const defaultManifest = applySettings(manifest, defaultSettings)
  const hash = sha256(defaultManifest).slice(0, hashDigitCount)
  if (!earlierManifestHashes.has(hash)) return false
  // The reset might have overwritten an edit as well. It has not if the user's settings restore the manifest
  // exactly.
  return applySettings(defaultManifest, userSettings) === manifest
}

function applyBackupJobSettings(manifest: string, job: BackupJob): string {
  let updatedManifest = adaptBackupUser(manifest, { isOpenShift: job.isOpenShift })
  for (const name of backupSettingNames) {
    updatedManifest = setBackupSetting(updatedManifest, name, job[name])
  }
  return updatedManifest
}

function applyAlertSettings(manifest: string, { labels, backupPeriod }: AlertSettings): string {
  return replaceBackupPeriod(replaceAlertLabels(manifest, labels), backupPeriod)
}
