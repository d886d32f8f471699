import {
  applyPatch,
  type Config,
  isObject,
  type JsonObject,
  mergeValuesInOrder,
  type Store,
} from '../../../core/index.ts'
import { changeAnswer } from '../../actions/change-answer.ts'
import type { ActionEnvironment } from '../../actions/question-input.ts'
import { getDottedValue, withDottedValue } from '../../form/conditions.ts'
import { backingStoreQuestion } from './choice.ts'
import { backingStores } from './stores.ts'
import { dataClaimPaths } from './with-store.ts'

const persistencePath = 'controlPlane.statefulSet.persistence'

/**
 * Resolves values that enable several stores, as if the user had switched from the others to `storeId`. What
 * they wrote for that store wins over what the switch brings.
 */
export function keepOneStore(config: Config, storeId: Store, environment: ActionEnvironment): Config {
  const store = backingStores.find(({ id }) => id === storeId)
  if (!store) return config
  const ownPaths = [store.settingsPath, dataClaimPaths[storeId] ?? []].flat()
  // The switch would mount a second certificate.
  if (isObject(getDottedValue(config.overrides, `${store.settingsPath}.tls`)))
    ownPaths.push(`${persistencePath}.addVolumes`, `${persistencePath}.addVolumeMounts`)
  let ownValues: JsonObject = {}
  for (const path of ownPaths)
    ownValues = withDottedValue(ownValues, path, getDottedValue(config.overrides, path))
  // The switch decides whether the control plane has a claim.
  ownValues = withDottedValue(ownValues, `${persistencePath}.volumeClaim.enabled`, undefined)

  // A deployed etcd with its own volumes is set up already, and what the user removed must not return.
  const isSetUp =
    getDottedValue(config.overrides, `${store.settingsPath}.statefulSet.persistence`) !== undefined
  const overrides = withDottedValue(
    config.overrides,
    isSetUp ? store.enabledPath : store.settingsPath,
    undefined,
  )
  const switchedConfig = changeAnswer(
    applyPatch(config, { overrides }),
    backingStoreQuestion,
    storeId,
    environment,
  )
  return applyPatch(switchedConfig, { overrides: mergeValuesInOrder([switchedConfig.overrides, ownValues]) })
}
