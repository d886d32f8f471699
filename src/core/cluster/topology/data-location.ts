import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { joinFlagsWithValues } from '../../text/formats/args.ts'
import { findPinnedNodeName } from './scheduling/placement.ts'
import type { Store } from './topology.ts'
import { findVolumeStorage, type VolumeStorage, type Workload } from './workloads.ts'

// Finds the volume on which the control plane or etcd keeps the data of the virtual cluster. Rules, upgrade
// plans and the simulation of failures all use this one answer.

/** The kind of volume that holds the data. */
export type DataLocation = VolumeStorage | HostPathLocation

/**
 * A hostPath is a different directory on each node, so a new pod is certain to find the data only if it is
 * pinned to one node.
 */
type HostPathLocation = {
  readonly kind: 'hostPath'
  readonly path: string
  readonly pinnedNodeName: string | null
}

const dataDirFlagPrefix = '--data-dir='

/** Without a workload or a data volume, the data does not outlive a pod, which is reported as an emptyDir. */
export function findDataLocation(workload: Workload | null, file?: string): DataLocation {
  if (!workload) return { kind: 'emptyDir' }
  const storage = findVolumeStorage(workload, findDataVolumeName(workload.containers[0] ?? {}, file))
  if (!storage) return { kind: 'emptyDir' }
  // The kind `other` is a volume that is neither a claim nor ephemeral.
  if (storage.kind !== 'other') return storage
  const hostDirectory = read.string(storage.volume, ['hostPath', 'path'])
  if (hostDirectory === '') return storage
  return { kind: 'hostPath', path: hostDirectory, pinnedNodeName: findPinnedNodeName(workload) }
}

export function isStoreInsideControlPlane(store: Store): boolean {
  return store === 'sqlite' || store === 'embedded-etcd'
}

/**
 * Returns the name of the volume with the data, which is normally "data". With a file, or a flag such as
 * `--data-dir=/fast/etcd`, it is the volume that contains this path, or '' if none does.
 */
function findDataVolumeName(container: JsonObject, file?: string): string {
  const dataFolder = file ?? findCustomDataFolder(container)
  if (dataFolder === null) return 'data'
  const mounts = read.objectList(container, ['volumeMounts']).map((mount) => ({
    name: read.scalarAsString(mount, ['name']),
    folder: addTrailingSlash(read.string(mount, ['mountPath'])),
  }))
  const enclosingMounts = mounts.filter(({ folder }) => addTrailingSlash(dataFolder).startsWith(folder))
  const [deepestMount] = enclosingMounts.toSorted((a, b) => b.folder.length - a.folder.length)
  return deepestMount?.name ?? ''
}

/** Returns the value of the last `--data-dir` in the container's command, or null if it has none. */
function findCustomDataFolder(container: JsonObject): string | null {
  let dataFolder: string | null = null
  for (const { joinedArgument } of joinFlagsWithValues(read.list(container, ['command']))) {
    if (typeof joinedArgument === 'string' && joinedArgument.startsWith(dataDirFlagPrefix)) {
      dataFolder = joinedArgument.slice(dataDirFlagPrefix.length)
    }
  }
  return dataFolder
}

function addTrailingSlash(folder: string): string {
  return folder.endsWith('/') ? folder : `${folder}/`
}
