import { join } from 'node:path'
import {
  buildBackupJobManifest,
  defaultBackupJob,
} from '../../../../../src/core/chart/generators/backup-job.ts'
import { labProvisioner } from '../../../drills/simulator/settings.ts'
import { readPrintedRebuild, type Rebuild } from '../../printed.ts'
import type { Scenario, Stage } from '../../stage.ts'
import type { Etcd } from '../../stores/etcd.ts'
import { listEtcdVolumeNames, listVolumes } from './observations.ts'

export interface Change {
  readonly members: readonly [from: number, to: number]
  readonly hasBackupJob?: boolean
  readonly installer?: 'argo-cd'
}

/** The release before or after the change. */
export interface Side {
  readonly members: number
  /** Of the control plane. They change too, which is a conflict for Helm 4. */
  readonly replicas: number
  readonly values: object
  /** The arguments of Helm that name the chart and the values file. */
  readonly helmArguments: readonly string[]
}

/** A stage on which a rebuild to another number of members and another storage class is planned. */
export interface RebuildStage extends Stage<Etcd> {
  readonly blocks: Rebuild
  readonly installer: string
  readonly from: Side
  readonly to: Side
  readonly oldVolumes: readonly string[]
  readonly newClass: string
}

export const defineScenario = (
  id: string,
  change: Change,
  play: (stage: RebuildStage) => Promise<void>,
): Scenario<Etcd> => ({
  id,
  prepare(store) {
    store.size = change.members[0]
  },
  async play(stage) {
    const { client } = stage.settings
    const newClass = stage.release.namespace
    const classes = '/apis/storage.k8s.io/v1/storageclasses'
    await client.send('POST', classes, {
      metadata: { name: newClass },
      provisioner: labProvisioner,
      volumeBindingMode: 'WaitForFirstConsumer',
    })
    try {
      await play(await planChange(stage, change, newClass))
    } finally {
      // The class and the retained volumes would outlive the namespace.
      await client.send('DELETE', `${classes}/${newClass}`)
      for (const { metadata } of await listVolumes(stage))
        await client.send('DELETE', `/api/v1/persistentvolumes/${metadata.name}`)
    }
  },
})

async function planChange(stage: Stage<Etcd>, change: Change, newClass: string): Promise<RebuildStage> {
  const { release } = stage
  const label = await release.kubectl(
    'get',
    'deployment',
    release.name,
    '--output=jsonpath={.metadata.labels.chart}',
  )
  const version = label.replace('vcluster-', '')
  async function saveSide(
    file: string,
    members: number,
    replicas: number,
    storageClass?: string,
  ): Promise<Side> {
    const values = buildValues(change, { members, replicas }, storageClass)
    return { members, replicas, values, helmArguments: await release.saveValues(file, values, version) }
  }
  const from = await saveSide('v.yaml', change.members[0], 3)
  const to = await saveSide('new.yaml', change.members[1], 2, newClass)
  if (change.hasBackupJob) await stage.upgrade(from.values)
  const { installer = 'helm' } = change
  const blocks = await readPrintedRebuild(release, join(release.folder, 'new.yaml'), version, installer)
  return { ...stage, blocks, installer, from, to, newClass, oldVolumes: await listEtcdVolumeNames(stage) }
}

function buildValues(
  { hasBackupJob }: Change,
  { members, replicas }: Pick<Side, 'members' | 'replicas'>,
  storageClass?: string,
): object {
  const statefulSet = {
    highAvailability: { replicas: members },
    ...(storageClass && { persistence: { volumeClaim: { storageClass } } }),
  }
  // A job that starts by itself would stop the rebuild.
  const manifestsTemplate = buildBackupJobManifest({ ...defaultBackupJob, schedule: '0 0 29 2 *' })
  return {
    controlPlane: {
      backingStore: { etcd: { deploy: { enabled: true, statefulSet } } },
      statefulSet: { highAvailability: { replicas } },
    },
    ...(hasBackupJob && { experimental: { deploy: { host: { manifestsTemplate } } } }),
  }
}
