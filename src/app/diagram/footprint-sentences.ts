import type { Footprint } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'

// Writes the sentences of the dialog about the footprint, the resources that a virtual cluster needs from the
// host cluster. They say how many nodes and zones it needs, and what the numbers leave out.

type Workload = Footprint['workloads'][number]
/** The number of nodes or zones that one scheduling rule requires or prefers. */
type SpreadNeed = Workload['spreadNeeds'][number]
type UncountedKind = Footprint['uncountedObjects'][number]['kind']

const reasonsByRuleKind = {
  'anti-affinity': () => t`required anti-affinity keeps them apart`,
  spread: () => t`with fewer, a spread constraint leaves some of them Pending`,
}

const sentencesByUncountedKind: Readonly<Record<UncountedKind, (name: string) => string>> = {
  PersistentVolumeClaim: (name) => t`The volume claim ${name}, which must already exist.`,
  LoadBalancer: (name) => t`The load balancer of the Service ${name}, which your provider bills.`,
  DaemonSet: (name) => t`The DaemonSet ${name}: one pod on every node.`,
  Job: (name) => t`The Job ${name}, which runs once.`,
  CronJob: (name) => t`The CronJob ${name}, which runs on a schedule.`,
}

/** Explains how many nodes and zones are required and recommended. The list is empty if nothing runs. */
export function describeNodeAndZoneNeeds(footprint: Footprint): readonly string[] {
  const { workloads, requiredNodeCount, requiredZoneCount } = footprint
  const { nodes: recommendedNodeCount, zones: recommendedZoneCount } = footprint.recommendedCounts
  if (requiredNodeCount === 0) return []

  const sentences = workloads.flatMap(describeRequiredSpread)
  if (sentences.length === 0) sentences.push(t`All pods can run on one node.`)
  for (const workload of workloads) {
    const preferenceSentence = describePreferredSpread(workload)
    if (preferenceSentence !== null) sentences.push(preferenceSentence)
  }
  if (requiredNodeCount > 1) {
    sentences.push(t`With ${recommendedNodeCount} nodes, you can drain one and still schedule every pod.`)
  }
  const doMoreZonesHelp =
    recommendedZoneCount > requiredZoneCount &&
    workloads.every((workload) => keepsMajorityAfterZoneLoss(workload, recommendedZoneCount))
  if (doMoreZonesHelp)
    sentences.push(t`With ${recommendedZoneCount} zones, a majority survives the loss of one.`)
  return sentences
}

/** Describes the scheduling rule that requires the most nodes, and the one that requires the most zones. */
function describeRequiredSpread(workload: Workload): readonly string[] {
  const sentences: string[] = []
  for (const domain of ['node', 'zone'] as const) {
    const requirements = workload.spreadNeeds.filter((need) => need.isRequired && need.domain === domain)
    const [highestRequirement] = requirements.toSorted((a, b) => b.count - a.count)
    if (highestRequirement) sentences.push(describeRequirement(workload, highestRequirement))
  }
  return sentences
}

function describeRequirement({ replicas, name }: Workload, { domain, count, ruleKind }: SpreadNeed): string {
  const reason = reasonsByRuleKind[ruleKind]()
  return domain === 'node'
    ? t`The ${replicas} pods of ${name} need ${count} nodes: ${reason}.`
    : t`The ${replicas} pods of ${name} need ${count} zones: ${reason}.`
}

function describePreferredSpread(workload: Workload): string | null {
  const { name } = workload
  const prefersNodeSpread = isSpreadOnlyPreferred(workload, 'node')
  const prefersZoneSpread = isSpreadOnlyPreferred(workload, 'zone')
  if (prefersNodeSpread && prefersZoneSpread)
    return t`The pods of ${name} are spread across the available nodes and zones.`
  if (prefersNodeSpread) return t`The pods of ${name} are spread across the available nodes.`
  if (prefersZoneSpread) return t`The pods of ${name} are spread across the available zones.`
  return null
}

function isSpreadOnlyPreferred(workload: Workload, domain: 'node' | 'zone'): boolean {
  const domainNeeds = workload.spreadNeeds.filter((need) => need.domain === domain)
  return domainNeeds.length > 0 && domainNeeds.every(({ isRequired }) => !isRequired)
}

/**
 * Checks whether a majority of the replicas is left if the fullest zone fails. For example, of 4 replicas in
 * 3 zones, only 2 are left, which is no majority.
 */
function keepsMajorityAfterZoneLoss({ kind, replicas }: Workload, zoneCount: number): boolean {
  const needsMajority = kind === 'StatefulSet' && replicas >= 2
  if (!needsMajority) return true
  const replicasInFullestZone = Math.ceil(replicas / zoneCount)
  return replicas - replicasInFullestZone > replicas / 2
}

/** Lists what the footprint does not include, starting with objects from this configuration. */
export function describeUncountedResources({
  uncountedObjects,
  storage: storageBytes,
}: Footprint): readonly string[] {
  const sentences = uncountedObjects.map(({ kind, name }) => sentencesByUncountedKind[kind](name))
  sentences.push(t`Tenant workloads: pods, volumes and load balancers.`)
  if (storageBytes > 0) sentences.push(t`Storage replicas, snapshots and backups.`)
  sentences.push(t`External databases and etcd, vCluster Platform, and traffic between zones.`)
  return sentences
}
