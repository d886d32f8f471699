import { t } from '../../../../i18n/index.ts'
import type { BackupJob } from '../../../chart/generators/backup-job.ts'
import { adaptBackupStore, isBackupJob } from '../../../chart/generators/backup-settings.ts'
import { findBackupTarget } from '../../../cluster/topology/backup-target.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { splitManifestTexts, updateManifests } from '../../../text/values/manifest-text.ts'
import { read } from '../../../text/values/tree.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { Fix, RawFinding, RuleContext } from '../../engine/rule.ts'
import { renderRbacGrants } from '../isolation/missing-permissions.ts'
import { isPermissionGranted } from '../../../cluster/topology/rbac-grants.ts'

// The checks of the rule `backup-job-broken` that ask whether the job can get a snapshot of the store.

const manifestsPath = valuePaths.hostManifestsTemplate

export function checkJobFitsStore(
  { values, catalog }: RuleContext,
  jobStore: BackupJob['store'],
): readonly RawFinding[] {
  const { store, obstacle } = findBackupTarget(values, catalog.minor)
  if (store === jobStore) return []
  const mismatch =
    jobStore === 'sqlite'
      ? t`The CronJob backs up SQLite, but this virtual cluster has another store.`
      : t`The CronJob backs up deployed etcd, but this virtual cluster has another store.`
  const finding: RawFinding = { paths: [manifestsPath], severity: 'warning', message: obstacle ?? mismatch }
  const storeFix = buildStoreFix(read.string(values, manifestsPath), store)
  return [storeFix ? { ...finding, fix: storeFix } : finding]
}

/** Even an unedited job needs confirmation, because another values file may select the store. */
function buildStoreFix(manifestsText: string, store: BackupJob['store'] | null): Fix | null {
  const manifests = splitManifestTexts(manifestsText)
  // The job may be in the other setting for host manifests, which cannot hold a template.
  if (!manifests.some(isBackupJob)) return null
  if (store) {
    const newText = updateManifests(manifestsText, isBackupJob, (job) => adaptBackupStore(job, store))
    return fix.toConfirm(t`Replace the backup job`, editValue.set(manifestsPath, newText))
  }
  const otherText = manifests.filter((manifest) => !isBackupJob(manifest)).join('---\n')
  const edit = otherText === '' ? editValue.unset(manifestsPath) : editValue.set(manifestsPath, otherText)
  return fix.toConfirm(t`Remove the backup job`, edit)
}

/** The rules `permissions-off` and `permissions-overwritten` offer the fixes for the Role. */
export function checkExecPermission(context: RuleContext): readonly RawFinding[] {
  const role = read.object(context.values, ['rbac', 'role'])
  const isDisabled = read.switchAsString(role, ['enabled']) === 'false'
  if (!isDisabled && read.list(role, ['overwriteRules']).length === 0) return []
  const exec = { namespace: context.release.namespace, apiGroup: '', resource: 'pods/exec', verb: 'create' }
  if (isPermissionGranted(renderRbacGrants(context, context.overrides), exec)) return []
  return [
    {
      paths: [manifestsPath, ['rbac', 'role', isDisabled ? 'enabled' : 'overwriteRules']],
      title: t`Scheduled backups may fail`,
      severity: 'warning',
      message: t`The backup job needs pods/exec, which these values do not grant. Grant it to the service account of the control plane.`,
    },
  ]
}
