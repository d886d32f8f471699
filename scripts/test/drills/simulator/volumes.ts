import type { PersistentVolume, PersistentVolumeClaim } from 'kubernetes-types/core/v1.js'
import type { StorageClass } from 'kubernetes-types/storage/v1.js'
import type { LabClient } from './client.ts'
import type { Stored } from './objects.ts'
import { type Faults, labProvisioner } from './settings.ts'

const classesPath = '/apis/storage.k8s.io/v1/storageclasses'
const volumesPath = '/api/v1/persistentvolumes'

export const createDefaultClass = (client: LabClient): Promise<number> =>
  client.send('POST', classesPath, {
    metadata: { name: 'standard', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
    provisioner: labProvisioner,
    volumeBindingMode: 'WaitForFirstConsumer',
    allowVolumeExpansion: true,
  })

async function provision(
  client: LabClient,
  claim: Stored<PersistentVolumeClaim>,
  provisioner: string,
): Promise<void> {
  const { name, namespace, uid } = claim.metadata
  const emit = (reason: string, message: string) =>
    client.emit('PersistentVolumeClaim', claim, { component: provisioner }, ['Normal', reason, message])
  await emit('Provisioning', `External provisioner is provisioning volume for claim "${namespace}/${name}"`)
  await client.send('POST', volumesPath, {
    metadata: { name: `pvc-${uid}`, annotations: { 'pv.kubernetes.io/provisioned-by': provisioner } },
    spec: {
      capacity: claim.spec.resources?.requests,
      accessModes: claim.spec.accessModes,
      persistentVolumeReclaimPolicy: 'Delete',
      storageClassName: claim.spec.storageClassName,
      csi: { driver: 'lab.sim', volumeHandle: uid },
      claimRef: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', name, namespace, uid },
    },
  })
  await emit('ProvisioningSucceeded', `Successfully provisioned volume pvc-${uid}`)
}

/** Acts as the driver of every storage class that is not silent. */
export async function simulateVolumes(client: LabClient, { silent = [] }: Faults): Promise<void> {
  const classes = new Map(
    (await client.list<StorageClass>(classesPath)).map((storageClass) => [
      storageClass.metadata.name,
      storageClass,
    ]),
  )
  for (const claim of await client.list<PersistentVolumeClaim>('/api/v1/persistentvolumeclaims')) {
    const { metadata, spec } = claim
    const storageClass = classes.get(spec.storageClassName ?? '')
    if (spec.volumeName || metadata.deletionTimestamp || !storageClass) continue
    const hasNode = metadata.annotations?.['volume.kubernetes.io/selected-node'] !== undefined
    const isDue = hasNode || storageClass.volumeBindingMode !== 'WaitForFirstConsumer'
    if (isDue && !silent.includes(storageClass.provisioner))
      await provision(client, claim, storageClass.provisioner)
  }
  for (const { metadata, spec, status } of await client.list<PersistentVolume>(volumesPath))
    if (status.phase === 'Released' && spec.persistentVolumeReclaimPolicy === 'Delete')
      await client.send('DELETE', `${volumesPath}/${metadata.name}`)
}
