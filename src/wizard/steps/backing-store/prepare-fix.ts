import { apply, resolveDeploymentMode, deriveTopology } from '../../../core/index.ts'
import { type LoadedCharts, buildFormState, applyEditsToConfig } from '../../actions/question-input.ts'
import { changeAnswer } from '../../actions/choose.ts'
import { getReplicasPath } from '../../form/components.ts'
import { buildSetOrUnsetEdit } from '../../form/conditions.ts'
import { nodeFailuresQuestion } from '../high-availability/choice.ts'
import { backingStoreQuestion } from './choice.ts'
import type { ConfigPatch, Config } from '../../../core/config.ts'

/**
 * If a fix changes the backing store of a new virtual cluster, answers the store question first, so that
 * volume and replicas are adapted too. A fix that replaces SQLite to allow several replicas, or that scales
 * both the control plane and etcd up from one pod, also answers "One node may fail". Returns the config after
 * those answers, and the part of the patch that is still to be applied.
 */
export function chooseStoreForFix(
  config: Config,
  patch: ConfigPatch,
  charts: LoadedCharts,
): readonly [Config, ConfigPatch] {
  const readTopology = (state: Config) =>
    deriveTopology(buildFormState(state, charts).view.effective, state.chart)
  // In a topology, `stores` lists all stores that are turned on, and `declared` is the one that the values
  // ask for.
  const before = readTopology(config)
  const after = readTopology(apply(config, { ...patch, chart: config.chart }))
  const isNewCluster = config.cluster.previous === null && !config.release.isUpgrade
  if (!isNewCluster || before.enabledStores.length > 1 || after.enabledStores.length > 1)
    return [config, patch]

  const replacesSqliteForReplicas =
    before.declaredStore === 'sqlite' && after.declaredStore !== 'sqlite' && after.controlPlaneReplicas > 1
  const runsOnHostCluster = resolveDeploymentMode(config) === null
  if (replacesSqliteForReplicas && runsOnHostCluster) {
    const singleReplicaConfig = applyEditsToConfig(buildFormState(config, charts), [
      buildSetOrUnsetEdit(getReplicasPath('controlPlane'), undefined),
    ])
    // "One node may fail" selects deployed etcd itself, and remembers SQLite for switching back.
    const baseConfig =
      after.declaredStore === 'deployed-etcd'
        ? singleReplicaConfig
        : changeAnswer(singleReplicaConfig, backingStoreQuestion, after.declaredStore, charts)
    return [changeAnswer(baseConfig, nodeFailuresQuestion, 'one', charts), patch]
  }

  const scalesUpBoth =
    before.controlPlaneReplicas === 1 &&
    after.controlPlaneReplicas > 1 &&
    before.etcdReplicas === 1 &&
    after.etcdReplicas > 1
  if (scalesUpBoth) return [changeAnswer(config, nodeFailuresQuestion, 'one', charts), patch]

  const configWithStore = changeAnswer(config, backingStoreQuestion, after.declaredStore, charts)
  // A fix sizes etcd for one node failure. If the chosen store already has more members, do not scale it
  // down.
  const hasMoreMembers =
    configWithStore !== config && readTopology(configWithStore).etcdReplicas > after.etcdReplicas
  if (!hasMoreMembers) return [configWithStore, patch]
  const edits = (patch.edits ?? []).filter(({ path }) => path.join('.') !== getReplicasPath('etcd'))
  return [configWithStore, { ...patch, edits }]
}
