// The scheduler explains a Pending pod with one reason for each group of nodes: "0/5 nodes are available: 1
// node(s) had untolerated taint, 4 Insufficient cpu". This file removes the reasons that do not matter from
// such a message, so that the diagnosis does not take them for the fault.

/**
 * The reasons of the scheduler's filters, in the order of its default plugins. The scheduler counts each node
 * under the first filter that rejects it. The pod was meant to run on the nodes that pass the most filters,
 * so the reason that is latest in this list decides.
 */
const reasonPatternsInFilterOrder: readonly RegExp[] = [
  // TaintToleration is moved to the front, because most clusters always have some tainted nodes, whereas a
  // cordoned node is unusual.
  /had (?:untolerated )?taint/,
  /were unschedulable/, // NodeUnschedulable
  /Pod's node affinity|node selector/, // NodeAffinity
  /free ports/, // NodePorts
  /Insufficient |Too many pods/, // NodeResourcesFit
  /ReadWriteOncePod|max volume count/, // VolumeRestrictions and NodeVolumeLimits
  /persistent volumes to bind|free storage/, // VolumeBinding
  /topology spread/, // PodTopologySpread
  /affinity rules/, // InterPodAffinity
  // The zone of a bound volume is moved to the end, because the pod can never run outside that zone.
  /volume node affinity|PersistentVolume's node affinity|volume zone/,
]

const reasonsIntroduction = ' nodes are available: '
/** After this text, the scheduler says why evicting other pods would not help. */
const preemptionIntroduction = 'preemption: '
/** Each reason starts with its number of nodes. */
const reasonSeparatorPattern = /, (?=\d)/
/** Matches the taint of a node that is unreachable or has a full disk. */
const brokenNodePattern = /\{node\.kubernetes\.io\/(?:unreachable|disk-pressure)/
const lackOfRoomPattern = /Insufficient |Too many pods|free ports/

/**
 * Keeps only the decisive reasons, and removes the part about preemption. "0/5 nodes are available: 1 node(s)
 * had untolerated taint, 4 Insufficient cpu" becomes "0/5 nodes are available: 4 Insufficient cpu". Other
 * lines stay as they are.
 */
export function shortenSchedulerMessage(line: string): string {
  const introductionIndex = line.indexOf(reasonsIntroduction)
  if (introductionIndex < 0) return line
  const textBeforeReasons = line.slice(0, introductionIndex + reasonsIntroduction.length)
  // For example, the line starts with "preemption: 0/5 nodes are available: ".
  const areAllReasonsAboutPreemption = textBeforeReasons.includes(preemptionIntroduction)
  if (areAllReasonsAboutPreemption) return textBeforeReasons
  const [reasonsText = ''] = line.slice(textBeforeReasons.length).split(preemptionIntroduction, 1)
  return textBeforeReasons + selectDecisiveReasons(reasonsText.split(reasonSeparatorPattern)).join(', ')
}

/**
 * Keeps the reasons of the latest filter and all unknown reasons. Reasons about broken nodes may be kept too.
 */
function selectDecisiveReasons(reasons: readonly string[]): readonly string[] {
  const latestFilterIndex = reasons.reduce(
    (latestIndex, reason) => Math.max(latestIndex, findFilterIndex(reason)),
    -1,
  )
  const isOfLatestFilter = (reason: string): boolean => findFilterIndex(reason) === latestFilterIndex
  const isOnlyRoomLacking = reasons.some(
    (reason) => isOfLatestFilter(reason) && lackOfRoomPattern.test(reason),
  )
  return reasons.filter((reason) => {
    const isUnknownReason = findFilterIndex(reason) < 0
    if (isUnknownReason || isOfLatestFilter(reason)) return true
    // A pod that only lacks room could run on any node, so a broken node is not the cause. If something else
    // stops the pod, such as the zone of its volume, the pod may be tied to the broken node.
    return !isOnlyRoomLacking && brokenNodePattern.test(reason)
  })
}

/** Returns the position of a reason's filter in the scheduler's order, or -1 for an unknown reason. */
function findFilterIndex(reason: string): number {
  return reasonPatternsInFilterOrder.findIndex((pattern) => pattern.test(reason))
}
