import { t } from '../../../../i18n/index.ts'
import { unsuitableStorageKinds } from '../../../chart/facts/storage-classes.ts'
import type { StorageClassSetting } from '../../../cluster/topology/volumes.ts'
import { read } from '../../../text/values/tree.ts'
import { resolveEffectiveStorageClasses, type StorageContext } from '../workloads/used-classes.ts'

// What is known about the disk of the backing store. It is apart from the rules, because the form shows it
// before they have loaded.

interface StoreDisk {
  readonly classSetting: StorageClassSetting
  readonly speed: 'ssd' | 'unsuitable' | 'unknown'
  readonly description: string
}

/** Returns null if the chart claims no volume for the backing store. */
export function judgeStoreDisk(context: StorageContext): StoreDisk | null {
  const storeClass = resolveEffectiveStorageClasses(context).find(({ classSetting }) =>
    holdsStore(context, classSetting),
  )
  if (!storeClass) return null
  const { classSetting, storageKind, isSure, hostClass } = storeClass
  const name = nameClass(context, classSetting)
  // The kind `local` hides the medium that the parameters of the class state.
  const medium = storageKind === 'local' ? hostClass?.disk : storageKind
  if (isSure && (medium === 'ssd' || medium === 'ssd-burst'))
    return { classSetting, speed: 'ssd', description: t`Volumes of ${name} are SSDs.` }
  if (isSure && unsuitableStorageKinds.includes(storageKind)) {
    const description = t`The backing store needs block storage on SSDs, which ${name} does not provide.`
    return { classSetting, speed: 'unsuitable', description }
  }
  const description = t`The backing store needs SSDs, and the speed of ${name} is not known.`
  const isReplicatedTwice = storageKind === 'net-block' && countEtcdMembers(context) > 1
  if (!isReplicatedTwice) return { classSetting, speed: 'unknown', description }
  const advice = t`etcd replicates its data itself, so a class with one copy is enough.`
  return { classSetting, speed: 'unknown', description: `${description} ${advice}` }
}

function countEtcdMembers({ topology }: StorageContext): number {
  return topology.store === 'embedded-etcd' ? topology.controlPlaneReplicas : topology.etcdReplicas
}

export function holdsStore({ topology }: StorageContext, { claimSettings }: StorageClassSetting): boolean {
  if (claimSettings.componentName === 'etcd') return true
  return topology.store === 'sqlite' || topology.store === 'embedded-etcd'
}

function nameClass({ values, host }: StorageContext, { path, className }: StorageClassSetting): string {
  if (className === '') return t`the default class`
  if (read.string(values, path) !== '') return className
  return host?.storageClasses
    ? t`the default class (${className})`
    : t`the usual default class (${className})`
}
