// The form in which a diagnosis keeps the Kubernetes objects and events that it finds in pasted output.

/** A row of a table as `kubectl get` and others print it: cells by the title of their column. */
export type PrintedRow = Readonly<Record<string, string>>

/** The health of an object, as far as the output shows it. */
export interface Health {
  status?: string
  /**
   * Undefined if the text does not say, or if the object has no such state. Where `kubectl describe` counts
   * only running pods, which may not be ready, it is false if there are too few, and otherwise undefined.
   */
  isReady?: boolean | undefined
  /** For a StatefulSet, Deployment or ReplicaSet. */
  replicas?: { readonly desired: number; readonly ready: number }
}

/** An object or event in a table, or in the output of `kubectl describe`. */
export interface SeenObject extends Health {
  /** In lowercase and singular: `pod`. Empty if unknown. */
  kind: string
  readonly name: string
  namespace: string | undefined
  /** The kubectl context of the command that shows it. */
  context?: string | undefined
  /** Its labels as they are printed, such as `app=vcluster,release=dev`. */
  labels: string
  readonly images: string[]
  node?: string | undefined
  /** The line of the output that shows it. */
  readonly line: number
  readonly row: PrintedRow
  /** The kind of the object that an event is about. The event has the name and namespace of that object. */
  involvedKind?: string
  /** The release of the vCluster chart that an Argo CD Application installs. */
  installs?: { readonly name: string; readonly namespace: string | undefined } | undefined
  /** Only for a Helm release: an earlier revision of it failed. */
  hadFailed?: boolean
}

export const createSeenObject = (kind: string, name: string, line: number): SeenObject => ({
  kind,
  name,
  namespace: undefined,
  labels: '',
  images: [],
  line,
  row: {},
})

/** A workload that wants no pods is neither ready nor broken. */
export const assessReplicaHealth = (desired: number, ready: number): Health => ({
  status: `${ready}/${desired}`,
  isReady: desired === 0 ? undefined : ready >= desired,
  replicas: { desired, ready },
})

/**
 * Matches the types of conditions that report a fault when they are true. `Resiz` covers `Resizing` and
 * `FileSystemResizePending`.
 */
const faultConditionPattern =
  /Pressure|Unavailable|Fail|Stalled|Reconciling|Problem|Deadlock|Read[Oo]nly|Frequent|Corrupt|Unhealthy|Disruption|Error|Degraded|Resiz|Drifted/

export const isGoodCondition = (type: string, status: string): boolean =>
  status === (faultConditionPattern.test(type) ? 'False' : 'True')
