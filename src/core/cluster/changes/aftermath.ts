import { t } from '../../../i18n/index.ts'
import { findCorednsSyncedToHost } from '../topology/workloads.ts'
import type { Path } from '../../text/json.ts'
import { splitDottedPath } from '../../text/values/tree.ts'
import {
  getChartMinorNumber,
  findReleaseObjects,
  countWorkloadReplicas,
  type RenderedRelease,
  readReleaseValue,
} from './rendered-release.ts'

/**
 * A protection, such as a second replica or a network policy, that a running virtual cluster loses through an
 * otherwise successful change.
 */
export interface Loss {
  readonly path: Path
  /** Names the loss in a few words, for the title of the change. */
  readonly title: string
  readonly explanation: string
}

const countObjects = ({ manifests }: RenderedRelease, kind: string): number =>
  manifests.filter(({ object }) => object?.['kind'] === kind).length

const countDnsReplicas = (state: RenderedRelease): number =>
  findCorednsSyncedToHost(state.effective, getChartMinorNumber(state))?.replicas ?? 0

const podSecurityPath = 'policies.podSecurityStandard'

const reportLossIf = (isLost: boolean, path: string, title: string, explanation: string): readonly Loss[] =>
  isLost ? [{ path: splitDottedPath(path), title, explanation }] : []

/** Lists the protections that are lost when the release changes from `from` to `to`, the worst first. */
export function listPermanentLosses(from: RenderedRelease, to: RenderedRelease): readonly Loss[] {
  const oldReplicas = countWorkloadReplicas(findReleaseObjects(from).controlPlane)
  const newReplicas = countWorkloadReplicas(findReleaseObjects(to).controlPlane)
  const isKindRemoved = (kind: string): boolean =>
    countObjects(from, kind) > 0 && countObjects(to, kind) === 0
  return [
    ...reportLossIf(
      oldReplicas > 1 && newReplicas === 1,
      'controlPlane.statefulSet.highAvailability.replicas',
      t`From now on, a node failure makes the API unavailable`,
      t`Only one replica remains. If its node fails, no other one takes over.`,
    ),
    ...reportLossIf(
      isKindRemoved('NetworkPolicy'),
      'policies.networkPolicy.enabled',
      t`The network policies are deleted`,
      t`The workloads can then reach other namespaces of the host cluster.`,
    ),
    ...reportLossIf(
      Boolean(readReleaseValue(from, podSecurityPath)) && !readReleaseValue(to, podSecurityPath),
      podSecurityPath,
      t`New namespaces accept privileged pods`,
      t`Existing namespaces keep their Pod Security labels, which still reject pods until a tenant removes them.`,
    ),
    ...reportLossIf(
      isKindRemoved('ResourceQuota'),
      'policies.resourceQuota.enabled',
      t`The resource quota is deleted`,
      t`The workloads can then use all resources of the host cluster.`,
    ),
    ...reportLossIf(
      countDnsReplicas(from) > 1 && countDnsReplicas(to) === 1,
      'controlPlane.coredns.deployment.replicas',
      t`From now on, a node failure makes DNS unavailable`,
      t`Only one CoreDNS pod remains. If its node fails, names cannot be resolved until it runs elsewhere.`,
    ),
    ...reportLossIf(
      isKindRemoved('PodDisruptionBudget') && newReplicas > 1,
      'controlPlane.advanced.podDisruptionBudget.enabled',
      t`A node drain can evict several replicas at once`,
      t`Without a PodDisruptionBudget, a node drain can make the API unavailable.`,
    ),
  ]
}
