import {
  getBackupClaimName,
  type BackupJob,
  backupSettingPatterns,
  defaultBackupJob,
  type BackupSetting,
} from '../../chart/generators/backup-job.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { read, getAtPath } from '../../text/values/tree.ts'
import { paths } from './paths.ts'
import { readEtcdQuotaBytes } from './etcd-quota.ts'
import { bytesPerGibibyte, quantityToNumber } from '../../text/formats/quantity.ts'
import { isOldBackupJob } from '../../chart/generators/unedited.ts'
import { isBackupJob, isBackupSettingLocked, readBackupJob } from '../../chart/generators/backup-settings.ts'
import { readEmbeddedManifest, splitManifestTexts } from '../../text/values/manifest-text.ts'
import { matchesLabelSelector } from './selector.ts'

// "Host manifests" are the YAML texts in `experimental.deploy.host`, which the chart creates in the host
// cluster. The wizard puts disruption budgets and a backup CronJob there. This file reads them back from the
// values.

/** Lists the documents as unrendered text, because rules do not render templates. */
export function listHostManifestTexts(values: JsonObject): readonly string[] {
  return [paths.hostManifests, paths.hostManifestsTemplate].flatMap((path) =>
    splitManifestTexts(read.string(values, path)),
  )
}

/** The objects of a kind in the host manifests, also those in a list. */
export const listHostManifestObjects = (values: JsonObject, kind: string): readonly JsonObject[] =>
  listHostManifestTexts(values)
    .filter((text) => text.includes(kind))
    .map(readEmbeddedManifest)
    .map((manifest): JsonObject => manifest.object ?? { kind: manifest.kind })
    .flatMap((object) => [object, ...read.objectList(object, ['items'])])
    .filter((object) => object['kind'] === kind)

/** The names of the disruption budgets in the host manifests. It also works for values that do not render. */
export const listHostBudgetNames = (values: JsonObject, release: string): readonly string[] =>
  listHostManifestObjects(values, 'PodDisruptionBudget').map((budget) =>
    // Resolves `{{ .Release.Name }}` and `{{ printf "%s-etcd" .Release.Name }}`. Other template actions stay.
    read.scalarAsString(budget, ['metadata', 'name']).replaceAll(/\{\{[^{}]*\}\}/g, (action) => {
      const suffix = /"(?:%s)?(-[-\w]+)"/.exec(action)?.[1] ?? ''
      return action.includes('.Release.Name') ? `${release}${suffix}` : action
    }),
  )

/** Whether the host manifests contain a disruption budget for pods with this `app` label. */
export function hasHostBudget(values: JsonObject, app: 'vcluster' | 'vcluster-etcd'): boolean {
  return listHostManifestObjects(values, 'PodDisruptionBudget').some((budget) => {
    // Other labels may depend on the release, so only `app` is compared.
    const selector = read.object(budget, ['spec', 'selector'])
    const matchExpressions = read
      .objectList(selector, ['matchExpressions'])
      .filter(({ key }) => key === 'app')
    const label = read.string(selector, ['matchLabels', 'app'])
    return (
      (label ? label === app : matchExpressions.length > 0) &&
      matchesLabelSelector({ matchExpressions }, { app })
    )
  })
}

/** The CronJob that backs up deployed etcd; null if the host manifests do not have it. */
export function findBackupJob(values: JsonObject): BackupJob | null {
  const manifest = listHostManifestTexts(values).find(isBackupJob)
  return manifest === undefined ? null : readBackupJob(manifest)
}

/** A setting of the backup job; null without a job, or if the text does not tell it. */
export function readKnownBackupSetting(values: JsonObject, setting: BackupSetting): string | null {
  const manifest = listHostManifestTexts(values).find(isBackupJob)
  return !manifest || isBackupSettingLocked(manifest, setting) ? null : readBackupJob(manifest)[setting]
}

/**
 * Computes a size with room for the backups of a full store, for the next one before the oldest is deleted,
 * and for the file system. Jobs from version 1.1.0 of the wizard always asked for 10Gi.
 */
export function computeBackupVolumeSize(values: JsonObject): string {
  if (listHostManifestTexts(values).some(isOldBackupJob)) return '10Gi'
  // `keep` is the number of backups to keep, as text.
  const { keep } = findBackupJob(values) ?? defaultBackupJob
  const etcdVolumeBytes =
    quantityToNumber(getAtPath(values, [...paths.etcdVolumeClaim, 'size'])) ?? 5 * bytesPerGibibyte
  const backupCount = Number(backupSettingPatterns.keep.test(keep) ? keep : defaultBackupJob.keep) + 1
  const maxBackupBytes = Math.min(readEtcdQuotaBytes(values), etcdVolumeBytes)
  const fileSystemFactor = 1.05
  return `${Math.ceil((maxBackupBytes * backupCount * fileSystemFactor) / bytesPerGibibyte)}Gi`
}

/**
 * The claim of the backup job, if it has one. The chart does not render it. It gets the class of etcd, which
 * is known to exist.
 */
export function buildBackupClaims(values: JsonObject, release: string): readonly JsonObject[] {
  const job = findBackupJob(values)
  if (job?.storage !== 'volume') return []
  const storageClassName = read.string(values, [...paths.etcdVolumeClaim, 'storageClass'])
  const spec = {
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: job.size || computeBackupVolumeSize(values) } },
    ...(storageClassName !== '' && { storageClassName }),
  }
  return [
    {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: getBackupClaimName(release) },
      spec,
    },
  ]
}

/**
 * Returns a path if the S3 job has no bucket yet. The bucket is a variable inside the manifest, so the path
 * ends with its name.
 */
export function findMissingBackupBucket(values: JsonObject): readonly Path[] {
  const job = findBackupJob(values)
  return job?.storage === 's3' && readKnownBackupSetting(values, 'bucket') === ''
    ? [[...paths.hostManifestsTemplate, 'BUCKET']]
    : []
}
