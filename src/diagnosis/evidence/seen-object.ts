// The form in which a diagnosis keeps the Kubernetes objects and events that it finds in pasted output.

/** A row of a table as `kubectl get` and others print it: cells by the title of their column. */
export type PrintedRow = Readonly<Record<string, string>>

/** The health of an object, as far as the output shows it. */
export interface Health {
  status?: string
  /**
   * Undefined if the output does not say, or if the object has no such state. For example, `kubectl describe`
   * may show only that enough pods are running, which does not prove that they are ready.
   */
  isReady?: boolean | undefined
  /** For a StatefulSet, Deployment or ReplicaSet. */
  replicas?: { readonly desired: number; readonly ready: number }
}

/** An object or event in a table, or in the output of `kubectl describe`. */
export interface PastedObject extends Health {
  /** In lowercase and singular: `pod`. Empty if unknown. */
  kind: string
  readonly name: string
  namespace: string | undefined
  /** The kubectl context of the command that shows it. */
  kubeContext?: string | undefined
  /** Its labels as they are printed, such as `app=vcluster,release=dev`. */
  labelsText: string
  readonly images: string[]
  node?: string | undefined
  /** The line of the output that shows it. */
  readonly lineIndex: number
  readonly cellsByColumn: PrintedRow
  /** The kind of the object that an event is about. The event has the name and namespace of that object. */
  involvedKind?: string
  /** The release of the vCluster chart that an Argo CD Application installs. */
  installedRelease?: { readonly name: string; readonly namespace: string | undefined } | undefined
  /** Only for a Helm release: an earlier revision of it failed. */
  hasFailedRevision?: boolean
}

export const createPastedObject = (kind: string, name: string, lineIndex: number): PastedObject => ({
  kind,
  name,
  namespace: undefined,
  labelsText: '',
  images: [],
  lineIndex,
  cellsByColumn: {},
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
