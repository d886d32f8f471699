import {
  backupAppLabels,
  busyboxRepositoryAndTag,
  getBackupClaimName,
  getBackupCronJobName,
} from '../../../core/chart/generators/backup-job.ts'
import { findBackupTarget } from '../../../core/cluster/topology/backup-target.ts'
import { readAsWorkload, type Workload } from '../../../core/cluster/topology/workloads.ts'
import { read } from '../../../core/text/values/tree.ts'
import { usesVolumeSnapshots } from '../back-up.ts'
import type { RunbookContext } from '../runbook-context.ts'
import { findBackupCronJob } from '../stores/backup-job.ts'
import { backupUserId } from '../../../core/chart/generators/backup-settings.ts'
import { findMirroredBusybox } from '../../../core/cluster/topology/images/images.ts'

// Where the backups of a lost virtual cluster are. Values that were entered again may lack its backup job, so
// the user's answer can take its place.

export interface BackupBucket {
  readonly kind: 'bucket'
  /** Empty while any field is incomplete. */
  readonly url: string
  readonly endpoint: string
  readonly region: string
  /** rclone's name for the server. By default, it follows from the endpoint. */
  readonly provider?: string
}

export type BackupLocation =
  | BackupBucket
  | { readonly kind: 'volume' | 'files' | 'volume-snapshots' | 'none' }

export function readBackupLocation(context: RunbookContext): BackupLocation | null {
  const cronJob = findBackupCronJob(context)
  if (!cronJob) return null
  const variables = read.objectList(cronJob.containers[0], ['env'])
  const readVariable = (name: string): string =>
    read.string(
      variables.findLast((item) => item['name'] === name),
      ['value'],
    )
  if (!readVariable('BUCKET')) return readBackupClaim(cronJob) ? { kind: 'volume' } : null
  return {
    kind: 'bucket',
    url: readVariable('BUCKET'),
    endpoint: readVariable('RCLONE_S3_ENDPOINT'),
    region: readVariable('RCLONE_S3_REGION'),
    provider: readVariable('RCLONE_S3_PROVIDER'),
  }
}

/** Returns none if the values say where the backups are, or if the store cannot be restored from a file. */
export function listLocationChoices(context: RunbookContext): readonly BackupLocation['kind'][] {
  const { store } = findBackupTarget(context.view.effectiveValues, context.catalog.minor)
  if (store === null || readBackupLocation(context)) return []
  return [
    'bucket',
    'volume',
    'files',
    ...(usesVolumeSnapshots(context) ? (['volume-snapshots'] as const) : []),
    'none',
  ]
}

export function readBackupClaim({ podSpec }: Workload): string {
  const volume = read.objectList(podSpec, ['volumes']).find(({ name }) => name === 'backups')
  return read.string(volume, ['persistentVolumeClaim', 'claimName'])
}

/** Returns the job that wrote to the volume. If the values lack it, the result has what reading needs. */
export function resolveVolumeJob(context: RunbookContext): Workload {
  const cronJob = findBackupCronJob(context)
  if (cronJob && readBackupClaim(cronJob)) return cronJob
  const { config, view, controlPlane, deployedEtcd } = context
  const { name } = config.release
  const { podSpec } = deployedEtcd ?? controlPlane
  const app = backupAppLabels[deployedEtcd ? 'deployed-etcd' : 'sqlite']
  const user =
    config.cluster.platform === 'openshift' ? null : { runAsUser: backupUserId, fsGroup: backupUserId }
  const container = {
    name: 'store',
    image: findMirroredBusybox(view.effectiveValues) ?? `docker.io/${busyboxRepositoryAndTag}`,
    volumeMounts: [{ name: 'backups', mountPath: '/backups' }],
    securityContext: {
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ['ALL'] },
    },
    resources: {
      requests: { cpu: '50m', memory: '128Mi', 'ephemeral-storage': '400Mi' },
      limits: { cpu: '500m', memory: '1Gi', 'ephemeral-storage': '8Gi' },
    },
  }
  return readAsWorkload({
    kind: 'Pod',
    metadata: { name: getBackupCronJobName(name), labels: { app, release: name } },
    spec: {
      restartPolicy: 'Never',
      serviceAccountName: read.string(controlPlane.podSpec, ['serviceAccountName']),
      automountServiceAccountToken: false,
      nodeSelector: read.object(podSpec, ['nodeSelector']),
      tolerations: read.list(podSpec, ['tolerations']),
      securityContext: { runAsNonRoot: true, ...user, seccompProfile: { type: 'RuntimeDefault' } },
      containers: [container],
      volumes: [{ name: 'backups', persistentVolumeClaim: { claimName: getBackupClaimName(name) } }],
    },
  })
}
