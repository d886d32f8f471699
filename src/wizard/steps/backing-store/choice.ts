import { apply, type Config, type Edit, get, isObject, type Store, topologyOf } from '../../../core/index.ts'
import { translate } from '../../../i18n/index.ts'
import type { Outcome } from '../../form/step.ts'
import type { Question } from '../../actions/choice.ts'
import { failureAnswer } from '../high-availability/failures.ts'
import { withPodsFor } from '../high-availability/pods.ts'
import { follow } from '../start/follow.ts'
import { presetInputOf } from '../start/write.ts'
import { storeIn, stores } from './stores.ts'
import { withStore } from './with-store.ts'

const deploy = 'controlPlane.backingStore.etcd.deploy'.split('.')
const embedded = 'controlPlane.backingStore.etcd.embedded'.split('.')

/** Whether the installed release uses deployed etcd, based on its values or, if they are unknown, on those in the wizard. */
function runsDeployedEtcd({ cluster, release, overrides }: Config): boolean {
  const values = cluster.previous?.values ?? (release.isUpgrade ? overrides : {})
  return get(values, [...deploy, 'enabled']) === true && get(values, [...embedded, 'enabled']) !== true
}

/**
 * The edits that migrate from deployed to embedded etcd. The old etcd must keep running while its data is copied, so it keeps its settings:
 * the current overrides or, if there are none, those of the installed release.
 */
function migration({ cluster, overrides }: Config): readonly Edit[] {
  const settings = get(overrides, deploy) ?? get(cluster.previous?.values ?? {}, deploy)
  // Embedded etcd gets the volume size and storage class of the old etcd, unless the user has set others.
  const claimEdits = ['size', 'storageClass'].flatMap((key): readonly Edit[] => {
    const claim = ['statefulSet', 'persistence', 'volumeClaim', key]
    const [path, value] = [['controlPlane', ...claim], get(settings ?? {}, claim)]
    return value === undefined || get(overrides, path) !== undefined ? [] : [{ op: 'set', path, value }]
  })
  return [
    { op: 'unset', path: ['controlPlane', 'backingStore', 'database'] },
    { op: 'unset', path: ['controlPlane', 'backingStore', 'etcd', 'external'] },
    ...(isObject(settings) ? [{ op: 'set', path: deploy, value: settings } as const] : []),
    ...claimEdits,
    { op: 'unset', path: [...deploy, 'enabled'] },
    { op: 'set', path: [...embedded, 'migrateFromDeployedEtcd'], value: true },
    { op: 'set', path: [...embedded, 'enabled'], value: true },
  ]
}

export const backingStoreChoice: Question = {
  id: 'store',
  read: ({ view }) => storeIn(view.effective),
  write: (input, store, charts) => {
    const { config } = input
    const next =
      store === 'embedded-etcd' && runsDeployedEtcd(config)
        ? apply(config, { edits: migration(config) })
        : follow(
            apply(config, { overrides: withStore(config.overrides, store as Store, presetInputOf(config)) }),
          )
    // `withStore` sizes the store for one node failure, so scale it up if the user chose two.
    return store !== 'sqlite' && failureAnswer(input) === 'two' ? withPodsFor(next, 2, charts) : next
  },
}

/** The title of the store that the chart will use. */
export function storeText({ config, view }: Outcome): string {
  const { store } = topologyOf(view.effective, config.chart)
  return translate(stores.find(({ id }) => id === store)?.title ?? store)
}
