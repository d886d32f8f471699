import type { JsonObject, Store } from '../../../core/index.ts'
import { getDottedValue } from '../../form/conditions.ts'

/** A backing store (where the virtual cluster keeps its state), as shown in the wizard's table of stores. */
export interface StoreInfo {
  readonly id: Store
  readonly title: string
  readonly description: string
  /** Whether the API survives a node failure, with three replicas if the store supports them. */
  readonly survivesNodeFailure: 'yes' | 'no' | 'depends'
  /** What the user must provide. It is unset if the store needs a licence, which the table shows instead. */
  readonly needs?: string
  /** What to know before choosing it. */
  readonly help: string
  /** The setting that turns the store on. The chart uses SQLite if no store is turned on. */
  readonly enabledPath: string
  /** The section with all its settings, which is removed when another store is chosen. */
  readonly settingsPath: string
  /** Licence that the store needs (August 2026). */
  readonly licence: 'none' | 'free' | 'paid'
  /** First minor version of the chart that has it; unset if all do. */
  readonly minChartMinor?: string
}

/** The backing stores in display order. */
export const backingStores: readonly StoreInfo[] = [
  {
    id: 'sqlite',
    title: 'SQLite',
    description: 'A file on the control-plane volume',
    survivesNodeFailure: 'no',
    needs: 'nothing',
    help: 'The API is down while its pod restarts.',
    enabledPath: 'controlPlane.backingStore.database.embedded.enabled',
    settingsPath: 'controlPlane.backingStore.database.embedded',
    licence: 'none',
  },
  {
    id: 'deployed-etcd',
    title: 'Deployed etcd',
    description: 'etcd in its own pods',
    survivesNodeFailure: 'yes',
    needs: 'nothing',
    help: 'More than half of the etcd members must be running.',
    enabledPath: 'controlPlane.backingStore.etcd.deploy.enabled',
    settingsPath: 'controlPlane.backingStore.etcd.deploy',
    licence: 'none',
  },
  {
    id: 'embedded-etcd',
    title: 'Embedded etcd',
    description: 'etcd inside the control plane',
    survivesNodeFailure: 'yes',
    help: 'Each control-plane replica is an etcd member.',
    enabledPath: 'controlPlane.backingStore.etcd.embedded.enabled',
    settingsPath: 'controlPlane.backingStore.etcd.embedded',
    licence: 'free',
  },
  {
    id: 'external-etcd',
    title: 'External etcd',
    description: 'Your own etcd cluster',
    survivesNodeFailure: 'depends',
    needs: 'a dedicated etcd',
    help: 'Virtual clusters that share an etcd overwrite each other’s data.',
    enabledPath: 'controlPlane.backingStore.etcd.external.enabled',
    settingsPath: 'controlPlane.backingStore.etcd.external',
    licence: 'none',
    minChartMinor: '0.25',
  },
  {
    id: 'external-database',
    title: 'External database',
    description: 'Your own MySQL or PostgreSQL',
    survivesNodeFailure: 'depends',
    help: 'API latency depends on the database.',
    enabledPath: 'controlPlane.backingStore.database.external.enabled',
    settingsPath: 'controlPlane.backingStore.database.external',
    licence: 'paid',
  },
]

/**
 * Returns the store that the values turn on. If they turn on several, the last one in `backingStores` wins.
 */
export function readStoreId(values: JsonObject): Store {
  const enabledStore = backingStores.findLast((store) => getDottedValue(values, store.enabledPath) === true)
  return enabledStore?.id ?? 'sqlite'
}
