import { apply, getAtPath, isObject, type Store, deriveTopology } from '../../../core/index.ts'
import { translate } from '../../../i18n/index.ts'
import type { ConfigWithView } from '../../form/step.ts'
import type { Question } from '../../actions/question-input.ts'
import { readFailuresAnswer } from '../high-availability/failures.ts'
import { scaleToSurviveFailures } from '../high-availability/pods.ts'
import { regenerateStartingPoint } from '../start/follow.ts'
import { buildPresetInput } from '../start/write.ts'
import { readStoreId, backingStores } from './stores.ts'
import { withBackingStore } from './with-store.ts'
import type { Edit, Config } from '../../../core/config.ts'

// The question "Backing store": where the virtual cluster keeps its state. For a running virtual cluster,
// switching from deployed to embedded etcd writes a migration.

const deployedEtcdPath = 'controlPlane.backingStore.etcd.deploy'.split('.')
const embeddedEtcdPath = 'controlPlane.backingStore.etcd.embedded'.split('.')

/**
 * Checks whether the installed release uses deployed etcd, based on its values or, if they are unknown, on
 * those in the wizard.
 */
function runsDeployedEtcd({ cluster, release, overrides }: Config): boolean {
  // `cluster.previous` is the installed release, if the user has provided it.
  const values = cluster.previous?.values ?? (release.isUpgrade ? overrides : {})
  return (
    getAtPath(values, [...deployedEtcdPath, 'enabled']) === true &&
    getAtPath(values, [...embeddedEtcdPath, 'enabled']) !== true
  )
}

/**
 * Returns the edits that migrate from deployed to embedded etcd. The old etcd must keep running while its
 * data is copied, so it keeps its settings: the current overrides or, if there are none, those of the
 * installed release.
 */
function buildMigrationEdits({ cluster, overrides }: Config): readonly Edit[] {
  const etcdSettings =
    getAtPath(overrides, deployedEtcdPath) ?? getAtPath(cluster.previous?.values ?? {}, deployedEtcdPath)
  // Embedded etcd gets the volume size and storage class of the old etcd, unless the user has set others.
  const claimEdits = ['size', 'storageClass'].flatMap((key): readonly Edit[] => {
    const claimPath = ['statefulSet', 'persistence', 'volumeClaim', key]
    const path = ['controlPlane', ...claimPath]
    const value = getAtPath(etcdSettings ?? {}, claimPath)
    return value === undefined || getAtPath(overrides, path) !== undefined ? [] : [{ op: 'set', path, value }]
  })
  return [
    { op: 'unset', path: ['controlPlane', 'backingStore', 'database'] },
    { op: 'unset', path: ['controlPlane', 'backingStore', 'etcd', 'external'] },
    ...(isObject(etcdSettings) ? [{ op: 'set', path: deployedEtcdPath, value: etcdSettings } as const] : []),
    ...claimEdits,
    { op: 'unset', path: [...deployedEtcdPath, 'enabled'] },
    { op: 'set', path: [...embeddedEtcdPath, 'migrateFromDeployedEtcd'], value: true },
    { op: 'set', path: [...embeddedEtcdPath, 'enabled'], value: true },
  ]
}

export const backingStoreQuestion: Question = {
  id: 'store',
  read: ({ view }) => readStoreId(view.effective),
  applyAnswer: (input, store, charts) => {
    const { config } = input
    let newConfig: Config
    if (store === 'embedded-etcd' && runsDeployedEtcd(config)) {
      newConfig = apply(config, { edits: buildMigrationEdits(config) })
    } else {
      const overrides = withBackingStore(config.overrides, store as Store, buildPresetInput(config))
      newConfig = regenerateStartingPoint(apply(config, { overrides }))
    }
    // The new store is sized for one node failure, so scale it up if the user chose two.
    return store !== 'sqlite' && readFailuresAnswer(input) === 'two'
      ? scaleToSurviveFailures(newConfig, 2, charts)
      : newConfig
  },
}

/** Returns the title of the store that the chart will use. */
export function describeBackingStore({ config, view }: ConfigWithView): string {
  const { store } = deriveTopology(view.effective, config.chart)
  return translate(backingStores.find(({ id }) => id === store)?.title ?? store)
}
