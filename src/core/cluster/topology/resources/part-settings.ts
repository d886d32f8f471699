import type { JsonObject, Path } from '../../../text/json.ts'
import { readAsWorkload, type Workload } from '../workloads.ts'
import { backupAppLabels, type BackupJob } from '../../../chart/generators/backup-job.ts'
import { listEnabledDistros } from '../distro.ts'
import { read } from '../../../text/values/tree.ts'
import { valuePaths } from '../paths.ts'

// Leads from a pod, container or claim of the release back to the setting that decides it.

/** `other` stands for the user's own host manifests. */
export const releaseParts = ['control-plane', 'etcd', 'coredns', 'backup', 'other'] as const
export type ReleasePart = (typeof releaseParts)[number]

export function identifyReleasePart({ object, matchLabels, podLabels }: Workload): ReleasePart {
  if (matchLabels['app'] === 'vcluster') return 'control-plane'
  if (matchLabels['app'] === 'vcluster-etcd') return 'etcd'
  if (Object.values(backupAppLabels).includes(podLabels['app'] ?? '')) return 'backup'
  return 'kind' in object ? 'other' : 'coredns'
}

/** A job for another store does not count. */
export const findBackupJobOfStore = (
  objects: readonly JsonObject[],
  store: BackupJob['store'],
): Workload | undefined =>
  objects
    .filter(({ kind }) => kind === 'CronJob')
    .map(readAsWorkload)
    .find(({ podLabels }) => podLabels['app'] === backupAppLabels[store])

/** Returns the path of keys such as `resources` in the settings of a part. A manifest is a single text. */
export function findPartSetting(values: JsonObject, part: ReleasePart, ...keys: Path): Path {
  if (part === 'control-plane') return [...valuePaths.controlPlaneStatefulSet, ...keys]
  if (part === 'etcd') return [...valuePaths.etcdStatefulSet, ...keys]
  if (part === 'coredns') return [...valuePaths.coredns, 'deployment', ...keys]
  const isInTemplate = part === 'backup' || read.string(values, valuePaths.hostManifests) === ''
  return isInTemplate ? valuePaths.hostManifestsTemplate : valuePaths.hostManifests
}

/** @param name null for the main container */
export function findContainerSetting(
  values: JsonObject,
  part: ReleasePart,
  name: string | null,
  ...keys: Path
): Path {
  if (part !== 'control-plane' || name === null || name === 'syncer')
    return findPartSetting(values, part, ...keys)
  for (const listKey of ['sidecarContainers', 'initContainers']) {
    const listPath = findPartSetting(values, part, listKey)
    const index = read
      .list(values, listPath)
      .findIndex((container) => read.string(container, ['name']) === name)
    if (index >= 0) return [...listPath, String(index), ...keys]
  }
  for (const section of ['plugins', 'plugin']) {
    const plugins = Object.entries(read.object(values, [section]))
    const [key] = plugins.find(([id, plugin]) => (read.string(plugin, ['name']) || id) === name) ?? []
    if (key !== undefined) return [section, key, ...keys]
  }
  return ['controlPlane', 'distro', listEnabledDistros(values)[0] ?? 'k8s', ...keys]
}

export function findClaimSetting(values: JsonObject, part: ReleasePart, key: 'size' | 'storageClass'): Path {
  const templatesPath = findPartSetting(values, part, 'persistence', 'volumeClaimTemplates')
  if (read.list(values, templatesPath).length > 0) return templatesPath
  return findPartSetting(values, part, 'persistence', 'volumeClaim', key)
}
