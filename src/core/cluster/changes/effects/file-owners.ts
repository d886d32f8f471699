import { getPlatformFacts } from '../../../chart/facts/platform.ts'
import { t } from '../../../../i18n/index.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import { findHostStorageClass } from '../../needs/disks/fitting-class.ts'
import { readClusterDataVolumes } from '../../topology/components.ts'
import { findDataLocation } from '../../topology/data-location.ts'
import { getContextPaths } from '../../topology/pods/host-pods.ts'
import type { Workload } from '../../topology/workloads.ts'
import { type ChangeEffect, createEffect } from '../effect.ts'
import { type RenderedRelease, findReleaseObjects } from '../rendered-release.ts'

// A new user other than root may lack access to the existing files. With fsGroup, the kubelet opens them to
// the group, but never on a hostPath volume, and on others only if their driver allows it.

export const hostPathColumns =
  'custom-columns=NAMESPACE:.spec.claimRef.namespace,CLAIM:.spec.claimRef.name,HOST_PATH:.spec.hostPath.path'

/** Matches the classes and provisioners that usually create hostPath volumes. */
const hostPathClassPattern = /local-path|host-?path/

export function listFileOwnerEffects(from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] {
  return (['controlPlane', 'etcd'] as const).flatMap((component) => {
    const oldWorkload = findReleaseObjects(from)[component]
    const newWorkload = findReleaseObjects(to)[component]
    if (!hasLastingFiles(oldWorkload) || !hasLastingFiles(newWorkload)) return []
    const userId = readUserId(newWorkload)
    if (userId === 0 || userId === readUserId(oldWorkload)) return []

    const { container } = getContextPaths(component === 'etcd' ? 'etcd' : 'control-plane')
    const paths = [[...container, 'runAsUser'], container.slice(0, -1)]
    const details = component === 'etcd' ? { affectedComponent: component } : {}
    if (findDataLocation(oldWorkload).kind === 'hostPath')
      return [createEffect('fsgroup-ignored', paths, { ...details, remedySteps: [] })]

    const hasFsGroup = getAtPath(newWorkload.podSpec, ['securityContext', 'fsGroup']) !== undefined
    const effects = hasFsGroup ? [] : [createEffect('files-of-another-user', paths, details)]
    if (hasHostPathClass(oldWorkload, to)) {
      const command = `kubectl get persistentvolumes --output ${hostPathColumns}`
      const detail = t`This storage class often creates them. Check with "${command}".`
      return [...effects, createEffect('fsgroup-ignored', paths, { ...details, detail })]
    }
    return hasFsGroup ? [createEffect('fsgroup-not-checked', paths, details)] : effects
  })
}

function hasLastingFiles(workload: Workload | null): workload is Workload {
  if (!workload || workload.replicas === 0) return false
  return ['claims', 'claim', 'hostPath'].includes(findDataLocation(workload).kind)
}

function readUserId({ podSpec, containers }: Workload): number {
  const path = ['securityContext', 'runAsUser']
  return Number(getAtPath(containers[0] ?? {}, path) ?? getAtPath(podSpec, path) ?? 0)
}

function hasHostPathClass(workload: Workload, { host = null, platform = null }: RenderedRelease): boolean {
  const { location, storageClass } = readClusterDataVolumes({
    controlPlane: workload,
    etcd: null,
    coredns: null,
  })
  // The values do not have the class of an existing claim.
  if (location.kind !== 'claims') return false
  const hostClass = findHostStorageClass(storageClass, host)
  if (hostClass) return hostPathClassPattern.test(`${hostClass.name} ${hostClass.provisioner}`)
  const name = storageClass || (getPlatformFacts(platform).defaultStorageClass ?? '')
  return hostPathClassPattern.test(name) || (platform === 'kind' && name === 'standard')
}
