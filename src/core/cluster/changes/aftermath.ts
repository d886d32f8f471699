import { t } from '../../../i18n/index.ts'
import { corednsIn } from '../topology/workloads.ts'
import type { Path } from '../../text/json.ts'
import { pathOf } from '../../text/values/tree.ts'
import { minorNumberOf, workloadsOfState, workloadReplicas, type State, stateValueAt } from './state.ts'

/** What a change takes away for good, although it is accepted and the restart succeeds. */
export interface Loss {
  readonly path: Path
  /** In a few words, for the title of the change. */
  readonly title: string
  readonly explanation: string
}

const count = ({ manifests }: State, kind: string): number =>
  manifests.filter(({ object }) => object?.['kind'] === kind).length

const dnsReplicas = (state: State): number => corednsIn(state.effective, minorNumberOf(state))?.replicas ?? 0

const podSecurity = 'policies.podSecurityStandard'

const loss = (isLost: boolean, path: string, title: string, explanation: string): readonly Loss[] =>
  isLost ? [{ path: pathOf(path), title, explanation }] : []

/** Everything that a change takes away for good, the worst first. */
export function permanentLosses(from: State, to: State): readonly Loss[] {
  const was = workloadReplicas(workloadsOfState(from).controlPlane)
  const is = workloadReplicas(workloadsOfState(to).controlPlane)
  const isGone = (kind: string): boolean => count(from, kind) > 0 && count(to, kind) === 0
  return [
    ...loss(
      was > 1 && is === 1,
      'controlPlane.statefulSet.highAvailability.replicas',
      t`From now on, a node failure makes the API unavailable`,
      t`Only one replica remains. If its node fails, no other one takes over.`,
    ),
    ...loss(
      isGone('NetworkPolicy'),
      'policies.networkPolicy.enabled',
      t`The network policies are deleted`,
      t`The workloads can then reach other namespaces of the host cluster.`,
    ),
    ...loss(
      Boolean(stateValueAt(from, podSecurity)) && !stateValueAt(to, podSecurity),
      podSecurity,
      t`New namespaces accept privileged pods`,
      t`Existing namespaces keep their Pod Security labels, which still reject pods until a tenant removes them.`,
    ),
    ...loss(
      isGone('ResourceQuota'),
      'policies.resourceQuota.enabled',
      t`The resource quota is deleted`,
      t`The workloads can then use all resources of the host cluster.`,
    ),
    ...loss(
      dnsReplicas(from) > 1 && dnsReplicas(to) === 1,
      'controlPlane.coredns.deployment.replicas',
      t`From now on, a node failure makes DNS unavailable`,
      t`Only one CoreDNS pod remains. If its node fails, names cannot be resolved until it runs elsewhere.`,
    ),
    ...loss(
      isGone('PodDisruptionBudget') && is > 1,
      'controlPlane.advanced.podDisruptionBudget.enabled',
      t`A node drain can evict several replicas at once`,
      t`Without a PodDisruptionBudget, a node drain can make the API unavailable.`,
    ),
  ]
}
