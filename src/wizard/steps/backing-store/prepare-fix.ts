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
import { nodeFailuresQuestion } from '../high-availability/node-failures-question.ts'
import { backingStoreQuestion } from './choice.ts'

// Prepares the config before the fix for a finding is applied. A fix sets only a few values. But if it
// switches the backing store or adds replicas, it in effect answers a question of the wizard. This file gives
// that answer first, so that related settings, such as volumes and replicas, are adapted too.

/**
 * The stores and replica counts that a config results in. Its `declaredStore` is the store that is switched
 * on in the values.
 */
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
 * Answers the questions "Backing store" and "Nodes that may fail" as the patch of a fix implies. No question
 * is answered in two cases:
 * - The virtual cluster is running. It must not change more than the fix says.
 * - Several stores are switched on. No answer describes that state.
 */
export function answerQuestionsImpliedByFix(
  config: Config,
  patch: ConfigPatch,
  environment: ActionEnvironment,
): PreparedFix {
  const oldTopology = readTopology(config, environment)
  // The patch may also change the chart version. That change is left out, so that both topologies are for the
  // same version.
  const newTopology = readTopology(applyPatch(config, { ...patch, chart: config.chart }), environment)
  const isNewCluster = config.cluster.previous === null && !config.release.isUpgrade
  const hasSeveralStores = oldTopology.enabledStores.length > 1 || newTopology.enabledStores.length > 1
  if (!isNewCluster || hasSeveralStores) return { answeredConfig: config, remainingPatch: patch }

  // Standalone and Docker are left out, because `replaceSqlite` can choose deployed etcd, which needs a host
  // cluster.
  const hasHostCluster = resolveDeploymentMode(config) === null
  if (hasHostCluster && replacesSqliteWithSeveralReplicas(oldTopology, newTopology)) {
    return {
      answeredConfig: replaceSqlite(config, newTopology.declaredStore, environment),
      remainingPatch: patch,
    }
  }
  if (scalesUpControlPlaneAndEtcd(oldTopology, newTopology)) {
    return {
      answeredConfig: changeAnswer(config, nodeFailuresQuestion, oneFailureAnswer, environment),
      remainingPatch: patch,
    }
  }
  // All other fixes end here. Most of them keep the store, so the question has its answer already, and the
  // config stays as it is.
  return answerStoreQuestion(config, patch, newTopology, environment)
}

function readTopology(config: Config, environment: ActionEnvironment): Topology {
  const { view } = buildFormState(config, environment)
  return deriveTopology(view.effectiveValues, config.chart)
}

/** Checks whether the fix replaces SQLite, and the control plane has several replicas afterwards. */
function replacesSqliteWithSeveralReplicas(oldTopology: Topology, newTopology: Topology): boolean {
  const replacesSqlite = oldTopology.declaredStore === 'sqlite' && newTopology.declaredStore !== 'sqlite'
  return replacesSqlite && newTopology.controlPlaneReplicas > 1
}

function scalesUpControlPlaneAndEtcd(oldTopology: Topology, newTopology: Topology): boolean {
  const scalesUpControlPlane = oldTopology.controlPlaneReplicas === 1 && newTopology.controlPlaneReplicas > 1
  const scalesUpEtcd = oldTopology.etcdReplicas === 1 && newTopology.etcdReplicas > 1
  return scalesUpControlPlane && scalesUpEtcd
}

/** Switches from SQLite to another store, and answers "One node may fail". */
function replaceSqlite(config: Config, newStore: Store, environment: ActionEnvironment): Config {
  // SQLite with several replicas matches no answer about node failures. So the replicas are first reset to
  // the default of 1.
  const unsetReplicas = { op: 'unset', path: getReplicasPath('controlPlane').split('.') } as const
  let newConfig = applyEditsToConfig(buildFormState(config, environment), [unsetReplicas])
  // "One node may fail" replaces SQLite with deployed etcd by itself, so only another store needs an answer
  // of its own. We avoid a needless answer, because the wizard remembers which answer made a change. If the
  // user later chooses that no node may fail, SQLite comes back only if "One node may fail" had replaced it.
  if (newStore !== 'deployed-etcd') {
    newConfig = changeAnswer(newConfig, backingStoreQuestion, newStore, environment)
  }
  return changeAnswer(newConfig, nodeFailuresQuestion, oneFailureAnswer, environment)
}

/**
 * Answers "Backing store" with the store that the fix results in. The answer may give etcd more replicas than
 * the fix does. For example, it gives 5 if two nodes may fail, while the fix sets 3. The edit of the replicas
 * is then removed from the fix, so that the 5 replicas stay.
 */
function answerStoreQuestion(
  config: Config,
  patch: ConfigPatch,
  newTopology: Topology,
  environment: ActionEnvironment,
): PreparedFix {
  const answeredConfig = changeAnswer(config, backingStoreQuestion, newTopology.declaredStore, environment)
  // `changeAnswer` returns the same object if the question already has that answer.
  const hasStoreChanged = answeredConfig !== config
  const hasMoreEtcdReplicas =
    hasStoreChanged && readTopology(answeredConfig, environment).etcdReplicas > newTopology.etcdReplicas
  if (!hasMoreEtcdReplicas) return { answeredConfig, remainingPatch: patch }
  const edits = (patch.edits ?? []).filter(({ path }) => path.join('.') !== getReplicasPath('etcd'))
  return { answeredConfig, remainingPatch: { ...patch, edits } }
}
