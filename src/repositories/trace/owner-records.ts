import type { ObjectStore } from './flux/object-store.ts'
import { listFluxSourceChain } from './flux/referred-sources.ts'
import {
  findGeneratedApplication,
  formatInstallerTaskKey,
  type InstallerTask,
  listTaskAndAncestors,
  listTaskOwnerObjects,
} from './installer-tasks.ts'
import { addClusterOwners } from './ownership.ts'
import type { TracedObjectWithSources, TracedCluster } from './traced-cluster.ts'
import type { TracedMap } from './traced.ts'

// Remembers who has applied what during the simulation of `kubectl apply`, and adds that to the virtual
// clusters.
//
// An "installer" is an object that installs others, and a "task" evaluates one installer. For example, a
// Kustomization applies a HelmRelease, which installs a virtual cluster. The task of the Kustomization is
// then the parent of the task of the HelmRelease. Both installers are "owners" of the virtual cluster.
//
// An ApplicationSet installs through Applications that it generates. Such an Application is an owner too,
// although it has no task of its own.

export class OwnerRecords {
  /** Returns the objects that have been applied to one host cluster so far. */
  private readonly getObjectStore: (hostClusterId: string) => ObjectStore
  /**
   * For each task, the installers that apply its object. There are several if, for example, two
   * Kustomizations apply the same folder.
   */
  private readonly appliersByTaskKey = new Map<string, TracedMap[]>()

  constructor(getObjectStore: (hostClusterId: string) => ObjectStore) {
    this.getObjectStore = getObjectStore
  }

  /** Records that the task `parent` has applied the object of `task`. */
  recordApplier(task: InstallerTask, parent: InstallerTask): void {
    const taskKey = formatInstallerTaskKey(task)
    const appliers = this.appliersByTaskKey.get(taskKey) ?? []
    appliers.push(findGeneratedApplication(parent) ?? parent.object)
    this.appliersByTaskKey.set(taskKey, appliers)
  }

  /**
   * Returns the virtual cluster that `task` has installed, with its owners in two forms: as short
   * descriptions, and as whole objects.
   */
  withOwners(cluster: TracedCluster, task: InstallerTask): TracedCluster {
    const clusterWithDescriptions = addClusterOwners(cluster, listTaskOwnerObjects(task))
    return { ...clusterWithDescriptions, tracedOwners: this.listWholeOwners(task) }
  }

  /**
   * Lists the owners of what a task installs, the nearest first. Each comes with the Flux sources that it
   * refers to, such as a GitRepository.
   */
  private listWholeOwners(task: InstallerTask): readonly TracedObjectWithSources[] {
    const owners: TracedObjectWithSources[] = []
    for (const ancestor of listTaskAndAncestors(task)) {
      const application = findGeneratedApplication(ancestor)
      if (application) owners.push({ object: application, sources: [] })
      owners.push({
        object: ancestor.object,
        sources: listFluxSourceChain(ancestor.object, this.getObjectStore(ancestor.hostClusterId)),
        appliedBy: this.appliersByTaskKey.get(formatInstallerTaskKey(ancestor)),
      })
    }
    return owners
  }
}
