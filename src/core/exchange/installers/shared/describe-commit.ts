import type { Manifest } from '../../../chart/render/chart.ts'
import {
  findControlPlaneWorkload,
  findEtcdWorkload,
  type Workload,
} from '../../../cluster/topology/workloads.ts'
import type { Config } from '../../../config.ts'
import { read } from '../../../text/values/tree.ts'
import { pluralSuffix } from '../../../../i18n/index.ts'

/**
 * Returns the paragraphs of the message for a commit that adds or changes a virtual cluster, such as
 * `['Add virtual cluster dev', '3 replicas on gp3']`. The second paragraph is left out if no workload is
 * rendered.
 *
 * The message is in English like the files, because the repository's readers may speak another language than
 * the page's visitor.
 */
export function listCommitMessageParagraphs({
  config,
  manifests,
}: {
  readonly config: Pick<Config, 'release'>
  readonly manifests: readonly Manifest[]
}): readonly string[] {
  const { name, isUpgrade } = config.release
  const subject = `${isUpgrade ? 'Change' : 'Add'} virtual cluster ${name}`
  const workloadSummaries: string[] = []
  const controlPlane = findControlPlaneWorkload(manifests)
  if (controlPlane) workloadSummaries.push(summariseWorkload(controlPlane, 'replica'))
  const etcd = findEtcdWorkload(manifests)
  if (etcd) workloadSummaries.push(summariseWorkload(etcd, 'etcd member'))
  return workloadSummaries.length > 0 ? [subject, workloadSummaries.join(', ')] : [subject]
}

/** Names the number of pods and their storage class, if they have one: `3 etcd members on gp3`. */
function summariseWorkload({ replicas, claimTemplates }: Workload, podNoun: string): string {
  const podCountText = `${replicas} ${podNoun}${pluralSuffix(replicas)}`
  const storageClass = read.string(claimTemplates[0], ['spec', 'storageClassName'])
  return storageClass === '' ? podCountText : `${podCountText} on ${storageClass}`
}
