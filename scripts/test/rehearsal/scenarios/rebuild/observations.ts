import { readdirSync } from 'node:fs'
import type { Deployment, StatefulSet } from 'kubernetes-types/apps/v1.js'
import type { CronJob } from 'kubernetes-types/batch/v1.js'
import type { PersistentVolume, PersistentVolumeClaim } from 'kubernetes-types/core/v1.js'
import type { Stored } from '../../../drills/simulator/objects.ts'
import { waitFor } from '../../programs.ts'
import type { Stage } from '../../stage.ts'

// What the host cluster shows of a rebuild. A list from the API server's cache could be out of date, so these
// use kubectl.

async function listObjects<Kind>({ release }: Stage, ...args: string[]): Promise<Stored<Kind>[]> {
  const json = await release.kubectl('get', ...args, '--output=json')
  return (JSON.parse(json) as { items: Stored<Kind>[] }).items
}

export async function listEtcdClaims(stage: Stage): Promise<Stored<PersistentVolumeClaim>[]> {
  const claims = await listObjects<PersistentVolumeClaim>(stage, 'pvc')
  return claims.filter(({ metadata }) => metadata.name.startsWith(`data-${stage.release.name}-etcd-`))
}

export const listEtcdVolumeNames = async (stage: Stage): Promise<string[]> =>
  (await listEtcdClaims(stage)).map(({ spec }) => spec.volumeName ?? '')

/** Includes the volumes whose claims are gone. */
export async function listVolumes(stage: Stage): Promise<Stored<PersistentVolume>[]> {
  const volumes = await listObjects<PersistentVolume>(stage, 'pv')
  return volumes.filter(({ spec }) => spec.claimRef?.namespace === stage.release.namespace)
}

export const isBackupSuspended = async (stage: Stage): Promise<boolean> =>
  (await listObjects<CronJob>(stage, 'cronjobs')).some(({ spec }) => spec.suspend)

/** A pod with a scheduling gate has no node. */
export async function hasScheduledControlPlane({ release }: Stage): Promise<boolean> {
  const output = '--output=jsonpath={.items[*].spec.nodeName}'
  return (await release.kubectl('get', 'pods', '--selector=app=vcluster', output)).trim() !== ''
}

/** The labels, annotations and gates that a rebuild has put on the control plane. */
export async function listLockParts(stage: Stage): Promise<string[]> {
  return (await listObjects<Deployment>(stage, 'deployments')).flatMap(({ metadata, spec }) => {
    const keys = Object.keys({ ...metadata.labels, ...metadata.annotations })
    const gates = spec.template.spec?.schedulingGates ?? []
    return [...keys.filter((key) => key.startsWith('vcluster-wizard/re')), ...gates.map(({ name }) => name)]
  })
}

export const waitForEtcd = (stage: Stage): Promise<void> =>
  waitFor('the members of etcd', async () =>
    (await listObjects<StatefulSet>(stage, 'statefulsets')).every(
      ({ spec, status }) => (status.readyReplicas ?? 0) === spec.replicas,
    ),
  )

/** One line for each file and object, which differs after any change. Helm's revisions are Secrets. */
export async function listVersions(stage: Stage): Promise<string[]> {
  const objects = [
    ...(await listObjects(stage, 'deployments,statefulsets,cronjobs,pods,pvc,secrets')),
    ...(await listVolumes(stage)),
  ]
  return [
    ...readdirSync(stage.backups).filter((name) => name !== '.gitignore'),
    // Controllers still update the status of workloads, which leaves their generation alone.
    ...objects.map(({ metadata }) => `${metadata.name} ${metadata.generation ?? metadata.resourceVersion}`),
  ]
}
