import type { Stage } from '../stage.ts'

const size = { storage: '1Gi' }
const spec = { accessModes: ['ReadWriteOnce'], storageClassName: '' }

/** Adds a claim like those that the syncer creates. Its volume has the name of the namespace. */
export const addWorkloadClaim = ({ settings, release: { name, namespace } }: Stage): Promise<number> =>
  settings.client.send('POST', `/api/v1/namespaces/${namespace}/persistentvolumeclaims`, {
    metadata: { name: 'orders', labels: { 'vcluster.loft.sh/managed-by': name } },
    spec: { ...spec, resources: { requests: size }, volumeName: namespace },
  })

export const waitForBoundClaim = ({ release }: Stage): Promise<string> =>
  release.kubectl('wait', 'pvc/orders', '--for=jsonpath={.status.phase}=Bound', '--timeout=1m')

/** Adds a volume with Retain, and its bound claim. */
export async function addWorkloadVolume(stage: Stage): Promise<void> {
  const { namespace } = stage.release
  await stage.settings.client.send('POST', '/api/v1/persistentvolumes', {
    metadata: { name: namespace },
    spec: { ...spec, capacity: size, csi: { driver: 'none.example', volumeHandle: namespace } },
  })
  await addWorkloadClaim(stage)
  await waitForBoundClaim(stage)
}
