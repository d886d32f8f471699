import type { Repository } from '../repository.ts'
import { listCurrentAndFormerIdentities, type Resource, type Selector } from './resource.ts'

/** A resource that a selector matches. Pass its position to `ResourceList.set` to replace or delete it. */
interface ResourceMatch {
  readonly position: number
  readonly resource: Resource
}

type PositionIndex = Map<string, Set<number>>

/**
 * The resources of a Kustomize folder while they are edited. They are indexed by their current and former
 * names and namespaces, because thousands of tenants may each have a patch.
 */
export class ResourceList {
  private readonly repository: Repository
  /** A deleted resource leaves a null, so that the other positions stay valid. */
  private readonly resourcesByPosition: (Resource | null)[] = []
  private readonly positionsByName: PositionIndex = new Map()
  private readonly positionsByNamespace: PositionIndex = new Map()

  constructor(repository: Repository, resources: readonly Resource[]) {
    this.repository = repository
    for (const resource of resources) this.add(resource)
  }

  get resources(): readonly Resource[] {
    return this.resourcesByPosition.filter((resource) => resource !== null)
  }

  add(resource: Resource): void {
    this.set(this.resourcesByPosition.length, resource)
  }

  /**
   * Replaces the resource at a position. Null deletes it. Outdated index entries stay, so `select` checks
   * each candidate.
   */
  set(position: number, resource: Resource | null): void {
    this.resourcesByPosition[position] = resource
    if (!resource) return
    for (const { name, namespace } of listCurrentAndFormerIdentities(resource)) {
      addPosition(this.positionsByName, name, position)
      addPosition(this.positionsByNamespace, namespace, position)
    }
  }

  select(selector: Selector): readonly ResourceMatch[] {
    const positions = this.listCandidatePositions(selector)
    // This throws if the evaluation of the whole repository has done too much work.
    this.repository.chargeWorkBudget(positions.length)
    const matches: ResourceMatch[] = []
    for (const position of positions) {
      const resource = this.resourcesByPosition[position]
      if (resource && selector.matches(resource)) matches.push({ position, resource })
    }
    return matches
  }

  /**
   * Uses the index that leaves fewer candidates. Without an exact name or namespace, every position is a
   * candidate.
   */
  private listCandidatePositions({ exactName, exactNamespace }: Selector): readonly number[] {
    const candidateSets: Set<number>[] = []
    if (exactName !== null) candidateSets.push(this.positionsByName.get(exactName) ?? new Set())
    if (exactNamespace !== null)
      candidateSets.push(this.positionsByNamespace.get(exactNamespace) ?? new Set())
    const [smallestSet] = candidateSets.toSorted((a, b) => a.size - b.size)
    return [...(smallestSet ?? this.resourcesByPosition.keys())]
  }
}

function addPosition(index: PositionIndex, key: string, position: number): void {
  const positions = index.get(key) ?? new Set()
  positions.add(position)
  index.set(key, positions)
}
