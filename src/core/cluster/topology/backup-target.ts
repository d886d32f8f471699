import { t } from '../../../i18n/index.ts'
import type { BackupJob } from '../../chart/generators/backup-job.ts'
import { parseMinorNumber } from '../../text/formats/minor.ts'
import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { chooseBackupMethod } from './backup-method.ts'
import { resolveDistro } from './distro.ts'
import { valuePaths, hasPrivateNodes } from './paths.ts'
import { deriveTopology, type Topology } from './topology.ts'

// Decides which backup job fits a virtual cluster on a host cluster, so that the form and the rules agree.

/** The store that a backup job can save, or else a sentence that says why there is none. */
export type BackupTarget =
  | { readonly store: BackupJob['store']; readonly obstacle: null }
  | { readonly store: null; readonly obstacle: string }

export function findBackupTarget(values: JsonObject, chart: string): BackupTarget {
  const topology = deriveTopology(values, chart)
  // Deployed etcd also runs while embedded etcd migrates from it.
  if (topology.enabledStores.includes('deployed-etcd') || topology.hasEtcdStatefulSet) {
    return { store: 'deployed-etcd', obstacle: null }
  }
  const obstacle = explainSqliteJobObstacle(values, topology, parseMinorNumber(chart) ?? 0)
  return obstacle === null ? { store: 'sqlite', obstacle } : { store: null, obstacle }
}

function explainSqliteJobObstacle(values: JsonObject, topology: Topology, chartMinor: number): string | null {
  if (topology.store !== 'sqlite') return t`The backup job needs SQLite or deployed etcd.`
  if (chooseBackupMethod('sqlite', values, chartMinor) !== 'snapshot') {
    return resolveDistro(values, chartMinor) === 'k0s'
      ? t`A backup of SQLite cannot be restored with k0s.`
      : t`The backup job for SQLite needs vCluster 0.24 or later.`
  }
  // Source: loft-sh/vcluster chart/templates/role.yaml@v0.37.0-rc.1.
  if (hasPrivateNodes(values)) {
    return t`The backup job for SQLite needs pods/exec, which the Role lacks with private nodes.`
  }
  // `vcluster restore` reads a file only from a volume claim (pkg/snapshot/pod/pod.go@v0.37.0-rc.1).
  return hasDataClaim(values, topology)
    ? null
    : t`A backup of SQLite cannot be restored without a persistent volume.`
}

function hasDataClaim(values: JsonObject, { dataVolumeKind }: Topology): boolean {
  if (dataVolumeKind !== 'volume') return dataVolumeKind === 'claim'
  return read.objectList(values, valuePaths.dataVolume).some((volume) => 'persistentVolumeClaim' in volume)
}
