import {
  applyPatch,
  resolveDeploymentMode,
  deriveTopology,
  type Store,
  type ConfigPatch,
  type Config,
} from '../../../core/index.ts'
import { type ActionEnvironment, buildFormState, applyEditsToConfig } from '../../actions/question-input.ts'
import { changeAnswer } from '../../actions/change-answer.ts'
import { getReplicasPath } from '../../form/pod-components.ts'
import { buildSetOrUnsetEdit } from '../../form/conditions.ts'
import { nodeFailuresQuestion } from '../high-availability/node-failures-question.ts'
import { backingStoreQuestion } from './choice.ts'

// Prepares the config before the fix for a finding is applied. A fix sets only a few values, but one that
// switches the backing store or adds replicas in effect answers a question of the wizard. This file gives
// that answer first, so that related settings, such as volumes and replicas, are adapted too.

/** The stores and replica counts that a config results in. */
type Topology = ReturnType<typeof deriveTopology>

interface PreparedFix {
  /** The config after the answers that the fix implies. */
  readonly answeredConfig: Config
  /** The part of the fix that is still to be applied. */
  readonly remainingPatch: ConfigPatch
}

/** The answer "One node may fail". */
const oneFailureAnswer = 'one'

/**
 * Answers the questions "Backing store" and "Nodes that may fail" as the patch of a fix implies. A running
 * virtual cluster gets no answers, so that it changes no further than the fix says. Neither does a config
 * with several stores turned on, because no answer describes that state.
 */
export function answerQuestionsImpliedByFix(
  config: Config,
  patch: ConfigPatch,
  charts: ActionEnvironment,
): PreparedFix {
  const oldTopology = readTopology(config, charts)
  // A change of the chart is left out, so that both topologies are for the same version.
  const newTopology = readTopology(applyPatch(config, { ...patch, chart: config.chart }), charts)
  const isNewCluster = config.cluster.previous === null && !config.release.isUpgrade
  const hasSeveralStores = oldTopology.enabledStores.length > 1 || newTopology.enabledStores.length > 1
  if (!isNewCluster || hasSeveralStores) return { answeredConfig: config, remainingPatch: patch }

  // The answer "One node may fail" replaces SQLite with deployed etcd, which needs a host cluster.
  const hasHostCluster = resolveDeploymentMode(config) === null
  if (hasHostCluster && replacesSqliteForReplicas(oldTopology, newTopology)) {
    return { answeredConfig: replaceSqlite(config, newTopology.declaredStore, charts), remainingPatch: patch }
  }
  if (scalesUpControlPlaneAndEtcd(oldTopology, newTopology)) {
    return {
      answeredConfig: changeAnswer(config, nodeFailuresQuestion, oneFailureAnswer, charts),
      remainingPatch: patch,
    }
  }
  return answerStoreQuestion(config, patch, newTopology, charts)
}

function readTopology(config: Config, charts: ActionEnvironment): Topology {
  const { view } = buildFormState(config, charts)
  return deriveTopology(view.effectiveValues, config.chart)
}

function replacesSqliteForReplicas(oldTopology: Topology, newTopology: Topology): boolean {
  const replacesSqlite = oldTopology.declaredStore === 'sqlite' && newTopology.declaredStore !== 'sqlite'
  return replacesSqlite && newTopology.controlPlaneReplicas > 1
}

function scalesUpControlPlaneAndEtcd(oldTopology: Topology, newTopology: Topology): boolean {
  const scalesUpControlPlane = oldTopology.controlPlaneReplicas === 1 && newTopology.controlPlaneReplicas > 1
  const scalesUpEtcd = oldTopology.etcdReplicas === 1 && newTopology.etcdReplicas > 1
  return scalesUpControlPlane && scalesUpEtcd
}

/** Switches from SQLite to another store, and answers "One node may fail". */
function replaceSqlite(config: Config, newStore: Store, charts: ActionEnvironment): Config {
  // SQLite with several replicas matches no answer about node failures, so start from the default of one
  // replica.
  const unsetReplicas = buildSetOrUnsetEdit(getReplicasPath('controlPlane'), undefined)
  let newConfig = applyEditsToConfig(buildFormState(config, charts), [unsetReplicas])
  // The answer "One node may fail" replaces SQLite with deployed etcd by itself. The store question is left
  // alone in that case, so that undoing the answer brings SQLite back.
  if (newStore !== 'deployed-etcd')
    newConfig = changeAnswer(newConfig, backingStoreQuestion, newStore, charts)
  return changeAnswer(newConfig, nodeFailuresQuestion, oneFailureAnswer, charts)
}

/**
 * Answers "Backing store" with the store that the fix results in. The answer may give etcd more replicas than
 * the fix does, such as 5 instead of 3 if two nodes may fail. The fix's edit of the replicas is then dropped,
 * so that it does not lower them again.
 */
function answerStoreQuestion(
  config: Config,
  patch: ConfigPatch,
  newTopology: Topology,
  charts: ActionEnvironment,
): PreparedFix {
  const answeredConfig = changeAnswer(config, backingStoreQuestion, newTopology.declaredStore, charts)
  // `changeAnswer` returns the same object if the question already has that answer.
  const hasStoreChanged = answeredConfig !== config
  const hasMoreEtcdReplicas =
    hasStoreChanged && readTopology(answeredConfig, charts).etcdReplicas > newTopology.etcdReplicas
  if (!hasMoreEtcdReplicas) return { answeredConfig, remainingPatch: patch }
  const edits = (patch.edits ?? []).filter(({ path }) => path.join('.') !== getReplicasPath('etcd'))
  return { answeredConfig, remainingPatch: { ...patch, edits } }
}
