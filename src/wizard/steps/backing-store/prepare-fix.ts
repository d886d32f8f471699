import {
  applyPatch,
  resolveDeploymentMode,
  deriveTopology,
  type Store,
  type ConfigPatch,
  type Config,
  isNewInstallation,
} from '../../../core/index.ts'
import { findNodeShortage } from '../../../core/cluster/failures/index.ts'
import { type ActionEnvironment, buildFormState, applyEditsToConfig } from '../../actions/question-input.ts'
import { changeAnswer } from '../../actions/change-answer.ts'
import { updateSetUps } from '../../actions/update-set-ups.ts'
import { buildSetOrUnsetEdit, getDottedValue } from '../../form/conditions.ts'
import { countComponentReplicas, getReplicasPath } from '../../form/pod-components.ts'
import { nodeFailuresQuestion } from '../high-availability/node-failures-question.ts'
import { backingStoreQuestion } from './choice.ts'
import { keepOneStore } from './keep-one-store.ts'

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

/** The answer "Tolerates one failed node". It is the smallest answer that has several replicas. */
const oneFailureAnswer = 'one'

/**
 * Answers the questions "Backing store" and "Nodes that may fail" as the patch of a fix implies. No question
 * is answered for a running virtual cluster, which must not change more than the fix says.
 */
export function answerQuestionsImpliedByFix(
  config: Config,
  patch: ConfigPatch,
  environment: ActionEnvironment,
): PreparedFix {
  const topologyBeforeFix = readTopology(config, environment)
  // The patch may also change the chart version. That change is left out, so that both topologies are for the
  // same version.
  const topologyAfterFix = readTopology(applyPatch(config, { ...patch, chart: config.chart }), environment)
  const isNewCluster = isNewInstallation(config)
  if (!isNewCluster || topologyAfterFix.enabledStores.length > 1)
    return { answeredConfig: config, remainingPatch: patch }
  if (topologyBeforeFix.enabledStores.length > 1)
    return {
      answeredConfig: keepOneStore(config, topologyAfterFix.declaredStore, environment),
      remainingPatch: {},
    }

  // 1. The fix replaces SQLite so that several replicas can run. That answers both questions. This case needs
  //    a host cluster, because replacing SQLite can bring in deployed etcd.
  const hasHostCluster = resolveDeploymentMode(config) === null
  if (hasHostCluster && replacesSqliteWithSeveralReplicas(topologyBeforeFix, topologyAfterFix)) {
    const answeredConfig = answerBothQuestions(config, topologyAfterFix.declaredStore, environment)
    return { answeredConfig, remainingPatch: patch }
  }

  // 2. The fix adds replicas to the control plane, with or without etcd. That answers "Nodes that may fail".
  if (scalesUpControlPlaneAndEtcd(topologyBeforeFix, topologyAfterFix))
    return { answeredConfig: answerOneFailure(config, environment), remainingPatch: patch }
  if (hasHostCluster && onlyScalesUpControlPlane(config, patch, topologyAfterFix, environment)) {
    const answeredConfig = answerOneFailure(config, environment)
    // With too few nodes, the anti-affinity of the answer would leave the new replicas Pending.
    const shortage = findNodeShortage(answeredConfig, buildFormState(answeredConfig, environment).view)
    if (!shortage) return { answeredConfig, remainingPatch: patch }
  }

  // 3. Any other fix answers at most "Backing store". Most fixes keep the store, so the config stays as it
  //    is.
  return answerStoreQuestion(config, patch, topologyAfterFix, environment)
}

function readTopology(config: Config, environment: ActionEnvironment): Topology {
  return buildFormState(config, environment).view.topology
}

/** Checks whether the fix replaces SQLite, and the control plane has several replicas afterwards. */
function replacesSqliteWithSeveralReplicas(before: Topology, after: Topology): boolean {
  const replacesSqlite = before.declaredStore === 'sqlite' && after.declaredStore !== 'sqlite'
  return replacesSqlite && after.controlPlaneReplicas > 1
}

function scalesUpControlPlaneAndEtcd(before: Topology, after: Topology): boolean {
  const scalesUpControlPlane = before.controlPlaneReplicas === 1 && after.controlPlaneReplicas > 1
  const scalesUpEtcd = before.etcdReplicas === 1 && after.etcdReplicas > 1
  return scalesUpControlPlane && scalesUpEtcd
}

/** A fix that corrects a misspelt key or a quoted number does not count: it must change nothing else. */
function onlyScalesUpControlPlane(
  config: Config,
  { edits = [] }: ConfigPatch,
  after: Topology,
  environment: ActionEnvironment,
): boolean {
  const replicasPath = getReplicasPath('controlPlane')
  if (edits.length !== 1 || edits[0]?.path.join('.') !== replicasPath) return false
  // The answer would replace SQLite or an existing volume, which the fix does not ask for.
  if (after.declaredStore === 'sqlite' || after.dataVolumeKind === 'volume') return false
  const { effectiveValues } = buildFormState(config, environment).view
  return getDottedValue(effectiveValues, replicasPath) === 1 && after.controlPlaneReplicas > 1
}

/** Answers "Tolerates one failed node", but keeps higher replica counts, such as 5 etcd members. */
function answerOneFailure(config: Config, environment: ActionEnvironment): Config {
  const before = buildFormState(config, environment)
  const answeredConfig = changeAnswer(config, nodeFailuresQuestion, oneFailureAnswer, environment)
  let after = buildFormState(answeredConfig, environment)
  // The saved values of the answer may let replicas share a node, which would defeat the fix.
  if (nodeFailuresQuestion.areAnswerSettingsEdited?.(after)) {
    const rewrittenConfig = nodeFailuresQuestion.applyAnswer(after, oneFailureAnswer, environment)
    after = buildFormState(rewrittenConfig, environment)
  }
  const edits = (['etcd', 'coredns'] as const).flatMap((component) => {
    const oldCount = countComponentReplicas(before.view.effectiveValues, component)
    const isReduced = countComponentReplicas(after.view.effectiveValues, component) < oldCount
    return isReduced ? [buildSetOrUnsetEdit(getReplicasPath(component), oldCount)] : []
  })
  return updateSetUps(answeredConfig, applyEditsToConfig(after, edits), environment)
}

/** Switches from SQLite to another store, and answers "Tolerates one failed node". */
function answerBothQuestions(config: Config, newStore: Store, environment: ActionEnvironment): Config {
  // SQLite with several replicas matches no answer about node failures. So the replicas are first reset to
  // the default of 1.
  const unsetReplicas = buildSetOrUnsetEdit(getReplicasPath('controlPlane'), undefined)
  let newConfig = applyEditsToConfig(buildFormState(config, environment), [unsetReplicas])
  // The answer for one failure replaces SQLite with deployed etcd by itself. We leave that switch to this
  // answer, because taking the answer back then restores SQLite too.
  if (newStore !== 'deployed-etcd') {
    newConfig = changeAnswer(newConfig, backingStoreQuestion, newStore, environment)
  }
  return changeAnswer(newConfig, nodeFailuresQuestion, oneFailureAnswer, environment)
}

/** Answers "Backing store" with the store that the fix results in. */
function answerStoreQuestion(
  config: Config,
  patch: ConfigPatch,
  topologyAfterFix: Topology,
  environment: ActionEnvironment,
): PreparedFix {
  const answeredConfig = changeAnswer(
    config,
    backingStoreQuestion,
    topologyAfterFix.declaredStore,
    environment,
  )
  // `changeAnswer` returns the same object if the question already has that answer.
  if (answeredConfig === config) return { answeredConfig, remainingPatch: patch }

  // The answer may give etcd more replicas than the fix does. For example, it gives 5 if two nodes may fail,
  // while the fix sets 3. The fix must then not reduce the replicas again.
  const etcdReplicasOfAnswer = readTopology(answeredConfig, environment).etcdReplicas
  const etcdReplicasOfFix = topologyAfterFix.etcdReplicas
  if (etcdReplicasOfAnswer > etcdReplicasOfFix) {
    const edits = (patch.edits ?? []).filter(({ path }) => path.join('.') !== getReplicasPath('etcd'))
    return { answeredConfig, remainingPatch: { ...patch, edits } }
  }
  return { answeredConfig, remainingPatch: patch }
}
