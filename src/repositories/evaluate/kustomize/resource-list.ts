import type { Repository } from '../repository.ts'
import { listCurrentAndFormerIdentities, type Resource, type Selector } from './resource.ts'

/**
 * The resources of a Kustomize folder while they are edited. They are indexed by name and namespace, because
 * thousands of tenants may each have a patch.
 */
export class ResourceList {
  private readonly repository: Repository
  /** A deleted resource leaves a null, so that the other positions stay valid. */
  private readonly slots: (Resource | null)[] = []
  /** The positions in `slots` for each current or former name and namespace. */
  private readonly index = new Map<string, Set<number>>()

  constructor(repository: Repository, resources: readonly Resource[]) {
    this.repository = repository
    for (const resource of resources) this.add(resource)
  }

  get resources(): readonly Resource[] {
    return this.slots.filter((resource) => resource !== null)
  }

  add(resource: Resource): void {
    this.set(this.slots.length, resource)
  }

  set(slot: number, resource: Resource | null): void {
    this.slots[slot] = resource
    for (const { name, namespace } of resource ? listCurrentAndFormerIdentities(resource) : [])
      for (const key of [`name ${name}`, `namespace ${namespace}`])
        this.index.set(key, (this.index.get(key) ?? new Set<number>()).add(slot))
  }

  /** Lists the resources that match a selector, each with its position for `set`. */
  select({ name, namespace, matches }: Selector): readonly (readonly [slot: number, resource: Resource])[] {
    const [smallestCandidateSet] = Object.entries({ name, namespace })
      .filter(([, text]) => text !== null)
      .map(([field, text]) => this.index.get(`${field} ${text}`) ?? new Set<number>())
      .toSorted((a, b) => a.size - b.size)
    const slots = [...(smallestCandidateSet ?? this.slots.keys())]
    this.repository.chargeWorkBudget(slots.length)
    return slots.flatMap((slot) => {
      const resource = this.slots[slot]
      return resource && matches(resource) ? [[slot, resource] as const] : []
    })
  }
}
