import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { readArgs } from './args.ts'
import { findPinnedNodeName } from './placement.ts'
import type { Store } from './topology.ts'
import { findVolumeStorage, type VolumeStorage, type Workload } from './workloads.ts'

// Finds the volume on which the control plane or etcd keeps the data of the virtual cluster. Rules, upgrade
// plans and the simulation of failures all use this one answer.

/** Whether the pods of the control plane contain the store. */
export const isInControlPlane = (store: Store): boolean => store === 'sqlite' || store === 'embedded-etcd'

/**
 * The kind of volume that holds the data. A `hostPath` is a different directory on each node, so a new pod is
 * certain to find the data only if it is pinned to a `node`.
 */
export type DataLocation =
  | VolumeStorage
  | { readonly kind: 'hostPath'; readonly path: string; readonly node: string | null }

export function findDataLocation(workload: Workload | null): DataLocation {
  const storage = workload && findVolumeStorage(workload, findDataVolumeName(workload.containers[0] ?? {}))
  if (!workload || !storage) return { kind: 'emptyDir' }
  const path = storage.kind === 'other' ? read.string(storage.volume, ['hostPath', 'path']) : ''
  return path === '' ? storage : { kind: 'hostPath', path, node: findPinnedNodeName(workload) }
}

const addTrailingSlash = (path: string): string => (path.endsWith('/') ? path : `${path}/`)

/**
 * Returns the name of the volume with the data. The chart mounts "data", but `--data-dir=/fast/etcd` leads to
 * the volume at `/fast`. Returns '' if no volume has that folder.
 */
function findDataVolumeName(container: JsonObject): string {
  const prefix = '--data-dir='
  const argument = readArgs(read.list(container, ['command']))
    .flatMap(({ flag }) => (typeof flag === 'string' ? [flag] : []))
    .findLast((flag) => flag.startsWith(prefix))
  if (argument === undefined) return 'data'
  const [deepestMount] = read
    .objectList(container, ['volumeMounts'])
    .map((mount) => ({
      name: read.scalarAsString(mount, ['name']),
      folder: addTrailingSlash(read.string(mount, ['mountPath'])),
    }))
    .filter(({ folder }) => addTrailingSlash(argument).startsWith(prefix + folder))
    .toSorted((a, b) => b.folder.length - a.folder.length)
  return deepestMount?.name ?? ''
}
