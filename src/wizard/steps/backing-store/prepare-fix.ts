import { apply, type Config, deploymentModeOf, type Patch, topologyOf } from '../../../core/index.ts'
import { type Charts, inputOf, withEdits } from '../../actions/choice.ts'
import { choose } from '../../actions/choose.ts'
import { replicasPath } from '../../form/components.ts'
import { editAt } from '../../form/conditions.ts'
import { failureChoice } from '../high-availability/choice.ts'
import { backingStoreChoice } from './choice.ts'

/**
 * A fix that gives a new cluster another store first chooses it, so that the volume and the replicas go along. If it replaces SQLite to have
 * several replicas, it is the answer that one node may fail. Returns the config after those answers, and what is left of the patch.
 */
export function chooseStoreForFix(config: Config, patch: Patch, charts: Charts): readonly [Config, Patch] {
  const topology = (state: Config) => topologyOf(inputOf(state, charts).view.effective, state.chart)
  const [before, after] = [topology(config), topology(apply(config, { ...patch, chart: config.chart }))]
  const isNew = config.cluster.previous === null && !config.release.isUpgrade
  if (!isNew || before.stores.length > 1 || after.stores.length > 1) return [config, patch]
  if (
    before.declared === 'sqlite' &&
    after.declared !== 'sqlite' &&
    after.replicas > 1 &&
    !deploymentModeOf(config)
  ) {
    const single = withEdits(inputOf(config, charts), [editAt(replicasPath('controlPlane'), undefined)])
    // "One" chooses deployed etcd by itself, and then remembers SQLite.
    const stored =
      after.declared === 'deployed-etcd' ? single : choose(single, backingStoreChoice, after.declared, charts)
    return [choose(stored, failureChoice, 'one', charts), patch]
  }
  const stored = choose(config, backingStoreChoice, after.declared, charts)
  // A fix provides for one failed node, but the new store may have members for two.
  const hasMore = stored !== config && topology(stored).etcdReplicas > after.etcdReplicas
  const edits = (patch.edits ?? []).filter(({ path }) => path.join('.') !== replicasPath('etcd'))
  return [stored, hasMore ? { ...patch, edits } : patch]
}
