import type { Manifest } from '../../../chart/render/chart.ts'
import {
  findControlPlaneWorkload,
  findEtcdWorkload,
  type Workload,
} from '../../../cluster/topology/workloads.ts'
import type { Config } from '../../../config.ts'
import { read } from '../../../text/values/tree.ts'
import { pluralSuffix } from '../../../../i18n/index.ts'

const formatCount = (number: number, noun: string): string => `${number} ${noun}${pluralSuffix(number)}`

/** Names the storage class of a workload's volumes, such as ` on gp3`; empty if it has none. */
function describeStorageClass({ claimTemplates }: Workload): string {
  const name = read.string(claimTemplates[0], ['spec', 'storageClassName'])
  return name === '' ? '' : ` on ${name}`
}

/**
 * Returns the subject and body of the commit that adds a virtual cluster. It is in English like the files,
 * because the repository's readers may speak another language than the page's visitor.
 */
export function describeCommit({
  config,
  manifests,
}: {
  readonly config: Pick<Config, 'release'>
  readonly manifests: readonly Manifest[]
}): readonly string[] {
  const { name, isUpgrade } = config.release
  const [controlPlane, etcd] = [findControlPlaneWorkload(manifests), findEtcdWorkload(manifests)]
  const parts = [
    ...(controlPlane
      ? [formatCount(controlPlane.replicas, 'replica') + describeStorageClass(controlPlane)]
      : []),
    ...(etcd ? [formatCount(etcd.replicas, 'etcd member') + describeStorageClass(etcd)] : []),
  ]
  return [
    `${isUpgrade ? 'Change' : 'Add'} virtual cluster ${name}`,
    ...(parts.length > 0 ? [parts.join(', ')] : []),
  ]
}
