import { t } from '../../../../i18n/index.ts'
import { installerTraitsById, defaultInstallerId } from '../../../tool-names.ts'
import {
  type BackupJob,
  backupSettingPatterns,
  buildBackupJobManifest,
  defaultBackupJob,
  type BackupSetting,
} from '../../../chart/generators/backup-job.ts'
import {
  findBackupJob,
  findMissingBackupBucket,
  listHostManifestTexts,
  readKnownBackupSetting,
} from '../../../cluster/topology/host-manifests.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { explainInvalidCron } from '../../../text/formats/cron.ts'
import { read } from '../../../text/values/tree.ts'
import type { RuleExample, Fix, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { listImagePrograms } from '../../../chart/facts/image-programs.ts'
import { buildManifestReplacementEdit, fix } from '../../engine/fixes.ts'
import { isOldBackupJob, isUneditedManifest } from '../../../chart/generators/unedited.ts'
import {
  isOldFolderLine,
  isSubstitutedFolderLine,
  downgradeToOldFolderLine,
  updateFolderLine,
} from '../../../chart/generators/old-s3-script.ts'
import {
  isBackupJob,
  findCustomSnapshotImage,
  setBackupScratchSpace,
} from '../../../chart/generators/backup-settings.ts'

// This tool can add a CronJob that backs up etcd to the "host manifests", the extra objects that the chart
// creates in the host cluster. This rule checks that such a job will work, including jobs that older versions
// of this tool wrote. The "folder line" is the line of the job's script that computes the folder in the S3
// bucket.

/**
 * Builds a fix that replaces the job by the current version with the same settings. It needs confirmation if
 * the user has edited the job, as those edits would be lost.
 */
function buildReplaceJobFix(
  { values, cluster }: RuleContext,
  manifest: string,
  job: BackupJob,
): { readonly fix?: Fix } {
  const allManifests = read.string(values, paths.hostManifestsTemplate)
  const areSettingsKnown = (Object.keys(backupSettingPatterns) as BackupSetting[]).every(
    (key) => key === 'size' || readKnownBackupSetting(values, key) !== null,
  )
  if (!areSettingsKnown || !allManifests.includes(manifest.trim())) return {}
  const edit = buildManifestReplacementEdit(
    values,
    manifest,
    setBackupScratchSpace(buildBackupJobManifest(job), cluster.platform),
  )
  const buildFix = isUneditedManifest(`${manifest.trim()}\n`) ? fix.safe : fix.toConfirm
  return { fix: buildFix(t`Replace the backup job`, edit) }
}

/** Checks that the image of etcd has the programs that the job calls. */
function checkImagePrograms(context: RuleContext, job: BackupJob): readonly RawFinding[] {
  const { values } = context
  const manifest = listHostManifestTexts(values).find(isBackupJob) ?? ''
  const etcdImage = ['repository', 'tag']
    .map((key) => read.scalarAsString(values, [...paths.etcdStatefulSet, 'image', key]))
    .join(':')
  const image = findCustomSnapshotImage(manifest) ?? etcdImage
  // `programs` lists the programs in the image, if we know that image.
  const programs = listImagePrograms(image)
  const possibleFailure = {
    paths: [paths.hostManifestsTemplate],
    title: t`Scheduled backups may fail`,
    severity: 'info',
  } as const
  if (!isOldBackupJob(manifest)) {
    const message = t`The backup job needs etcdctl in ${image}. Try the backup after installing.`
    return programs ? [] : [{ ...possibleFailure, message }]
  }
  const fixPart = buildReplaceJobFix(context, manifest, job)

  // The job is from an older version of this tool, and calls etcdutl.
  // Up to 3.5, etcdctl can restore a snapshot too.
  if (programs?.includes('etcdutl') || /:v?3\.[45]\b/.test(image)) {
    const message = t`This backup job fails if the bucket is encrypted with KMS, or forbids reading or deleting.`
    return job.storage === 's3' ? [{ ...possibleFailure, ...fixPart, message }] : []
  }
  if (!programs) {
    const message = t`The backup job stores nothing unless ${image} contains /usr/local/bin/etcdutl.`
    return [{ ...possibleFailure, ...fixPart, severity: 'warning', message }]
  }
  const message = t`The backup job calls etcdutl, which ${image} does not contain, so it never stores a backup.`
  return [{ paths: possibleFailure.paths, ...fixPart, message }]
}

/** Checks whether a Flux Kustomization may take variables from an object that only the cluster has. */
function mayGetVariables({ findObjectsInFolder = () => [] }: RuleContext): boolean {
  const isSubstitutionDisabled = findObjectsInFolder('HelmRelease').some(
    (object) =>
      read.string(object, ['metadata', 'annotations', 'kustomize.toolkit.fluxcd.io/substitute']) ===
      'disabled',
  )
  const sources = findObjectsInFolder('Kustomization').flatMap((object) =>
    read.objectList(object, ['spec', 'postBuild', 'substituteFrom']),
  )
  return !isSubstitutionDisabled && sources.some((source) => read.isTrue(source, ['optional']))
}

/**
 * Reports an S3 job whose shell variables Flux has replaced, or may replace. That affects jobs that version
 * 1.4.0 or earlier of this tool wrote.
 */
function findSubstitutionProblems(context: RuleContext, job: BackupJob): readonly RawFinding[] {
  const { values, cluster } = context
  const manifest = listHostManifestTexts(values).find(isBackupJob) ?? ''
  const lines = manifest.split('\n')
  const isSubstituted = lines.some(isSubstitutedFolderLine)
  const { substitutesVariables } =
    installerTraitsById[cluster.previous?.installer?.tool ?? cluster.tool ?? defaultInstallerId]
  if (!isSubstituted && !(substitutesVariables && lines.some(isOldFolderLine))) return []
  const path = paths.hostManifestsTemplate
  if (!read.string(values, path).includes(manifest.trim())) return []
  const fixPart = isOldBackupJob(manifest)
    ? buildReplaceJobFix(context, manifest, job)
    : {
        fix: fix.safe(
          t`Update the backup script`,
          buildManifestReplacementEdit(values, manifest, updateFolderLine(manifest)),
        ),
      }
  if (isSubstituted) {
    const message = t`Flux's postBuild replaces the shell variables of this backup job, so no backup reaches the bucket. Newer versions of Flux reject the whole Kustomization instead.`
    return [{ paths: [path], ...fixPart, message }]
  }
  return [
    {
      paths: [path],
      ...fixPart,
      title: t`Scheduled backups may fail`,
      severity: mayGetVariables(context) ? 'warning' : 'info',
      message: t`If Flux substitutes variables with postBuild, it also replaces those of this backup job, and no backup reaches the bucket.`,
    },
  ]
}

function checkBackupJob(context: RuleContext): readonly RawFinding[] {
  const { values } = context
  const job = findBackupJob(values)
  if (!job) return []
  const hasEtcd = [paths.deployedEtcdEnabled, paths.migrateFromDeployedEtcd].some((path) =>
    read.isTrue(values, path),
  )
  if (!hasEtcd)
    return [
      {
        paths: [paths.hostManifestsTemplate],
        severity: 'warning',
        message: t`The CronJob backs up deployed etcd, but this virtual cluster has another store.`,
      },
    ]
  // These are null if we cannot read them from the job.
  const cron = readKnownBackupSetting(values, 'schedule')
  const keepCount = readKnownBackupSetting(values, 'keep')
  const scheduleFault = cron === null ? null : explainInvalidCron(cron)
  const keepFault =
    keepCount === null || backupSettingPatterns.keep.test(keepCount)
      ? null
      : t`KEEP must be a number from 1 to 9999.`
  return [
    ...findMissingBackupBucket(values).map((path) => ({
      paths: [path],
      message: t`No backup will be stored until the bucket is set.`,
    })),
    ...findSubstitutionProblems(context, job),
    ...checkImagePrograms(context, job),
    ...[scheduleFault, keepFault].flatMap((message) =>
      message === null ? [] : { paths: [paths.hostManifestsTemplate], message },
    ),
  ]
}

const backupJobExample = (
  job: Partial<BackupJob>,
  enabled = true,
  edit = (manifest: string) => manifest,
): RuleExample => ({
  overrides: {
    controlPlane: { backingStore: { etcd: { deploy: { enabled } } } },
    experimental: {
      deploy: { host: { manifestsTemplate: edit(buildBackupJobManifest({ ...defaultBackupJob, ...job })) } },
    },
  },
})

export const backupJobBrokenRule: Rule = {
  id: 'backup-job-broken',
  severity: 'error',
  title: 'Scheduled backups will fail',
  why: 'The CronJob among the host manifests needs deployed etcd, a schedule, a number of backups to keep, and a place for them. It can call only the programs in the image of etcd.',
  docs: ['https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/'],
  check: checkBackupJob,
  examples: {
    bad: [
      backupJobExample({}, false),
      backupJobExample({ storage: 's3' }),
      backupJobExample({ schedule: '0 3 * *' }),
      backupJobExample({ keep: '0' }),
      backupJobExample({ storage: 's3', bucket: 's3://backups' }, true, (manifest) =>
        downgradeToOldFolderLine(manifest).replaceAll(/\$\{[^}]*\}/g, ''),
      ),
    ],
    good: [backupJobExample({ keep: '1' }), backupJobExample({ storage: 's3', bucket: 's3://backups' }), {}],
  },
}
