import { isArgoObject } from './argo/index.ts'
import { formatObjectTitle, metadataNamespacePath } from './repository.ts'
import { formatFileLine, getTracedString, type TracedMap } from './traced.ts'

// Describes one unit of work in the simulation of `kubectl apply` (see `simulateApply`). Each task knows the
// task that created its object, so the tasks form chains that lead back to the objects that were applied
// first.

/** The evaluation of an object that installs other objects, such as a HelmRelease. */
export interface InstallerTask {
  readonly object: TracedMap
  /** Identifies the host cluster that has the object. */
  readonly hostClusterId: string
  /** The task that created the object. Null for the objects that were applied first. */
  readonly parent: InstallerTask | null
  /**
   * The Application that does the installing; set only while an Argo CD object installs something. It is
   * `object` itself, or, if `object` is an ApplicationSet, an Application that it has generated.
   */
  readonly application?: TracedMap
}

/**
 * Identifies a task. Location and name are both needed: one file can create several objects, and several
 * files can use the same name. The namespace is ignored for Argo CD, which keeps all its Applications in one
 * namespace.
 */
export function formatInstallerTaskKey({ object, hostClusterId }: InstallerTask): string {
  const namespace = isArgoObject(object) ? '' : getTracedString(object, metadataNamespacePath)?.value
  return [hostClusterId, formatFileLine(object.location), namespace, formatObjectTitle(object)].join('\n')
}

/** Lists a task, its parent, the parent of that, and so on. */
export function listTaskAndAncestors(task: InstallerTask | null): readonly InstallerTask[] {
  const tasks: InstallerTask[] = []
  for (let ancestor = task; ancestor; ancestor = ancestor.parent) {
    tasks.push(ancestor)
  }
  return tasks
}

/** Returns the Application through which an ApplicationSet installs, or null for any other task. */
export function findGeneratedApplication({ object, application }: InstallerTask): TracedMap | null {
  return application && application !== object ? application : null
}

/**
 * Lists the objects of a task and its ancestors, the nearest first. A generated Application comes before its
 * ApplicationSet.
 */
export function listTaskOwnerObjects(task: InstallerTask): readonly TracedMap[] {
  return listTaskAndAncestors(task).flatMap((ancestor) => {
    const application = findGeneratedApplication(ancestor)
    return application ? [application, ancestor.object] : [ancestor.object]
  })
}
