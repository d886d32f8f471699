import { t } from '../../../i18n/index.ts'
import type { Path } from '../../text/json.ts'
import { valuePaths } from './paths.ts'
import type { Store } from './topology.ts'

// Facts about each backing store, the database in which a virtual cluster keeps its state.

/**
 * Names of the stores for messages. These are getters because the language is not known when the module
 * loads.
 */
export const storeDisplayNames: Readonly<Record<Store, string>> = {
  get sqlite() {
    return t`embedded SQLite`
  },
  get 'deployed-etcd'() {
    return t`deployed etcd`
  },
  get 'embedded-etcd'() {
    return t`embedded etcd`
  },
  get 'external-etcd'() {
    return t`external etcd`
  },
  get 'external-database'() {
    return t`external database`
  },
}

/** The setting that enables each store. */
export const storeEnabledPaths: Readonly<Record<Store, Path>> = {
  sqlite: [...valuePaths.embeddedDatabase, 'enabled'],
  'deployed-etcd': valuePaths.deployedEtcdEnabled,
  'embedded-etcd': valuePaths.embeddedEtcdEnabled,
  'external-etcd': valuePaths.externalEtcdEnabled,
  'external-database': valuePaths.externalDatabaseEnabled,
}

/** Returns how many members of an etcd cluster must run: 2 of 3, or 3 of 5. */
export const computeQuorum = (memberCount: number): number => Math.floor(memberCount / 2) + 1
