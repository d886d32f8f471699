import {
  getBackupClaimName,
  type BackupJob,
  backupSettingPatterns,
  defaultBackupJob,
  type BackupSettingName,
} from '../../chart/generators/backup-job.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { read, getAtPath } from '../../text/values/tree.ts'
import { valuePaths } from './paths.ts'
import { readEtcdQuotaBytes } from './etcd-quota.ts'
import { bytesPerGibibyte, quantityToNumber } from '../../text/formats/quantity.ts'
import { isBackupJobWithTrialRestore } from '../../chart/generators/unedited.ts'
import {
  isBackupJob,
  isBackupSettingUnreadable,
  readBackupJob,
} from '../../chart/generators/backup-settings.ts'
import { readEmbeddedManifest, splitManifestTexts } from '../../text/values/manifest-text.ts'
import { matchesLabelSelector } from './scheduling/selector.ts'

// "Host manifests" are the YAML texts in `experimental.deploy.host`, which the chart creates in the host
// cluster. The wizard puts disruption budgets there, and a CronJob that backs up the store. This file
// reads such objects back from the values.

/** Matches an action of a Go template, such as `{{ .Release.Name }}`. */
const templateActionPattern = /\{\{[^{}]*\}\}/g
/** Captures `-etcd` in `{{ printf "%s-etcd" .Release.Name }}`, or in `{{ print .Release.Name "-etcd" }}`. */
const quotedSuffixPattern = /"(?:%s)?(?<suffix>-[-\w]+)"/

/** Lists the documents as unrendered text, because rules do not render templates. */
export function listHostManifestTexts(values: JsonObject): readonly string[] {
  return [valuePaths.hostManifests, valuePaths.hostManifestsTemplate].flatMap((path) =>
    splitManifestTexts(read.string(values, path)),
  )
}

/** Lists the objects of one kind in the host manifests, including the `items` of a List. */
export function listHostManifestObjects(values: JsonObject, kind: string): readonly JsonObject[] {
  return listHostManifestTexts(values)
    .filter((text) => text.includes(kind))
    .map(readEmbeddedManifest)
    // A template that is not valid YAML before rendering still counts, as an object with only its kind.
    .map((manifest): JsonObject => manifest.object ?? { kind: manifest.kind })
    .flatMap((object) => [object, ...read.objectList(object, ['items'])])
    .filter((object) => object['kind'] === kind)
}

/** Lists the names of the disruption budgets in the host manifests, even if the values do not render. */
export function listHostDisruptionBudgetNames(values: JsonObject, releaseName: string): readonly string[] {
  return listHostManifestObjects(values, 'PodDisruptionBudget').map((budget) => {
    const nameTemplate = read.scalarAsString(budget, ['metadata', 'name'])
    return nameTemplate.replaceAll(templateActionPattern, (action) =>
      resolveReleaseNameAction(action, releaseName),
    )
  })
}

/**
 * Resolves `{{ .Release.Name }}` and `{{ printf "%s-etcd" .Release.Name }}`. Other actions stay as they are.
 */
function resolveReleaseNameAction(action: string, releaseName: string): string {
  if (!action.includes('.Release.Name')) return action
  const suffix = quotedSuffixPattern.exec(action)?.groups?.['suffix'] ?? ''
  return `${releaseName}${suffix}`
}

/** Checks whether the host manifests contain a disruption budget for the pods with this `app` label. */
export function hasDisruptionBudgetForApp(
  values: JsonObject,
  appLabel: 'vcluster' | 'vcluster-etcd',
): boolean {
  const budgets = listHostManifestObjects(values, 'PodDisruptionBudget')
  return budgets.some((budget) => doesSelectApp(read.object(budget, ['spec', 'selector']), appLabel))
}

/**
 * The selector must mention the label `app`. Its other labels are ignored, because they may depend on the
 * release.
 */
function doesSelectApp(selector: JsonObject, appLabel: string): boolean {
  const requiredAppLabel = read.string(selector, ['matchLabels', 'app'])
  const appExpressions = read.objectList(selector, ['matchExpressions']).filter(({ key }) => key === 'app')
  const hasRequiredAppLabel = requiredAppLabel !== ''
  const mentionsAppLabel = hasRequiredAppLabel || appExpressions.length > 0
  const requiresOtherApp = hasRequiredAppLabel && requiredAppLabel !== appLabel
  if (!mentionsAppLabel || requiresOtherApp) return false
  return matchesLabelSelector({ matchExpressions: appExpressions }, { app: appLabel })
}

// The rest of this file is about the backup job.

const defaultDataVolumeBytes = 5 * bytesPerGibibyte
const fileSystemOverheadFactor = 1.05
/** To restore SQLite, its volume must hold the backup, the old database, the new one and its log. */
const copiesInSqliteRestore = 4
/** SQLite has no quota, so we assume the default quota of etcd. */
const maxSqliteBytes = 2 * bytesPerGibibyte

const dataClaimPathsByStore = { 'deployed-etcd': valuePaths.etcdVolumeClaim, sqlite: valuePaths.volumeClaim }

/** Returns the settings of the backup job, or null if the host manifests have none. */
export function readBackupJobSettings(values: JsonObject): BackupJob | null {
  const manifest = listHostManifestTexts(values).find(isBackupJob)
  return manifest === undefined ? null : readBackupJob(manifest)
}

/**
 * Returns one setting of the backup job. Returns null without a job, or if the manifest does not spell the
 * setting out.
 */
export function readLiteralBackupSetting(values: JsonObject, setting: BackupSettingName): string | null {
  const manifest = listHostManifestTexts(values).find(isBackupJob)
  if (!manifest) return null
  const comesFromTemplateOrOtherObject = isBackupSettingUnreadable(manifest, setting)
  return comesFromTemplateOrOtherObject ? null : readBackupJob(manifest)[setting]
}

/** Computes a volume size, such as `17Gi`, for all backups of the largest store that we expect. */
export function computeBackupVolumeSize(values: JsonObject): string {
  // A job with a trial restore was written by version 1.1.0 of the wizard, which always asked for this size.
  if (listHostManifestTexts(values).some(isBackupJobWithTrialRestore)) return '10Gi'
  const job = readBackupJobSettings(values) ?? defaultBackupJob
  const dataVolumeSize = getAtPath(values, [...dataClaimPathsByStore[job.store], 'size'])
  const dataVolumeBytes = quantityToNumber(dataVolumeSize) ?? defaultDataVolumeBytes
  const maxBytesPerBackup =
    job.store === 'sqlite'
      ? Math.min(maxSqliteBytes, dataVolumeBytes / copiesInSqliteRestore)
      : Math.min(readEtcdQuotaBytes(values), dataVolumeBytes)
  // The next backup is written before the oldest one is deleted.
  const backupCount = countKeptBackups(job) + 1
  const neededBytes = maxBytesPerBackup * backupCount * fileSystemOverheadFactor
  return `${Math.ceil(neededBytes / bytesPerGibibyte)}Gi`
}

function countKeptBackups({ keep: writtenCount }: BackupJob): number {
  const isValidCount = backupSettingPatterns.keep.test(writtenCount)
  return Number(isValidCount ? writtenCount : defaultBackupJob.keep)
}

/**
 * Lists the volume claims that the backup job needs besides the rendered objects: one if it backs up to a
 * volume, and otherwise none.
 */
export function listBackupVolumeClaims(values: JsonObject, releaseName: string): readonly JsonObject[] {
  const job = readBackupJobSettings(values)
  if (job?.storage !== 'volume') return []
  const spec = {
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: job.size || computeBackupVolumeSize(values) } },
  }
  // The claim gets the storage class of the store, because that one is known to exist.
  const storageClassName = read.string(values, [...dataClaimPathsByStore[job.store], 'storageClass'])
  const claim = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: getBackupClaimName(releaseName) },
    spec: storageClassName === '' ? spec : { ...spec, storageClassName },
  }
  return [claim]
}

/** Lists the path at which to report a missing bucket, if the job backs up to S3 and has none yet. */
export function listMissingBackupBucketPaths(values: JsonObject): readonly Path[] {
  if (readBackupJobSettings(values)?.storage !== 's3') return []
  // A bucket from a template or another object cannot be read, and is null. Only an empty text is missing.
  const isBucketEmpty = readLiteralBackupSetting(values, 'bucket') === ''
  if (!isBucketEmpty) return []
  // The bucket is not a setting of its own, but the environment variable `BUCKET` within the manifest.
  const bucketPath = [...valuePaths.hostManifestsTemplate, 'BUCKET']
  return [bucketPath]
}
