/**
 * The groups by which symptoms (known error messages or states) are ranked. If a log shows several symptoms,
 * the one in the earliest group is taken as the cause of the others. The order roughly follows the start of a
 * virtual cluster; vague and harmless messages come last.
 */
const precedenceGroups = [
  // Helm or the vCluster CLI rejects its input, or the object is being deleted.
  'rejected-input',
  // vCluster Platform rejects the cluster.
  'rejected-by-platform',
  // A name makes the objects invalid.
  'invalid-object-name',
  // The host cluster rejects an object.
  'rejected-object',
  // A volume is still attached to another node. That says more than the failure of that node, so it ranks
  // first.
  'volume-attached-elsewhere',
  // The node has failed, or cannot use the volume.
  'node-failure',
  // The pod gets no node or volume.
  'pod-without-node-or-volume',
  // The machine is not prepared for Standalone or a private node.
  'unprepared-machine',
  // The container cannot start.
  'container-cannot-start',
  // A component rejects its flags.
  'rejected-flag',
  // The control plane exits while it starts.
  'startup-failure',
  // The store, or something else that the control plane needs, fails.
  'store-or-dependency-failure',
  // Parts of the virtual cluster cannot reach each other.
  'internal-connection-failure',
  // The control plane may not write the Lease that elects its leader. That stops all of its work, so it ranks
  // before a missing permission that stops only one sync.
  'leader-election-failure',
  // A backup or restore fails. Other symptoms are ignored in its log lines, because an error such as a full
  // disk there concerns the backup, and not the cluster.
  'backup-or-restore-failure',
  // The control plane runs, and one of its features fails.
  'feature-failure',
  // A client or a request fails.
  'client-request-failure',
  // An optional part fails, and the cluster runs without it.
  'optional-part-failure',
  // The message is the result of another fault, which it does not name.
  'effect-of-another-fault',
  // Something waits or restarts, for any reason.
  'waiting-or-restarting',
  // Nothing has failed yet.
  'early-warning',
  // It works as configured, but people take it for a fault.
  'works-as-configured',
  // It needs no action.
  'harmless',
] as const

export type PrecedenceGroup = (typeof precedenceGroups)[number]

/** Returns a negative number if the first group ranks before the second, and 0 if they are the same. */
export function comparePrecedenceGroups(firstGroup: PrecedenceGroup, secondGroup: PrecedenceGroup): number {
  return precedenceGroups.indexOf(firstGroup) - precedenceGroups.indexOf(secondGroup)
}

export function isRankedBefore(firstGroup: PrecedenceGroup, secondGroup: PrecedenceGroup): boolean {
  return comparePrecedenceGroups(firstGroup, secondGroup) < 0
}
