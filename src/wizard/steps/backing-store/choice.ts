import {
  applyPatch,
  getAtPath,
  isObject,
  type Json,
  type JsonObject,
  type Store,
  type Edit,
  type Config,
} from '../../../core/index.ts'
import { translate } from '../../../i18n/index.ts'
import type { ConfigWithView } from '../../form/step.ts'
import type { Question } from '../../actions/question-input.ts'
import { readCurrentFailuresAnswer } from '../high-availability/failures.ts'
import { scaleToSurviveFailures } from '../high-availability/scale-replicas.ts'
import { patchAndRegeneratePreset } from '../start/regenerate-preset.ts'
import { buildStartingPointInput } from '../start/write.ts'
import { readStoreId, backingStores } from './stores.ts'
import { withBackingStore } from './with-store.ts'
import { setZoneRulesAside } from '../high-availability/zone-rules.ts'

// The question "Backing store": where the virtual cluster keeps its state. For a running virtual cluster,
// switching from deployed to embedded etcd writes a migration.

const deployedEtcdPath = 'controlPlane.backingStore.etcd.deploy'.split('.')
const embeddedEtcdPath = 'controlPlane.backingStore.etcd.embedded'.split('.')

/** The settings of a volume claim that embedded etcd takes over from deployed etcd. */
const inheritedClaimKeys = ['size', 'storageClass']

export const backingStoreQuestion: Question = {
  id: 'store',
  read: ({ view }) => readStoreId(view.effectiveValues),
  applyAnswer: (state, store, charts) => {
    const newConfig = setZoneRulesAside(switchStore(state.config, store as Store))
    // The new store is sized for one node failure, so scale it up if the user chose that two nodes may fail.
    const mustSurviveTwoFailures = store !== 'sqlite' && readCurrentFailuresAnswer(state) === 'two'
    return mustSurviveTwoFailures ? scaleToSurviveFailures(newConfig, 2, charts) : newConfig
  },
}

/** Returns the title of the store that the chart will use. */
export function describeBackingStore({ view }: ConfigWithView): string {
  const { store } = view.topology
  return translate(backingStores.find(({ id }) => id === store)?.title ?? store)
}

function switchStore(config: Config, store: Store): Config {
  const needsMigration = store === 'embedded-etcd' && runsDeployedEtcd(config)
  if (needsMigration) return applyPatch(config, { edits: buildMigrationEdits(config) })
  const overrides = withBackingStore(config.overrides, store, buildStartingPointInput(config))
  // The preset (the starting point) has generated values for the old store, so they are generated again. The
  // user's own values stay.
  return patchAndRegeneratePreset(applyPatch(config, { overrides }))
}

/**
 * Checks whether an installed release uses deployed etcd. If the user upgrades without providing the
 * installed values, the values in the wizard stand in for them.
 */
function runsDeployedEtcd({ cluster, release, overrides }: Config): boolean {
  const assumedValues = release.isUpgrade ? overrides : {}
  const installedValues = cluster.previous?.values ?? assumedValues
  return (
    getAtPath(installedValues, [...deployedEtcdPath, 'enabled']) === true &&
    getAtPath(installedValues, [...embeddedEtcdPath, 'enabled']) !== true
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
  const edits: Edit[] = [
    { op: 'unset', path: ['controlPlane', 'backingStore', 'database'] },
    { op: 'unset', path: ['controlPlane', 'backingStore', 'etcd', 'external'] },
  ]
  if (isObject(etcdSettings)) edits.push({ op: 'set', path: deployedEtcdPath, value: etcdSettings })
  return [
    ...edits,
    ...buildInheritedClaimEdits(etcdSettings ?? {}, overrides),
    // Only one store may be enabled. The chart still runs the old etcd as long as `migrateFromDeployedEtcd`
    // is set.
    { op: 'unset', path: [...deployedEtcdPath, 'enabled'] },
    { op: 'set', path: [...embeddedEtcdPath, 'migrateFromDeployedEtcd'], value: true },
    { op: 'set', path: [...embeddedEtcdPath, 'enabled'], value: true },
  ]
}

/**
 * Gives the control plane the volume size and storage class of the old etcd, unless the user has set others.
 */
function buildInheritedClaimEdits(etcdSettings: Json, overrides: JsonObject): readonly Edit[] {
  const edits: Edit[] = []
  for (const key of inheritedClaimKeys) {
    const claimPath = ['statefulSet', 'persistence', 'volumeClaim', key]
    const controlPlanePath = ['controlPlane', ...claimPath]
    const etcdValue = getAtPath(etcdSettings, claimPath)
    const isSetByUser = getAtPath(overrides, controlPlanePath) !== undefined
    if (etcdValue !== undefined && !isSetByUser)
      edits.push({ op: 'set', path: controlPlanePath, value: etcdValue })
  }
  return edits
}
