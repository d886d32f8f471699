import { randomBytes } from 'node:crypto'
import type { PodNetwork } from '../kubelet/network.ts'
import type { Release } from '../release.ts'

/** All keys or rows, by name. */
export type Data = ReadonlyMap<string, string>

export interface Change {
  readonly removed: readonly string[]
  readonly written: readonly (readonly [name: string, value: Buffer])[]
}

export interface Store {
  /** The values of a virtual cluster that uses this store. */
  readonly values: object
  /** Variables for the terminal. `PATH` is added to its own. */
  readonly env?: Readonly<Record<string, string>>
  readonly write: (change: Change) => Promise<void>
  /** @throws unless the whole store is healthy, and all of its members agree */
  readonly read: () => Promise<Data>
  /** What a control plane could be given right now: one copy for each member that answers. */
  readonly served: () => Promise<readonly Data[]>
  readonly close: () => Promise<void>
}

export interface StoreKind<Kind extends Store> {
  readonly id: string
  readonly programs: readonly string[]
  readonly etcdFolder?: string
  /** The first is installed. The plan of an upgrade to the second has the commands. */
  readonly charts: readonly [from: string, to: string]
  readonly open: (release: Release, network: PodNetwork) => Promise<Kind>
}

export const currentCharts = ['0.35', '0.36'] as const
export const account = { user: 'kine', password: 'rehearsal' }

/** Every cluster has this key, and a restore refuses a backup without it. */
const systemNamespace = '/registry/namespaces/kube-system'

/**
 * Deletes 100 entries, updates 100 and adds 200, so that no two states contain each other. The first change
 * adds 3000.
 */
export function nextChange(current: Data, state: number): Change {
  const names = [...current.keys()].filter((name) => name !== systemNamespace)
  const added = Array.from(
    { length: current.size === 0 ? 3000 : 200 },
    (_, index) => `/registry/configmaps/state-${state}/item-${index}`,
  )
  return {
    removed: names.slice(0, 100),
    written: [...names.slice(100, 200), ...added, systemNamespace].map((name) => [name, randomBytes(200)]),
  }
}

export const isSameData = (a: Data, b: Data): boolean =>
  a.size === b.size && [...a].every(([name, value]) => b.get(name) === value)
