import type { OutageScope } from '../../../cluster/failures/outage.ts'
import {
  type QuotaConsumer,
  listQuotaConsumers,
  normaliseQuotaKey,
  sumConsumerUsage,
} from '../../../cluster/topology/resources/quota-usage.ts'
import type { RuleContext } from '../../engine/rule.ts'
import { convertBillionthsToNumber } from '../../../text/kubernetes/exact-quantities.ts'
import { countPodsNeededToServe } from '../../../cluster/topology/availability.ts'
import { findPodOutageScope } from '../../engine/pod-outage.ts'
import { getNamespaceLimits, listObjectsRenderedWithoutPlaceholders } from '../manifests/rendered-objects.ts'
import { getUsageDefaults } from '../../../cluster/topology/resources/namespace-limits.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'

/**
 * Says what certainly stops if the virtual cluster gets only this much of a quota key. If some of its pods
 * fit, that depends on which are created first.
 */
export function findQuotaOutageScope(
  context: RuleContext,
  quotaKey: string,
  availableAmount: number,
): OutageScope | 'nothing' {
  const key = normaliseQuotaKey(quotaKey)
  if (availableAmount <= 0 && ['count/secrets', 'count/services'].includes(key)) return 'api'
  // Without a leader, nothing is synced. With SQLite, the pod does not even become ready.
  if (availableAmount <= 0 && key === 'count/leases.coordination.k8s.io')
    return context.topology.store === 'sqlite' ? 'api' : 'workloads'
  const consumers = listQuotaConsumers(
    listObjectsRenderedWithoutPlaceholders(context),
    context.values,
    context.release.namespace,
  )
  const defaults = getUsageDefaults(getNamespaceLimits(context))
  const exceeds = (selection: readonly QuotaConsumer[]): boolean =>
    convertBillionthsToNumber(sumConsumerUsage(selection, defaults)[key] ?? 0n) > Math.max(0, availableAmount)
  const apiConsumers = consumers.filter(({ part }) => part === 'control-plane' || part === 'etcd')
  if (exceeds(apiConsumers.map(keepNeededPods))) return 'api'
  if (exceeds(apiConsumers)) return 'nothing'
  // CoreDNS comes last, because the control plane creates it.
  const dnsConsumers = consumers.filter(({ part }) => part === 'coredns').map(keepNeededPods)
  return exceeds([...apiConsumers, ...dnsConsumers])
    ? findPodOutageScope(context, valuePaths.coredns)
    : 'nothing'
}

function keepNeededPods(consumer: QuotaConsumer): QuotaConsumer {
  const neededCount = countPodsNeededToServe({
    replicaCount: consumer.replicas,
    storesClusterData: consumer.part === 'etcd',
  })
  return { ...consumer, replicas: Math.min(consumer.replicas, neededCount) }
}
