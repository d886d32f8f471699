/** Public API for changes to a running virtual cluster; loaded on demand. */
export {
  compareManifests,
  type ManifestChanges,
  type ObjectChange,
  type ObjectRef,
  countObjectChanges,
  compareValues,
  type ValueChange,
} from './compare-manifests.ts'
export { type Changes, effectsOf } from './effects.ts'
export { type ChangeEffect, namespacePruned, replacedEffect, effectSummary } from './effect.ts'
export { type EffectGroup, groups } from './effect-kinds.ts'
export { countUpgrades, groupTitle, headline, noteOf } from './headline.ts'
export { changedDefaults, moveText, type ChangedValueRow, rowsOf } from './rows.ts'
export { type WayForward, wayForward } from './corrections.ts'
export { previousOf } from './previous.ts'
export { carry, effectsAlong } from './intermediate.ts'
export { isEtcdTooOld, skipEffects } from './versions.ts'
export { type State } from './state.ts'
export { kubernetesEdit } from './kubernetes-upgrade-path.ts'
export { dataLocationOf } from '../topology/data-location.ts'
export { partialRunningTick } from '../secrets/left-out.ts'
export { moveToChart } from '../../chart/catalog/move-to-chart.ts'
