/**
 * The groups by which symptoms (known error messages or states) are ranked. If a log shows several symptoms,
 * the one in the earliest group is taken as the cause of the others. The order roughly follows the start of a
 * virtual cluster; vague and harmless messages come last.
 */
const precedenceGroups = [
  // Helm or the vCluster CLI rejects its input, or the object is being deleted.
  'input',
  // vCluster Platform rejects the cluster.
  'platform-limit',
  // A name makes the objects invalid.
  'object-name',
  // The host cluster rejects an object.
  'admission',
  // A volume is still attached elsewhere, which is more specific than its failed node.
  'volume-in-use',
  // The node has failed, or cannot use the volume.
  'node',
  // The pod gets no node or volume.
  'scheduling',
  // The machine is not prepared for Standalone or a private node.
  'machine',
  // The container cannot start.
  'container',
  // A component rejects its flags.
  'flags',
  // The control plane exits while it starts.
  'startup',
  // The store, or something else that the control plane needs, fails.
  'store',
  // Parts of the virtual cluster cannot reach each other.
  'connection',
  // The control plane may not write the Lease that elects its leader. That stops all of its work, so it ranks
  // before a missing permission that stops only one sync.
  'leader-election',
  // A backup or restore fails. Other symptoms are ignored in its log lines, because an error such as a full
  // disk there concerns the backup, and not the cluster.
  'backup',
  // The control plane runs, and one of its features fails.
  'operation',
  // A client or a request fails.
  'client',
  // An optional part fails, and the cluster runs without it.
  'optional-part',
  // The message is the result of another fault, which it does not name.
  'consequence',
  // Something waits or restarts, for any reason.
  'waiting',
  // Nothing has failed yet.
  'warning',
  // It works as configured, but people take it for a fault.
  'surprise',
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
